"""Fills the volumes of a new Prometheus from the backups of its schedules, before its first pod starts. Pure.

The resource must stay valid for prometheus-operator's CRD, so an annotation takes the place of `restoreFrom`.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Condition, ObjectMeta, Plan, Refused, Step, format_names, wait
from common.sdk.backups import CREATED_BY_RESTORE, initial_restore_name
from common.sdk.engine import combine
from common.sdk.recovery import (
    DISMISS_ANNOTATION,
    EARLIER_BACKUPS_IGNORED,
    LEFT_OUT,
    SEARCHING,
    SELECTED,
    STARTED_EMPTY,
    BackupSearch,
    Origin,
    SearchDriver,
    await_choice,
    await_search,
    decode_ancestry,
    encode_ancestry,
)
from common.sdk.resources import epoch, user_keys
from common.sdk.volumes import AnnotateClaim
from prom_operator.prometheus.observation import Observation
from prom_operator.prometheus.replica import volume_blocker
from prom_operator.rehearsal.copy_objects import copy_restore
from prom_operator.restore.initial_objects import recovery_manifest
from prom_operator.restore.missing_history import server_ancestry
from prom_operator.restore.restored_volumes import (
    ABANDONED,
    ANCESTRY_ANNOTATION,
    COMPLETE,
    STATE_ANNOTATION,
    UNFINISHED,
    UNKNOWN,
)
from prom_operator.server.calls import CreateRestore

ANNOTATION = user_keys.RESTORE_FROM
OPTIONAL = "optional"
PROMETHEUS = SearchDriver(package="prom_operator", reference="prometheus", restores_in_place=False)
SCHEDULE_DELAY_SECONDS = 3.0
"""Schedules are resources of their own, which kubectl creates just after the server."""
TOOL_DELAY_SECONDS = 30.0
"""Helm or a GitOps tool may apply hundreds of other objects in between."""


def data_origin(observed: Observation) -> Origin:
    """Return where the server's data comes from."""
    if observed.namespace_ends:
        return "undecided"
    if observed.initial_restore.phase == "Succeeded":
        return "data"
    if _starts_empty(observed) or not _is_new(observed):
        return "empty"
    if ANNOTATION in observed.meta.annotations or _has_class_backups(observed):
        return "requested"
    return "unspecified" if _has_no_restore(observed) and not observed.backup_search.allows_empty_start else "empty"


def _starts_empty(observed: Observation) -> bool:
    return observed.backup_search.empty_start is not None


def _has_class_backups(observed: Observation) -> bool:
    return observed.class_schedules.is_scheduled and bool(observed.backup_search.locations)


def _has_no_restore(observed: Observation) -> bool:
    restore = observed.initial_restore
    return not (restore.phase or restore.pvcs or observed.is_disposable)


def _has_started(observed: Observation) -> bool:
    return bool(observed.pods) or any(not shard.deleting for shard in observed.shards)


def _is_new(observed: Observation) -> bool:
    restore = observed.initial_restore
    if _has_started(observed) or restore.other_pvcs or restore.created_server:
        return False
    return not observed.backup_search.concluded or (
        observed.initial_restore.lacks_data and not _found_no_backups(observed)
    )


def _found_no_backups(observed: Observation) -> bool:
    reported = observed.backup_search.reported
    return reported is not None and reported.reason == "NoEarlierBackups"


