"""Reads and writes the segments of a write-ahead log. Source: Prometheus, tsdb/docs/format/wal.md."""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

import cramjam
import google_crc32c

PAGE_BYTES = 32 << 10
_HEADER = struct.Struct(">BHI")
"""Precedes each fragment of a record: its kind and compression, its length, and its CRC-32C."""
_KIND_MASK = 0b111
_FULL = 1
_FIRST = 2
_MIDDLE = 3
_LAST = 4
_SNAPPY = 1 << 3
_ZSTD = 1 << 4


class Record(NamedTuple):
    """One entry of a log."""

    data: bytes
    compression: int
    stored: bytes
    """The data as it is in the segment."""


def new_record(data: bytes) -> Record:
    """Return a record for data that no log has yet."""
    return Record(data, _SNAPPY, bytes(cramjam.snappy.compress_raw(data)))


def read_records(chunks: Iterable[bytes], on_damage: Callable[[], None] = lambda: None) -> Iterator[Record]:
    """Yield the intact records of a segment, whose chunks are whole pages. The last may still be being written."""
    parts: list[bytes] = []
    for fragment in _fragments(chunks):
        if fragment is None:
            on_damage()
            parts = []
            continue
        flags, body = fragment
        kind = flags & _KIND_MASK
        if kind in (_FULL, _FIRST):
            parts = [body]
        elif parts:
            parts.append(body)
        if parts and kind in (_FULL, _LAST):
            try:
                yield _decompressed(flags & ~_KIND_MASK, b"".join(parts))
            except cramjam.DecompressionError:
                on_damage()
            parts = []


def _fragments(chunks: Iterable[bytes]) -> Iterator[tuple[int, bytes] | None]:
    """Yield None instead of the rest of a damaged page."""
    pages = (chunk[start : start + PAGE_BYTES] for chunk in chunks for start in range(0, len(chunk), PAGE_BYTES))
    for page in pages:
        position = 0
        while position + _HEADER.size <= len(page) and page[position]:
            flags, length, checksum = _HEADER.unpack_from(page, position)
            start = position + _HEADER.size
            position = start + length
            if len(page) < position <= PAGE_BYTES:
                return
            body = page[start:position]
            if google_crc32c.value(body) != checksum:
                yield None
                break
            yield flags, body
        else:
            if len(page) == PAGE_BYTES and any(page[position:]):
                yield None


def _decompressed(compression: int, stored: bytes) -> Record:
    if compression & _SNAPPY:
        return Record(bytes(cramjam.snappy.decompress_raw(stored)), compression, stored)
    if compression & _ZSTD:
        return Record(bytes(cramjam.zstd.decompress(stored)), compression, stored)
    return Record(stored, compression, stored)


def write_records(records: Iterable[Record]) -> Iterator[bytes]:
    """Yield the pages of a segment with these records."""
    page = bytearray()
    for record in records:
        written = 0
        while written < len(record.stored):
            body = record.stored[written : written + PAGE_BYTES - len(page) - _HEADER.size]
            kind = _fragment_kind(starts=written == 0, ends=written + len(body) == len(record.stored))
            page += _HEADER.pack(record.compression | kind, len(body), google_crc32c.value(body))
            page += body
            written += len(body)
            if PAGE_BYTES - len(page) <= _HEADER.size:
                yield bytes(page).ljust(PAGE_BYTES, b"\0")
                page.clear()
    if page:
        yield bytes(page).ljust(PAGE_BYTES, b"\0")


def _fragment_kind(*, starts: bool, ends: bool) -> int:
    if starts:
        return _FULL if ends else _FIRST
    return _LAST if ends else _MIDDLE
