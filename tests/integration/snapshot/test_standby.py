"""Real followers track a real streamer, and their copies become etcd members with the primary's data."""

import itertools
import json
import os
import shutil
import sys
import urllib.request
from contextlib import ExitStack

import msgspec
import pytest
from aetcd import rpc

from common.features.backups.workloads.arguments import format_args
from etcd_operator.standby.jobs.local_copy import MIN_GROWTH_BYTES, LocalCopy
from etcd_operator.standby.observation import FRESH_PATH, FollowerReport
from etcd_operator.standby.promotion import common_point
from etcd_operator.stream.report import Promotion
from tests.integration.snapshot.conftest import ROOT
from tests.integration.snapshot.test_replay_histories import BUMP, Restores
from tests.support.etcd.history import RandomHistory, etcdutl, running
from tests.support.ports import free_port
from tests.support.servers import Etcd, Process
from tests.support.streamer import PREFIX, QUICK, Streamer
from tests.support.versions import ETCD, PREVIOUS_ETCD_VERSION, etcd_release
from tests.support.waiting import eventually

pytestmark = [pytest.mark.timeout(300), pytest.mark.parametrize("s3", ["versitygw"], indirect=True)]


class Member(Process):
    """A standby's pod: the follower, and the init containers of the promotion."""

    def __init__(self, folder, s3, module, keys):
        self.restores = Restores(folder, s3, keys)
        self.module = module
        port = free_port()
        self.volume = self.restores.volume
        self.volume.mkdir(parents=True)
        options = {"prefix": PREFIX, "folder": self.volume, "etcd-version": module.removeprefix("etcd-")}
        options |= {**self.restores.place, "address": "127.0.0.1", "port": port}
        words = [sys.executable, "-m", "etcd_operator", "standby", *format_args(options)]
        super().__init__(words, port, folder / "log", {"AWS_EC2_METADATA_DISABLED": "true", "PYTHONPATH": str(ROOT)})

    def report(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}{FRESH_PATH}", timeout=10) as response:
            return msgspec.json.decode(response.read(), type=FollowerReport)

    def wait_for(self, true):
        reports = []
        eventually(lambda: reports.append(self.report()) or true(reports[-1]), lambda: reports[-1], 60)
        return reports[-1]

    def reach(self, revision):
        """It may get further, because leases expire."""
        return self.wait_for(lambda report: report.fresh and report.data.restored_revision >= revision)

    def fetch(self, data):
        options = {"key": data.key, "size": data.size, "sha256": data.sha256, "folder": self.volume, "id": "r"}
        replay = msgspec.json.encode(data.replay).decode()
        return self.restores.run("fetch", options | {"pod": "db-0", "pending": "r db-0", "replay": replay})

    def promote(self, data, bump=BUMP, swap_options=()):
        """Return the etcd that starts on the volume."""
        self.stop()
        etcd = Etcd(self.volume, self.module)
        scratch = self.volume / "restore-r"
        assert self.fetch(data) == {}
        bumped = (f"--bump-revision={bump}", "--mark-compacted") if bump else ()
        etcdutl(etcd, "snapshot", "restore", scratch / "snapshot.db", f"--data-dir={scratch / 'data'}", *bumped)
        assert self.restores.run("swap", {"folder": self.volume, "id": "r", **dict(swap_options)}, bucket=False) == {}
        assert sorted(path.name for path in self.volume.iterdir()) == ["before-r", "data", "restored-r"]
        return etcd


class Primary:
    def __init__(self, folder, s3, module, stack, keys=None):
        self.folder = folder
        self.s3 = s3
        self.module = module
        self.stack = stack
        self.etcd = Etcd(folder / "source", module)
        self.client = stack.enter_context(running(self.etcd))
        self.history = RandomHistory(self.client, seed=1)
        self.streamer = Streamer(folder, self.etcd.url, s3, **QUICK, merge_interval=1, encryption_keys=keys)
        stack.callback(self.streamer.stop)

    def stream(self):
        self.history.write(40)
        self.streamer.start()
        return self.write(0)

    def write(self, operations):
        self.history.write(operations)
        self.streamer.wait_until_recoverable(revision := self.client.revision())
        return revision

    def member(self, name, keys=None):
        member = Member(self.folder / name, self.s3, self.module, keys)
        self.stack.callback(member.stop)
        member.start()
        return member


@pytest.fixture
def primary(tmp_path, s3, request):
    with ExitStack() as stack:
        yield Primary(tmp_path, s3, getattr(request, "param", ETCD), stack)


def kv_hash(client):
    found = rpc.MaintenanceStub(client.channel).HashKV(rpc.HashKVRequest(), timeout=30)
    return found.hash, found.compact_revision