def reported_search(observed: Observation) -> BackupSearch:
    """Return the search, with what only the restore knows: that PVCs lack their data, or that it left some out."""
    search = observed.backup_search
    restore = observed.initial_restore
    if search.request.is_one_time:
        search = replace(search, ancestry=decode_ancestry(_ancestry(observed)))
    if restore.lacks_data or (restore.pvcs_in(ABANDONED) and not restore.pvcs_in(COMPLETE)):
        return replace(search, inherits_data=False)
    unknown = sorted(pvc.name for pvc in restore.pvcs if _desired_state(observed, pvc) == UNKNOWN)
    if unknown and not search.dismissed:
        message = (
            f"Cannot tell whether the restore to PVC {format_names(unknown)} has finished. If the history is missing, "
            f"`triad restore` restores it. Otherwise, set the annotation {DISMISS_ANNOTATION}=true."
        )
        return replace(search, reported=Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, message))
    if not restore.left_out or search.reported is None or search.concluded:
        return search
    message = (
        f"{search.reported.message.rstrip('.')}. PrometheusRestore {initial_restore_name(observed.meta)} left out: "
        f"{format_names(restore.left_out, 3)}. To accept that, set the annotation {DISMISS_ANNOTATION}=true."
    )
    return replace(search, reported=Condition(EARLIER_BACKUPS_IGNORED, "True", SELECTED, message))


def await_initial_restore(observed: Observation, desired: Plan) -> Plan:
    """Hold back the desired plan until the volumes are restored, or the schedules are known to have no backup."""
    if _has_started(observed):
        return combine(desired, Plan(tuple(_record_restore(observed))))
    plan = None
    if observed.is_disposable:
        plan = _restore_copy(observed)
    elif data_origin(observed) == "requested":
        _refuse_invalid(observed)
        plan = _next_step(observed)
    elif data_origin(observed) == "unspecified":
        plan = await_choice(observed.backup_search)
    else:
        plan = _await_schedules(observed)
    plan = plan or _await_unfinished_volumes(observed)
    if plan is None:
        return combine(Plan(tuple(_record_restore(observed))), desired)
    reason = plan.reasons[0]
    checks = (condition for condition in desired.conditions if condition.type != "Reconciled")
    return replace(plan, conditions=(Condition("Reconciled", "Unknown", reason.code, reason.message), *checks))


def _await_schedules(observed: Observation) -> Plan | None:
    """A server that has started is never stopped for the backups of a schedule that appears later."""
    search = observed.backup_search
    can_have_backups = not observed.is_agent and volume_blocker(observed.name, observed.spec) is None
    if search.locations or search.previewed or not (search.recent and can_have_backups and _has_no_restore(observed)):
        return None
    age = observed.now - epoch(observed.meta.creation_timestamp)
    delay = TOOL_DELAY_SECONDS if observed.tool_managed else SCHEDULE_DELAY_SECONDS
    if not 0 <= age < delay:
        return None
    return wait(SEARCHING, "Waiting a moment for the server's snapshot schedules", delay - age)


def _refuse_invalid(observed: Observation) -> None:
    field = f"metadata.annotations[{ANNOTATION}]"
    if observed.meta.annotations.get(ANNOTATION, OPTIONAL) != OPTIONAL and not observed.backup_search.request.digest:
        examples = '{empty: Once}, {predecessor: NAME} or {clone: NAMESPACE/NAME, schedule: "0 3 * * *"}'
        values = f"Use {OPTIONAL}, or a value such as {examples}"
        raise Refused.at("InvalidSpec", field, f"{values}. For other sources, use a PrometheusRestore.")
    if observed.is_agent:
        raise Refused.at("InvalidSpec", field, "A PrometheusAgent has no snapshots. Remove the annotation.")
    if (blocker := volume_blocker(observed.name, observed.spec)) is not None:
        raise Refused.at(blocker.code, field, blocker.message)


def _next_step(observed: Observation) -> Plan | None:
    name = initial_restore_name(observed.meta)
    restore = observed.initial_restore
    results = observed.backup_search.results
    if restore.phase == "Failed":
        retry = "To retry, delete it. If you have changed spec.storage, delete its PVCs first"
        return wait("RestoreFailed", f"PrometheusRestore {name} failed: {restore.message}. {retry}. {_skip(observed)}")
    if restore.phase:
        return wait("Restoring", f"Waiting for PrometheusRestore {name}: {restore.message}")
    if results is None:
        return await_search(observed.backup_search)
    if not results:
        return None
    if observed.terminating_claims or restore.writing:
        return wait("Restoring", "Waiting until the deleted PVCs and the pods of an earlier restore are gone")
    return _create_restore(observed, recovery_manifest(observed, results))


