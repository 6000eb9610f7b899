"""The bucket `key` of a database, as a file of bbolt leaf pages that only grows.

Its keys are revisions, so a new entry always belongs at the end. Adding the branch pages and the other buckets turns
the file into a database without copying it.
"""

from __future__ import annotations

import os
import struct
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from etcd_operator.backup.jobs.snapshot_file import LEAF, LEAF_ELEMENT, PAGE, Element, leaf_elements
from etcd_operator.restore.jobs.replay.bolt_writer import FIRST_PAGE, TreeWriter

LEAF_BYTES = 32 << 10
"""Larger leaves than etcd's, because a promotion reads the start of each."""
SYNC_BYTES = 8 << 20


class Leaf(NamedTuple):
    """A leaf's first key and its pages."""

    first_key: bytes
    start: int
    end: int


class KeyLog(NamedTuple):
    """The first `pages` pages of a file. Any later ones are left from an interrupted write."""

    file: Path
    page_bytes: int
    pages: int = FIRST_PAGE

    @contextmanager
    def writer(self) -> Iterator[TreeWriter]:
        """Append pages, and sync them."""
        self.file.touch()
        with self.file.open("r+b") as out:
            out.truncate(self.pages * self.page_bytes)
            yield TreeWriter(out, self.page_bytes, self.pages)
            out.flush()
            os.fsync(out.fileno())

    def append(self, elements: Iterable[Element]) -> KeyLog:
        """Return the log with these entries after its own. It syncs often, so that no sync holds up the source."""
        log = self
        batch = list[Element]()
        size = 0
        for element in elements:
            if size >= SYNC_BYTES:
                log = log._append_batch(batch)
                batch = []
                size = 0
            batch.append(element)
            size += len(element[1])
        return log._append_batch(batch)

    def _append_batch(self, elements: Iterable[Element]) -> KeyLog:
        with self.writer() as writer:
            writer.leaves(elements, LEAF_BYTES)
            return self._replace(pages=writer.pages)

    def leaves(self, start: int = FIRST_PAGE) -> Iterator[Leaf]:
        """Yield the leaves from a page on, without reading their values. Raises ValueError or struct.error."""
        with self.file.open("rb") as opened:
            while start < self.pages:
                offset = start * self.page_bytes
                head = os.pread(opened.fileno(), PAGE.size + LEAF_ELEMENT.size, offset)
                number, flags, count, overflow = PAGE.unpack_from(head)
                if (number, flags) != (start, LEAF) or not count:
                    raise struct.error(f"page {start} of {self.file} is not a leaf")
                _, position, key_bytes, _ = LEAF_ELEMENT.unpack_from(head, PAGE.size)
                yield Leaf(
                    os.pread(opened.fileno(), key_bytes, offset + PAGE.size + position), start, start + 1 + overflow
                )
                start += 1 + overflow

    def elements(self, start: int = FIRST_PAGE) -> Iterator[Element]:
        """Yield the entries from a page on."""
        with self.file.open("rb") as opened:
            for _, first, end in self.leaves(start):
                size = (end - first) * self.page_bytes
                offset = first * self.page_bytes
                yield from leaf_elements(os.pread(opened.fileno(), size, offset))
