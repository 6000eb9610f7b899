"""What the followers in the pods of a standby cluster report."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from etcd_operator.restore.result import SelectedSnapshot

FOLLOWER_CONTAINER = "standby"
STANDBY_FIELD = "spec.standby"
FRESH_PATH = "/status/fresh"
FRESH_TIMEOUT_SECONDS = 3.0
MAX_LAG_SECONDS = 30


class FollowerReport(Struct, frozen=True, rename="camel", kw_only=True):
    """The state of one member's copy."""

    data: SelectedSnapshot | None = None
    """The last revision of the copy, and its size. None if there is no copy that this etcd version can start on."""
    floor: int = 0
    """The oldest revision that it can be promoted at."""
    lag_seconds: float | None = None
    """The time since it had everything in the backup; None if that was not since the follower started."""
    stalled_seconds: float = 0.0
    """The time since anything was read from the backup, without the pause of an idle follower."""
    poll_seconds: Annotated[int, Meta(ge=1)] = 1
    """The interval of its polls, which is longer while the backup does not change."""
    fresh: bool = False
    """True if it has everything that the backup had when this report was requested."""
    loading: bool = False
    snapshot_bytes: int = 0
    """The size of the primary's newest snapshot, which the volume must have room for."""
    reason: str = ""
    """The reason of its last attempt, if that failed."""
    message: str = ""

    @property
    def failing(self) -> bool:
        """Whether a failure keeps the copy from being current."""
        return bool(self.reason) and (self.lag_seconds is None or self.lag_seconds >= MAX_LAG_SECONDS)
