"""Fixtures for a real etcd, a real S3 server, and the snapshot Job entry point."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from common.features.backups.workloads.arguments import format_args
from tests.support.s3_fixtures import Store, minio, s3
from tests.support.servers import Etcd
from tests.support.storages import azurite, fake_gcs, seaweedfs

__all__ = ["azurite", "fake_gcs", "minio", "s3", "seaweedfs"]

ROOT = Path(__file__).parents[3]


class Run:
    """One run of the program."""

    def __init__(self, folder: Path, etcd_url: str, s3: Store, **options: Any) -> None:
        self._message = folder / "termination-log"
        self._message.unlink(missing_ok=True)
        given = {
            "endpoint": etcd_url, "bucket": s3.bucket, "prefix": "default/db", "s3-endpoint": s3.url,
            "credentials": s3.keys, "owner-uid": "uid-1", "owner": "default/db", "schedule": "hourly", "patience": 1,
            "termination-log": self._message, **{k.replace("_", "-"): v for k, v in options.items()},
        }  # fmt: skip
        words = format_args(given)
        command = [sys.executable, "-m", "etcd_operator", "snapshot", "--path-style", *words]
        self.process = subprocess.Popen(command, cwd=ROOT, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

    def end(self) -> dict[str, Any]:
        """Wait for the run, and return its termination message and exit code."""
        _, self.log = self.process.communicate(timeout=120)
        result: dict[str, Any] = json.loads(self._message.read_text()) if self._message.exists() else {}
        return {**result, "exit": self.process.returncode}


@pytest.fixture
def etcd(tmp_path: Path) -> Iterator[Etcd]:
    etcd = Etcd(tmp_path)
    etcd.start()
    yield etcd
    etcd.stop()


class Snapshots:
    """Runs the entry point. Options override the defaults."""

    def __init__(self, folder: Path, etcd: Etcd, s3: Store) -> None:
        self._folder = folder
        self.etcd = etcd
        self.s3 = s3

    def begin(self, **options: Any) -> Run:
        return Run(self._folder, options.pop("etcd_url", self.etcd.url), self.s3, **options)

    def take(self, **options: Any) -> dict[str, Any]:
        return self.begin(**options).end()


@pytest.fixture
def snapshots(tmp_path: Path, etcd: Etcd, s3: Store) -> Snapshots:
    return Snapshots(tmp_path, etcd, s3)
