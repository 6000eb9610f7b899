"""Replaces the data of a clone on its schedule. Pure.

A Job restores the source's snapshot beside the first member's data, while the members serve. Only then do they stop,
so a refresh that fails or loses its access changes nothing. A second Job puts the new data in place, the other PVCs are
deleted, and the cluster starts as it does after its first restore.
"""

from functools import partial
from posixpath import dirname

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.combine import combine
from common.control.objects.storage import AnnotateClaim
from common.control.outcome import REQUEUE_WAIT_SECONDS, proceed, step, wait
from common.control.plan import Apply, Delete, Plan, Step
from common.engine.application import Outcome, State
from common.features.backups.lineage.model import Ancestry, decode_ancestry, encode_ancestry
from common.features.backups.recovery.refresh import (
    plan_refresh,
    postpone_refresh,
    refresh_failed,
    refreshing,
    selected_refresh,
)
from common.features.backups.recovery.search import BackupSearch
from common.features.backups.schedules.observation import ObservedJob
from common.features.backups.workloads.jobs import JobTemplate, build_job, job_name
from common.kube.resource import JOB, STATEFUL_SET
from common.operations.gate import PAUSE, admitted_steps
from common.replicated import objects, origin, recovery, refresh_record, volume_record
from common.replicated.application import DATA_DIRECTORY, ReplicatedApplication
from common.replicated.observation import (
    BOOTSTRAP,
    CORE,
    RESTORED,
    ClusterObservation,
    JobResult,
    RecordState,
    backup_search,
    delete_pvc,
    refresh_jobs,
)
from common.replicated.refresh_record import RefreshRecord, recorded, store
from common.storage.failure import OBJECT_MISSING
from common.text import format_names, timestamp
from common.workload.manifests import decode_or_none, json_digest, owner_reference
from common.workload.pod_template import merge_pod_template

_REFRESH = Operation(OperationType.RESTORE, "the scheduled refresh", identity=CORE)
_START = Operation(OperationType.RESUME, "the start on the refreshed data", started=True, identity=CORE)


def started_operation(observed: ClusterObservation) -> Operation | None:
    """Return the refresh from the moment when it stops the members. It needs no probe."""
    record = recorded(observed)
    if refresh_record.is_replacing(observed):
        return replace(_REFRESH, started=True)
    is_starting = record is not None and record.phase == "start"
    return _START if is_starting and not observed.operations.hibernation.stopped else None


def requested_operation(observed: ClusterObservation) -> Operation | None:
    """Return the refresh that has selected its backup, while the members still serve."""
    if _selected(observed) is None or started_operation(observed) is not None:
        return None
    if observed.operations.hibernation.stopped:
        return replace(_REFRESH, obstacle="the cluster to resume")
    return replace(_REFRESH, obstacle="its next attempt" if _problem(observed) else "")


def advance(app: ReplicatedApplication, observed: ClusterObservation, outcome: Outcome, *, is_serving: bool) -> Plan:
    """Return the condition, and the steps that run beside the rules."""
    search = backup_search(observed)
    record = recorded(observed)
    plan: Plan = Plan()
    if search.refresh is not None and started_operation(observed) is not None:
        plan = Plan(conditions=(refreshing(f"Restarting the members on the data of {search.request.clone}"),))
    elif observed.state.get(BOOTSTRAP) == "":
        stage = partial(_stage, app, observed, outcome)
        plan = plan_refresh(search, recovery.search_application(app), _ancestry(observed), stage)
    if outcome.is_halted:
        return postpone_refresh(plan, PAUSE.description if observed.spec.paused else "a valid spec")
    if outcome.state is not State.RUNNING:
        return postpone_refresh(plan, "the cluster to start") if not refresh_record.is_replacing(observed) else plan
    if record is not None and record.phase == "start" and is_serving:
        plan = combine(plan, step(store(observed, None), why="The refresh has finished"))
    return combine(Plan(_job_cleanup(observed)), _discard(app, observed), plan)


def _ancestry(observed: ClusterObservation) -> Ancestry | None:
    restored = origin.recorded(observed)
    return None if restored is None else restored.ancestry


def _selected(observed: ClusterObservation) -> BackupSearch | None:
    return selected_refresh(backup_search(observed), _ancestry(observed))


def _attempt_id(search: BackupSearch) -> str:
    """Each search starts a new attempt."""
    return json_digest([search.meta.uid, encode_ancestry(search.decision.ancestry)])[:8]


def _job_name(observed: ClusterObservation, record: RefreshRecord) -> str:
    return job_name(observed.key.name, f"{record.phase}-{record.id}")


def _job(observed: ClusterObservation, record: RefreshRecord | None) -> ObservedJob[JobResult] | None:
    name = "" if record is None else _job_name(observed, record)
    return next((job for job in refresh_jobs(observed).values() if job.name == name), None)


