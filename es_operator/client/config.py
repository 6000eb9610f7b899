"""Reads, writes and deletes the items of an ElasticsearchConfig. The types differ only in their paths."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from urllib.parse import quote

from common.sdk.workload import as_mapping
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client
from es_operator.client.config_errors import describe_error
from es_operator.config.observation import (
    COMPONENT,
    PIPELINE,
    POLICY,
    REMOTE,
    ROLE_MAPPING,
    SETTING,
    TEMPLATE,
    Item,
    Recorded,
    Stored,
    decode_record,
    encode_record,
    record_setting,
)

_PATHS = {
    POLICY: "/_ilm/policy",
    PIPELINE: "/_ingest/pipeline",
    COMPONENT: "/_component_template",
    TEMPLATE: "/_index_template",
    ROLE_MAPPING: "/_security/role_mapping",
}
_OPENSEARCH_PATHS = _PATHS | {
    POLICY: "/_plugins/_ism/policies",
    ROLE_MAPPING: "/_plugins/_security/api/rolesmapping",
}


class ConfigClient:
    """The items of one cluster. A method that writes returns the cluster's error, or an empty string."""

    def __init__(self, client: Client, *, opensearch: bool) -> None:
        self._client = client
        self._paths = _OPENSEARCH_PATHS if opensearch else _PATHS

    async def read(self, items: Collection[Item]) -> dict[Item, Stored]:
        """Return the items as the cluster stores them."""
        has_settings = any(item.type in (SETTING, REMOTE) for item in items)
        settings, transient = await self._settings() if has_settings else ({}, {})
        found = {}
        for item in items:
            if item.type == SETTING:
                overrides = {item.name: transient[item.name]} if item.name in transient else {}
                found[item] = Stored(settings.get(item.name), transient=overrides)
            elif item.type == REMOTE:
                prefix = f"cluster.remote.{item.name}."
                found[item] = Stored(
                    {k.removeprefix(prefix): v for k, v in settings.items() if k.startswith(prefix)} or None,
                    transient={k: v for k, v in transient.items() if k.startswith(prefix)},
                )
            else:
                found[item] = await self._read(item)
        return found

    async def write(self, item: Item, body: object, stored: Stored) -> str:
        """Create or replace an item, or delete it if the body is None."""
        if item.type == SETTING:
            return await self.write_settings({item.name: body})
        if item.type == REMOTE:
            values = {**dict.fromkeys(as_mapping(stored.body)), **as_mapping(body)}
            return await self.write_settings({f"cluster.remote.{item.name}.{k}": v for k, v in values.items()})
        if body is None:
            return await self._send("DELETE", self._path(item))
        return await self._send("PUT", self._path(item) + stored.condition, body)

    async def write_settings(self, values: Mapping[str, object]) -> str:
        """Change persistent settings in one request. None resets one."""
        return await self._send("PUT", "/_cluster/settings", {"persistent": values})

    async def read_record(self, resource: str) -> dict[Item, Recorded]:
        """Return the ownership record of the resource with this name."""
        persistent, _ = await self._settings()
        return decode_record(str(persistent.get(record_setting(resource), "")))

    async def write_record(self, resource: str, record: Mapping[Item, Recorded]) -> str:
        """Replace the ownership record of the resource with this name."""
        return await self.write_settings({record_setting(resource): encode_record(record)})

    async def _settings(self) -> tuple[dict[str, object], dict[str, object]]:
        body = await self._client.request("GET", "/_cluster/settings?flat_settings=true")
        return body["persistent"], body["transient"]

    async def _read(self, item: Item) -> Stored:
        """Leave out what changes without a write, such as the indices that use an ILM policy."""
        status, body = await self._client.send("GET", self._path(item))
        if status >= 400:
            return Stored() if status == 404 else Stored(error=describe_error(status, body))
        if item.type in (COMPONENT, TEMPLATE):
            name = "component_template" if item.type == COMPONENT else "index_template"
            return Stored(next((found[name] for found in body.get(f"{name}s", ())), None))
        if item.type == POLICY and self._paths is _OPENSEARCH_PATHS:
            version = f"?if_seq_no={int(body['_seq_no'])}&if_primary_term={int(body['_primary_term'])}"
            return Stored({"policy": body["policy"]}, condition=version)
        found = body.get(item.name)
        return Stored({"policy": found["policy"]} if found and item.type == POLICY else found)

    def _path(self, item: Item) -> str:
        return f"{self._paths[item.type]}/{quote(item.name, safe='')}"

    async def _send(self, method: str, path: str, body: object = None) -> str:
        status, response = await self._client.send(method, path, body, LONG_TIMEOUT_SECONDS)
        return describe_error(status, response) if status >= 400 and (method, status) != ("DELETE", 404) else ""
