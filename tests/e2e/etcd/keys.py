"""Simple clients that write and read keys through the Service, without consistency checks."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from typing import Any

import grpc
from aetcd import rpc

TRIES_FOR = 60.0  # seconds


class Keys:
    """A blocking client that retries while the cluster is unavailable."""

    def __init__(self, target: str, credentials: Any = None, options: Any = ()) -> None:
        if credentials is None:
            self._channel = grpc.insecure_channel(target)
        else:
            self._channel = grpc.secure_channel(target, credentials, options=options)
        self._kv = rpc.KVStub(self._channel)

    def put(self, key: str, value: str) -> int:
        """Write a key and return the revision."""
        request = rpc.PutRequest(key=key.encode(), value=value.encode())
        return int(self._try(lambda: self._kv.Put(request, timeout=2)).header.revision)

    def get(self, key: str) -> str | None:
        found = self._try(lambda: self._kv.Range(rpc.RangeRequest(key=key.encode()), timeout=2)).kvs
        return found[0].value.decode() if found else None

    def close(self) -> None:
        self._channel.close()

    def _try(self, call: Callable[[], Any]) -> Any:
        until = time.monotonic() + TRIES_FOR
        while True:
            try:
                return call()
            except grpc.RpcError:
                if time.monotonic() > until:
                    raise
                time.sleep(0.2)


class BackgroundWriter(threading.Thread):
    """Writes continuously over one connection and records when each write was acknowledged."""

    def __init__(self, target: str) -> None:
        super().__init__(daemon=True)
        self._keys = Keys(target)
        self._over = threading.Event()
        self.acknowledged: list[float] = []
        """Monotonic timestamps."""

    def __enter__(self) -> BackgroundWriter:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._over.set()
        self.join(TRIES_FOR + 10)
        self._keys.close()

    def run(self) -> None:
        while not self._over.is_set():
            self._keys.put("busy", str(len(self.acknowledged)))
            self.acknowledged.append(time.monotonic())
            self._over.wait(0.1)

    def longest_gap(self) -> float:
        """Return the longest time between acknowledged writes, in seconds."""
        return max(b - a for a, b in zip(self.acknowledged, self.acknowledged[1:], strict=False))
