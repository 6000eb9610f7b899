"""The encoding of a segment: a sequence of compressed, checksummed blocks of revisions.

Segments can be concatenated, so the result may repeat revisions.
"""

from __future__ import annotations

import hashlib
import struct
import zlib
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress

import msgspec
from msgspec import Struct

MAGIC = b"TRIADSEG"
FORMAT_VERSION = 1
COMPRESSION_LEVEL = 1  # higher levels cost several times the CPU for a few percent
SAMPLE_BYTES = 8 << 10
PIECE_BYTES = 64 << 10
"""How much is decompressed at once."""
_HEADER = struct.Struct(">8sHI32s")  # magic, version, length of the body, SHA-256 of the body


class CorruptSegment(ValueError):
    """A segment cannot be decoded. The text completes a sentence that starts with the segment's key."""


class Event(Struct, array_like=True, gc=False):
    """One change to one key."""

    kv: bytes
    """The mvccpb.KeyValue as etcd stores it. That of a deletion has only the key."""
    deleted: bool = False
    lease: int = 0
    lease_ttl: int = 0
    """The lease's granted TTL in seconds; 0 if the lease had ended before the streamer could ask."""


class Revision(Struct, array_like=True, gc=False):
    """One transaction. It was committed between `not_before` and `observed`, in milliseconds since the epoch."""

    number: int
    events: list[Event]
    """In sub-revision order."""
    digest: int
    """Identifies the timeline's history up to and including this revision; see `next_digest`."""
    observed: int
    not_before: int = 0
    """0 if unknown, as for a revision that was written while no streamer ran."""
    partial: bool = False
    """The events continue in the next block."""


class _EventView(Event):
    kv: memoryview  # type: ignore[assignment]


class _RevisionView(Revision):
    events: list[_EventView]  # type: ignore[assignment]


_DECODER = msgspec.msgpack.Decoder(list[Revision])
_VIEW_DECODER = msgspec.msgpack.Decoder(list[_RevisionView])


def next_digest(digest: int, events: Iterable[Event]) -> int:
    """Return the digest of a history after more events. A timeline starts with 0."""
    for event in events:
        digest = zlib.crc32(event.kv, digest)
    return digest


def encode_block(revisions: Sequence[Revision]) -> bytes:
    """Encode revisions as one block, which is a segment unless its last revision is partial."""
    packed = msgspec.msgpack.encode(revisions)
    body = zlib.compress(packed, COMPRESSION_LEVEL if _is_compressible(packed) else 0)
    return _HEADER.pack(MAGIC, FORMAT_VERSION, len(body), hashlib.sha256(body).digest()) + body


def _is_compressible(data: bytes) -> bool:
    """Try a sample of a large block, because zlib is slowest on encrypted values and gains nothing."""
    sample = memoryview(data)[len(data) // 2 :][:SAMPLE_BYTES] if len(data) > 8 * SAMPLE_BYTES else b""
    return not sample or len(zlib.compress(sample, COMPRESSION_LEVEL)) < 0.95 * len(sample)


def verified_blocks(segment: bytes) -> list[memoryview]:
    """Return the compressed body of each block. Raises CorruptSegment."""
    bodies: list[memoryview] = []
    rest = memoryview(segment)
    while rest or not bodies:
        length, checksum = _parse_header(bytes(rest[: _HEADER.size]))
        body = rest[_HEADER.size : _HEADER.size + length]
        rest = rest[_HEADER.size + length :]
        if len(body) != length or hashlib.sha256(body).digest() != checksum:
            raise CorruptSegment("does not match its checksum")
        bodies.append(body)
    return bodies


def decode_parts(segment: bytes) -> Iterator[Revision]:
    """Yield the revisions as stored. Raises CorruptSegment, for a wrong checksum before it yields any."""
    verified_blocks(segment)
    yield from decode_chunks([segment])


def decode_chunks(chunks: Iterable[bytes], *, views: bool = False) -> Iterator[Revision]:
    """Yield the revisions as stored, with one block in memory. Raises CorruptSegment at the first corrupt block.

    With `views`, the events point into the block, which saves a copy of a large value.
    """
    reader = _Reader(chunks)
    decoder = _VIEW_DECODER if views else _DECODER
    while True:
        try:
            yield from decoder.decode(_read_block(reader))
        except msgspec.MsgspecError as error:
            raise CorruptSegment(f"cannot be decoded: {error}") from None
        if reader.at_end():
            return


class _Reader:
    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._rest = memoryview(b"")

    def at_end(self) -> bool:
        self._rest = self._rest or memoryview(next(self._chunks, b""))
        return not self._rest

    def take(self, length: int) -> Iterator[memoryview]:
        """Yield the next bytes in pieces; fewer if the segment ends."""
        while length and not self.at_end():
            piece = self._rest[: min(length, PIECE_BYTES)]
            self._rest = self._rest[len(piece) :]
            length -= len(piece)
            yield piece


def _read_block(reader: _Reader) -> bytearray:
    length, checksum = _parse_header(b"".join(reader.take(_HEADER.size)))
    packed = bytearray()
    actual = hashlib.sha256()
    inflater = zlib.decompressobj()
    with suppress(zlib.error):  # reported below
        for piece in reader.take(length):
            length -= len(piece)
            actual.update(piece)
            packed += inflater.decompress(piece)
    if actual.digest() != checksum or not inflater.eof or length:
        raise CorruptSegment("does not match its checksum")
    return packed


def _parse_header(header: bytes) -> tuple[int, bytes]:
    """Return the length and checksum of a block's body."""
    if len(header) < _HEADER.size:
        raise CorruptSegment("is truncated")
    magic, version, length, checksum = _HEADER.unpack(header)
    if magic != MAGIC:
        raise CorruptSegment("is not a segment")
    if version != FORMAT_VERSION:
        raise CorruptSegment(f"has format version {version}, which needs a newer release of triad")
    return length, checksum
