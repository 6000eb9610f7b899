"""Incremental snapshots of a real Prometheus to S3: the bytes of a second run, and the memory of the Jobs.

promtool writes a block of random samples, which is cloned under new IDs. Snapshots share nothing between two IDs.
"""

from __future__ import annotations

import json
import os
import random
import shutil
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from common.features.backups.programs.entrypoint import retry_failures
from common.features.backups.workloads.arguments import format_args
from prom_operator.backup.jobs.tsdb import block_files
from prom_operator.client.replica import PrometheusClient
from tests.bench.process import PRINT_PEAK_KIB
from tests.integration.prom.loopback import Prometheus
from tests.support import storages
from tests.support.prom.promtool import create_blocks
from tests.support.prom.snapshots import START
from tests.support.relay import relayed_destination
from tests.support.servers import S3

BLOCKS = 50
SERIES_PER_MB = 20
"""With one random sample a second for two hours."""
NO_COMPACTION = ("--storage.tsdb.max-block-duration=2h", "--no-storage.tsdb.allow-overlapping-compaction")


class Bench:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.server = Prometheus(folder / "server", scrapes=False)
        self.blocks = 0
        self.peak_mb = 0

    def add_blocks(self, template: Path, count: int) -> int:
        """Restart the server with more blocks, and return the bytes of all."""
        self.server.stop()
        for _ in range(count):
            self.blocks += 1
            clone(template, self.server.data, self.blocks, os.link)
        self.server.start(*NO_COMPACTION)
        retry_failures(PrometheusClient(self.server.url).version, 120)
        return size_of(self.server.data)

    def job(self, config, command: str, options: dict[str, object]) -> float:
        """Run a Job, and return its seconds."""
        given = storages.job_options(config) | options | {"termination-log": self.folder / "result"}
        words = [sys.executable, "-c", PRINT_PEAK_KIB, sys.executable, "-m", "prom_operator", command]
        began = time.perf_counter()
        done = subprocess.run([*words, *format_args(given)], capture_output=True, text=True, check=False)
        if done.returncode or "warning" in json.loads((self.folder / "result").read_text()):
            raise RuntimeError(f"{command} failed: {done.stderr[-2000:]}")
        self.peak_mb = max(self.peak_mb, round(int(done.stdout) * 1024 / 1e6))
        return round(time.perf_counter() - began, 1)

    def snapshot(self, config, prefix: str) -> float:
        options = {"url": self.server.url, "data": self.server.data, "prefix": f"{prefix}/shard-0", "label": "s"}
        options |= {"owner": "m/p", "owner-uid": "u", "schedule": "s", "keep": 1, "format": "Incremental"}
        return self.job(config, "snapshot", options)

    def restore(self, config, prefix: str) -> None:
        with TemporaryDirectory(dir=self.folder) as data:
            self.job(config, "restore", {"data": data, "prefix": prefix})
            if size_of(Path(data)) != size_of(self.server.data):
                raise RuntimeError("The restored blocks differ from those of the server")


def random_block(folder: Path, megabytes: float) -> Path:
    directory = folder / f"template-{megabytes}"
    series = range(max(1, round(megabytes * SERIES_PER_MB)))
    value = random.Random(0).random
    create_blocks(directory, (f"m{n} {value()} {START + second}" for second in range(7200) for n in series))
    return next(directory.glob("*/meta.json")).parent


def clone(template: Path, data: Path, number: int, copy) -> Path:
    block = data / f"{number:026d}"
    shutil.copytree(template, block, ignore=shutil.ignore_patterns("meta.json"), copy_function=copy)
    (block / "meta.json").write_text((template / "meta.json").read_text().replace(template.name, block.name))
    return block


def size_of(data: Path) -> int:
    return sum(path.stat().st_size for path in block_files(data))


def measure(megabytes: int) -> dict[str, Any]:
    """Return the figures of encrypted snapshots. The memory is the peak of the snapshots and of a restore."""
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    with TemporaryDirectory() as name, ExitStack() as stack:
        bench = Bench(Path(name))
        s3 = S3(bench.folder)
        stack.callback(bench.server.stop)
        stack.callback(s3.stop)
        s3.start()
        keys = storages.secret_folder(bench.folder / "age", key__txt=storages.age_key())
        config = storages.encrypted(storages.s3_destination(s3), keys)
        template = random_block(bench.folder, megabytes / BLOCKS)
        first_bytes = bench.add_blocks(template, BLOCKS)
        figures = {"blocks_mb": round(first_bytes / 1e6), "first_s": bench.snapshot(config, "a")}

        new_bytes = bench.add_blocks(template, 1) - first_bytes
        with relayed_destination(config) as (relay, counted):
            figures["second_s"] = bench.snapshot(counted, "a")
            figures["upload_ratio"] = round(relay.request_bytes / new_bytes, 3)
        bench.restore(config, "a")
        figures["memory_mb"] = bench.peak_mb

        bench.peak_mb = 0
        bench.add_blocks(random_block(bench.folder, megabytes / BLOCKS / 10), 9 * bench.blocks)
        bench.snapshot(config, "b")
        bench.snapshot(config, "b")
        bench.restore(config, "b")
        return figures | {"tenfold_memory_mb": bench.peak_mb}
