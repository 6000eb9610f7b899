"""`python -m prom_operator list-snapshots`: lists the snapshots of all shards under a prefix."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import partial

import msgspec

from common.sdk import Failure
from common.sdk.jobs import (
    COMPLETE,
    CORRUPT,
    LATEST,
    ListRequest,
    StoredSnapshot,
    described_snapshots,
    index_objects,
    list_parser,
    newest_first,
    run_list_program,
    select_snapshot,
)
from common.sdk.recovery import Decision, Inventory, Source, decide_latest, pieces, read_inventory
from common.sdk.resources import epoch
from common.sdk.storage import CHECKSUM_MISMATCH, OBJECT_ARCHIVED, OBJECT_MISSING, Storage, in_parallel
from prom_operator.backup.jobs.blocks.index import decode_index, is_incremental
from prom_operator.backup.jobs.blocks.store import BlockStore, folder_of
from prom_operator.backup.jobs.coverage import shard_count, with_derived_horizons

SNAPSHOT_MISSING = "SnapshotMissing"


def read_snapshots(bucket: Storage, request: ListRequest) -> list[StoredSnapshot]:
    """Return all snapshots, or for each shard the one that goes with the selected snapshot."""
    found = all_snapshots(bucket, request.prefix)
    if not request.select:
        return found
    if request.select == LATEST:
        sources = decide_latest(read_inventory(bucket, request.prefix, found), request.owner_uid).sources
        found = [snapshot for snapshot in found if any(source.includes(snapshot) for source in sources)]
    selected = select_snapshot(found, request.select)
    if selected is None:
        return []
    return restored_together(selected, found) if selected.state == COMPLETE else [selected]


def read_history(bucket: Storage, request: ListRequest) -> list[StoredSnapshot]:
    """Like `read_snapshots`, but the latest ones are followed by the older ones with the samples that they lack."""
    selected = read_snapshots(bucket, request)
    if request.select != LATEST or not selected:
        return selected
    inventory = read_inventory(bucket, request.prefix, all_snapshots(bucket, request.prefix))
    sources = with_namesakes(inventory, decide_latest(inventory, request.owner_uid))
    needed = (piece.backup for piece in pieces(sources, inventory.backups))
    return [*selected, *(one for one in needed if one not in selected and (one.shard or 0) < len(selected))]


def with_namesakes(inventory: Inventory, decision: Decision) -> list[Source]:
    """Return the sources of a decision, and those of the servers that had its name before it started empty."""
    sources = list(decision.sources)
    for other in decision.left_out if sources else ():
        first = min(one.taken for one in inventory.backups if any(source.includes(one) for source in sources))
        if other.newest.owner == sources[0].newest.owner != "" and other.newest.taken < first:
            sources += decide_latest(inventory, other.newest.owner_uid).sources
    return sources


def all_snapshots(bucket: Storage, prefix: str) -> list[StoredSnapshot]:
    """Return the snapshots of all shards, newest first. One that lacks a block file is corrupt."""
    index = index_objects(bucket.list_(f"{prefix}/shard-"))
    found = [
        msgspec.structs.replace(snapshot, shard=int(shard[1]))
        for snapshot in described_snapshots(bucket, index, prefix)
        if (shard := re.fullmatch(r"shard-(\d+)/[^/]+", snapshot.name))
    ]
    # Listed again, because a run may have finished during the first listing.
    folders = {folder_of(snapshot.key) for snapshot in found if is_incremental(snapshot.key)}
    stores = {folder: BlockStore(bucket, folder) for folder in folders}
    checked = filter(None, in_parallel(partial(_with_block_state, stores), found))
    return with_derived_horizons(newest_first(checked))


def _with_block_state(stores: Mapping[str, BlockStore], snapshot: StoredSnapshot) -> StoredSnapshot | None:
    """Return None if the snapshot was deleted meanwhile."""
    if snapshot.state != COMPLETE or not is_incremental(snapshot.key):
        return snapshot
    store = stores[folder_of(snapshot.key)]
    try:
        if not store.missing(decode_index(snapshot.key, store.bucket.read(snapshot.key))):
            return snapshot
    except Failure as failed:
        if failed.reason == OBJECT_MISSING:
            return None
        if failed.reason == OBJECT_ARCHIVED:
            return snapshot  # a restore of it says what to do
        if failed.reason != CHECKSUM_MISMATCH:
            raise
    return msgspec.structs.replace(snapshot, state=CORRUPT)


def restored_together(selected: StoredSnapshot, found: Sequence[StoredSnapshot]) -> list[StoredSnapshot]:
    """Return each shard's snapshot that is nearest in time, because the Jobs of one run do not start at once."""
    count = shard_count(selected.covers) or 1 + max(s.shard or 0 for s in found)
    shards = [
        [s for s in found if s.shard == shard and s.state == COMPLETE]
        for shard in range(max(count, 1 + (selected.shard or 0)))
    ]
    if [] in shards:
        raise Failure(SNAPSHOT_MISSING, f"Shard {shards.index([])} has no complete snapshot under {selected.prefix}")
    return [min(shard, key=lambda s: (s != selected, abs(epoch(s.time) - epoch(selected.time)))) for shard in shards]


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    return run_list_program(list_parser("prom-operator"), arguments, read_history)
