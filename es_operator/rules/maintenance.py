"""Decides which restarts wait for a maintenance window."""

from __future__ import annotations

from common.control.verdict import MAINTENANCE_PENDING
from common.sdk import Reason
from es_operator.observation.cluster import Observation


def window_closed(observed: Observation) -> Reason | None:
    """Block restarts outside the maintenance windows, unless they are needed to restore redundancy."""
    if not observed.operations.window.is_closed or _replicas_await_upgrade(observed):
        return None
    return Reason(MAINTENANCE_PENDING, "Waiting for the next maintenance window")


def is_rolling(observed: Observation) -> bool:
    """Whether pods are outdated and do not wait for a window."""
    return bool(observed.outdated) and window_closed(observed) is None


def _replicas_await_upgrade(observed: Observation) -> bool:
    """Whether a half-finished upgrade may be what keeps the cluster yellow.

    A primary on a newer node gets no replica on an older one. Source: Elasticsearch, "Rolling upgrades".
    """
    cluster = observed.cluster
    if cluster is None or cluster.health is None or len(observed.running_versions) < 2:
        return False
    return cluster.health.status == "yellow" and cluster.health.settled and cluster.allocation == "all"
