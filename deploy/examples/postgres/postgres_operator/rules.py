"""Which member is the primary, and how that changes without losing a commit. Pure.

The state has two keys. PRIMARY is the only member that may accept writes. PREVIOUS is set during a switchover.
"""

from collections.abc import Mapping

from common.sdk import Call, Plan, Refused, defer, proceed, record, restart, wait
from postgres_operator.api import Facts, Observation, PostgresSpec


class Promote(Call, frozen=True):
    """Make a replica the primary, if it has all the WAL of the members `after`."""

    member: str
    after: tuple[str, ...]


class Disconnect(Call, frozen=True):
    """End the sessions of a replica, so that they reconnect through the Service."""

    member: str


def validate(spec: PostgresSpec) -> None:
    """Reject a primary that the cluster would not have."""
    if spec.primary >= spec.size:
        raise Refused(
            "InvalidSpec", f"spec.primary must be below spec.size, such as {spec.size - 1}", field="spec.primary"
        )


def leader(observed: Observation) -> str:
    """The Service stays on the previous primary during a switchover, so that the new one can catch up from it."""
    return observed.state.get("PREVIOUS") or observed.state.get("PRIMARY", "")


def problem(observed: Observation, name: str, facts: Facts) -> str:
    """A replica is healthy only if the primary says that it streams."""
    primary = observed.member(observed.state.get("PRIMARY", ""))
    if name == primary.name:
        return "is not promoted yet" if facts.in_recovery else ""
    return "" if primary.facts and name in primary.facts.replicas else "is not streaming from the primary"


def find_primary(observed: Observation) -> Plan | None:
    """Record the primary of a new cluster, or of one whose state was deleted."""
    if observed.state.get("PRIMARY"):
        return None
    answers = {member.name: member.facts for member in observed.members if member.facts is not None}
    candidates = [name for name, facts in answers.items() if not facts.in_recovery]
    if not candidates and len(answers) < len(observed.members):
        return wait("FindingPrimary", f"Waiting for a primary: {observed.blocker}", 2)
    name = max(candidates or answers, key=lambda name: answers[name].position)
    return record(observed, "FindingPrimary", f"{name} is the primary", PRIMARY=name)


def start_switchover(observed: Observation) -> Plan | None:
    """Record the decision first, so that an operator that restarts carries on with it."""
    current, desired = observed.state["PRIMARY"], f"{observed.key.name}-{observed.spec.primary}"
    if current == desired:
        return None
    if observed.operations.window.is_closed:
        return defer(f"a switchover to {desired}")
    if observed.blocker:
        return wait("SwitchingOver", f"Waiting to switch over to {desired}: {observed.blocker}", 2)
    return record(observed, "SwitchingOver", f"Switching over to {desired}", PRIMARY=desired, PREVIOUS=current)


def demote(observed: Observation) -> Plan | None:
    """Restart a member that accepts writes although it is not the primary. It comes back as a replica."""
    for member in observed.members:
        if member.facts and not member.facts.in_recovery and member.name != observed.state["PRIMARY"]:
            return restart(member, "SwitchingOver", f"Restarting {member.name} as a replica")
    return None


def promotion_blocker(name: str, answers: Mapping[str, Facts | None]) -> str:
    """Say why promoting a member could lose a commit of the others. A server that does not answer may still write."""
    own = answers[name]
    for other, facts in answers.items():
        if facts is None or own is None:
            return f"{other if facts is None else name} does not answer"
        if other != name and not facts.in_recovery:
            return f"{other} still accepts writes"
        if facts.position > own.position:
            return f"{name} has not received all WAL of {other}"
    return ""


def promote(observed: Observation) -> Plan | None:
    """Promote the recorded primary once it has caught up, and then end the switchover."""
    primary, previous = observed.member(observed.state["PRIMARY"]), observed.state.get("PREVIOUS")
    if primary.facts and not primary.facts.in_recovery:
        return record(observed, "SwitchingOver", f"{primary.name} is the primary", PREVIOUS="") if previous else None
    if primary.facts is None and not previous:
        return None  # it is down, and there is no failover
    others = (previous,) if previous else tuple(m.name for m in observed.members if m.name != primary.name)
    answers = {name: observed.member(name).facts for name in (*others, primary.name)}
    if blocker := promotion_blocker(primary.name, answers):
        return wait("SwitchingOver", f"Waiting to promote {primary.name}: {blocker}", 1)
    return proceed("SwitchingOver", f"Promoting {primary.name}", Promote(primary.name, others))


def redirect(observed: Observation) -> Plan | None:
    """Open connections do not follow the Service, so replicas and clients would stay with the previous primary."""
    names = {member.name for member in observed.members}
    for member in observed.members:
        if member.facts and member.facts.in_recovery and member.facts.replicas & names:
            return proceed("SwitchingOver", f"Disconnecting the sessions of {member.name}", Disconnect(member.name))
    return None


def restarts(observed: Observation) -> dict[str, str]:
    """Tell `triad plan` that a switchover restarts the primary."""
    current, desired = observed.state.get("PRIMARY"), f"{observed.key.name}-{observed.spec.primary}"
    return {current: f"it hands over to {desired}"} if current and current != desired else {}


RULES = (find_primary, demote, promote, redirect, start_switchover)
