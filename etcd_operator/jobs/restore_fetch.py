"""Downloads the selected snapshot, or writes an empty placeholder, to a member's volume.

A snapshot of an etcd that holds nothing, for pods that have nothing to restore. A container that restores cannot be
left out of one pod of a StatefulSet, and etcd's image has no shell that could ask whether it is needed. So where a
member was restored before, or is not to be, it restores this into a corner that is then thrown away. Made by `etcdctl
snapshot save` of a new etcd 3.5; older and newer ones take it alike.
"""

from __future__ import annotations

import base64
import hashlib
import logging
import shutil
import zlib
from pathlib import Path

from msgspec import Struct

from common.snapshot import failure
from common.snapshot.failure import Failure
from common.snapshot.s3 import Bucket, BucketConfig, HashingStream
from etcd_operator.jobs.restore_volume import MemberDataDir, remove, write_file
from etcd_operator.observation.restore_result import RESTORE_NOT_PENDING, VOLUME_TOO_SMALL

log = logging.getLogger(__name__)

WAL_BYTES = 128 << 20
"""etcd sets 64 MB aside for the log that it writes, and for the next one."""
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
    """The object that was chosen."""

    place: BucketConfig
    key: str
    size: int
    sha256: str


def needs_restore(volume: MemberDataDir, id_: str, pod: str, pending: str) -> bool:
    """`pending` is what the cluster's record says at the container's start: the restore, and who is yet to be.

    A pod whose member has answered since is not on the list any more: on another volume it would come back as a member
    that has forgotten what it voted for, so it starts empty, and the operator replaces it. A record that does not know
    this restore is an old one that the kubelet still had, or the pod is: the old data must not come up again by that.
    Raises Failure.
    """
    restore, *pods = pending.split() or [""]
    if volume.done:
        return False
    if restore != id_:
        raise Failure(
            RESTORE_NOT_PENDING, f"the record of the cluster speaks of {restore or 'no restore'}, not of {id_}"
        )
    return pod in pods


def fetch_snapshot(volume: MemberDataDir, snapshot: SnapshotObject, *, needed: bool) -> None:
    """Leave a snapshot at its place: the real one where it is wanted, else one of nothing. Raises Failure."""
    volume.begin()
    if not needed:
        log.info("Nothing is to be restored here", extra={"done_before": volume.done})
        volume.snapshot.write_bytes(empty_snapshot())
        return
    if not (volume.snapshot.exists() and _sha256(volume.snapshot) == snapshot.sha256):
        _download_verified(volume, snapshot)
    volume.real.touch()


def _download_verified(volume: MemberDataDir, snapshot: SnapshotObject) -> None:
    remove(volume.snapshot)
    part = volume.snapshot.with_suffix(".part")
    remove(part)
    ensure_free_space(volume, snapshot.size)
    log.info("Fetching", extra={"key": snapshot.key, "bytes": snapshot.size})
    try:
        stream = HashingStream(Bucket(snapshot.place).stream(snapshot.key))
        write_file(part, stream)
    except OSError as error:
        raise Failure(VOLUME_TOO_SMALL, f"{part}: {error.strerror or error}") from None
    digest, size = stream.sha256, stream.size
    if (digest, size) != (snapshot.sha256, snapshot.size):
        remove(part)
        raise Failure(
            failure.CHECKSUM_MISMATCH,
            f"{snapshot.place.bucket}/{snapshot.key} has changed since it was chosen: {size} bytes, SHA-256 {digest}",
        )
    part.rename(volume.snapshot)


def ensure_free_space(volume: MemberDataDir, size: int) -> None:
    """Before anything is begun: for the snapshot, and what is restored from it, beside the old data. Raises Failure."""
    needed = 2 * size + WAL_BYTES
    if shutil.disk_usage(volume.folder).free < needed:
        volume.remove_earlier_copies()
    free = shutil.disk_usage(volume.folder).free
    if free < needed:
        raise Failure(
            VOLUME_TOO_SMALL,
            f"{free} bytes are free on the volume, and {needed} are needed beside the old data, which is kept until "
            "the restored cluster is well; make the volume larger",
        )


def _sha256(file: Path) -> str:
    with file.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest()


def empty_snapshot() -> bytes:
    """The file, with the checksum at its end."""
    return zlib.decompress(base64.b64decode(_COMPRESSED_EMPTY_SNAPSHOT))
