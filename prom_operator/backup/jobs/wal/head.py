"""What a snapshot stores of the head: the records of the WAL, and those of the WBL, which has the late samples.

The logs have every sample that no block has. `chunks_head` repeats some of them to make a restart faster, but the
server buffers its writes to it, so it is not stored. A marker in the WBL tells a starting server to drop the samples
before it, because `chunks_head` has them, so the markers are not stored either.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import compress

from common.sdk.recovery import TimeRange
from prom_operator.backup.jobs.tsdb import DataFile, Tsdb, replay_start
from prom_operator.backup.jobs.wal.records import FLOATS, MMAP_MARKERS, sample_times
from prom_operator.backup.jobs.wal.segments import Record, read_records, write_records

BLOCK_MS = 2 * 3600 * 1000
"""The blocks that the server makes of its head start at multiples of this."""


class Head:
    """The logs of a TSDB as they are stored. Construction reads them once."""

    def __init__(self, tsdb: Tsdb) -> None:
        self._spans: dict[int, TimeRange] = {}
        self.damaged: set[str] = set()
        """The segments of which a part cannot be read."""
        start = replay_start(tsdb.blocks)
        self.files = [self._select(segment, start) for segment in tsdb.wal]
        self.files += [self._select(segment, float("-inf")) for segment in tsdb.wbl]

    @property
    def ranges(self) -> list[TimeRange]:
        """The time from the first to the last sample of each future block."""
        return sorted(self._spans.values())

    @property
    def start(self) -> float:
        """The time of the first sample; infinite if there is none."""
        return min((first for first, _ in self._spans.values()), default=float("inf"))

    def _select(self, segment: DataFile, start: float) -> DataFile:
        """Return a segment with only complete records. After an error in the WAL, a server would skip the WBL."""
        kept = bytearray()

        def selected() -> Iterator[Record]:
            for record in read_records(segment.read(), partial(self.damaged.add, segment.name)):
                kept.append(self._add(record.data, start))
                if kept[-1]:
                    yield record

        size = sum(map(len, write_records(selected())))
        return DataFile(segment.name, size, lambda: write_records(compress(read_records(segment.read()), kept)))

    def _add(self, record: bytes, start: float) -> bool:
        """Note the times of a record, and return whether it is needed."""
        times = [time for time in sample_times(record) if time >= start]
        for time in times:
            first, end = self._spans.get(time // BLOCK_MS, (time, time))
            self._spans[time // BLOCK_MS] = (min(first, time), max(end, time + 1))
        return bool(times) if record[0] == FLOATS else record[0] != MMAP_MARKERS
