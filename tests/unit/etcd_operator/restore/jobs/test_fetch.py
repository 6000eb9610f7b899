"""How the download of a snapshot handles errors of the volume and a crash of the node."""

import errno
import hashlib
import os

import pytest

from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from etcd_operator.restore.jobs import fetch
from etcd_operator.restore.jobs import volume as restore_volume
from etcd_operator.restore.jobs.volume import MemberDataDir
from tests.support import storages


@pytest.mark.parametrize(
    ("number", "reason"),
    [
        (errno.ENOSPC, "VolumeTooSmall"),
        (errno.EDQUOT, "VolumeTooSmall"),
        (errno.EACCES, "VolumeError"),
        (errno.EROFS, "VolumeError"),
        (errno.EIO, "VolumeError"),
    ],
)
def test_only_a_lack_of_space_means_that_the_volume_is_too_small(tmp_path, monkeypatch, number, reason):
    def write_file(*_, **__):
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(restore_volume, "write_file", write_file)
    snapshot = fetch.SnapshotObject(BucketConfig(bucket="b", endpoint="http://127.0.0.1:1"), "key", 1, "")
    with pytest.raises(Failure, match=f"{reason}: .*{os.strerror(number)}"):
        fetch.fetch_snapshot(MemberDataDir(tmp_path, "id"), snapshot, needed=True)


@pytest.mark.parametrize("left", [b"", b"snap", bytes(8)])
def test_download_is_not_synced_and_is_repeated_if_a_crash_has_damaged_it(tmp_path, monkeypatch, left):
    place = storages.volume(tmp_path / "backup")
    (tmp_path / "backup" / "key").write_bytes(b"snapshot")
    snapshot = fetch.SnapshotObject(place, "key", 8, hashlib.sha256(b"snapshot").hexdigest())
    volume = MemberDataDir(tmp_path, "id")
    synced = []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append(os.fstat(descriptor).st_ino))
    fetch.fetch_snapshot(volume, snapshot, needed=True)
    assert volume.snapshot.stat().st_ino not in synced

    volume.snapshot.write_bytes(left)
    fetch.fetch_snapshot(volume, snapshot, needed=True)
    assert volume.snapshot.read_bytes() == b"snapshot"


def test_snapshot_with_another_checksum_is_not_kept(tmp_path):
    place = storages.volume(tmp_path / "backup")
    (tmp_path / "backup" / "key").write_bytes(b"snapshut")
    snapshot = fetch.SnapshotObject(place, "key", 8, hashlib.sha256(b"snapshot").hexdigest())
    volume = MemberDataDir(tmp_path, "id")
    with pytest.raises(Failure, match="ChecksumMismatch"):
        fetch.fetch_snapshot(volume, snapshot, needed=True)
    assert not volume.snapshot.exists()
