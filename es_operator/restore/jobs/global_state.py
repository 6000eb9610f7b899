"""Restores templates, pipelines, lifecycle policies, scripts and persistent settings.

The server restores the global state only as a whole. A new cluster therefore gets it before any index that a policy
could act on, and what belongs to the old cluster is removed at once. Sources: RestoreService in both servers.
"""

from __future__ import annotations

import logging
from collections.abc import Collection, Sequence
from typing import NamedTuple
from urllib.parse import quote

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import JsonDict, format_names
from common.sdk.workload import decode_or_none
from es_operator.backup.jobs.coverage import CoveredSnapshot
from es_operator.client.definitions import NOUNS, Definitions, add_definitions, add_settings, read_definitions
from es_operator.client.lifecycle import pause_lifecycle, stop_background_jobs
from es_operator.client.restore_target import if_supported, lift_limits
from es_operator.client.snapshots import SnapshotClient, SnapshotInfo
from es_operator.restore.cluster_bound import is_carried_over
from es_operator.restore.jobs.recovery_plan import describe
from es_operator.restore.jobs.request import RestoreRequest
from es_operator.restore.jobs.steps import start_restore
from es_operator.restore.observation import Selection
from es_operator.settings.observation import LIFECYCLE_PAUSED_SETTING
from es_operator.settings.restrictions import BLOCK_SETTINGS

log = logging.getLogger(__name__)
RECORD_SETTING = "cluster.metadata.triad.restored-state"
"""Later snapshots have it too, which shows that their state includes that of the cluster's predecessors."""
ALLOCATION_SETTINGS = ("enable", "awareness.*", "exclude.*", "include.*", "require.*")
"""What a running cluster does not get: the source cluster may have been draining a node."""
BOUND = "acts on other systems or belongs to the old cluster"
MAX_NAMES = 8


class StateRecord(Struct, frozen=True, rename="camel"):
    """The finished restore of the global state, which a later attempt neither repeats nor forgets to report."""

    closed_since: str
    snapshot: str
    notes: tuple[str, ...]


class _EarlierState(NamedTuple):
    source: SnapshotInfo
    definitions: Definitions
    settings: JsonDict


async def restore_into_new_cluster(
    snapshots: SnapshotClient,
    request: RestoreRequest,
    source: CoveredSnapshot,
    predecessors: Sequence[CoveredSnapshot] = (),
    features: Collection[str] = (),
) -> tuple[Selection | None, tuple[str, ...]]:
    """Return the selection, unless an earlier attempt has done the work, and the notes for the status.

    The `features` come in the same request, because the tasks in the state start at once and read their indices.
    """
    record = decode_or_none((await _read_settings(snapshots)).get(RECORD_SETTING, ""), StateRecord)
    if record is not None and (record.closed_since, record.snapshot) == (request.closed_since, source.info.snapshot):
        return None, record.notes
    hidden = await _read_hidden_states(snapshots, request, source, predecessors) if predecessors else []
    selection, notes = await _load(snapshots, request, source, features)
    for state in hidden:
        notes += await _add_missing(snapshots, state)
    await quiet_background_jobs(snapshots, request)
    record = StateRecord(request.closed_since, source.info.snapshot, tuple(notes))
    await _put_settings(snapshots, {RECORD_SETTING: msgspec.json.encode(record).decode()})
    return selection, record.notes


async def quiet_background_jobs(snapshots: SnapshotClient, request: RestoreRequest) -> None:
    """Keep every kind of copy from deleting its data. A restore of the global state undoes this."""
    if request.is_disposable:
        await stop_background_jobs(snapshots.client)
        await lift_limits(snapshots)
    elif request.copy:
        await pause_lifecycle(snapshots.client)


async def _load(
    snapshots: SnapshotClient, request: RestoreRequest, source: CoveredSnapshot, features: Collection[str] = ()
) -> tuple[Selection, list[str]]:
    request = replace(request, repository=source.repository)
    selection = await start_restore(snapshots, request, source.info, features, global_state=True)
    notes = []
    if removed := await _remove_bound_settings(snapshots):
        log.info("Skipped persistent settings", extra={"settings": removed})
        notes.append(f"The setting {format_names(removed, MAX_NAMES)}: {BOUND}")
    return selection, notes + await remove_snapshot_policies(snapshots)


