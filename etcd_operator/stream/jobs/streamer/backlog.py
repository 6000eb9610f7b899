"""Limits how much history the streamer asks etcd for.

etcd serves a watch of past revisions in passes (`syncWatchers` in its mvcc package). Each pass blocks all writes while
it copies every revision up to the current one into memory, and then sends only the first 1,000.
"""

from __future__ import annotations

import math
import time

from etcd_operator.stream.jobs.streamer.source import Compacted, Connection

REVISIONS_PER_PASS = 1000
MAX_COST_BYTES = 96 << 20
"""The limit of a backlog's size times its number of passes."""
EVENT_OVERHEAD_BYTES = 200  # etcd's structures
FIRST_STEP_REVISIONS = 8
MAX_STEP_REVISIONS = 500
LATE_SECONDS = 2.0
"""How long revisions of unknown size may accumulate behind a watch."""


def size_limit(revisions: int) -> int:
    """Return how many bytes a backlog of this many revisions may have."""
    return MAX_COST_BYTES // max(1, math.ceil(revisions / REVISIONS_PER_PASS))


class Backlog:
    """The sizes of the revisions that a connection has yet to read. `probe_interval` is that of the connection."""

    def __init__(self, etcd: Connection, probe_interval: float) -> None:
        self._etcd = etcd
        self._late_seconds = LATE_SECONDS + probe_interval
        self._sizes: dict[int, int] = {}
        self._measured_until = 0
        self._measured_at = 0.0

    def needs_measuring(self, received: int) -> bool:
        """Whether an unknown amount may have accumulated, as when S3 is slow or this process did not run."""
        absent_at, _ = self._etcd.clock.bounds(max(received, self._measured_until) + 1, 0.0)
        return time.time() - max(absent_at, self._measured_at) > self._late_seconds

    def is_affordable(self, received: int) -> bool:
        """Whether etcd can send what follows a revision without stalling its clients. Raises Compacted.

        etcd does not report the size of its history. So this reads it in steps from the newest revision backwards,
        where each pass costs little more than the previous one, and stops at the limit.
        """
        self._etcd.probe()
        newest = self._etcd.revision
        count = newest - received
        limit = size_limit(newest - received)
        if count <= 1:  # costs no more than its write did, and a new timeline starts with it
            self._measured_until = newest
            self._measured_at = time.time()
            return True
        sizes = self._sizes = {number: size for number, size in self._sizes.items() if number > received}
        last = newest
        step = FIRST_STEP_REVISIONS
        while (room := limit - sum(sizes.values()) - (count - len(sizes)) * EVENT_OVERHEAD_BYTES) >= 0:
            while last in sizes:
                last -= 1
            if last <= received:
                self._measured_until = newest
                self._measured_at = time.time()
                return True
            if last < newest:
                step = min(4 * step, MAX_STEP_REVISIONS, room * len(sizes) // sum(sizes.values()) + 1)
            sizes |= self._read_sizes(max(received, last - step) + 1, last)
        return False

    def _read_sizes(self, first: int, last: int) -> dict[int, int]:
        if self._etcd.is_compacted_at(first):  # the watch might never respond
            raise Compacted(first)
        sizes = dict.fromkeys(range(first, last + 1), 1)  # never 0, even if the watch skips a revision
        with self._etcd.watch(first) as responses:
            for response in responses:
                for event in response.events:
                    number = event.kv.mod_revision
                    if number > last:
                        return sizes
                    sizes[number] += len(event.kv.key) + len(event.kv.value) + EVENT_OVERHEAD_BYTES
                if number == last and not response.fragment:
                    break
        return sizes
