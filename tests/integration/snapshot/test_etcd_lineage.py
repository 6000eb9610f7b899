"""The lineage in the Jobs of real etcd clusters, and what etcd leaves behind when its first start is interrupted."""

import asyncio
import json
import subprocess
import time
from contextlib import ExitStack

import pytest

from common.features.backups.formats.result import decode_result
from common.features.backups.lineage.decision import Action, Intent, decide
from common.features.backups.recovery.search import NewestBackup
from common.features.backups.workloads.arguments import format_args
from common.text import timestamp
from etcd_operator.backup.jobs import listing
from etcd_operator.membership.observe_leaderless import read_leaderless
from etcd_operator.restore.jobs.fetch import empty_snapshot
from etcd_operator.stream.jobs.format.store import Timeline
from etcd_operator.stream.report import Promotion
from tests.integration.snapshot.test_replay_histories import Restores
from tests.integration.snapshot.test_standby import Primary
from tests.support.etcd.history import running
from tests.support.ports import free_port
from tests.support.servers import Etcd, program
from tests.support.streamer import PREFIX, QUICK, Streamer
from tests.support.versions import ETCD

one_server = pytest.mark.parametrize("s3", ["versitygw"], indirect=True)


@pytest.fixture
def primary(tmp_path, s3):
    with ExitStack() as stack:
        yield Primary(tmp_path, s3, ETCD, stack)


def search(folder, s3):
    message = folder / "search"
    options = Restores(folder, s3).place | {"prefix": PREFIX, "newest": True, "termination-log": message}
    assert listing.main(format_args(options)) == 0
    return decide(Intent(), {"own": decode_result(message.read_text(), NewestBackup).inventory})


@one_server
def test_promotion_record_of_an_earlier_release_also_supersedes_a_restored_primary(primary, tmp_path, s3):
    primary.stream()
    revision = primary.write(10)
    primary.streamer.stop()
    decision = search(tmp_path, s3)
    assert decision.action is Action.RESTORE
    assert decision.sources[0].newest.revision >= revision

    store = primary.streamer.store
    (timeline,) = store.timelines()
    promotion = Promotion(cluster="dr/db", timeline=timeline.id, revision=revision, time=timestamp(time.time()))
    store.write_promotion(timeline.cluster_id, promotion)
    assert search(tmp_path, s3).action is Action.WAIT

    ancestry = Restores(tmp_path, s3).choose({"to-latest": True})["chosen"]["ancestry"]
    successor = Etcd(tmp_path / "successor")
    with running(successor):
        streamer = Streamer(tmp_path, successor.url, s3, **QUICK, owner_uid="uid-2", ancestry=json.dumps(ancestry))
        primary.stack.callback(streamer.stop)
        streamer.start()
        assert streamer.wait_for(lambda report: report.streaming and report.promotion).promotion == promotion


@one_server
def test_cluster_that_started_empty_gets_the_prefix_by_a_restore_in_place(snapshots, tmp_path, s3):
    snapshots.etcd.fill(3, 10)
    first = snapshots.take()["taken"][0]
    other = Etcd(tmp_path / "other")
    with running(other):
        options = {"etcd_url": other.url, "owner_uid": "uid-2", "keep": 1}
        assert snapshots.take(**options)["reason"] == "PrefixTaken"
        chosen = Restores(tmp_path, s3).choose({"backups-of": "uid-2"})["chosen"]
        assert chosen["key"] == first
        assert snapshots.take(**options, ancestry=json.dumps(chosen["ancestry"]))["exit"] == 0


@one_server
def test_latest_backup_is_that_of_the_cluster_and_another_branch_is_named(primary, tmp_path, s3):
    revision = primary.stream()
    primary.streamer.stop()
    primary.streamer.store.bucket.delete(f"{PREFIX}/.owner.json")
    other = Etcd(tmp_path / "other")
    with running(other) as client:
        written = client.put(b"unrelated")
        streamer = Streamer(tmp_path, other.url, s3, **QUICK, owner_uid="uid-2")
        primary.stack.callback(streamer.stop)
        streamer.start()
        streamer.wait_until_recoverable(written)
    for target in ({}, {"to-latest": True}):
        chosen = Restores(tmp_path, s3).choose({"backups-of": "uid-1", **target})["chosen"]
        assert chosen["revision"] >= revision
        assert "branch uid-2" in chosen["warning"]


@one_server
def test_standby_follows_on_a_volume_that_etcd_found_empty_and_past_a_timeline_without_a_snapshot(primary):
    member = primary.member("a")
    member.stop()
    peer = f"http://127.0.0.1:{free_port()}"
    client = f"http://127.0.0.1:{free_port()}"
    flags = {"data-dir": member.volume / "data", "name": "db-0", "initial-cluster": f"unknown-0={peer}"}
    flags |= {"initial-cluster-state": "existing", "listen-peer-urls": peer, "initial-advertise-peer-urls": peer}
    flags |= {"listen-client-urls": client, "advertise-client-urls": client}
    command = [program(primary.module, "server"), *format_args(flags)]
    assert b"couldn't find local name" in subprocess.run(command, capture_output=True, timeout=60, check=False).stderr

    primary.stream()
    revision = primary.write(10)
    primary.streamer.stop()
    unfinished = Timeline(id="2-a", cluster_id="b2", start_revision=1, time=timestamp(time.time()))
    primary.streamer.store.write_timeline(unfinished)
    member.start()
    report = member.wait_for(lambda report: report.data and report.data.restored_revision >= revision)
    assert (report.fresh, report.reason) == (False, "StreamMissing")
    assert report.data.ancestry.forks[0].ids == ("uid-1",)


@pytest.mark.parametrize("restored", [False, True])
async def test_member_that_never_had_a_quorum_shows_that_and_can_be_rebuilt(tmp_path, restored):
    etcd = Etcd(tmp_path)
    metrics_port, *peer_ports = (free_port() for _ in range(4))
    urls = [f"http://127.0.0.1:{port}" for port in peer_ports]
    members = ",".join(f"db-{ordinal}={url}" for ordinal, url in enumerate(urls))
    identity = ["--name=db-0", f"--initial-cluster={members}", f"--initial-advertise-peer-urls={urls[0]}"]
    flags = [*identity, f"--listen-peer-urls={urls[0]}", f"--listen-metrics-urls=http://127.0.0.1:{metrics_port}"]
    if restored:
        (tmp_path / "snapshot.db").write_bytes(empty_snapshot())
        command = [etcd.etcdutl, "snapshot", "restore", "snapshot.db", "--data-dir=data", *identity]
        await asyncio.to_thread(subprocess.run, command, cwd=tmp_path, check=True, capture_output=True)
    try:
        for _ in ("first start", "recreated"):
            etcd.start(*flags)
            async with asyncio.timeout(60):
                while True:
                    if found := await read_leaderless("127.0.0.1", (None,), metrics_port, peer_ports[0]):
                        break
                    await asyncio.sleep(0.2)
            etcd.stop()
        assert [member.started for member in found[1]] == [False] * 3
        etcd.start(*flags, "--force-new-cluster")
        assert etcd.ctl("put", "key", "value", "--command-timeout=30s").strip() == "OK"
    finally:
        etcd.stop()
