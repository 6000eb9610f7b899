"""Decides which restarts wait for a maintenance window."""

from __future__ import annotations

from common.sdk import Operation, OperationType, Reason
from common.sdk.control import MAINTENANCE_PENDING
from common.sdk.operations import waits_for_window
from es_operator.cluster.observation import Observation
from es_operator.operations.admission import started_upgrade


def window_closed(observed: Observation) -> Reason | None:
    """Block restarts outside the maintenance windows, unless they are needed to restore redundancy."""
    restart = started_upgrade(observed) or Operation(OperationType.RESTART, "a restart")
    if not waits_for_window(observed.operations.window, restart):
        return None
    return Reason(MAINTENANCE_PENDING, "Waiting for the next maintenance window")


def is_rolling(observed: Observation) -> bool:
    """Whether pods are outdated and do not wait for a window."""
    return bool(observed.outdated) and window_closed(observed) is None
