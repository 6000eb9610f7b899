"""Moves the work on a stream of chunks to a second thread."""

from __future__ import annotations

import atexit
import io
import threading
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import chain, repeat
from queue import SimpleQueue
from typing import IO, Any

BATCH_BYTES = 1 << 20
_workers: dict[_Pipe, threading.Thread] = {}


def piped(run: Callable[[IO[bytes], IO[bytes]], object], chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield what `run` writes while it reads the chunks. It runs in a thread, and gets a file for each.

    The chunks are still read in the caller's thread, which is the one that receives their errors and signals.
    """
    pipe = _Pipe()

    def work() -> None:
        try:
            with io.BufferedWriter(pipe, BATCH_BYTES) as sink:
                run(io.BufferedReader(pipe, BATCH_BYTES), sink)
        except BaseException as error:
            pipe.outputs.put(error)
        else:
            pipe.outputs.put(StopIteration())

    worker = threading.Thread(target=work, daemon=True)
    worker.start()
    _workers[pipe] = worker
    try:
        for batch in chain(_batches(chunks), repeat(b"")):
            while (output := pipe.outputs.get()) is not None:
                if isinstance(output, StopIteration):
                    return
                if isinstance(output, BaseException):
                    raise output
                yield output
            pipe.inputs.put(batch)
    finally:
        _cancel(pipe)


def _cancel(pipe: _Pipe) -> None:
    if (worker := _workers.pop(pipe, None)) is not None:
        pipe.inputs.put(None)
        worker.join()


@atexit.register
def _cancel_abandoned() -> None:
    """A traceback can keep a stream open. If its thread woke in Rust code during shutdown, the process would abort."""
    for pipe in list(_workers):
        _cancel(pipe)


def read_ahead(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the chunks, and fetch the next one in a thread while the caller hashes or writes this one."""
    rest = iter(chunks)
    with ThreadPoolExecutor(1) as reader:
        pending = reader.submit(next, rest, None)
        while (chunk := pending.result()) is not None:
            pending = reader.submit(next, rest, None)
            yield chunk


class _Pipe(io.RawIOBase):
    """The files of `piped`. None as an output asks for an input, and None as an input cancels."""

    def __init__(self) -> None:
        self.inputs: SimpleQueue[bytes | None] = SimpleQueue()
        self.outputs: SimpleQueue[bytes | BaseException | None] = SimpleQueue()
        self._rest = memoryview(b"")

    def readable(self) -> bool:
        return True

    def writable(self) -> bool:
        return True

    def close(self) -> None:
        """Stay open, because the reader and the writer both close their file."""

    def readinto(self, buffer: Any, /) -> int:
        if not self._rest:
            self.outputs.put(None)
            if (batch := self.inputs.get()) is None:
                self.inputs.put(None)
                raise BrokenPipeError
            self._rest = memoryview(batch)
        size = min(len(buffer), len(self._rest))
        buffer[:size] = self._rest[:size]
        self._rest = self._rest[size:]
        return size

    def write(self, data: Any, /) -> int:
        self.outputs.put(bytes(data))
        return len(data)


def _batches(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Join small chunks, which saves thread switches, and split large ones, which limits memory."""
    batch = bytearray()
    for chunk in chunks:
        for start in range(0, len(chunk), BATCH_BYTES):
            batch += memoryview(chunk)[start : start + BATCH_BYTES]
            if len(batch) >= BATCH_BYTES:
                yield bytes(batch)
                batch.clear()
    if batch:
        yield bytes(batch)
