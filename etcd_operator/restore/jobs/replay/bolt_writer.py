"""Writes an etcd snapshot: a bbolt file whose B+trees are bulk-loaded from sorted input, followed by its SHA-256.

The same input always gives the same bytes. Sources: bbolt internal/common (page.go, meta.go, inode.go) and tx_check.go.
"""

from __future__ import annotations

import hashlib
import os
import struct
from collections.abc import Iterable, Iterator, Mapping, Sequence
from io import BufferedRandom
from itertools import chain, islice
from pathlib import Path

from etcd_operator.backup.jobs.snapshot_file import (
    BBOLT_MAGIC,
    BRANCH,
    BRANCH_ELEMENT,
    LEAF,
    LEAF_ELEMENT,
    META,
    PAGE,
    Element,
)

MAX_UNUSED_SHARE = 1 / 8
"""A node takes overflow pages until no more of it is unused. With one page each, values of 2 KB would leave half."""
FIRST_PAGE = 2
"""The two meta pages come first."""
_FORMAT_VERSION = 2
_META_PAGE = 0x04
_BUCKET_ELEMENT = 0x01
_NO_FREELIST = 2**64 - 1  # as in etcd's own files; bbolt then finds the free pages by scanning
_MIN_ELEMENTS = 2  # bbolt panics when it rebalances under a branch with one child
_NO_SEQUENCE = bytes(8)
_PAGE_NUMBER = struct.Struct("<Q")


def write_snapshot(file: Path, buckets: Iterable[tuple[bytes, Iterable[Element]]], page_bytes: int) -> None:
    """Write and sync a snapshot. The buckets, and the elements of each, must be sorted by name and key."""
    with file.open("w+b") as out:
        writer = TreeWriter(out, page_bytes)
        writer.finish([(name, writer.tree(elements)) for name, elements in buckets])
        out.seek(0)
        out.write(hashlib.file_digest(out, "sha256").digest())
        out.flush()
        os.fsync(out.fileno())


class TreeWriter:
    """Appends nodes as they fill up, so that it holds only two nodes of each level."""

    def __init__(self, out: BufferedRandom, page_bytes: int, pages: int = FIRST_PAGE) -> None:
        """Write after the first `pages` pages of the file."""
        self._out = out
        self._page_bytes = page_bytes
        self.pages = pages
        out.seek(pages * page_bytes)

    def tree(self, elements: Iterable[Element], element_flags: int = 0) -> bytes:
        """Write a tree and return the encoded number of its root page."""
        return self._root(self._level(elements, LEAF, element_flags))

    def leaves(self, elements: Iterable[Element], min_bytes: int = 0) -> list[tuple[bytes, int]]:
        """Write only leaves, and return the first key and the page number of each."""
        nodes = filter(None, self._nodes(elements, LEAF, min_bytes))
        return [(node[0][0], _PAGE_NUMBER.unpack(self._append(node, LEAF, 0))[0]) for node in nodes]

    def branches(self, leaves: Sequence[tuple[bytes, int]]) -> bytes:
        """Write the tree above leaves that are in the file, and return the encoded number of its root page."""
        return self._root((key, _PAGE_NUMBER.pack(page)) for key, page in leaves) if leaves else self.tree(())

    def _root(self, level: Iterator[Element]) -> bytes:
        while len(first := list(islice(level, 2))) > 1:
            level = self._level(chain(first, level), BRANCH)
        return first[0][1]

    def finish(self, roots: Sequence[tuple[bytes, bytes]]) -> None:
        """Write the list of the buckets, given the name and root page of each, and the two meta pages."""
        self._write_meta(self.tree([(name, root + _NO_SEQUENCE) for name, root in roots], _BUCKET_ELEMENT))

    def replace_buckets(self, headers: Mapping[bytes, bytes], changed: Mapping[bytes, Iterable[Element]]) -> None:
        """Replace some buckets of a database that has these headers. A crash leaves the old or the new version."""
        written = {name: self.tree(elements) + _NO_SEQUENCE for name, elements in changed.items()}
        root = self.tree(sorted({**headers, **written}.items()), _BUCKET_ELEMENT)
        self._sync()
        self._write_meta(root)
        self._sync()

    def _sync(self) -> None:
        self._out.flush()
        os.fsync(self._out.fileno())

    def _write_meta(self, root: bytes) -> None:
        (root_page,) = _PAGE_NUMBER.unpack(root)
        for number in (0, 1):
            header = (BBOLT_MAGIC, _FORMAT_VERSION, self._page_bytes, 0)
            meta = META.pack(*header, root_page, 0, _NO_FREELIST, self.pages, number)
            self._out.seek(number * self._page_bytes)
            self._out.write(PAGE.pack(number, _META_PAGE, 0, 0) + meta + _fnv1a(meta).to_bytes(8, "little"))

    def _level(self, elements: Iterable[Element], kind: int, element_flags: int = 0) -> Iterator[Element]:
        """Write the nodes of one level, and yield the elements of the level above: first key and page number."""
        for node in self._nodes(elements, kind):
            yield node[0][0] if node else b"", self._append(node, kind, element_flags)

    def _nodes(self, elements: Iterable[Element], kind: int, min_bytes: int = 0) -> Iterator[list[Element]]:
        full: list[Element] = []
        node: list[Element] = []
        used = PAGE.size
        for element in elements:
            size = LEAF_ELEMENT.size + len(element[0]) + (len(element[1]) if kind == LEAF else 0)
            unused = -used % self._page_bytes
            large = used >= min_bytes and len(node) >= _MIN_ELEMENTS
            if size > unused and large and unused <= (used + unused) * MAX_UNUSED_SHARE:
                if full:
                    yield full
                full = node
                node = []
                used = PAGE.size
            node.append(element)
            used += size
        yield from (full, node) if full and len(node) >= _MIN_ELEMENTS else (full + node,)

    def _append(self, node: list[Element], kind: int, element_flags: int) -> bytes:
        table = bytearray()
        data = bytearray()
        for index, (key, value) in enumerate(node):
            position = (len(node) - index) * LEAF_ELEMENT.size + len(data)  # relative to the element
            data += key
            if kind == LEAF:
                table += LEAF_ELEMENT.pack(element_flags, position, len(key), len(value))
                data += value
            else:
                table += BRANCH_ELEMENT.pack(position, len(key), *_PAGE_NUMBER.unpack(value))
        used = PAGE.size + len(table) + len(data)
        number = self.pages
        overflow = (used - 1) // self._page_bytes
        self._out.writelines((PAGE.pack(number, kind, len(node), overflow), table, data))
        self._out.write(bytes(-used % self._page_bytes))
        self.pages += 1 + overflow
        return _PAGE_NUMBER.pack(number)


def _fnv1a(data: bytes) -> int:
    value = 0xCBF29CE484222325
    for byte in data:
        value = (value ^ byte) * 0x100000001B3 % 2**64
    return value
