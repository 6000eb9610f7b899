"""Proves that what a drill has restored has its data, can be searched, and takes writes."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from urllib.parse import quote

from msgspec.structs import replace

from common.sdk import Failure, JsonDict, format_names, timestamp
from es_operator.backup.jobs.fingerprint import read_fingerprints, recorded_fingerprints
from es_operator.client.restore_target import read_aliases, read_data_streams, read_inventory
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient, SnapshotInfo
from es_operator.restore.jobs.recovery_plan import describe
from es_operator.restore.observation import Inventory, RestoreResult, is_user_index

DATA_DIFFERS = "DataDiffers"
WRITE_REJECTED = "WriteRejected"
_BLOCKED = "cluster_block_exception"
_REJECTS_EVERY_DOCUMENT = (
    _BLOCKED,
    "pipeline with id",
    "non-existent pipeline",
    "unable to find script",
    "unavailable_shards_exception",
)
"""Any other error may be that of the document, which has already been through the pipeline once."""


async def verify(
    snapshots: SnapshotClient, result: RestoreResult, origins: Mapping[str, SnapshotInfo], unsaved: Sequence[str]
) -> RestoreResult:
    """Check the restored indices, given with their snapshots, and add the outcome to the result. Raises Failure."""
    live = await read_inventory(snapshots, features=False)
    indices = sorted(name for name in origins.keys() & live.indices.keys() if is_user_index(name))
    compared = await _compare(snapshots, {name: origins[name] for name in indices}, live)
    written, unproved = await _verify_writes(snapshots, indices)
    unchecked = [f"{format_names(unsaved)}: not saved in full"] if unsaved else []
    if not indices:
        unchecked.append("the snapshots have none of your indices")
    if unproved:
        unchecked.append(f"{format_names(unproved)}: rejected the test document, so no write was proved")
    verified = (
        f"Restored {len(indices)} indices, compared {compared} with their state before the snapshot, and wrote to "
        f"{written} indices, aliases and data streams"
    )
    return replace(result, verified=verified, unchecked="; ".join(unchecked))


async def _compare(snapshots: SnapshotClient, origins: Mapping[str, SnapshotInfo], live: Inventory) -> int:
    """Return the number of indices that had a fingerprint."""
    restored = await read_fingerprints(snapshots)
    compared = 0
    for snapshot in {one.snapshot: one for one in origins.values()}.values():
        own = [name for name, one in origins.items() if one.snapshot == snapshot.snapshot]
        for name, recorded in recorded_fingerprints(snapshot, own, live).items():
            found = restored[name]
            if found.writes < recorded.writes:
                problem = f"has {found.writes} of the {recorded.writes} writes that were acknowledged before"
                raise Failure(DATA_DIFFERS, f"Index {name} {problem} {describe(snapshot)}")
            if found.writes == recorded.writes and recorded.documents not in (None, found.documents):
                problem = f"has {found.documents} documents, but had {recorded.documents} at"
                raise Failure(DATA_DIFFERS, f"Index {name} {problem} {describe(snapshot)}")
            compared += 1
    return compared


async def _verify_writes(snapshots: SnapshotClient, indices: list[str]) -> tuple[int, list[str]]:
    """Return how many targets took a write, and those that rejected the document. An index may be read-only."""
    streams = {name: backing for name, backing in (await read_data_streams(snapshots)).items() if is_user_index(name)}
    in_streams = {index for backing in streams.values() for index in backing}
    aliases = [name for name, holders in (await read_aliases(snapshots)).items() if _takes_writes(holders, indices)]
    targets = [*streams, *aliases, *(name for name in indices if name not in in_streams)]
    unproved = []
    written = 0
    for target in targets:
        error = await _write(snapshots, target)
        if not error:
            written += 1
        elif _BLOCKED in error and target in indices:
            continue
        elif any(text in error for text in _REJECTS_EVERY_DOCUMENT):
            raise Failure(WRITE_REJECTED, f"{target} was restored, but takes no write: {error}")
        else:
            unproved.append(target)
    for stream in streams:
        if error := await _error_of(snapshots, f"/{quote(stream, safe='')}/_rollover?wait_for_active_shards=0"):
            raise Failure(WRITE_REJECTED, f"Data stream {stream} was restored, but cannot roll over: {error}")
    return written, unproved


def _takes_writes(alias: Mapping[str, JsonDict], indices: list[str]) -> bool:
    """Whether an alias names one of the indices as its write index. Any other may be meant only for searches."""
    return any(properties.get("is_write_index") and index in indices for index, properties in alias.items())


async def _write(snapshots: SnapshotClient, target: str) -> str:
    """Write one of its own documents again, which fits its mapping. Return the error, or an empty string."""
    path = f"/{quote(target, safe='')}"
    found = await snapshots.request("GET", f"{path}/_search?size=1&allow_partial_search_results=false")
    hit: JsonDict = next(iter(found["hits"]["hits"]), {})
    document = hit.get("_source") or {"@timestamp": timestamp(time.time())}
    routing = f"routing={quote(hit['_routing'], safe='')}&" if "_routing" in hit else ""
    path = f"{path}/{hit.get('_type', '_doc')}?{routing}timeout=30s"
    error = await _error_of(snapshots, path, document)
    if error and not any(text in error for text in _REJECTS_EVERY_DOCUMENT):
        error = await _error_of(snapshots, f"{path}&pipeline=_none", document)
    # A time series derives the ID from the document, so its shard finds a duplicate.
    return "" if "version_conflict_engine_exception" in error else error


async def _error_of(snapshots: SnapshotClient, path: str, body: object = None) -> str:
    try:
        await snapshots.request("POST", path, body)
    except Failure as refused:
        if refused.reason != REQUEST_REJECTED:
            raise
        return refused.message
    return ""
