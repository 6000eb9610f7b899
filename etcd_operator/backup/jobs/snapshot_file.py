"""The etcd snapshot format: verifies the trailing SHA-256 and reads the bbolt file.

The revision is that of the last key in the bucket `key`, or the compact revision in the bucket `meta` if compaction
removed the last keys. Reading it takes a few range requests at any size, and shows that the file is a database.
Sources: bbolt internal/common (page.go, meta.go, inode.go); etcd server/storage/mvcc (store.restore, BytesToRev).
"""

from __future__ import annotations

import struct
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from itertools import chain

from common.sdk import Failure
from common.sdk.storage import CHECKSUM_MISMATCH
from etcd_operator.backup.jobs.background_hash import BackgroundSha256

DIGEST_BYTES = 32
STREAM_CUT = "StreamCut"
NOT_AN_ETCD_SNAPSHOT = "NotAnEtcdSnapshot"
BBOLT_MAGIC = 0xED0CDAED
PAGE = struct.Struct("<QHHI")  # id, flags, count, overflow
META = struct.Struct("<IIIIQQQQQ")  # magic, version, page size, flags, root page, root sequence, freelist, pgid, txid
BRANCH_ELEMENT = struct.Struct("<IIQ")  # position, key size, page
LEAF_ELEMENT = struct.Struct("<IIII")  # flags, position, key size, value size
BRANCH = 0x01
LEAF = 0x02
COMPACT_REVISION_KEYS = (b"finishedCompactRev", b"scheduledCompactRev")
_HEAD_BYTES = 8192
_MAX_PAGE_BYTES = 64 << 10
_MAX_OVERFLOW_PAGES = 1 << 18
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
        self._hash = BackgroundSha256()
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
                self._hash.update(pending[:-DIGEST_BYTES])
                self._tail = pending[-DIGEST_BYTES:]
            else:
                self._hash.update(self._tail)
                self._hash.update(memoryview(blob)[:-DIGEST_BYTES])
                self._tail = blob[-DIGEST_BYTES:]
            yield blob
        if self.size <= DIGEST_BYTES:
            raise Failure(STREAM_CUT, f"The snapshot ended after only {self.size} bytes")
        if self._tail != self._hash.digest():
            raise Failure(CHECKSUM_MISMATCH, f"The snapshot's checksum does not match its {self.size} bytes")
        self._hash.update(self._tail)
        self.sha256 = self._hash.digest().hex()


def read_revision(read: ReadRange) -> int:
    """Return the revision of the database. Raises Failure if the file is not an etcd database."""
    with translate_format_errors():
        return BoltReader(read).revision()


@contextmanager
def translate_format_errors() -> Iterator[None]:
    """Convert the errors of a BoltReader to Failure."""
    try:
        yield
    except (struct.error, IndexError, ValueError) as error:
        raise Failure(NOT_AN_ETCD_SNAPSHOT, f"The file is not an etcd database: {error}") from None


