"""Encodes a Job's result as its container's termination message, which Kubernetes limits to 4,096 bytes."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Sequence
from itertools import pairwise

import msgspec
from msgspec import Struct

from common.text import epoch, timestamp
from common.workload.manifests import decode_or_none

MAX_MESSAGE_BYTES = 4096
MAX_LISTED_SNAPSHOTS = 20
MAX_LONG_INTERVALS = 6


class BaseResult(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The fields that every Job reports."""

    reason: str = ""
    """Empty on success."""
    message: str = ""


class BaseSnapshotResult[E](BaseResult, frozen=True, kw_only=True):
    """The fields that every snapshot Job reports. `E` is the application's summary of a snapshot."""

    bucket: str = ""
    taken: E | None = None
    """None if the Job stored no snapshot."""
    deleted: int = 0
    """The number of snapshots that retention deleted."""
    warning: str = ""
    """A failure that occurred after the snapshot was stored."""
    expiry: str = ""
    """Describes a lifecycle rule of the bucket that breaks the backups."""
    newest: tuple[E, ...] = ()
    """The schedule's complete snapshots, newest first, as many as fit in the message."""
    oldest_time: str = ""
    """The time of the oldest one, if it did not fit."""
    long_intervals: tuple[tuple[int, int], ...] = ()
    """The Unix times of the neighbors among those that did not fit which are furthest apart."""


def decode_result[T](message: str, kind: type[T]) -> T | None:
    """Decode a termination message. Return None if it holds no result, as when the container was killed."""
    return decode_or_none(message, kind)


def shorten(text: str, max_bytes: int) -> str:
    """Return as much of a text as fits in `max_bytes` of JSON, where a character takes up to six bytes."""
    text = text.encode(errors="replace").decode()  # file names can contain surrogates, which JSON cannot
    lengths = range(1, min(len(text), max_bytes) + 1)
    return text[: bisect_right(lengths, max_bytes, key=lambda length: len(msgspec.json.encode(text[:length])))]


def encode_with_newest[E: BaseResult](result: E, newest: Sequence[Struct]) -> bytes:
    """Encode a snapshot Job's result with as many of the newest snapshots as fit, and a summary of the others."""
    listed = tuple(newest)
    times = [int(epoch(time)) for entry in listed if (time := getattr(entry, "time", ""))]

    def write(count: int) -> bytes:
        summary = _summarize(times[max(0, count - 1) :]) if count < len(times) else {}
        return msgspec.json.encode(msgspec.structs.replace(result, newest=listed[:count], **summary))

    message = fit_message(write, len(listed))
    return message or msgspec.json.encode(
        type(result)(reason=result.reason or "ResultTooLarge", message=result.message[:500])
    )


def _summarize(newest_first: Sequence[int]) -> dict[str, object]:
    """Only the operator knows when runs were due, so it decides which of the intervals are gaps."""
    intervals = sorted(pairwise(reversed(newest_first)), key=lambda interval: interval[0] - interval[1])
    return {"oldest_time": timestamp(newest_first[-1]), "long_intervals": tuple(intervals[:MAX_LONG_INTERVALS])}


def fit_message(write: Callable[[int], bytes], listed: int) -> bytes | None:
    """Return `write(n)` for the largest n that fits, or None if even `write(0)` is too long."""
    for count in range(min(listed, MAX_LISTED_SNAPSHOTS), -1, -1):
        message = write(count)
        if len(message) <= MAX_MESSAGE_BYTES:
            return message
    return None
