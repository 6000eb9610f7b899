"""Fills the first volume of a new cluster from a backup, and reports the backups that it does not use. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.objects.storage import AnnotateClaim
from common.control.outcome import REQUEUE_WAIT_SECONDS, proceed, wait
from common.control.plan import Action, Apply, Condition, Delete, Plan, Step
from common.features.backups.lineage.model import Ancestry, decode_ancestry, encode_ancestry
from common.features.backups.recovery import search
from common.features.backups.recovery.rules import await_choice, await_search
from common.features.backups.schedules.observation import ObservedJob
from common.features.backups.workloads.jobs import build_job, job_name
from common.features.volumes.expansion import GROWING_VOLUMES, expansion_step, waiting_reason
from common.kube.quantity import to_bytes
from common.kube.resource import JOB
from common.replicated import objects, origin, volumes
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, RESTORED, ClusterObservation, JobResult, RecordState, backup_search


def search_decides(observed: ClusterObservation) -> bool:
    """Whether the search of the backups, and not a source in the spec, says where the first data comes from."""
    requested = observed.spec.restore_from
    return requested is not None and (requested.optional or backup_search(observed).overrules_source)


def may_not_start_empty(observed: ClusterObservation) -> bool:
    """Whether the spec asks for no restore, although its destinations have earlier backups or may have some."""
    return observed.spec.restore_from is None and not backup_search(observed).allows_empty_start


def was_interrupted(observed: ClusterObservation) -> bool:
    """Whether the only volume is that of an unfinished recovery. Its Job can be repeated, and overwrites no data."""
    first, *others = observed.members
    is_alone = all(member.pvc is None or member.pvc.waits for member in others)
    is_unused = origin.RESTORE_TARGET in first.pvc_annotations and not origin.has_data(first)
    return search_decides(observed) and is_alone and is_unused


def restore(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Return the next step of the restore, or None if the cluster starts empty."""
    job = observed.restore
    if (ancestry := backup_search(observed).empty_start) is not None and (job is None or _has_failed(job)):
        return _record_empty_start(observed, ancestry)
    if job is None:
        return _start(app, observed)
    if not job.ended:
        message = f"Job {job.name} is restoring the snapshot. {job.start_error}".strip()
        claim = _first_claim(app, observed) if job.start_error else ()
        return proceed("Restoring", message, *claim, requeue_after=REQUEUE_WAIT_SECONDS)
    if job.result.volume_bytes:
        return _make_room(observed, job)
    return _finish(app, observed, job) if job.succeeded else _failed(observed, job)


def _record_empty_start(observed: ClusterObservation, ancestry: Ancestry) -> Plan | None:
    recorded = origin.recorded(observed)
    if recorded is not None and recorded.ancestry.request == ancestry.request:
        return None
    values = {origin.KEY: origin.Origin(ancestry=ancestry).encode()}
    return proceed("Creating", "Starting empty on request", RecordState(values, observed.state_version))


def _has_failed(job: ObservedJob[JobResult] | None) -> bool:
    return job is not None and job.ended and not job.succeeded


