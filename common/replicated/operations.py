"""Derives the operations of a replicated cluster from its observation. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.objects.closed_service import ServiceState
from common.control.reporting.operation_status import is_reported_running
from common.features.backups.schedules.operations import snapshot_operations
from common.features.hibernation import operations
from common.features.resize.rules import resize_operation
from common.operations.gate import Gate
from common.replicated import certificates, creation, moves, refresh, rollout, scaling
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, CORE, ClusterObservation, client_service_state, resizes_of

REPAIR = Operation(OperationType.REPAIR, "the replacement of a pod that does not work", identity=CORE)


def is_serving(app: ReplicatedApplication, observed: ClusterObservation) -> bool:
    """Whether a healthy member is behind the Service."""
    return can_serve(app, observed) and client_service_state(observed) is not ServiceState.CLOSED


def can_serve(app: ReplicatedApplication, observed: ClusterObservation) -> bool:
    """Whether an open Service would select a healthy member."""
    return any(not m.problem and (app.leader is None or app.is_leader(observed, m)) for m in observed.members)


def is_stopping(observed: ClusterObservation) -> bool:
    """Whether hibernation may stop the pods, or keep them stopped."""
    stop = observed.gate.find(OperationType.HIBERNATE)
    return stop is not None and observed.gate.admits(stop)


def is_interrupted(observed: ClusterObservation) -> bool:
    """Whether an operation has stopped the pod behind the Service, so that a snapshot would fail. It needs no probe."""
    leader = observed.resource.status.get("leader")
    if any(member.ready for member in observed.members if not leader or member.name == leader):
        return False
    return any(is_reported_running(observed.resource, type_) for type_ in (*rollout.TYPES, OperationType.SWITCHOVER))


def cached_gate(observed: ClusterObservation) -> Gate:
    """Return the gate for snapshots, which needs no probe: a start lasts until the status reports its end."""
    return _base_gate(observed, serving=False)


def cached_blocker(observed: ClusterObservation, operation: Operation) -> Operation | None:
    """Return the started operation that another waits for. It must never block what the full gate admits.

    Only the probes show that a start has just ended, or that a requested hibernation is itself waiting.
    """
    gate = _base_gate(observed, serving=operation.type is not OperationType.SNAPSHOT)
    return Gate(tuple(one for one in gate.operations if one.started)).blocker(operation)


def _base_gate(observed: ClusterObservation, *, serving: bool) -> Gate:
    found = (
        creation.operation(observed, serving=serving),
        operations.resume_operation(observed.operations.hibernation, serving=serving),
        *snapshot_operations(observed.snapshots.runs, observed.snapshot_requests, observed.now),
        refresh.started_operation(observed),
        _hibernation(observed),
    )
    return Gate.of(found, paused=observed.spec.paused, window=observed.operations.window)


def _hibernation(observed: ClusterObservation) -> Operation | None:
    state = observed.operations.hibernation
    if not state.requested:
        return None
    if observed.state.get(BOOTSTRAP) == "" and not any(m.pod for m in observed.members):
        state = replace(state, stopped=state.stopped or observed.workload is None)  # it was recreated while hibernated
    if state.stopped:
        return operations.hibernation_operation(state, (), persistent=True)
    pvcs = [member.pvc for member in observed.members if member.pvc is not None]
    is_unmanaged = any(member.has_unmanaged_pvc for member in observed.members)
    obstacle = "an unmanaged PVC to be labeled" if is_unmanaged else ""
    failed = creation.start_has_failed(observed)
    return operations.hibernation_operation(state, pvcs, persistent=True, obstacle=obstacle, start_failed=failed)


def derive_gate(app: ReplicatedApplication, observed: ClusterObservation) -> Gate:
    """Return the gate with all operations, in the order of the rules."""
    observed = replace(observed, gate=Gate())
    gate = _base_gate(observed, serving=is_serving(app, observed))
    own = () if app.operations is None else app.operations(observed)
    if BOOTSTRAP not in observed.state:  # the application's container may depend on the state
        return gate.including(*own)
    repair = moves.replace_unbound_pvc(app, observed) or rollout.replace_stuck_pod(app, observed)
    gate = gate.including(
        REPAIR if repair else None, refresh.requested_operation(observed), *own, scaling.operation(app, observed)
    )
    move = moves.operation(app, observed)
    return gate.including(
        resize_operation(resizes_of(observed)),
        rollout.operation(app, observed, gate.including(move)),
        move,
        certificates.operation(app, observed),
    )
