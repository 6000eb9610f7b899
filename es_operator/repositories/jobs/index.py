"""Reads a repository's `index-N`, and builds that of a copy which keeps other snapshots than its original. Pure.

Source: RepositoryData and IndexMetaDataGenerations in Elasticsearch, which OpenSearch shares.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

import msgspec
from msgspec import Raw, Struct

_SUCCESS = 1
_IDENTIFIERS = "index_metadata_identifiers"
_LOOKUP = "index_metadata_lookup"


class SnapshotEntry(Struct):
    """A snapshot. Its long fields are decoded on demand, to stay within the memory limit."""

    name: str
    uuid: str
    state: int = _SUCCESS
    index_metadata_lookup: Raw = Raw(b"{}")

    @property
    def is_complete(self) -> bool:
        """Whether it has every shard of its indices."""
        return self.state == _SUCCESS

    @property
    def lookup(self) -> dict[str, str]:
        """The identifier of each index's metadata, by the ID of the index. Empty before Elasticsearch 7.9."""
        return _MAPPING.decode(self.index_metadata_lookup)


class IndexEntry(Struct):
    """An index, whose ID is the name of its folder."""

    id: str
    snapshots: Raw = Raw(b"[]")
    shard_generations: list[str | None] = []
    shard_path_type: int = 0
    """OpenSearch can store the shards outside that folder."""

    @property
    def uuids(self) -> list[str]:
        """The snapshots that contain it."""
        return _STRINGS.decode(self.snapshots)


class _Contents(Struct):
    snapshots: list[SnapshotEntry] = []
    indices: dict[str, IndexEntry] = {}
    index_metadata_identifiers: dict[str, str] = {}


class _AllFields(Struct):
    snapshots: list[dict[str, Raw]] = []
    indices: dict[str, dict[str, Raw]] = {}


_MAPPING = msgspec.json.Decoder(dict[str, str])
_STRINGS = msgspec.json.Decoder(list[str])


class RepositoryIndex:
    """One `index-N`. The default is that of an empty repository."""

    def __init__(self, body: bytes = b"{}") -> None:
        contents = msgspec.json.decode(body, type=_Contents)
        self.body = body
        self.snapshots = {entry.uuid: entry for entry in contents.snapshots}
        self.indices = contents.indices
        self.by_id = {entry.id: entry for entry in contents.indices.values()}
        self.identifiers = contents.index_metadata_identifiers

    def metadata_files(self, uuids: Iterable[str]) -> dict[str, dict[str, list[str]]]:
        """Return the shared metadata files of these snapshots by index ID, each with the snapshots that need it."""
        files: dict[str, dict[str, list[str]]] = {}
        for uuid in uuids:
            for index, identifier in self.snapshots[uuid].lookup.items():
                name = f"meta-{self.identifiers.get(identifier, uuid)}.dat"
                files.setdefault(index, {}).setdefault(name, []).append(uuid)
        return files


def ids_in_copy(original: RepositoryIndex, copy: RepositoryIndex) -> dict[str, str]:
    """Return the copy's ID for each index. A name gets a new one once no snapshot has it, but it cannot have two."""
    return {entry.id: copy.indices.get(name, entry).id for name, entry in original.indices.items()}


def merge(original: RepositoryIndex, copy: RepositoryIndex, kept: Collection[str], times: Mapping[str, float]) -> bytes:
    """Return an `index-N` with the `kept` snapshots of both, and with every shard in the folder of its index.

    OpenSearch and old versions record no times, and ignore the field. A listing would take those of the copied files.
    """
    ids = ids_in_copy(original, copy)
    snapshots: dict[str, Mapping[str, object]] = {}
    indices: dict[str, Mapping[str, object]] = {}
    used: set[str] = set()
    for side in (copy, original):
        stored = msgspec.json.decode(side.body, type=_AllFields)
        for entry, fields in zip(side.snapshots.values(), stored.snapshots, strict=True):
            if entry.uuid in kept and entry.uuid not in snapshots:
                snapshots[entry.uuid] = _snapshot_fields(entry, fields, ids, times.get(entry.uuid))
                used.update(entry.lookup.values())
        for name, fields in stored.indices.items():
            entries = [one.indices[name] for one in (copy, original) if name in one.indices]
            if uuids := sorted({uuid for index in entries for uuid in index.uuids if uuid in kept}):
                layout = {"shard_path_type": 0} if "shard_path_type" in fields else {}
                indices[name] = {**fields, **layout, "id": entries[0].id, "snapshots": _raw(uuids)}
    merged: dict[str, object] = {**msgspec.json.decode(original.body, type=dict[str, Raw])}
    merged |= {"snapshots": list(snapshots.values()), "indices": indices}
    if used or _IDENTIFIERS in merged:
        identifiers = original.identifiers | copy.identifiers
        merged[_IDENTIFIERS] = {identifier: blob for identifier, blob in identifiers.items() if identifier in used}
    return msgspec.json.encode(merged)


def _snapshot_fields(
    entry: SnapshotEntry, stored: Mapping[str, Raw], ids: Mapping[str, str], taken: float | None
) -> Mapping[str, object]:
    fields: dict[str, object] = dict(stored)
    if taken is not None:
        fields.setdefault("start_time_millis", round(taken * 1000))
    lookup = entry.lookup
    if any(ids.get(index, index) != index for index in lookup):
        fields[_LOOKUP] = _raw({ids.get(index, index): identifier for index, identifier in lookup.items()})
    return fields


def _raw(value: object) -> Raw:
    return Raw(msgspec.json.encode(value))
