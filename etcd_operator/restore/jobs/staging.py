"""The steps that restore a snapshot on the volume of a running member, and later put the result in place."""

from __future__ import annotations

import os
import shutil

from common.sdk import Failure
from common.sdk.storage import fsync_path, remove_path, translate_volume_errors
from etcd_operator.restore.jobs.fetch import SnapshotObject, download_and_replay
from etcd_operator.restore.jobs.volume import SPARE_BYTES, MemberDataDir
from etcd_operator.restore.result import NOT_STAGED, VOLUME_TOO_SMALL


def fetch_next_to_member(volume: MemberDataDir, snapshot: SnapshotObject) -> None:
    """Download the snapshot, if the member's database could still double afterwards. Raises Failure."""
    with translate_volume_errors(volume.folder):
        remove_path(volume.scratch)
        needed = snapshot.needed_bytes + _database_bytes(volume) + SPARE_BYTES
        if (free := shutil.disk_usage(volume.folder).free) < needed:
            raise Failure(VOLUME_TOO_SMALL, f"The volume has {free} bytes free, and staging needs {needed}")
        volume.scratch.mkdir()
        download_and_replay(volume, snapshot)


def _database_bytes(volume: MemberDataDir) -> int:
    return (volume.data / "member/snap/db").stat().st_size


def finish_staging(volume: MemberDataDir) -> None:
    """Mark the restored data as complete, once it would outlast a power failure. Raises Failure."""
    with translate_volume_errors(volume.folder):
        remove_path(volume.snapshot)
        for path in (volume.database, *volume.restored.rglob("*"), volume.restored, volume.scratch):
            fsync_path(path)
        volume.real.touch()
        fsync_path(volume.scratch)
        fsync_path(volume.folder)


def require_staged(volume: MemberDataDir) -> None:
    """Raise Failure unless the member can use the staged data. A Job may have run as another user."""
    with translate_volume_errors(volume.folder):
        if not volume.real.exists():
            raise Failure(NOT_STAGED, f"{volume.scratch} does not have the restored data")
        if (owner := volume.real.stat().st_uid) != os.getuid():
            raise Failure(NOT_STAGED, f"{volume.scratch} belongs to user {owner}, and etcd runs as {os.getuid()}")
