"""The snapshot that a restore takes of whatever it is about to overwrite."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Collection
from contextlib import suppress

from common.sdk import Failure
from common.sdk.storage import PERMANENT_REASONS
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED
from es_operator.client.snapshots import SnapshotClient
from es_operator.repositories.jobs.repository import (
    await_snapshot,
    ensure_repository,
    repository_settings,
    retry_while_busy,
)
from es_operator.repositories.jobs.storage_errors import with_remedy
from es_operator.restore.jobs.request import RestoreRequest

log = logging.getLogger(__name__)
PREFIX = "before-restore-"
"""These snapshots hold only part of a cluster, so a restore uses one only if it is named."""
SAFETY_SNAPSHOT_FAILED = "SafetySnapshotFailed"
REGISTRATION_POLLS = 60
REGISTRATION_POLL_SECONDS = 5.0
_REFUSALS = PERMANENT_REASONS | {DESTINATION_UNSUPPORTED}
_READ_ONLY_VOLUME = "Read-only file system"


def snapshot_name(restore_repository: str) -> str:
    """Return the safety snapshot's name, which is the same for every pod of one restore."""
    return PREFIX + restore_repository.removeprefix("restore-")


def repository_name(request: RestoreRequest) -> str:
    """Return the repository of the safety snapshot; empty to take none."""
    return snapshot_name(request.repository) if request.safety_in_source else request.safety_repository


def path_in_source(request: RestoreRequest, base: str) -> str:
    """Return the path for a cluster without a schedule.

    The source may have another writer, so this is a repository of its own. It is below the source, where the
    credentials are valid, and too deep for a search for the newest backup to find it.
    """
    return f"{base}/before-restore/{request.repository.removeprefix('restore-')}".lstrip("/")


async def save(snapshots: SnapshotClient, request: RestoreRequest, base: str, indices: Collection[str]) -> None:
    """Take the safety snapshot, if the request has a place for it. Raises Failure."""
    repository = repository_name(request)
    name = snapshot_name(request.repository)
    if request.safety_in_source:
        await _register_in_source(snapshots, request, base)
    elif request.require_safety_snapshot:
        await await_repository(snapshots, repository, name)
    if await is_registered(snapshots, repository):
        await take_safety_snapshot(snapshots, repository, name, indices)


async def _register_in_source(snapshots: SnapshotClient, request: RestoreRequest, base: str) -> None:
    """A source may be read-only on purpose, so its refusal does not stop the restore. Any other error does."""
    settings = repository_settings(request.place, path_in_source(request, base), request.client)
    try:
        await ensure_repository(snapshots, repository_name(request), settings, provider=request.place.provider)
    except Failure as error:
        failed = with_remedy(error)
        if failed.reason not in _REFUSALS and _READ_ONLY_VOLUME not in failed.message:
            raise _failure(snapshot_name(request.repository), f"{failed.reason}: {failed.message}") from None
        log.warning("The source's destination refuses the safety snapshot", extra={"error": failed.message})


async def reopen_in_source(snapshots: SnapshotClient, request: RestoreRequest, base: str) -> None:
    """Register the repository that an earlier pod of this restore may have written, and unregistered as it exited."""
    settings = repository_settings(request.place, path_in_source(request, base), request.client) | {"readonly": "true"}
    with suppress(Failure):  # on a volume, a folder that does not exist fails the verification
        await ensure_repository(snapshots, repository_name(request), settings, provider=request.place.provider)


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
