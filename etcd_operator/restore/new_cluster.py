"""Gives a cluster without data its first: from `spec.restoreFrom`, or from where its lineage has the newest."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Event, Plan, Reason
from common.sdk.backups import RecoveryTarget, key_prefix
from common.sdk.control import join_names
from common.sdk.jobs import Owner
from common.sdk.recovery import Action, BackupSearch, Branch, await_choice, await_search
from common.sdk.rehearsal import is_rehearsal_copy
from etcd_operator.api import v1
from etcd_operator.cluster.calls import ConfirmEmpty
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import placeholder_record, save_record, save_recovery_state
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.quorum_loss.lost_record import empty_retained_volumes
from etcd_operator.restore.checks import unfinished_requests
from etcd_operator.restore.first_data import (
    awaits_restore,
    lineage_decides,
    may_start_over,
    origin_is_unspecified,
    volumes_are_empty,
)
from etcd_operator.restore.history import DataHistory, PromotionNotice
from etcd_operator.restore.observation import (
    RESTORE_FROM_FIELD,
    RestoreSource,
    build_request,
    destination_digest,
    make_restore_id,
    resolve_source,
    restore_from_id,
)
from etcd_operator.restore.progress import standby_state
from etcd_operator.restore.recovery import RecoveryState
from etcd_operator.restore.selection import select
from etcd_operator.restore.stages import select_snapshot


def start_over(observed: Observation) -> Plan | None:
    """Treat a recreated resource as a new one once all of its retained PVCs are proven empty. None is deleted.

    The record still lets no member start empty, because the pods read it each time they restart.
    """
    volumes = empty_retained_volumes(observed)
    if not volumes or not may_start_over(observed):
        return None
    history = DataHistory(serial=observed.history.serial + 1)
    state = RecoveryState(awaits=True, empty_volumes=volumes, history=history)
    names = join_names(pvc.name for pvc in observed.claims)
    reason = Reason("StartingOver", f"Found no data on the retained PVCs {names}; starting as a new cluster")
    plan = save_recovery_state(observed, state, reason, ConfirmEmpty(volumes))
    return replace(plan, events=(Event("Warning", reason.code, reason.message),))


def provide_first_data(observed: Observation) -> Plan | None:
    """Select the snapshot of a new cluster, or make it a standby. No member starts before that."""
    if not awaits_restore(observed):
        return None
    if origin_is_unspecified(observed):
        return _start_from_request(observed) or await_choice(observed.backup_search)
    requested = observed.spec.restore_from or v1.InitialRestore()
    id_ = restore_from_id(observed.meta.uid, requested)
    if not lineage_decides(observed):
        prefix = f"{observed.key.namespace}/{observed.key.name}"
        restores = observed.restores
        named = resolve_source(requested, prefix, observed.spec.snapshots, restores.taken, restores.on_demand)
        if isinstance(named, RestoreSource):
            named = replace(named, ancestry=observed.backup_search.stamp(None))
        return _select(observed, id_, named)
    action = observed.backup_search.decision.action
    if action is Action.FOLLOW:
        record = ClusterRecord((), True, recovery=standby_state(observed))
        return save_record(observed, record, Reason("Creating", "Starting to follow the primary's backup"))
    if action is not Action.RESTORE:
        return await_search(observed.backup_search)
    if not volumes_are_empty(observed):
        reason = Reason("Creating", "This standby was promoted before; starting the members on the retained PVCs")
        return save_record(observed, placeholder_record(observed), reason)
    history = observed.history
    if history.notice is None and (branch := _unrecorded_promotion(observed.backup_search)) is not None:
        history = replace(history, serial=history.serial + 1, notice=PromotionNotice(id=id_, branch=branch))
        reason = Reason("Verifying", "This standby was promoted before, which its primary's backup does not show yet")
        return save_recovery_state(observed, replace(observed.recovery_state, history=history), reason)
    source = replace(newest_source(observed.backup_search), bump=requested.bump_revision)
    # Another decision needs another Job.
    return _select(observed, make_restore_id(id_, destination_digest(source.destination), source.backups_of), source)


def _start_from_request(observed: Observation) -> Plan | None:
    """An EtcdRestore gives a waiting cluster its first data, once its controller has verified the snapshot."""
    request = next(iter(unfinished_requests(observed)), None)
    if request is None or request.source is None:
        return None
    source, run, _ = select(request, observed.restores.runs)
    if run is None or not run.succeeded or run.outcome.chosen is None or not run.reads(source.destination):
        return None
    return select_snapshot(observed, request)


def _unrecorded_promotion(search: BackupSearch) -> Branch | None:
    """Return the promotion of the data to restore, if the cluster was lost before it had notified its primary."""
    followed = search.inventories.get(search.followed)
    if followed is None:
        return None
    line = {id_ for source in search.decision.sources for id_ in source.ids}
    branches = (branch for found in filter(None, search.inventories.values()) for branch in found.branches)
    promotions = (branch for branch in branches if branch.ancestry.promoted and branch.owner.uid in line)
    last = max(promotions, key=lambda branch: branch.ancestry.time, default=None)
    return None if last in followed.branches else last


def newest_source(search: BackupSearch) -> RestoreSource:
    """Return what a search has selected. Its newest timeline may have no snapshot yet, so that is best effort."""
    found = search.newest
    assert found is not None  # noqa: S101 - the decision is to restore
    streamed = bool(found.backup.timeline)
    return RestoreSource(
        destination=found.location.destination,
        prefix=found.location.prefix,
        target=RecoveryTarget() if streamed else None,
        best_effort=streamed,
        backups_of=search.decision.sources[0].newest.owner_uid,
        ancestry=search.decision.ancestry,
    )


def _select(observed: Observation, id_: str, source: RestoreSource | str) -> Plan:
    if not isinstance(source, str) and is_rehearsal_copy(observed.meta):
        source = replace(source, read_only=True)
    elif not isinstance(source, str) and _writes_to(observed, source):
        owner = Owner(uid=observed.meta.uid, namespace=observed.key.namespace, name=observed.key.name)
        source = replace(source, successor=owner)
    plan = select_snapshot(observed, build_request(id_, RESTORE_FROM_FIELD, source))
    (reason,) = plan.reasons
    if reason.code != "RestoreFailed" or is_rehearsal_copy(observed.meta):
        return plan
    remedy = observed.backup_search.how_to_start_empty if observed.key.kind == v1.KIND.key else "remove spec.restore"
    message = f"{reason.message.removesuffix('.')}. To start empty instead, {remedy}"
    return replace(plan, reasons=(Reason(reason.code, message),))


def _writes_to(observed: Observation, source: RestoreSource) -> bool:
    """Whether a schedule of the cluster stores its snapshots where the restore reads."""
    prefix = source.key.rpartition("/")[0] if source.key else source.prefix
    read = source.destination.address(prefix)
    key = observed.key
    destinations = (schedule.destination for schedule in observed.spec.snapshots)
    return any(to.address(key_prefix(to, key.namespace, key.name)) == read for to in destinations)
