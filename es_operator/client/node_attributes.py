"""Reads the attributes of the nodes, which shard allocation filters match."""

from __future__ import annotations

from es_operator.client.cluster import Client


async def node_attributes(client: Client) -> dict[str, dict[str, str]]:
    """Return the custom and built-in attributes of each responding node, by its name."""
    fields = "nodes.*.name,nodes.*.host,nodes.*.ip,nodes.*.attributes"
    body = await client.request("GET", f"/_nodes/process?timeout=2s&filter_path={fields}")
    found = {}
    for node_id, node in body.get("nodes", {}).items():
        built_in = {"_id": node_id, "_name": node["name"], "_host": node["host"], "_ip": node["ip"]}
        found[node["name"]] = node.get("attributes", {}) | built_in
    return found
