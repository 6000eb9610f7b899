"""Pauses what would delete the data of a copy or notify others, and resumes it when the copy becomes a replacement."""

from __future__ import annotations

import json
from typing import Any

from es_operator.client.cluster import LONG_TIMEOUT_SECONDS, Client, RequestFailed
from es_operator.settings.observation import LIFECYCLE_PAUSED_SETTING

BACKGROUND_JOBS_OFF = {
    "data_streams.lifecycle.poll_interval": "3650d",
    "plugins.index_state_management.enabled": False,
    "plugins.scheduled_jobs.enabled": False,  # alerting monitors, which would send notifications
}
"""Settings that exist only with some modules and plugins, so they cannot be in elasticsearch.yml."""
_SETTINGS = "/_cluster/settings"
_UNSUPPORTED = (400, 405)


async def stop_background_jobs(client: Client) -> None:
    """Stop ILM, data stream lifecycles, and OpenSearch's ISM and alerting."""
    for name, value in BACKGROUND_JOBS_OFF.items():
        await _send_if_supported(client, "PUT", _SETTINGS, {"persistent": {name: value}})
    await _send_if_supported(client, "POST", "/_ilm/stop")


async def pause_lifecycle(client: Client) -> None:
    """Stop the background jobs, after recording in the cluster which settings resume them."""
    settings = await _persistent_settings(client)
    if LIFECYCLE_PAUSED_SETTING not in settings:
        previous = json.dumps({name: settings.get(name) for name in BACKGROUND_JOBS_OFF})
        await _send(client, "PUT", _SETTINGS, {"persistent": {LIFECYCLE_PAUSED_SETTING: previous}})
    await stop_background_jobs(client)


async def resume_lifecycle(client: Client) -> None:
    """Undo `pause_lifecycle`. The record goes last, so that an interrupted call is repeated."""
    record = (await _persistent_settings(client)).get(LIFECYCLE_PAUSED_SETTING)
    if record is None:
        return
    previous = json.loads(record)
    for name in BACKGROUND_JOBS_OFF:
        await _send_if_supported(client, "PUT", _SETTINGS, {"persistent": {name: previous.get(name)}})
    await _send_if_supported(client, "POST", "/_ilm/start")
    await _send(client, "PUT", _SETTINGS, {"persistent": {LIFECYCLE_PAUSED_SETTING: None}})


async def _persistent_settings(client: Client) -> dict[str, str]:
    return dict((await _send(client, "GET", f"{_SETTINGS}?flat_settings=true"))["persistent"])


async def _send(client: Client, method: str, path: str, body: object = None) -> Any:
    status, response = await client.send(method, path, body, LONG_TIMEOUT_SECONDS)
    if status >= 400:
        raise RequestFailed(path, status, response)
    return response


async def _send_if_supported(client: Client, method: str, path: str, body: object = None) -> None:
    status, response = await client.send(method, path, body, LONG_TIMEOUT_SECONDS)
    if status >= 400 and status not in _UNSUPPORTED:
        raise RequestFailed(path, status, response)
