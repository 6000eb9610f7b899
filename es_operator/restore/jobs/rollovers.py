"""Restores the data streams and aliases that rolled over while a snapshot ran.

A snapshot has the indices that existed at its start, with the metadata that they had at its end. So an alias lacks its
write index, and in OpenSearch a data stream lists an index that was not saved, which fails its restore. An empty
placeholder stands in for that index until the restore has ended. Sources: SnapshotsService and RestoreService in both.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from urllib.parse import quote

import msgspec
from msgspec import Struct

from common.sdk import Failure, JsonDict, JsonMapping, format_names
from es_operator.client.restore_target import delete_indices, if_supported, read_aliases, read_data_streams
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient, SnapshotInfo
from es_operator.restore.observation import Selection, data_stream_of, is_user_index

MISSING_BACKING_INDEX = "null_pointer_exception"
MAX_ATTEMPTS = 100
MARKER = "triad_placeholder"
_PLACEHOLDER = {
    "settings": {"number_of_shards": 1, "auto_expand_replicas": "0-1", "hidden": True, "blocks.write": True},
    "mappings": {"_meta": {MARKER: True}},
}
_NOT_SAVED = re.compile(r"no such index \[(\S+)\]")
_SURPLUS = re.compile(r"could create backing indices that conflict .* including '(\S+)'")


async def restore_despite_rollovers(
    snapshots: SnapshotClient, repository: str, snapshot: SnapshotInfo, selection: Selection, body: JsonMapping
) -> None:
    """Start a restore, with as many placeholders as it needs. No API tells how often a data stream rolled over."""
    try:
        return await snapshots.restore(repository, snapshot.snapshot, body)
    except Failure as refused:
        can_help = not (snapshots.version.reconciles_data_streams or "rename_pattern" in body)
        if not (can_help and MISSING_BACKING_INDEX in refused.message):
            raise
        refusal = refused
    await _delete_unused_placeholders(snapshots)
    streams = set(map(data_stream_of, selection.indices)).intersection(snapshot.data_streams)
    unsaved = [name for one in streams if (name := await _unsaved_index(snapshots, repository, snapshot, str(one)))]
    newest = [max(one for one in snapshot.indices if data_stream_of(one) == data_stream_of(name)) for name in unsaved]
    try:
        for name in unsaved:
            await _create_placeholder(snapshots, name)
        for _ in range(MAX_ATTEMPTS if unsaved else 0):
            try:
                return await snapshots.restore(repository, snapshot.snapshot, body)
            except Failure as refused:
                if surplus := _SURPLUS.search(refused.message):
                    if surplus[1] not in await _placeholders(snapshots):
                        raise
                    await delete_indices(snapshots, [surplus[1]], ())
                elif MISSING_BACKING_INDEX in refused.message:
                    newest = [_next_generation(name) for name in newest]
                    for name in newest:
                        await _create_placeholder(snapshots, name)
                else:
                    raise
        raise refusal
    finally:
        await _delete_unused_placeholders(snapshots)


async def _unsaved_index(snapshots: SnapshotClient, repository: str, snapshot: SnapshotInfo, stream: str) -> str:
    """Return an index that a data stream lists and the snapshot lacks, or an empty string.

    This restores nothing: once the server has resolved the names, it refuses to ignore the number of shards.
    """
    body = {"indices": stream, "ignore_unavailable": False, "ignore_index_settings": ["index.number_of_shards"]}
    try:
        await snapshots.restore(repository, snapshot.snapshot, body)
    except Failure as refused:
        if refused.reason != REQUEST_REJECTED:
            raise
        if found := _NOT_SAVED.search(refused.message):
            return found[1]
    return ""


def _next_generation(index: str) -> str:
    prefix, _, generation = index.rpartition("-")
    return f"{prefix}-{int(generation) + 1:06}"


async def _create_placeholder(snapshots: SnapshotClient, name: str) -> None:
    try:
        await snapshots.request("PUT", f"{_path(name)}?wait_for_active_shards=0", _PLACEHOLDER)
    except Failure as refused:
        if "resource_already_exists_exception" not in refused.message:
            raise


async def _placeholders(snapshots: SnapshotClient) -> set[str]:
    path = f"/_cluster/state/metadata?filter_path=metadata.indices.*.mappings.*._meta.{MARKER}"
    indices = (await snapshots.request("GET", path)).get("metadata", {}).get("indices", {})
    return {
        name for name, index in indices.items() if MARKER in index.get("mappings", {}).get("_doc", {}).get("_meta", {})
    }


async def _delete_unused_placeholders(snapshots: SnapshotClient) -> None:
    used = {index for indices in (await read_data_streams(snapshots)).values() for index in indices}
    await delete_indices(snapshots, sorted(await _placeholders(snapshots) - used), ())


class _Rollover(Struct, frozen=True):
    time: int = 0


class _Index(Struct, frozen=True):
    rollover_info: dict[str, _Rollover] = {}


async def finish_rollovers(snapshots: SnapshotClient, restored: Mapping[str, float]) -> list[str]:
    """Give each restored data stream and alias its write index. Return the notes for the status.

    `restored` has the start time of the snapshot that each index came from.
    """
    path = "/_cluster/state/metadata?filter_path=metadata.indices.*.rollover_info.*.time"
    response = await snapshots.request("GET", path)
    indices = msgspec.convert(response.get("metadata", {}).get("indices", {}), dict[str, _Index])
    interrupted = {
        target: name
        for name, index in indices.items()
        for target, rollover in index.rollover_info.items()
        if name in restored and is_user_index(name) and rollover.time / 1000 >= restored[name]
    }
    streams = await read_data_streams(snapshots)
    placeholders = set() if snapshots.version.reconciles_data_streams else await _placeholders(snapshots)
    repaired = []
    for stream, backing in streams.items():
        if backing[-1] in placeholders or backing[-1] == interrupted.get(stream):
            repaired.append(stream)
            if not await _roll_over(snapshots, stream) and backing[-1] in placeholders:
                await _make_write_index(snapshots, backing[-1], [one for one in backing if one not in placeholders][-1])
                placeholders.remove(backing[-1])
    await delete_indices(snapshots, sorted(placeholders), ())
    aliased = {
        alias: index for alias, index in interrupted.items() if alias not in streams and not data_stream_of(index)
    }
    repaired += await _repair_aliases(snapshots, aliased) if aliased else []
    why = "rolled over during the snapshot, which lacks the later documents; it takes writes again"
    return [f"{format_names(sorted(repaired))}: {why}"] if repaired else []


async def _repair_aliases(snapshots: SnapshotClient, last_indices: Mapping[str, str]) -> list[str]:
    """A rollover either clears `is_write_index` on the old index, or removes the alias from it."""
    aliases = await read_aliases(snapshots)
    repaired = []
    for name, index in last_indices.items():
        holders = aliases.get(name, {})
        if holders and (index not in holders or _write_index(holders)):
            continue
        properties = {**holders[index], "is_write_index": True} if holders else {}
        action = {"add": {"index": index, "alias": name, **properties}}
        await snapshots.request("POST", "/_aliases", {"actions": [action]})
        await _roll_over(snapshots, name)
        repaired.append(name)
    return repaired


def _write_index(holders: Mapping[str, JsonDict]) -> str:
    """Return the index that takes the writes to an alias, or an empty string."""
    return next((name for name, alias in holders.items() if alias.get("is_write_index", len(holders) == 1)), "")


async def _roll_over(snapshots: SnapshotClient, name: str) -> bool:
    """A data stream cannot without its template, and an alias cannot if the name of its index has no number."""
    return await if_supported(snapshots, "POST", f"{_path(name)}/_rollover") is not None


async def _make_write_index(snapshots: SnapshotClient, placeholder: str, previous: str) -> None:
    mappings = (await snapshots.request("GET", f"{_path(previous)}/_mapping"))[previous]["mappings"]
    mappings.pop("_data_stream_timestamp", None)  # cannot be added to an existing index
    await snapshots.request("PUT", f"{_path(placeholder)}/_mapping", {"_meta": {}, **mappings})
    await snapshots.request("PUT", f"{_path(placeholder)}/_settings", {"index.blocks.write": None})


def _path(name: str) -> str:
    return f"/{quote(name, safe='')}"
