"""A real etcd, S3 server and streamers, with a record of what was written."""

from __future__ import annotations

import shutil
import signal
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import grpc
import pytest
from aetcd import rpc

from etcd_operator.stream.jobs.format.chain import read_revisions
from etcd_operator.stream.jobs.format.segment import Revision
from tests.support.relay import Relay
from tests.support.s3_fixtures import Store
from tests.support.servers import Etcd
from tests.support.streamer import QUICK, Streamer, stream_store
from tests.support.versions import ETCD

KeyValue = type(rpc.Event().kv)
Change = tuple[bytes, bytes | None]
"""A key and its value, which is None for a deletion."""


def changes(revision: Revision) -> list[Change]:
    pairs = [(KeyValue.FromString(event.kv), event.deleted) for event in revision.events]
    return [(kv.key, None if deleted else kv.value) for kv, deleted in pairs]


class Rig:
    """`history` has the changes of each revision that the cluster acknowledged."""

    def __init__(self, folder: Path, s3: Store, cleanup: ExitStack) -> None:
        self.folder = folder
        self.s3 = s3
        self._cleanup = cleanup
        self.store = stream_store(s3)
        self.history: dict[int, list[Change]] = {}
        self.revision = 1

    def start_etcd(self, module: str = ETCD, *flags: str) -> None:
        self.etcd = Etcd(self.folder, module)
        self._cleanup.callback(self.etcd.stop)
        self.etcd.start(*flags)
        self.connect(self.etcd.url)

    def connect(self, url: str) -> None:
        self.url = url
        options = [("grpc.max_reconnect_backoff_ms", 200), ("grpc.initial_reconnect_backoff_ms", 100)]
        self.channel = self._cleanup.enter_context(grpc.insecure_channel(url.removeprefix("http://"), options))
        self.kv = rpc.KVStub(self.channel)

    def streamer(self, url: str | list[str] = "", **options: Any) -> Streamer:
        streamer = Streamer(self.folder, url or self.url, self.s3, **(QUICK | options))
        self._cleanup.callback(streamer.stop)
        streamer.start()
        return streamer

    def relay(self, url: str) -> tuple[Relay, str]:
        relay = self._cleanup.enter_context(Relay("127.0.0.1", int(url.rpartition(":")[2])))
        return relay, f"http://127.0.0.1:{relay.port}"

    def write(self, *wanted: Change, lease: int = 0) -> int:
        """Commit one transaction, and return its revision."""
        operations = [
            rpc.RequestOp(request_delete_range=rpc.DeleteRangeRequest(key=key))
            if value is None
            else rpc.RequestOp(request_put=rpc.PutRequest(key=key, value=value, lease=lease))
            for key, value in wanted
        ]
        response = self.kv.Txn(rpc.TxnRequest(success=operations), timeout=60, wait_for_ready=True)
        self.revision = response.header.revision
        self.history[self.revision] = list(wanted)
        return self.revision

    def fill(self, count: int, value: bytes = b"value") -> int:
        for number in range(count):
            self.write((b"key-%d" % number, value))
        return self.revision

    def compact(self, revision: int) -> None:
        self.kv.Compact(rpc.CompactionRequest(revision=revision, physical=True), timeout=60)

    def save_member(self) -> None:
        """Keep a copy of the member's data, as a follower that falls behind would."""
        self.etcd.stop(signal.SIGTERM)
        shutil.copytree(self.folder / "data", self.folder / "saved", ignore=shutil.ignore_patterns("*.tmp"))
        self.etcd.start()

    def rebuild_from_saved(self) -> None:
        """Roll the cluster back, which keeps its ID."""
        self.etcd.stop()
        shutil.rmtree(self.folder / "data")
        shutil.copytree(self.folder / "saved", self.folder / "data")
        self.etcd.start("--force-new-cluster")

    def stored(self, timeline: str) -> list[Revision]:
        """Return what follows a timeline's oldest base."""
        return list(read_revisions(self.store, self.store.bases(timeline)[0]))

    def assert_stored(self, timeline: str, after: int, history: dict[int, list[Change]] | None = None) -> None:
        """Assert that a timeline has exactly the acknowledged revisions after one."""
        expected = history or {number: self.history[number] for number in range(after + 1, self.revision + 1)}
        assert {revision.number: changes(revision) for revision in self.stored(timeline)} == expected


@pytest.fixture
def rig(tmp_path: Path, s3: Store) -> Iterator[Rig]:
    with ExitStack() as cleanup:
        yield Rig(tmp_path, s3, cleanup)