@pytest.mark.parametrize(
    ("primary", "bump"),
    [(ETCD, BUMP), (etcd_release("etcd-3.5.21"), 0), pytest.param("etcd-3.7.3", BUMP, marks=pytest.mark.compiled)],
    indirect=["primary"],
)
def test_members_that_are_ahead_behind_or_empty_start_with_the_same_data(primary, bump):
    revision = primary.stream()
    ahead, behind, empty = (primary.member(name) for name in ("ahead", "behind", "empty"))
    empty.stop()
    shutil.rmtree(empty.volume / "standby", ignore_errors=True)
    behind.reach(revision)
    behind.stop()
    for _ in range(3):
        primary.history.write(30)
        ahead.stop()
        ahead.start()
    target = ahead.reach(primary.write(30)).data
    revision = target.restored_revision
    expected = primary.client.keys(target.restored_revision)
    ahead.reach(primary.write(30))

    hashes = set()
    for member in (ahead, behind, empty):
        with running(member.promote(target, bump)) as client:
            primary.history.assert_restored(client, expected, revision + bump)
            hashes.add(kv_hash(client))
            client.compact(written := client.put(b"new"))
            rpc.MaintenanceStub(client.channel).Defragment(rpc.DefragmentRequest(), timeout=30)
            assert {b"new", *(key for key, kv in expected.items() if not kv.lease)} <= client.keys(written).keys()
    assert len(hashes) == 1


def test_compacted_copy_is_promoted_without_the_bucket(primary):
    primary.stream()
    member = primary.member("a")
    first = member.reach(primary.write(20))
    for _ in range(MIN_GROWTH_BYTES // 1_000_000 + 2):
        primary.client.put(b"large", os.urandom(1_000_000))

    polls = itertools.count()

    def compacted(report):
        primary.history.write(3 if next(polls) < 40 else 0)  # limited, because some values are large
        return report.floor > first.floor

    member.wait_for(compacted)
    report = member.reach(primary.write(20))
    revision = report.data.restored_revision
    assert report.data.size < MIN_GROWTH_BYTES / 2
    member.restores.place["s3-endpoint"] = f"http://127.0.0.1:{free_port()}"
    member.stop()
    assert member.fetch(report.data) == {}  # an attempt that was interrupted
    with running(member.promote(report.data)) as client:
        primary.history.assert_restored(client, primary.client.keys(revision), revision + BUMP)


def test_copy_is_extended_while_a_compaction_copies_the_later_revisions(primary, monkeypatch):
    monkeypatch.setattr("etcd_operator.standby.jobs.key_log.SYNC_BYTES", 100)
    primary.stream()
    member = primary.member("a")
    member.reach(primary.write(20))
    member.stop()
    copy = LocalCopy(member.volume)
    store = primary.streamer.store
    floor = copy.current()[1]
    ticks = itertools.count(1)
    ticks_for_old_history = 2 * len(list(copy.log.elements()))
    copy.extend(store, before := primary.write(20))

    def tick():
        if next(ticks) == ticks_for_old_history + 1:
            copy.extend(store, primary.write(20))

    copy.compact(floor, tick)
    assert copy.current()[1].revision > before
    member.start()
    report = member.reach(before)
    assert report.floor == floor.revision
    revision = report.data.restored_revision
    with running(member.promote(report.data)) as client:
        primary.history.assert_restored(client, primary.client.keys(revision), revision + BUMP)


def test_standby_follows_new_users_and_a_new_timeline(primary):
    primary.stream()
    member = primary.member("a")
    first = member.reach(primary.write(10))
    primary.etcd.ctl("user", "add", "alice", "--no-password")
    second = member.wait_for(lambda r: r.fresh and r.data.replay.settings_digest != first.data.replay.settings_digest)
    assert common_point([first, second], size=2) is None

    primary.streamer.stop()
    primary.client.compact(primary.history.write(30))
    primary.streamer.start()
    report = member.reach(primary.write(10))
    assert report.data.replay.timeline != first.data.replay.timeline
    with running(etcd := member.promote(report.data)) as client:
        assert client.keys(report.data.restored_revision + BUMP) == primary.client.keys(report.data.restored_revision)
        assert etcd.ctl("user", "list").split() == ["alice"]


def test_promoted_member_starts_without_revoked_users(primary):
    for name in ("leaver", "manual"):
        primary.etcd.ctl("user", "add", name, "--no-password")
    primary.stream()
    member = primary.member("a")
    data = member.reach(primary.write(10)).data
    with running(etcd := member.promote(data, swap_options={"reset-auth": '{"unrecorded": ["leaver"]}'})) as client:
        assert client.keys(data.restored_revision + BUMP) == primary.client.keys(data.restored_revision)
        assert etcd.ctl("user", "list").split() == ["manual"]


def test_problems_are_reported_and_destroy_nothing(primary):
    member = primary.member("a")
    assert "has no continuous backup" in member.wait_for(lambda report: report.reason == "StreamMissing").message
    target = member.reach(primary.stream()).data
    (member.volume / "data").mkdir()
    member.wait_for(lambda report: report.reason == "VolumeHasData")
    member.stop()
    other_history = msgspec.structs.replace(target, replay=msgspec.structs.replace(target.replay, digest=1))
    assert member.fetch(other_history)["reason"] == "ChainBroken"

    primary.module = f"etcd-{PREVIOUS_ETCD_VERSION}"
    assert primary.member("older").wait_for(lambda report: report.reason == "SnapshotTooNew").data is None


def test_primary_learns_of_the_promotion(primary, tmp_path):
    primary.stream()
    cluster_id = primary.streamer.store.timelines()[0].cluster_id
    promotion = Promotion(cluster="dr/db", timeline="1-a", revision=7, time="2027-01-01T00:00:00Z")
    options = {"prefix": PREFIX, "primary": cluster_id, "promotion": json.dumps(msgspec.to_builtins(promotion))}
    assert Restores(tmp_path, primary.s3).run("notify", options) == {}
    assert primary.streamer.wait_for(lambda report: report.promotion).promotion == promotion
    primary.write(10)
