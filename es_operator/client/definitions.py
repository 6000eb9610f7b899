"""Copies scripts, pipelines, lifecycle policies, templates and persistent settings through their APIs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from urllib.parse import quote

from common.sdk import JsonDict, JsonMapping, format_names
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client, RequestFailed
from es_operator.client.config_errors import describe_error

Definitions = Mapping[str, Mapping[str, JsonDict]]
"""The body of each item, by its API and its name."""
LIFECYCLE_API = "_ilm/policy"
NOUNS = {
    "_scripts": "stored script",
    "_ingest/pipeline": "ingest pipeline",
    LIFECYCLE_API: "lifecycle policy",
    "_component_template": "component template",
    "_index_template": "index template",
    "_template": "legacy template",
}
"""Each may refer to those before it."""
PASSIVE_APIS = tuple(api for api in NOUNS if api != LIFECYCLE_API)
_GENERATED_FIELDS = ("created_date", "modified_date")
_UNSUPPORTED_OR_EMPTY = (400, 404, 405)
_TEMPORARY = (429, 503)


async def read_definitions(client: Client, apis: Iterable[str] = PASSIVE_APIS) -> Definitions:
    """Return the items of these APIs. One that the server lacks has none."""
    return {api: await _items(client, api) for api in apis}


async def add_definitions(client: Client, definitions: Definitions) -> tuple[list[str], list[str]]:
    """Create the items that a cluster lacks. Return their names, and a description of those that it rejected."""
    added = []
    rejected = []
    for api, items in definitions.items():
        existing = await _items(client, api)
        errors = {
            name: await _put(client, f"/{api}/{quote(name, safe='')}", _without_generated(body))
            for name, body in items.items()
            if name not in existing
        }
        added += [f"{NOUNS[api]} {name}" for name, error in errors.items() if not error]
        rejected += _rejected(NOUNS[api], errors)
    return added, rejected


async def add_settings(client: Client, settings: JsonMapping) -> list[str]:
    """Write persistent settings, and describe those that the cluster rejected.

    Some settings are valid only together, such as the watermarks, so the first attempt has all of them.
    """
    if not settings or not await _put(client, "/_cluster/settings", {"persistent": settings}):
        return []
    errors = {
        name: await _put(client, "/_cluster/settings", {"persistent": {name: settings[name]}}) for name in settings
    }
    return _rejected("persistent setting", errors)


async def _items(client: Client, api: str) -> dict[str, JsonDict]:
    path = "/_cluster/state/metadata?filter_path=metadata.stored_scripts" if api == "_scripts" else f"/{api}"
    status, response = await client.send("GET", path, timeout=LONG_TIMEOUT_SECONDS)
    if status in _UNSUPPORTED_OR_EMPTY:
        return {}
    if status >= 400:
        raise RequestFailed(path, status, response)
    if api == "_scripts":
        scripts = response.get("metadata", {}).get("stored_scripts", {})
        return {name: {"script": script} for name, script in scripts.items()}
    if api in ("_component_template", "_index_template"):
        field = api.removeprefix("_")
        return {item["name"]: item[field] for item in response.get(f"{field}s", ())}
    if api == LIFECYCLE_API:
        return {name: {"policy": item["policy"]} for name, item in response.items()}
    return dict(response)


def _without_generated(body: JsonDict) -> JsonDict:
    return {field: value for field, value in body.items() if not field.startswith(_GENERATED_FIELDS)}


async def _put(client: Client, path: str, body: JsonDict) -> str:
    """Return why the cluster rejects the item, or an empty string."""
    status, response = await client.send("PUT", path, body, LONG_TIMEOUT_SECONDS)
    if status in _TEMPORARY:
        raise RequestFailed(path, status, response)
    return describe_error(status, response) if status >= 400 else ""


def _rejected(noun: str, errors: dict[str, str]) -> list[str]:
    names = [name for name, error in errors.items() if error]
    return [f"{noun} {format_names(names)}, which it rejected: {errors[names[0]]}"] if names else []
