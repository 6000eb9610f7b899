"""The block files that the incremental snapshots of one shard share.

An index names a file by its contents. Its object also has a generation, so that a file can be stored again while
another run is deleting it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import chain, count
from typing import NamedTuple

from common.sdk import Failure
from common.sdk.jobs import MANIFEST_SUFFIX, snapshot_keys
from common.sdk.storage import (
    CHECKSUM_MISMATCH,
    ENCRYPTED_SUFFIX,
    OBJECT_MISSING,
    HashingStream,
    Ignoring,
    Storage,
    StoredObject,
    Unavailable,
)
from prom_operator.backup.jobs.blocks.index import INDEX_SUFFIX, BlockFile, BlockIndex, decode_index, flat_path
from prom_operator.backup.jobs.tsdb import BLOCK_NAME, WAL, WBL

BLOCKS_FOLDER = ".blocks"
DELETION_PREFIX = "deleting."
"""Starts the name of a deletion record, which has the keys that a run may be deleting, one in each line."""
DELETION_RECORD_SECONDS = 86400.0
"""How long a deletion record is in force. Its run stops deleting long before that."""
MAX_DELETION_SECONDS = 3600.0
"""For how long a run deletes files after it has found them unused."""
_OBJECT_NAME = re.compile(
    rf"(?P<path>(?:{BLOCK_NAME.pattern}|{WAL}|{WBL})-[^/]+)"
    r"\.(?P<sha256>[0-9a-f]{64})\.(?P<key_id>[0-9a-f]{16})\.\d+(\.age)?"
)
_AGE_CHUNK_BYTES = 1 << 16
_AGE_TAG_BYTES = 16
_AGE_MIN_HEADER_BYTES = 184


class StoredFile(NamedTuple):
    """One generation of a file."""

    stored: StoredObject
    path: str
    """Without slashes."""
    sha256: str
    key_id: str

    @property
    def name(self) -> str:
        """As in `BlockFile`."""
        return f"{self.path}.{self.sha256}.{self.key_id}"

    def has_size(self, size: int) -> bool:
        """Whether the object can hold a file of this size. An age header has a random length."""
        if not self.stored.key.endswith(ENCRYPTED_SUFFIX):
            return self.stored.size == size
        return self.stored.size >= _AGE_MIN_HEADER_BYTES + size + size // _AGE_CHUNK_BYTES * _AGE_TAG_BYTES


def blocks_prefix(folder: str) -> str:
    """Return the prefix of the block files in a shard's folder."""
    return f"{folder}/{BLOCKS_FOLDER}/"


def folder_of(key: str) -> str:
    """Return the folder of a snapshot."""
    return key.rpartition("/")[0]


def stored_files(bucket: Storage, folder: str) -> Iterator[StoredFile]:
    """Yield the block files in a shard's folder, and skip all other objects."""
    prefix = blocks_prefix(folder)
    for stored in bucket.scan(prefix):
        if match := _OBJECT_NAME.fullmatch(stored.key.removeprefix(prefix)):
            yield StoredFile(stored, match["path"], match["sha256"], match["key_id"])


def deletion_records(bucket: Storage, folder: str) -> list[StoredObject]:
    """Return the deletion records in a shard's folder."""
    prefix = blocks_prefix(folder) + DELETION_PREFIX
    return [record for record in bucket.scan(prefix) if re.fullmatch("[0-9a-f]{16}", record.key.removeprefix(prefix))]


def index_keys(folder: str) -> Callable[[str], bool]:
    """Return a test for the keys of the indexes in a shard's folder."""
    return snapshot_keys(folder, "[^/]*" + re.escape(INDEX_SUFFIX))


def named_files(bucket: Storage, key: str) -> set[str]:
    """Return the names in an index or a hold; none if it was deleted. Raises Failure."""
    with Ignoring(OBJECT_MISSING):
        return {file.name for file in decode_index(key, bucket.read(key)).files}
    return set()


def _orphans(bucket: Storage, folder: str, listed: Sequence[StoredObject], files: list[StoredFile]) -> list[StoredFile]:
    """Return the files that a collector which still runs may have found unused.

    An index rules that out if it has a manifest, or is older than the file or than any such collector.
    """
    bucket_time = max((stored.modified for stored in listed), default=0.0)
    keys = {stored.key for stored in listed}
    is_index = index_keys(folder)
    for stored in sorted(listed, key=lambda stored: stored.key, reverse=True):
        if not files or not is_index(stored.key):
            continue
        try:
            names = named_files(bucket, stored.key)
        except Unavailable:
            raise
        except Failure:
            continue  # at worst, its files are stored again
        is_settled = stored.key + MANIFEST_SUFFIX in keys or bucket_time - stored.modified > 2 * MAX_DELETION_SECONDS
        since = float("-inf") if is_settled else stored.modified
        files = [file for file in files if file.name not in names or file.stored.modified < since]
    return files