def _has_its_volume(observed: ClusterObservation, record: RefreshRecord) -> bool:
    pvc = observed.members[0].pvc
    return pvc is not None and pvc.uid == record.pvc and not pvc.terminating


def _problem(observed: ClusterObservation) -> str:
    """Say why the attempt cannot go on."""
    record = recorded(observed)
    job = _job(observed, record)
    if job is not None and job.start_error:
        return f"Job {job.name} cannot start: {job.start_error}"
    if job is not None and job.ended and not job.succeeded:
        return f"Job {job.name} failed: {job.result.reason}: {job.result.message}"
    return observed.blocker and f"The refresh needs all members to be healthy, but {observed.blocker}"


def _stage(app: ReplicatedApplication, observed: ClusterObservation, outcome: Outcome, search: BackupSearch) -> Plan:
    if (blocker := outcome.gate.blocker(_REFRESH)) is not None:
        return _progress(f"The refresh waits for {blocker.description}")
    if problem := _problem(observed):
        return Plan(conditions=(refresh_failed(problem),))
    record = recorded(observed)
    pvc = observed.members[0].pvc
    message = f"Restoring the newest backup of {search.request.clone}, while the members still serve"
    if record is None and pvc is not None:
        record = RefreshRecord(id=_attempt_id(search), phase="stage", pvc=pvc.uid)
        return _progress(message, Step(store(observed, record), message))
    if record is None or not _is_wanted(observed, record):
        return _progress("The refresh waits for the cleanup after an earlier attempt")
    job = _job(observed, record)
    if job is None:
        manifest = build_job(_job_name(observed, record), _staging_template(app, observed, search, record))
        return _progress(message, Step(Apply(manifest), message, quiet=True))
    if not job.ended:
        return _progress(message)
    ancestry = decode_ancestry(job.result.ancestry)
    if job.result.taken is None or ancestry is None:
        return Plan(conditions=(refresh_failed(f"The result of Job {job.name} was lost"),))
    # No snapshot runs at this moment, so every later one has the new data.
    restored = origin.Origin(snapshot=job.result.taken, ancestry=replace(ancestry, time=timestamp(observed.now)))
    message = f"Stopping the members, to replace their data with {job.result.taken.key}"
    stop = Step(store(observed, replace(record, phase="swap", origin=restored.encode())), message)
    return _progress(message, *admitted_steps([stop], observed.key, _REFRESH))


def _progress(message: str, *steps: Step) -> Plan:
    return Plan(steps, conditions=(refreshing(message),), requeue_after=REQUEUE_WAIT_SECONDS)


def _is_wanted(observed: ClusterObservation, record: RefreshRecord) -> bool:
    search = _selected(observed)
    is_current = search is not None and _attempt_id(search) == record.id
    return record.phase == "stage" and is_current and _has_its_volume(observed, record)


