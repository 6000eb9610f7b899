"""Reading, merging and pruning stored segments, on both S3 servers."""

from __future__ import annotations

import time

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import write_manifest
from common.features.backups.programs.holds import hold_snapshot
from common.storage.transfer.storage import BucketConfig
from common.text import timestamp
from etcd_operator.backup.jobs.backup import SnapshotRequest, apply_retention
from etcd_operator.stream.jobs.format.chain import ChainBroken, read_revisions
from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest
from etcd_operator.stream.jobs.format.store import Base, Segment, Timeline
from etcd_operator.stream.jobs.streamer.merge import merge_segments
from tests.support.minio import MinIO
from tests.support.s3_fixtures import MinIOBucket, Store, versitygw_only
from tests.support.streamer import PREFIX, stream_store

OWNER = Owner(uid="u")
START = 99_990
"""The revisions cross into another folder."""
DAY = 86400


class History:
    """A timeline that a test writes piece by piece. Revisions are given relative to START."""

    def __init__(self, s3: Store, timeline: str = "1-a", fork_at: int = 1000) -> None:
        self.store = stream_store(s3)
        self.id = timeline
        self.began = time.time() - 1000
        self.store.write_timeline(
            Timeline(id=timeline, cluster_id="c", start_revision=START, time=timestamp(self.began))
        )
        self.revisions = [Revision(START, [], 0, int(self.began * 1000))]
        for n in range(1, 50):
            events = [Event(b"%d %d" % (n, n >= fork_at))]
            digest = next_digest(self.revisions[-1].digest, events)
            self.revisions.append(Revision(START + n, events, digest, int(self.began + n) * 1000))

    def segment(self, first: int, last: int) -> Segment:
        body = encode_block(self.revisions[first : last + 1])
        observed = self.revisions[last].observed
        return self.store.write_segment(self.id, body, first=START + first, last=START + last, observed=observed)

    def snapshot(self, at: int, schedule: str = "hourly") -> Manifest:
        key = f"{PREFIX}/{at}.db"
        taken = timestamp(self.began + at)
        manifest = Manifest(key=key, time=taken, size=1, sha256="", owner=OWNER, schedule=schedule, revision=START + at)
        self.store.bucket.write(key, b"x")
        write_manifest(self.store.bucket, manifest)
        return manifest

    def base(self, at: int, schedule: str = "hourly") -> Base:
        revision = self.revisions[at]
        base = Base(
            timeline=self.id, manifest=self.snapshot(at, schedule), digest=revision.digest, observed=revision.observed
        )
        self.store.write_base(base)
        return base

    def windows(self) -> list[tuple[int, int]]:
        return [(w.first_revision - START, w.last_revision - START) for w in self.store.windows(self.id)]

    def segments(self) -> list[tuple[int, int]]:
        return [(s.first - START, s.last - START) for s in self.store.segments(self.id)]

    def prune(self, count: int, later: float = 0, **more) -> str:
        request = SnapshotRequest(
            endpoints=(),
            place=BucketConfig(bucket="b"),
            prefix=PREFIX,
            owner=OWNER,
            schedule="hourly",
            count=count,
            **more,
        )
        _, _, warning = apply_retention(self.store.bucket, request, OWNER, time.time() + later)
        return warning


def test_overlapping_segments_are_read_once_also_while_they_are_merged(s3: Store) -> None:
    history = History(s3)
    base = history.base(2)
    store = history.store
    for first, last in [(n, n) for n in range(1, 25)] + [(1, 4), (27, 28), (20, 30)]:
        history.segment(first, last)
    assert list(read_revisions(store, base, START + 7)) == history.revisions[3:8]
    reader = read_revisions(store, base)
    assert next(reader) == history.revisions[3]
    merged_until = merge_segments(store, history.id, 0, time.time())
    history.segment(31, 32)
    merge_segments(store, history.id, merged_until, time.time())
    assert list(reader) == history.revisions[4:33]
    assert (history.windows(), history.segments()) == ([(2, 32)], [(1, 24), (20, 30), (31, 32)])
    assert [stored.key for stored in store.bucket.list_(PREFIX)] == [f"{PREFIX}/2.db", f"{PREFIX}/2.db.json"]


@versitygw_only
@pytest.mark.parametrize(
    ("damage", "problem"),
    [("missing", "no segment contains"), ("corrupt", "does not match its checksum"), ("foreign", "different history")],
)
def test_a_broken_chain_names_the_last_reachable_revision(s3: Store, damage: str, problem: str) -> None:
    history = History(s3)
    base = history.base(0)
    history.segment(1, 5)
    history.segment(11, 15)
    if damage == "corrupt":
        key = history.segment(6, 10).key
        s3.write(key, s3.read(key)[:-1])
    if damage == "foreign":
        History(s3, fork_at=3).segment(6, 10)
    with pytest.raises(ChainBroken, match=problem) as broken:
        list(read_revisions(history.store, base))
    assert broken.value.last_revision == START + 5
    assert len(list(read_revisions(history.store, base, START + 5))) == 5
    merge_segments(history.store, history.id, 0, time.time())
    assert history.windows() == [(0, 15 if damage == "foreign" else 5)]


def test_retention_keeps_what_a_remaining_or_held_snapshot_needs(s3: Store) -> None:
    old = History(s3)
    new = History(s3, "2-b")
    held = old.base(1, "hourly.stream")
    old.segment(1, 9)
    hold_snapshot(old.store.bucket, held.manifest.key)
    for at in (10, 20, 30):
        new.base(at)
        new.segment(at - 4, at + 5)
    assert new.prune(count=2) == ""
    assert (old.windows(), new.windows(), new.segments()) == ([(1, 9)], [(20, 35)], [(16, 25), (26, 35)])

    new.snapshot(40)  # which the streamer has not seen yet
    assert new.prune(count=1, later=8 * DAY) == ""
    assert (new.store.timeline_ids(), new.windows()) == (["2-b"], [(30, 35)])

    new.snapshot(45)  # the streamer was turned off
    assert new.prune(count=1, later=2 * DAY) == ""
    assert [key for key in s3.files() if "/.stream/" in key] == []


def test_continuous_backup_keeps_its_base_however_many_snapshots_the_streamer_has_not_seen(s3: Store) -> None:
    history = History(s3)
    history.base(10, "hourly.stream")
    history.segment(11, 45)
    for at in (20, 30, 40):
        history.snapshot(at)
        assert history.prune(count=1, continuous=True) == ""
    assert history.windows() == [(10, 45)]


def test_locked_segments_get_no_delete_marker(minio: MinIO) -> None:
    s3 = MinIOBucket(minio, lock="COMPLIANCE")
    history = History(s3)
    history.base(0)
    history.segment(1, 2)
    history.segment(3, 4)
    for _ in range(2):
        merge_segments(history.store, history.id, 0, time.time())
    assert (s3.delete_markers(), history.segments()) == ([], [(1, 4)])
    merge_segments(history.store, history.id, 0, time.time() + 2 * DAY)
    assert (len(s3.delete_markers()), history.windows()) == (2, [(0, 4)])
