"""The backend quota, and the space that it needs on a volume.

Besides the database, a volume holds a second copy of it during a defragmentation or while the member receives a
snapshot, and the WAL. The WAL has files of 64 MB: `--max-wals` of them (5 by default), one that is preallocated, and
any more that were written since the last Raft snapshot. After a bulk load it is therefore as large as the database.
Source: etcd, wal.SegmentSizeBytes, embed.DefaultMaxWALs, backend.defrag.
"""

from __future__ import annotations

from contextlib import suppress

from msgspec.structs import replace

from common.sdk.kube import QuantityError, to_bytes
from common.sdk.workload import as_mapping, as_mappings, find_container
from etcd_operator.api.v1 import EtcdClusterSpec, EtcdOptions
from etcd_operator.workload.flags import etcd_env
from etcd_operator.workload.names import CONTAINER, DATA_VOLUME

MEBIBYTE = 1 << 20
ETCD_QUOTA_BYTES = 2 << 30
"""etcd's own default. A larger database also needs more memory, so only `storage.maxSize` derives a higher quota."""
MAX_QUOTA_BYTES = 8 << 30
"""The largest size that etcd recommends."""
MAX_QUOTA_USE = 0.8
"""The share of the quota that restored, imported or moved data may take."""
MIN_QUOTA_BYTES = 16 * MEBIBYTE
WAL_FILE_BYTES = 64 * MEBIBYTE
ETCD_MAX_WALS = 5
SMALL_MAX_WALS = 2
SMALL_SNAPSHOT_COUNT = 1000
"""With a derived quota, these two keep the WAL short."""
MIN_WAL_BYTES = (SMALL_MAX_WALS + 1) * WAL_FILE_BYTES
USABLE_PERCENT = 90
"""A file system keeps the rest for its metadata and reserved blocks."""


def usable_bytes(volume: int) -> int:
    """Return how much of a volume files can use."""
    return volume * USABLE_PERCENT // 100


def quota_for_volume(volume: int, limit: int = ETCD_QUOTA_BYTES) -> int:
    """Return the default quota for a volume, in whole MiB."""
    share = (usable_bytes(volume) - MIN_WAL_BYTES) // 3 // MEBIBYTE * MEBIBYTE
    return min(max(share, MIN_QUOTA_BYTES), limit)


def volume_for_database(size: int) -> int:
    """Return the smallest volume whose default quota holds a database of this size."""
    return (3 * size + MIN_WAL_BYTES) * 100 // USABLE_PERCENT


def follows_volume(spec: EtcdClusterSpec) -> bool:
    """Whether the user leaves the quota to the operator."""
    given = spec.etcd.quota_backend is not None or "ETCD_QUOTA_BACKEND_BYTES" in etcd_env(spec.pod_template)
    return not given and not find_container(spec.pod_template, CONTAINER).get("envFrom")


def volume_for_quota(spec: EtcdClusterSpec, derived: int, quota: int) -> int:
    """Return the smallest volume that a database of `quota` bytes does not fill."""
    kept = MIN_WAL_BYTES if is_derived(spec, derived) else (ETCD_MAX_WALS + 1) * WAL_FILE_BYTES
    wal = max(kept, MIN_WAL_BYTES + min(quota, ETCD_QUOTA_BYTES))
    return (2 * quota + wal) * 100 // USABLE_PERCENT


def quota_bytes(spec: EtcdClusterSpec, derived: int) -> int:
    """Return the quota in effect, or 0 if it is unknown. `derived` is `ClusterRecord.default_quota`."""
    given = etcd_env(spec.pod_template).get("ETCD_QUOTA_BACKEND_BYTES")
    if given is not None:
        return (int(given) or ETCD_QUOTA_BYTES) if given.isdecimal() and given.isascii() else 0
    return to_bytes(with_derived_quota(spec, derived).quota_backend or 0) or ETCD_QUOTA_BYTES


def is_derived(spec: EtcdClusterSpec, derived: int) -> bool:
    """Whether the members get the defaults for a small volume.

    `envFrom` may hold the same settings, and etcd exits if one is given both as a flag and as a variable.
    """
    return 0 < derived < ETCD_QUOTA_BYTES and not find_container(spec.pod_template, CONTAINER).get("envFrom")


def with_derived_quota(spec: EtcdClusterSpec, derived: int) -> EtcdOptions:
    """Return the user's options, with the defaults for a small or a grown volume where they are unset."""
    options = spec.etcd
    if derived > ETCD_QUOTA_BYTES and follows_volume(spec):
        return replace(options, quota_backend=str(derived))
    if not is_derived(spec, derived):
        return options
    return replace(
        options,
        quota_backend=options.quota_backend or str(derived),
        snapshot_count=options.snapshot_count or SMALL_SNAPSHOT_COUNT,
    )


def wal_flags(spec: EtcdClusterSpec, derived: int) -> list[str]:
    """Return the flag that limits the WAL files on a small volume."""
    applies = is_derived(spec, derived) and "ETCD_MAX_WALS" not in etcd_env(spec.pod_template)
    return [f"--max-wals={SMALL_MAX_WALS}"] if applies else []


def empty_dir_limit(spec: EtcdClusterSpec) -> int:
    """Return the bytes in the emptyDir at which the kubelet evicts a member, or 0 if there is no limit."""
    volumes = as_mappings(as_mapping(spec.pod_template.get("spec")).get("volumes"))
    volume = as_mapping(next((v.get("emptyDir") for v in volumes if v.get("name") == DATA_VOLUME), None))
    own = as_mapping(as_mapping(find_container(spec.pod_template, CONTAINER).get("resources")).get("limits"))
    storage = own.get("ephemeral-storage") or (spec.resources.limits or {}).get("ephemeral-storage")
    sizes = []
    for limit in filter(None, (volume.get("sizeLimit"), storage)):
        with suppress(QuantityError):  # the API server rejects the pod template
            sizes.append(to_bytes(limit))
    return min((size for size in sizes if size > 0), default=0)
