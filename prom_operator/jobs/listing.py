"""`python -m prom_operator list-snapshots`: lists the snapshots of all shards under a prefix."""

from __future__ import annotations

import re
from collections.abc import Sequence

import msgspec

from common.control.condition import epoch
from common.sdk import Failure
from common.snapshot.catalog import index_objects
from common.snapshot.list_program import ListRequest, described_snapshots, list_parser, run_list_program
from common.snapshot.listing import COMPLETE, StoredSnapshot, newest_first, select
from common.snapshot.storage import Storage
from prom_operator.jobs.restore import SNAPSHOT_MISSING


def read_snapshots(bucket: Storage, request: ListRequest) -> list[StoredSnapshot]:
    """Return all snapshots, or for each shard the one that goes with the selected snapshot."""
    index = index_objects(bucket.list_(f"{request.prefix}/shard-"))
    found = [
        msgspec.structs.replace(snapshot, shard=int(shard[1]))
        for snapshot in described_snapshots(bucket, index, request.prefix)
        if (shard := re.fullmatch(r"shard-(\d+)/[^/]+", snapshot.name))
    ]
    if not request.select:
        return newest_first(found)
    selected = select(found, request.select)
    if selected is None:
        return []
    return restored_together(selected, found) if selected.state == COMPLETE else [selected]


def restored_together(selected: StoredSnapshot, found: Sequence[StoredSnapshot]) -> list[StoredSnapshot]:
    """Return each shard's snapshot that is nearest in time, because the Jobs of one run do not start at once."""
    shards = [
        [s for s in found if s.shard == shard and s.state == COMPLETE]
        for shard in range(1 + max(s.shard or 0 for s in found))
    ]
    if [] in shards:
        raise Failure(SNAPSHOT_MISSING, f"Shard {shards.index([])} has no complete snapshot under {selected.prefix}")
    return [min(shard, key=lambda s: (s != selected, abs(epoch(s.time) - epoch(selected.time)))) for shard in shards]


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    return run_list_program(list_parser("prom-operator"), arguments, read_snapshots)
