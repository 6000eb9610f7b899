"""Predicts which snapshots an edit of the schedules deletes. The bucket may be unreachable, so they are not listed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.cli.preview.forecast import DataLoss
from common.snapshot.api import Retention, SnapshotSchedule


def retention_losses(
    kind: str, name: str, before: Sequence[SnapshotSchedule], after: Sequence[SnapshotSchedule]
) -> Iterator[DataLoss]:
    """Yield a loss for each schedule that keeps fewer of its existing snapshots than before."""
    previous = {_series(schedule): schedule.retention for schedule in before}
    for schedule in after:
        old = previous.get(_series(schedule))
        if old is not None and (expired := newly_expired(old, schedule.retention)):
            yield DataLoss(kind, name, f"The next run of schedule {schedule.name} deletes its snapshots {expired}")


def newly_expired(before: Retention, after: Retention) -> str:
    """Describe the snapshots that only the new policy deletes, or return an empty string if there are none."""
    limits = (
        (before.count, after.count, f"beyond the newest {after.count}"),
        (before.oldest, after.oldest, f"older than {after.max_age}"),
    )
    return " or ".join(text for old, new, text in limits if new is not None and (old is None or new < old))


def _series(schedule: SnapshotSchedule) -> tuple[str, str, str | None]:
    return schedule.name, schedule.destination.url(), schedule.destination.prefix
