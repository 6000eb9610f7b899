"""The etcd snapshot format: verifies the trailing SHA-256 and reads the revision from the bbolt file.

The revision is that of the last key in the bucket `key`, or the compact revision in the bucket `meta` if compaction
removed the last keys. Reading it takes a few range requests at any size, and shows that the file is a database.
Sources: bbolt internal/common (page.go, meta.go, inode.go); etcd server/storage/mvcc (store.restore, BytesToRev).
"""

from __future__ import annotations

import hashlib
import struct
from collections.abc import Callable, Iterable, Iterator

from common.snapshot.failure import CHECKSUM_MISMATCH, Failure

DIGEST_BYTES = 32
STREAM_CUT = "StreamCut"
NOT_AN_ETCD_SNAPSHOT = "NotAnEtcdSnapshot"
BBOLT_MAGIC = 0xED0CDAED
_PAGE = struct.Struct("<QHHI")  # id, flags, count, overflow
_META = struct.Struct("<IIIIQQQQQ")  # magic, version, page size, flags, root page, root sequence, freelist, pgid, txid
_BRANCH_ELEMENT = struct.Struct("<IIQ")  # position, key size, page
_LEAF_ELEMENT = struct.Struct("<IIII")  # flags, position, key size, value size
_BRANCH, _LEAF = 0x01, 0x02
_HEAD_BYTES = 8192
_MAX_PAGE_BYTES = 64 << 10
_MAX_OVERFLOW_PAGES = 1 << 14  # more than any page of keys or buckets needs; values are not read
_MAX_DEPTH = 64
ReadRange = Callable[[int, int], bytes]
"""Reads the file, given an offset and a length."""
Element = tuple[bytes, bytes]


class VerifiedStream:
    """Yields the chunks of a snapshot and verifies its checksum at the end.

    The output includes the trailing checksum, which `etcdutl snapshot restore` expects.
    """

    def __init__(self, blobs: Iterable[bytes]) -> None:
        self._blobs = blobs
        self._database = hashlib.sha256()
        self._tail = b""
        self.size = 0
        self.sha256 = ""
        """The digest of the whole stream, set after the last chunk."""

    def __iter__(self) -> Iterator[bytes]:
        """Yield the chunks. Raises Failure at the end if the checksum is wrong, so that the upload is not completed."""
        for blob in self._blobs:
            self.size += len(blob)
            pending = self._tail + blob if len(blob) < DIGEST_BYTES else b""
            if pending:
                self._database.update(pending[:-DIGEST_BYTES])
                self._tail = pending[-DIGEST_BYTES:]
            else:
                self._database.update(self._tail)
                self._database.update(memoryview(blob)[:-DIGEST_BYTES])
                self._tail = blob[-DIGEST_BYTES:]
            yield blob
        whole = self._database.copy()
        whole.update(self._tail)
        if self.size <= DIGEST_BYTES:
            raise Failure(STREAM_CUT, f"The snapshot ended after only {self.size} bytes")
        if self._tail != self._database.digest():
            raise Failure(CHECKSUM_MISMATCH, f"The snapshot's checksum does not match its {self.size} bytes")
        self.sha256 = whole.hexdigest()


def read_revision(read: ReadRange) -> int:
    """Return the revision of the database. Raises Failure if the file is not an etcd database."""
    try:
        return _BoltReader(read).revision()
    except (struct.error, IndexError, ValueError) as error:
        raise Failure(NOT_AN_ETCD_SNAPSHOT, f"The file is not an etcd database: {error}") from None


