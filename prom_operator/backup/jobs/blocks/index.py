"""The index of an incremental snapshot. It is never encrypted, so that any schedule can tell which files are in use."""

from __future__ import annotations

import hashlib
from typing import Annotated, Literal

import msgspec
from msgspec import Meta, Struct

from common.sdk import Failure
from common.sdk.jobs import IndexDigest, Manifest
from common.sdk.storage import CHECKSUM_MISMATCH, Storage
from prom_operator.backup.jobs.tsdb import BLOCK_FILE, LOG_FILE

INDEX_SUFFIX = ".blocks"


class BlockFile(Struct, frozen=True, rename="camel", kw_only=True):
    """One file of a block or a log."""

    path: Annotated[str, Meta(pattern=rf"\A(?:{BLOCK_FILE.pattern}|{LOG_FILE.pattern})\Z")]
    """Relative to the TSDB directory."""
    size: Annotated[int, Meta(ge=0)]
    sha256: str
    key_id: str
    """Identifies the keys that it is encrypted with."""

    @property
    def name(self) -> str:
        """The name of its objects, without their generation."""
        return f"{flat_path(self.path)}.{self.sha256}.{self.key_id}"


class Block(Struct, frozen=True, rename="camel", kw_only=True):
    """One block. Times are in milliseconds since the epoch."""

    ulid: str
    min_time: int
    max_time: int
    files: tuple[BlockFile, ...]


class BlockIndex(Struct, frozen=True, kw_only=True):
    """The contents of a snapshot."""

    version: Literal[1, 2]
    """Version 2 adds the logs."""
    blocks: tuple[Block, ...]
    logs: tuple[BlockFile, ...] = ()

    @property
    def files(self) -> list[BlockFile]:
        """The files of all blocks and logs."""
        return [*(file for block in self.blocks for file in block.files), *self.logs]


# Built at import, because two threads must not analyze a type at once.
_DECODER = msgspec.json.Decoder(BlockIndex)


def is_incremental(key: str) -> bool:
    """Whether the key of a snapshot is that of an index."""
    return key.endswith(INDEX_SUFFIX)


def flat_path(path: str) -> str:
    """Return a file's path without slashes. Folders would stay behind on a volume."""
    return path.replace("/", "-")


def digest_of(body: bytes) -> IndexDigest:
    """Return what the manifest records of an index."""
    return IndexDigest(size=len(body), sha256=hashlib.sha256(body).hexdigest())


def decode_index(key: str, body: bytes) -> BlockIndex:
    """Decode the index that is stored under a key. Raises Failure."""
    try:
        return _DECODER.decode(body)
    except msgspec.MsgspecError, UnicodeDecodeError:
        raise Failure(CHECKSUM_MISMATCH, f"{key} is damaged, or was written by a later release") from None


def read_index_body(bucket: Storage, manifest: Manifest) -> bytes:
    """Return a snapshot's index as it is stored. Raises Failure unless it is intact."""
    body = bucket.read(manifest.key)
    if digest_of(body) != manifest.index:
        raise Failure(CHECKSUM_MISMATCH, f"{manifest.key} does not match the checksum in its manifest")
    return body


def read_index(bucket: Storage, manifest: Manifest) -> BlockIndex:
    """Return a snapshot's index. Raises Failure unless it is intact."""
    return decode_index(manifest.key, read_index_body(bucket, manifest))
