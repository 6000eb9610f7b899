"""Selects the snapshots that a copy does not keep. Pure.

It is asked twice: about both sides, to skip what would expire at once, and about the verified snapshots of the copy
alone, to delete. That a snapshot is gone from the source is never a reason.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part, irreplaceable
from common.features.backups.formats.listing import COMPLETE, StoredSnapshot, newest_first
from common.features.backups.lineage.graph import Cluster, Lineage
from common.features.backups.retention import expired_snapshots


class CopyRetention(Struct, frozen=True, kw_only=True):
    """The limits for each schedule, cluster and shard. The default keeps everything."""

    count: int | None = None
    max_age: float | None = None
    """Seconds before the newest snapshot, so that the copy of a source that has stopped keeps its history."""
    released_until: float = 0.0

    @property
    def is_limited(self) -> bool:
        """Whether anything can expire."""
        return self.count is not None or self.max_age is not None

    def expired(self, snapshots: Iterable[StoredSnapshot], lineage: Lineage, now: float) -> set[str]:
        """Return the keys of the scheduled snapshots beyond the limits, except those with data that no newer has."""
        series: dict[tuple[str, str, Cluster], list[StoredSnapshot]] = {}
        for one in newest_first(snapshots):
            if one.schedule and not one.safety:
                folder = one.key.rpartition("/")[0]
                series.setdefault((folder, one.schedule, lineage.cluster_of(one.writer)), []).append(one)
        return {key for members in series.values() for key in self._expired_in(members, now)}

    def _expired_in(self, series: list[StoredSnapshot], now: float) -> set[str]:
        good = [one for one in series if one.state == COMPLETE]
        if not good or not self.is_limited:
            return set()
        needed = {piece.backup.key for piece in irreplaceable(good, self.released_until)}
        needed.add(next((one for one in good if not one.empty), good[0]).key)
        limits = (self.count, self.max_age, min(good[0].taken, now))  # a node with a wrong clock may have taken it
        found = expired_snapshots(good, *limits)
        # An incomplete snapshot displaces no other, and expires when it would as a complete one.
        found += (one for one in series if one.state != COMPLETE and one in expired_snapshots([*good, one], *limits))
        return {one.key for one in found if not self._may_be_last_copy(one, good)} - needed

    def _may_be_last_copy(self, snapshot: StoredSnapshot, good: list[StoredSnapshot]) -> bool:
        """Each partial snapshot is judged alone, because another one may lack shards of the same index."""
        if not snapshot.covers.uncertain:
            return False
        assumed = replace(snapshot, coverage=Coverage(parts=tuple(map(Part, snapshot.covers.uncertain))))
        kept = irreplaceable(newest_first([*good, assumed]), self.released_until)
        return any(piece.backup is assumed for piece in kept)
