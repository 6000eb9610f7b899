"""A snapshot and a restore of etcd on each kind of storage, against etcdctl, rclone and etcdutl in the same run."""

from __future__ import annotations

import json
import os
import shutil
import statistics
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from deploy.local.tools import tool
from tests.bench.process import PRINT_PEAK_KIB
from tests.support import storages
from tests.support.servers import ACCESS, S3, SECRET, Etcd, program

PROVIDERS = ("s3", "azure", "volume")
"""fake-gcs-server cannot store an object of this size."""
PREFIX = "default/db"


class Bench:
    def __init__(self, folder: Path, etcd: Etcd) -> None:
        self.folder = folder
        self.etcd = etcd
        self.peak_mb = 0

    def timed(self, *command: object, measured: bool = False) -> float:
        """Run a program and return its seconds, starting with a disk that has nothing left to write."""
        words = [sys.executable, "-c", PRINT_PEAK_KIB, *map(str, command)]
        os.sync()
        began = time.perf_counter()
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        if done.returncode:
            raise RuntimeError(f"{command[:4]} failed: {done.stderr[-2000:]}")
        self.peak_mb = max(self.peak_mb, round(int(done.stdout) / 1024) if measured else 0)
        return time.perf_counter() - began

    def job(self, config: BucketConfig, *command: str, **options: object) -> float:
        given = storages.job_options(config) | {"termination-log": self.folder / "result"}
        arguments = format_args(given | {name.replace("_", "-"): value for name, value in options.items()})
        return self.timed(sys.executable, "-m", "etcd_operator", *command, *arguments, measured=True)

    def etcdutl(self, file: Path) -> float:
        return self.timed(self.etcd.etcdutl, "snapshot", "restore", file, f"--data-dir={self.work}/data")

    def triad(self, config: BucketConfig) -> dict[str, float]:
        snapshot = self.job(config, "snapshot", endpoint=self.etcd.url, prefix=PREFIX, owner="a/b", owner_uid="1")
        check = self.job(config, "restore", "choose", prefix=PREFIX)
        chosen = json.loads((self.folder / "result").read_text())["chosen"]
        volume = {"folder": self.work, "id": "bench", "pod": "db-0", "pending": "bench db-0"}
        fetch = self.job(
            config, "restore", "fetch", **{name: chosen[name] for name in ("key", "size", "sha256")}, **volume
        )
        etcdutl = self.etcdutl(self.work / "restore-bench" / "snapshot.db")
        return {"snapshot": snapshot, "restore": check + fetch + etcdutl, "check": check, "fetch": fetch}

    def manual(self, remote: str) -> dict[str, float]:
        rclone = (tool("rclone"), "--config=", "copy")
        save = (program("etcd-3.6.16", "etcdctl"), f"--endpoints={self.etcd.url}", "snapshot", "save")
        snapshot = self.timed(*save, self.work / "manual.db") + self.timed(*rclone, self.work / "manual.db", remote)
        fetch = self.timed(*rclone, f"{remote}/manual.db", self.work / "fetched")
        return {"snapshot": snapshot, "restore": fetch + self.etcdutl(self.work / "fetched" / "manual.db")}

    def compare(self, config: BucketConfig, remote: str, keys: str, rounds: int) -> dict[str, float]:
        """Return the ratios of the medians. The three variants take turns, to cancel out drift."""
        variants = {
            "manual": lambda: self.manual(remote),
            "plain": lambda: self.triad(config),
            "encrypted": lambda: self.triad(storages.encrypted(config, keys)),
        }
        runs: dict[str, list[dict[str, float]]] = {name: [] for name in variants}
        self.peak_mb = 0
        storage = open_storage(config)
        for name in list(variants) * rounds:
            self.work = self.folder / "work"
            self.work.mkdir()
            runs[name].append(variants[name]())
            print(config.provider, name, {step: round(s, 1) for step, s in runs[name][-1].items()}, file=sys.stderr)
            shutil.rmtree(self.work)
            for stored in storage.list_(""):
                storage.delete(stored.key)
        manual, plain, encrypted = (
            {k: statistics.median(run[k] for run in one) for k in one[0]} for one in runs.values()
        )
        return {
            "snapshot_s": round(plain["snapshot"], 1),
            "snapshot_ratio": round(plain["snapshot"] / manual["snapshot"], 2),
            "restore_ratio": round(plain["restore"] / manual["restore"], 2),
            **{f"encrypted_{k}_ratio": round(encrypted[k] / plain[k], 2) for k in ("snapshot", "restore")},
            "memory_mb": self.peak_mb,
        }


def measure(provider: str, database_mb: int, rounds: int) -> dict[str, Any]:
    """Return the figures of one provider."""
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    with TemporaryDirectory() as name, ExitStack() as stack:
        folder = Path(name)

        def started(server):
            stack.callback(server.stop)
            server.start()
            return server

        if provider == "s3":
            config = storages.s3_destination(started(S3(folder)))
            access = f"endpoint='{config.endpoint}',access_key_id={ACCESS},secret_access_key={SECRET}"
            remote = f":s3,provider=Other,{access},no_check_bucket:{config.bucket}"
        elif provider == "azure":
            config = started(storages.Azurite(folder)).destination()
            url = f"{config.endpoint}/{config.bucket}?{storages.container_sas(config.bucket, 'racwdl')}"
            remote = f":azureblob,sas_url='{url}',no_check_container:{config.bucket}"
        else:
            config = storages.volume(folder / "volume")
            remote = config.directory
        etcd = started(Etcd(folder))
        etcd.fill(database_mb * 10)
        keys = storages.secret_folder(folder / "age", key__txt=storages.age_key())
        return Bench(folder, etcd).compare(config, remote, keys, rounds)
