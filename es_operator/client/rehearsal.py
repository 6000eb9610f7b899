"""Reads the data of a rehearsal's copy, and why it cannot open a shard."""

from __future__ import annotations

from common.sdk import JsonDict
from es_operator.api.versions import Version
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client, Unreachable
from es_operator.client.config_errors import describe_error
from es_operator.rehearsal.observation import CopyData
from es_operator.restore.observation import is_user_index

_ARCHIVED = "archived."
_SEARCH = "/_search?size=1&terminate_after=1&allow_partial_search_results=false&filter_path=error,took"
_MAX_ERROR_LENGTH = 600


async def user_indices(client: Client) -> set[str]:
    """Return the names of the user's indices, including closed and hidden ones."""
    response = await client.request("GET", "/_cluster/state/metadata?filter_path=metadata.indices.*.state")
    return set(filter(is_user_index, response.get("metadata", {}).get("indices", {})))


async def persistent_settings(client: Client) -> JsonDict:
    """Return the persistent settings by their flat names."""
    return dict((await client.request("GET", "/_cluster/settings?flat_settings=true"))["persistent"])


async def read_data(client: Client, version: Version) -> CopyData:
    """Count the documents, and search every index. Raises Unreachable while a shard does not respond."""
    hidden = "&expand_wildcards=open,hidden" if version.has_hidden_indices else ""
    path = f"/_stats/docs?filter_path=_shards.failed,indices.*.primaries.docs.count{hidden}"
    stats = await client.request("GET", path, timeout=LONG_TIMEOUT_SECONDS)
    status, response = await client.send("GET", _SEARCH, timeout=LONG_TIMEOUT_SECONDS)
    health = await client.health()
    if stats["_shards"]["failed"] or health is None or health.status == "red":
        raise Unreachable("not every shard has started")
    counts = {name: index["primaries"]["docs"]["count"] for name, index in stats.get("indices", {}).items()}
    settings = await persistent_settings(client)
    return CopyData(
        documents={name: count for name, count in counts.items() if is_user_index(name)},
        search_error=describe_error(status, response) if status >= 400 else "",
        archived_settings=tuple(name.removeprefix(_ARCHIVED) for name in settings if name.startswith(_ARCHIVED)),
    )


async def shard_failure(client: Client) -> str:
    """Return the server's error for a primary shard that it has given up on, or an empty string."""
    rows = await client.request("GET", "/_cat/shards?format=json&h=index,shard,prirep,state")
    row = next((row for row in rows if row["prirep"] == "p" and row["state"] == "UNASSIGNED"), None)
    if row is None:
        return ""
    shard = {"index": row["index"], "shard": int(row["shard"]), "primary": True}
    error = _final_error(await client.request("POST", "/_cluster/allocation/explain", shard))
    causes = " ".join(line for line in error.splitlines() if not line.startswith("\t"))  # without the stack traces
    return error and f"Shard {row['index']}[{row['shard']}] cannot be opened: {causes[:_MAX_ERROR_LENGTH]}"


def _final_error(explanation: JsonDict) -> str:
    for node in explanation.get("node_allocation_decisions", ()):
        if any(one["decider"] == "max_retry" and one["decision"] == "NO" for one in node.get("deciders", ())):
            return str(explanation["unassigned_info"].get("details", "it failed repeatedly"))
        store = node.get("store", {})
        if explanation.get("can_allocate") == "no_valid_shard_copy" and "store_exception" in store:
            return str(store["store_exception"]["reason"])
    return ""
