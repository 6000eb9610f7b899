"""Restarts the outdated pods that a rolling restart would never reach, because it waits for their health."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan, Step, format_names, proceed
from common.sdk.certificates import Cause
from common.sdk.operations import PodState, repair_reason
from etcd_operator.cluster.calls import ConfirmClaimsNotDeleted
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.membership.evidence import deletion_releases_data
from etcd_operator.membership.observation import MemberPod


def restart_stuck_pods(observed: Observation) -> Plan | None:
    """Delete the outdated pods that do not work, all at once: none of them may be able to serve without the others.

    A StatefulSet never replaces them, even once the template is fixed (kubernetes/kubernetes #67250). The
    resourceVersion protects a pod that has started since.
    """
    reasons = stuck_pods(observed)
    if not reasons:
        return None
    names = [pod.name for pod in reasons]
    message = f"Recreating pod {format_names(names)}: {'; '.join(dict.fromkeys(reasons.values()))}"
    plan = proceed("Starting", message, *(delete_pod(observed, pod) for pod in reasons))
    if observed.ephemeral or observed.never_had_volumes:
        return plan
    confirm = Step(ConfirmClaimsNotDeleted(tuple(names)), message, quiet=True)
    return replace(plan, steps=(confirm, *plan.steps))


def stuck_pods(observed: Observation) -> dict[MemberPod, str]:
    """Return the pods that only a restart can repair, with the reason for each."""
    outdated = (pod for pod in observed.pods if pod.outdated and not pod.terminating)
    reasons = {pod: repair_reason(_state(observed, pod)) for pod in outdated}
    return {pod: why for pod, why in reasons.items() if why and not observed.resizes.blocker_of(pod.name)}


def _state(observed: Observation, pod: MemberPod) -> PodState:
    has_data = observed.bootstrapped and not observed.recovery_state.restored_but_not_serving
    return PodState(
        failure=_failure(observed, pod),
        down_seconds=pod.unready_seconds if _runs_without_quorum(observed) else 0.0,
        restart_loses_data=(observed.ephemeral and has_data) or deletion_releases_data(observed, pod.name),
    )


def _failure(observed: Observation, pod: MemberPod) -> str:
    """With a quorum, `restarts.replace_stuck_pods` replaces the pods that cannot start, one at a time.

    That rule does not run during a restore, whose pending members have no vote to lose.
    """
    if _rejects_current_ca(observed, pod):
        return "it does not trust the CA of the current certificates, and etcd loads CAs only at startup"
    active = observed.recovery_state.restoring
    is_stuck = pod.failure_reason and (not observed.has_quorum or (active is not None and pod.name in active.pending))
    return "it cannot start from its outdated template" if is_stuck else ""


def _rejects_current_ca(observed: Observation, pod: MemberPod) -> bool:
    """A member that only serves an untrusted certificate has yet to get the new files, and still has its clients."""
    if pod.trust in ("", observed.tls.trust):
        return False
    error = observed.handshake_errors.get(pod.name)
    rejects_clients = error is not None and error.cause in (Cause.REJECTED, Cause.EXPIRED)
    return rejects_clients or pod.name in observed.tls.rejecting_peers


def _runs_without_quorum(observed: Observation) -> bool:
    """Whether enough members run for a quorum. If they do not, the absent ones explain why no pod is ready."""
    if observed.has_quorum or observed.recovery_state.phase:
        return False
    running = sum(bool(pod.address) and not (pod.failure_reason or pod.terminating) for pod in observed.pods)
    return running > observed.replicas // 2
