"""Brings the history back to a Prometheus that has started before the schedule with its backups arrived. Pure.

It has started empty, from the source of a PrometheusRestore, or from its other schedules. The server keeps running.
It gets only the snapshots from before its creation, so none has a sample that it has scraped.
"""

from msgspec.structs import replace

from common.sdk import Condition, Plan, Step, format_names
from common.sdk.backups import CREATED_BY_RESTORE, initial_restore_name
from common.sdk.recovery import (
    BACKUPS_EXIST,
    DISMISS_ANNOTATION,
    EARLIER_BACKUPS_IGNORED,
    LEFT_OUT,
    SELECTED,
    BackupSearch,
    Found,
    report_search,
)
from common.sdk.workload import json_digest
from prom_operator.prometheus.observation import Observation
from prom_operator.restore.initial_objects import recovery_manifest
from prom_operator.restore.initial_rules import PROMETHEUS
from prom_operator.restore.missing_history import missing_history, server_ancestry, was_restored
from prom_operator.restore.restored_volumes import stored_ancestry
from prom_operator.server.calls import CreateRestore

POLL_SECONDS = 10.0  # no watch reports the end or the deletion of the restore
OVERLAPS_SINCE = (2, 39)
"""An earlier server would not start again with the overlapping blocks that a second attempt can leave."""
_DISMISS = f"set the annotation {DISMISS_ANNOTATION}=true"


def report_backfill(observed: Observation) -> Plan | None:
    """Return the search and the condition while a running server may lack its history, or else None."""
    search = observed.backup_search
    if search.dismissed:
        return None
    if _is_adding(observed):
        return _report(search, _progress(observed))
    if _started_empty(observed):
        return report_search(_reopened(search), PROMETHEUS, "empty") if _is_due(observed) else None
    restore = observed.initial_restore
    if restore.created_server and restore.awaits_creator:
        return replace(_report(search, search.reported), requeue_after=POLL_SECONDS)
    return _report_restored(observed) if _has_restored_data(observed) else None


def _report_restored(observed: Observation) -> Plan | None:
    search = observed.backup_search
    if missing := missing_history(observed):
        return _report(search, _lacks(observed, missing))
    if search.reported is not None and search.reported.reason == SELECTED and not _is_unsearched(observed):
        return None
    if search.concluded and not _is_due(observed):
        return _report(search, search.reported) if _reason(search) == BACKUPS_EXIST else None
    if not search.decision.unreadable and observed.initial_restore.left_out:
        return _report(search, _left_out(observed))
    return report_search(replace(_reopened(search), ancestry=server_ancestry(observed)), PROMETHEUS, "data")


def plan_backfill(observed: Observation) -> Plan | None:
    """Create the PrometheusRestore once the search has chosen the backups, and its Jobs can run next to the pods."""
    search = observed.backup_search
    if search.dismissed:
        return None
    if _is_adding(observed):
        return Plan(requeue_after=POLL_SECONDS)
    if not (_takes_blocks(observed) and observed.pods and all(pod.ready for pod in observed.pods)):
        return None
    if _started_empty(observed) and (_is_due(observed) or not search.concluded) and search.results:
        return _create(observed, initial_restore_name(observed.meta), search.results)
    if _has_restored_data(observed) and (missing := missing_history(observed)):
        digest = json_digest([observed.meta.uid, [found.location.url for found in missing], missing[0].backup.time])
        return _create(observed, initial_restore_name(replace(observed.meta, uid=digest)), missing)
    return None


def _create(observed: Observation, name: str, results: list[Found]) -> Plan:
    call = CreateRestore(recovery_manifest(observed, results, backfill_name=name))
    return Plan((Step(call, f"Creating PrometheusRestore {name} to add the history"),), requeue_after=POLL_SECONDS)


def _is_adding(observed: Observation) -> bool:
    return observed.initial_restore.is_backfill and observed.initial_restore.phase != "Succeeded"


def _takes_blocks(observed: Observation) -> bool:
    return observed.oldest_running is not None and observed.oldest_running >= OVERLAPS_SINCE


def _can_search(observed: Observation) -> bool:
    search = observed.backup_search
    return bool(search.locations) and not (search.removed_annotation or search.previewed)


def _has_restored_data(observed: Observation) -> bool:
    return _can_search(observed) and was_restored(observed)


def _started_empty(observed: Observation) -> bool:
    """Whether the server has started empty, although it would have taken any backups, and can still get them."""
    search = observed.backup_search
    restore = observed.initial_restore
    asks_for_restore = search.request.optional if search.request.digest else observed.class_schedules.is_scheduled
    if not (_can_search(observed) and observed.active_shards and asks_for_restore):
        return False
    if restore.phase or search.inherits_data or observed.is_copy or stored_ancestry(restore.pvcs):
        return False
    return _takes_blocks(observed) and not any(CREATED_BY_RESTORE in pvc.annotations for pvc in restore.pvcs)


def _is_due(observed: Observation) -> bool:
    """Whether the search has to run, although the status may have its result."""
    search = observed.backup_search
    can_add = _reason(search) == BACKUPS_EXIST and search.concluded and _takes_blocks(observed)
    return search.reported is None or can_add or _is_unsearched(observed)


def _is_unsearched(observed: Observation) -> bool:
    return observed.initial_restore.has_later_schedule and bool(observed.backup_search.decision.unreadable)


def _reason(search: BackupSearch) -> str:
    return "" if search.reported is None else search.reported.reason


def _reopened(search: BackupSearch) -> BackupSearch:
    is_searching = search.reported is not None and search.reported.status == "Unknown"
    return replace(search, reported=search.reported if is_searching else None, recent=True, inherits_data=False)


def _report(search: BackupSearch, condition: Condition | None) -> Plan:
    """The Jobs of the search stay, because they hold its result."""
    return report_search(replace(search, reported=condition), PROMETHEUS, "undecided")


def _lacks(observed: Observation, missing: list[Found]) -> Condition:
    problem = f"The server lacks its history up to {missing[0].backup.time}, which is in {missing[0].location.url}"
    is_too_old = observed.oldest_running is not None and not _takes_blocks(observed)
    condition = "it runs Prometheus 2.39 or later" if is_too_old else "its pods are ready"
    message = f"{problem}. It is added once {condition}. To do without, {_DISMISS}."
    return Condition(EARLIER_BACKUPS_IGNORED, "True", BACKUPS_EXIST, message)


def _progress(observed: Observation) -> Condition:
    restore = observed.initial_restore
    message = f"PrometheusRestore {restore.name} is adding the server's history: {restore.message or 'Starting'}"
    if restore.phase == "Failed":
        problem = f"PrometheusRestore {restore.name} could not add the server's history: {restore.message.rstrip('.')}"
        message = f"{problem}. To retry, delete it. To do without, {_DISMISS}."
    return Condition(EARLIER_BACKUPS_IGNORED, "True", BACKUPS_EXIST, message)


def _left_out(observed: Observation) -> Condition:
    restore = observed.initial_restore
    problem = f"PrometheusRestore {restore.name} left out: {format_names(restore.left_out, 3)}"
    return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, f"{problem}. To accept that, {_DISMISS}.")
