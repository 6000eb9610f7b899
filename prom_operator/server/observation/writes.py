"""Whether a Prometheus can write its write-ahead log (WAL), judged by successive readings of its counters.

On a full volume it stays ready and answers queries, but stores no sample. It exports no metric of free space.
"""

from __future__ import annotations

from typing import NamedTuple

from msgspec import Struct

MAX_MISSED_CHECKS = 3
WAL_SIZE = "prometheus_tsdb_wal_storage_size_bytes"
DATA_METRICS = ("prometheus_tsdb_storage_blocks_bytes", "prometheus_tsdb_head_chunks_storage_size_bytes", WAL_SIZE)
"""The sizes that count towards `retentionSize`. An agent has only the last."""


class WalCounters(NamedTuple):
    """The counters of one process."""

    failed: float
    attempted: float
    used: int | None = None
    """The bytes of its blocks, head chunks and WAL; None if it does not report the last."""


class PodWrites(Struct, frozen=True):
    """What is known about the writes of one pod."""

    pod: str
    failing: bool | None = None
    """None until the readings show it."""
    counters: WalCounters | None = None
    missed: int = 0
    problem: str = ""
    """Why the pod cannot be checked, after several attempts."""

    @property
    def has_failed(self) -> bool:
        """Whether a write has failed since the process started."""
        return self.counters is not None and self.counters.failed > 0

    def answered(self, now: WalCounters) -> PodWrites:
        """Add a reading. Without an attempt to write, there is no evidence of a change."""
        before, failing = self.counters, self.failing
        if not now.failed:
            failing = False
        elif before is not None and (now.failed, now.attempted) != (before.failed, before.attempted):
            failing = now.failed != before.failed
        return PodWrites(self.pod, failing, now)

    def unanswered(self, why: str) -> PodWrites:
        """Record a failed check."""
        missed = self.missed + 1
        return PodWrites(self.pod, self.failing, self.counters, missed, why if missed >= MAX_MISSED_CHECKS else "")
