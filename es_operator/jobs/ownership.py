"""Ensures that only one cluster writes to a repository's path. Each would delete the other's files as unreferenced."""

from __future__ import annotations

import logging
from collections.abc import Sequence

from common.sdk import Failure
from common.snapshot.backends import open_storage
from common.snapshot.failure import PREFIX_TAKEN
from common.snapshot.lineage.store import claim_prefix
from common.snapshot.manifest import Owner
from common.snapshot.storage import BucketConfig, Storage
from common.workload.manifests import decode_or
from es_operator.client.snapshots import SnapshotInfo
from es_operator.observation.repositories import DEFAULT_CLIENT

log = logging.getLogger(__name__)


def claim_path(place: BucketConfig, path: str, client: str, owner: Owner) -> Storage | None:
    """Record the owner and return the bucket, or raise Failure. Return None if only the nodes can reach it.

    Without keys or `webIdentity`, the nodes may have an instance role or secure settings that the Job lacks.
    """
    try:
        bucket = open_storage(place)
        claim_prefix(bucket, path, owner)
    except Failure as failed:
        if failed.reason == PREFIX_TAKEN or place.web_identity or place.directory or client not in ("", DEFAULT_CLIENT):
            raise
        log.warning("Cannot record the owner of the path", extra={"reason": failed.reason, "error": failed.message})
        return None
    return bucket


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