def _discard(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Free the space of an attempt that was given up. If that fails, the next attempt does it."""
    record = recorded(observed)
    if record is None or record.phase not in ("stage", "discard") or _is_wanted(observed, record):
        return None
    why = "Deleting the data of a cancelled refresh"
    job = _job(observed, record)
    if not _has_its_volume(observed, record):
        return step(store(observed, None), why=why, quiet=True)
    if record.phase == "stage":
        return step(store(observed, replace(record, phase="discard")), why=why)
    if job is None:
        template = _beside_first_member(observed, _volume_template(app, observed, record))
        return step(Apply(build_job(_job_name(observed, record), template)), why=why, quiet=True)
    return step(store(observed, None), why=why, quiet=True) if job.ended or job.start_error else None


def _job_cleanup(observed: ClusterObservation) -> tuple[Step, ...]:
    """Even a finished pod keeps the first PVC from being deleted."""
    current = _job(observed, recorded(observed))
    obsolete = (job for job in refresh_jobs(observed).values() if job != current)
    return tuple(Step(_delete_job(observed, job), "The Job is no longer needed", quiet=True) for job in obsolete)


def _delete_job(observed: ClusterObservation, job: ObservedJob[JobResult]) -> Delete:
    uid = next(uid for uid, one in refresh_jobs(observed).items() if one == job)
    return Delete(JOB.api_version, JOB.kind, observed.key.namespace, job.name, uid)


def replace_data(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Stop the members, and leave them only the new data. The StatefulSet comes back once this returns None."""
    record = recorded(observed)
    if record is None or record.phase != "swap":
        return None
    return combine(Plan(_job_cleanup(observed)), _next_replacing_step(app, observed, record))


def _next_replacing_step(app: ReplicatedApplication, observed: ClusterObservation, record: RefreshRecord) -> Plan:
    job = _job(observed, record)
    restored = decode_or_none(record.origin, origin.Origin)
    is_missing = job is not None and job.result.reason == OBJECT_MISSING
    if restored is None or is_missing or not _has_its_volume(observed, record):
        return proceed("Restoring", "Cancelling the refresh, because its data is gone", store(observed, None))
    confirmation = store(observed, record)  # fails unless the cached state is the current one
    if (workload := observed.workload) is not None:
        meta = workload.metadata
        stop = Delete(STATEFUL_SET.api_version, STATEFUL_SET.kind, meta.namespace, meta.name, meta.uid)
        return proceed("Restoring", "Stopping all members for the refresh", confirmation, stop)
    if running := [member.name for member in observed.members if member.pod is not None]:
        return wait("Restoring", f"Waiting for {format_names(running)} to stop")
    message = f"Putting the new data in place on the volume of {observed.members[0].name}"
    if job is None:
        swap = Apply(build_job(_job_name(observed, record), _volume_template(app, observed, record)))
        return proceed("Restoring", message, confirmation, swap)
    if not job.ended:
        return wait("Restoring", f"{message}. {job.start_error}".rstrip(". "))
    if not job.succeeded:
        message = f"Repeating Job {job.name}, which failed: {job.result.reason}: {job.result.message}"
        return proceed("Restoring", message, _delete_job(observed, job), requeue_after=REQUEUE_WAIT_SECONDS)
    if others := [member.pvc for member in observed.members[1:] if member.pvc is not None]:
        message = f"Deleting PVC {format_names([pvc.name for pvc in others])}, whose members will copy the new data"
        deletions = [delete_pvc(observed, pvc) for pvc in others if not pvc.terminating]
        return proceed("Restoring", message, confirmation, *deletions) if deletions else wait("Restoring", message)
    return _start(app, observed, record, restored)


def _start(
    app: ReplicatedApplication, observed: ClusterObservation, record: RefreshRecord, restored: origin.Origin
) -> Plan:
    """The application's keys describe the old data, such as which member leads, so they go with it."""
    first, *others = observed.members
    assert first.pvc is not None and restored.snapshot is not None  # noqa: S101 - checked before the stop
    size = first.pvc.requested
    has_grown = size > objects.desired_volume(observed).size and volume_record.recorded(observed).move is None
    claims = (Apply(objects.claim(app, observed, member.name, size)) for member in others if has_grown)
    values = dict.fromkeys(observed.state.keys() - {volume_record.KEY}) | {
        BOOTSTRAP: "",
        RESTORED: restored.snapshot.key,
        origin.KEY: record.origin,
        refresh_record.KEY: refresh_record.encode(replace(record, phase="start", origin="")),
    }
    marks = AnnotateClaim(first.pvc.name, first.pvc.uid, origin.volume_marks(observed, restored))
    message = f"Restored {restored.snapshot.key}"
    return proceed("Restoring", message, marks, *claims, RecordState(values, observed.state_version))


def _staging_template(
    app: ReplicatedApplication, observed: ClusterObservation, search: BackupSearch, record: RefreshRecord
) -> JobTemplate:
    found = search.newest
    assert found is not None  # noqa: S101 - the decision is to restore
    options = {
        "prefix": found.backup.prefix,
        "key": f"{found.backup.prefix}/{found.backup.name}",
        "no-hold": True,
        "refresh": record.id,
        "ancestry": encode_ancestry(search.decision.ancestry),
    }
    template = objects.job_template(app, observed, "restore", found.location.destination, options, {})
    return _beside_first_member(observed, template)


def _volume_template(app: ReplicatedApplication, observed: ClusterObservation, record: RefreshRecord) -> JobTemplate:
    """Return the Job of a step that needs only the first volume, and so no access to the source."""
    container = {"name": "refresh", "volumeMounts": [{"name": "data", "mountPath": dirname(DATA_DIRECTORY)}]}
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{observed.members[0].name}"}}
    return JobTemplate(
        program="refresh",
        namespace=observed.key.namespace,
        labels=objects.labels(app, observed.key, "restore"),
        owner=owner_reference(app.kind.resource, observed.resource.metadata),
        image=observed.snapshots.image,
        arguments=[app.package, "refresh", record.phase, f"--id={record.id}"],
        longest=objects.JOB_SECONDS,
        pod_template=objects.job_inheritance(app, observed.spec.pod_template),
        settings=observed.spec.jobs,
        pod_patch={"spec": {"containers": [container], "volumes": [volume]}},
    )


def _beside_first_member(observed: ClusterObservation, template: JobTemplate) -> JobTemplate:
    """A volume can be mounted by several pods of one node."""
    selector = {"matchLabels": {"statefulset.kubernetes.io/pod-name": observed.members[0].name}}
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}
    affinity = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    return replace(template, pod_patch=merge_pod_template(template.pod_patch, {"spec": {"affinity": affinity}}))
