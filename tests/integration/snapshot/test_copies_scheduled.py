"""Scheduled copies of a real etcd's continuous backup."""

import time
from contextlib import ExitStack

import pytest

from etcd_operator.backup.jobs import backups
from etcd_operator.restore.jobs.replay.choose import preview_point
from etcd_operator.restore.jobs.replay.target import Target
from tests.integration.snapshot.test_copies import backed_up, failures, stream
from tests.support.copies import Copy, flip_byte
from tests.support.streamer import stream_store


@pytest.fixture
def copy(tmp_path, monkeypatch):
    return Copy(backups.main, tmp_path, monkeypatch, "default/db")


@pytest.fixture
def rig(copy, tmp_path):
    with ExitStack() as cleanup:
        yield backed_up(tmp_path, copy.source_config, cleanup)


def data_read(copy):
    return [key for key in copy.used("read", "stream") if key.endswith((".db", ".seg"))]


def assert_recoverable(copy, rig):
    assert failures(rig.jobs.at(copy.target_config, "q").verify()) == {}
    assert preview_point(copy.target, "q", Target())[1].revision == rig.revision


def test_only_new_segments_are_read_and_those_of_an_interrupted_run_are_not_skipped(copy, rig):
    copy.run()
    assert (list(copy.run()), data_read(copy)) == (["newest"], [])
    stream(rig, 1)
    copy.run_failing(lambda method, key: method == "read" and key.startswith("q/") and key.endswith(".seg"))
    _, segment = data_read(copy)
    flip_byte(copy.target, segment, -1)
    assert (list(copy.run()), len(data_read(copy))) == (["newest"], 2)
    assert_recoverable(copy, rig)


def test_retention_deletes_the_segments_of_expired_snapshots_for_good(copy, rig):
    copy.run()
    time.sleep(1)  # snapshots are ordered by whole seconds
    rig.jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", schedule="hourly")
    base = rig.revision
    stream(rig, 2)
    rig.running.wait_for(lambda _: len(rig.store.bases(rig.timeline)) == 3)
    for _ in range(3):
        assert list(copy.run(keep=1)) == ["newest"]
    assert data_read(copy) == []
    store = stream_store(copy.target_config, "q")
    assert [one.revision for one in store.bases(rig.timeline)] == [base]
    assert min(segment.last for segment in store.segments(rig.timeline)) == base
    assert_recoverable(copy, rig)


def test_the_copy_keeps_the_base_while_the_streamer_has_not_seen_the_newer_snapshots(copy, rig):
    rig.running.stop()
    for _ in range(2):
        time.sleep(1)
        rig.jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", schedule="hourly")
    copy.run(keep=1)
    assert_recoverable(copy, rig)


def test_the_first_timeline_of_an_emptied_bucket_follows_those_in_the_copy(copy, rig):
    copy.run()
    rig.running.stop()
    copy.empty_source()
    rig.fill(2)
    rig.running = rig.streamer()
    rig.running.wait_until_recoverable(rig.revision)
    for _ in range(2):
        stream(rig, 1)
        assert list(copy.run()) == ["newest"]
    assert [name[0] for name in stream_store(copy.target_config, "q").timeline_ids()] == ["1", "3"]
    assert_recoverable(copy, rig)


def replace_bases(copy, rig):
    """Take a snapshot, and delete the source's earlier ones as its retention would."""
    stream(rig, 1)
    rig.jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", schedule="hourly")
    stream(rig, 1)
    rig.running.wait_for(lambda _: len(rig.store.bases(rig.timeline)) == 3)
    for base in rig.store.bases(rig.timeline)[:-1]:
        copy.source.delete(base.manifest.key)
        copy.source.delete(f"{base.manifest.key}.json")


def test_revisions_that_expired_before_they_were_copied_are_reported(copy, rig):
    copy.run()
    last = rig.revision
    replace_bases(copy, rig)
    assert f"lacks revisions {last + 1} to {last + 1}" in copy.run().get("warning", "")


def test_damage_that_cannot_be_repaired_also_fails_the_retry(copy, rig):
    copy.run()
    stream(rig, 1)
    copy.run_failing(lambda method, key: method == "read" and key.startswith("q/") and key.endswith(".seg"))
    flip_byte(copy.target, data_read(copy)[-1], -1)
    replace_bases(copy, rig)
    assert [copy.run().get("reason") for _ in range(2)] == ["CopyIncomplete"] * 2
