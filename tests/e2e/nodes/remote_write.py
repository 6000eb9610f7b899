"""A client of Prometheus' remote write receiver, which acknowledges a sample once it is in the write-ahead log."""

from __future__ import annotations

import struct
import time
from collections.abc import Callable

import aiohttp

from tests.chaos.writer import Writer

HEADERS = {"Content-Type": "application/x-protobuf", "Content-Encoding": "snappy"}


class RemoteWriter(Writer):
    """Writes each item as one sample of a series, to whichever replica the Service picks."""

    period = 0.05

    def __init__(self, url: str, metric: str, read: Callable[[], set[int]]) -> None:
        super().__init__()
        self._url = url
        self._metric = metric
        self._read = read

    async def open(self) -> None:
        """Every request opens its own connection, so that all replicas receive samples."""

    async def write(self, number: int) -> None:
        body = request_body(number, self._metric)
        async with aiohttp.request("POST", self._url, data=body, headers=HEADERS, raise_for_status=True):
            pass

    async def reconnect(self) -> None:
        """No connection is kept."""

    async def stored(self) -> set[int]:
        return self._read()

    async def close(self) -> None:
        """No connection is kept."""


def request_body(value: float, *metrics: str) -> bytes:
    """A request with one sample of the current time for each metric."""
    return _snappy(b"".join(_write_request(metric, value, time.time_ns() // 1_000_000) for metric in metrics))


def _write_request(metric: str, value: float, timestamp_ms: int) -> bytes:
    """A prometheus.WriteRequest message with one sample."""
    label = _field(1, b"__name__") + _field(2, metric.encode())
    sample = b"\x09" + struct.pack("<d", value) + b"\x10" + _varint(timestamp_ms)
    return _field(1, _field(1, label) + _field(2, sample))


def _field(number: int, content: bytes) -> bytes:
    return _varint(number << 3 | 2) + _varint(len(content)) + content


def _varint(value: int) -> bytes:
    return bytes([value]) if value < 0x80 else bytes([value & 0x7F | 0x80]) + _varint(value >> 7)


def _snappy(content: bytes) -> bytes:
    """A snappy block of uncompressed literals, each of up to 256 bytes."""
    literals = (content[start : start + 256] for start in range(0, len(content), 256))
    return _varint(len(content)) + b"".join(bytes([60 << 2, len(literal) - 1]) + literal for literal in literals)
