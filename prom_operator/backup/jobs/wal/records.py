"""Decodes the records of a write-ahead log, as far as backups need them. Source: Prometheus, tsdb/record/record.go."""

from __future__ import annotations

import re
import struct
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

SERIES = 1
FLOATS = 2
TOMBSTONES = 3
MMAP_MARKERS = 5
_WITH_BASE = frozenset({FLOATS, 7, 8, 9, 10})
"""Floats and the four kinds of native histograms. They start with `_BASE`, to which their samples are relative."""
_WITH_START_TIMES = frozenset({11, 12, 13})
"""The samples of the feature `st-storage`. They start with the series and the time of the first, as varints."""
SAMPLES = _WITH_BASE | _WITH_START_TIMES

_BASE = struct.Struct(">BQq")
_REF = struct.Struct(">Q")
_VARINT = rb"[\x80-\xff]*+."
# A loop in Python would take an hour for the samples of a large server.
_FLOAT = re.compile(rb"(%b)(%b)(.{8})" % (_VARINT, _VARINT), re.DOTALL)
_FLOAT_TIME = re.compile(rb"%b(%b).{8}" % (_VARINT, _VARINT), re.DOTALL)
_FLOATS_OF_ONE_TIME = re.compile(rb"(?:%b\x00.{8})*+" % _VARINT, re.DOTALL)

Deletions = Mapping[int, Sequence[tuple[int, int]]]
"""The deleted times of each series, with inclusive ends."""


class Sample(NamedTuple):
    """A float sample."""

    ref: int
    """The ID of its series in this log."""
    time: int
    value: bytes
    """A big-endian float. Decoding would not preserve the NaN that marks a stale series."""

    def is_deleted(self, deletions: Deletions) -> bool:
        """Whether a tombstone covers it."""
        return any(first <= self.time <= last for first, last in deletions.get(self.ref, ()))


def sample_times(record: bytes) -> Collection[int]:
    """Return the times of a record's floats, or the time of its first sample of another kind."""
    if record[0] not in SAMPLES or len(record) == 1:
        return ()
    if record[0] in _WITH_START_TIMES:
        _, position = _read_varint(record, 1)
        return (_read_varint(record, position)[0],)
    _, _, base = _BASE.unpack_from(record)
    if record[0] != FLOATS or _FLOATS_OF_ONE_TIME.fullmatch(record, _BASE.size):
        return (base,)
    return [base + _read_varint(delta)[0] for delta in set(_FLOAT_TIME.findall(record, _BASE.size))]


def floats(record: bytes) -> Iterator[Sample]:
    """Yield the samples of a record if it is of the type FLOATS."""
    if record[0] == FLOATS and len(record) > 1:
        _, ref, time = _BASE.unpack_from(record)
        for match in _FLOAT.finditer(record, _BASE.size):
            yield Sample(ref + _read_varint(match[1])[0], time + _read_varint(match[2])[0], match[3])


def encode_floats(samples: Sequence[Sample]) -> bytes:
    """Return a record of the type FLOATS."""
    if not samples:
        return bytes([FLOATS])
    first = samples[0]
    rows = (_varint(one.ref - first.ref) + _varint(one.time - first.time) + one.value for one in samples)
    return _BASE.pack(FLOATS, first.ref, first.time) + b"".join(rows)


def encode_series(ref: int, name: str) -> bytes:
    """Return a record that declares a series with only a name, which is ASCII and shorter than 128 characters."""
    labels = b"".join(bytes([len(text)]) + text.encode() for text in ("__name__", name))
    return bytes([SERIES]) + _REF.pack(ref) + b"\x01" + labels


def series(record: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the ID and the encoded labels of each series that a record declares."""
    position = 1
    while record[0] == SERIES and position < len(record):
        (ref,) = _REF.unpack_from(record, position)
        start = position + _REF.size
        count, position = _read_uvarint(record, start)
        for _ in range(2 * count):
            length, position = _read_uvarint(record, position)
            position += length
        yield ref, record[start:position]


def decode_labels(encoded: bytes) -> dict[str, str]:
    """Return the labels that `series` has yielded."""
    count, position = _read_uvarint(encoded)
    strings = []
    for _ in range(2 * count):
        length, start = _read_uvarint(encoded, position)
        position = start + length
        strings.append(encoded[start:position].decode(errors="replace"))
    return dict(zip(strings[::2], strings[1::2], strict=True))


def read_deletions(records: Iterable[bytes]) -> Deletions:
    """Return what the tombstones among these records delete."""
    deletions: dict[int, list[tuple[int, int]]] = {}
    for record in records:
        position = 1
        while record[0] == TOMBSTONES and position < len(record):
            (ref,) = _REF.unpack_from(record, position)
            first, position = _read_varint(record, position + _REF.size)
            last, position = _read_varint(record, position)
            if (first, last) != (-(2**63), 2**63 - 1):  # which only says that a stale series has left the memory
                deletions.setdefault(ref, []).append((first, last))
    return deletions


def with_shifted_refs(record: bytes, offset: int) -> bytes:
    """Add an offset to all series IDs in a record of series or samples that is not empty."""
    if record[0] == SERIES:
        return record[:1] + b"".join(_REF.pack(ref + offset) + labels for ref, labels in series(record))
    if record[0] in _WITH_START_TIMES:
        ref, position = _read_varint(record, 1)
        return record[:1] + _varint(ref + offset) + record[position:]
    kind, ref, time = _BASE.unpack_from(record)
    return _BASE.pack(kind, ref + offset, time) + record[_BASE.size :]


def _read_uvarint(data: bytes, position: int = 0) -> tuple[int, int]:
    """Return the number, and the position after it."""
    number = 0
    shift = 0
    while data[position] & 0x80:
        number |= (data[position] & 0x7F) << shift
        shift += 7
        position += 1
    return number | data[position] << shift, position + 1


def _read_varint(data: bytes, position: int = 0) -> tuple[int, int]:
    zigzag, position = _read_uvarint(data, position)
    return (zigzag >> 1) ^ -(zigzag & 1), position


def _varint(number: int) -> bytes:
    zigzag = (number << 1) ^ (number >> 63)
    encoded = bytearray()
    while zigzag >= 0x80:
        encoded.append(zigzag & 0x7F | 0x80)
        zigzag >>= 7
    return bytes([*encoded, zigzag])
