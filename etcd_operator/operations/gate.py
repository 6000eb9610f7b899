"""The operations that can delay another, and how a rule asks whether it is its turn.

`operations.rules` adds those that are only reported.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Exemption, Gate, Operation, OperationType, Plan, admitted_steps
from common.sdk.backups import snapshot_operations
from common.sdk.operations import hibernation_operation, start_has_failed
from etcd_operator.cluster.observation import Observation
from etcd_operator.keys.observation import key_restore_operation
from etcd_operator.membership.member_changes import started_changes
from etcd_operator.restore.checks import restore_obstacle, safety_attempt, unfinished_requests
from etcd_operator.restore.first_data import awaits_restore, lineage_decides
from etcd_operator.restore.observation import REFRESH, REFRESH_FIELD, RESTORE_FROM_FIELD
from etcd_operator.standby.observation import STANDBY_FIELD

CREATE = Operation(OperationType.CREATE, "the first start of the members", started=True)
RESUME = Operation(OperationType.RESUME, "the start of the members", started=True)
RESUMED = "the cluster to resume"
_ROLLOUTS = frozenset({OperationType.UPGRADE, OperationType.RESTART})


def recorded_gate(observed: Observation) -> Gate:
    """Return the operations whose start shows in the Kubernetes objects, so that every controller agrees on them."""
    operations = (
        _import(observed),
        _standby(observed),
        _start(observed),
        *_snapshots(observed),
        _recovery(observed),
        *_key_restores(observed),
        *_requested_restores(observed),
        _hibernation(observed),
    )
    return Gate.of(operations, paused=observed.spec.paused, window=observed.operations.window)


def base_gate(observed: Observation) -> Gate:
    """Return all operations that can delay another."""
    return recorded_gate(observed).including(*started_changes(observed))


def admits(observed: Observation, operation: Operation) -> bool:
    """Whether an operation may take its next step."""
    return base_gate(observed).admits(operation)


def with_admission(observed: Observation, operation: Operation, plan: Plan) -> Plan:
    """Have the executor confirm that no snapshot has started since the plan was made."""
    return replace(plan, steps=admitted_steps(plan.steps, observed.key, operation))


def restore_operation(observed: Observation, description: str) -> Operation:
    """Return the restore whose turn is next. It may take the place of a rebuild, so both have the same identity."""
    exemptions = () if observed.has_quorum else (Exemption.CLUSTER_DOWN,)
    return Operation(OperationType.RESTORE, description, exemptions=exemptions)


def is_resuming(observed: Observation) -> bool:
    """Whether all members were stopped on purpose, and do not serve again yet."""
    return _start(observed) == RESUME


def _serves(observed: Observation) -> bool:
    """Whether a Job can reach a member through the client Service. A standby only needs its pods."""
    pods = [pod for pod in observed.pods if not pod.terminating]
    if observed.is_standby:
        return bool(pods)
    # A pod stays ready for some seconds after the others have stopped.
    voters = sum(entry.voter for entry in observed.recorded_volumes.values())
    may_have_quorum = observed.importing or sum(pod.ready or bool(pod.address) for pod in pods) > voters // 2
    return may_have_quorum and any(pod.ready for pod in pods)


def _start(observed: Observation) -> Operation | None:
    hibernation = observed.operations.hibernation
    if hibernation.stopped:
        return None if hibernation.requested else RESUME
    if _serves(observed):
        return None
    if observed.importing or not observed.bootstrapped:
        return CREATE
    if observed.recovery_state.phase or observed.is_standby:
        return None
    updating = observed.stateful_set is not None and not observed.stateful_set.settled
    restarting = any((updating or pod.outdated) and pod.terminating and not pod.overdue for pod in observed.pods)
    if restarting or _ROLLOUTS & observed.reported_running:  # with fewer than three members, each restart is an outage
        return RESUME
    recreated = bool(observed.claims) and (observed.record is None or not observed.record.cluster_id)
    resumed = hibernation.resuming or OperationType.RESUME in observed.reported_running
    if not _has_no_workload(observed) and (recreated or resumed):
        return RESUME
    return CREATE if OperationType.CREATE in observed.reported_running else None


def _has_no_workload(observed: Observation) -> bool:
    """Whether the StatefulSet of a hibernated cluster is gone, and with it the record that it was stopped."""
    absent = observed.stateful_set is None and not observed.pods and bool(observed.claims)
    busy = observed.importing or observed.recovery_state.in_progress or not observed.bootstrapped
    return observed.operations.hibernation.requested and absent and not busy


def _hibernation(observed: Observation) -> Operation | None:
    hibernation = observed.operations.hibernation
    if not hibernation.requested:
        return None
    if hibernation.stopped or _has_no_workload(observed):
        return hibernation_operation(replace(hibernation, stopped=True), (), persistent=True)
    has_failing_pod = any(pod.failure_reason for pod in observed.pods)
    start_failed = start_has_failed(observed.operations.outage, has_failing_pod=has_failing_pod)
    return hibernation_operation(
        hibernation,
        observed.claims,
        persistent=not observed.ephemeral,
        obstacle="" if observed.bootstrapped or start_failed else CREATE.description,
        start_failed=start_failed,
    )


def _import(observed: Observation) -> Operation | None:
    state = observed.import_state
    if state is None or not state.active:
        return None
    obstacle = "spec.importFrom.abort to be unset" if state.stage == "Aborted" else ""
    return Operation(OperationType.IMPORT, "the import", started=True, obstacle=obstacle)


def _standby(observed: Observation) -> Operation | None:
    if not observed.is_standby:
        return None
    promotes = observed.spec.standby is not None and observed.spec.standby.promote
    description = "the promotion of the standby" if promotes else "following the primary's backup"
    obstacle = RESUMED if observed.operations.hibernation.stopped else ""
    return Operation(OperationType.STANDBY, description, started=True, obstacle=obstacle)


def _snapshots(observed: Observation) -> Iterator[Operation]:
    """A safety snapshot is part of its restore."""
    safety_jobs = {safety_attempt(observed, request)[0] for request in observed.restores.requests}
    runs = (run for run in observed.snapshots.runs if run.name not in safety_jobs)
    yield from snapshot_operations(runs, observed.snapshot_requests, observed.now)
    yield from observed.legacy_backups


def _recovery(observed: Observation) -> Operation | None:
    state = observed.recovery_state
    if state.restoring is not None:
        description = _describe_restore(observed, state.restoring.id, state.restoring.asked_by)
    elif state.rebuild is not None:
        description = f"the rebuild from {state.rebuild.survivor}"
    elif state.awaits or awaits_restore(observed):
        is_requested = observed.spec.restore_from is not None or lineage_decides(observed)
        description = f"the restore from {RESTORE_FROM_FIELD}" if is_requested else "the search for earlier backups"
    elif state.doubted_since and not observed.has_quorum:
        return restore_operation(observed, "the recovery from the quorum loss")
    else:
        return None
    return Operation(OperationType.RESTORE, description, started=True)


def _describe_restore(observed: Observation, id_: str, asked_by: str) -> str:
    if asked_by == STANDBY_FIELD:
        return "the promotion of the standby"
    if asked_by == REFRESH_FIELD:
        return REFRESH
    return next((request.description for request in observed.restores.requests if request.id == id_), "the restore")


def _key_restores(observed: Observation) -> Iterator[Operation]:
    """A pause deletes the Job, but the keys stay half restored until the next one has finished."""
    for run in observed.restores.runs:
        if run.part == "keys" and not run.ended:
            yield key_restore_operation(run.id, run.resource_name, started=True)
    for id_, name in observed.restores.started_key_restores.items():
        if observed.restores.run(id_, "keys") is None:
            yield key_restore_operation(id_, name, started=True)


def _requested_restores(observed: Observation) -> Iterator[Operation]:
    """The last restore decides what the data is, so none overtakes an earlier one, even one that is stuck."""
    active = observed.recovery_state.restoring
    queue = [request for request in unfinished_requests(observed) if active is None or active.id != request.id]
    for position, request in enumerate(queue):
        obstacle = queue[0].description if position else restore_obstacle(observed, request)
        yield replace(restore_operation(observed, request.description), obstacle=obstacle, identity=f"{position:06}")
