"""Whether a server can write its write-ahead log (WAL), judged by successive readings of its counters.

On a full volume it stays ready and answers queries, but stores no sample. It exports no metric of free space.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Condition
from common.sdk.volumes import VOLUME_FULL
from prom_operator.server.names import ALERTMANAGER, RULER, ServerNames

DISKS = "DisksHaveRoom"
REPAIR_PENDING = "WALRepairPending"
ROOM_APPLICATION = "prometheus-room-check"
MAX_MISSED_CHECKS = 3
WAL_COUNTERS = ("prometheus_tsdb_wal_writes_failed_total", "prometheus_tsdb_wal_page_flushes_total")
"""Agents and Thanos Ruler export them too."""
WAL_SIZE = "prometheus_tsdb_wal_storage_size_bytes"
DATA_METRICS = ("prometheus_tsdb_storage_blocks_bytes", "prometheus_tsdb_head_chunks_storage_size_bytes", WAL_SIZE)
"""The sizes that count towards `retentionSize`. An agent has only the last."""
SIZE_DELETIONS = "prometheus_tsdb_size_retentions_total"
OLDEST_SAMPLE = "prometheus_tsdb_lowest_timestamp_seconds"


class MetricsEndpoint(NamedTuple):
    """Where a pod serves its counters."""

    address: str
    port: int
    tls: bool
    path: str
    counters: tuple[str, str] = WAL_COUNTERS
    """The metrics of the failed and of the attempted writes."""


class WriteCounters(NamedTuple):
    """The counters of one process."""

    failed: float
    attempted: float
    used: int | None = None
    """The bytes of its blocks, head chunks and WAL; None if it does not report the last."""
    size_deletions: float = 0
    """How often it has deleted blocks because of the size limit."""
    oldest_sample: float = 0
    """In seconds since the epoch."""


class PodWrites(Struct, frozen=True):
    """What is known about the writes of one pod."""

    pod: str
    failing: bool | None = None
    """None until the readings show it."""
    counters: WriteCounters | None = None
    missed: int = 0
    problem: str = ""
    """Why the pod cannot be checked, after several attempts."""
    was_failing: bool = False
    """The operator has observed writes of this process fail."""
    endpoint: MetricsEndpoint | None = None

    @property
    def failures(self) -> float:
        """The number of failed writes since the process started, as far as it is known."""
        return 0 if self.counters is None else self.counters.failed

    @property
    def has_failed(self) -> bool:
        """Whether a write has failed since the process started."""
        return self.failures > 0

    @property
    def has_resumed(self) -> bool:
        """Whether writes succeed after a failure. That does not show how much room there is."""
        return self.has_failed and self.failing is False

    def needs_room(self, *, reported_full: bool) -> bool:
        """Whether the pod must not restart until its volume is known to have room.

        The status carries this across a restart of the operator. A failure that ended before any operator observed it
        may be hours old, and a restart would discard the samples of those hours, so the user chooses its time.
        """
        if self.counters is None:
            return reported_full and not self.problem
        return self.has_failed and (not self.has_resumed or self.was_failing or reported_full)

    def answered(self, now: WriteCounters) -> PodWrites:
        """Add a reading. Without an attempt to write, there is no evidence of a change."""
        before = self.counters
        failing = self.failing
        if not now.failed:
            failing = False
        elif before is not None and (now.failed, now.attempted) != (before.failed, before.attempted):
            failing = now.failed != before.failed
        was_failing = now.failed > 0 and (self.was_failing or failing is True)
        return PodWrites(self.pod, failing, now, was_failing=was_failing, endpoint=self.endpoint)

    def unanswered(self, why: str) -> PodWrites:
        """Record a failed check."""
        missed = self.missed + 1
        return replace(self, missed=missed, problem=why if missed >= MAX_MISSED_CHECKS else "")


def reports_full_volume(conditions: Iterable[Condition]) -> bool:
    """Whether a status says that a volume is full, or that a pod has yet to repair its WAL after that."""
    return any((c.type, c.reason) in ((DISKS, VOLUME_FULL), ("AtRisk", REPAIR_PENDING)) for c in conditions)


def metrics_port(names: ServerNames) -> int:
    """Return the port on which a kind of server exports the counters of its writes."""
    if names is ALERTMANAGER:
        return 9093
    return 10902 if names is RULER else 9090
