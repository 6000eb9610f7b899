"""Reads what the target cluster of a restore already has, and prepares that of a drill or a rehearsal."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any
from urllib.parse import quote

import msgspec
from msgspec import Struct

from common.sdk import Failure
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient
from es_operator.observation.restore import Inventory, LiveIndex
from es_operator.observation.settings import DISK_THRESHOLD_SETTING, flatten_settings

BACKGROUND_JOBS_OFF = {
    "data_streams.lifecycle.poll_interval": "3650d",
    "plugins.index_state_management.enabled": False,
    "plugins.scheduled_jobs.enabled": False,  # alerting monitors, which would send notifications
}
"""Settings that exist only with some modules and plugins, so they cannot be in elasticsearch.yml."""
LIMITS_OFF = {"cluster.max_shards_per_node": 1_000_000, DISK_THRESHOLD_SETTING: False}
"""A rehearsal's copy may have fewer nodes than the original, and gets its persistent settings after the restore."""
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
    owners = await _if_supported(snapshots, "GET", "/_migration/system_features") if system else None
    if owners is not None:
        return {f["feature_name"]: frozenset(i["index"] for i in f["indices"]) for f in owners["features"]}
    installed = await snapshots.request("GET", "/_features")
    return {feature["name"]: system for feature in installed.get("features", [])}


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
    return await _if_supported(snapshots, "GET", "/_plugins/_security/health") is not None


async def stop_background_jobs(snapshots: SnapshotClient) -> None:
    """Keep a drill's node from acting on the restored policies and monitors."""
    for name, value in BACKGROUND_JOBS_OFF.items():
        await _if_supported(snapshots, "PUT", "/_cluster/settings", {"persistent": {name: value}})


async def prepare_copy(snapshots: SnapshotClient) -> None:
    """Prepare the copy of a rehearsal for its restore. A new cluster has ILM policies of its own."""
    await stop_background_jobs(snapshots)
    for name, value in LIMITS_OFF.items():
        await _if_supported(snapshots, "PUT", "/_cluster/settings", {"persistent": {name: value}})
    await _if_supported(snapshots, "POST", "/_ilm/stop")


async def mounted_indices(snapshots: SnapshotClient) -> list[str]:
    """Return the searchable snapshots, whose data stays in a repository."""
    path = "/_cluster/state/metadata?filter_path=metadata.indices.*.settings.index.store.type"
    indices = (await snapshots.request("GET", path)).get("metadata", {}).get("indices", {})
    types = {name: flatten_settings(index).get("settings.index.store.type") for name, index in indices.items()}
    return sorted(name for name, store_type in types.items() if store_type in _MOUNTED_STORE_TYPES)


async def _if_supported(snapshots: SnapshotClient, method: str, path: str, body: object = None) -> Any:
    """Return the response, or None if the server rejects the request."""
    try:
        return await snapshots.request(method, path, body)
    except Failure as failed:
        if failed.reason != REQUEST_REJECTED:
            raise
        return None
