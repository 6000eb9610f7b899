"""The files of one generation of a repository, and their checksums.

Every file but the root's index ends with a Lucene footer, whose last eight bytes are a CRC-32 of all others. Sources:
Elasticsearch, ChecksumBlobStoreFormat and BlobStoreIndexShardSnapshot; Lucene, CodecUtil.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterable, Iterator
from itertools import chain

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.snapshot.failure import OBJECT_MISSING
from common.snapshot.report import Check
from common.snapshot.storage import Storage, StoredObject
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED

REPOSITORY_CHANGED = "RepositoryChanged"
MAX_REPORTED_FILES = 100
_BLOB = re.compile(r"(snap|meta)-[^/]+\.dat|indices/[^/]+/(\d+/)?((snap|meta)-[^/]+\.dat|index-[^/]+|__[^/]+)")
_PART = re.compile(r"(.*?)(?:\.part(\d+))?")
_DATA_FILE = re.compile(rb"\xfa(?:[\x40-\x7f]|\x83name)\x57(__[A-Za-z0-9_-]{22})")
"""A file in a shard's snapshot, in SMILE: the start of an object, the key `name`, and a string of 24 characters.

The string's type byte is also the letter `W`, which can occur in a random name. The object's start byte cannot.
"""
_DEFLATED = b"DFL\0"


class _Snapshot(Struct):
    uuid: str


class _Index(Struct):
    id: str
    shard_path_type: int = 0
    """OpenSearch can store the shards outside the base path."""


class _Contents(Struct):
    snapshots: list[_Snapshot] = []
    indices: dict[str, _Index] = {}


def newest_generation(storage: Storage, path: str) -> int:
    """Return the highest N of a repository's `index-N` files, or -1."""
    start = f"{path}/index-".lstrip("/")
    numbers = (stored.key.removeprefix(start) for stored in storage.scan(start, recursive=False))
    return max((int(number) for number in numbers if number.isdecimal()), default=-1)


class RepositoryFiles:
    """The current generation of a repository, listed once at construction. Raises Failure."""

    def __init__(self, storage: Storage, path: str) -> None:
        self._storage, self._path, self.folder = storage, path, f"{path}/".lstrip("/")
        self._indices = f"{self.folder}indices/"
        self.generation = newest_generation(storage, path)
        self.index_key = f"{self.folder}index-{self.generation}"
        self.index = storage.read(self.index_key)
        self._contents = msgspec.json.decode(self.index, type=_Contents)
        if any(index.shard_path_type for index in self._contents.indices.values()):
            problem = f"The repository in {storage.name}/{path} keeps its shards under hashed paths elsewhere"
            raise Failure(DESTINATION_UNSUPPORTED, f"{problem}; use a drill, or a second schedule for a second copy")
        listed = list(chain(storage.scan(self.folder, recursive=False), storage.scan(self._indices)))
        self._written = next((stored.modified for stored in listed if stored.key == self.index_key), 0.0)
        self.blobs = [stored for stored in listed if _BLOB.fullmatch(stored.key.removeprefix(self.folder))]

    def changed(self) -> Failure:
        """Return the failure for a repository that was written to meanwhile."""
        problem = f"A snapshot was taken or deleted in {self._storage.name}/{self._path} meanwhile"
        return Failure(REPOSITORY_CHANGED, f"{problem}; run the command again, or suspend the schedule first")

    def require_unchanged(self) -> None:
        """Raise Failure if there is a newer generation."""
        if newest_generation(self._storage, self._path) != self.generation:
            raise self.changed()

    def check(self) -> Iterator[Check]:
        """Yield a check for each damaged or missing file, or else one for the repository."""
        files: dict[str, list[StoredObject]] = {}
        for name, _, stored in sorted((*_split_part(stored.key), stored) for stored in self.blobs):
            files.setdefault(name, []).append(stored)
        uuids = {snapshot.uuid for snapshot in self._contents.snapshots}
        needed = {f"{self.folder}snap-{uuid}.dat" for uuid in uuids}
        problems = {}
        for name, parts in files.items():
            folder, _, base = name.rpartition("/")
            listing = name.startswith(self._indices) and base.removeprefix("snap-").removesuffix(".dat") in uuids
            if not self._is_intact(parts):
                problems[name] = "The file does not match its checksum"
            elif listing and base.startswith("snap-"):
                needed.update(f"{folder}/{data}" for data in _data_files(self._storage.read(name)))
        # A snapshot that is running may still be writing a file that none refers to.
        problems = {n: p for n, p in problems.items() if n in needed or files[n][-1].modified <= self._written}
        problems |= dict.fromkeys(sorted(needed - files.keys()), "The file is missing")
        problems |= dict.fromkeys(self._missing_indices(files), "The files of an index are missing")
        yield from (Check(name, "Failed", problems[name]) for name in list(problems)[:MAX_REPORTED_FILES])
        name = f"repository {self._path or '/'}"
        if not problems:
            yield Check(name, "OK", f"{len(uuids)} snapshots in {len(files)} files")
        data_files = {key: base for key in files if (base := key.rpartition("/")[2]).startswith("__")}
        if any(len(base) != 24 for base in data_files.values()):
            yield Check(name, "Skipped", "An old version wrote it, so missing data files are not detected")
        elif data_files and not problems and needed.isdisjoint(data_files):
            yield Check(name, "Skipped", "Its file lists could not be parsed, so missing data files are not detected")

    def _missing_indices(self, files: Iterable[str]) -> list[str]:
        present = {name.removeprefix(self._indices).split("/")[0] for name in files if name.startswith(self._indices)}
        return [f"{self._indices}{i.id}/" for i in self._contents.indices.values() if i.id not in present]

    def _is_intact(self, parts: Iterable[StoredObject]) -> bool:
        checksum, tail = 0, b""
        try:
            for chunk in chain.from_iterable(self._storage.stream(part.key) for part in parts):
                data = tail + chunk
                checksum, tail = zlib.crc32(data[:-8], checksum), data[-8:]
        except Failure as failed:
            if failed.reason != OBJECT_MISSING:
                raise
            return False
        return tail == checksum.to_bytes(8, "big")


def _split_part(key: str) -> tuple[str, int]:
    match = _PART.fullmatch(key)
    return (match[1], int(match[2] or 0)) if match else (key, 0)


def _data_files(shard_snapshot: bytes) -> list[str]:
    head, deflated, rest = shard_snapshot.partition(_DEFLATED)
    compressed = bool(deflated) and len(head) < 64
    body = zlib.decompressobj(-zlib.MAX_WBITS).decompress(rest) if compressed else shard_snapshot
    return [name.decode() for name in _DATA_FILE.findall(body)]