class _BoltReader:
    def __init__(self, read: ReadRange) -> None:
        self._read = read
        self._page_bytes, self._root = self._newest_meta()

    def revision(self) -> int:
        last = self._last_key(self._bucket(b"key"))
        compacted = [
            int.from_bytes(value[:8], "big")
            for name, value in self._elements(self._bucket(b"meta"))
            if name in (b"finishedCompactRev", b"scheduledCompactRev")
        ]
        return max([int.from_bytes(last[:8], "big"), 1, *compacted])

    def _newest_meta(self) -> tuple[int, int]:
        head = self._read(0, _HEAD_BYTES)
        first = _META.unpack_from(head, _PAGE.size)
        if first[0] != BBOLT_MAGIC:
            raise ValueError("it has no bbolt header")
        page_bytes = first[2]
        if not 512 <= page_bytes <= _MAX_PAGE_BYTES:
            raise ValueError(f"its page size of {page_bytes} bytes is invalid")
        second = _META.unpack_from(self._read(page_bytes, _PAGE.size + _META.size), _PAGE.size)
        newest = max((m for m in (first, second) if m[0] == BBOLT_MAGIC), key=lambda m: m[-1])
        return page_bytes, newest[4]

    def _bucket(self, name: bytes) -> bytes | int:
        """Return a bucket's root page number, or the page itself if the bucket is stored inline."""
        for key, value in self._elements(self._root):
            if key == name:
                root, _sequence = struct.unpack_from("<QQ", value)
                return int(root) or value[16:]
        raise ValueError(f"it has no bucket {name.decode()}")

    def _page(self, at: bytes | int) -> bytes:
        if isinstance(at, bytes):
            return at
        page = self._read(at * self._page_bytes, self._page_bytes)
        overflow = _PAGE.unpack_from(page)[3]
        if overflow > _MAX_OVERFLOW_PAGES:
            raise ValueError(f"page {at} is too large")
        return page if not overflow else page + self._read((at + 1) * self._page_bytes, overflow * self._page_bytes)

    def _elements(self, at: bytes | int, depth: int = 0) -> list[Element]:
        """Return all keys and values under a page. Use it only for small trees."""
        page = self._page(at)
        _, flags, count, _ = _PAGE.unpack_from(page)
        if flags & _BRANCH and depth < _MAX_DEPTH:
            return [e for i in range(count) for e in self._elements(_child(page, i), depth + 1)]
        if not flags & _LEAF:
            raise ValueError(f"page {at!r} is neither branch nor leaf")
        return [_leaf(page, i) for i in range(count)]

    def _last_key(self, at: bytes | int) -> bytes:
        for _ in range(_MAX_DEPTH):
            page = self._page_head(at)
            _, flags, count, _ = _PAGE.unpack_from(page)
            if flags & _LEAF:
                return _leaf_key(page, count - 1) if count else bytes(8)
            if not flags & _BRANCH or not count:
                raise ValueError("a page is neither branch nor leaf")
            at = _child(page, count - 1)
        raise ValueError("its tree is too deep")

    def _page_head(self, at: bytes | int) -> bytes:
        """Read enough of a page to include all its keys, without fetching a large last value."""
        if isinstance(at, bytes):
            return at
        page = self._read(at * self._page_bytes, self._page_bytes)
        _, flags, count, overflow = _PAGE.unpack_from(page)
        if not overflow or not count:
            return page
        # A leaf interleaves keys and values; the last element gives the position of the last key.
        element = _PAGE.size + (count - 1) * 16
        if element + 16 > len(page):
            return self._page(at)
        if flags & _BRANCH:
            position, size, _ = _BRANCH_ELEMENT.unpack_from(page, element)
        else:
            _, position, size, _ = _LEAF_ELEMENT.unpack_from(page, element)
        end = element + position + size
        if end <= len(page):
            return page
        return page + self._read(at * self._page_bytes + len(page), end - len(page))


def _child(page: bytes, index: int) -> int:
    return int(_BRANCH_ELEMENT.unpack_from(page, _PAGE.size + index * _BRANCH_ELEMENT.size)[2])


def _leaf(page: bytes, index: int) -> Element:
    at = _PAGE.size + index * _LEAF_ELEMENT.size
    _, position, key_bytes, value_bytes = _LEAF_ELEMENT.unpack_from(page, at)
    start = at + position
    return page[start : start + key_bytes], page[start + key_bytes : start + key_bytes + value_bytes]


def _leaf_key(page: bytes, index: int) -> bytes:
    key = _leaf(page, index)[0]
    if len(key) < 8:
        raise ValueError("its last key is not a revision")
    return key