def _restore_copy(observed: Observation) -> Plan | None:
    """The copy of a rehearsal never starts without its data."""
    restore = observed.initial_restore
    if restore.phase == "Succeeded":
        return None
    if restore.phase:
        return wait("Restoring", restore.message or "Waiting for the restore to start")
    if observed.copy_source is None:
        return wait("SourceMissing", "The PrometheusSnapshot was deleted. Take another snapshot, and rehearse again")
    return _create_restore(observed, copy_restore(observed, observed.copy_source))


def _create_restore(observed: Observation, manifest: str) -> Plan:
    plan = wait("Restoring", f"Creating PrometheusRestore {initial_restore_name(observed.meta)}")
    return replace(plan, steps=(Step(CreateRestore(manifest), plan.reasons[0].message),))


def _skip(observed: Observation) -> str:
    return f"To start without the missing data, {observed.backup_search.how_to_start_empty}"


def _await_unfinished_volumes(observed: Observation) -> Plan | None:
    """Start on the volumes of an unfinished restore only if the user says so, and once nothing writes to them."""
    restore = observed.initial_restore
    if restore.phase != "Succeeded" and (restore.writing or restore.phase in ("Pending", "Restoring")):
        name = restore.name or initial_restore_name(observed.meta)
        return wait("Restoring", f"Waiting for PrometheusRestore {name} to stop. To cancel it, delete it")
    withdrawn = restore.phase == "Failed" and ANNOTATION not in observed.meta.annotations
    if not restore.lacks_data or withdrawn or _starts_empty(observed):
        return None
    problem = f"The restore to PVC {format_names(restore.pvcs_in(UNFINISHED))} did not finish"
    if restore.other_pvcs:
        remedy = "The other PVCs have data, so it is not repeated"
    elif _found_no_backups(observed):
        remedy = "The schedules have no backups. To repeat it, correct their destinations and recreate the Prometheus"
    else:
        remedy = f"To repeat it from the backups of the schedules, set the annotation {ANNOTATION}={OPTIONAL}"
    return wait("RestoreUnfinished", f"{problem}. {remedy}. {_skip(observed)}")


def _desired_state(observed: Observation, pvc: ObjectMeta) -> str:
    """Return the state of a PVC once the server starts; empty if no restore has created it."""
    restore = observed.initial_restore
    state = pvc.annotations.get(STATE_ANNOTATION, "")
    if state == UNFINISHED:
        return ABANDONED if restore.lacks_data else COMPLETE
    if state or CREATED_BY_RESTORE not in pvc.annotations:
        return state
    # An earlier release has created it.
    if _has_started(observed) or restore.phase == "Succeeded" or restore.created_server:
        return COMPLETE
    return UNKNOWN if restore.other_pvcs else ""


def _ancestry(observed: Observation) -> str:
    """Return the encoded ancestry. The PVCs of a server that starts empty on request appear only after the status."""
    if recorded := encode_ancestry(server_ancestry(observed)):
        return recorded
    search = observed.backup_search
    if search.reported is None or search.reported.reason != STARTED_EMPTY:
        return ""
    return encode_ancestry(search.start_over) or ""


def _record_restore(observed: Observation) -> Iterator[Step]:
    """Record on the PVCs how the restore has ended. New ones get the ancestry too, because any one can be lost."""
    restore = observed.initial_restore
    ancestry = _ancestry(observed)
    in_use = {claim.name for claim in observed.claims}
    for pvc in restore.pvcs:
        marks = {}
        if (state := _desired_state(observed, pvc)) != pvc.annotations.get(STATE_ANNOTATION, ""):
            marks[STATE_ANNOTATION] = state
        if ancestry and (marks or pvc.name in in_use) and pvc.annotations.get(ANCESTRY_ANNOTATION) != ancestry:
            marks[ANCESTRY_ANNOTATION] = ancestry
        if marks:
            call = AnnotateClaim(pvc.name, pvc.uid, marks)
            yield Step(call, f"Recording the restore on PVC {pvc.name}", quiet=True)
