"""The node shutdown API. Source: Elasticsearch, "Node lifecycle APIs"."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from urllib.parse import quote

from es_operator.api.versions import parse_versions
from es_operator.client.cluster import ALL_SHARDS_TIMEOUT_SECONDS, Client, RequestFailed
from es_operator.cluster.elasticsearch import RESTART_TIMEOUT_SECONDS, Node
from es_operator.node_shutdown.observation import ShutdownRecord, ShutdownType


async def shutdown_records(client: Client, nodes: Iterable[Node]) -> tuple[ShutdownRecord, ...] | None:
    """Return all records, or None if the cluster of these nodes does not offer the API to the operator.

    Without the x-pack-shutdown module, the path asks for information on a node named "shutdown", and `nodes` is an
    empty object. `filter_path` would hide that difference. Operator privileges make the API answer 403.
    """
    versions = parse_versions(node.version for node in nodes)
    if not versions or not all(version.has_node_shutdown for version in versions):
        return None
    path = "/_nodes/shutdown"
    status, body = await client.send("GET", path, timeout=ALL_SHARDS_TIMEOUT_SECONDS)
    if status in (429, 503):
        raise RequestFailed(path, status, body)
    found = body.get("nodes") if status < 400 and isinstance(body, Mapping) else None
    if not isinstance(found, list):
        return None
    return tuple(
        ShutdownRecord(
            r["node_id"], r["type"].lower(), r["reason"], r["status"], r["shard_migration"].get("explanation") or ""
        )
        for r in found
    )


async def put_shutdown(client: Client, node_id: str, type_: ShutdownType, reason: str) -> None:
    """Create a node's record, or replace the one that it has."""
    delay = {"allocation_delay": f"{RESTART_TIMEOUT_SECONDS:.0f}s"} if type_ == "restart" else {}
    await client.request("PUT", _path(node_id), {"type": type_, "reason": reason, **delay}, ALL_SHARDS_TIMEOUT_SECONDS)


async def delete_shutdown(client: Client, node_id: str) -> None:
    """Delete a node's record, if it has one."""
    status, body = await client.send("DELETE", _path(node_id), timeout=ALL_SHARDS_TIMEOUT_SECONDS)
    if status >= 400 and status != 404:
        raise RequestFailed(_path(node_id), status, body)


def _path(node_id: str) -> str:
    return f"/_nodes/{quote(node_id, safe='')}/shutdown"
