"""Runs the Job of a key restore when it is its turn, and reports the result."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.sdk import Admission, Delete, Plan, Reason, Step
from common.sdk.backups import (
    FINAL_PHASES,
    final_condition,
    final_status,
    in_progress_plan,
    name_too_long,
    status_with_start_time,
    waiting_reason,
)
from common.sdk.control import REQUEUE_WAIT_SECONDS
from etcd_operator.keys.objects import journal_key, key_restore_job
from etcd_operator.keys.observation import KeyRestoreObservation, key_restore_operation
from etcd_operator.keys.result import CANNOT_RESUME, VALUE_TOO_LARGE, KeysResult, describe_groups
from etcd_operator.restore.objects import ensure_job
from etcd_operator.restore.observation import ObservedRestoreJob
from etcd_operator.restore.recovery import describe_data

RESULT_TIMEOUT_SECONDS = 30.0
"""The result of a pod can reach the cache after the end of its Job."""


def analyze_key_restore(observed: KeyRestoreObservation) -> Plan:
    """Plan the Job, which runs once, and report its result."""
    if observed.status.get("phase") in FINAL_PHASES:
        return _finished(observed, observed.status)
    run = observed.run
    if run is not None and run.ended:
        return _report(observed, run)
    if (problem := name_too_long(observed.key)) is not None:
        return _failed(observed, problem)
    if (stopping := _stop_for_pause(observed)) is not None:
        return stopping
    cluster = observed.cluster
    request = observed.request
    if cluster is None or request.source is None or (run is None and observed.obstacle):
        return _unfinished(observed, "Pending", observed.obstacle)
    operation = key_restore_operation(request.id, observed.key.name, started=run is not None)
    if run is None and (waiting := waiting_reason(observed.gate, operation, cluster.key.name)) is not None:
        return _unfinished(observed, "Pending", waiting.message)
    job = key_restore_job(cluster, request, request.source, observed.keys, _journal(observed))
    message = "Comparing the keys with the backup" if observed.keys.preview else "Restoring the keys"
    admission = Admission(cluster.key, operation)
    steps = tuple(msgspec.structs.replace(step, admission=admission) for step in ensure_job(job, run, message))
    phase = "Verifying" if observed.keys.preview else "Restoring"
    return _unfinished(observed, phase, (run and run.stall_reason) or message, steps)


def _stop_for_pause(observed: KeyRestoreObservation) -> Plan | None:
    """Delete the Job of a paused cluster. After the pause, a new one resumes from the journal."""
    run = observed.run
    is_stopping = observed.status.get("phase") == "Stopping"
    if run is None:
        if is_stopping and not (observed.keys.preview or _undo_key(observed)):
            message = "The cluster was paused, and the restore has skipped the journal to resume from"
            return _failed(observed, Reason(CANNOT_RESUME, f"{message}. Restore the keys again"))
        return None
    operation = key_restore_operation(run.id, observed.key.name, started=True)
    if observed.gate.admits(operation) and not (is_stopping and run.terminating):
        return None
    message = f"Stopping Job {run.name}, because the cluster was paused"
    delete = Delete("batch/v1", "Job", observed.key.namespace, run.name, run.uid, propagation="Foreground")
    return _unfinished(observed, "Stopping", message, () if run.terminating else (Step(delete, message),))


def _unfinished(observed: KeyRestoreObservation, phase: str, message: str, steps: tuple[Step, ...] = ()) -> Plan:
    status = status_with_start_time(observed.status, observed.now, phase, message) | _undo_key(observed)
    return in_progress_plan(phase, status, steps, REQUEUE_WAIT_SECONDS)


def _report(observed: KeyRestoreObservation, run: ObservedRestoreJob) -> Plan:
    result = run.outcome.keys
    if result is None and not run.succeeded:
        return _failed(observed, Reason(run.outcome.reason or "Failed", run.why))
    if result is None:
        if observed.now < run.ended_at + RESULT_TIMEOUT_SECONDS:
            return _unfinished(observed, str(observed.status.get("phase", "Restoring")), "Reading the result")
        message = f"Job {run.name} succeeded, but its pod was deleted before the result was read"
        return _failed(observed, Reason("ResultLost", message))
    message = _describe(observed, result)
    fields = _result_fields(result) | (_undo_key(observed) if result.revision_after else {})
    if any(group.outcome == "SkipTooLarge" for group in result.groups):
        failure = Reason(VALUE_TOO_LARGE, f"{message}. Raise spec.etcd.maxRequest, and restore the keys again")
        return _finished(observed, final_status(observed, failure) | fields)
    return _finished(observed, final_status(observed, None) | fields | {"message": message})


def _describe(observed: KeyRestoreObservation, result: KeysResult) -> str:
    keys = observed.keys
    source = f"From {describe_data(result.key, result.revision, result.timeline, result.time)}"
    outcomes = describe_groups(result.groups, preview=keys.preview)
    return ". ".join(filter(None, (outcomes, f"Undoing {result.key}" if keys.undo else source, result.warning)))


def _result_fields(result: KeysResult) -> dict[str, object]:
    fields = {
        "key": result.key,
        "revision": result.revision,
        "timeline": result.timeline,
        "revisionTime": result.time if result.timeline else "",
        "revisionBefore": result.revision_before,
        "revisionAfter": result.revision_after,
        "keys": [msgspec.to_builtins(group) for group in result.groups],
    }
    return {name: value for name, value in fields.items() if value}


def _undo_key(observed: KeyRestoreObservation) -> dict[str, object]:
    """It is in the status once a Job has existed, because some keys may have been written from then on."""
    key = observed.status.get("undoKey") if observed.run is None else _journal(observed)
    return {"undoKey": key} if key else {}


def _journal(observed: KeyRestoreObservation) -> str:
    """Return the key of the journal, or an empty string if the restore has none."""
    request = observed.request
    if recorded := observed.status.get("undoKey"):
        return str(recorded)
    if observed.keys.preview or request.skip_safety_snapshot or observed.cluster is None or request.source is None:
        return ""
    return journal_key(observed.cluster.key, request, request.source.destination)


def _failed(observed: KeyRestoreObservation, failure: Reason) -> Plan:
    wrote_nothing = observed.run is not None and observed.run.outcome.wrote_nothing
    plan = _finished(observed, final_status(observed, failure) | ({} if wrote_nothing else _undo_key(observed)))
    return msgspec.structs.replace(plan, reasons=(failure,))


def _finished(observed: KeyRestoreObservation, status: Mapping[str, object]) -> Plan:
    reason = "Previewed" if observed.keys.preview else "Restored"
    return Plan(status=status, conditions=(final_condition(status, reason, str(status.get("message", ""))),))
