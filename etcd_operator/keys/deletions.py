"""Finds the large deletions in a history."""

from __future__ import annotations

from msgspec.structs import replace

from etcd_operator.keys.history_format import LARGE_DELETION_KEYS, Deletion
from etcd_operator.keys.selection import common_prefix

MAX_PAUSE_MILLISECONDS = 5000
MAX_REPORTED = 10


class DeletionFinder:
    """Joins the deletions in one folder of keys until they pause, because many clients delete one key at a time."""

    def __init__(self) -> None:
        self._open: dict[tuple[str, bytes], tuple[Deletion, int]] = {}
        """Each with the time of its last revision, least recent first."""
        self._largest: list[Deletion] = []

    def add(self, deletion: Deletion, observed: int) -> None:
        """Account for the deletions of the next revision, which was recorded at this time in milliseconds."""
        while self._open:
            oldest = next(iter(self._open))
            if observed - self._open[oldest][1] <= MAX_PAUSE_MILLISECONDS:
                break
            self._close(self._open.pop(oldest)[0])
        if deletion.count >= LARGE_DELETION_KEYS:  # it stays apart, so that its own revision is reported
            self._close(deletion)
            return
        folder = (deletion.timeline, deletion.prefix.rpartition(b"/")[0])
        if folder in self._open:
            earlier, _ = self._open.pop(folder)
            prefix = common_prefix([earlier.prefix, deletion.prefix])
            count = earlier.count + deletion.count
            deletion = replace(earlier, last_revision=deletion.revision, prefix=prefix, count=count)
        self._open[folder] = (deletion, observed)

    def largest(self) -> list[Deletion]:
        """Return the largest deletions, oldest first."""
        while self._open:
            self._close(self._open.popitem()[1][0])
        return sorted(self._largest, key=lambda deletion: (deletion.time, deletion.revision))

    def _close(self, deletion: Deletion) -> None:
        if deletion.count >= LARGE_DELETION_KEYS:
            self._largest = sorted([*self._largest, deletion], key=lambda one: one.count)[-MAX_REPORTED:]
