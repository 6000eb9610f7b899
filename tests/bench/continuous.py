"""Continuous backup, with a real etcd, streamer and S3 server on loopback: data loss, cost and replay speed."""

from __future__ import annotations

import json
import os
import random
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from common.features.backups.workloads.arguments import format_args
from tests.bench.writers import Writers
from tests.support.etcd.history import restore_snapshot
from tests.support.servers import S3, Etcd
from tests.support.streamer import PREFIX, Streamer

WRITES_PER_SECOND = 500
DISASTERS = 5
HISTORY_SECONDS = 120
THROUGHPUT_PAIRS = 8
THROUGHPUT_SECONDS = 5
SMALL_DATABASE_MB = 100
IDLE_SECONDS = 65  # two surveys of the bucket


class Servers:
    """One etcd member that syncs to disk, an S3 server, and a streamer with its default options."""

    def __init__(self, folder: Path, s3_folder: Path) -> None:
        self.folder = folder
        self.etcd = Etcd(folder)
        self.s3 = S3(s3_folder)
        self.streamer = Streamer(folder, self.etcd.url, self.s3)

    def revision(self) -> int:
        return json.loads(self.etcd.ctl("get", "none", "--write-out=json"))["header"]["revision"]

    def catch_up(self) -> None:
        self.streamer.wait_until_recoverable(self.revision(), seconds=300)

    def start_streamer(self) -> None:
        self.streamer.start()
        self.catch_up()

    def restore_latest(self) -> int:
        """Run the programs of a restore in sequence, and return the revision that an etcd then starts at."""
        chosen = self._restore_step("choose", {"prefix": PREFIX, "to-latest": True})["chosen"]
        snapshot = {name: chosen[name] for name in ("key", "size", "sha256")}
        volume = {"folder": self.folder, "id": "bench", "pod": "db-0", "pending": "bench db-0"}
        self._restore_step("fetch", {**snapshot, **volume, "replay": json.dumps(chosen["replay"])})
        restore_snapshot(self.folder / "restore-bench" / "snapshot.db", self.etcd)
        self.etcd.start()
        return self.revision()

    def lose_volume(self) -> None:
        """Kill etcd and the streamer at once, so that the streamer cannot upload what it has buffered."""
        self.streamer.stop()
        self.etcd.stop()
        shutil.rmtree(self.folder / "data")

    def stored_objects(self) -> set[tuple[str, int]]:
        return {(key, self.s3.path(key).stat().st_mtime_ns) for key in self.s3.files()}

    def _restore_step(self, step: str, options: dict[str, Any]) -> dict[str, Any]:
        result = self.folder / "result.json"
        bucket = {"bucket": self.s3.bucket, "s3-endpoint": self.s3.url, "credentials": self.s3.keys}
        arguments = format_args({**bucket, **options, "termination-log": result})
        command = [sys.executable, "-m", "etcd_operator", "restore", step, *arguments]
        environment = {**os.environ, "AWS_EC2_METADATA_DISABLED": "true"}
        if subprocess.run(command, env=environment, capture_output=True, check=False).returncode:
            raise RuntimeError(f"restore {step} failed: {result.read_text()}")
        return json.loads(result.read_text())


@contextmanager
def servers(s3_parent: str | None = None) -> Iterator[Servers]:
    with TemporaryDirectory() as folder, TemporaryDirectory(dir=s3_parent) as s3_folder, ExitStack() as stack:
        started = Servers(Path(folder), Path(s3_folder))
        for process in (started.s3, started.etcd, started.streamer):
            stack.callback(process.stop)
        started.s3.start()
        started.etcd.start("--unsafe-no-fsync=false")
        yield started


def measure() -> dict[str, Any]:
    """Return all figures. Each measurement has servers of its own."""
    losses = [_seconds_lost() for _ in range(DISASTERS)]
    return {
        "lost_p50_s": round(statistics.median(losses), 2),
        "lost_max_s": round(max(losses), 2),
        **_throughput(),
        "memory_mb": _peak_memory_mb(SMALL_DATABASE_MB),
        "memory_tenfold_mb": _peak_memory_mb(10 * SMALL_DATABASE_MB),
        "idle_uploads": _idle_uploads(),
        **_replay(),
    }


def _seconds_lost() -> float:
    """Return the time between the last write that a restore recovers and the last one that was acknowledged."""
    with servers() as running:
        running.start_streamer()
        with Writers(running.etcd.url, WRITES_PER_SECOND) as writers:
            time.sleep(random.uniform(10, 11))
            running.lose_volume()
        restored = running.restore_latest()
    recovered = [write for write in writers.acknowledged if write.revision <= restored]
    return writers.acknowledged[-1].time - (recovered or writers.acknowledged[:1])[-1].time


def _throughput() -> dict[str, float]:
    """Alternate between no streamer and one that has caught up. Every other pair is reversed, to cancel out drift."""
    rates: dict[bool, list[float]] = {False: [], True: []}
    with servers() as running:
        for pair in range(THROUGHPUT_PAIRS):
            for streaming in (False, True) if pair % 2 else (True, False):
                if streaming:
                    running.start_streamer()
                with Writers(running.etcd.url) as writers:
                    time.sleep(THROUGHPUT_SECONDS)
                rates[streaming].append(writers.per_second)
                running.streamer.stop()
    alone = statistics.mean(rates[False])
    streamed = statistics.mean(rates[True])
    return {
        "alone_writes_per_s": round(alone),
        "streamed_writes_per_s": round(streamed),
        "cost_percent": round(100 * (1 - streamed / alone), 1),
    }


def _peak_memory_mb(database_mb: int) -> int:
    """The streamer takes a full snapshot, follows writes, and recovers from a backlog as large as the database."""
    keys = database_mb * 10
    with servers() as running:
        running.etcd.fill(keys)
        running.start_streamer()
        with Writers(running.etcd.url, WRITES_PER_SECOND):
            time.sleep(10)
        peak = running.streamer.peak_memory()
        running.streamer.stop()
        running.etcd.fill(keys)
        running.start_streamer()
        return round(max(peak, running.streamer.peak_memory()) / 2**20)


def _idle_uploads() -> int:
    with servers() as running:
        running.start_streamer()
        running.etcd.fill(10)
        running.catch_up()
        before = running.stored_objects()
        time.sleep(IDLE_SECONDS)
        return len(running.stored_objects() - before)


def _replay() -> dict[str, float]:
    with servers() as running:
        running.start_streamer()
        with Writers(running.etcd.url, WRITES_PER_SECOND) as writers:
            time.sleep(HISTORY_SECONDS)
        running.catch_up()
        running.lose_volume()
        began = time.perf_counter()
        restored = running.restore_latest()
        seconds = time.perf_counter() - began
    if restored < writers.acknowledged[-1].revision:
        raise RuntimeError(f"The replay reached revision {restored}, not {writers.acknowledged[-1].revision}")
    return {
        "history_writes_per_s": round(writers.per_second),
        "history_s": round(writers.seconds),
        "restore_s": round(seconds, 1),
        "replay_ratio": round(writers.seconds / seconds, 1),
    }
