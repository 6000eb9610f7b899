"""Which of a cluster's destinations has its most recent data. Pure.

The lineage has already decided what the latest backup of each destination is. These are compared here.
"""

from __future__ import annotations

from collections.abc import Sequence

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.lineage.graph import MAX_CLOCK_SKEW_SECONDS

_INITIAL_REVISION = 1


def most_recent(backups: Sequence[StoredSnapshot], own_uid: str) -> int:
    """Return the index of the backup to restore. Among equals it is the first, so that an original beats its copy.

    As within one destination, a backup with data beats an empty one, and the cluster's own beats another cluster's.
    """

    def standing(backup: StoredSnapshot) -> tuple[bool, bool]:
        has_data = not backup.empty and backup.revision != _INITIAL_REVISION
        return has_data, has_data and backup.owner_uid == own_uid != ""

    best = max(map(standing, backups))
    eligible = [backup for backup in backups if standing(backup) == best]
    newest = max(eligible, key=lambda backup: backup.taken)
    ahead = (backup for backup in eligible if _is_ahead(backup, newest))
    return backups.index(max(ahead, key=lambda backup: backup.revision or 0, default=newest))


def is_passed_over(backup: StoredSnapshot, selected: StoredSnapshot) -> bool:
    """Whether a backup is later than the selected one, and lost only because another cluster took it."""
    return backup.taken > selected.taken and backup.owner_uid != selected.owner_uid


def _is_ahead(backup: StoredSnapshot, newest: StoredSnapshot) -> bool:
    """Different nodes record the times, and a continuous backup that catches up records old writes late."""
    time_is_uncertain = bool(newest.timeline) or newest.taken - backup.taken <= MAX_CLOCK_SKEW_SECONDS
    same_history = backup.cluster_id == newest.cluster_id != ""
    return same_history and time_is_uncertain and (backup.revision or 0) > (newest.revision or 0)
