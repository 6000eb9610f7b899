"""etcd clients that write at a fixed rate, or as fast as they can."""

from __future__ import annotations

import os
import random
import threading
import time
from typing import Any, NamedTuple

import grpc
from aetcd import rpc

KEYS = 10_000
VALUE_BYTES = 1024
CONCURRENT_WRITES = 32


class Acknowledged(NamedTuple):
    revision: int
    time: float


class Writers:
    """Overwrites random keys with incompressible values during a `with` block. Leaving it awaits the open writes."""

    def __init__(self, url: str, per_second: float | None = None, value_bytes: int = VALUE_BYTES) -> None:
        self._value_bytes = value_bytes
        self.acknowledged: list[Acknowledged] = []
        self._channel = grpc.insecure_channel(url.removeprefix("http://"))
        self._interval = 1 / per_second if per_second else 0.0
        self._slots = threading.Semaphore(CONCURRENT_WRITES)
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._write)

    def __enter__(self) -> Writers:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.join()
        for _ in range(CONCURRENT_WRITES):
            self._slots.acquire()
        self._channel.close()
        self.acknowledged.sort()

    @property
    def seconds(self) -> float:
        """The time from the first acknowledged write to the last."""
        return self.acknowledged[-1].time - self.acknowledged[0].time

    @property
    def per_second(self) -> float:
        return len(self.acknowledged) / self.seconds

    def _write(self) -> None:
        put = rpc.KVStub(self._channel).Put
        due = time.monotonic()
        while not self._stopped.wait(max(0.0, due - time.monotonic())):
            due += self._interval
            self._slots.acquire()
            request = rpc.PutRequest(key=b"load/%d" % random.randrange(KEYS), value=os.urandom(self._value_bytes))
            put.future(request, timeout=10).add_done_callback(self._record)

    def _record(self, call: Any) -> None:
        if call.exception() is None:
            self.acknowledged.append(Acknowledged(call.result().header.revision, time.monotonic()))
        self._slots.release()
