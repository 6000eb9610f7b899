"""The names, checksums and references of a repository's files.

Every file but the root's index ends with a Lucene footer, whose last eight bytes are a CRC-32 of all others. Sources:
Elasticsearch, ChecksumBlobStoreFormat and BlobStoreIndexShardSnapshot; Lucene, CodecUtil.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterable, Sequence
from contextlib import suppress
from itertools import chain

from common.sdk import Failure
from common.sdk.storage import OBJECT_ARCHIVED, OBJECT_MISSING, Storage, StoredObject, transfer_slot

DAMAGED = "The file does not match its checksum"
MISSING = "The file is missing"
ARCHIVED = "The file is archived"
CHECKSUM_BYTES = 8
Files = dict[str, list[StoredObject]]
"""The parts of each file, by its name in the root or in the folder of an index, such as `0/snap-<UUID>.dat`."""
_BLOB = re.compile(r"((?:\d+/)?(?:snap|meta)-[^/]+\.dat|\d+/(?:index-|__)[^/]+?)(?:\.part(\d+))?")
_DATA_FILE = re.compile(rb"\xfa(?:[\x40-\x7f]|\x83name)\x57(__[A-Za-z0-9_-]{22})")
"""A file in a shard's snapshot, in SMILE: the start of an object, the key `name`, and a string of 24 characters.

The string's type byte is also the letter `W`, which can occur in a random name. The object's start byte cannot.
"""
_RANDOM_NAME_LENGTH = 24
_SMILE_SHORT_STRING = 0x3F  # plus the length
_DEFLATED = b"DFL\0"


def group_parts(named: Iterable[tuple[str, StoredObject]]) -> Files:
    """Return the repository's files among objects with their relative names."""
    matches = ((match, stored) for name, stored in named if (match := _BLOB.fullmatch(name)))
    files: Files = {}
    for match, stored in sorted(matches, key=lambda found: int(found[0][2] or 0)):
        files.setdefault(match[1], []).append(stored)
    return files


def is_blob(name: str) -> bool:
    """Whether a name in the root, or in the folder of an index, is that of a repository's file."""
    return _BLOB.fullmatch(name) is not None


def part_name(name: str, part: StoredObject) -> str:
    """Return the relative name of one part of a file."""
    return shard_of(name) + _base(part.key)


def shard_of(name: str) -> str:
    """Return the folder of a file's shard with its slash, or an empty string."""
    return name[: name.rfind("/") + 1]


def is_data(name: str) -> bool:
    """Whether a file has Lucene's data, which snapshots share."""
    return "/__" in name


def is_numbered(name: str) -> bool:
    """Whether an old version has named a data file with a counter, so that another file can get the name again."""
    return is_data(name) and len(_base(name)) != _RANDOM_NAME_LENGTH


def uuid_in(name: str, kind: str = "snap") -> str:
    """Return the UUID of a file named `<kind>-<UUID>.dat`, or an empty string."""
    base = _base(name)
    return base[len(kind) + 1 :].removesuffix(".dat") if base.startswith(f"{kind}-") else ""


def file_problem(storage: Storage, parts: Sequence[StoredObject]) -> str:
    """Read a file, and return what is wrong with it or an empty string. Raises Failure if the storage fails."""
    try:
        with transfer_slot(parts[0].size):
            return "" if _is_intact(chain.from_iterable(storage.stream(part.key) for part in parts)) else DAMAGED
    except Failure as failed:
        return object_problem(failed)


def object_problem(failed: Failure) -> str:
    """Describe a failure that concerns only one object, and raise any other."""
    if failed.reason not in (OBJECT_MISSING, OBJECT_ARCHIVED):
        raise failed
    return MISSING if failed.reason == OBJECT_MISSING else ARCHIVED


class ShardSnapshot:
    """The list of the data files that one snapshot needs of one shard."""

    def __init__(self, storage: Storage, name: str, files: Files) -> None:
        self.name = name
        self._shard = shard_of(name)
        self._body = b""
        try:
            with transfer_slot(files[name][0].size):
                stored = storage.read(files[name][0].key)
        except Failure as failed:
            self.problem = object_problem(failed)
        else:
            self.problem = "" if _is_intact([stored]) else DAMAGED
            self._body = b"" if self.problem else _inflate(stored)

    @property
    def required(self) -> set[str]:
        """The files that it is known to need."""
        return {self._shard + name.decode() for name in _DATA_FILE.findall(self._body)}

    def may_need(self, data_files: Iterable[str]) -> set[str]:
        """Return those of the files that it may need, which is all of its shard if its format is not known."""
        own = {name for name in data_files if name.startswith(self._shard)}
        if b"segments_" not in self._body:  # every Lucene commit has such a file
            return own
        return {name for name in own if _smile_string(_base(name)) in self._body}


def _base(name: str) -> str:
    return name.rpartition("/")[2]


def _smile_string(text: str) -> bytes:
    return chr(_SMILE_SHORT_STRING + len(text)).encode() + text.encode()


def _is_intact(chunks: Iterable[bytes]) -> bool:
    checksum = 0
    tail = b""
    for chunk in chunks:
        data = tail + chunk
        checksum = zlib.crc32(memoryview(data)[:-CHECKSUM_BYTES], checksum)
        tail = data[-CHECKSUM_BYTES:]
    return tail == checksum.to_bytes(CHECKSUM_BYTES, "big")


def _inflate(stored: bytes) -> bytes:
    """Return the SMILE in a file, or nothing. OpenSearch has other codecs, which leave only some names legible."""
    head, deflated, rest = stored.partition(_DEFLATED)
    if deflated and len(head) < 64:
        with suppress(zlib.error):
            return zlib.decompressobj(-zlib.MAX_WBITS).decompress(rest)
    return stored if stored.partition(b"snapshot\0\0\0\1")[2].startswith(b":)\n") else b""
