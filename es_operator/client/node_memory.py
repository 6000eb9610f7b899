"""Reads how much memory a node's JVM holds."""

from __future__ import annotations

from es_operator.client.cluster import Client


async def committed_bytes(client: Client) -> int:
    """Return the heap, the other JVM memory and the direct buffers of the node that answers. Caches can shrink."""
    body = await client.request("GET", "/_nodes/_local/stats/jvm?filter_path=nodes.*.jvm.mem,nodes.*.jvm.buffer_pools")
    for node in body.get("nodes", {}).values():
        memory = node["jvm"]["mem"]
        direct = node["jvm"].get("buffer_pools", {}).get("direct", {}).get("used_in_bytes", 0)
        return int(memory["heap_committed_in_bytes"] + memory["non_heap_committed_in_bytes"] + direct)
    return 0
