"""Pods that stay in Terminating, because no kubelet confirms that they have stopped. Pure.

They are never force-deleted: their node may only be cut off or frozen, and they may still run there.
Source: Kubernetes, "Non-graceful node shutdown handling".
"""

from __future__ import annotations

import math
from collections.abc import Iterable

from common.kube.objects import Pod
from common.text import epoch

STRANDED_SECONDS = 30.0
"""How long after the end of its grace period a pod counts as stranded. A kubelet has killed it by then."""


def stranded_at(pod: Pod) -> float:
    """Return from when a pod counts as stranded; infinity unless it is terminating and may still run."""
    grace_period_end = pod.metadata.deletion_timestamp
    if grace_period_end is None or not pod.spec.node_name or pod.status.phase in ("Succeeded", "Failed"):
        return math.inf
    return epoch(grace_period_end) + STRANDED_SECONDS


def is_overdue(grace_period_end: float, now: float) -> bool:
    """Whether a pod should be gone, even if only a finalizer keeps it. The time is 0 unless it is terminating."""
    return 0 < grace_period_end <= now - STRANDED_SECONDS


def stranded_pod_problem(pods: Iterable[Pod], now: float) -> str:
    """Describe the first stranded pod, with the remedy. Return an empty string if there is none."""
    pod = next((pod for pod in pods if now >= stranded_at(pod)), None)
    return "" if pod is None else f"Pod {pod.metadata.name} is {describe_stranded(pod.spec.node_name)}"


def describe_stranded(node: str) -> str:
    """Return the state of an overdue pod and the remedy, as the words that follow "is"."""
    if not node:
        return "stuck in Terminating"
    taint = f"kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    remedy = f"Bring the node back, or make sure that it is powered off and run: {taint}"
    return f"stuck in Terminating on node {node}. {remedy}"
