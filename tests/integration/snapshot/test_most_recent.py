"""What a restore, a download and a drill take if nothing is named, with a real etcd and streamer."""

import os
import shutil
import subprocess
import sys
import time
from contextlib import ExitStack

import msgspec
import pytest

from common.features.backups.formats.listing import from_log
from common.features.backups.workloads.arguments import format_args
from tests.integration.snapshot.streaming import Rig
from tests.integration.snapshot.test_copies import backed_up, flip
from tests.support.etcd.history import restore_snapshot, running
from tests.support.job_programs import ROOT, Jobs
from tests.support.servers import Etcd
from tests.support.storages import job_options, volume

SNAPSHOT_REVISION = 4
LAST_REVISION = 7


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    folder = tmp_path_factory.mktemp("original")
    with ExitStack() as cleanup:
        return backed_up(folder, volume(folder / "backups"), cleanup)


@pytest.fixture
def jobs(original, tmp_path):
    jobs = Jobs("etcd_operator", tmp_path, volume(tmp_path / "source"))
    jobs.files = shutil.copytree(original.s3.directory, tmp_path / "source", dirs_exist_ok=True) / "default/db"
    return jobs


def shown(jobs):
    """Return what the Job of `triad restore` reports."""
    options = job_options(jobs.config) | {"prefix": jobs.prefix, "termination-log": jobs.folder / "listed"}
    words = ["list-snapshots", "--select=latest", "--most-recent", *format_args(options)]
    done = subprocess.run([sys.executable, "-m", "etcd_operator", *words], cwd=ROOT, capture_output=True, check=True)
    return from_log(done.stdout)


def restored(jobs, chosen):
    """Return the users and the number of keys of a member that has fetched a selection."""
    replay = msgspec.json.encode(chosen["replay"]).decode() if "replay" in chosen else None
    member = {"folder": jobs.folder, "id": "r", "pod": "db-0", "pending": "r db-0", "prefix": None, "replay": replay}
    result = jobs.run("restore", "fetch", **{name: chosen[name] for name in ("key", "size", "sha256")}, **member)
    assert result["exit"] == 0, result
    return contents(jobs.folder / "restore-r/snapshot.db")


def contents(file):
    (folder := file.parent / "member").mkdir()
    restore_snapshot(file, etcd := Etcd(folder))
    with running(etcd) as client:
        return etcd.ctl("user", "list").split(), len(client.keys())


def test_restore_has_every_write_of_the_continuous_backup(jobs):
    chosen = jobs.run("restore", "choose")["chosen"]
    assert (restored(jobs, chosen), chosen.get("warning")) == (([], LAST_REVISION - 1), None)
    listing = shown(jobs)
    assert (listing.snapshots[0].key, listing.target.revision) == (chosen["key"], LAST_REVISION)


def test_named_snapshot_is_restored_without_the_continuous_backup(jobs):
    (file,) = jobs.files.glob("*-hourly.db")
    for name in ({"key": f"default/db/{file.name}"}, {"before_revision": LAST_REVISION}):
        chosen = jobs.run("restore", "choose", **name)["chosen"]
        assert (chosen["revision"], chosen.get("replay")) == (SNAPSHOT_REVISION, None)


@pytest.mark.parametrize("damage", [os.unlink, flip])
def test_damaged_stream_is_restored_as_far_as_it_goes_and_says_so(jobs, damage):
    (segment,) = jobs.files.glob(".stream/*/recent/*/*6-6-*.seg")
    damage(segment)
    chosen = jobs.run("restore", "choose")["chosen"]
    point = shown(jobs).target
    assert (chosen["replay"]["revision"], point.revision, point.warning) == (5, 5, chosen["warning"])
    assert "The last reachable revision" in point.warning
    pinned = jobs.run("restore", "choose", key=chosen["key"], to_revision=5, timeline=point.timeline)["chosen"]
    assert restored(jobs, pinned) == ([], 4)
    assert jobs.run("restore", "drill", folder=jobs.folder)["reason"] == "ChainBroken"


def test_stream_without_a_base_gives_way_to_the_snapshot_and_says_so(jobs):
    for record in jobs.files.glob(".stream/*/bases/*"):
        record.unlink()
    chosen = jobs.run("restore", "choose")["chosen"]
    point = shown(jobs).target
    assert (chosen["revision"], point.revision, point.timeline) == (SNAPSHOT_REVISION, SNAPSHOT_REVISION, "")
    assert point.warning == chosen["warning"]
    assert point.warning.startswith("Using the newest full snapshot")


def test_truncated_newest_snapshot_is_named(tmp_path):
    with ExitStack() as cleanup:
        rig = Rig(tmp_path, volume(tmp_path / "backups"), cleanup)
        rig.start_etcd()
        jobs = Jobs("etcd_operator", tmp_path, rig.s3)
        older = snapshot(rig, jobs)
        assert jobs.run("restore", "choose")["chosen"].get("warning") is None
        newer = snapshot(rig, jobs)
    os.truncate(tmp_path / "backups" / newer, 5000)
    chosen = jobs.run("restore", "choose")["chosen"]
    assert (chosen["key"], newer in chosen["warning"]) == (older, True)


def snapshot(rig, jobs):
    time.sleep(1)  # the time of a snapshot has whole seconds
    return jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", schedule="hourly")["taken"][0]


@pytest.mark.parametrize("writes", [0, 2], ids=["only a new user", "more keys"])
def test_snapshot_from_after_the_streamer_stopped_is_the_most_recent(tmp_path, writes):
    with ExitStack() as cleanup:
        rig = backed_up(tmp_path, volume(tmp_path / "backups"), cleanup)
        rig.running.stop()
        rig.etcd.ctl("user", "add", "later:secret")
        rig.fill(writes)
        key = snapshot(rig, rig.jobs)
    chosen = rig.jobs.run("restore", "choose")["chosen"]
    assert restored(rig.jobs, chosen) == (["later"], LAST_REVISION - 1 + writes)
    assert shown(rig.jobs).snapshots[0].key == key
    assert rig.jobs.run("restore", "drill", folder=tmp_path, to_latest=True)["chosen"]["key"] == key


def test_download_has_every_write_of_the_continuous_backup(jobs):
    listing = shown(jobs)
    point = {"timeline": listing.target.timeline, "to_revision": listing.target.revision}
    result, (received,) = jobs.download(select=listing.snapshots[0].key, **point)
    (file := jobs.folder / "downloaded.db").write_bytes(received)
    assert (result["report"].size, contents(file)) == (len(received), ([], LAST_REVISION - 1))


def test_drill_of_any_schedule_restores_what_a_restore_would(jobs):
    assert jobs.run("restore", "drill", folder=jobs.folder)["chosen"]["replay"]["revision"] == LAST_REVISION