async def _read_hidden_states(
    snapshots: SnapshotClient, request: RestoreRequest, source: CoveredSnapshot, predecessors: Sequence[CoveredSnapshot]
) -> list[_EarlierState]:
    """Return the states that an earlier recovery did not bring back. The only way to read one is to restore it."""
    states = []
    for one in (source, *predecessors):
        await _load(snapshots, request, one)
        settings = await _read_settings(snapshots)
        if one is not source:
            states.append(_EarlierState(one.info, await read_definitions(snapshots.client, NOUNS), settings))
        if RECORD_SETTING in settings:
            break
    return states


async def _add_missing(snapshots: SnapshotClient, state: _EarlierState) -> list[str]:
    present = {*await _read_settings(snapshots), RECORD_SETTING, LIFECYCLE_PAUSED_SETTING}
    settings = {name: value for name, value in state.settings.items() if name not in present}
    refused = await add_settings(snapshots.client, settings)
    added, rejected = await add_definitions(snapshots.client, state.definitions)
    added += [f"setting {name}" for name in settings if not refused]
    notes = [f"The cluster lacks the {line}" for line in (*refused, *rejected)]
    if added:
        log.info("Restored the state of a predecessor", extra={"snapshot": state.source.snapshot, "items": added})
        why = "because an earlier recovery had left out the global state"
        notes.append(f"The {format_names(added, MAX_NAMES)}: from {describe(state.source)}, {why}")
    return notes


async def _remove_bound_settings(snapshots: SnapshotClient) -> list[str]:
    """The first change makes the server archive the settings that it does not know, so those take a second one."""
    removed = await _remove_blocks(snapshots)
    for _ in ("known settings", "archived settings"):
        names = [name for name in await _read_settings(snapshots) if not is_carried_over(name)]
        await _put_settings(snapshots, dict.fromkeys(("archived.*", *names)))
        removed += names
    return sorted(set(removed))


async def _remove_blocks(snapshots: SnapshotClient) -> list[str]:
    """A restored block takes effect with the next change of any setting, and then permits only its own removal."""
    restored = await _read_settings(snapshots)
    blocks = [name for name in BLOCK_SETTINGS.values() if restored.get(name) == "true"]
    for name in blocks:
        await _put_settings(snapshots, {name: None})
    return blocks


async def remove_snapshot_policies(snapshots: SnapshotClient) -> list[str]:
    """Delete the policies that write to the old cluster's repositories. OpenSearch keeps them in an index."""
    if snapshots.version.is_opensearch:
        api = "/_plugins/_sm/policies"
        found = await if_supported(snapshots, "GET", f"{api}?size=1000") or {}
        names = sorted(policy["sm_policy"]["name"] for policy in found.get("policies", ()))
    else:
        api = "/_slm/policy"
        names = sorted(await if_supported(snapshots, "GET", api) or ())
    for name in names:
        await snapshots.request("DELETE", f"{api}/{quote(name, safe='')}")
    return [f"The snapshot policy {format_names(names, MAX_NAMES)}: {BOUND}"] if names else []


async def settle_running_cluster(snapshots: SnapshotClient, request: RestoreRequest) -> None:
    """Remove the blocks and the allocation settings that came with the state. The user has asked for the rest."""
    await _remove_blocks(snapshots)
    await _put_settings(snapshots, {f"cluster.routing.allocation.{name}": None for name in ALLOCATION_SETTINGS})
    await quiet_background_jobs(snapshots, request)


async def _read_settings(snapshots: SnapshotClient) -> JsonDict:
    return dict((await snapshots.request("GET", "/_cluster/settings?flat_settings=true"))["persistent"])


async def _put_settings(snapshots: SnapshotClient, settings: JsonDict) -> None:
    await snapshots.request("PUT", "/_cluster/settings", {"persistent": settings})
