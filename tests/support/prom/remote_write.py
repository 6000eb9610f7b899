"""Sends samples with given times to Prometheus's remote write receiver."""

import struct
from urllib.request import Request, urlopen

import cramjam

HEADERS = {"Content-Type": "application/x-protobuf", "Content-Encoding": "snappy"}


def send(url, samples):
    """Send (metric, seconds, value) triples in one request."""
    message = b"".join(_series(*sample) for sample in samples)
    urlopen(Request(f"{url}/api/v1/write", bytes(cramjam.snappy.compress_raw(message)), HEADERS), timeout=30).close()


def _series(metric, seconds, value):
    label = _field(1, b"__name__") + _field(2, metric.encode())
    sample = b"\x09" + struct.pack("<d", value) + b"\x10" + _varint(round(seconds * 1000))
    return _field(1, _field(1, label) + _field(2, sample))


def _field(number, content):
    return _varint(number << 3 | 2) + _varint(len(content)) + content


def _varint(value):
    return bytes([value]) if value < 0x80 else bytes([value & 0x7F | 0x80]) + _varint(value >> 7)
