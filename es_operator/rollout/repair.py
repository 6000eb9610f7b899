"""Restarts the running nodes that a rolling restart would never reach, because it waits for their health."""

from __future__ import annotations

from common.sdk import Plan, Step
from common.sdk.certificates import Cause
from common.sdk.operations import PodState, repair_reason
from es_operator.api.security_plugin import OLDEST_WITH_HOT_RELOAD
from es_operator.cluster.calls import ReplaceRejectedNode
from es_operator.cluster.observation import Observation
from es_operator.cluster.validation import has_data_role
from es_operator.takeover.verdict import may_replace_source_pod
from es_operator.workload.observation import Pod


def restart_stuck_nodes(observed: Observation) -> Plan | None:
    """Restart the outdated nodes that do not work, all at once: none of them may be able to serve without the others.

    `remediation.replace_broken_pods` handles the pods that cannot start.
    """
    steps = [
        Step(ReplaceRejectedNode(pod.name, pod.uid), f"Restarting outdated pod {pod.name}: {why}", alone=True)
        for pod in observed.stale_pods
        if _is_candidate(observed, pod) and (why := repair_reason(_state(observed, pod)))
    ]
    return Plan(tuple(steps)) if steps else None


def _is_candidate(observed: Observation, pod: Pod) -> bool:
    """A takeover verifies each node before it replaces the next, and leaves the source's ready pods alone."""
    if pod.terminating or not pod.started or pod.name in observed.joined or observed.resizes.blocker_of(pod.name):
        return False
    if not pod.adopted:
        return True
    first_unready = next((other for other in observed.stale_pods if other.adopted and not other.ready), None)
    return pod == first_unready and may_replace_source_pod(observed)


def _state(observed: Observation, pod: Pod) -> PodState:
    return PodState(
        failure=_certificate_failure(observed, pod),
        down_seconds=_down_seconds(observed, pod),
        restart_loses_data=observed.has_terminating_pvc(pod) or not _restart_is_reversible(observed, pod),
    )


def _down_seconds(observed: Observation, pod: Pod) -> float:
    """A ready node may join as soon as another has started. Absent masters explain why none is elected."""
    if not pod.ready:
        return observed.now - (pod.ready_since or pod.created)
    if observed.cluster is None:
        return 0.0
    masters = observed.layout.masters
    ready = [other for other in observed.pods if other.ready]
    if not observed.cluster.formed and sum(other.name in masters for other in ready) * 2 <= len(masters):
        return 0.0
    outage = observed.operations.outage
    reported_seconds = outage.degraded_seconds if observed.cluster.formed else outage.unavailable_seconds
    return min(reported_seconds, observed.now - max(other.ready_since for other in ready))


def _certificate_failure(observed: Observation, pod: Pod) -> str:
    """With a certificate that is only untrusted, one restart lets the operator in to roll the other nodes."""
    version = observed.newest_started_version
    errors = observed.tls.handshake_errors
    if not errors or version is None or not version.is_opensearch or version >= OLDEST_WITH_HOT_RELOAD:
        return ""
    if any(error.cause is Cause.EXPIRED for error in errors.values()):
        return "its certificate has expired, and this version loads certificates only at startup"
    is_locked_out = observed.cluster is None and all(other.ready for other in observed.pods)
    if is_locked_out and observed.stale_pods == observed.pods and pod == observed.pods[-1]:
        return "the operator cannot connect with the current certificates, which this version loads only at startup"
    return ""


def _restart_is_reversible(observed: Observation, pod: Pod) -> bool:
    """Whether the node keeps its volume, its roles, and a version that other nodes have already started on."""
    group = observed.layout.group(pod.group)
    workload = observed.workload(pod.group)
    if group is None or workload is None or (group.ephemeral and (group.node_set.master or group.node_set.data)):
        return False
    loses_vote = pod.master and not group.node_set.master
    loses_shards = not group.node_set.data and has_data_role(observed, group.name, pod.config)
    newest = observed.newest_started_version
    upgrades = newest is not None and workload.version is not None and workload.version > newest
    return not (loses_vote or loses_shards or upgrades)
