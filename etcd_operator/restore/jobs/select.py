"""Selects and verifies the snapshot for a restore or a drill."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable
from pathlib import Path

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import MANIFEST_SUFFIX, Catalog, Manifest, read_manifest_at, shorten
from common.sdk.storage import CHECKSUM_MISMATCH, Storage
from etcd_operator.api.versions import parse_version
from etcd_operator.backup.jobs.snapshot_file import VerifiedStream, read_revision
from etcd_operator.restore.jobs.volume import write_file
from etcd_operator.restore.result import (
    SNAPSHOT_MISSING,
    SNAPSHOT_TOO_NEW,
    SNAPSHOT_TOO_OLD,
    SelectedSnapshot,
)

_LEGACY_BACKUP_NAME = re.compile(r"(\d+\.\d+\.\d+)_([0-9a-f]{16})_etcd\.backup")
MAX_WARNING_BYTES = 800


class SnapshotQuery(Struct, frozen=True, kw_only=True):
    """The criteria for selecting a snapshot."""

    prefix: str = ""
    key: str = ""
    """An exact key, which overrides the other filters."""
    before: float | None = None
    """Seconds since the epoch."""
    before_revision: int | None = None
    version: str = ""
    """The etcd version that will restore the snapshot."""
    excluded: frozenset[str] = frozenset()
    """The IDs of the clusters whose backups the lineage has ruled out."""
    keep: Path | None = None
    """Where to put the snapshot that is selected, decrypted, so that it is downloaded only once."""
    measure: bool = True
    """Whether to find out how much a replay adds to the database, which takes memory for each key."""


def select_snapshot(bucket: Storage, query: SnapshotQuery) -> SelectedSnapshot:
    """Select a snapshot and verify it by reading it completely. Raises Failure, and changes nothing."""
    if query.key:
        manifest = read_manifest(bucket, query.key)
    else:
        manifest = newest_matching(Catalog.directly_under(bucket, query.prefix).good(), query)
    key = manifest.key if manifest is not None else query.key or newest_legacy_backup(bucket, query)
    if not key:
        limits = [" before that time"] if query.before is not None else []
        limits += [f" up to revision {query.before_revision}"] if query.before_revision is not None else []
        raise Failure(SNAPSHOT_MISSING, f"No usable snapshot in {bucket.name}/{query.prefix}{' and'.join(limits)}")
    return verify_snapshot(bucket, key, manifest, query)


def verify_snapshot(bucket: Storage, key: str, manifest: Manifest | None, query: SnapshotQuery) -> SelectedSnapshot:
    """Read a snapshot completely. Raises Failure if it is corrupt, or if this version of etcd cannot restore it."""
    if manifest is not None and (blocker := version_conflict(manifest.version, query.version)):
        raise Failure(*blocker)
    checked = VerifiedStream(bucket.contents(key))
    part = query.keep and query.keep.with_suffix(".part")
    if part is None:
        deque(checked, maxlen=0)
    else:
        write_file(part, checked, sync=False)
    # The manifest has the size after encryption, and the checksum before it.
    if manifest is not None and (checked.sha256, stored := bucket.size(key)) != (manifest.sha256, manifest.size):
        sizes = f"{stored} bytes, {manifest.size} in {key}{MANIFEST_SUFFIX}"
        message = f"{bucket.name}/{key} does not match its manifest ({sizes}); select another snapshot by its key"
        raise Failure(CHECKSUM_MISMATCH, message)
    revision = read_revision(bucket.ranges(key))
    if part is not None and query.keep is not None:
        part.rename(query.keep)
    return SelectedSnapshot(
        bucket=bucket.name,
        key=key,
        size=checked.size,
        sha256=checked.sha256,
        revision=revision,
        version=manifest.version if manifest is not None else "",
        time=manifest.time if manifest is not None else "",
        cluster_id=manifest.owner.cluster_id if manifest is not None else "",
        hash_kv=manifest.hash_kv if manifest is not None else 0,
        volume_bytes=(manifest.volume_bytes or 0) if manifest is not None else 0,
        compact_revision=manifest.compact_revision if manifest is not None else 0,
    )


def with_warning(selected: SelectedSnapshot, warning: str) -> SelectedSnapshot:
    """Add to what the user is told about a selection."""
    joined = ". ".join(filter(None, (selected.warning, warning)))
    return replace(selected, warning=shorten(joined, MAX_WARNING_BYTES))


def newest_matching(good: Iterable[Manifest], query: SnapshotQuery) -> Manifest | None:
    """Return the most recently taken snapshot that matches the query."""
    fitting = [
        m
        for m in good
        if m.owner.uid not in query.excluded
        and (query.before is None or m.taken < query.before)
        and (query.before_revision is None or m.revision <= query.before_revision)
    ]
    return max(fitting, key=lambda m: (m.taken, m.revision), default=None)


def newest_legacy_backup(bucket: Storage, query: SnapshotQuery) -> str:
    """Return the newest matching key among the early coreos/etcd-operator's backups, which have no manifests."""
    known = []
    for stored in bucket.list_(f"{query.prefix}/"):
        name = _LEGACY_BACKUP_NAME.fullmatch(stored.key.removeprefix(f"{query.prefix}/"))
        late = query.before is not None and stored.modified >= query.before
        if name is not None and not late and not version_conflict(name[1], query.version):
            known.append((int(name[2], 16), stored.key))
    most = query.before_revision
    return max((k for k in known if most is None or k[0] <= most), default=(0, ""))[1]


def version_conflict(taken_from: str, query: str) -> tuple[str, str] | None:
    """Return the reason and message if a snapshot cannot be restored with this version, or else None.

    An older minor cannot read a newer storage format: 3.6 exits on 3.7 data, and 3.5 silently accepts 3.6 data without
    understanding all of it. A newer etcd may be one minor ahead, as in an upgrade.
    """
    before = parse_version(taken_from)
    now = parse_version(query)
    if before is None or now is None or before.line == now.line:
        return None
    taken = f"The snapshot was taken with etcd {before}"
    advice = f"restore it with {before.major}.{before.minor}"
    if before.line > now.line:
        return SNAPSHOT_TOO_NEW, f"{taken}, which is too new for {now}; {advice}"
    if before.major != now.major or now.minor - before.minor > 1:
        return SNAPSHOT_TOO_OLD, f"{taken}, more than one minor version before {now}; {advice}, then upgrade"
    return None


def read_manifest(bucket: Storage, key: str) -> Manifest | None:
    """Return the manifest, or None for a snapshot from another tool, which only etcd's trailing checksum can verify."""
    found = read_manifest_at(bucket, key + MANIFEST_SUFFIX)
    return found if found is not None and found.key == key else None
