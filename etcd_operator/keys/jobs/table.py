"""A sorted map in a scratch file, so that memory does not grow with the number of keys."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from itertools import islice
from pathlib import Path

from common.sdk.storage import remove_path
from etcd_operator.keys.selection import KeyRange

Item = tuple[bytes, bytes]


class KeyTable:
    """Keys in etcd's order, each with encoded data."""

    def __init__(self, connection: sqlite3.Connection) -> None:
        self._sql = connection.execute
        self._sql("PRAGMA journal_mode = OFF")
        self._sql("PRAGMA synchronous = OFF")
        self._sql("CREATE TABLE items (key BLOB PRIMARY KEY, data BLOB)")

    def put(self, key: bytes, data: bytes) -> None:
        """Add or replace a key."""
        self._sql("INSERT OR REPLACE INTO items VALUES (?, ?)", (key, data))

    def delete(self, key: bytes) -> None:
        """Remove a key if it exists."""
        self._sql("DELETE FROM items WHERE key = ?", (key,))

    def items(self) -> Iterator[Item]:
        """Yield all keys with their data, in order."""
        return self._sql("SELECT key, data FROM items ORDER BY key")

    def split(self, ranges: Iterable[KeyRange], size: int) -> Iterator[KeyRange]:
        """Divide ranges that do not overlap into parts with at most `size` of these keys."""
        for whole in ranges:
            start = whole.start
            keys = self._sql("SELECT key FROM items WHERE key >= ? ORDER BY key", (start,))
            for (boundary,) in islice(keys, size, None, size):
                if whole.end is not None and boundary >= whole.end:
                    break
                yield KeyRange(start, boundary)
                start = boundary
            yield KeyRange(start, whole.end)


@contextmanager
def key_table(file: Path) -> Iterator[KeyTable]:
    """Create an empty table, and delete it afterwards."""
    try:
        with closing(sqlite3.connect(file)) as connection:
            yield KeyTable(connection)
    finally:
        remove_path(file)


def join[L, R](
    left: Iterable[tuple[bytes, L]], right: Iterable[tuple[bytes, R]]
) -> Iterator[tuple[bytes, L | None, R | None]]:
    """Yield each key of two sorted sequences once, with what each of them has for it."""
    others = iter(right)
    other = next(others, None)
    for key, data in left:
        while other is not None and other[0] < key:
            yield other[0], None, other[1]
            other = next(others, None)
        if other is not None and other[0] == key:
            yield key, data, other[1]
            other = next(others, None)
        else:
            yield key, data, None
    while other is not None:
        yield other[0], None, other[1]
        other = next(others, None)