class BoltReader:
    """Reads the buckets of an etcd database, which are never nested."""

    def __init__(self, read: ReadRange) -> None:
        self._read = read
        self.page_bytes, self._root, self.pages = self._newest_meta()

    def bucket_names(self) -> list[bytes]:
        """Return the names of all buckets, in order."""
        return [name for name, _ in self._elements(self._root)]

    def bucket_headers(self) -> dict[bytes, bytes]:
        """Return each bucket as it is stored: its root page and sequence, followed by the contents of a small one."""
        return dict(self._elements(self._root))

    def items(self, bucket: bytes, containing: Collection[bytes] = (b"",)) -> Iterator[Element]:
        """Yield the keys and values of a bucket in order, with one leaf in memory at a time.

        A leaf that is `containing` none of these strings is skipped, which is much faster than decoding it.
        """
        for leaf in self._leaves(self._bucket(bucket)):
            if any(map(leaf.__contains__, containing)):
                yield from leaf_elements(leaf)

    def revision(self) -> int:
        """Return the revision at which etcd would start."""
        last = self._last_key(self._bucket(b"key"))
        compacted = [
            int.from_bytes(value[:8], "big") for name, value in self.items(b"meta") if name in COMPACT_REVISION_KEYS
        ]
        return max([int.from_bytes(last[:8], "big"), 1, *compacted])

    def _newest_meta(self) -> tuple[int, int, int]:
        """Return the page size, the root page and the number of pages in use."""
        head = self._read(0, _HEAD_BYTES)
        first = META.unpack_from(head, PAGE.size)
        if first[0] != BBOLT_MAGIC:
            raise ValueError("it has no bbolt header")
        page_bytes = first[2]
        if not 512 <= page_bytes <= _MAX_PAGE_BYTES:
            raise ValueError(f"its page size of {page_bytes} bytes is invalid")
        second = META.unpack_from(self._read(page_bytes, PAGE.size + META.size), PAGE.size)
        newest = max((m for m in (first, second) if m[0] == BBOLT_MAGIC), key=lambda m: m[-1])
        return page_bytes, newest[4], newest[7]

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
        page = self._read(at * self.page_bytes, self.page_bytes)
        overflow = PAGE.unpack_from(page)[3]
        if overflow > _MAX_OVERFLOW_PAGES:
            raise ValueError(f"page {at} is too large")
        return page if not overflow else page + self._read((at + 1) * self.page_bytes, overflow * self.page_bytes)

    def _elements(self, at: bytes | int) -> Iterator[Element]:
        return chain.from_iterable(map(leaf_elements, self._leaves(at)))

    def _leaves(self, at: bytes | int, depth: int = 0) -> Iterator[bytes]:
        page = self._page(at)
        _, flags, count, _ = PAGE.unpack_from(page)
        if flags & BRANCH and depth < _MAX_DEPTH:
            for index in range(count):
                yield from self._leaves(_child(page, index), depth + 1)
        elif flags & LEAF:
            yield page
        else:
            raise ValueError(f"page {at!r} is neither branch nor leaf")

    def _last_key(self, at: bytes | int) -> bytes:
        for _ in range(_MAX_DEPTH):
            page = self._page_head(at)
            _, flags, count, _ = PAGE.unpack_from(page)
            if flags & LEAF:
                return _leaf_key(page, count - 1) if count else bytes(8)
            if not flags & BRANCH or not count:
                raise ValueError("a page is neither branch nor leaf")
            at = _child(page, count - 1)
        raise ValueError("its tree is too deep")

    def _page_head(self, at: bytes | int) -> bytes:
        """Read enough of a page to include all its keys, without fetching a large last value."""
        if isinstance(at, bytes):
            return at
        page = self._read(at * self.page_bytes, self.page_bytes)
        _, flags, count, overflow = PAGE.unpack_from(page)
        if not overflow or not count:
            return page
        # A leaf interleaves keys and values; the last element gives the position of the last key.
        element = PAGE.size + (count - 1) * 16
        if element + 16 > len(page):
            return self._page(at)
        if flags & BRANCH:
            position, size, _ = BRANCH_ELEMENT.unpack_from(page, element)
        else:
            _, position, size, _ = LEAF_ELEMENT.unpack_from(page, element)
        end = element + position + size
        if end <= len(page):
            return page
        return page + self._read(at * self.page_bytes + len(page), end - len(page))


def _child(page: bytes, index: int) -> int:
    return int(BRANCH_ELEMENT.unpack_from(page, PAGE.size + index * BRANCH_ELEMENT.size)[2])


def leaf_elements(page: bytes) -> Iterator[Element]:
    """Yield the keys and values of a leaf."""
    return (_leaf(page, index) for index in range(PAGE.unpack_from(page)[2]))


def _leaf(page: bytes, index: int) -> Element:
    at = PAGE.size + index * LEAF_ELEMENT.size
    _, position, key_bytes, value_bytes = LEAF_ELEMENT.unpack_from(page, at)
    start = at + position
    return page[start : start + key_bytes], page[start + key_bytes : start + key_bytes + value_bytes]


def _leaf_key(page: bytes, index: int) -> bytes:
    key = _leaf(page, index)[0]
    if len(key) < 8:
        raise ValueError("its last key is not a revision")
    return key