class BlockStore:
    """The block files in a shard's folder, listed once at construction."""

    def __init__(self, bucket: Storage, folder: str, deleting: Collection[str] = (), *, online: bool = False) -> None:
        """Ignore the keys in `deleting`, and with `online` the objects that a lifecycle rule has archived."""
        self.bucket = bucket
        self._prefix = blocks_prefix(folder)
        self._taken_keys = set(deleting)
        self._first_generation = 0
        self._by_path: dict[str, list[StoredFile]] = {}
        for file in stored_files(bucket, folder):
            self._taken_keys.add(file.stored.key)
            if file.stored.key not in deleting and not (online and file.stored.archived):
                self._by_path.setdefault(file.path, []).append(file)

    @classmethod
    def for_writing(cls, bucket: Storage, folder: str, index: BlockIndex, now: float) -> BlockStore:
        """Return the files that no run is deleting. The caller's index must already be stored: see collect.py."""
        deleting: set[str] = set()
        for record in deletion_records(bucket, folder):
            if now - record.modified < DELETION_RECORD_SECONDS:
                with Ignoring(OBJECT_MISSING):
                    deleting.update(bucket.read(record.key).decode(errors="replace").splitlines())
        store = cls(bucket, folder, deleting, online=True)
        listed = list(bucket.scan(f"{folder}/", recursive=False))
        names = {file.name for file in index.files}
        reused = [file for files in store._by_path.values() for file in files if file.name in names]
        for orphan in _orphans(bucket, folder, listed, reused):
            store._by_path[orphan.path].remove(orphan)
        # A late deletion must not hit a new object. A file becomes unused only after a later manifest, or after hours.
        commits = [stored.modified for stored in listed if stored.key.endswith(MANIFEST_SUFFIX)]
        store._first_generation = int(max(commits, default=0) + now // 3600)
        return store

    def known_sha256(self, path: str, size: int, key_id: str) -> str | None:
        """Return the digest under which a file that never changes is already stored."""
        candidates = self._by_path.get(flat_path(path), ())
        digests = {file.sha256 for file in candidates if file.key_id == key_id and file.has_size(size)}
        return digests.pop() if len(digests) == 1 else None

    def objects(self, file: BlockFile) -> list[StoredObject]:
        """Return the objects that hold a file, newest first."""
        candidates = self._by_path.get(flat_path(file.path), ())
        found = [one.stored for one in candidates if one.name == file.name and one.has_size(file.size)]
        return sorted(found, key=lambda stored: (not stored.archived, stored.modified, stored.key), reverse=True)

    def missing(self, index: BlockIndex) -> list[BlockFile]:
        """Return the files of a snapshot that are missing or truncated."""
        return [file for file in index.files if not self.objects(file)]

    def new_key(self, file: BlockFile, suffix: str) -> str:
        """Return the key for a file's next generation. Concurrent runs choose the same, so it is stored once."""
        keys = (f"{self._prefix}{file.name}.{generation}{suffix}" for generation in count(self._first_generation))
        return next(key for key in keys if key not in self._taken_keys)

    def contents(self, file: BlockFile) -> Iterator[bytes]:
        """Return a file's plaintext. Raises Failure, at the latest after the last chunk, unless it is intact."""
        for stored in self.objects(file):
            with Ignoring(OBJECT_MISSING):
                chunks = checked_file(self.bucket, stored.key, file)
                return chain([next(chunks, b"")], chunks)
        raise self.absent(file)

    def absent(self, file: BlockFile) -> Failure:
        """Return the failure for a file that has no usable object."""
        return Failure(OBJECT_MISSING, f"{file.path} is missing or truncated in {self.bucket.name}/{self._prefix}")


def checked_file(bucket: Storage, key: str, file: BlockFile) -> Iterator[bytes]:
    """Yield the plaintext of one of a file's objects, and raise Failure at the end unless it is intact."""
    hashed = HashingStream(bucket.contents(key))
    yield from hashed
    if hashed.sha256 != file.sha256:
        remedy = "delete it, so that the next run stores it again if the block still exists"
        raise Failure(CHECKSUM_MISMATCH, f"{key} does not match its checksum; {remedy}")
