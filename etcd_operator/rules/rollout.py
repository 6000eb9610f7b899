"""Changed pods: one at a time, followers first, the leader last."""

from __future__ import annotations

from common.control.outcome import REQUEUE_SOON_SECONDS, join_names, proceed, wait
from common.control.plan import Action, Plan
from etcd_operator.observation.calls import RemoveMember, RestartMember
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import holds_last_copy
from etcd_operator.observation.members import Member, ObservedPod
from etcd_operator.rules.bootstrap import delete_pod
from etcd_operator.rules.scaling import is_caught_up, transfer_leadership, was_added

FAILING_POD_TIMEOUT_SECONDS = 15.0
"""Age in seconds of a pod from which on a complaint is more than the start's own hiccups."""
STALL_TIMEOUT_SECONDS = 180.0
"""Age in seconds at which a member that does not come back without any complaint is called stalled."""


def replace_stuck_pods(observed: Observation) -> Plan | None:
    """A pod that cannot start from an outdated template never will, and nothing else may wait for it.

    A StatefulSet keeps such pods for ever, also after its template was mended (kubernetes/kubernetes #67250). With an
    emptyDir only one whose member has not joined yet: any other may hold data.
    """
    for pod in observed.pods:
        if not pod.outdated or not pod.complaint or pod.terminating or _is_pinned(observed, pod):
            continue
        member = observed.member_of(pod.name)
        joined = member is not None and (member.started or not was_added(observed, member))
        if member is not None and (member.alive or (joined and observed.ephemeral)):
            continue
        if member is not None and joined and (observed.template_too_old or not observed.tolerates_restart_of(member)):
            continue
        action: Action = delete_pod(observed, pod)
        if member is not None and joined:
            action = RestartMember(pod.name, pod.uid, member.id)
        return proceed(_reason_code(observed), f"{pod.name} cannot start from an outdated template", action)
    return None


def rolling_restart(observed: Observation) -> Plan | None:
    """Restart one member whose template changed, after all others were seen healthy.

    A member that is down anyway, or denies the operator its answers, comes first and at once: the change may be what
    mends it. The leader comes last and hands over before, so that there is one election less to wait for. Where the one
    before does not come back, the next is not touched.
    Source: etcd, "Upgrading etcd clusters": one member at a time, after the cluster was found healthy.
    """
    if observed.template_too_old:
        return None
    code = _reason_code(observed)
    if observed.stateful_set is not None and not observed.stateful_set.settled:
        # Which pods are outdated is not known; an edit that was just made must not look as if it were done.
        return wait(code, "the StatefulSet takes the new template on", REQUEUE_SOON_SECONDS)
    outdated = [p for p in observed.pods if p.outdated]
    if not outdated and not _changes_version(observed):
        return None
    if any(p.terminating for p in observed.pods):
        return wait(
            code, f"{join_names([p.name for p in observed.pods if p.terminating])} restarts{observed.pod_problems}"
        )
    pairs = [(p, m) for p in outdated if (m := observed.member_of(p.name)) is not None]
    pinned = [p.name for p, _ in pairs if _is_pinned(observed, p)]
    pairs = [(p, m) for p, m in pairs if p.name not in pinned]
    broken = next(((p, m) for p, m in pairs if not m.alive and (not p.ready or p.name in observed.denying)), None)
    if broken is not None and _can_spare(observed, broken[1]):
        return _restart(observed, *broken)
    stalled = next((p for p in observed.pods if not p.outdated and _is_stalled(observed, p)), None)
    if stalled is not None:
        return _report_stall(observed, stalled)
    unhealthy = sorted(
        m.pod for m in observed.members if m.pod and (not m.alive or m.learner or not is_caught_up(observed, m))
    )
    # One of an older template may be unready for what the new one mends: a sidecar that ends, a probe that never fits.
    unready = [
        p.name for p in observed.pods if not p.ready and not p.outdated and observed.member_of(p.name) is not None
    ]
    if unhealthy or unready or observed.leader is None:
        who = join_names(unhealthy or unready) or "a leader"
        return wait(
            code, f"{who} must be well before the next one restarts{observed.pod_problems}", REQUEUE_SOON_SECONDS
        )
    if pinned:
        return wait(
            "RestartWouldLoseData",
            f"Not restarting {join_names(pinned)}: the PVC is being deleted and would go with the pod. "
            "The AtRisk condition says how to keep the data",
        )
    if not pairs:
        return None
    pod, member = max(pairs, key=lambda pair: (not pair[0].ready, not pair[1].leader, pair[1].ordinal))
    if observed.must_transfer_leadership(member):
        return transfer_leadership(observed, member, code)
    return _restart(observed, pod, member)


