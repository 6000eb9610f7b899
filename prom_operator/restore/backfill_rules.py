"""Brings the history back to a Prometheus that has started before the schedule with its backups arrived. Pure.

The server keeps running. It gets only the snapshots from before its creation, so none has a sample that it has scraped.
"""

from msgspec.structs import replace

from common.sdk import Condition, Plan, Step, format_names
from common.sdk.backups import CREATED_BY_RESTORE, initial_restore_name
from common.sdk.recovery import BACKUPS_EXIST, DISMISS_ANNOTATION, EARLIER_BACKUPS_IGNORED, LEFT_OUT, BackupSearch
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.initial_objects import recovery_manifest
from prom_operator.restore.restored_volumes import stored_ancestry
from prom_operator.server.calls import CreateRestore

POLL_SECONDS = 10.0  # no watch reports the end or the deletion of the restore
OVERLAPS_SINCE = (2, 39)
"""An earlier server would not start again with the overlapping blocks that a second attempt can leave."""


def backfill_search(observed: Observation) -> BackupSearch:
    """Return the search, reopened if a schedule may have the history, or with the state of the backfill."""
    search = observed.backup_search
    restore = observed.initial_restore
    if restore.is_backfill:
        return _with_progress(observed)
    if not _lacks_history(observed):
        return search
    reason = search.reported.reason if search.reported is not None else ""
    is_unsearched = reason == "NoEarlierBackups" and restore.has_later_schedule and bool(search.decision.unreadable)
    if is_unsearched or not reason or (reason == BACKUPS_EXIST and search.concluded):
        return replace(search, reported=None, recent=True)
    return search


def plan_backfill(observed: Observation) -> Plan | None:
    """Create the PrometheusRestore once the search has chosen the backups, and its Jobs can run next to the pods."""
    restore = observed.initial_restore
    if restore.is_backfill and restore.phase != "Succeeded" and not observed.backup_search.dismissed:
        return Plan(requeue_after=POLL_SECONDS)
    search = backfill_search(observed)
    if not _lacks_history(observed) or search.concluded or not (results := search.results):
        return None
    if not observed.pods or not all(pod.ready for pod in observed.pods):
        return None
    call = CreateRestore(recovery_manifest(observed, results, backfill=True))
    why = f"Creating PrometheusRestore {initial_restore_name(observed.meta)} to add the history"
    return Plan((Step(call, why),), requeue_after=POLL_SECONDS)


def _lacks_history(observed: Observation) -> bool:
    """Whether the server has started empty, although it would have taken any backups."""
    search = observed.backup_search
    restore = observed.initial_restore
    if not (search.locations and observed.active_shards and _asks_for_restore(observed)):
        return False
    if restore.phase or search.inherits_data or observed.is_copy or stored_ancestry(restore.pvcs):
        return False
    if any(CREATED_BY_RESTORE in pvc.annotations for pvc in restore.pvcs):
        return False
    return observed.oldest_running is not None and observed.oldest_running >= OVERLAPS_SINCE


def _asks_for_restore(observed: Observation) -> bool:
    search = observed.backup_search
    if search.dismissed or search.removed_annotation:
        return False
    return search.request.optional if search.request.digest else observed.class_schedules.is_scheduled


def _with_progress(observed: Observation) -> BackupSearch:
    restore = observed.initial_restore
    subject = f"PrometheusRestore {initial_restore_name(observed.meta)}"
    dismiss = f"set the annotation {DISMISS_ANNOTATION}=true"
    reason = BACKUPS_EXIST
    if restore.phase == "Failed":
        problem = f"{subject} could not add its history: {restore.message.rstrip('.')}"
        message = f"The server started empty, and {problem}. To retry, delete it. To do without, {dismiss}."
    elif restore.phase != "Succeeded":
        message = f"The server started empty. {subject} is adding its history: {restore.message or 'Starting'}"
    elif restore.left_out:
        reason = LEFT_OUT
        message = f"{subject} left out: {format_names(restore.left_out, 3)}. To accept that, {dismiss}."
    else:
        return observed.backup_search
    return replace(observed.backup_search, reported=Condition(EARLIER_BACKUPS_IGNORED, "True", reason, message))
