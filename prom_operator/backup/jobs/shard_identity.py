"""The ID of a shard's data, which is the same whichever replica a snapshot reads.

The owner of a prefix is recognized by its resource or by this ID. Each volume has an ID of its own, so a record in the
prefix lists the volumes that belong to the owner. Any of them proves ownership after the resource was recreated.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable
from contextlib import suppress

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import Owner
from common.sdk.recovery import OWNER_MARKER, read_owner
from common.sdk.storage import OBJECT_MISSING, Ignoring, Storage

log = logging.getLogger(__name__)

VOLUMES_RECORD = ".owner-volumes.json"


class VolumesRecord(Struct, frozen=True, rename="camel"):
    """The volume IDs and PVC UIDs that a shard's replicas have had."""

    cluster_id: str
    volumes: tuple[str, ...]


def shard_owner(bucket: Storage, prefix: str, owner: Owner, peer_volumes: Iterable[str]) -> Owner:
    """Replace the volume ID in `owner` with the ID under which the prefix knows its shard. Raises Failure."""
    volumes = {owner.cluster_id, *peer_volumes} - {""}
    marker = owner
    with Ignoring(OBJECT_MISSING):
        marker = read_owner(bucket, f"{prefix}/{OWNER_MARKER}")
    key = f"{prefix}/{VOLUMES_RECORD}"
    known = {marker.cluster_id, *_recorded_volumes(bucket, key, marker.cluster_id)} - {""}
    if marker.uid != owner.uid and known.isdisjoint(volumes):
        return owner
    cluster_id = marker.cluster_id or owner.cluster_id
    if not volumes <= known | {cluster_id}:
        try:
            bucket.write(key, msgspec.json.encode(VolumesRecord(cluster_id, tuple(sorted(known | volumes)))))
        except Failure as refused:  # a full bucket must still get its retention
            log.warning("Cannot record the volumes of the shard", extra={"key": key, "error": refused.message})
    return replace(owner, cluster_id=cluster_id)


def owns_prefix(bucket: Storage, prefix: str, uid: str) -> bool:
    """Whether a resource has claimed a prefix. Raises Failure."""
    with Ignoring(OBJECT_MISSING):
        return read_owner(bucket, f"{prefix}/{OWNER_MARKER}").uid == uid
    return False


def _recorded_volumes(bucket: Storage, key: str, cluster_id: str) -> tuple[str, ...]:
    with suppress(msgspec.MsgspecError), Ignoring(OBJECT_MISSING):
        record = msgspec.json.decode(bucket.read(key), type=VolumesRecord)
        if record.cluster_id == cluster_id:
            return record.volumes
    return ()
