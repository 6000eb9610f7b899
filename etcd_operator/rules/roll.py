"""Changed pods: one at a time, followers first, the leader last."""

from __future__ import annotations

from common.control.plan import Action, Delete, Plan
from etcd_operator.calls import RemoveMember, RestartMember
from etcd_operator.evidence import holds_last_copy
from etcd_operator.observation import Member, Observation, PodSeen
from etcd_operator.rules.membership import caught_up, hand_over, was_added
from etcd_operator.rules.outcome import SOON, named, steps, wait

COMPLAINED = 15.0
"""Age in seconds of a pod from which on a complaint is more than the start's own hiccups."""
STALLED = 180.0
"""Age in seconds at which a member that does not come back without any complaint is called stalled."""


def replace_stuck_pods(seen: Observation) -> Plan | None:
    """A pod that cannot start from an outdated template never will, and nothing else may wait for it.

    A StatefulSet keeps such pods for ever, also after its template was mended (kubernetes/kubernetes #67250). With an
    emptyDir only one whose member has not joined yet: any other may hold data.
    """
    for pod in seen.pods:
        if not pod.outdated or not pod.complaint or pod.terminating or _is_pinned(seen, pod):
            continue
        member = seen.member_of(pod.name)
        joined = member is not None and (member.started or not was_added(seen, member))
        if member is not None and (member.alive or (joined and seen.ephemeral)):
            continue
        if member is not None and joined and (seen.too_old or not seen.serves_without(member)):
            continue
        action: Action = Delete("v1", "Pod", seen.key.namespace, pod.name, pod.uid, pod.resource_version or None)
        if member is not None and joined:
            action = RestartMember(pod.name, pod.uid, member.id)
        return steps(_code(seen), f"{pod.name} cannot start from an outdated template", action)
    return None


def roll(seen: Observation) -> Plan | None:
    """Restart one member whose template changed, after all others were seen healthy.

    A member that is down anyway, or denies the operator its answers, comes first and at once: the change may be what
    mends it. The leader comes last and hands over before, so that there is one election less to wait for. Where the one
    before does not come back, the next is not touched.
    Source: etcd, "Upgrading etcd clusters": one member at a time, after the cluster was found healthy.
    """
    if seen.too_old:
        return None
    code = _code(seen)
    if seen.stateful_set is not None and not seen.stateful_set.settled:
        # Which pods are outdated is not known; an edit that was just made must not look as if it were done.
        return wait(code, "the StatefulSet takes the new template on", SOON)
    outdated = [p for p in seen.pods if p.outdated]
    if not outdated and not _changes_version(seen):
        return None
    if any(p.terminating for p in seen.pods):
        return wait(code, f"{named([p.name for p in seen.pods if p.terminating])} restarts{seen.complaints}")
    pairs = [(p, m) for p in outdated if (m := seen.member_of(p.name)) is not None]
    pinned = [p.name for p, _ in pairs if _is_pinned(seen, p)]
    pairs = [(p, m) for p, m in pairs if p.name not in pinned]
    broken = next(((p, m) for p, m in pairs if not m.alive and (not p.ready or p.name in seen.denying)), None)
    if broken is not None and _spared(seen, broken[1]):
        return _restart(seen, *broken)
    stalled = next((p for p in seen.pods if not p.outdated and _is_stalled(seen, p)), None)
    if stalled is not None:
        return _stalled(seen, stalled)
    unwell = sorted(m.pod for m in seen.members if m.pod and (not m.alive or m.learner or not caught_up(seen, m)))
    # One of an older template may be unready for what the new one mends: a sidecar that ends, a probe that never fits.
    unready = [p.name for p in seen.pods if not p.ready and not p.outdated and seen.member_of(p.name) is not None]
    if unwell or unready or seen.leader is None:
        who = named(unwell or unready) or "a leader"
        return wait(code, f"{who} must be well before the next one restarts{seen.complaints}", SOON)
    if pinned:
        return wait(
            "RestartWouldLoseData",
            f"Not restarting {named(pinned)}: the PVC is being deleted and would go with the pod. "
            "The AtRisk condition says how to keep the data",
        )
    if not pairs:
        return None
    pod, member = max(pairs, key=lambda pair: (not pair[0].ready, not pair[1].leader, pair[1].ordinal))
    if seen.must_hand_over(member):
        return hand_over(seen, member, code)
    return _restart(seen, pod, member)


def _is_pinned(seen: Observation, pod: PodSeen) -> bool:
    """The pod of a voter must stay while it alone keeps a needed PVC from being deleted."""
    member = seen.member_of(pod.name)
    return member is not None and not member.learner and holds_last_copy(seen, pod.name)


def _spared(seen: Observation, member: Member) -> bool:
    """The others are a majority without it. Where a quorum answers and they are not, it is only out of our reach."""
    return seen.quorum_without(member) if seen.ephemeral else seen.serves_without(member)


def _restart(seen: Observation, pod: PodSeen, member: Member) -> Plan:
    code, why = _code(seen), _why(seen, pod, member)
    if not seen.ephemeral:
        return steps(code, why, RestartMember(pod.name, pod.uid, member.id))
    if not member.learner and not seen.quorum_without(member):
        return wait(
            "RestartWouldLoseData",
            f"{pod.name} has an outdated template, and its data would go with it; add members first",
        )
    if seen.settling:
        return wait(code, "the members must have been connected for a while", SOON)
    # It comes back without its data, so as a new member: no rule may ever see its ID again.
    return steps(code, why, RemoveMember(member.pod, member.id))


def _changes_version(seen: Observation) -> bool:
    made = seen.stateful_set.version if seen.stateful_set is not None else None
    if made is None:
        return False
    return any(v != made for v in seen.versions()) or (seen.spoken is not None and seen.spoken != made.line)


def _code(seen: Observation) -> str:
    made = seen.stateful_set.version if seen.stateful_set is not None else None
    if made is None or not _changes_version(seen):
        return "Rolling"
    return "Downgrading" if any(v > made for v in seen.versions()) else "Upgrading"


def _why(seen: Observation, pod: PodSeen, member: Member) -> str:
    made = seen.stateful_set.version if seen.stateful_set is not None else None
    if made is None or member.version in (None, made):
        return f"{pod.name} has an outdated template"
    done = sum(m.version == made for m in seen.members)
    return f"{pod.name} goes from {member.version} to {made}, member {done + 1} of {len(seen.members)}"


def _is_stalled(seen: Observation, pod: PodSeen) -> bool:
    member = seen.member_of(pod.name)
    if member is None or (member.alive and pod.ready):
        return False
    # A pod without a volume may start before its new member is added, and the kubelet waits after each start in vain.
    early = not member.started and pod.complaint.startswith("CrashLoopBackOff")
    return member.pod_seconds >= (COMPLAINED if pod.complaint and not early else STALLED)


def _stalled(seen: Observation, pod: PodSeen) -> Plan:
    """Where it stopped, in the kubelet's words, and the two ways on."""
    made = seen.stateful_set
    if not _changes_version(seen) or made is None:
        return wait("RollStalled", f"{pod.name} does not come back from its new template{seen.complaints}")
    back = next((v for v in sorted(seen.versions()) if v != made.version), None)
    ways = "correct spec.version" if back is None else f"correct spec.version, or set it back to {back}"
    said = f"{pod.name} does not come back with {made.version}{seen.complaints}"
    return wait("UpgradeStalled", f"{said}; no further member is touched; {ways}")
