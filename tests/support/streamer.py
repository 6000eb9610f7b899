"""The streamer of a continuous backup as a loopback process."""

from __future__ import annotations

import sys
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec

from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from etcd_operator.stream.jobs.format.store import StreamStore
from etcd_operator.stream.report import StreamReport
from tests.support.ports import free_port
from tests.support.s3_fixtures import Store
from tests.support.servers import Process
from tests.support.storages import job_options, s3_destination
from tests.support.waiting import eventually

PREFIX = "default/db"
QUICK = {"flush_interval": 0.05, "survey_interval": 0.5, "snapshot_backoff": 0.1}
"""Options that make tests fast. Without them, the streamer runs as in production."""


class Streamer(Process):
    """`python -m etcd_operator stream`. Options override the defaults; `stop` kills it, and `start` runs it again."""

    def __init__(self, folder: Path, etcd_url: str | list[str], s3: Store | BucketConfig, **options: Any) -> None:
        port = free_port()
        given = {
            "endpoint": etcd_url, **job_options(_config(s3)), "prefix": PREFIX,
            "owner-uid": "uid-1", "owner": "default/db", "schedule": "hourly",
            "address": "127.0.0.1", "port": port, **{k.replace("_", "-"): v for k, v in options.items()},
        }  # fmt: skip
        words = [sys.executable, "-m", "etcd_operator", "stream", *format_args(given)]
        environment = {"AWS_EC2_METADATA_DISABLED": "true", "PYTHONPATH": str(Path(__file__).parents[2])}
        self.log = folder / f"streamer-{port}.log"
        super().__init__(words, port, self.log, environment)
        self.store = stream_store(s3, str(given["prefix"]))

    def report(self) -> StreamReport:
        """Return `/status`."""
        return msgspec.json.decode(self.get("/status"), type=StreamReport)

    def get(self, path: str) -> bytes:
        """Return the response to an HTTP request."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}{path}", timeout=30) as response:
            return response.read()

    def wait_for(self, true: Callable[[StreamReport], Any], seconds: float = 60) -> StreamReport:
        """Return the first report that meets a condition."""
        return eventually(
            lambda: true(report := self.report()) and report,
            lambda: f"{self.report()}\n{self.log.read_text()[-4000:]}",
            seconds,
        )

    def wait_until_recoverable(self, revision: int, seconds: float = 60) -> StreamReport:
        """Wait until the current timeline has a base and reaches a revision."""
        return self.wait_for(lambda report: report.streaming and report.stored_revision >= revision, seconds)

    def peak_memory(self) -> int:
        """Return the highest resident set size so far, in bytes."""
        assert self._process is not None
        status = Path(f"/proc/{self._process.pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) * 1024


def _config(s3: Store | BucketConfig) -> BucketConfig:
    return s3 if isinstance(s3, BucketConfig) else s3_destination(s3)


def stream_store(s3: Store | BucketConfig, prefix: str = PREFIX) -> StreamStore:
    """Return a reader of the continuous backup in a test bucket."""
    return StreamStore(open_storage(_config(s3)), prefix)
