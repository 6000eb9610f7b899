"""Predicts which snapshots an edit of the schedules deletes. The bucket may be unreachable, so they are not listed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.engine.forecast.result import DataLoss
from common.features.backups.api import Retention, SnapshotSchedule


def retention_losses(
    kind: str, name: str, before: Sequence[SnapshotSchedule], after: Sequence[SnapshotSchedule]
) -> Iterator[DataLoss]:
    """Yield a loss for each schedule that keeps fewer of its existing snapshots than before."""
    previous = dict(_policies(before))
    for series, retention in _policies(after):
        old = previous.get(series)
        if old is not None and (expired := newly_expired(old, retention)):
            yield DataLoss(kind, name, f"The next run of {series[0]} deletes its snapshots {expired}")


def newly_expired(before: Retention, after: Retention) -> str:
    """Describe the snapshots that only the new policy deletes, or return an empty string if there are none."""
    limits = (
        (before.count, after.count, f"beyond the newest {after.count}"),
        (before.oldest, after.oldest, f"older than {after.max_age}"),
    )
    return " or ".join(text for old, new, text in limits if new is not None and (old is None or new < old))


def _policies(schedules: Sequence[SnapshotSchedule]) -> Iterator[tuple[tuple[str, str, str | None], Retention]]:
    """Yield each retention policy with the subject and the location of its snapshots."""
    for schedule in schedules:
        subject = f"schedule {schedule.name}"
        yield (subject, schedule.destination.url(), schedule.destination.prefix), schedule.retention
        if (copy := schedule.copy) is not None:
            yield (f"the copy of {subject}", copy.destination.url(), copy.destination.prefix), copy.retention
