"""Relates the streamer's memory limit to the size of etcd's messages.

etcd splits a watch response only at its request limit, so a message can have that size even if all values are small.
"""

from __future__ import annotations

import math

MEMORY_LIMIT_VARIABLE = "TRIAD_MEMORY_LIMIT_BYTES"
MIN_LIMIT_MIB = 256
BASE_BYTES = 96 << 20
COPIES = 12
"""Of a message, at worst: while it is received, decoded and compressed, and the previous ones are uploaded."""
_MESSAGE_OVERHEAD_BYTES = 1 << 20  # etcd adds 512 KiB to its request limit
_MIN_MESSAGE_BYTES = 4 << 20
_MAX_MESSAGE_BYTES = 2**31 - 1  # of gRPC


def memory_limit_mib(max_request_bytes: int) -> int:
    """Return the memory limit that a streamer needs for a cluster with this request limit."""
    return max(MIN_LIMIT_MIB, math.ceil((BASE_BYTES + COPIES * (max_request_bytes + _MESSAGE_OVERHEAD_BYTES)) / 2**20))


def max_message_bytes(memory_limit: str) -> int:
    """Return the largest message that the streamer accepts, given the value of MEMORY_LIMIT_VARIABLE."""
    if not memory_limit.isdecimal():
        return _MAX_MESSAGE_BYTES
    return min(_MAX_MESSAGE_BYTES, max(_MIN_MESSAGE_BYTES, (int(memory_limit) - BASE_BYTES) // COPIES))
