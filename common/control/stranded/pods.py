"""Pods that stay in Terminating, because no kubelet confirms that they have stopped. Pure.

They are never force-deleted: their node may only be cut off or frozen, and they may still run there.
Source: Kubernetes, "Non-graceful node shutdown handling".
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from common.control.condition import epoch
from common.kube.objects import Pod

STRANDED_SECONDS = 30.0
"""How long after the end of its grace period a pod counts as stranded. A kubelet has killed it by then."""


def stranded_at(pod: Pod) -> float:
    """Return from when a pod counts as stranded; infinity unless it is terminating and may still run."""
    grace_period_end = pod.metadata.deletion_timestamp
    if grace_period_end is None or not pod.spec.node_name or pod.status.phase in ("Succeeded", "Failed"):
        return math.inf
    return epoch(grace_period_end) + STRANDED_SECONDS


def stranded_pod_problem(pods: Iterable[Pod], now: float) -> str:
    """Describe the first stranded pod, with the remedy. Return an empty string if there is none."""
    pod = next((pod for pod in pods if now >= stranded_at(pod)), None)
    if pod is None:
        return ""
    node = pod.spec.node_name
    taint = f"kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    return (
        f"Pod {pod.metadata.name} is stuck in Terminating on node {node}. "
        f"Bring the node back, or make sure that it is powered off and run: {taint}"
    )
