"""Whether a schedule's retention deletes snapshots before their copy runs. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import count, islice, pairwise, takewhile

from common.control.checks.risks import consent_hint
from common.control.plan import SpecFinding
from common.features.backups.api import Retention
from common.features.backups.schedules.observed_copies import DesiredCopy
from common.workload.schedule import due_times, every_seconds, is_never_due, schedule_error

COPY_MISSES_SNAPSHOTS = "CopyMissesSnapshots"
# The runs are compared in a fixed period and in UTC, so that the verdict does not change with the date.
_START = 1_735_689_600.0  # 2025-01-01
_END = _START + 3 * 366 * 86400
_MAX_COPY_RUNS = 3000
_MAX_SNAPSHOT_RUNS = 50_000


def gap_finding(copy: DesiredCopy) -> SpecFinding | None:
    """Return a warning if some snapshots expire without having been copied."""
    source = copy.source_schedule
    if source.suspend or not _misses_snapshots(copy.spec.schedule, source.schedule, source.retention):
        return None
    message = (
        f"Copy of schedule {copy.name}: retention deletes some snapshots before the next copy ({copy.spec.schedule!r}) "
        f"is due. Copy more often, or keep the snapshots longer. {consent_hint(COPY_MISSES_SNAPSHOTS)}"
    )
    return SpecFinding(COPY_MISSES_SNAPSHOTS, message, f"{copy.field}.schedule", error=False)


@lru_cache(maxsize=1024)
def _misses_snapshots(copy_schedule: str, schedule: str, retention: Retention) -> bool:
    """Whether the first snapshot in the longest interval between two copies expires within that interval."""
    if retention == Retention() or any(schedule_error(one) or is_never_due(one) for one in (copy_schedule, schedule)):
        return False
    intervals = pairwise(islice(_runs(copy_schedule, _START, _END), _MAX_COPY_RUNS))
    start, end = max(intervals, key=lambda interval: interval[1] - interval[0], default=(_START, _END))
    taken = list(islice(_runs(schedule, start, end), _MAX_SNAPSHOT_RUNS))
    if not taken:
        return False
    are_too_many = retention.count is not None and len(taken) > retention.count
    return are_too_many or (retention.oldest is not None and taken[-1] - taken[0] > retention.oldest)


def _runs(schedule: str, start: float, end: float) -> Iterator[float]:
    """Yield the times at which a schedule is due, from `start` until before `end`."""
    period = every_seconds(schedule)
    times = due_times(schedule, start - 1) if period is None else count(start, period)
    return takewhile(lambda time: time < end, times)
