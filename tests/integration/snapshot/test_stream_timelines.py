"""The streamer starts a new timeline exactly when the cluster does not continue the stored history."""

from __future__ import annotations

import shutil

import pytest

from tests.integration.snapshot.conftest import Run
from tests.integration.snapshot.streaming import Rig, rig
from tests.support.s3_fixtures import versitygw_only
from tests.support.versions import ETCD
from tests.support.waiting import eventually

__all__ = ["rig"]
pytestmark = versitygw_only


@pytest.mark.parametrize("module", ["etcd-3.4.23", ETCD])
def test_only_a_compaction_beyond_the_stored_revision_is_a_gap(rig: Rig, module: str) -> None:
    """3.4.23 omits the deletions of the compaction revision from a watch."""
    rig.start_etcd(module)
    rig.compact(rig.fill(3))
    streamer = rig.streamer()
    first = streamer.wait_until_recoverable(4).timeline
    streamer.stop()
    streamer.start()  # with nothing stored but a snapshot
    streamer.wait_until_recoverable(rig.write((b"key-0", None), (b"a", b"1")))
    streamer.stop()
    rig.compact(rig.revision)
    streamer.start()
    report = streamer.wait_until_recoverable(rig.write((b"b", b"1")))
    assert (report.timeline, report.last_gap) == (first, None)
    rig.assert_stored(first, 4)

    streamer.stop()
    rig.compact(rig.write((b"key-1", None), (b"c", b"1")))
    streamer.start()
    streamer.wait_until_recoverable(7)
    report = streamer.wait_until_recoverable(rig.write((b"d", b"1")))
    assert [(window.first_revision, window.last_revision) for window in report.windows] == [(4, 6), (7, 8)]
    assert report.last_gap is not None
    assert "compacted revision 7" in report.last_gap.message
    assert b"triad_etcd_stream_gaps_total 1.0" in streamer.get("/metrics")


def test_a_rollback_under_the_same_cluster_id_and_a_new_cluster_each_start_a_timeline(rig: Rig) -> None:
    rig.start_etcd()
    streamer = rig.streamer()
    first = streamer.wait_until_recoverable(1).timeline
    rig.fill(2)
    rig.save_member()
    rig.write((b"a", b"lost"))
    streamer.wait_until_recoverable(rig.write((b"b", b"the same in both histories")))
    assert Run(rig.folder, rig.url, rig.s3).end()["exit"] == 0
    eventually(lambda: [base.revision for base in rig.store.bases(first)] == [1, 5], streamer.report)
    streamer.stop()
    lost = dict(rig.history)
    rig.write((b"c", b"lost"))
    unseen = Run(rig.folder, rig.url, rig.s3).end()["taken"][0]

    rig.rebuild_from_saved()
    assert rig.write((b"a", b"other")) == 4
    rig.write((b"b", b"the same in both histories"))
    rig.write((b"c", b"other"))
    streamer.start()
    second = streamer.wait_until_recoverable(6).timeline
    streamer.wait_until_recoverable(rig.fill(2))
    rig.assert_stored(first, 1, lost)
    rig.assert_stored(second, 6)

    rig.rebuild_from_saved()  # while the streamer runs
    streamer.wait_for(lambda report: report.streaming and report.timeline.startswith("3-"))
    rig.etcd.stop()
    shutil.rmtree(rig.folder / "data")
    rig.etcd.start("--initial-cluster-token=restored")
    report = streamer.wait_for(lambda report: report.streaming and report.timeline.startswith("4-"))
    timelines = rig.store.timelines()
    assert [timeline.reason for timeline in timelines] == ["", "Diverged", "Diverged", "ClusterReplaced"]
    assert [window.timeline for window in report.windows] == [timeline.id for timeline in timelines]
    assert unseen not in [base.manifest.key for timeline in timelines for base in rig.store.bases(timeline.id)]


def test_a_damaged_stream_gets_a_new_base(rig: Rig) -> None:
    rig.start_etcd()
    streamer = rig.streamer()
    first = streamer.wait_until_recoverable(1).timeline
    for _ in range(3):
        streamer.wait_until_recoverable(rig.fill(1))
    rig.s3.delete(list(rig.store.segments(first))[1].key)
    report = streamer.wait_for(lambda report: len(report.windows) == 2)
    assert [(window.first_revision, window.last_revision) for window in report.windows] == [(1, 2), (4, 4)]

    streamer.stop()
    rig.s3.write(list(rig.store.segments(first))[-1].key, b"garbage")
    streamer.start()
    streamer.wait_until_recoverable(4)
    assert [timeline.reason for timeline in rig.store.timelines()] == ["", "StreamDamaged"]


def test_nothing_is_written_under_the_prefix_of_another_cluster(rig: Rig) -> None:
    rig.start_etcd()
    rig.store.bucket.write("default/db/.owner.json", b'{"uid": "other"}')
    rig.streamer().wait_for(lambda report: report.reason == "PrefixTaken")
    assert rig.s3.files() == ["default/db/.owner.json"]


def test_stream_continues_under_the_prefix_of_a_former_owner(rig):
    rig.start_etcd()
    rig.fill(1)
    rig.store.bucket.write("default/db/.owner.json", b'{"uid": "original", "clusterId": "a1"}')
    rig.streamer(former_owner="original/a1").wait_until_recoverable(rig.revision)
    assert b'"predecessors":["original"]' in rig.s3.read("default/db/.owner.json")
