"""TODO."""

from __future__ import annotations

from collections.abc import Iterable

from common.snapshot.api import Destination, SnapshotSchedule


def default_destination(schedules: Iterable[SnapshotSchedule]) -> Destination | None:
    """Where a snapshot goes of which nothing else is said."""
    return next((s.destination for s in schedules), None)
