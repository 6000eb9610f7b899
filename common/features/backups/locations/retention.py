"""Selects the snapshots that have expired in a former location. Pure."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from common.features.backups.coverage import Piece, irreplaceable
from common.features.backups.formats.listing import COMPLETE, StoredSnapshot, newest_first


class FormerRetention(Struct, frozen=True, kw_only=True):
    """The retention that a schedule had when it left the location. The default keeps everything."""

    count: int | None = None
    max_age: float | None = None
    """Seconds."""
    end_time: float = 0.0
    """When the location stopped getting backups, in seconds since the epoch."""
    newer_snapshots: int = 0
    """How many have been stored elsewhere since."""
    released_until: float = 0.0

    def select(
        self, former: Sequence[StoredSnapshot], current: Sequence[StoredSnapshot], now: float
    ) -> tuple[list[StoredSnapshot], list[Piece[StoredSnapshot]]]:
        """Return the snapshots to delete, oldest first, and the data for which other expired ones stay.

        `current` has the complete snapshots of the successor.
        """
        expired = [one for one in self._expired(former, now) if any(_supersedes(new, one) for new in current)]
        complete = newest_first([*current, *(one for one in former if one.state == COMPLETE)])
        needed = [piece for piece in irreplaceable(complete, self.released_until) if piece.backup in expired]
        kept = [piece.backup for piece in needed]
        return [one for one in reversed(newest_first(expired)) if one not in kept], needed

    def _expired(self, former: Sequence[StoredSnapshot], now: float) -> Iterator[StoredSnapshot]:
        series: dict[tuple[str, int | None, str], list[StoredSnapshot]] = {}
        for one in newest_first(former):
            series.setdefault((one.prefix, one.shard, one.schedule), []).append(one)
        for members in series.values():
            newer = 0
            for one in members:
                is_complete = one.state == COMPLETE
                may_be_last_copy = not is_complete and (not newer or bool(one.covers.uncertain))
                if self._is_beyond_limits(one, newer, now) and not may_be_last_copy:
                    yield one
                newer += is_complete

    def _is_beyond_limits(self, snapshot: StoredSnapshot, newer: int, now: float) -> bool:
        """The last snapshot ages only from the end on, because a continuous backup builds on it until then."""
        since = snapshot.taken if newer else max(snapshot.taken, self.end_time)
        is_too_old = self.max_age is not None and now - since > self.max_age
        return is_too_old or (self.count is not None and newer + self.newer_snapshots >= self.count)


def _supersedes(new: StoredSnapshot, old: StoredSnapshot) -> bool:
    return new.taken > old.taken and (old.empty or not new.empty)