def _start(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    source = observed.spec.restore_from
    if source is None:
        return await_choice(backup_search(observed)) if may_not_start_empty(observed) else None
    if search_decides(observed) and backup_search(observed).found_nothing:
        return None
    options = _growth_options(observed)
    if source.destination is not None and not search_decides(observed):
        destination = source.destination
        selection = {"key": source.key or None}
    elif (found := backup_search(observed).newest) is not None:
        destination = found.location.destination
        selection = {"prefix": found.backup.prefix, "key": f"{found.backup.prefix}/{found.backup.name}"}
        options["ancestry"] = encode_ancestry(backup_search(observed).decision.ancestry)
    else:
        return await_search(backup_search(observed))
    required = {**selection, "no-hold": observed.is_disposable}  # an older image must fail rather than write
    template = objects.job_template(app, observed, "restore", destination, required, {}, options)
    job = Apply(build_job(job_name(observed.key.name, "restore"), template))
    return proceed("Restoring", "Restoring the snapshot to the first volume", *_first_claim(app, observed), job)


def _volume_bytes(observed: ClusterObservation) -> int:
    """Return the size that the first volume has, or gets."""
    if (pvc := observed.members[0].pvc) is not None:
        return pvc.requested
    size = objects.desired_volume(observed).size
    found = backup_search(observed).newest if search_decides(observed) else None
    if found is None or found.source is None:
        return size
    return volumes.restored_bytes(size, to_bytes(observed.spec.storage.max_size or 0), found.source.newest)


def _growth_options(observed: ClusterObservation) -> dict[str, object]:
    """With these, a Job that finds a snapshot of larger volumes asks for room instead of starting."""
    pvc = observed.members[0].pvc
    if pvc is not None and pvc.storage_class in observed.fixed_classes:
        return {}
    storage = observed.spec.storage
    limit = max(to_bytes(storage.size), to_bytes(storage.max_size or 0))
    return {"volume-bytes": _volume_bytes(observed), "max-volume-bytes": limit}


def _first_claim(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[Apply, ...]:
    if observed.members[0].pvc is not None:
        return ()
    return (Apply(objects.first_claim(app, observed, _volume_bytes(observed))),)


def _make_room(observed: ClusterObservation, job: ObservedJob[JobResult]) -> Plan:
    pvc = observed.members[0].pvc
    if pvc is not None and pvc.storage_class not in observed.fixed_classes:
        if pvc.may_grow(job.result.volume_bytes):
            step = expansion_step(pvc, job.result.volume_bytes)
            return proceed(GROWING_VOLUMES, step.why, step.action, requeue_after=REQUEUE_WAIT_SECONDS)
        if pvc.growing and "FileSystemResizePending" not in pvc.conditions:  # that ends when the next pod mounts it
            return Plan(reasons=(waiting_reason([pvc]),), requeue_after=REQUEUE_WAIT_SECONDS)
    return _repeat(observed, job, "Starting the restore again, after sizing its volume")


def _repeat(observed: ClusterObservation, job: ObservedJob[JobResult], message: str) -> Plan:
    return proceed("Restoring", message, _delete_job(observed, job.name, observed.restore_uid))


def _delete_job(observed: ClusterObservation, name: str, uid: str) -> Delete:
    return Delete(JOB.api_version, JOB.kind, observed.key.namespace, name, uid)


def _failed(observed: ClusterObservation, job: ObservedJob[JobResult]) -> Plan:
    message = (
        f"{job.result.reason}: {job.result.message}. To retry, correct the cause and delete Job {job.name}. "
        "For another snapshot, first name its destination and key in spec.restoreFrom. "
        f"To start without the data, {backup_search(observed).how_to_start_empty}"
    )
    if job.result.reason != "VolumeNotEmpty":
        message += f". To retry with another spec.storage, delete PVC data-{observed.members[0].name} before the Job"
    jobs = {} if _asks_for_empty_start(observed) else backup_search(observed).jobs
    outdated = (_delete_job(observed, name, one.uid) for name, one in jobs.items())
    steps = tuple(Step(delete, "A retry of the restore searches the backups again", quiet=True) for delete in outdated)
    return replace(wait("RestoreFailed", message, None), steps=steps)


def _asks_for_empty_start(observed: ClusterObservation) -> bool:
    return backup_search(observed).request.empty is not None


def _finish(app: ReplicatedApplication, observed: ClusterObservation, job: ObservedJob[JobResult]) -> Plan:
    result = job.result
    if result.taken is None:
        return _repeat(observed, job, f"Running Job {job.name} again, because its result was lost")
    actions: list[Action] = []
    if (size := _volume_bytes(observed)) > objects.desired_volume(observed).size:
        actions += [Apply(objects.claim(app, observed, m.name, size)) for m in observed.members[1:] if m.pvc is None]
    values = {BOOTSTRAP: "", RESTORED: result.taken.key}
    if (ancestry := backup_search(observed).stamp(decode_ancestry(result.ancestry))) is not None:
        pvc = observed.members[0].pvc
        if pvc is None:
            return _repeat(observed, job, f"Running Job {job.name} again, because its volume was lost")
        restored = origin.Origin(snapshot=result.taken, ancestry=ancestry, left_out=result.warning)
        values[origin.KEY] = restored.encode()
        actions.append(AnnotateClaim(pvc.name, pvc.uid, origin.volume_marks(observed, restored)))
    return proceed("Restoring", f"Restored {result.taken.key}", *actions, RecordState(values, observed.state_version))


def cleanup_steps(observed: ClusterObservation) -> tuple[Step, ...]:
    """Delete the Job once its result is recorded. Even its finished pod keeps the first PVC from being deleted."""
    job = observed.restore
    if job is None or not job.ended or observed.state[BOOTSTRAP]:
        return ()
    return (Step(_delete_job(observed, job.name, observed.restore_uid), "The restore has ended", quiet=True),)


def search_application(app: ReplicatedApplication) -> search.SearchDriver:
    """Return what the search for earlier backups needs to know about the application."""
    return search.SearchDriver(package=app.package, reference=app.name, restores_in_place=False)


def data_origin(observed: ClusterObservation) -> search.Origin:
    """Return where the data comes from, once the state says how the cluster starts."""
    if RESTORED in observed.state:
        return "data"
    if not observed.state[BOOTSTRAP] or observed.workload is not None:
        return "empty"
    if observed.restore is None and may_not_start_empty(observed):
        return "unspecified"
    if not (search_decides(observed) or backup_search(observed).checks_request):
        return "undecided"
    has_failed = _has_failed(observed.restore) and not _asks_for_empty_start(observed)
    return "undecided" if has_failed or backup_search(observed).found_nothing else "requested"


def current_search(observed: ClusterObservation, start: search.Origin) -> search.BackupSearch:
    """Return the search with what the state knows better than the age of the objects."""
    found = backup_search(observed)
    reported = found.reported
    restored = origin.recorded(observed)
    if start == "data" and reported is None and restored is not None and restored.left_out:
        return replace(
            found, reported=Condition(search.EARLIER_BACKUPS_IGNORED, "True", search.LEFT_OUT, restored.left_out)
        )
    if start == "data" and restored is not None:
        return replace(found, ancestry=restored.ancestry, recent=found.recent or observed.restore is not None)
    if start != "empty":
        return found
    found = replace(found, ancestry=None if restored is None else restored.ancestry)
    if reported is not None and reported.reason == search.SELECTED:  # the user has given up that restore
        return replace(found, reported=None, recent=True, inherits_data=False)
    if observed.state[BOOTSTRAP]:
        return replace(found, recent=True, inherits_data=False)
    return replace(found, inherits_data=found.inherits_data and reported is None)
