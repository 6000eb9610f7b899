"""The snapshot that a restore takes of whatever it is about to overwrite."""

from __future__ import annotations

import asyncio
from collections.abc import Collection

from common.sdk import Failure
from es_operator.client.snapshots import SnapshotClient
from es_operator.jobs.repository import await_snapshot, retry_while_busy

PREFIX = "before-restore-"
"""These snapshots hold only part of a cluster, so a restore uses one only if it is named."""
SAFETY_SNAPSHOT_FAILED = "SafetySnapshotFailed"
REGISTRATION_POLLS = 60
REGISTRATION_POLL_SECONDS = 5.0


def snapshot_name(restore_repository: str) -> str:
    """Return the safety snapshot's name, which is the same for every pod of one restore."""
    return PREFIX + restore_repository.removeprefix("restore-")


async def exists(snapshots: SnapshotClient, repository: str, name: str) -> bool:
    """Whether an earlier pod of this restore has started the safety snapshot."""
    return await is_registered(snapshots, repository) and bool(await snapshots.list_(repository, name))


async def is_registered(snapshots: SnapshotClient, repository: str) -> bool:
    """Whether the repository is registered, which it is once one of the cluster's schedules has been verified."""
    return bool(repository) and await snapshots.repository(repository) is not None


async def await_repository(snapshots: SnapshotClient, repository: str, name: str) -> None:
    """Wait for the repository, which a cluster that has just started or got its schedule lacks. Raises Failure."""
    for _ in range(REGISTRATION_POLLS):
        if await is_registered(snapshots, repository):
            return
        await asyncio.sleep(REGISTRATION_POLL_SECONDS)
    remedy = "resume that schedule if it is suspended, and check the cluster's condition SnapshotsSucceed"
    raise _failure(name, f"repository {repository} of the first schedule is not registered; {remedy}")


async def take_safety_snapshot(snapshots: SnapshotClient, repository: str, name: str, indices: Collection[str]) -> None:
    """Save the global state, the feature states and these indices. Raises Failure unless all of it was saved."""
    body = {"indices": ",".join(sorted(indices)) or "-*", "include_global_state": True, "partial": True}
    try:
        if not await snapshots.list_(repository, name):
            await retry_while_busy(lambda: snapshots.start(repository, name, body))
        done = await await_snapshot(snapshots, repository, name)
    except Failure as failed:
        raise _failure(name, f"{failed.reason}: {failed.message}") from None
    if done.state != "SUCCESS":
        raise _failure(name, f"it is {done.state}. {done.reason or '; '.join(f.reason for f in done.failures[:3])}")
    if skipped := sorted(set(indices) - set(done.indices)):
        raise _failure(name, f"it does not contain {', '.join(skipped[:10])}")


def _failure(name: str, why: str) -> Failure:
    return Failure(
        SAFETY_SNAPSHOT_FAILED,
        f"Nothing was restored, because the safety snapshot {name} failed: {why[:600]}. "
        "Fix the cause, or set spec.skipSafetySnapshot: true, in a new ElasticsearchRestore.",
    )
