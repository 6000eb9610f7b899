"""What the streamer of a continuous backup serves at `/status`."""

from __future__ import annotations

from msgspec import Struct

from common.sdk.jobs import RecoverableWindow

STREAM_PORT = 8080
CHAIN_BROKEN = "ChainBroken"
"""The reason of a restore that needs a missing or corrupt segment."""


class StreamGap(Struct, frozen=True, rename="camel", kw_only=True):
    """Revisions that were not streamed, because etcd compacted them or the streamer was too far behind."""

    time: str
    message: str


class Promotion(Struct, frozen=True, rename="camel", kw_only=True):
    """The record that a promoted standby leaves in its primary's backup."""

    cluster: str
    """The standby's namespace and name."""
    timeline: str
    revision: int
    time: str


class StreamReport(Struct, frozen=True, rename="camel", kw_only=True):
    """The state of one streamer."""

    streaming: bool = False
    """The watch is open, uploads succeed, and the stored revision is reachable from a full snapshot."""
    reason: str = ""
    """Why it is not streaming: `Starting`, `TakingSnapshot`, or the reason of a failed snapshot Job."""
    message: str = ""
    warning: str = ""
    """A failure of retention, merging or an additional snapshot, which does not stop the stream."""
    timeline: str = ""
    stored_revision: int = 0
    cluster_revision: int = 0
    """The newest revision that etcd reported."""
    lag_revisions: int = 0
    lag_seconds: float = 0.0
    """The time since everything was last known to be recoverable. It grows while etcd or S3 is unreachable."""
    windows: tuple[RecoverableWindow, ...] = ()
    """Oldest first. While the cluster is idle, the last time of the current window advances."""
    last_gap: StreamGap | None = None
    """The newest gap among the retained timelines."""
    promotion: Promotion | None = None
