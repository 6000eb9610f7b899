"""How often a follower reads the backup, and when it calls its copy fresh. Time is simulated."""

import hashlib
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from aetcd import rpc

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.lineage.model import Ancestry, Branch, Fork
from common.features.backups.lineage.store import record_branch
from common.features.backups.programs.catalog import write_manifest
from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.transfer.storage import Storage
from etcd_operator.restore.jobs.fetch import empty_snapshot
from etcd_operator.standby.jobs import follower
from etcd_operator.standby.observation import MAX_LAG_SECONDS
from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest
from etcd_operator.stream.jobs.format.store import Base, StreamStore, Timeline
from tests.support.storages import volume

PREFIX = "prod/db"
HOUR = 3600


class Backup:
    """A fake streamer, which writes the real format to a directory."""

    def __init__(self, place):
        self.store = StreamStore(open_storage(place), PREFIX)
        self.start_timeline("1-a")

    def start_timeline(self, timeline, uid="primary"):
        self.timeline = timeline
        self.revision = 1
        self.digest = 0
        body = empty_snapshot()
        manifest = Manifest(
            key=f"{PREFIX}/{timeline}.db",
            time="2027-01-01T00:00:00Z",
            size=len(body),
            sha256=hashlib.sha256(body).hexdigest(),
            owner=Owner(uid=uid),
            revision=1,
        )
        self.store.bucket.write(manifest.key, body)
        self.store.write_timeline(Timeline(id=timeline, cluster_id="c1", start_revision=1, time=manifest.time))
        self.store.write_base(Base(timeline=timeline, manifest=manifest, digest=0, observed=0))

    def write(self):
        self.revision += 1
        events = [Event(rpc.KeyValue(key=b"key", mod_revision=self.revision).SerializeToString(), False)]
        self.digest = next_digest(self.digest, events)
        block = encode_block([Revision(self.revision, events, self.digest, 1000)])
        self.store.write_segment(self.timeline, block, first=self.revision, last=self.revision, observed=1000)


class Member:
    """A follower with a simulated clock. Each call of a storage primitive counts as a request."""

    def __init__(self, folder, monkeypatch):
        place = volume(folder / "backup")
        self.backup = Backup(place)
        self.now = 0.0
        self.next_poll = 0.0
        self.requests = Counter()
        self.on_request = lambda: None
        storage = open_storage(place)
        for name in Storage.__abstractmethods__:
            setattr(storage, name, self._counted(name, getattr(storage, name)))
        monkeypatch.setattr(follower, "open_storage", lambda *_, **__: storage)
        self.follower = follower.Follower(folder, place, PREFIX, "", clock=lambda: self.now)

    def _counted(self, name, method):
        def counted(*arguments, **options):
            self.requests[name] += 1
            self.on_request()
            return method(*arguments, **options)

        return counted

    def poll(self):
        self.next_poll = self.now + self.follower.run_once()

    def run(self, seconds):
        end = self.now + seconds
        while self.next_poll <= end:
            self.now = self.next_poll
            self.poll()
        self.now = end

    def ask_for_fresh_report(self, pool):
        """Return the future report once the request has reached the follower."""
        report = pool.submit(self.follower.report, fresh=True)
        assert self.follower._report_requested.wait(60)
        self.now += 0.125
        return report

    @property
    def is_current(self):
        replay = self.follower.report().data.replay
        return (replay.timeline, replay.revision) == (self.backup.timeline, self.backup.revision)


@pytest.fixture
def idle(tmp_path, monkeypatch):
    """A member that has just polled a backup without recent writes."""
    member = Member(tmp_path, monkeypatch)
    member.run(120)
    member.run(member.next_poll - member.now)
    member.requests.clear()
    return member


def unreachable():
    raise Failure("EndpointUnreachable", "no route")


def test_three_idle_members_make_at_most_three_million_requests_a_month(idle):
    for _ in range(HOUR):
        idle.run(1)
        report = idle.follower.report()
        assert report.lag_seconds < MAX_LAG_SECONDS / 3
        assert report.lag_seconds < report.poll_seconds
    assert 3 * idle.requests.total() * 24 * 30 <= 3_000_000


