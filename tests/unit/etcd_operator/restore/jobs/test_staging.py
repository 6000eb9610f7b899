"""The steps of a staged restore, as the Jobs and the init container run them."""

import os
import shutil
from types import SimpleNamespace

import pytest

from common.storage.failure import Failure
from etcd_operator.restore.jobs.fetch import WAL_BYTES, SnapshotObject
from etcd_operator.restore.jobs.restore import parser
from etcd_operator.restore.jobs.staging import fetch_next_to_member
from etcd_operator.restore.jobs.volume import SPARE_BYTES, MemberDataDir, remove_old_data
from etcd_operator.restore.result import NOT_STAGED, VOLUME_TOO_SMALL
from tests.support import storages
from tests.unit.etcd_operator.restore.jobs.test_restore import Killed, kill_at

PENDING = ("--pod=db-0", "--pending=r db-0")


def run(folder, step, *more):
    options = parser().parse_args([step, f"--folder={folder}", "--id=r", *more])
    options.do(options)


def write_database(data, text):
    (data / "member/snap").mkdir(parents=True)
    (data / "member/snap/db").write_text(text)


def database(folder, name="data"):
    return (folder / name / "member/snap/db").read_text()


@pytest.fixture
def volume(tmp_path):
    """A member's volume, on which etcdutl has just restored the snapshot."""
    staged = MemberDataDir(tmp_path, "r", staged=True)
    write_database(staged.data, "old")
    write_database(staged.restored, "restored")
    staged.snapshot.touch()
    return staged


@pytest.mark.parametrize("change", range(5))
def test_member_starts_on_the_staged_data_wherever_its_pod_is_killed(volume, monkeypatch, change):
    run(volume.folder, "staged")
    assert (database(volume.folder), volume.snapshot.exists()) == ("old", False)
    with monkeypatch.context() as patched, pytest.raises(Killed):
        kill_at(patched, change)
        run(volume.folder, "adopt", *PENDING)
        raise Killed
    run(volume.folder, "adopt", *PENDING)
    assert (database(volume.folder), database(volume.folder, "before-r")) == ("restored", "old")


def test_incomplete_data_is_never_put_in_place(volume):
    with pytest.raises(Failure) as failed:
        run(volume.folder, "adopt", *PENDING)
    assert (failed.value.reason, database(volume.folder)) == (NOT_STAGED, "old")


def test_data_of_another_user_is_never_put_in_place(volume, monkeypatch):
    run(volume.folder, "staged")
    monkeypatch.setattr(os, "getuid", lambda: volume.real.stat().st_uid + 1)
    with pytest.raises(Failure, match="belongs to user"):
        run(volume.folder, "adopt", *PENDING)
    assert database(volume.folder) == "old"


def test_member_that_has_responded_is_not_restored_again(volume):
    run(volume.folder, "staged")
    run(volume.folder, "adopt", "--pod=db-0", "--pending=r db-1")
    assert database(volume.folder) == "old"


def test_cancelling_deletes_only_the_staged_data(volume):
    write_database(volume.folder / "before-earlier", "kept")
    run(volume.folder, "unstage")
    assert sorted(path.name for path in volume.folder.iterdir()) == ["before-earlier", "data"]


@pytest.mark.parametrize("later", [lambda folder: MemberDataDir(folder, "r").begin(), remove_old_data])
def test_restore_without_staging_frees_its_space(volume, later):
    later(volume.folder)
    assert not volume.scratch.exists()


def test_staging_leaves_the_running_member_room_to_grow_and_deletes_nothing_for_it(volume, tmp_path, monkeypatch):
    write_database(volume.folder / "before-earlier", "kept")
    snapshot = SnapshotObject(storages.volume(tmp_path / "bucket"), "1.db", 10, "0" * 64)
    enough_when_stopped = 20 + WAL_BYTES
    monkeypatch.setattr(shutil, "disk_usage", lambda folder: SimpleNamespace(free=enough_when_stopped + SPARE_BYTES))
    with pytest.raises(Failure) as failed:
        fetch_next_to_member(volume, snapshot)
    assert (failed.value.reason, database(volume.folder, "before-earlier")) == (VOLUME_TOO_SMALL, "kept")
