"""Gives the listing of a server the properties that `Storage.scan` promises.

Not every server has them. `rclone serve s3` 1.73 sorts by modification time, and starts from the beginning unless the
position is an existing key (rclone #9002). Retention would count a repeated snapshot twice, and a continuous backup
would take an unordered segment for a missing one.
"""

from __future__ import annotations

from array import array
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise

from common.storage.transfer.storage import StoredObject


def requested_objects(
    pages: Iterable[Sequence[StoredObject]], prefix: str, after: str, *, recursive: bool
) -> Iterator[StoredObject]:
    """Yield each object that the request covers once. Pages are read lazily for as long as they are sorted."""
    yielded = _KeySet()
    for stored in _sorted_objects(iter(pages)):
        key = stored.key
        covered = key.startswith(prefix) and key > after and (recursive or "/" not in key.removeprefix(prefix))
        if covered and yielded.add(key):
            yield stored


class _KeySet:
    """Takes eight bytes for each key as long as they ascend, because a listing can have millions."""

    def __init__(self) -> None:
        self._highest = ""
        self._ascending = array("q")
        self._hashes: set[int] = set()

    def add(self, key: str) -> bool:
        """Add a key, and return whether it is new."""
        if key > self._highest:
            self._highest = key
            self._ascending.append(hash(key))
            return True
        self._hashes.update(self._ascending)
        del self._ascending[:]
        is_new = hash(key) not in self._hashes
        self._hashes.add(hash(key))
        return is_new


def _sorted_objects(pages: Iterator[Sequence[StoredObject]]) -> Iterator[StoredObject]:
    for page in pages:
        if all(one.key <= following.key for one, following in pairwise(page)):
            yield from page
        else:
            yield from sorted(chain(page, *pages), key=lambda stored: stored.key)
