"""What `triad restore` shows is what is restored, with a real etcd, streamer and S3 server."""

from __future__ import annotations

import subprocess
import sys
import time

import msgspec
import pytest

from common.cli.features.backup import Place, RestoreRequest, Subject
from common.features.backups.api import Destination
from common.features.backups.formats.listing import from_log
from common.features.backups.workloads.arguments import format_args
from common.storage.failure import Failure
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.cli.backup import BACKUP
from etcd_operator.restore.arguments import choose_args
from etcd_operator.restore.jobs import restore
from etcd_operator.restore.jobs.replay.target import format_time
from etcd_operator.restore.observation import resolve_source
from tests.integration.snapshot.conftest import ROOT, Run
from tests.integration.snapshot.streaming import rig
from tests.support.etcd.history import restore_snapshot, running
from tests.support.servers import Etcd
from tests.support.streamer import PREFIX
from tests.support.waiting import eventually

__all__ = ["rig"]


@pytest.fixture
def streamer(rig, monkeypatch):
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    rig.start_etcd()
    rig.fill(1)
    streamer = rig.streamer()
    streamer.wait_until_recoverable(rig.revision)
    return streamer


def now():
    time.sleep(0.01)
    return format_time(int(time.time() * 1000))


def bucket(rig):
    return format_args({"bucket": rig.s3.bucket, "s3-endpoint": rig.s3.url, "credentials": rig.s3.keys})


def step(rig, name, *options):
    parsed = restore.parser().parse_args([name, *options, *bucket(rig)])
    return parsed.do(parsed).chosen


def preview(rig, target):
    """Run the command's Job, and return its listing and the source of the EtcdRestore that the command creates."""
    options = [*bucket(rig), f"--prefix={PREFIX}", f"--termination-log={rig.folder / 'message'}", target]
    command = [sys.executable, "-m", "etcd_operator", "list-snapshots", *options]
    shown = from_log(subprocess.run(command, cwd=ROOT, capture_output=True, check=True).stdout)
    place = Place(Destination(bucket=rig.s3.bucket), "")
    subject = Subject(None, None, "default", "db")
    point = shown.target if shown.target.timeline else None
    request = RestoreRequest(subject, place, shown.snapshots, "copy", {"version": "3.6.16"}, {}, 0.0, point)
    return shown, BACKUP.restore_fields(request)["source"]


def choose(rig, **source):
    """Run the operator's Job for the source of an EtcdRestore."""
    requested = msgspec.convert({"destination": {"bucket": rig.s3.bucket}} | source, RestoreFrom)
    return step(rig, *choose_args(resolve_source(requested, PREFIX, (), {}), "3.6.16")[2:])


def restored_users_and_keys(rig, chosen):
    replay = msgspec.json.encode(chosen.replay).decode() if chosen.replay else None
    selected = {"key": chosen.key, "size": chosen.size, "sha256": chosen.sha256, "replay": replay}
    step(rig, "fetch", *format_args(selected | {"folder": rig.folder, "id": "r", "pod": "db-0", "pending": "r db-0"}))
    (folder := rig.folder / "copy").mkdir()
    restore_snapshot(rig.folder / "restore-r" / "snapshot.db", etcd := Etcd(folder))
    with running(etcd) as client:
        return etcd.ctl("user", "list").split(), len(client.keys())


def add_user_and_await_its_base(rig, streamer):
    timeline = streamer.report().timeline
    known = len(rig.store.bases(timeline))
    rig.etcd.ctl("user", "add", "later:secret")
    eventually(lambda: len(rig.store.bases(timeline)) > known)


@pytest.mark.parametrize("to", ["time", "revision", "latest"])
def test_restore_has_the_snapshot_and_revision_that_were_shown(rig, streamer, to):
    streamer.wait_until_recoverable(rig.fill(5))
    target = {"time": f"--to-time={now()}", "revision": f"--to-revision={rig.revision}", "latest": "--to-latest"}[to]
    shown, source = preview(rig, target)
    add_user_and_await_its_base(rig, streamer)
    streamer.wait_until_recoverable(rig.fill(9))
    chosen = choose(rig, **source)
    assert restored_users_and_keys(rig, chosen) == ([], 5)
    assert (chosen.key, chosen.replay.timeline) == (shown.snapshots[0].key, shown.target.timeline)
    assert chosen.restored_revision == shown.target.revision == 7


def test_snapshot_that_started_in_the_second_of_the_target_is_not_its_base(rig, streamer):
    time.sleep(1)
    add_user_and_await_its_base(rig, streamer)
    newest = rig.store.bases(streamer.report().timeline)[-1].manifest
    assert restored_users_and_keys(rig, choose(rig, toTime=newest.time)) == ([], 1)


@pytest.mark.parametrize("afterwards", ["nothing", "caught up", "gap"])
def test_time_after_the_last_segment_gets_the_newer_full_snapshot(rig, streamer, afterwards):
    streamer.stop()
    rig.fill(100)
    too_early = now()
    assert Run(rig.folder, rig.url, rig.s3).end()["exit"] == 0
    target = now()
    time.sleep(1)  # a timeline's start has whole seconds
    rig.fill(102)
    if afterwards == "gap":
        rig.compact(rig.revision)
    if afterwards != "nothing":
        rig.streamer().wait_until_recoverable(rig.revision)
    chosen = choose(rig, toTime=target)
    assert (chosen.restored_revision, f"and {target} are not restored" in chosen.warning) == (102, True)
    shown, source = preview(rig, f"--to-time={target}")
    assert (shown.target.revision, shown.target.warning, source["key"]) == (102, chosen.warning, chosen.key)
    if afterwards == "gap":
        with pytest.raises(Failure, match="TargetNotRecoverable"):
            choose(rig, toTime=too_early)
    else:
        assert choose(rig, toTime=too_early).restored_revision == 2
