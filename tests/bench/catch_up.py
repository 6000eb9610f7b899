"""The latency of etcd's clients while the streamer of a continuous backup recovers from being far behind."""

from __future__ import annotations

import os
import statistics
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import grpc
from aetcd import rpc

from tests.bench.continuous import Servers, servers
from tests.bench.writers import KEYS, VALUE_BYTES, Writers

REVISIONS_BEHIND = 100_000
WRITES_PER_SECOND = 200
IN_MEMORY = "/dev/shm"
"""For the bucket. On etcd's disk, an upload would delay the syncs of the WAL, which a real bucket does not."""
WINDOW_SECONDS = 10.0
"""The shortest measurement. It lasts longer if the recovery does."""


def measure() -> dict[str, Any]:
    """Compare the recovery with the same load before and after it, without a streamer."""
    with servers(IN_MEMORY) as running:
        running.start_streamer()
        running.streamer.stop()
        with Writers(running.etcd.url) as writers:
            while len(writers.acknowledged) < REVISIONS_BEHIND:
                time.sleep(0.1)
        alone, _ = _latencies_ms(running, lambda: None)
        memory = _anonymous_memory_mb(running)
        recovering, seconds = _latencies_ms(running, running.start_streamer)
        growth = _anonymous_memory_mb(running) - memory
        running.streamer.stop()
        alone += _latencies_ms(running, lambda: None)[0]
    return {
        "revisions_behind": len(writers.acknowledged),
        "alone_p99_ms": round(_p99(alone), 1),
        "recovering_p99_ms": round(_p99(recovering), 1),
        "ratio": round(_p99(recovering) / _p99(alone), 2),
        "recovering_max_ms": round(max(recovering)),
        "recovery_s": round(seconds, 1),
        "etcd_growth_mb": growth,
    }


def _latencies_ms(running: Servers, action: Callable[[], None]) -> tuple[list[float], float]:
    """Return the latencies of writes during an action, and its duration. A slow write delays no other."""
    os.sync()  # otherwise the writeback of the previous phase delays this one
    latencies: list[float] = []
    calls: list[Any] = []
    done = threading.Event()

    def write(put: Any) -> None:
        due = time.monotonic()
        while not done.wait(max(0.0, due - time.monotonic())):
            due += 1 / WRITES_PER_SECOND
            request = rpc.PutRequest(key=b"load/%d" % (len(calls) % KEYS), value=os.urandom(VALUE_BYTES))
            sent = time.monotonic()
            calls.append(put.future(request, timeout=120))
            calls[-1].add_done_callback(lambda _, sent=sent: latencies.append(1000 * (time.monotonic() - sent)))

    with grpc.insecure_channel(running.etcd.url.removeprefix("http://")) as channel:
        writer = threading.Thread(target=write, args=(rpc.KVStub(channel).Put,))
        began = time.monotonic()
        writer.start()
        try:
            action()
            seconds = time.monotonic() - began
            time.sleep(max(0.0, WINDOW_SECONDS - seconds))
        finally:
            done.set()
            writer.join()
        if failed := [call for call in calls if call.exception()]:
            raise RuntimeError(f"{len(failed)} writes failed: {failed[0].details()}")
    return latencies, seconds


def _p99(latencies: list[float]) -> float:
    return statistics.quantiles(latencies, n=100)[-1]


def _anonymous_memory_mb(running: Servers) -> int:
    """Exclude the database file, which etcd maps into memory."""
    status = Path(f"/proc/{running.etcd._process.pid}/status").read_text()
    return int(status.partition("RssAnon:")[2].split()[0]) // 1024
