"""Rolling restarts: one pod at a time, followers first and the leader last."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Action, Exemption, Operation, Plan, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, join_names
from common.sdk.resize import with_resize_obstacle
from etcd_operator.cluster.calls import RemoveMember, RestartMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance import quota
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.membership.evidence import holds_last_copy
from etcd_operator.membership.member_changes import (
    changes_version,
    rollout_operation,
)
from etcd_operator.membership.observation import NOSPACE, Member, MemberPod
from etcd_operator.membership.scaling import is_caught_up, transfer_leadership, was_added
from etcd_operator.operations.gate import admits, with_admission
from etcd_operator.tls.rules import ca_operation
from etcd_operator.tls.switch_rules import ENABLING_TLS, describe_stage
from etcd_operator.upgrade.checks import changes_tls
from etcd_operator.upgrade.rules import target_release

FAILING_POD_TIMEOUT_SECONDS = 15.0
"""The pod age from which a reported problem no longer counts as a transient startup error."""
STALL_TIMEOUT_SECONDS = 180.0
"""The pod age from which a member that is still down, with no reported problem, counts as stalled."""


def replace_stuck_pods(observed: Observation) -> Plan | None:
    """Delete a pod that cannot start from an outdated template.

    A StatefulSet never replaces it, even once the template is fixed (kubernetes/kubernetes #67250). With an emptyDir,
    only the pod of a member that has not joined is deleted: any other may hold data.
    """
    for pod in observed.pods:
        if not pod.outdated or not pod.failure_reason or pod.terminating or _is_pinned(observed, pod):
            continue
        if observed.resizes.blocker_of(pod.name):
            continue
        member = observed.member_of(pod.name)
        joined = member is not None and (member.started or not was_added(observed, member))
        if member is not None and (member.alive or (joined and observed.ephemeral)):
            continue
        if member is not None and joined and (observed.template_too_old or not observed.tolerates_restart_of(member)):
            continue
        action: Action = delete_pod(observed, pod)
        if member is not None and joined:
            action = RestartMember(pod.name, pod.uid, member.id, down=True)
        return proceed(_reason_code(observed), f"{pod.name} cannot start from its outdated template", action)
    return None


def rolling_restart(observed: Observation) -> Plan | None:
    """Restart one outdated member once all others are healthy. Source: etcd, "Upgrading etcd clusters".

    A member that is down or denies the operator access restarts first and at once, because the change may fix it. The
    leader restarts last, after transferring leadership to avoid an election.
    """
    if observed.template_too_old:
        return None
    code = _reason_code(observed)
    if observed.stateful_set is not None and not observed.stateful_set.settled:
        # It is not known yet which pods are outdated, and a new edit must not appear to be complete.
        return wait(code, "Waiting for the StatefulSet to observe its new template", REQUEUE_SOON_SECONDS)
    outdated = [p for p in observed.pods if p.outdated]
    if not outdated and not changes_version(observed):
        return None
    if stopping := [p.name for p in observed.pods if p.terminating]:
        return wait(code, f"Waiting for {join_names(stopping)} to restart{observed.pod_problems}")
    pairs = [(p, m) for p in outdated if (m := observed.member_of(p.name)) is not None]
    pinned = [p.name for p, _ in pairs if _is_pinned(observed, p)]
    pairs = [(p, m) for p, m in pairs if p.name not in pinned and not observed.resizes.blocker_of(p.name)]
    broken = next(((p, m) for p, m in pairs if is_down(observed, p, m)), None)
    if broken is not None and _can_spare(observed, broken[1]):
        return _restart(observed, *broken, down=True)
    stalled = next((p for p in observed.pods if not p.outdated and _is_stalled(observed, p)), None)
    if stalled is not None:
        return _report_stall(observed, stalled)
    unhealthy = sorted(
        m.pod for m in observed.members if m.pod and (not m.alive or m.learner or not is_caught_up(observed, m))
    )
    # An outdated pod may be unready for a reason that the new template fixes, such as a failing sidecar or probe.
    unready = [
        p.name for p in observed.pods if not p.ready and not p.outdated and observed.member_of(p.name) is not None
    ]
    if unhealthy or unready or observed.leader is None:
        who = join_names(unhealthy or unready) or "the leader"
        return wait(code, f"Waiting for {who} to become healthy{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    operation = restart_operation(observed)
    if operation is None or operation.obstacle or not admits(observed, operation):
        return None
    if pinned:
        return wait(
            "RestartWouldLoseData",
            f"Not restarting {join_names(pinned)}: the PVC is being deleted, and only the pod keeps it alive. The "
            "AtRisk condition says how to keep the data",
        )
    if not pairs or (target_release(observed).imminent and not changes_tls(observed)):
        return None
    pod, member = max(pairs, key=lambda pair: (not pair[0].ready, not pair[1].leader, pair[1].ordinal))
    if observed.must_transfer_leadership(member):
        return transfer_leadership(observed, member, code)
    return with_admission(observed, operation, _restart(observed, pod, member))


def is_down(observed: Observation, pod: MemberPod, member: Member) -> bool:
    """Whether a member is down or denies the operator access. A ready pod may only be unreachable from here."""
    denies_access = pod.name in observed.denying or pod.name in observed.handshake_errors
    return not member.alive and (not pod.ready or denies_access)


def restart_operation(observed: Observation) -> Operation | None:
    """Return the rollout, with the reasons why its next restart cannot wait."""
    rollout = rollout_operation(observed)
    if rollout is None:
        return None
    return with_resize_obstacle(replace(rollout, exemptions=tuple(_exemptions(observed))), observed.resizes)


def _exemptions(observed: Observation) -> Iterator[Exemption]:
    if any(pod.trust not in ("", observed.tls.trust) for pod in observed.pods):
        yield Exemption.CA_CHANGED
    if _needs_raised_quota(observed) or any(alarm.name == NOSPACE for alarm in observed.alarms):
        yield Exemption.OUT_OF_SPACE
    unready = (pod for pod in observed.pods if pod.outdated and not pod.ready)
    if any(pod.failure_reason or pod.unready_seconds >= STALL_TIMEOUT_SECONDS for pod in unready):
        yield Exemption.ROLLBACK
    if any(pod.ignores_client_certificates or pod.restarts_for_watches for pod in observed.pods):
        yield Exemption.AUTHENTICATION
    # A CA is rotated only once no restart is pending.
    if (rotation := ca_operation(observed)) is not None:
        yield from (exemption for exemption in rotation.exemptions if exemption is not Exemption.NO_RESTART)


def _needs_raised_quota(observed: Observation) -> bool:
    """Whether a member started before the volumes last grew, so that its quota may be nearly reached."""
    last = max((expansion.time for expansion in observed.maintenance_state.expanded.values()), default=0.0)
    outdated = (m for m in observed.own_members if (pod := observed.pod(m.pod)) is not None and pod.outdated)
    return quota.follows_volume(observed.spec) and any(observed.now - m.pod_seconds < last for m in outdated)


def _is_pinned(observed: Observation, pod: MemberPod) -> bool:
    """Whether this pod of a voter is all that keeps a needed PVC from being deleted."""
    member = observed.member_of(pod.name)
    return member is not None and not member.learner and holds_last_copy(observed, pod.name)


def _can_spare(observed: Observation, member: Member) -> bool:
    """Whether the others have a quorum without this member. If not, it is up and only unreachable from here."""
    return observed.has_quorum_without(member) if observed.ephemeral else observed.tolerates_restart_of(member)


def _restart(observed: Observation, pod: MemberPod, member: Member, *, down: bool = False) -> Plan:
    code = _reason_code(observed)
    message = _restart_message(observed, pod, member)
    if not observed.ephemeral:
        return proceed(code, message, RestartMember(pod.name, pod.uid, member.id, down=down))
    if not member.learner and not observed.has_quorum_without(member):
        message = f"Not restarting outdated pod {pod.name}: its emptyDir data would be lost. Add members first"
        return wait("RestartWouldLoseData", message)
    if observed.has_just_started_voter:
        return wait(code, "Waiting for the members' connections to stabilize", REQUEUE_SOON_SECONDS)
    # The pod loses its data, so it must rejoin as a new member with a new ID.
    return proceed(code, message, RemoveMember(member.pod, member.id, down=down))


def _enables_tls(observed: Observation) -> bool:
    return observed.tls.config.stage in ("Preparing", "Encrypting")


def _reason_code(observed: Observation) -> str:
    deployed = observed.deployed_version
    if deployed is None or not changes_version(observed):
        return ENABLING_TLS if _enables_tls(observed) else "Rolling"
    return "Downgrading" if any(v > deployed for v in observed.versions()) else "Upgrading"


def _restart_message(observed: Observation, pod: MemberPod, member: Member) -> str:
    deployed = observed.deployed_version
    if deployed is None or member.version in (None, deployed):
        if _enables_tls(observed):
            return f"{describe_stage(observed.tls.config)}; restarting {pod.name}"
        if pod.restarts_for_watches:
            return f"Restarting {pod.name} to end the watches that were opened before access was revoked"
        return f"Restarting {pod.name} to apply the new pod template"
    done = sum(m.version == deployed for m in observed.members)
    return f"Updating {pod.name} from {member.version} to {deployed} (member {done + 1} of {len(observed.members)})"


def _is_stalled(observed: Observation, pod: MemberPod) -> bool:
    member = observed.member_of(pod.name)
    if member is None or (member.alive and pod.ready):
        return False
    # A pod with an emptyDir can start before its member is added, and then has to wait out the kubelet's backoff.
    early = not member.started and pod.crash_looping
    return member.pod_seconds >= (
        FAILING_POD_TIMEOUT_SECONDS if pod.failure_reason and not early else STALL_TIMEOUT_SECONDS
    )


def _report_stall(observed: Observation, pod: MemberPod) -> Plan:
    """Report the pod that stalls the rollout, the kubelet's error, and how to continue."""
    deployed = observed.stateful_set
    if not changes_version(observed) or deployed is None:
        return wait("RollStalled", f"{pod.name} is not healthy with the new pod template{observed.pod_problems}")
    back = next((v for v in sorted(observed.versions()) if v != deployed.version), None)
    advice = "Correct spec.version" if back is None else f"Correct spec.version, or set it back to {back}"
    message = f"{pod.name} is not healthy with {deployed.version}{observed.pod_problems}"
    return wait("UpgradeStalled", f"{message}. No other member will be restarted. {advice}")
