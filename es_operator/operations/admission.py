"""The operations that can keep another waiting, and the gate that the rules and the controllers ask.

Nothing here depends on a rule. `rules.py` adds what is only reported.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.sdk import Exemption, Gate, Operation, OperationType, Plan, Reason, format_names
from common.sdk.operations import hibernation_operation, operation_waits, prepared_steps, resume_operation
from es_operator.api.versions import Version
from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import is_closed

START_TIMEOUT_SECONDS = 1800.0
"""How long snapshots wait once a pod is ready. A shard may never start, or only the operator may be locked out."""


def base_gate(observed: Observation) -> Gate:
    """Return the gate without a hibernation that has yet to start. It also works on the caches alone."""
    operations = (
        _creation(observed),
        _stop_or_start(observed),
        Operation(OperationType.TAKEOVER, "the takeover", started=True) if observed.taking_over else None,
        *_snapshots_and_restores(observed),
        replacement_operation(observed) if observed.replacing else None,
        removal_operation(observed) if observed.leaving else None,
        started_upgrade(observed),
    )
    return Gate.of(operations, paused=observed.hub.paused, window=observed.operations.window)


def queued_reason(observed: Observation, operation: Operation) -> Reason | None:
    """Return what an operation waits for, or None if it is its turn."""
    blocker = base_gate(observed).blocker(operation)
    return None if blocker is None else operation_waits(operation, blocker)


def with_admission(observed: Observation, plan: Plan, operation: Operation) -> Plan:
    """Have the executor confirm the operation's turn before the plan's last step. The others only prepare it."""
    return replace(plan, steps=prepared_steps(plan.steps, observed.key, operation))


def _creation(observed: Observation) -> Operation | None:
    if observed.operations.hibernation.stopped and observed.operations.hibernation.requested:
        return None
    if is_closed(observed):
        return Operation(OperationType.CREATE, "the initial restore", started=True)
    if observed.cluster_uuid or observed.taking_over or _is_overdue(observed):
        return None
    if observed.environment.offline and observed.workloads:
        return None  # the nodes were not asked, so nothing shows that they have not formed a cluster
    return Operation(OperationType.CREATE, "the first master election", started=True)


def _stop_or_start(observed: Observation) -> Operation | None:
    """A resource that is recreated for retained volumes starts its nodes as a hibernated one does."""
    state = observed.operations.hibernation
    if state.stopped and state.requested:
        return hibernation_operation(state, (), persistent=True)
    if observed.cluster_uuid and not observed.reported_uuid:
        state = replace(state, resuming=True)
    resume = resume_operation(state, serving=_has_resumed(observed))
    return None if resume is None else replace(resume, description="the start of the nodes")


def _has_resumed(observed: Observation) -> bool:
    """Whether every shard has started, or no more will."""
    health = observed.health
    if health is not None and (health.status != "red" or not (observed.missing or health.busy)):
        return True
    return _is_overdue(observed)


def _is_overdue(observed: Observation) -> bool:
    return any(pod.ready and observed.now - pod.ready_since > START_TIMEOUT_SECONDS for pod in observed.pods)


def _snapshots_and_restores(observed: Observation) -> Iterator[Operation]:
    """Include those without a resource, such as the snapshots of a lifecycle policy."""
    yield from observed.backup_operations
    known = {run.type for run in observed.backup_operations if run.started}
    if observed.cluster is not None and observed.cluster.snapshots and OperationType.SNAPSHOT not in known:
        yield Operation(OperationType.SNAPSHOT, f"snapshot {format_names(observed.cluster.snapshots)}", started=True)
    if observed.is_restoring and OperationType.RESTORE not in known:
        yield Operation(OperationType.RESTORE, "the restore Job of a deleted resource", started=True)


def replacement_operation(observed: Observation) -> Operation:
    """Return the step of a volume move that is under way."""
    names = [pvc.name for pvc in observed.replacing]
    return replace(move_operation(names), started=True, identity="current")


def move_operation(pvcs: list[str]) -> Operation:
    """Return the move of these PVCs, which has yet to start."""
    return Operation(OperationType.VOLUME_MOVE, f"the replacement of PVC {format_names(pvcs)}")


def scale_up_operation(nodes: Sequence[str]) -> Operation:
    """Return the operation that adds these nodes."""
    description = f"the addition of {format_names(nodes)}"
    return Operation(OperationType.SCALE_UP, description, exemptions=(Exemption.ONLINE_RESTORE,))


def removal_operation(observed: Observation) -> Operation:
    """Return the operation that removes the leaving nodes: a scale-down, or the last step of a volume move."""
    names = format_names(observed.leaving)
    group = observed.layout.group(observed.move.group) if observed.move.finishing else None
    if group is not None and observed.leaving == (group.node(group.count),):
        return Operation(OperationType.VOLUME_MOVE, f"the drain of the extra node {names}", True, identity="extra")
    started = not _nodes_handing_over(observed).isdisjoint(observed.leaving)
    return Operation(OperationType.SCALE_DOWN, f"the drain of {names}", started)


def cleanup_operation(observed: Observation) -> Operation:
    """Return the last step of a scale-down or a volume move. The record of a move may be gone by then."""
    moves = observed.move.finishing or OperationType.VOLUME_MOVE in observed.reported_operations
    type_ = OperationType.VOLUME_MOVE if moves else OperationType.SCALE_DOWN
    return Operation(type_, "the deletion of the drained nodes", started=True, identity="cleanup")


def _nodes_handing_over(observed: Observation) -> set[str]:
    """Return the nodes that were told to give up their shards, their vote or their tasks."""
    cluster = observed.cluster
    if cluster is None:
        return set()
    return {*cluster.excluded, *cluster.votes.names, *(r.pod for r in cluster.own_shutdowns if r.removes)}


def queued_removals(observed: Observation) -> tuple[str, ...]:
    """Return the leaving nodes if their drain may not begin yet. One that has begun is not undone for a wait."""
    if not observed.leaving:
        return ()
    removal = removal_operation(observed)
    return () if removal.started or base_gate(observed).admits(removal) else observed.leaving


def versions_in_use(observed: Observation) -> set[Version]:
    """Return the versions of the nodes and the templates. The tag of a custom image need not be its version."""
    stale = (pod.version for pod in observed.stale_pods if not observed.hub.image)
    templates = (workload.version for workload in observed.workloads)
    return set(filter(None, (*observed.running_versions, *stale, *templates)))


def started_upgrade(observed: Observation) -> Operation | None:
    """Return the upgrade whose version has reached the templates, but not every pod."""
    rolling = observed.outdated or any(w.kind == "StatefulSet" and not w.update_revision for w in observed.workloads)
    if not rolling or len(versions := versions_in_use(observed)) < 2:
        return None
    exemptions = (Exemption.REDUNDANCY,) if _replicas_await_upgrade(observed) else ()
    return Operation(OperationType.UPGRADE, f"the upgrade to {max(versions)}", True, exemptions=exemptions)


def _replicas_await_upgrade(observed: Observation) -> bool:
    """Whether a half-finished upgrade may be what keeps the cluster yellow.

    A primary on a newer node gets no replica on an older one. Source: Elasticsearch, "Rolling upgrades".
    """
    cluster = observed.cluster
    if cluster is None or cluster.health is None or len(observed.running_versions) < 2:
        return False
    return cluster.health.status == "yellow" and cluster.health.settled and cluster.allocation == "all"
