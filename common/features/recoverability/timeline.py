"""How far back the backups of one shard go, and where they have gaps. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from msgspec import Struct

from common.features.backups.api import ScheduleStatus, TimeSpan
from common.features.recoverability.sources import Sources

_WHOLE_SECONDS = len("2026-01-31T12:00:00")


class Timeline(Struct, rename="camel", frozen=True, kw_only=True):
    """The restorable range of one shard. Its times are in UTC with whole seconds, so they sort as text."""

    shard: int
    continuous: tuple[TimeSpan, ...]
    """Every moment in these can be restored."""
    scheduled: tuple[TimeSpan, ...]
    """These have a snapshot of each run."""
    snapshots: tuple[str, ...]
    """The snapshots whose times are known."""
    gaps: tuple[TimeSpan, ...]

    @property
    def oldest_time(self) -> str:
        """The earliest time that can be restored; empty if there is none."""
        return min((*(span.start for span in self.continuous), *self.snapshots), default="")


def build_timeline(sources: Sources, streamed_until: str = "") -> Timeline:
    """Return the timeline. `streamed_until` extends the window of a continuous backup that is known to keep up."""
    continuous = _merged(_windows(sources, streamed_until))
    gaps = [TimeSpan(earlier.end, later.start) for earlier, later in pairwise(continuous)]
    for schedule in sources.schedules:
        # A daily snapshot does not make up for the hourly ones that are missing around it, but the reverse is true.
        as_frequent = (other for other in sources.schedules if 0 < other.interval_seconds <= schedule.interval_seconds)
        gaps += _without(schedule.gaps, (*continuous, *(span for other in as_frequent for span in _unbroken(other))))
    ends = (time for schedule in sources.schedules for time in (schedule.oldest_time, schedule.newest_time))
    return Timeline(
        shard=sources.shard,
        continuous=continuous,
        scheduled=_merged(span for schedule in sources.schedules for span in _unbroken(schedule)),
        snapshots=tuple(sorted({_whole_seconds(time) for time in (*ends, *(taken.time for taken in sources.listed))})),
        gaps=_merged(gaps),
    )


def _whole_seconds(time: str) -> str:
    return f"{time[:_WHOLE_SECONDS]}Z"


def _windows(sources: Sources, streamed_until: str) -> Iterator[TimeSpan]:
    for stream in sources.streams:
        yield from (TimeSpan(_whole_seconds(span.start), _whole_seconds(span.end)) for span in stream.earlier_windows)
        end = max(_whole_seconds(stream.last_time), "" if stream.lag_seconds is None else streamed_until)
        yield TimeSpan(_whole_seconds(stream.first_time), end)
    yield from (TimeSpan(taken.samples_from, taken.samples_until) for taken in sources.listed if taken.samples_until)


def _unbroken(schedule: ScheduleStatus) -> list[TimeSpan]:
    return _without([TimeSpan(schedule.oldest_time, schedule.newest_time)], schedule.gaps)


def _merged(spans: Iterable[TimeSpan]) -> tuple[TimeSpan, ...]:
    merged: list[TimeSpan] = []
    for span in sorted(spans):
        if merged and span.start <= merged[-1].end:
            merged[-1] = TimeSpan(merged[-1].start, max(span.end, merged[-1].end))
        else:
            merged.append(span)
    return tuple(merged)


def _without(spans: Sequence[TimeSpan], removed: Iterable[TimeSpan]) -> list[TimeSpan]:
    left = list(spans)
    for cut in removed if spans else ():
        before = (TimeSpan(span.start, min(span.end, cut.start)) for span in left)
        after = (TimeSpan(max(span.start, cut.end), span.end) for span in left)
        left = [span for span in (*before, *after) if span.start < span.end]
    return left
