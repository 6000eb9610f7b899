"""The snapshot files that a replay writes, judged by the real etcd and etcdutl of every supported minor version."""

from __future__ import annotations

import json
import queue
import shutil
from itertools import groupby
from pathlib import Path

import grpc
import pytest
from aetcd import rpc

from etcd_operator.backup.jobs.snapshot_file import BoltReader
from etcd_operator.restore.jobs.replay.database import apply_revisions
from etcd_operator.stream.jobs.format.segment import Event, Revision
from tests.support.etcd.history import TIMEOUT_SECONDS, Client, RandomHistory, etcdutl, restore_snapshot, running
from tests.support.servers import Etcd
from tests.support.versions import etcd_releases

MODULES = etcd_releases("etcd-3.4.23", "etcd-3.5.21", "etcd-3.6.16", "etcd-3.7.3")
BUMP = 1000


def watched(client: Client, after: int, until: int, ttls: dict[int, int]) -> list[Revision]:
    """Return revisions as the streamer stores them."""
    requests: queue.Queue[rpc.WatchRequest | None] = queue.Queue()
    everything = rpc.WatchCreateRequest(key=b"\0", range_end=b"\0", start_revision=after + 1)
    requests.put(rpc.WatchRequest(create_request=everything))
    watch = rpc.WatchStub(client.channel).Watch(iter(requests.get, None), timeout=TIMEOUT_SECONDS)
    events = []
    while not events or events[-1].kv.mod_revision < until:
        events += next(watch).events
    requests.put(None)
    watch.cancel()

    def stored(event: rpc.Event) -> Event:
        if event.type == rpc.Event.DELETE:
            return Event(rpc.KeyValue(key=event.kv.key).SerializeToString(), deleted=True)
        return Event(event.kv.SerializeToString(), False, event.kv.lease, ttls.get(event.kv.lease, 0))

    grouped = groupby(events, lambda event: event.kv.mod_revision)
    return [Revision(number, [stored(e) for e in group], 0, 0) for number, group in grouped if number <= until]


def save(etcd: Etcd, client: Client, file: Path) -> int:
    """Save a snapshot and return its revision."""
    client.revision()
    etcd.ctl("snapshot", "save", str(file))
    return reader(file).revision()


def reader(file: Path) -> BoltReader:
    content = file.read_bytes()
    return BoltReader(lambda first, length: content[first : first + length])


def delete(client: Client, start: bytes, end: bytes) -> int:
    return client.kv.DeleteRange(rpc.DeleteRangeRequest(key=start, range_end=end)).header.revision


def checked_revision(etcd: Etcd, file: Path) -> int:
    """`snapshot status` runs bbolt's consistency check."""
    return json.loads(etcdutl(etcd, "snapshot", "status", file, "--write-out=json"))["revision"]


def put_many(client: Client, count: int, value: bytes) -> None:
    for first in range(0, count, 100):
        puts = [rpc.PutRequest(key=b"many/%d" % number, value=value) for number in range(first, first + 100)]
        client.kv.Txn(rpc.TxnRequest(success=[rpc.RequestOp(request_put=put) for put in puts]))


@pytest.mark.parametrize("module", MODULES)
def test_etcd_serves_and_maintains_a_replayed_snapshot(module: str, tmp_path: Path) -> None:
    """The tree has three levels and overflow pages, and the target revision only deletes."""
    file = tmp_path / "snapshot.db"
    source = Etcd(tmp_path / "source", module)
    with running(source) as client:
        history = RandomHistory(client, seed=MODULES.index(module))
        client.compact(history.write(60))
        history.write(60)
        source.ctl("user", "add", "reader:secret")
        base = save(source, client, file)
        history.write(120)
        put_many(client, 4000, bytes(150))
        client.put(b"large", bytes(1_400_000))
        target = delete(client, b"many/10", b"many/11")
        expected = client.keys(target)
        revisions = watched(client, base, target, history.ttls)
    copy = Path(shutil.copy(file, tmp_path / "copy.db"))
    before = reader(file)
    digest = apply_revisions(file, lambda: revisions, target)
    apply_revisions(copy, lambda: revisions, target)
    assert file.read_bytes() == copy.read_bytes()
    assert (digest.keys, checked_revision(source, file)) == (len(expected), target)
    after = reader(file)
    assert after.bucket_names() == before.bucket_names()
    for name in set(before.bucket_names()) - {b"key", b"lease", b"meta"}:
        assert list(after.items(name)) == list(before.items(name))

    for bump in (0,) if module == MODULES[0] else (0, BUMP):
        restored = Etcd(tmp_path / f"restored-{bump}", module)
        restore_snapshot(file, restored, bump)
        with running(restored) as client:
            history.assert_restored(client, expected, target + bump)
            assert "reader" in restored.ctl("user", "list")
            with pytest.raises(grpc.RpcError, match="compacted"):
                client.keys(target - 1)
            written = client.put(b"large")
            assert client.keys(written)[b"large"][1:4] == (expected[b"large"].create_revision, written, 2)
            delete(client, b"many/1", b"many/9")
            client.compact(RandomHistory(client, seed=9).write(40))
            save(restored, client, copy)
            checked_revision(restored, copy)
            revision = client.put(b"last")
            keys = client.keys(revision)
            restored.ctl("defrag")
            assert client.keys(revision) == keys
        with running(restored) as client:
            assert client.keys(revision) == keys


