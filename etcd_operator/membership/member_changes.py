"""The operations that change members, and whether one of them is under way."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Operation, OperationType
from common.sdk.control import join_names
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.evidence import voters_at_risk
from etcd_operator.membership.observation import ObservedPvc
from etcd_operator.volumes.move_observation import desired_move, pvcs_to_replace


def remaining_pvcs(observed: Observation) -> list[ObservedPvc]:
    """Return the PVCs that are still to be replaced, apart from those of surplus members."""
    return [pvc for pvc in pvcs_to_replace(observed) if pvc.ordinal < observed.spec.size]


def started_changes(observed: Observation) -> Iterator[Operation]:
    """Yield the changes that others must let finish. Stopped members start with the newest spec, which ends them."""
    if observed.operations.hibernation.stopped or observed.recovery_state.phase:
        return
    if observed.importing or observed.is_standby or not observed.bootstrapped:
        return
    if _is_removing(observed):
        yield scale_down_operation(observed, started=True)
    for operation in (move_operation(observed), rollout_operation(observed)):
        if operation is not None and operation.started:
            yield operation


def scale_down_operation(observed: Observation, *, started: bool = False) -> Operation:
    """Return the removal of the surplus members."""
    return Operation(OperationType.SCALE_DOWN, f"scaling down to {observed.spec.size} members", started)


def _is_removing(observed: Observation) -> bool:
    """Whether the pod or PVC of a removed member is about to be deleted."""
    if not observed.has_quorum:
        return False
    size = observed.spec.size + 1 if remaining_pvcs(observed) else observed.spec.size
    first = max(size, *(member.ordinal + 1 for member in observed.members))
    if pods := [pod for pod in observed.pods if pod.ordinal >= first]:
        return not any(pod.overdue for pod in pods)
    return any(pvc.ordinal >= first and not pvc.terminating for pvc in observed.claims) and not voters_at_risk(observed)


def move_operation(observed: Observation) -> Operation | None:
    """Return the volume move. It has started while the extra member stands in for one that is being replaced.

    Its record ends with the last old PVC, so only the status shows that the last member rejoins for a move.
    """
    move = desired_move(observed)
    if move is None and OperationType.VOLUME_MOVE not in observed.reported_running:
        return None
    has_extra_member = any(member.ordinal == observed.spec.size for member in observed.voters)
    rejoining = missing_voters(observed) if has_extra_member else []
    pods = {*rejoining, *(pvc.pod for pvc in remaining_pvcs(observed))}
    if not pods:
        return None
    target = "a new volume" if move is None else f"volumes of {move.target}"
    return Operation(OperationType.VOLUME_MOVE, f"moving {join_names(pods)} to {target}", started=bool(rejoining))


def missing_voters(observed: Observation) -> list[str]:
    """Return the desired pods that have no voting member."""
    voting = {member.pod for member in observed.voters}
    return [pod for pod in map(observed.pod_name, range(observed.spec.size)) if pod not in voting]


def has_lost_voter(observed: Observation) -> bool:
    """Whether a missing voter is being replaced, rather than added by a scale-up."""
    recorded = observed.recorded_volumes
    voting = {m.pod for m in observed.own_voters}
    desired = [observed.pod_name(i) for i in range(observed.spec.size)]
    removed = any(pod in recorded and recorded[pod].voter for pod in desired if pod not in voting)
    gap = not voting.issuperset(desired[: len(voting)])
    return observed.was_short_of_members or removed or gap


def join_operation(observed: Observation) -> Operation | None:
    """Return the operation that the next new member belongs to, or None if no desired member is missing."""
    missing = missing_voters(observed)
    if not missing:
        return None
    if (move := move_operation(observed)) is not None and move.started:
        return move
    if has_lost_voter(observed):
        return repair_operation(missing[:1])
    return scale_up_operation(observed)


def scale_up_operation(observed: Observation) -> Operation:
    """Return the addition of members."""
    return Operation(OperationType.SCALE_UP, f"scaling up to {observed.spec.size} members")


def repair_operation(pods: list[str]) -> Operation:
    """Return the replacement of these pods or of their members."""
    return Operation(OperationType.REPAIR, f"replacing {join_names(set(pods))}")


def rollout_operation(observed: Observation) -> Operation | None:
    """Return the upgrade or restart that brings the pods to the deployed template.

    No pod is outdated while the last one starts, so the status tells its restart from an outage.
    """
    if _is_upgrading(observed):
        target = observed.spec.version if observed.protocol.downgrade_to else observed.deployed_version
        return Operation(OperationType.UPGRADE, f"the change to etcd {target}", started=True)
    down = _restarting_pods(observed) if OperationType.RESTART in observed.reported_running else []
    pods = {*down, *(pod.name for pod in observed.pods if pod.outdated)}
    return Operation(OperationType.RESTART, f"a restart of {join_names(pods)}", started=bool(down)) if pods else None


def changes_version(observed: Observation) -> bool:
    """Whether a member or the cluster has another version than the pod template."""
    deployed = observed.deployed_version
    if deployed is None:
        return False
    return any(v != deployed for v in observed.versions()) or (
        observed.cluster_minor is not None and observed.cluster_minor != deployed.line
    )


def _is_upgrading(observed: Observation) -> bool:
    """An image that runs another version than its tag differs for ever, and is no upgrade."""
    live = observed.stateful_set
    if observed.protocol.downgrade_to is not None:
        return True
    if live is None or live.version is None:
        return False
    if OperationType.UPGRADE in observed.reported_running and _restarting_pods(observed):
        return True
    if not live.settled or any(pod.outdated for pod in observed.pods):
        return changes_version(observed)
    agreed = observed.protocol.line
    return agreed is not None and all(agreed < version.line for version in (live.version, *observed.versions()))


def _restarting_pods(observed: Observation) -> list[str]:
    """Return the voters whose pod is being recreated, or has not become ready from the current template."""
    voters = [m.pod for m in observed.own_voters] or [p for p, v in observed.recorded_volumes.items() if v.voter]
    pods = {name: observed.pod(name) for name in voters}
    return [name for name, pod in pods.items() if pod is None or pod.terminating or not (pod.ready or pod.outdated)]
