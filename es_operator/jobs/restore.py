"""`python -m es_operator restore`: selects a snapshot and restores indices from it."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import logging
from collections.abc import Sequence
from datetime import datetime
from typing import Any

import msgspec
from msgspec import Struct

from common.snapshot.catalog import OWNER_MARKER
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import PERMANENT_REASONS, Failure
from common.snapshot.manifest import Owner
from common.snapshot.s3 import Bucket, BucketConfig
from es_operator.client.snapshots import PLUGIN_MISSING, SnapshotClient, SnapshotInfo
from es_operator.jobs import safety
from es_operator.jobs.recovery import RESTORE_INCOMPLETE, await_restore, restore_has_started
from es_operator.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
    connect_when_ready,
    ensure_repository,
    repository_settings,
)
from es_operator.observation.restore import RestoreResult

log = logging.getLogger(__name__)
SNAPSHOT_MISSING, INDEX_EXISTS = "SnapshotMissing", "IndexExists"
FEATURE_STATES_UNSUPPORTED = "FeatureStatesUnsupported"
INDEX_LATEST_BLOB, SNAPSHOT_BLOB_PREFIX = "index.latest", "snap-"
"""The blob at the root of every repository, and the prefix of the blob that each snapshot adds there."""
NODE_FILTER_SETTINGS = [
    f"index.routing.allocation.{kind}.{by}"
    for kind in ("require", "include", "exclude")
    for by in ("_name", "_id", "_ip", "_host", "_host_ip", "_publish_ip")
]
"""Index settings that name nodes of the source cluster. If restored, they would leave shards unassigned."""
ALLOCATION_SETTINGS = ("enable", "awareness.*", "exclude.*", "include.*", "require.*")
"""Settings to reset after restoring global state: the source cluster may have been draining a node."""
PERMANENT_FAILURES = PERMANENT_REASONS | {
    PLUGIN_MISSING,
    SNAPSHOT_MISSING,
    INDEX_EXISTS,
    RESTORE_INCOMPLETE,
    FEATURE_STATES_UNSUPPORTED,
}


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """The parameters of one restore."""

    host: str
    place: BucketConfig
    base_path: str = ""
    below: str = ""
    """If the exact path is unknown, the prefix under which to find the newest repository."""
    repository: str
    """Unique per restore, so that a replacement pod can find the restore in progress."""
    client: str = ""
    key: str = ""
    before: str = ""
    indices: tuple[str, ...] = ()
    rename_pattern: str = ""
    rename_replacement: str = ""
    global_state: bool = False
    feature_states: tuple[str, ...] = ()
    safety_repository: str = ""
    """Where the safety snapshot goes; empty to take none."""
    earlier_paths: bool = False
    """If `base_path` has no such snapshot, try the paths that the cluster had under earlier UIDs."""


async def run_restore(request: RestoreRequest, timeout: float = CONNECT_TIMEOUT_SECONDS) -> RestoreResult:
    """Run the restore and wait until every shard has recovered. Raises Failure."""
    async with connect_when_ready(request.host, timeout) as (snapshots, cluster_uuid):
        base = request.base_path
        if request.below:
            base = await asyncio.to_thread(lambda: newest_repository_path(Bucket(request.place), request))
        try:
            return await restore_from_path(snapshots, request, base)
        except Failure as failed:
            if failed.reason != SNAPSHOT_MISSING or not request.earlier_paths:
                raise
            for path in await asyncio.to_thread(lambda: find_earlier_paths(Bucket(request.place), base, cluster_uuid)):
                try:
                    return await restore_from_path(snapshots, request, path)
                except Failure as earlier:
                    if earlier.reason != SNAPSHOT_MISSING:
                        raise
            raise


async def restore_from_path(snapshots: SnapshotClient, request: RestoreRequest, base: str) -> RestoreResult:
    """Restore from the repository at the base path `base`."""
    if request.feature_states and not snapshots.version.has_feature_states:
        message = "spec.featureStates needs Elasticsearch 7.12 or later. Use spec.indices instead."
        raise Failure(FEATURE_STATES_UNSUPPORTED, message)
    settings = repository_settings(request.place, base, request.client) | {"readonly": "true"}  # one writer only
    await ensure_repository(snapshots, request.repository, settings)
    try:
        chosen = select_snapshot(await snapshots.list_(request.repository, request.key or "*"), request, base)
        log.info("Selected the snapshot to restore", extra={"snapshot": chosen.snapshot, "state": chosen.state})
        overwrites = bool(request.global_state or request.feature_states)
        saved = safety.snapshot_name(request.repository)
        if not await restore_has_started(snapshots, request.repository):
            closed = await safety.closed_indices(snapshots)
            # The new names follow from a Java regular expression, so any closed index may be a target.
            targets = closed if request.rename_pattern else closed.intersection(chosen.indices)
            overwrites = overwrites or bool(targets)
            if overwrites and await safety.is_registered(snapshots, request.safety_repository):
                await safety.take_safety_snapshot(snapshots, request.safety_repository, saved, targets)
            await _start_restore(snapshots, request, chosen)
        saved = saved if await safety.exists(snapshots, request.safety_repository, saved) else ""
        if request.global_state:  # also when resuming: the earlier pod may have exited before this step
            await _reset_allocation_settings(snapshots)
        names = await await_restore(snapshots, request.repository, saved)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.unregister(request.repository)
    unprotected = overwrites and not saved
    return RestoreResult(key=chosen.snapshot, indices=len(names), safety_snapshot=saved, unprotected=unprotected)


def newest_repository_path(bucket: Bucket, request: RestoreRequest) -> str:
    """Return the most recently written repository, for a cluster whose resource and UID no longer exist.

    Repositories with no snapshot before the cutoff are skipped, such as that of a new cluster with the same name.
    """
    before = _parse_cutoff(request.before)
    folders = [
        folder
        for folder in bucket.folders(f"{request.below}/")
        if not request.before or any(o.modified < before for o in bucket.list_(f"{folder}{SNAPSHOT_BLOB_PREFIX}"))
    ]
    found = [o for folder in folders for o in bucket.list_(f"{folder}{INDEX_LATEST_BLOB}")]
    if not found:
        raise Failure(SNAPSHOT_MISSING, f"Bucket {bucket.name} has no snapshots under {request.below}/")
    return max(found, key=lambda o: o.modified).key.removesuffix(f"/{INDEX_LATEST_BLOB}")


def _parse_cutoff(before: str) -> float:
    return datetime.fromisoformat(before).timestamp() if before else float("inf")


def select_snapshot(found: Sequence[SnapshotInfo], request: RestoreRequest, base: str) -> SnapshotInfo:
    """Return the named snapshot, or else the newest successful one. A partial snapshot has to be named."""
    before = _parse_cutoff(request.before)
    if not request.key:
        found = [s for s in found if s.state == "SUCCESS" and not s.snapshot.startswith(safety.PREFIX)]
    candidates = [s for s in found if s.taken < before]
    if not candidates:
        missing = f"Snapshot {request.key} was not found" if request.key else "No successful snapshot was found"
        raise Failure(SNAPSHOT_MISSING, f"{missing} in {request.place.bucket}/{base}")
    return candidates[-1]


async def _start_restore(snapshots: SnapshotClient, request: RestoreRequest, chosen: SnapshotInfo) -> None:
    body: dict[str, Any] = {
        "indices": ",".join(request.indices) or "*",
        "ignore_unavailable": True,
        "partial": chosen.state == "PARTIAL",
        "include_global_state": request.global_state,
        "ignore_index_settings": NODE_FILTER_SETTINGS,
    }
    if snapshots.version.has_feature_states and (request.global_state or request.feature_states):
        # Otherwise global state replaces the live system indices, whatever `indices` and the renaming say.
        body["feature_states"] = list(request.feature_states) or ["none"]
    if request.rename_pattern:
        # An alias on both the old and the renamed index would double what searches find.
        body |= {"rename_pattern": request.rename_pattern, "rename_replacement": request.rename_replacement}
        body["include_aliases"] = False
    try:
        await snapshots.restore(request.repository, chosen.snapshot, body)
    except Failure as refused:
        if "open index with same name" in refused.message:
            raise Failure(INDEX_EXISTS, f"{refused.message}. Delete the index or set spec.rename.") from None
        raise


async def _reset_allocation_settings(snapshots: SnapshotClient) -> None:
    settings = {f"cluster.routing.allocation.{name}": None for name in ALLOCATION_SETTINGS}
    await snapshots.request("PUT", "/_cluster/settings", {"persistent": settings})


def find_earlier_paths(bucket: Bucket, current: str, cluster_uuid: str) -> list[str]:
    """Return the sibling paths that belong to this Elasticsearch cluster UUID, newest owner marker first."""
    folders = (folder for folder in bucket.folders(f"{current.rpartition('/')[0]}/") if folder != f"{current}/")
    markers = [found for folder in folders for found in bucket.list_(folder + OWNER_MARKER)]
    keys = [marker.key for marker in sorted(markers, key=lambda o: -o.modified)]
    return [key.removesuffix(f"/{OWNER_MARKER}") for key in keys if _owner_cluster_uuid(bucket, key) == cluster_uuid]


def _owner_cluster_uuid(bucket: Bucket, key: str) -> str:
    try:
        return msgspec.json.decode(bucket.read(key), type=Owner).cluster_id
    except msgspec.MsgspecError:
        return ""


def main(arguments: Sequence[str]) -> int:
    """Run the restore, write the result to the termination message, and return the exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        return asyncio.run(run_restore(request_from(RestoreRequest, options), options.patience))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that objects/restore.py passes."""
    command = argparse.ArgumentParser(prog="es-operator restore", description="Restore indices from a snapshot in S3.")
    add = command.add_argument
    add("--host", required=True, help="Service name or address of the cluster")
    add_bucket_options(command)
    path = command.add_mutually_exclusive_group()
    path.add_argument("--base-path", default="", metavar="PATH", help="path of the repository in the bucket")
    path.add_argument("--below", default="", metavar="PATH", help="use the newest repository under this path")
    add("--repository", required=True, metavar="NAME", help="temporary name under which to register the repository")
    add("--client", default="", metavar="NAME", help="S3 client in the nodes' keystore")
    add("--key", default="", metavar="SNAPSHOT", help="snapshot to restore (default: the newest successful one)")
    add("--before", default="", metavar="TIME", help="use only snapshots started before this RFC 3339 time")
    add("--index", dest="indices", action="append", default=[], metavar="PATTERN", help="index to restore (repeatable)")
    add("--rename-pattern", default="", help="regular expression that matches the index names to change")
    add("--rename-replacement", default="", help="replacement for --rename-pattern, such as restored-$1")
    add("--global-state", action="store_true", help="also restore the global cluster state")
    features = "feature state to restore (repeatable)"
    add("--feature-state", dest="feature_states", action="append", default=[], metavar="NAME", help=features)
    add("--safety-repository", default="", metavar="NAME", help="repository for a snapshot of the data to overwrite")
    add("--earlier-paths", action="store_true", help="also search the paths of earlier resource UIDs")
    add("--patience", type=float, default=CONNECT_TIMEOUT_SECONDS, metavar="SECONDS", help="timeout for connecting")
    add_termination_log_option(command)
    return command