def _is_pinned(observed: Observation, pod: ObservedPod) -> bool:
    """The pod of a voter must stay while it alone keeps a needed PVC from being deleted."""
    member = observed.member_of(pod.name)
    return member is not None and not member.learner and holds_last_copy(observed, pod.name)


def _can_spare(observed: Observation, member: Member) -> bool:
    """The others are a majority without it. Where a quorum answers and they are not, it is only out of our reach."""
    return observed.has_quorum_without(member) if observed.ephemeral else observed.tolerates_restart_of(member)


def _restart(observed: Observation, pod: ObservedPod, member: Member) -> Plan:
    code, message = _reason_code(observed), _restart_message(observed, pod, member)
    if not observed.ephemeral:
        return proceed(code, message, RestartMember(pod.name, pod.uid, member.id))
    if not member.learner and not observed.has_quorum_without(member):
        return wait(
            "RestartWouldLoseData",
            f"{pod.name} has an outdated template, and its data would go with it; add members first",
        )
    if observed.has_just_started_voter:
        return wait(code, "the members must have been connected for a while", REQUEUE_SOON_SECONDS)
    # It comes back without its data, so as a new member: no rule may ever see its ID again.
    return proceed(code, message, RemoveMember(member.pod, member.id))


def _changes_version(observed: Observation) -> bool:
    deployed = observed.stateful_set.version if observed.stateful_set is not None else None
    if deployed is None:
        return False
    return any(v != deployed for v in observed.versions()) or (
        observed.cluster_minor is not None and observed.cluster_minor != deployed.line
    )


def _reason_code(observed: Observation) -> str:
    deployed = observed.stateful_set.version if observed.stateful_set is not None else None
    if deployed is None or not _changes_version(observed):
        return "Rolling"
    return "Downgrading" if any(v > deployed for v in observed.versions()) else "Upgrading"


def _restart_message(observed: Observation, pod: ObservedPod, member: Member) -> str:
    deployed = observed.stateful_set.version if observed.stateful_set is not None else None
    if deployed is None or member.version in (None, deployed):
        return f"{pod.name} has an outdated template"
    done = sum(m.version == deployed for m in observed.members)
    return f"{pod.name} goes from {member.version} to {deployed}, member {done + 1} of {len(observed.members)}"


def _is_stalled(observed: Observation, pod: ObservedPod) -> bool:
    member = observed.member_of(pod.name)
    if member is None or (member.alive and pod.ready):
        return False
    # A pod without a volume may start before its new member is added, and the kubelet waits after each start in vain.
    early = not member.started and pod.complaint.startswith("CrashLoopBackOff")
    return member.pod_seconds >= (FAILING_POD_TIMEOUT_SECONDS if pod.complaint and not early else STALL_TIMEOUT_SECONDS)


def _report_stall(observed: Observation, pod: ObservedPod) -> Plan:
    """Where it stopped, in the kubelet's words, and the two ways on."""
    deployed = observed.stateful_set
    if not _changes_version(observed) or deployed is None:
        return wait("RollStalled", f"{pod.name} does not come back from its new template{observed.pod_problems}")
    back = next((v for v in sorted(observed.versions()) if v != deployed.version), None)
    ways = "correct spec.version" if back is None else f"correct spec.version, or set it back to {back}"
    message = f"{pod.name} does not come back with {deployed.version}{observed.pod_problems}"
    return wait("UpgradeStalled", f"{message}; no further member is touched; {ways}")
