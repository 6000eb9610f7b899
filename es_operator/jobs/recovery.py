"""Follows the shard recoveries of a restore until all of them have finished or failed."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import msgspec
from msgspec import Struct

from common.sdk import Failure
from es_operator.api.versions import Version
from es_operator.client.snapshots import SnapshotClient
from es_operator.jobs.repository import retry_while_unreachable
from es_operator.observation.restore import Recoveries, RecoverySource

POLL_SECONDS = 2.0
OLDEST_WITH_HIDDEN_INDICES = Version(7, 7, 0)
RESTORE_INCOMPLETE = "RestoreIncomplete"


async def _recovered_indices(snapshots: SnapshotClient, repository: str) -> list[str]:
    """Return the indices that have shards recovered from this repository."""
    fields = "*.shards.stage,*.shards.source.repository"
    hidden = "&expand_wildcards=open,hidden" if snapshots.version.api >= OLDEST_WITH_HIDDEN_INDICES else ""
    response = await snapshots.request("GET", f"/_recovery?filter_path={fields}{hidden}")
    found = msgspec.convert(response, dict[str, Recoveries])
    return sorted(n for n, index in found.items() if any(s.source.repository == repository for s in index.shards))


class _ShardRouting(Struct, frozen=True):
    state: str = ""
    recovery_source: RecoverySource = RecoverySource()


class _IndexRouting(Struct, frozen=True):
    shards: dict[str, list[_ShardRouting]] = {}


async def _failed_indices(snapshots: SnapshotClient, repository: str) -> list[str]:
    """Return the indices with unassigned shards from this repository, for example because their files are corrupt.

    `_recovery` no longer lists failed recoveries, so it alone would make such a restore appear successful.
    """
    fields = ",".join(f"routing_table.indices.*.shards.*.{name}" for name in ("state", "recovery_source.repository"))
    response = await snapshots.request("GET", f"/_cluster/state/routing_table?filter_path={fields}")
    found = msgspec.convert(response.get("routing_table", {}).get("indices", {}), dict[str, _IndexRouting])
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
    return any(e.get("repository") == repository for e in entries)


async def restore_has_started(snapshots: SnapshotClient, repository: str) -> bool:
    """Whether an earlier pod of this Job has already started the restore."""
    if await _is_in_progress(snapshots, repository):
        return True
    return bool(await _recovered_indices(snapshots, repository) or await _failed_indices(snapshots, repository))


async def await_restore(snapshots: SnapshotClient, repository: str, safety_snapshot: str = "") -> list[str]:
    """Wait for the restore and return the restored indices. Raises Failure if any of them is incomplete."""
    # Elasticsearch sends no notification when a restore ends, so poll.
    while await retry_while_unreachable(lambda: _is_in_progress(snapshots, repository)):  # noqa: ASYNC110
        await asyncio.sleep(POLL_SECONDS)
    names = await _recovered_indices(snapshots, repository)
    lost = sorted({*await _failed_indices(snapshots, repository), *await _red_indices(snapshots, names)})
    if lost:
        undo = f". The previous data is in the snapshot {safety_snapshot}" if safety_snapshot else ""
        message = f"Restore is incomplete for {', '.join(lost[:10])}. See _cluster/allocation/explain{undo}"
        raise Failure(RESTORE_INCOMPLETE, message)
    return names


async def _red_indices(snapshots: SnapshotClient, names: Sequence[str]) -> list[str]:
    if not names:
        return []
    response = await snapshots.request("GET", "/_cluster/health?level=indices&filter_path=indices.*.status")
    states = response.get("indices", {})
    return [name for name in names if states.get(name, {}).get("status") == "red"]
