"""Opens a new cluster once its initial restore has ended, and reports what it waits for until then."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import OperationType, Plan, Reason, Step
from common.sdk.backups import initial_restore_name
from common.sdk.recovery import EARLIER_BACKUPS_IGNORED, Fork, decode_ancestry, encode_ancestry
from es_operator.cluster.calls import RecordInitialRestore
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import InitialRestore
from es_operator.restore.initial_observation import empty_start, initial_restore, is_closed

RESTORING = "Restoring"
RESTORE_FAILED = "RestoreFailed"


def record_initial_restore(observed: Observation) -> Plan | None:
    """Record the end on the PVCs. Only that opens the cluster, so a recreated resource never closes it again."""
    record = initial_restore(observed)
    if record is None:
        return None
    desired = _outcome(observed, record) if record.pending else record
    staying = (pvc for pvc in observed.claims if not (pvc.terminating or pvc.drained))
    outdated = tuple((pvc.name, pvc.uid) for pvc in staying if pvc.initial_restore != desired)
    if desired.pending or not outdated:
        return None
    why = "Opening the cluster to clients" if record.pending else "Recording the initial restore on the PVCs"
    return Plan((Step(RecordInitialRestore(outdated, desired), why, quiet=not record.pending),))


def _outcome(observed: Observation, pending: InitialRestore) -> InitialRestore:
    """No restore may be running: one that started in a closed cluster replaces incomplete indices."""
    if observed.is_restoring:
        return pending
    if observed.was_restored and observed.initial_restore_phase in ("", "Succeeded", "Failed"):
        ancestry = observed.backup_search.stamp(decode_ancestry(observed.restore_report.ancestry))
        return replace(pending, phase="Restored", ancestry=encode_ancestry(ancestry) or "")
    if _has_unfinished_restore(observed):
        return pending
    return empty_start(observed, pending) or pending


def _starts_empty(observed: Observation) -> bool:
    return observed.backup_search.empty_start is not None


def needs_another_attempt(observed: Observation) -> bool:
    """Whether a closed cluster has no restore, because that was deleted or the cluster's resource was recreated."""
    if not is_closed(observed) or observed.initial_restore_phase:
        return False
    return not (observed.was_restored or _starts_empty(observed) or _has_unfinished_restore(observed))


def _has_unfinished_restore(observed: Observation) -> bool:
    if observed.is_restoring or observed.initial_restore_phase not in ("", "Succeeded", "Failed"):
        return True
    return any(operation.type is OperationType.RESTORE for operation in observed.backup_operations)


def awaited_restore(observed: Observation) -> Reason | None:
    """Return why a cluster that is green does not have the data of its spec yet."""
    record = initial_restore(observed)
    name = observed.restore_report.name or initial_restore_name(observed.meta)
    if record is None:
        return _awaited_while_open(observed, name)
    if not record.pending:
        return None
    closed = "The cluster is closed to clients"
    if _has_unfinished_restore(observed) or observed.was_restored:
        running = observed.initial_restore_phase not in ("", "Failed")
        message = f"{closed} until {f'ElasticsearchRestore {name}' if running else 'its restore'} has succeeded"
        if _starts_empty(observed):
            message += ". spec.restoreFrom.empty takes effect once you delete the unfinished restores"
        return Reason(RESTORING, message)
    requested = observed.hub.restore_from
    skip = f"To open it with the data that it has, {observed.backup_search.how_to_start_empty}."
    if observed.initial_restore_phase == "Failed":
        retry = "create another" if requested is None else "delete it; the operator creates it again"
        message = f"{closed}, because ElasticsearchRestore {name} failed. To retry, fix the cause and {retry}"
        return Reason(RESTORE_FAILED, f"{message}. {skip}")
    if requested is None or (requested.optional and observed.backup_search.found_nothing):
        message = f"{closed}, because its initial restore has not finished. To retry, create an ElasticsearchRestore"
        return Reason(RESTORE_FAILED, f"{message}. {skip}")
    return Reason(RESTORING, f"{closed} until its backups are restored; see {EARLIER_BACKUPS_IGNORED}. {skip}")


def _awaited_while_open(observed: Observation, name: str) -> Reason | None:
    """A cluster that an earlier release created has served clients from its start."""
    if observed.hub.restore_from is None or observed.initial_restore_phase in ("", "Succeeded"):
        return None
    if observed.initial_restore_phase == "Failed":
        message = f"ElasticsearchRestore {name} for spec.restoreFrom failed"
        return Reason(RESTORE_FAILED, f"{message}. To retry, create another, then delete this one.")
    return Reason(RESTORING, f"Waiting for ElasticsearchRestore {name}")


def initial_restore_status(observed: Observation) -> dict[str, object]:
    """Return status.initialRestore. Its details last as long as the ElasticsearchRestore does."""
    record = initial_restore(observed)
    if record is None:
        return {}
    status: dict[str, object] = {"phase": record.phase}
    report = observed.restore_report
    if record.phase == "Restored" and report.parts and _forks(report.ancestry) == _forks(record.ancestry):
        status |= {"parts": list(report.parts), "skipped": list(report.skipped)}
    return {"initialRestore": status}


def _forks(ancestry: str) -> tuple[Fork, ...]:
    decoded = decode_ancestry(ancestry)
    return () if decoded is None else decoded.forks
