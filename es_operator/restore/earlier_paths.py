"""Snapshots that the same cluster took before its resource was re-created with another UID."""

from __future__ import annotations

import msgspec

from common.snapshot.catalogue import MARKER
from common.snapshot.manifest import Owner
from common.snapshot.s3 import Bucket


def earlier_paths(bucket: Bucket, current: str, cluster_uuid: str) -> list[str]:
    """The sibling paths that belong to this Elasticsearch cluster UUID, most recently claimed first."""
    folders = (folder for folder in bucket.folders(f"{current.rpartition('/')[0]}/") if folder != f"{current}/")
    markers = sorted(
        (found for folder in folders for found in bucket.list_(folder + MARKER)), key=lambda o: -o.modified
    )
    return [marker.key.removesuffix(f"/{MARKER}") for marker in markers if _owner(bucket, marker.key) == cluster_uuid]


def _owner(bucket: Bucket, key: str) -> str:
    try:
        return msgspec.json.decode(bucket.read(key), type=Owner).cluster_id
    except msgspec.MsgspecError:
        return ""
