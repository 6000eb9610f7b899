"""Uploads a stream in parts. A part stays in memory until it is stored, so a cut connection repeats only that part."""

from __future__ import annotations

import base64
import hashlib
import threading
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import CancelledError, Future, wait
from contextlib import suppress
from functools import partial
from io import BytesIO
from itertools import cycle
from typing import Protocol

from msgspec import Struct

from common.storage.failure import Failure, Unavailable
from common.storage.runtime.termination import defer_sigterm
from common.storage.transfer.retry import guarded_result, while_waiting
from common.storage.transfer.storage import PART_BYTES

CLEANUP_SECONDS = 10.0
"""How long a failed upload waits for its parts, and then for its abort. Both fit in a pod's grace period."""


class MultipartStorage(Protocol):
    """The requests of a multipart upload. Each has its own retries."""

    def begin(self, key: str) -> str:
        """Start an upload and return its ID. The object appears only on completion."""

    def put_part(self, key: str, upload: str, number: int, body: BytesIO, md5: str) -> dict[str, object]:
        """Upload one part, which the server checks against its MD5. Return its entry for `complete`."""

    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Complete an upload atomically."""

    def abort(self, key: str, upload: str) -> None:
        """Discard an upload's parts."""

    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return up to `length` bytes of an object from offset `first`."""


class _Part(Struct, frozen=True):
    entry: dict[str, object]
    size: int
    md5: str


def content_md5(body: bytes) -> str:
    """Return the value of the Content-MD5 header."""
    return base64.b64encode(hashlib.md5(body, usedforsecurity=False).digest()).decode()


def upload(
    bucket: MultipartStorage, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES, parallel: int = 1
) -> int:
    """Upload a stream and return its size in bytes.

    The next part is read while `parallel` are sent. Any error or signal aborts the upload.
    """
    upload_id: str | None = None
    parts: list[_Part] = []
    in_flight: deque[Future[_Part]] = deque()
    cancelled = threading.Event()
    try:
        with defer_sigterm():  # the upload exists before its ID arrives, and cannot be aborted without it
            upload_id = bucket.begin(key)
        for number, body in enumerate(_split_parts(chunks, part_bytes, parallel + 1), 1):
            if len(in_flight) == parallel:
                parts.append(guarded_result(in_flight[0]))
                in_flight.popleft()
            with defer_sigterm():  # the abort must know of every part that is being sent
                in_flight.append(_in_thread(partial(_send_part, bucket, key, upload_id, number, body, cancelled)))
        parts += map(guarded_result, in_flight)
        _complete(bucket, key, upload_id, parts)
    except BaseException:
        with defer_sigterm():
            cancelled.set()
            wait(in_flight, CLEANUP_SECONDS)  # S3 may keep a part that arrives during the abort
            if upload_id is not None:  # if the abort fails, a later run finds the upload by its age
                wait([_in_thread(partial(bucket.abort, key, upload_id))], CLEANUP_SECONDS)
        raise
    return sum(part.size for part in parts)


def _split_parts(chunks: Iterable[bytes], part_bytes: int, buffer_count: int) -> Iterator[BytesIO]:
    """Fill some buffers in turn, and yield at least one. A buffer is reused only after its part was sent.

    boto3 reads a BytesIO in place, but copies a bytearray.
    """
    buffers = cycle([BytesIO() for _ in range(buffer_count)])
    buffer = next(buffers)
    is_first = True
    for chunk in chunks:
        rest = memoryview(chunk)
        while rest:
            rest = rest[buffer.write(rest[: part_bytes - buffer.tell()]) :]
            if buffer.tell() == part_bytes:
                yield buffer
                is_first = False
                buffer = next(buffers)
                buffer.seek(0)
    if buffer.truncate() or is_first:
        yield buffer


def _send_part(
    bucket: MultipartStorage, key: str, upload_id: str, number: int, body: BytesIO, cancelled: threading.Event
) -> _Part:
    def stop_if_cancelled() -> None:
        if cancelled.is_set():
            raise CancelledError

    size = body.tell()
    md5 = content_md5(body.getvalue())
    with while_waiting(stop_if_cancelled):
        return _Part(bucket.put_part(key, upload_id, number, body, md5), size, md5)


def _complete(bucket: MultipartStorage, key: str, upload_id: str, parts: Sequence[_Part]) -> None:
    """If the answer to a completion was lost, the server refuses its repetition although the object is stored."""
    try:
        bucket.complete(key, upload_id, [part.entry for part in parts])
    except Unavailable:
        raise
    except Failure:
        with suppress(Failure):
            if _consists_of(bucket, key, parts):
                return
        raise


def _consists_of(bucket: MultipartStorage, key: str, parts: Sequence[_Part]) -> bool:
    """Compare the contents, because the key may have had an object of the same size, and not every ETag is a digest."""
    if bucket.size(key) != sum(part.size for part in parts):
        return False
    part_bytes = parts[0].size
    return all(content_md5(bucket.read(key, n * part_bytes, part.size)) == part.md5 for n, part in enumerate(parts))


def _in_thread[V](call: Callable[[], V]) -> Future[V]:
    """Unlike an executor's thread, this one does not delay the process's exit while a server is silent."""
    future: Future[V] = Future()

    def run() -> None:
        try:
            future.set_result(call())
        except BaseException as error:
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future
