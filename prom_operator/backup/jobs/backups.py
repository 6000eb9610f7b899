"""`python -m prom_operator backups`: verifies, copies, downloads and prunes snapshots of both formats."""

from __future__ import annotations

import argparse
import time
from collections.abc import Iterable, Iterator, Sequence
from functools import partial

from common.sdk import Failure
from common.sdk.jobs import (
    COMPLETE,
    BackupFormat,
    Check,
    Copier,
    ExpiryFormat,
    ListRequest,
    Manifest,
    StoredSnapshot,
    check_manifests,
    check_snapshots,
    checked_contents,
    delete_snapshots,
    run_backups_program,
    transfer_archive,
)
from common.sdk.storage import OBJECT_MISSING, Storage
from prom_operator.backup.jobs.blocks.collect import collect_blocks, expire_abandoned
from prom_operator.backup.jobs.blocks.copy import BlockCopy
from prom_operator.backup.jobs.blocks.index import is_incremental
from prom_operator.backup.jobs.blocks.verify import as_archive, check_incremental
from prom_operator.backup.jobs.listing import all_snapshots, read_snapshots
from prom_operator.backup.jobs.pruning import PRUNING


def verify(storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool) -> Iterator[Check]:
    """Check each snapshot against its manifest. With `whole`, they are all that the prefix has."""
    yield from check_snapshots(storage, [snapshot for snapshot in snapshots if not is_incremental(snapshot.key)])
    yield from check_incremental(storage, [snapshot for snapshot in snapshots if is_incremental(snapshot.key)])
    if whole:
        yield from check_manifests(storage, storage.list_(f"{request.prefix}/shard-"), snapshots)


def copy(copier: Copier, snapshots: Sequence[StoredSnapshot]) -> Iterable[Check]:
    """Copy snapshots, and the block files that the target lacks."""
    blocks = BlockCopy(copier)

    def transfer(copier: Copier, snapshot: StoredSnapshot, manifest: Manifest | None) -> Check:
        if not is_incremental(snapshot.key):
            return transfer_archive(copier, snapshot, manifest)
        if manifest is None:
            raise Failure(OBJECT_MISSING, f"{snapshot.key} has no readable manifest")
        return blocks.transfer(snapshot, manifest)

    incremental = {snapshot.key for snapshot in snapshots if is_incremental(snapshot.key)}
    copies = all_snapshots(copier.target, copier.target_prefix) if incremental else []
    incomplete = {one.key for one in copies if one.state != COMPLETE}
    return copier.snapshots(snapshots, transfer, lambda snapshot: snapshot.key in incremental, incomplete=incomplete)


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterable[bytes]:
    """Yield a snapshot as a tar archive."""
    read = as_archive if is_incremental(snapshot.key) else checked_contents
    return read(storage, snapshot.key)


def collect(storage: Storage, prefix: str) -> str:
    """Delete the unused block files of every shard, and return the first warning."""
    warnings = []
    for folder in (listed.rstrip("/") for listed in storage.folders(f"{prefix}/shard-")):
        expire_abandoned(storage, folder, time.time())
        warnings.append(collect_blocks(storage, folder))
    return next(filter(None, warnings), "")


def _delete_expired(storage: Storage, expired: Sequence[StoredSnapshot], options: argparse.Namespace) -> str:
    kept = delete_snapshots(storage, expired, options)
    uncollected = PRUNING.delete_unused(storage, options.prefix)
    return kept or uncollected


FORMAT = BackupFormat(read_snapshots, verify, copy, contents, collect, PRUNING, ExpiryFormat(_delete_expired))
main = partial(run_backups_program, "prom-operator", FORMAT)
