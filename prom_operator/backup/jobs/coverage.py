"""Which times a snapshot has samples for, and which the server has deleted on purpose."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from common.sdk.jobs import StoredSnapshot
from common.sdk.recovery import Coverage, Part, TimeRange, merge_ranges
from prom_operator.backup.jobs.tsdb import BlockMeta
from prom_operator.client.replica import PrometheusClient
from prom_operator.config.syntax import duration_ms

RESOLUTION_MS = 120_000
"""Consecutive blocks, and the blocks of two replicas, can be a scrape interval apart."""
MAX_RANGES = 200
"""A manifest is limited to 64 KiB."""
SIZE_DELETIONS_METRIC = "prometheus_tsdb_size_retentions_total"
TOMBSTONE_CLEANUPS_METRIC = "prometheus_tsdb_tombstone_cleanup_seconds_count"


class Retention(Struct, frozen=True, kw_only=True):
    """A server's limits, and what it has deleted since it started."""

    time_ms: int = 0
    by_size: bool = False
    deleted_by_size: bool = False
    cleaned_tombstones: bool = False


class History(Struct, frozen=True, kw_only=True):
    """What a volume had at a snapshot."""

    ranges: tuple[TimeRange, ...] = ()
    empty: tuple[TimeRange, ...] = ()
    """The times that no block spans any more, although no sample was lost."""
    head: TimeRange | None = None
    """The block into which releases up to 0.3.0 had the server write its head. It ends with a sample."""
    horizon: int = 0
    """Retention applies to the samples before this time."""


def read_retention(server: PrometheusClient) -> Retention:
    """Ask the server, whose limits can come from flags, its configuration file or defaults. Raises Failure."""
    limits = str(server.get("/api/v1/status/runtimeinfo").get("storageRetention", "")).split(" or ")
    metrics = server.metrics(SIZE_DELETIONS_METRIC, TOMBSTONE_CLEANUPS_METRIC)
    return Retention(
        time_ms=duration_ms(limits[0]) or 0,
        by_size=limits[-1].endswith(("B", "%")),
        deleted_by_size=metrics.get(SIZE_DELETIONS_METRIC, 0) > 0,
        cleaned_tombstones=metrics.get(TOMBSTONE_CLEANUPS_METRIC, 0) > 0,
    )


def coverage_of(history: History, shard: int, shards: int) -> Coverage:
    """Return the coverage of a snapshot of a volume."""
    part = Part(f"shard-{shard}", _join((*history.ranges, *history.empty)), history.horizon, RESOLUTION_MS)
    # The scope shows that no further shard existed, and says nothing about those that did.
    scope = ("shard-*", *(f"-shard-{number}" for number in range(shards))) if shards else ()
    return Coverage(parts=(part,), scope=scope)


def shard_count(coverage: Coverage) -> int:
    """Return how many shards the Prometheus had at a snapshot; 0 if that was not recorded."""
    return sum(pattern.startswith("-shard-") for pattern in coverage.scope)


def next_history(
    previous: History, blocks: Sequence[BlockMeta], retention: Retention, head: Iterable[TimeRange] = ()
) -> History:
    """Return what a volume has now. Data counts as deleted on purpose only if there is evidence of that."""
    known_gaps = [(end, start) for (_, end), (start, _) in pairwise(previous.ranges)]
    ranges = _join([*head, *(span for block in blocks for span in _block_ranges(block, known_gaps))])
    start = ranges[0][0]
    horizon = min(previous.horizon, start)  # a raised limit keeps what the volume still has
    if retention.time_ms:
        horizon = max(horizon, ranges[-1][1] - retention.time_ms)
    # A restart resets the server's counter.
    lost_oldest = bool(previous.ranges) and previous.ranges[0][0] < start < previous.ranges[-1][1]
    if retention.deleted_by_size or (retention.by_size and lost_oldest):
        horizon = max(horizon, start)
    empty = list(previous.empty)
    if retention.cleaned_tombstones:
        empty += _subtract(previous.ranges, ranges)
    # That block spans an outage, which is now a gap. A damaged WAL loses the last sample instead.
    if previous.head is not None and any(first < previous.head[1] <= end for first, end in ranges):
        empty += _subtract([previous.head], ranges)
    return History(ranges=ranges, empty=_join(span for span in empty if span[1] > horizon), horizon=horizon)


def _block_ranges(block: BlockMeta, known_gaps: Sequence[TimeRange]) -> list[TimeRange]:
    """A compacted block spans the gaps between its sources, and names only its direct parents."""
    whole = [(block.min_time, block.max_time)]
    if block.compaction.level == 1 and not block.compaction.parents:
        return whole
    parents = [(parent.min_time, parent.max_time) for parent in block.compaction.parents]
    return _subtract(parents or whole, known_gaps) or whole


def overlap(ranges: Iterable[TimeRange], others: Sequence[TimeRange]) -> bool:
    """Whether any time is in both."""
    return any(start < last and first < end for start, end in ranges for first, last in others)


def _subtract(ranges: Iterable[TimeRange], removed: Iterable[TimeRange]) -> list[TimeRange]:
    rest = list(ranges)
    for first, last in removed:
        halves = (half for start, end in rest for half in ((start, min(end, first)), (max(start, last), end)))
        rest = [(start, end) for start, end in halves if start < end]
    return rest


def _join(ranges: Iterable[TimeRange], slack_ms: int = RESOLUTION_MS) -> tuple[TimeRange, ...]:
    """Close the short gaps between ranges."""
    padded = merge_ranges((start, end + slack_ms) for start, end in ranges)
    joined = tuple((start, end - slack_ms) for start, end in padded)
    return joined if len(joined) <= MAX_RANGES else _join(joined, 2 * slack_ms)


def with_derived_horizons(newest_first: Sequence[StoredSnapshot]) -> list[StoredSnapshot]:
    """Complete the coverage of the snapshots that recorded only their first and last sample.

    Those are all from the first replica. If one starts in the middle of the previous one, the volume was not lost in
    between, so the server's retention has deleted the beginning.
    """
    previous: dict[tuple[str, str], Part] = {}
    completed = []
    for snapshot in reversed(newest_first):
        part = snapshot.covers.parts[0]
        if part.resolution or not part.ranges:
            completed.append(snapshot)
            continue
        earlier = previous.get((snapshot.owner_uid, part.name), part)
        start = part.ranges[0][0]
        horizon = start if earlier.ranges[0][0] < start < earlier.ranges[-1][1] else earlier.horizon
        part = replace(part, horizon=horizon, resolution=RESOLUTION_MS)
        previous[snapshot.owner_uid, part.name] = part
        completed.append(replace(snapshot, coverage=Coverage(parts=(part,))))
    return completed[::-1]
