"""The inputs of a restore Job."""

from __future__ import annotations

from pathlib import Path

from msgspec import Struct

from common.sdk.recovery import Ancestry
from common.sdk.storage import BucketConfig
from prom_operator.backup.job_results import RestoreSource


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """What to restore to one volume."""

    data: Path
    place: BucketConfig
    prefix: str
    """The prefix that all shards share."""
    shard: int = 0
    shards: int = 1
    """The shard count of the new Prometheus."""
    key: str = ""
    """The snapshot to restore; by default the newest complete one."""
    schedule: str = ""
    """Restricts the selection to this schedule."""
    before: str = ""
    sources: tuple[RestoreSource, ...] = ()
    """Unless a key is given, these replace `place` and `prefix`, and their snapshots are combined."""
    owner_uid: str = ""
    retention: float = 0.0
    """That of the new server in seconds; 0 if it has no time limit."""
    ancestry: Ancestry | None = None
    restore_id: str = ""
    only_newer: bool = False
    """Whether to skip the blocks that the server of `head_of` has, or has let expire."""
    replace: bool = False
    hold: bool = True
    flush_head: bool = False
    head_of: Path | None = None
    """The TSDB of the running server that is to get the blocks."""

    @property
    def is_on_demand(self) -> bool:
        """Whether a user has asked for it, and not a lost Prometheus, a rehearsal or a drill."""
        return bool(self.restore_id) and not self.replace