@pytest.mark.parametrize(("interval", "writes"), [(1, 70), (50, 3)])
def test_only_the_first_write_after_idling_takes_more_than_a_second(idle, interval, writes):
    idle.backup.write()
    idle.run(8)
    assert idle.is_current
    for _ in range(writes):
        idle.run(interval - 1)
        idle.backup.write()
        idle.run(1)
        assert idle.is_current


def test_idle_member_finds_a_new_timeline(idle):
    idle.backup.start_timeline("2-b")
    idle.run(16)
    assert idle.is_current


@pytest.mark.parametrize("elsewhere", [False, True])
def test_member_follows_a_recovered_primary_but_not_a_test_in_another_kubernetes_cluster(idle, elsewhere):
    ancestry = Ancestry(forks=(Fork(("primary",)),), time="2027-01-01T00:00:00Z", remote_parent=elsewhere)
    record_branch(idle.backup.store.bucket, PREFIX, Branch(owner=Owner(uid="restored"), ancestry=ancestry))
    idle.backup.start_timeline("2-b", "restored")
    idle.run(16)
    assert idle.is_current != elsewhere
    assert idle.follower.report().reason == ("BackupsDiverged" if elsewhere else "")
    idle.backup.start_timeline("3-c")
    idle.run(16)
    assert idle.is_current


def test_fresh_report_has_what_was_written_during_the_pause(idle, monkeypatch):
    monkeypatch.setattr(follower, "FRESH_TIMEOUT_SECONDS", 60)
    idle.backup.write()
    with ThreadPoolExecutor(1) as pool:
        report = idle.ask_for_fresh_report(pool)
        idle.poll()
    assert report.result().fresh
    assert report.result().data.restored_revision == idle.backup.revision


def test_request_for_a_fresh_report_also_looks_for_a_new_timeline(idle, monkeypatch):
    monkeypatch.setattr(follower, "FRESH_TIMEOUT_SECONDS", 0)
    for timeline in ("2-b", "3-c"):
        idle.backup.start_timeline(timeline)
        assert not idle.follower.report(fresh=True).fresh
        idle.poll()
        assert idle.is_current


@pytest.mark.parametrize(
    ("taken", "revision", "named"),
    [("2027-01-02T00:00:00Z", 3, True), ("2027-01-02T00:00:00Z", 2, False), ("2026-12-31T00:00:00Z", 3, False)],
    ids=["after the streamer has failed", "within the stream", "before a rollback"],
)
def test_fresh_report_names_a_snapshot_with_writes_that_the_stream_lacks(idle, monkeypatch, taken, revision, named):
    monkeypatch.setattr(follower, "FRESH_TIMEOUT_SECONDS", 0)
    idle.backup.write()
    key = f"{PREFIX}/scheduled.db"
    manifest = Manifest(key=key, time=taken, size=1, sha256="", owner=Owner(uid="primary"), revision=revision)
    idle.backup.store.bucket.write(key, b"x")
    write_manifest(idle.backup.store.bucket, manifest)
    idle.follower.report(fresh=True)
    idle.poll()
    assert (key in idle.follower.report().data.warning) == named


def test_poll_before_the_request_does_not_make_a_report_fresh(idle, monkeypatch):
    monkeypatch.setattr(follower, "FRESH_TIMEOUT_SECONDS", 0)
    idle.follower.report(fresh=True)
    idle.poll()
    idle.backup.write()
    assert not idle.follower.report(fresh=True).fresh
    assert not idle.follower.report().fresh


@pytest.mark.parametrize("pause", [2, 8])
def test_outage_counts_from_the_first_failed_poll_and_is_retried_every_second(idle, pause):
    idle.on_request = unreachable
    idle.now += pause
    idle.poll()
    idle.run(29)
    assert idle.follower.report().stalled_seconds == 29
    idle.on_request = lambda: None
    idle.backup.write()
    idle.run(1)
    assert idle.is_current
