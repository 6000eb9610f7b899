"""Gives the listing of a server the properties that `Storage.scan` promises.

Not every server has them. `rclone serve s3` 1.73 sorts by modification time, and starts from the beginning unless the
position is an existing key (rclone #9002). Retention would count a repeated snapshot twice, and a continuous backup
would take an unordered segment for a missing one.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise

from common.snapshot.storage import StoredObject


def requested_objects(
    pages: Iterable[Sequence[StoredObject]], prefix: str, after: str, *, recursive: bool
) -> Iterator[StoredObject]:
    """Yield each object that the request covers once. Pages are read lazily for as long as they are sorted."""
    yielded: set[str] = set()
    for stored in _sorted_objects(iter(pages)):
        key = stored.key
        covered = key.startswith(prefix) and key > after and (recursive or "/" not in key.removeprefix(prefix))
        if covered and key not in yielded:
            yielded.add(key)
            yield stored


def _sorted_objects(pages: Iterator[Sequence[StoredObject]]) -> Iterator[StoredObject]:
    for page in pages:
        if all(one.key <= following.key for one, following in pairwise(page)):
            yield from page
        else:
            yield from sorted(chain(page, *pages), key=lambda stored: stored.key)
