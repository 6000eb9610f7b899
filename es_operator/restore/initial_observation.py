"""Whether a cluster still waits for the data that it was created for, and so is closed to clients."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import OperationType
from common.sdk.recovery import Ancestry, decode_ancestry, encode_ancestry
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import INITIAL_RESTORE_ANNOTATION, InitialRestore, decode_initial_restore


def exists(observed: Observation) -> bool:
    """Whether there is any trace of the cluster."""
    return bool(observed.workloads or observed.claims or observed.record is not None or observed.cluster_uuid)


def initial_restore(observed: Observation) -> InitialRestore | None:
    """Return the record to keep; None for a cluster that was never closed.

    The end counts wherever it is recorded, because the immutable claim template says `Pending` on every new PVC.
    """
    if not exists(observed):
        pending = InitialRestore(since=observed.meta.creation_timestamp)
        return empty_start(observed, pending) or (pending if _is_requested(observed) else None)
    in_config_map = observed.record.initial_restore if observed.record is not None else None
    on_pvcs = [pvc.initial_restore for pvc in observed.claims if pvc.initial_restore is not None]
    for record in (in_config_map, *on_pvcs):
        if record is not None and not record.pending:
            return _refreshed(observed, record)
    if observed.record is not None:
        # An earlier release drops the entry, and opens the Services.
        return in_config_map or (InitialRestore(phase="Skipped") if on_pvcs else None)
    if observed.claims or observed.cluster_uuid:
        return next(iter(on_pvcs), None)
    return decode_initial_restore(observed.workloads[0].claim_annotations, INITIAL_RESTORE_ANNOTATION)


def _refreshed(observed: Observation, record: InitialRestore) -> InitialRestore:
    restore = observed.refresh_restore
    ancestry = None if restore is None else encode_ancestry(restore.ancestry)
    return record if ancestry is None else replace(record, ancestry=ancestry)


def empty_start(observed: Observation, pending: InitialRestore) -> InitialRestore | None:
    """Return the record of a cluster that opens without a restore because it asks for that."""
    ancestry = encode_ancestry(observed.backup_search.empty_start)
    return None if ancestry is None else replace(pending, phase="Skipped", ancestry=ancestry)


def search_decides(observed: Observation) -> bool:
    """Whether the search of the backups, and not a source in the spec, says where the first data comes from."""
    requested = observed.hub.restore_from
    return requested is not None and (requested.optional or observed.backup_search.overrules_source)


def is_closed(observed: Observation) -> bool:
    """Whether clients, schedules and declared configuration must not reach the cluster yet."""
    record = initial_restore(observed)
    return record is not None and record.pending


def restored_ancestry(observed: Observation) -> Ancestry | None:
    """Return whose data the initial restore or the last refresh has brought, once it has."""
    record = initial_restore(observed)
    return decode_ancestry(record.ancestry) if record is not None else None


def origin_is_unspecified(observed: Observation) -> bool:
    """Whether a new cluster waits only because its destinations have earlier backups, or may have some."""
    return _may_not_start_empty(observed) and not _has_restore(observed)


def _may_not_start_empty(observed: Observation) -> bool:
    has_origin = observed.hub.restore_from is not None or observed.initial_restore_phase or observed.taking_over
    return not (has_origin or exists(observed) or observed.pods or observed.backup_search.allows_empty_start)


def _has_restore(observed: Observation) -> bool:
    return any(operation.type is OperationType.RESTORE for operation in observed.backup_operations)


def _is_requested(observed: Observation) -> bool:
    requested = observed.hub.restore_from
    if _may_not_start_empty(observed):
        return _has_restore(observed)  # an ElasticsearchRestore needs running nodes
    if requested is None:
        return observed.initial_restore_phase not in ("", "Succeeded")  # it comes from the template of a restore
    return not (search_decides(observed) and observed.backup_search.found_nothing)