def test_replayed_snapshot_has_the_entries_of_the_compacted_source(tmp_path: Path) -> None:
    """So even the sub-revisions and the encoding of each entry are etcd's own, and with them the KV hash."""
    file = tmp_path / "snapshot.db"
    source = Etcd(tmp_path / "source")
    with running(source) as client:
        history = RandomHistory(client, seed=7)
        history.write(80)
        base = save(source, client, file)
        target = history.write(200)
        revisions = watched(client, base, target, history.ttls)
        apply_revisions(file, lambda: revisions, target)
        client.compact(target)
        source.ctl("snapshot", "save", str(tmp_path / "compacted.db"))
    compacted = [item for item in reader(tmp_path / "compacted.db").items(b"key") if item[0][:8] <= target.to_bytes(8)]
    assert list(reader(file).items(b"key")) == compacted


@pytest.mark.parametrize("module", [MODULES[0], MODULES[-1]])
@pytest.mark.parametrize("keys", [0, 3], ids=["never written", "all deleted"])
def test_empty_keyspace_resumes_at_the_target(module: str, keys: int, tmp_path: Path) -> None:
    file = tmp_path / "snapshot.db"
    source = Etcd(tmp_path / "a", module)
    restored = Etcd(tmp_path / "b", module)
    with running(source) as client:
        base = save(source, client, file)
        for number in range(keys):
            client.put(b"%d" % number)
        target = delete(client, b"\0", b"\0")
        revisions = watched(client, base, target, {}) if keys else []
    apply_revisions(file, lambda: revisions, target)
    checked_revision(source, file)
    restore_snapshot(file, restored)
    with running(restored) as client:
        assert (client.keys(), client.revision(), client.put(b"0")) == ({}, target, target + 1)


@pytest.mark.compiled
def test_snapshot_of_a_restored_cluster_is_a_valid_base(tmp_path: Path) -> None:
    """A bump leaves an entry without a key in the database. The next minor version restores the result."""
    file = tmp_path / "snapshot.db"
    modules = ("etcd-3.5.35", "etcd-3.5.35", "etcd-3.6.16")
    first, second, third = (Etcd(tmp_path / str(number), module) for number, module in enumerate(modules))
    with running(first) as client:
        client.put(b"old")
        save(first, client, file)
    restore_snapshot(file, second, BUMP)
    with running(second) as client:
        base = save(second, client, file)
        target = client.put(b"new")
        expected = client.keys()
        revisions = watched(client, base, target, {})
    assert apply_revisions(file, lambda: revisions, target).keys == 2
    restore_snapshot(file, third, BUMP)
    with running(third) as client:
        assert (client.keys(), client.revision()) == (expected, target + BUMP)


@pytest.mark.parametrize("value_bytes", [10, 2100, 4200])
def test_result_is_no_larger_than_the_defragmented_source(value_bytes: int, tmp_path: Path) -> None:
    """Otherwise a cluster that was within its quota could be restored above it."""
    file = tmp_path / "snapshot.db"
    source = Etcd(tmp_path / "source")
    with running(source) as client:
        base = save(source, client, file)
        for _ in range(2):
            put_many(client, 8000 if value_bytes < 100 else 500, bytes(value_bytes))
        target = client.revision()
        revisions = watched(client, base, target, {})
        client.compact(target)
        source.ctl("defrag")
        save(source, client, tmp_path / "defragmented.db")
    apply_revisions(file, lambda: revisions, target)
    assert file.stat().st_size <= (tmp_path / "defragmented.db").stat().st_size
