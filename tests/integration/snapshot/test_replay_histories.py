"""Random histories go through the real streamer, S3, `choose`, `fetch`, etcdutl and etcd, and come out unchanged.

REPLAY_SEEDS=5-20 or REPLAY_SEEDS=7 selects other seeds. A seed also decides the etcd version and the S3 server.
"""

from __future__ import annotations

import json
import os
import random
import shutil
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from common.features.backups.workloads.arguments import format_args
from common.storage.transfer.storage import BucketConfig
from tests.integration.snapshot.conftest import ROOT
from tests.support.etcd.history import Client, Key, RandomHistory, restore_snapshot, running
from tests.support.s3_fixtures import Store
from tests.support.servers import Etcd
from tests.support.storages import job_options, s3_destination
from tests.support.streamer import PREFIX, QUICK, Streamer
from tests.support.versions import etcd_release

_BOUNDS = [int(bound) for bound in os.environ.get("REPLAY_SEEDS", "0-1").split("-")]
SEEDS = range(_BOUNDS[0], _BOUNDS[-1] + 1)
MODULES = ("etcd-3.6.16", "etcd-3.5.35", "etcd-3.7.3", "etcd-3.4.23", "etcd-3.5.21")
BUMP = 1_000_000_000


class Scenario:
    """A source with its streamers. What it expects is read from the source before each compaction."""

    def __init__(self, folder: Path, source: Etcd, client: Client, s3: Store, seed: int) -> None:
        self.client = client
        self.history = RandomHistory(client, seed)
        self.random = random.Random(seed)
        options = QUICK | {"merge_interval": 1, "max_replay": 120}
        self.first, self.second = (Streamer(folder, source.url, s3, **options) for _ in range(2))
        self.expected: dict[int, dict[bytes, Key]] = {}
        self.lost = self.since = 0
        """A revision in the gap, and the oldest one that is both readable and recoverable."""

    def run(self) -> None:
        self.client.compact(self.history.write(40))
        self.history.write(20)
        self._open_window()
        events = [self._kill, self._two_streamers, self._expire, self._compact, self._overtake]
        for event in self.random.sample(events, len(events)):
            self.history.write(self.random.randint(10, 60))
            event()
        self.history.write(30)

    def sample(self) -> int:
        """Wait for the streamer, record the source at a random revision, and return the current one."""
        current = self.client.revision()
        self.first.wait_until_recoverable(current)
        revision = self.random.randint(self.since, current)
        self.expected[revision] = self.client.keys(revision)
        return current

    def _open_window(self) -> None:
        self.first.start()
        self.first.wait_until_recoverable(self.client.revision())
        self.since = self.client.revision()

    @contextmanager
    def _killing(self, streamer: Streamer) -> Iterator[None]:
        timer = threading.Timer(self.random.uniform(0, 0.3), streamer.stop)
        timer.start()
        try:
            yield
        finally:
            timer.join()

    def _kill(self) -> None:
        with self._killing(self.first):
            self.history.write(60)
        self.history.write(10)
        self.first.start()

    def _two_streamers(self) -> None:
        self.second.start()
        self.second.wait_until_recoverable(self.history.write(40))
        with self._killing(self.second):
            self.history.write(60)

    def _expire(self) -> None:
        revision = self.history.expire_lease()
        self.expected[revision] = self.client.keys(revision)

    def _compact(self) -> None:
        current = self.sample()
        self.since = self.random.choice([current, self.random.randint(self.since + 1, current)])
        self.client.compact(self.since)

    def _overtake(self) -> None:
        self.sample()
        self.first.stop()
        self.lost = self.client.put(b"lost")
        self.client.compact(self.history.write(30))
        self._open_window()


class Restores:
    """Runs what the selection Job and a member's init containers run."""

    def __init__(self, folder: Path, s3: Store | BucketConfig, keys: Path | None = None) -> None:
        self.volume = folder / "volume"
        self._message = folder / "message"
        self.place = job_options(s3 if isinstance(s3, BucketConfig) else s3_destination(s3))
        self.place["encryption-keys"] = keys

    def run(self, step: str, options: dict[str, Any], *, bucket: bool = True) -> dict[str, Any]:
        words = format_args((self.place if bucket else {}) | options | {"termination-log": self._message})
        environment = os.environ | {"AWS_EC2_METADATA_DISABLED": "true"}
        self._message.unlink(missing_ok=True)
        command = [sys.executable, "-m", "etcd_operator", "restore", step, *words]
        subprocess.run(command, cwd=ROOT, env=environment, check=False)
        return json.loads(self._message.read_text())

    def choose(self, target: dict[str, Any]) -> dict[str, Any]:
        return self.run("choose", {"prefix": PREFIX} | target)

    @contextmanager
    def restored(self, result: dict[str, Any], module: str, bump: int) -> Iterator[Client]:
        assert "chosen" in result, result
        self.volume.mkdir()
        chosen = {name: result["chosen"][name] for name in ("key", "size", "sha256")}
        member = {"folder": self.volume, "id": "r", "pod": "db-0", "pending": "r db-0"}
        assert self.run("fetch", chosen | member | {"replay": json.dumps(result["chosen"]["replay"])}) == {}
        etcd = Etcd(self.volume, module)
        restore_snapshot(self.volume / "restore-r" / "snapshot.db", etcd, bump)
        with running(etcd) as client:
            yield client
        shutil.rmtree(self.volume)


@pytest.mark.timeout(480)
@pytest.mark.parametrize(("seed", "s3"), [(seed, ("versitygw", "minio")[seed % 2]) for seed in SEEDS], indirect=["s3"])
def test_restored_keys_equal_the_sources_at_random_revisions(seed: int, s3: Store, tmp_path: Path) -> None:
    module = etcd_release(MODULES[seed % len(MODULES)])
    source = Etcd(tmp_path / "source", module)
    restores = Restores(tmp_path, s3)
    with running(source) as client, ExitStack() as streamers:
        scenario = Scenario(tmp_path, source, client, s3, seed)
        streamers.callback(scenario.first.stop)
        streamers.callback(scenario.second.stop)
        scenario.run()
        scenario.sample()
        moment = datetime.now(UTC).isoformat()
        not_later = client.revision()
        scenario.first.wait_until_recoverable(scenario.history.write(20))

        by_time = restores.choose({"to-time": moment})
        assert "chosen" in by_time, by_time
        revision = by_time["chosen"]["replay"]["revision"]
        assert scenario.since <= revision <= not_later
        targets = [(by_time, revision, client.keys(revision))]
        targets += [(restores.choose({"to-revision": r}), r, keys) for r, keys in scenario.expected.items()]
        assert restores.choose({"to-revision": scenario.lost})["reason"] == "TargetNotRecoverable"
        for result, revision, expected in targets:
            bump = 0 if module == "etcd-3.4.23" else scenario.random.choice([0, BUMP])
            with restores.restored(result, module, bump) as restored:
                scenario.history.assert_restored(restored, expected, revision + bump)
