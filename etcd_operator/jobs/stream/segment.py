"""The encoding of a segment: a sequence of compressed, checksummed blocks of revisions.

Segments can be concatenated, so the result may repeat revisions.
"""

from __future__ import annotations

import hashlib
import struct
import zlib
from collections.abc import Iterable, Iterator, Sequence

import msgspec
from msgspec import Struct

MAGIC = b"TRIADSEG"
FORMAT_VERSION = 1
COMPRESSION_LEVEL = 1  # higher levels cost several times the CPU for a few percent
SAMPLE_BYTES = 8 << 10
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
    """The events continue in the next block. `decode_segment` joins the parts."""


_DECODER = msgspec.msgpack.Decoder(list[Revision])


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
        if len(rest) < _HEADER.size:
            raise CorruptSegment("is truncated")
        magic, version, length, checksum = _HEADER.unpack_from(rest)
        if magic != MAGIC:
            raise CorruptSegment("is not a segment")
        if version != FORMAT_VERSION:
            raise CorruptSegment(f"has format version {version}, which needs a newer release of triad")
        body, rest = rest[_HEADER.size : _HEADER.size + length], rest[_HEADER.size + length :]
        if len(body) != length or hashlib.sha256(body).digest() != checksum:
            raise CorruptSegment("does not match its checksum")
        bodies.append(body)
    return bodies


def decode_parts(segment: bytes) -> Iterator[Revision]:
    """Yield the revisions as stored, so that a large one is never in memory as a whole. Raises CorruptSegment."""
    for body in verified_blocks(segment):
        try:
            revisions = _DECODER.decode(zlib.decompress(body))
        except (zlib.error, msgspec.MsgspecError) as error:
            raise CorruptSegment(f"cannot be decoded: {error}") from None
        yield from revisions


def decode_segment(segment: bytes) -> Iterator[Revision]:
    """Yield whole revisions. Raises CorruptSegment, for a wrong checksum before it yields any."""
    begun: Revision | None = None
    for revision in decode_parts(segment):
        if begun is not None:
            if revision.number != begun.number:
                break
            begun.events += revision.events
            revision.events = begun.events
        begun = revision if revision.partial else None
        if begun is None:
            yield revision
    if begun is not None:
        raise CorruptSegment(f"has only a part of revision {begun.number}")
