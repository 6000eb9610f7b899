"""Reads what the target cluster of a restore already has, and prepares that of a drill or a rehearsal."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any
from urllib.parse import quote

import msgspec
from msgspec import Struct

from common.sdk import Failure, JsonDict
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient
from es_operator.restore.observation import Inventory, LiveIndex
from es_operator.settings.observation import DISK_THRESHOLD_SETTING, flatten_settings

LIMITS_OFF = {"cluster.max_shards_per_node": 1_000_000, DISK_THRESHOLD_SETTING: False}
_MOUNTED_STORE_TYPES = ("snapshot", "remote_snapshot")
_INDEX_FIELDS = ("state", "system", "aliases", "settings.index.creation_date")


class _Index(Struct, frozen=True):
    state: str = ""
    system: bool = False
    aliases: tuple[str, ...] = ()
    settings: dict[str, dict[str, str]] = {}

    @property
    def created(self) -> float:
        return int(self.settings.get("index", {}).get("creation_date", 0)) / 1000


async def read_inventory(snapshots: SnapshotClient, *, features: bool = True) -> Inventory:
    """Read the indices from the cluster state, which includes hidden and system indices in every version."""
    fields = ",".join(f"metadata.indices.*.{name}" for name in _INDEX_FIELDS)
    response = await snapshots.request("GET", f"/_cluster/state/metadata?filter_path={fields}")
    found = msgspec.convert(response.get("metadata", {}).get("indices", {}), dict[str, _Index])
    system = frozenset(name for name, index in found.items() if index.system)
    return Inventory(
        indices={
            name: LiveIndex(closed=one.state == "close", aliases=one.aliases, created=one.created)
            for name, one in found.items()
        },
        features=await _features(snapshots, system) if features and snapshots.version.has_feature_states else {},
    )


async def _features(snapshots: SnapshotClient, system: frozenset[str]) -> dict[str, frozenset[str]]:
    """Return the system indices of each feature. If the server does not say, each feature may own all of them."""
    owners = await if_supported(snapshots, "GET", "/_migration/system_features") if system else None
    if owners is not None:
        return {f["feature_name"]: frozenset(i["index"] for i in f["indices"]) for f in owners["features"]}
    installed = await snapshots.request("GET", "/_features")
    return {feature["name"]: system for feature in installed.get("features", [])}


async def read_data_streams(snapshots: SnapshotClient) -> dict[str, list[str]]:
    """Return the backing indices of each data stream, with the write index last."""
    path = "/_cluster/state/metadata?filter_path=metadata.data_stream.data_stream.*.indices.index_name"
    metadata = (await snapshots.request("GET", path)).get("metadata", {})
    streams = metadata.get("data_stream", {}).get("data_stream", {})
    return {name: [index["index_name"] for index in stream["indices"]] for name, stream in streams.items()}


async def read_aliases(snapshots: SnapshotClient) -> dict[str, dict[str, JsonDict]]:
    """Return the properties of each alias, by its name and its index."""
    aliases: dict[str, dict[str, JsonDict]] = {}
    for index, entry in (await snapshots.request("GET", "/_alias")).items():
        for name, properties in entry.get("aliases", {}).items():
            aliases.setdefault(name, {})[index] = properties
    return aliases


async def delete_indices(snapshots: SnapshotClient, names: Iterable[str], data_streams: Collection[str]) -> None:
    """Delete indices and data streams, each by its exact name."""
    for name in names:
        api = "/_data_stream" if name in data_streams else ""
        await snapshots.request("DELETE", f"{api}/{quote(name, safe='')}")


async def has_taken_writes(snapshots: SnapshotClient, name: str) -> bool:
    """Whether a shard of an index or data stream has been written to since it started. A restore does not count."""
    response = await snapshots.request("GET", f"/{quote(name, safe='')}/_stats/indexing?level=cluster")
    counters = response.get("_all", {}).get("total", {}).get("indexing", {})
    return bool(counters.get("index_total") or counters.get("delete_total"))


async def has_security_plugin(snapshots: SnapshotClient) -> bool:
    """Whether this is OpenSearch with its security plugin enabled."""
    if not snapshots.version.is_opensearch:
        return False
    return await if_supported(snapshots, "GET", "/_plugins/_security/health") is not None


async def lift_limits(snapshots: SnapshotClient) -> None:
    """Let the node of a drill, or the copy of a rehearsal, hold the shards of a larger cluster."""
    for name, value in LIMITS_OFF.items():
        await if_supported(snapshots, "PUT", "/_cluster/settings", {"persistent": {name: value}})


async def mounted_indices(snapshots: SnapshotClient) -> list[str]:
    """Return the searchable snapshots, whose data stays in a repository."""
    path = "/_cluster/state/metadata?filter_path=metadata.indices.*.settings.index.store.type"
    indices = (await snapshots.request("GET", path)).get("metadata", {}).get("indices", {})
    types = {name: flatten_settings(index).get("settings.index.store.type") for name, index in indices.items()}
    return sorted(name for name, store_type in types.items() if store_type in _MOUNTED_STORE_TYPES)


async def if_supported(snapshots: SnapshotClient, method: str, path: str, body: object = None) -> Any:
    """Return the response, or None if the server rejects the request."""
    try:
        return await snapshots.request(method, path, body)
    except Failure as failed:
        if failed.reason != REQUEST_REJECTED:
            raise
        return None
