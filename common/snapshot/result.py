"""What a Job tells the operator: the termination message of its container, of which Kubernetes keeps 4,096 bytes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TypeVar

import msgspec
from msgspec import Struct

MAX_MESSAGE_BYTES = 4096
MAX_LISTED_SNAPSHOTS = 20
"""Snapshots in a status."""
T = TypeVar("T")


class BaseResult(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """What every program says."""

    reason: str = ""
    """Why it failed; empty where it succeeded."""
    message: str = ""


E = TypeVar("E", bound=BaseResult)


def decode_result(message: str, kind: type[T]) -> T | None:
    """The message of a container that has ended; None for one that was killed before it could say anything."""
    try:
        return msgspec.json.decode(message, type=kind)
    except msgspec.MsgspecError:
        return None


def encode_with_newest(result: E, newest: Sequence[Struct]) -> bytes:
    """The message of a snapshot's program; as many of the newest snapshots go in as fit."""
    listed = tuple(newest)
    message = fit_message(
        lambda n: msgspec.json.encode(msgspec.structs.replace(result, newest=listed[:n])), len(listed)
    )
    return message or msgspec.json.encode(
        type(result)(reason=result.reason or "ResultTooLarge", message=result.message[:500])
    )


def fit_message(write: Callable[[int], bytes], listed: int) -> bytes | None:
    """The message with as many of the listed snapshots as have room; None where it is too long without any."""
    for count in range(min(listed, MAX_LISTED_SNAPSHOTS), -1, -1):
        message = write(count)
        if len(message) <= MAX_MESSAGE_BYTES:
            return message
    return None
