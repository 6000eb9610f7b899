"""Downloads the selected snapshot, or writes an empty placeholder, to a member's volume.

One pod of a StatefulSet cannot skip an init container, and etcd's image has no shell to make the restore conditional. A
pod with nothing to restore therefore restores the placeholder and discards the result. The placeholder is `etcdctl
snapshot save` of an empty etcd 3.5; older and newer versions accept it too.
"""

from __future__ import annotations

import base64
import hashlib
import logging
import shutil
import zlib
from functools import partial
from pathlib import Path

from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import BucketConfig, open_storage, remove_path, translate_volume_errors
from etcd_operator.restore.jobs.volume import MemberDataDir, download_verified
from etcd_operator.restore.result import RESTORE_NOT_PENDING, VOLUME_TOO_SMALL, Replay

log = logging.getLogger(__name__)

WAL_BYTES = 128 << 20
"""etcd preallocates 64 MB each for the current and the next WAL file."""
_COMPRESSED_EMPTY_SNAPSHOT = (
    "eNrt2j1v00AYB/DYCW9VRNkZqE6qQCKkfmlt4hFYkMpSVCQKIbjORbXql8p2IqrSgQ8AfAGGjkxIDN1BMLEzwABSJyQUdhbgTB5HcUVrJKiIyv"
    "8X2efHPsd3PsvSc3KpNFChsv++2pfTjVP5/Znv5AjFx6l8szTx8fzdS60SAAAAAAAAAIwd6Q/z/2NUTn9qPv12//Zr3FEAAAAAAACA8SMPy4nh"
    "fMCWWNL8foribZoHuEJxXywnRo4flfLxGWkwL5DFhliVR+KrUv7/71D9hxTviNXkyHFJHlz/uVhsz478os7Y3WRl7zrScDud46iWBh8xpOcs8J"
    "4bu2FAh6Wf+0KPx79zwcWYR4UVHa8bJzwqqrbK14uqeNyOeVEln/vL+7Yqfy/S5VraHcd0GibvKNxRG/qyssHcNrNUbVa72DANURq6oZnqnG7U"
    "2Brn0eLCfMysW2wlSdasmRlVM+uK+KmWppsNlTVrLLB9ziwWq2yT2tSKuB/2eLu4C4m9d53ycFuhh3KW4ib1J/tAhdNDnMZOGHSuJ3bCN1gvFM"
    "ORNv5XvRMNFyMbtsS97onmd2wv5pvi5NgVgxgkLTdo83vZwyL+J3swJbxXAAAAAABg/JQPMP+/TPHNXfm/tyv/f0D1tym+IOfz//n/KP/PN+4k"
    "jQSddkNcQTRPr8/VlX84RdA94CmCGnM8V+TX+56jsOZhnUqojEwlyHhFAQAAAADAX1JB/o/8H/k/8n8AAAAAADj0pt+5r+Sp1Rfey623O2erp8"
    "99nnz26ANferze/Ro88b78APgJbeE="
)


class SnapshotObject(Struct, frozen=True):
    """The stored object of the selected snapshot."""

    place: BucketConfig
    key: str
    size: int
    sha256: str
    replay: Replay | None = None

    @property
    def needed_bytes(self) -> int:
        """The space for the snapshot and for the data that is restored from it."""
        return 2 * (self.size + (self.replay.size if self.replay else 0)) + WAL_BYTES


def needs_restore(volume: MemberDataDir, id_: str, pod: str, pending: str) -> bool:
    """Whether this pod must be restored. `pending` is the restore ID followed by the pods that still need it.

    A member that has responded since is no longer listed: restored again, it would forget its votes, so it starts empty
    and is replaced. Raises Failure if the ID differs: the ConfigMap or the pod is stale, and etcd must not start on the
    old data.
    """
    restore, *pods = pending.split() or [""]
    if volume.done:
        return False
    if restore != id_:
        raise Failure(RESTORE_NOT_PENDING, f"The members ConfigMap lists {restore or 'no restore'}, not {id_}")
    return pod in pods


def fetch_snapshot(volume: MemberDataDir, snapshot: SnapshotObject, *, needed: bool) -> None:
    """Write the snapshot to the volume if it is `needed`, or else the placeholder. Raises Failure."""
    with translate_volume_errors(volume.folder):
        volume.begin()
        if not needed:
            log.info("Nothing to restore on this volume", extra={"done_before": volume.done})
            volume.snapshot.write_bytes(empty_snapshot())
            return
        if snapshot.replay is not None and snapshot.replay.settings_digest:
            from etcd_operator.standby.jobs.promotion import seal

            seal(volume, partial(open_storage, snapshot.place), snapshot.key, snapshot.replay)
        else:
            download_and_replay(volume, snapshot)
        volume.real.touch()


def download_and_replay(volume: MemberDataDir, snapshot: SnapshotObject) -> None:
    """Write the snapshot to the volume, with the revisions of a continuous backup. Raises Failure or OSError."""
    if not (volume.snapshot.exists() and _sha256(volume.snapshot) == snapshot.sha256):
        remove_path(volume.snapshot)
        remove_path(volume.snapshot.with_suffix(".part"))
        ensure_free_space(volume, snapshot.needed_bytes)
        log.info("Fetching", extra={"key": snapshot.key, "bytes": snapshot.size})
        download_verified(open_storage(snapshot.place), snapshot.key, snapshot.sha256, volume.snapshot)
    if snapshot.replay is not None:
        from etcd_operator.restore.jobs.replay.database import replay_stream  # only a replay needs to load gRPC

        log.info("Replaying", extra={"timeline": snapshot.replay.timeline, "revision": snapshot.replay.revision})
        replay_stream(open_storage(snapshot.place), snapshot.key, snapshot.replay, volume.snapshot)


def ensure_free_space(volume: MemberDataDir, needed: int) -> None:
    """Raise Failure unless the snapshot and the restored data fit on the volume next to the old data."""
    if shutil.disk_usage(volume.folder).free < needed:
        volume.remove_earlier_copies()
    free = shutil.disk_usage(volume.folder).free
    if free < needed:
        message = f"The volume has {free} bytes free, but the restore needs {needed} in addition to the old data"
        raise Failure(VOLUME_TOO_SMALL, f"{message}, which is kept until the cluster is healthy; expand the volume")


def _sha256(file: Path) -> str:
    with file.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest()


def empty_snapshot() -> bytes:
    """Return the placeholder snapshot, including its trailing checksum."""
    return zlib.decompress(base64.b64decode(_COMPRESSED_EMPTY_SNAPSHOT))
