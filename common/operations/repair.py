"""Decides when a pod or a first start has failed, so that its repair no longer waits for health. Pure.

A rollout waits for healthy members, and hibernation for a formed cluster. If only that step can restore the health, the
wait never ends. The evidence must come from Kubernetes or from the application: a pod that the operator cannot reach
may still serve its clients.
"""

from __future__ import annotations

from msgspec import Struct

from common.resources.kind import CustomResource
from common.text import epoch

DOWN_TIMEOUT_SECONDS = 300.0
"""Longer than an election, or than a start that replays a large log."""
FAILING_START_SECONDS = 30.0
"""Until then, a pod may only be waiting for its volume or for another member."""


class Outage(Struct, frozen=True):
    """For how long the status has reported that a cluster does not work, or does not work fully."""

    unavailable_seconds: float = 0.0
    degraded_seconds: float = 0.0


class PodState(Struct, frozen=True, kw_only=True):
    """What an application knows about an outdated pod."""

    failure: str = ""
    """Why it cannot work as it is, as a clause. Such a pod need not be given time."""
    down_seconds: float = 0.0
    """For how long it is known not to have served."""
    restart_loses_data: bool = False


def read_outage(resource: CustomResource, now: float) -> Outage:
    """Return the outage that a resource's conditions report."""

    def duration(type_: str, status: str) -> float:
        condition = resource.condition(type_)
        since = epoch(condition.get("lastTransitionTime")) if condition.get("status") == status else 0.0
        return now - since if since else 0.0

    return Outage(duration("Available", "False"), duration("Degraded", "True"))


def repair_reason(pod: PodState) -> str:
    """Return why an outdated pod is restarted whatever the health of the cluster, or an empty string.

    Its replacement is not outdated, so a repair that does not help is not repeated.
    """
    if pod.restart_loses_data:
        return ""
    if pod.failure:
        return pod.failure
    is_down = pod.down_seconds >= DOWN_TIMEOUT_SECONDS
    return f"it has not served for {DOWN_TIMEOUT_SECONDS / 60:.0f} minutes" if is_down else ""


def start_has_failed(outage: Outage, *, has_failing_pod: bool) -> bool:
    """Whether a cluster that has not formed is no longer expected to."""
    return outage.unavailable_seconds >= (FAILING_START_SECONDS if has_failing_pod else DOWN_TIMEOUT_SECONDS)
