"""Gives the copy of a rehearsal the harmless part of the original's global state. The original is only read."""

from __future__ import annotations

from common.sdk import Refused, format_names
from common.sdk.rehearsal import NO_BACKUP
from es_operator.client.cluster import Client
from es_operator.client.definitions import add_definitions, add_settings, read_definitions
from es_operator.client.lifecycle import BACKGROUND_JOBS_OFF
from es_operator.client.rehearsal import persistent_settings, user_indices
from es_operator.client.restore_target import LIMITS_OFF
from es_operator.config.observation import RECORD_PREFIX
from es_operator.restore.cluster_bound import is_carried_over


async def carry_over(original: Client, copy: Client) -> list[str]:
    """Write what the copy lacks, and return what it lacks afterwards. Raises Refused if that is all of the data."""
    unchecked = await _missing_indices(original, copy)
    unchecked += await _carry_settings(original, copy)
    _, rejected = await add_definitions(copy, await read_definitions(original))
    return unchecked + [f"The copy lacks the {line}" for line in rejected]


async def _missing_indices(original: Client, copy: Client) -> list[str]:
    restored = await user_indices(copy)
    missing = sorted(await user_indices(original) - restored)
    if missing and not restored:
        message = f"The backup has none of the cluster's indices, such as {missing[0]}. Take a snapshot first."
        raise Refused(NO_BACKUP, message)
    return [f"The copy lacks these indices of the original: {format_names(missing, 20)}"] if missing else []


async def _carry_settings(original: Client, copy: Client) -> list[str]:
    settings = await persistent_settings(original)
    own = BACKGROUND_JOBS_OFF | LIMITS_OFF
    dropped = [name for name in settings if name in own or not is_carried_over(name)]
    kept = {name: settings[name] for name in settings if name not in dropped and not name.startswith(RECORD_PREFIX)}
    unchecked = [f"The copy lacks the persistent setting {format_names(dropped, 20)}"] if dropped else []
    return unchecked + [f"The copy lacks the {line}" for line in await add_settings(copy, kept)]
