"""How the primary changes. Only a failover can lose a commit. Pure."""

from typing import ClassVar

from common.sdk import Call, Plan, Refused, proceed, record, restart, wait, when_admitted
from postgres_operator.api import Observation, PostgresSpec
from postgres_operator.health import is_writer_lost, new_volumes, promotion_blocker, witnesses, writer
from postgres_operator.operations import desired_primary, handover


class Promote(Call, frozen=True):
    """Make a replica the primary, if it has all the WAL of the members `after`."""

    member: str
    after: tuple[str, ...]
    destructive: ClassVar[bool] = True


class Disconnect(Call, frozen=True):
    """End the sessions of a replica, so that they reconnect through the Service."""

    member: str


def validate(spec: PostgresSpec) -> None:
    """Reject a primary that the cluster would not have."""
    if spec.primary >= spec.size:
        raise Refused(
            "InvalidSpec", f"spec.primary must be below spec.size, such as {spec.size - 1}", field="spec.primary"
        )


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


def track_volumes(observed: Observation) -> Plan | None:
    """Record the PVCs, so that the loss of the primary's can be recognized."""
    if not new_volumes(observed) or writer(observed).pvc is None or is_writer_lost(observed):
        return None
    uids = " ".join(member.pvc.uid for member in observed.members if member.pvc)
    return record(observed, "RecordingVolumes", "Recording the PVCs of the members", PVCS=uids)


def hand_over(observed: Observation, reason: str, message: str) -> Plan:
    """Record the decision first, so that an operator that restarts carries on with it."""
    values = {"PRIMARY": desired_primary(observed), "PREVIOUS": observed.state["PRIMARY"]}
    if observed.state.get("PROMOTED"):
        values["PROMOTED"] = ""
    return record(observed, reason, message, **values)


def start_switchover(observed: Observation) -> Plan | None:
    """Start when all members are healthy and the gate admits it."""
    operation = handover(observed)
    if operation is None:
        return None
    surplus = observed.members[observed.spec.size :]
    if observed.spec.primary >= len(observed.members) or any(member.problem for member in surplus):
        return None  # the core must scale the cluster first, which a plan from this rule would postpone
    desired = desired_primary(observed)
    plan = hand_over(observed, "SwitchingOver", f"Switching over to {desired}")
    if observed.blocker:
        message = f"Waiting to switch over to {desired}: {observed.blocker}{failover_hint(observed)}"
        plan = wait("SwitchingOver", message, 2)
    return when_admitted(observed, operation, plan)


def abort(observed: Observation) -> Plan | None:
    """Go back to the previous primary if the spec has changed again, unless the new one may have been promoted."""
    target = observed.member(observed.state["PRIMARY"])
    previous = writer(observed).name
    if target.name in (previous, desired_primary(observed)) or (target.facts and not target.facts.in_recovery):
        return None
    return record(observed, "SwitchingOver", f"Aborting the handover to {target.name}", PRIMARY=previous)


def fail_over(observed: Observation) -> Plan | None:
    """Replace a primary that has lost its volume, once the user has chosen a replica."""
    lost = writer(observed).name
    if not is_writer_lost(observed) or observed.state["PRIMARY"] != lost:
        return None
    desired = desired_primary(observed)
    blockers = {m.name: promotion_blocker(m.name, witnesses(observed, m.name)) for m in observed.members}
    candidates = [name for name, blocker in blockers.items() if not blocker]
    if desired in candidates:
        return hand_over(observed, "FailingOver", f"Failing over to {desired}")
    remedy = f"Repair a replica, or restore a snapshot into a new cluster: {'; '.join(blockers.values())}"
    if candidates:
        ordinal = candidates[0].rpartition("-")[2]
        remedy = f"To fail over, set spec.primary to {ordinal}. Commits that {candidates[0]} has not received are lost"
    return wait("PrimaryLost", f"The primary {lost} has lost its volume. {remedy}")


def failover_hint(observed: Observation) -> str:
    """Say how to give up a primary that does not answer, but only while a replica could replace it."""
    member = writer(observed)
    has_successor = any(other.facts and not other.facts.replay_paused for other in observed.members)
    if member.facts or is_writer_lost(observed) or not has_successor:
        return ""
    return f". If {member.name} is lost for good, delete its PVC and its pod to fail over, which can lose commits"


def demote(observed: Observation) -> Plan | None:
    """Restart a member that accepts writes although it is not the primary. It comes back as a replica."""
    for member in observed.members:
        if member.facts and not member.facts.in_recovery and member.name != observed.state["PRIMARY"]:
            return restart(member, "SwitchingOver", f"Restarting {member.name} as a replica")
    return None


def promote(observed: Observation) -> Plan | None:
    """Promote the recorded primary once it has caught up, and then end the handover."""
    primary = observed.member(observed.state["PRIMARY"])
    previous = observed.state.get("PREVIOUS")
    if primary.facts and not primary.facts.in_recovery:
        return record(observed, "SwitchingOver", f"{primary.name} is the primary", PREVIOUS="") if previous else None
    if primary.facts is None and not previous:
        return None  # it is down, and there is no automatic failover
    answers = witnesses(observed, primary.name)
    if blocker := promotion_blocker(primary.name, answers):
        return wait("SwitchingOver", f"Waiting to promote {primary.name}: {blocker}{failover_hint(observed)}", 1)
    message = f"Promoting {primary.name}"
    if writer(observed).name != primary.name:
        # A promotion can take effect long after its request has failed, so this record rules out an abort.
        return record(observed, "SwitchingOver", message, PROMOTED=primary.name)
    others = tuple(name for name in answers if name != primary.name)
    return proceed("SwitchingOver", message, Promote(primary.name, others))


def redirect(observed: Observation) -> Plan | None:
    """Open connections do not follow the Service, so replicas and clients would stay with the previous primary."""
    names = {member.name for member in observed.members}
    for member in observed.members:
        if member.facts and member.facts.in_recovery and member.facts.replicas & names:
            return proceed("SwitchingOver", f"Disconnecting the sessions of {member.name}", Disconnect(member.name))
    return None


RULES = (find_primary, track_volumes, abort, demote, fail_over, promote, redirect, start_switchover)
