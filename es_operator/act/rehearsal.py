"""Gives the copy of a rehearsal the harmless part of the original's global state. The original is only read."""

from __future__ import annotations

from urllib.parse import quote

from common.rehearsal.values import NO_BACKUP
from common.sdk import JsonDict, Refused, format_names
from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client, RequestFailed
from es_operator.client.config_errors import describe_error
from es_operator.client.rehearsal import persistent_settings, user_indices
from es_operator.client.restore_target import BACKGROUND_JOBS_OFF, LIMITS_OFF
from es_operator.observation.config import RECORD_PREFIX
from es_operator.rules.rehearsal.settings import is_carried_over

_APIS = {
    "_scripts": "stored script",
    "_ingest/pipeline": "ingest pipeline",
    "_component_template": "component template",
    "_index_template": "index template",
    "_template": "legacy template",
}
"""Each may refer to those before it."""
_GENERATED_FIELDS = ("created_date", "modified_date")
_UNSUPPORTED_OR_EMPTY = (400, 404, 405)
_TEMPORARY = (429, 503)


async def carry_over(original: Client, copy: Client) -> list[str]:
    """Write what the copy lacks, and return what it lacks afterwards. Raises Refused if that is all of the data."""
    unchecked = await _missing_indices(original, copy)
    unchecked += await _carry_settings(original, copy)
    for api, noun in _APIS.items():
        existing = await _items(copy, api)
        errors = {
            name: await _put(copy, f"/{api}/{quote(name, safe='')}", _without_generated(body))
            for name, body in (await _items(original, api)).items()
            if name not in existing
        }
        unchecked += _rejected(noun, errors)
    return unchecked


async def _missing_indices(original: Client, copy: Client) -> list[str]:
    restored = await user_indices(copy)
    missing = sorted(await user_indices(original) - restored)
    if missing and not restored:
        message = f"The backup has none of the cluster's indices, such as {missing[0]}. Take a snapshot first."
        raise Refused(NO_BACKUP, message)
    return [f"The copy lacks these indices of the original: {format_names(missing, 20)}"] if missing else []


async def _carry_settings(original: Client, copy: Client) -> list[str]:
    """Some settings are valid only together, such as the watermarks, so the first attempt has all of them."""
    settings = await persistent_settings(original)
    own = BACKGROUND_JOBS_OFF | LIMITS_OFF
    dropped = [name for name in settings if name in own or not is_carried_over(name)]
    kept = {name: settings[name] for name in settings if name not in dropped and not name.startswith(RECORD_PREFIX)}
    unchecked = [f"The copy lacks the persistent setting {format_names(dropped, 20)}"] if dropped else []
    if kept and await _put(copy, "/_cluster/settings", {"persistent": kept}):
        errors = {name: await _put(copy, "/_cluster/settings", {"persistent": {name: kept[name]}}) for name in kept}
        unchecked += _rejected("persistent setting", errors)
    return unchecked


async def _items(client: Client, api: str) -> dict[str, JsonDict]:
    """Return the body of each item by its name."""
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
    return dict(response)


def _without_generated(body: JsonDict) -> JsonDict:
    return {field: value for field, value in body.items() if not field.startswith(_GENERATED_FIELDS)}


async def _put(copy: Client, path: str, body: JsonDict) -> str:
    """Return why the copy rejects the item, or an empty string."""
    status, response = await copy.send("PUT", path, body, LONG_TIMEOUT_SECONDS)
    if status in _TEMPORARY:
        raise RequestFailed(path, status, response)
    return describe_error(status, response) if status >= 400 else ""


def _rejected(noun: str, errors: dict[str, str]) -> list[str]:
    names = [name for name, error in errors.items() if error]
    return [f"The copy lacks the {noun} {format_names(names)}, which it rejected: {errors[names[0]]}"] if names else []
