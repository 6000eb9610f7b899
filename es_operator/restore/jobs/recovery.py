"""Follows the shard recoveries of a restore until all of them have finished or failed."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Sequence

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.sdk.jobs import poll_delay
from common.sdk.resources import epoch
from es_operator.client.restore_target import read_inventory
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.jobs.repository import retry_while_unreachable
from es_operator.restore.observation import Recoveries, RecoverySource

POLL_SECONDS = 2.0
RESTORE_INCOMPLETE = "RestoreIncomplete"
RESTORE_REPOSITORY_PREFIX = "restore-"
_ACTIVITY_FIELDS = ("initializing_shards", "number_of_in_flight_fetch", "number_of_pending_tasks")


async def _recovered_indices(snapshots: SnapshotClient, repository: str) -> dict[str, str]:
    """Return the snapshot of each index that has shards recovered from the repositories with this prefix."""
    fields = "*.shards.stage,*.shards.source.repository,*.shards.source.snapshot"
    hidden = "&expand_wildcards=open,hidden" if snapshots.version.has_hidden_indices else ""
    response = await snapshots.request("GET", f"/_recovery?filter_path={fields}{hidden}")
    found = msgspec.convert(response, dict[str, Recoveries])
    sources = ((name, shard.source) for name, index in found.items() for shard in index.shards)
    return {name: source.snapshot for name, source in sources if source.repository.startswith(repository)}


class _ShardRouting(Struct, frozen=True):
    state: str = ""
    primary: bool = False
    recovery_source: RecoverySource = RecoverySource()


class _IndexRouting(Struct, frozen=True):
    shards: dict[str, list[_ShardRouting]] = {}

    @property
    def lacks_primary(self) -> bool:
        copies = (copy for shard in self.shards.values() for copy in shard)
        return any(copy.primary and copy.state not in ("STARTED", "RELOCATING") for copy in copies)


async def _routing_table(snapshots: SnapshotClient) -> dict[str, _IndexRouting]:
    names = ("state", "primary", "recovery_source.repository")
    fields = ",".join(f"routing_table.indices.*.shards.*.{name}" for name in names)
    response = await snapshots.request("GET", f"/_cluster/state/routing_table?filter_path={fields}")
    return msgspec.convert(response.get("routing_table", {}).get("indices", {}), dict[str, _IndexRouting])


async def _failed_indices(snapshots: SnapshotClient, repository: str) -> list[str]:
    """Return the indices with unassigned shards from this repository, for example because their files are corrupt.

    `_recovery` no longer lists failed recoveries, so it alone would make such a restore appear successful.
    """
    found = await _routing_table(snapshots)
    return sorted(
        name
        for name, index in found.items()
        for copies in index.shards.values()
        if any(copy.state == "UNASSIGNED" and copy.recovery_source.repository == repository for copy in copies)
    )


async def _is_in_progress(snapshots: SnapshotClient, repository: str) -> bool:
    """Whether a restore is running. It stays in the cluster state until its last shard has started or failed."""
    response = await snapshots.request("GET", "/_cluster/state/customs?filter_path=restore.snapshots.repository")
    entries = response.get("restore", {}).get("snapshots", [])
    return any(e.get("repository", "").startswith(repository) for e in entries)


async def restore_has_started(snapshots: SnapshotClient, repository: str) -> bool:
    """Whether an earlier pod of this Job has already started the restore."""
    if await _is_in_progress(snapshots, repository):
        return True
    return bool(await _recovered_indices(snapshots, repository) or await _failed_indices(snapshots, repository))


async def restored_indices(snapshots: SnapshotClient, repository: str, cluster_created: str) -> dict[str, str]:
    """Return the indices that came from a snapshot, with its name unless a restart or a relocation has erased that."""
    live = await read_inventory(snapshots, features=False)
    older = [name for name, index in live.indices.items() if 0 < index.created < epoch(cluster_created)]
    recovered = await _recovered_indices(snapshots, RESTORE_REPOSITORY_PREFIX if cluster_created else repository)
    return dict.fromkeys((*older, *await _failed_indices(snapshots, repository)), "") | recovered


async def await_running_restores(snapshots: SnapshotClient, repository: str = "") -> None:
    """Wait for the restores from one repository, or from all. Elasticsearch sends no notification, so this polls."""
    started = time.monotonic()
    while await retry_while_unreachable(lambda: _is_in_progress(snapshots, repository)):  # noqa: ASYNC110
        await asyncio.sleep(poll_delay(time.monotonic() - started, POLL_SECONDS))


async def await_restore(snapshots: SnapshotClient, repository: str, safety_snapshot: str = "") -> list[str]:
    """Wait for the restore and return the restored indices. Raises Failure if any of them is incomplete."""
    await await_running_restores(snapshots, repository)
    names = sorted(await _recovered_indices(snapshots, repository))
    if lost := sorted({*await _failed_indices(snapshots, repository), *await red_indices(snapshots, names)}):
        raise _incomplete(lost, safety_snapshot)
    return names


async def require_started(snapshots: SnapshotClient, names: Sequence[str]) -> None:
    """Raise Failure if a primary shard of these indices has not started."""
    if lost := await red_indices(snapshots, names):
        raise _incomplete(lost, "")


def _incomplete(lost: Sequence[str], safety_snapshot: str) -> Failure:
    undo = f". The previous data is in the snapshot {safety_snapshot}" if safety_snapshot else ""
    message = f"Restore is incomplete for {', '.join(lost[:10])}. See _cluster/allocation/explain{undo}"
    return Failure(RESTORE_INCOMPLETE, message)


async def red_indices(snapshots: SnapshotClient, names: Sequence[str]) -> list[str]:
    """Return those of the indices that have a primary shard that has not started.

    Their health does not tell: it is yellow while a shard waits for its first allocation.
    """
    if not names:
        return []
    routing = await _routing_table(snapshots)
    return [name for name in names if name in routing and routing[name].lacks_primary]


async def unrecoverable_indices(snapshots: SnapshotClient, names: Sequence[str]) -> list[str]:
    """Return those of the indices that are still red once the nodes have started what is on their disks."""
    path = f"/_cluster/health?filter_path={','.join(_ACTIVITY_FIELDS)}"
    while await red_indices(snapshots, names):
        health = await snapshots.request("GET", path)
        if not any(map(health.get, _ACTIVITY_FIELDS)):
            return await red_indices(snapshots, names)
        await asyncio.sleep(POLL_SECONDS)
    return []
