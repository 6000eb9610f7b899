"""What a change of `spec.primary` means, for the gate and for `triad plan`. Pure."""

from common.sdk import Operation, OperationType
from postgres_operator.api import Observation
from postgres_operator.health import is_writer_lost, promotion_blocker, witnesses, writer


def desired_primary(observed: Observation) -> str:
    """Return the member that the spec names."""
    return f"{observed.key.name}-{observed.spec.primary}"


def handover(observed: Observation) -> Operation | None:
    """Return the failover or switchover that is requested or under way."""
    desired = desired_primary(observed)
    primary = observed.state.get("PRIMARY", desired)
    started = bool(observed.state.get("PREVIOUS"))
    if is_writer_lost(observed):
        blocker = promotion_blocker(desired, witnesses(observed, desired))
        obstacle = f"spec.primary to name a replica that can be promoted: {blocker}" if blocker else ""
        return Operation(OperationType.REPAIR, f"a failover from {writer(observed).name}", started, obstacle)
    if started:
        return Operation(OperationType.SWITCHOVER, f"a switchover to {primary}", started=True)
    if primary == desired:
        return None
    obstacle = f"healthy members: {observed.blocker}" if observed.blocker else ""
    if observed.spec.primary >= len(observed.members):
        obstacle = f"{desired} to be added"
    return Operation(OperationType.SWITCHOVER, f"a switchover to {desired}", obstacle=obstacle)


def operations(observed: Observation) -> list[Operation]:
    """Declare the handover, so that the core's operations wait for it and the status lists it."""
    operation = handover(observed)
    return [operation] if operation else []


def restarts(observed: Observation) -> dict[str, str]:
    """Tell `triad plan` that a switchover restarts the primary. In a new cluster, that is the first member."""
    current = writer(observed).name or observed.members[0].name
    desired = desired_primary(observed)
    if current == desired or is_writer_lost(observed):
        return {}
    return {current: f"it hands over to {desired}"}


def data_loss(observed: Observation) -> str:
    """Tell `triad plan` what a failover gives up."""
    current = writer(observed)
    desired = desired_primary(observed)
    losing_data = is_writer_lost(observed) or current.losing_volume or current.pvc is None
    if current.name in ("", desired) or not losing_data:
        return ""
    return f"a failover loses any commits of {current.name} that {desired} has not received"
