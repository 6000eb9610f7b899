"""Ensures that only one cluster writes to a repository's path. Each would delete the other's files as unreferenced."""

from __future__ import annotations

import logging
import re
import uuid
from collections.abc import Sequence

from common.sdk import Failure
from common.sdk.jobs import Owner
from common.sdk.recovery import OWNER_MARKER, claim_prefix
from common.sdk.storage import PREFIX_TAKEN, PROMPT_SECONDS, BucketConfig, Storage, open_storage
from common.sdk.workload import decode_or
from es_operator.client.snapshots import SnapshotInfo
from es_operator.repositories.jobs.files import READ_ONLY_MARKER
from es_operator.repositories.observation import DEFAULT_CLIENT

log = logging.getLogger(__name__)
_UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


class HeldByNamesake(Failure):
    """The path belongs to another cluster with the same namespace and name."""


def claim_path(place: BucketConfig, path: str, client: str, owner: Owner) -> Storage | None:
    """Record the owner and return the bucket, or raise Failure. Return None if only the nodes can reach it.

    The claim has no ancestry, so a successor never gets the path: nothing proves that its owner has stopped writing.
    """
    try:
        bucket = open_storage(place, None if has_own_access(place, client) else PROMPT_SECONDS)
        _claim(bucket, path, owner)
    except Failure as failed:
        if failed.reason == PREFIX_TAKEN or has_own_access(place, client):
            raise
        log.warning("Cannot record the owner of the path", extra={"reason": failed.reason, "error": failed.message})
        return None
    return bucket


def _claim(bucket: Storage, path: str, owner: Owner) -> None:
    if bucket.size(f"{path}/{READ_ONLY_MARKER}".lstrip("/")) is not None:
        raise Failure(
            PREFIX_TAKEN, f"{bucket.name}/{path} is a copy with its own list of snapshots; use another prefix"
        )
    if bucket.size(f"{successor_path(path, owner.cluster_id)}/{OWNER_MARKER}") is not None:
        raise HeldByNamesake(PREFIX_TAKEN, f"The cluster has its own repository below {bucket.name}/{path}")
    try:
        claim_prefix(bucket, path, owner)
    except Failure as refused:
        # Only the legacy kind writes to the root of a bucket, and its users rely on that path.
        if refused.reason != PREFIX_TAKEN or not path or is_own_folder(path):
            raise
        if str(recorded_owner(bucket, f"{path}/{OWNER_MARKER}")) != str(owner):
            raise
        raise HeldByNamesake(refused.reason, refused.message) from None


def has_own_access(place: BucketConfig, client: str) -> bool:
    """Without keys or `webIdentity`, the nodes may have an instance role or secure settings that the Job lacks."""
    return place.web_identity or bool(place.directory) or client not in ("", DEFAULT_CLIENT)


def is_own_folder(path: str) -> bool:
    """Whether a path is named after one cluster, unlike an explicit prefix, which all of its successors share."""
    return _UID.fullmatch(path.rpartition("/")[2]) is not None


def successor_path(prefix: str, cluster_id: str) -> str:
    """Return the repository of a cluster whose prefix belongs to an earlier one. It outlasts a recreated resource."""
    return f"{prefix}/{uuid.uuid5(uuid.NAMESPACE_OID, cluster_id)}".lstrip("/")


def recorded_owner(bucket: Storage, key: str) -> Owner:
    """Return the owner in a path's marker. Its fields are empty if the marker is not valid."""
    return decode_or(bucket.read(key), Owner(uid=""))


def owner_of(snapshot: SnapshotInfo) -> Owner | None:
    """Return the cluster that took a snapshot; None if triad did not take it, or the version has no metadata."""
    if snapshot.metadata is None or "owner" not in snapshot.metadata:
        return None
    return Owner(uid=str(snapshot.metadata["owner"]), cluster_id=str(snapshot.metadata.get("cluster")))


def require_no_other_writer(snapshots: Sequence[SnapshotInfo], path: str, owner: Owner) -> None:
    """Raise Failure if another cluster took the newest of these snapshots, which are given oldest first."""
    owners = [(snapshot.snapshot, theirs) for snapshot in snapshots if (theirs := owner_of(snapshot)) is not None]
    if owners and not owner.is_same(owners[-1][1]):
        name, theirs = owners[-1]
        raise Failure(
            PREFIX_TAKEN,
            f"The newest snapshot in {path or 'the bucket'}, {name}, was taken by the cluster with UID {theirs.uid}; "
            "use another prefix, or give the Job access to the bucket so that it can take this one over",
        )
