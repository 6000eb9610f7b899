"""The etcd snapshot format: verifies the trailing SHA-256 and reads the revision from the bbolt file.

The revision of an etcd database, read out of the file itself: exact, and a proof that it can be read. The file is a
bbolt database: pages with a header each, two meta pages at the beginning that name the root bucket's page, and B+
trees. The revision is that of the last key in the bucket `key`; but a compaction may have taken the last ones away (a
deletion leaves nothing), and then it is what the bucket `meta` says of the compaction. Only some pages are read: a
handful of requests, whatever the size. Sources: etcd-io/bbolt, internal/common (page.go, meta.go, inode.go); etcd,
server/storage/mvcc (store.restore, BytesToRev).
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
_MAX_OVERFLOW_PAGES = 1 << 14  # pages: more than any that holds keys or buckets; values of these are not read
_MAX_DEPTH = 64
ReadRange = Callable[[int, int], bytes]
"""Bytes of the file from an offset on."""
Element = tuple[bytes, bytes]


class VerifiedStream:
    """Passes a snapshot on piece by piece. When all has gone through, it is known to be what etcd sent.

    What is passed on holds the checksum too, as `etcdctl snapshot save` writes it: `etcdutl snapshot restore` looks
    for it there.
    """

    def __init__(self, blobs: Iterable[bytes]) -> None:
        self._blobs = blobs
        self._database = hashlib.sha256()
        self._tail = b""
        self.size = 0
        """Bytes that have gone through."""
        self.sha256 = ""
        """Of all of it, once it has gone through."""

    def __iter__(self) -> Iterator[bytes]:
        """Raises Failure at the end of a stream whose checksum is not right, so that no upload of it is completed."""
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
            raise Failure(STREAM_CUT, f"etcd ended the stream after {self.size} bytes")
        if self._tail != self._database.digest():
            raise Failure(
                CHECKSUM_MISMATCH, f"the checksum that etcd sent does not fit the {self.size} bytes before it"
            )
        self.sha256 = whole.hexdigest()


def read_revision(read: ReadRange) -> int:
    """The revision of the database. Raises Failure for anything that is no etcd database."""
    try:
        return _BoltReader(read).revision()
    except (struct.error, IndexError, ValueError) as error:
        raise Failure(NOT_AN_ETCD_SNAPSHOT, f"this is no database of etcd: {error}") from None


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
            raise ValueError("it does not begin as one does")
        page_bytes = first[2]
        if not 512 <= page_bytes <= _MAX_PAGE_BYTES:
            raise ValueError(f"its pages are of {page_bytes} bytes")
        second = _META.unpack_from(self._read(page_bytes, _PAGE.size + _META.size), _PAGE.size)
        newest = max((m for m in (first, second) if m[0] == BBOLT_MAGIC), key=lambda m: m[-1])
        return page_bytes, newest[4]

    def _bucket(self, name: bytes) -> bytes | int:
        """The root of a bucket: its page, or the page itself where the bucket is so small that it stands inline."""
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
        """All keys and values below a page; for the small trees of buckets and of `meta`."""
        page = self._page(at)
        _, flags, count, _ = _PAGE.unpack_from(page)
        if flags & _BRANCH and depth < _MAX_DEPTH:
            return [e for i in range(count) for e in self._elements(_child(page, i), depth + 1)]
        if not flags & _LEAF:
            raise ValueError(f"page {at!r} is neither branch nor leaf")
        return [_leaf(page, i) for i in range(count)]

    def _last_key(self, at: bytes | int) -> bytes:
        """Down the right-most branch."""
        for _ in range(_MAX_DEPTH):
            page = self._page_head(at)
            _, flags, count, _ = _PAGE.unpack_from(page)
            if flags & _LEAF:
                return _leaf_key(page, count - 1) if count else bytes(8)
            if not flags & _BRANCH or not count:
                raise ValueError("a page is neither branch nor leaf")
            at = _child(page, count - 1)
        raise ValueError("its tree has no end")

    def _page_head(self, at: bytes | int) -> bytes:
        """So much of a page that all its keys are in it: values of a megabyte need not be fetched."""
        if isinstance(at, bytes):
            return at
        page = self._read(at * self._page_bytes, self._page_bytes)
        _, flags, count, overflow = _PAGE.unpack_from(page)
        if not overflow or not count:
            return page
        # Keys of a leaf stand among its values; the last one begins where its element says.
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
        raise ValueError("its last key is no revision")
    return key
