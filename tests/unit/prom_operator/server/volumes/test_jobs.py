"""The program that copies a volume."""

import json
import os

import pytest

from common.storage.failure import Failure
from prom_operator.server.volumes import jobs
from prom_operator.server.volumes.jobs import copy_entries, list_entries, main


@pytest.fixture
def source(tmp_path):
    root = tmp_path / "source"
    for directory in ("db/block", "db/snapshots", "db/empty", "lost+found"):
        (root / directory).mkdir(parents=True)
    (root / "db/block/chunks").write_bytes(os.urandom(3 << 20))
    (root / "db/block/chunks").chmod(0o640)
    (root / "db/snapshots/chunks").hardlink_to(root / "db/block/chunks")
    (root / "db/link").symlink_to("block")
    return root


@pytest.fixture
def target(tmp_path):
    (tmp_path / "target/lost+found").mkdir(parents=True)
    return tmp_path / "target"


def run(source, target, *more, move="a", capacity=4 << 20):
    log = target.parent / "log"
    options = [f"--source={source}", f"--target={target}", f"--move={move}", f"--capacity={capacity}"]
    return main([*options, f"--termination-log={log}", *more]), json.loads(log.read_text()).get("reason", "")


def test_files_keep_their_contents_modes_times_and_links(source, target):
    assert run(source, target) == (0, "")
    assert [entry.path for entry in list_entries(target)] == [entry.path for entry in list_entries(source)]
    old = source / "db/block/chunks"
    new = target / "db/block/chunks"
    assert new.read_bytes() == old.read_bytes()
    assert (new.stat().st_mode, new.stat().st_mtime_ns) == (old.stat().st_mode, old.stat().st_mtime_ns)
    assert new.samefile(target / "db/snapshots/chunks")
    assert (target / "db/link").is_symlink()


def test_a_retry_removes_what_the_earlier_attempt_wrote(source, target):
    run(source, target)
    (source / "db/snapshots/chunks").unlink()
    assert run(source, target) == (0, "")
    assert not (target / "db/snapshots/chunks").exists()


def test_a_volume_with_other_data_is_not_cleared(source, target):
    run(source, target, move="earlier")
    assert run(source, target) == (2, "VolumeNotEmpty")
    assert (target / "db/block/chunks").exists()


@pytest.mark.parametrize(("share", "result"), [(0.8, (0, "")), (0.7, (2, "VolumeTooSmall"))])
def test_the_check_counts_linked_files_once_and_copies_nothing(source, target, share, result):
    assert run(source, target, "--check-only", f"--share={share}") == result
    assert not list(list_entries(target))


def test_a_source_that_changes_fails_the_copy(source, target):
    entries = list(list_entries(source))
    (source / "db/wal").write_text("new")
    with pytest.raises(Failure, match="changed"):
        copy_entries(entries, source, target)


def test_a_corrupt_copy_is_detected(source, target, monkeypatch):
    monkeypatch.setattr(jobs, "fsync_path", lambda path: path.is_file() and path.write_bytes(b"corrupt"))
    assert run(source, target) == (1, "ChecksumMismatch")
