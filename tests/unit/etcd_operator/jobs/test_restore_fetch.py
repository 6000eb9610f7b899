"""How the download of a snapshot reports errors of the volume."""

import errno
import os

import pytest

from common.snapshot.failure import Failure
from common.snapshot.storage import BucketConfig
from etcd_operator.jobs import restore_fetch, restore_volume
from etcd_operator.jobs.restore_volume import MemberDataDir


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
    def write_file(*_):
        raise OSError(number, os.strerror(number))

    monkeypatch.setattr(restore_volume, "write_file", write_file)
    snapshot = restore_fetch.SnapshotObject(BucketConfig(bucket="b", endpoint="http://127.0.0.1:1"), "key", 1, "")
    with pytest.raises(Failure, match=f"{reason}: .*{os.strerror(number)}"):
        restore_fetch.fetch_snapshot(MemberDataDir(tmp_path, "id"), snapshot, needed=True)
