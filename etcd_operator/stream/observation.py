"""Observed state of a cluster's continuous backups."""

from __future__ import annotations

from msgspec import Struct

from etcd_operator.api.v1_stream import ContinuousBackupStatus
from etcd_operator.stream.report import StreamReport

STREAM_CONDITION = "ContinuousBackupHealthy"


class ObservedStreamer(Struct, frozen=True, kw_only=True):
    """The Deployment of one schedule, and what its newest pod reports."""

    name: str
    uid: str
    schedule: str
    start_error: str = ""
    """Why that pod cannot be created or does not start."""
    report: StreamReport | None = None
    """None if that pod does not run or does not respond."""
    size_error: str = ""
    """Which limit its report exceeds."""


class ObservedStreams(Struct, frozen=True, kw_only=True):
    """The streamers of one cluster, and what the previous status said about them."""

    streamers: tuple[ObservedStreamer, ...] = ()
    previous: tuple[ContinuousBackupStatus, ...] = ()
    previous_reason: str = ""
    unknown_since: float = 0.0
    """The Unix time at which the condition became Unknown; 0 if it is not."""

    def streamer(self, schedule: str) -> ObservedStreamer | None:
        """Return the streamer of a schedule."""
        return next((s for s in self.streamers if s.schedule == schedule), None)

    def previous_status(self, schedule: str) -> ContinuousBackupStatus:
        """Return a schedule's entry in the previous status, or an empty one."""
        return next((s for s in self.previous if s.schedule == schedule), ContinuousBackupStatus(schedule=schedule))
