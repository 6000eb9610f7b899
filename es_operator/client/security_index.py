"""Reads and writes the index of the OpenSearch security plugin as securityadmin.sh does, with an admin certificate.

The plugin's REST API cannot recreate a lost index, and changes one user or role per reload.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Collection

import msgspec

from common.sdk import JsonDict
from es_operator.auth.observation import SECURITY_INDEX, LoadedUsers, SecurityIndex
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client, RequestFailed

RECORD_ID = "triad"
"""The document in which the operator records what the nodes have loaded. The plugin reads documents only by ID."""
INDEX_SETTINGS = {"index.number_of_shards": 1, "index.auto_expand_replicas": "0-all"}  # the plugin's own
_RELOAD_PATH = "/_plugins/_security/configupdate"


class SecurityIndexClient:
    """The security index of one cluster."""

    def __init__(self, client: Client) -> None:
        self._client = client

    async def state(self, kinds: Collection[str]) -> SecurityIndex:
        """Return the versions of these documents, and the operator's record."""
        requested = [{"_id": RECORD_ID}, *({"_id": kind, "_source": False} for kind in kinds)]
        record, *documents = (await self._client.request("POST", f"/{SECURITY_INDEX}/_mget", {"docs": requested}))[
            "docs"
        ]
        if "error" in record:
            return SecurityIndex(readable=record["error"].get("type") == "index_not_found_exception")
        versions = {found["_id"]: found["_version"] for found in documents if found.get("found")}
        loaded = msgspec.json.decode(_content(record, RECORD_ID), type=LoadedUsers) if record["found"] else None
        return SecurityIndex(versions=versions, loaded=loaded)

    async def create(self) -> None:
        """Create the index unless it exists."""
        status, _ = await self._client.send("HEAD", f"/{SECURITY_INDEX}")
        if status == 404:
            await self._client.request("PUT", f"/{SECURITY_INDEX}", {"settings": INDEX_SETTINGS}, LONG_TIMEOUT_SECONDS)

    async def update(self, kind: str, change: Callable[[JsonDict | None], JsonDict]) -> int:
        """Change a document, which may be missing, and return its version. A concurrent write raises RequestFailed."""
        path = f"/{SECURITY_INDEX}/_doc/{kind}"
        status, found = await self._client.send("GET", path)
        if status >= 400 and found.get("found") is not False:
            raise RequestFailed(path, status, found)
        before = msgspec.json.decode(_content(found, kind)) if found["found"] else None
        after = change(before)
        if after == before:
            return int(found["_version"])
        if before is None:
            return await self._write(kind, after, "op_type=create")
        return await self._write(kind, after, f"if_seq_no={found['_seq_no']}&if_primary_term={found['_primary_term']}")

    async def reload(self, kinds: Collection[str]) -> tuple[str, ...]:
        """Make the nodes load these documents, and return the IDs of those that did."""
        path = f"{_RELOAD_PATH}?config_types={','.join(kinds)}"
        body = await self._client.request("PUT", path, timeout=LONG_TIMEOUT_SECONDS)
        return tuple(sorted(body["configupdate_response"]["nodes"]))

    async def record(self, loaded: LoadedUsers) -> None:
        """Record what the nodes have loaded."""
        await self._write(RECORD_ID, loaded, "op_type=index")

    async def _write(self, name: str, content: object, condition: str) -> int:
        source = {name: base64.b64encode(msgspec.json.encode(content)).decode()}
        path = f"/{SECURITY_INDEX}/_doc/{name}?refresh=true&{condition}"
        return int((await self._client.request("PUT", path, source, LONG_TIMEOUT_SECONDS))["_version"])


def _content(found: JsonDict, name: str) -> bytes:
    return base64.b64decode(found["_source"][name])
