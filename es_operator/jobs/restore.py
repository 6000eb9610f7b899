"""`python -m es_operator restore`: selects a snapshot and restores indices from it."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import logging
from collections.abc import Sequence
from datetime import datetime
from itertools import accumulate

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure
from common.snapshot.backends import open_storage
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import PERMANENT_REASONS
from common.snapshot.lineage.store import OWNER_MARKER
from common.snapshot.storage import BucketConfig, Storage
from es_operator.api.snapshots import NO_FEATURE_STATES
from es_operator.api.versions import Version
from es_operator.client.restore_target import has_security_plugin, read_inventory, stop_background_jobs
from es_operator.client.snapshots import PLUGIN_MISSING, REQUEST_REJECTED, SnapshotClient, SnapshotInfo
from es_operator.jobs import safety
from es_operator.jobs.listing import SNAPSHOT_BLOB_PREFIX, has_user_data
from es_operator.jobs.ownership import recorded_owner
from es_operator.jobs.recovery import RESTORE_INCOMPLETE, await_restore, restore_has_started
from es_operator.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
    connect_when_ready,
    ensure_repository,
    repository_settings,
)
from es_operator.observation.auth import SECURITY_INDEX
from es_operator.observation.restore import Inventory, RestoreResult, Selection
from es_operator.rules.restore_selection import select, selects_everything

log = logging.getLogger(__name__)
SNAPSHOT_MISSING, INDEX_EXISTS = "SnapshotMissing", "IndexExists"
FEATURE_STATES_UNSUPPORTED, GLOBAL_STATE_UNSUPPORTED = "FeatureStatesUnsupported", "GlobalStateUnsupported"
INDEX_PROTECTED, NOTHING_TO_RESTORE = "IndexProtected", "NothingToRestore"
MAX_SKIPPED_BYTES = 2000
INDEX_LATEST_BLOB = "index.latest"
"""The blob at the root of every repository."""
NODE_FILTER_SETTINGS = [
    f"index.routing.allocation.{kind}.{by}"
    for kind in ("require", "include", "exclude")
    for by in ("_name", "_id", "_ip", "_host", "_host_ip", "_publish_ip")
]
"""Index settings that name nodes of the source cluster. If restored, they would leave shards unassigned."""
DRILL_IGNORED_SETTINGS = ["index.routing.allocation.*", "index.lifecycle.*"]
"""A drill's only node has to take every shard, and ILM must not delete or shrink an index before it is verified."""
ALLOCATION_SETTINGS = ("enable", "awareness.*", "exclude.*", "include.*", "require.*")
"""Settings to reset after restoring global state: the source cluster may have been draining a node."""
PERMANENT_FAILURES = PERMANENT_REASONS | {
    PLUGIN_MISSING,
    SNAPSHOT_MISSING,
    INDEX_EXISTS,
    RESTORE_INCOMPLETE,
    FEATURE_STATES_UNSUPPORTED,
    GLOBAL_STATE_UNSUPPORTED,
    INDEX_PROTECTED,
    NOTHING_TO_RESTORE,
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
    require_safety_snapshot: bool = False
    """Whether nothing may be overwritten while that repository is missing."""
    earlier_paths: bool = False
    """If `base_path` has no such snapshot, try the paths that the cluster had under earlier UIDs."""
    drill: bool = False
    """Whether the target is the temporary node of a drill."""

    @property
    def replaces_features(self) -> bool:
        """Whether the request names feature states, which replace the live system indices."""
        return any(name.lower() != NO_FEATURE_STATES for name in self.feature_states)


async def run_restore(request: RestoreRequest, timeout: float = CONNECT_TIMEOUT_SECONDS) -> RestoreResult:
    """Run the restore and wait until every shard has recovered. Raises Failure."""
    async with connect_when_ready(request.host, timeout) as (snapshots, cluster_uuid):
        base = request.base_path
        if request.below:
            base = await asyncio.to_thread(lambda: newest_repository_path(open_storage(request.place), request))
        try:
            return await restore_from_path(snapshots, request, base)
        except Failure as failed:
            if failed.reason != SNAPSHOT_MISSING or not request.earlier_paths:
                raise
            for path in await asyncio.to_thread(
                lambda: find_earlier_paths(open_storage(request.place), base, cluster_uuid)
            ):
                try:
                    return await restore_from_path(snapshots, request, path)
                except Failure as earlier:
                    if earlier.reason != SNAPSHOT_MISSING:
                        raise
            raise


async def restore_from_path(snapshots: SnapshotClient, request: RestoreRequest, base: str) -> RestoreResult:
    """Restore from the repository at the base path `base`."""
    await _require_support(snapshots, request)
    settings = repository_settings(request.place, base, request.client) | {"readonly": "true"}  # one writer only
    await ensure_repository(snapshots, request.repository, settings, provider=request.place.provider)
    try:
        chosen = select_snapshot(await snapshots.list_(request.repository, request.key or "*"), request, base)
        log.info("Selected the snapshot to restore", extra={"snapshot": chosen.snapshot, "state": chosen.state})
        overwrites = bool(request.global_state or request.replaces_features)
        saved, selection = safety.snapshot_name(request.repository), None
        if not await restore_has_started(snapshots, request.repository):
            live = await read_inventory(snapshots)
            selection = _select_contents(chosen, live, snapshots.version, request)
            _require_contents(chosen, selection, request)
            # The new names follow from a Java regular expression, so any closed index may be a target.
            targets = live.closed if request.rename_pattern else live.closed.intersection(selection.indices)
            overwrites = overwrites or bool(targets)
            if overwrites and request.require_safety_snapshot:
                await safety.await_repository(snapshots, request.safety_repository, saved)
            if overwrites and await safety.is_registered(snapshots, request.safety_repository):
                await safety.take_safety_snapshot(snapshots, request.safety_repository, saved, targets)
            if request.drill:
                await stop_background_jobs(snapshots)
            selection = await _start_restore(snapshots, request, chosen)
        saved = saved if await safety.exists(snapshots, request.safety_repository, saved) else ""
        if request.global_state:  # also when resuming: the earlier pod may have exited before this step
            await _reset_allocation_settings(snapshots)
        names = await await_restore(snapshots, request.repository, saved)
        if selection is None:  # an earlier pod started the restore
            live = (await read_inventory(snapshots)).without(names)
            selection = _select_contents(chosen, live, snapshots.version, request)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.unregister(request.repository)
    return RestoreResult(
        key=chosen.snapshot,
        indices=len(names),
        safety_snapshot=saved,
        unprotected=overwrites and not saved,
        feature_states=selection.features,
        skipped=_skipped_report(selection),
    )


async def _require_support(snapshots: SnapshotClient, request: RestoreRequest) -> None:
    if request.replaces_features and not snapshots.version.has_feature_states:
        message = "spec.featureStates needs Elasticsearch 7.12 or later. Use spec.indices instead."
        raise Failure(FEATURE_STATES_UNSUPPORTED, message)
    if request.global_state and await has_security_plugin(snapshots):
        raise Failure(
            GLOBAL_STATE_UNSUPPORTED,
            "OpenSearch's security plugin does not allow restoring global state. Remove spec.includeGlobalState, and "
            "create templates and pipelines through their APIs.",
        )


def _skipped_report(selection: Selection) -> tuple[str, ...]:
    """Log everything that was skipped, and return as much of it as the termination message has room for."""
    lines = [f"{name}: {why}" for name, why in selection.skipped.items()]
    if lines:
        log.info("Skipped part of the snapshot", extra={"skipped": lines})
    fitting = sum(size <= MAX_SKIPPED_BYTES for size in accumulate(len(msgspec.json.encode(line)) for line in lines))
    rest = [f"{len(lines) - fitting} more; see the log of the Job"] if fitting < len(lines) else []
    return (*lines[:fitting], *rest)


def newest_repository_path(bucket: Storage, request: RestoreRequest) -> str:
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
    paths = [o.key.removesuffix(f"/{INDEX_LATEST_BLOB}") for o in sorted(found, key=lambda o: o.modified, reverse=True)]
    if request.key or len(paths) == 1:
        return paths[0]
    return next((path for path in paths if has_user_data(bucket, path)), paths[0])


def _parse_cutoff(before: str) -> float:
    return datetime.fromisoformat(before).timestamp() if before else float("inf")


def select_snapshot(found: Sequence[SnapshotInfo], request: RestoreRequest, base: str) -> SnapshotInfo:
    """Return the named snapshot, or else the newest successful one, with data if any of them has some."""
    before = _parse_cutoff(request.before)
    if not request.key:
        found = [s for s in found if s.state == "SUCCESS" and not s.snapshot.startswith(safety.PREFIX)]
    candidates = [s for s in found if s.taken < before]
    if not candidates:
        missing = f"Snapshot {request.key} was not found" if request.key else "No successful snapshot was found"
        raise Failure(SNAPSHOT_MISSING, f"{missing} in {request.place.bucket}/{base}")
    return ([s for s in candidates if not s.empty] or candidates)[-1]


def _select_contents(
    chosen: SnapshotInfo, live: Inventory, version: Version, request: RestoreRequest, *, protect_plugins: bool = False
) -> Selection:
    """Return what the request takes from the snapshot. A drill may replace the system indices of its own node."""
    if request.drill:
        live = replace(live, features=dict.fromkeys(live.features, frozenset()))
    patterns, features, renames = request.indices, request.feature_states, bool(request.rename_pattern)
    return select(chosen.contents, live, version, patterns, features, renames=renames, protect_plugins=protect_plugins)


def _require_contents(chosen: SnapshotInfo, selection: Selection, request: RestoreRequest) -> None:
    """Raise Failure if the request asks for certain indices and would restore nothing."""
    if selection.indices or selection.features or request.global_state or selects_everything(request.indices):
        return
    why = "".join(f" {line}." for line in _skipped_report(selection)[:5])
    raise Failure(NOTHING_TO_RESTORE, f"spec.indices selects nothing from snapshot {chosen.snapshot}.{why}")


async def _start_restore(snapshots: SnapshotClient, request: RestoreRequest, chosen: SnapshotInfo) -> Selection:
    """Start the restore. If the server rejects it, try again for as long as that leads to a different selection.

    A new node creates its own indices at any moment, and the security plugin does not reveal which ones it protects.
    """
    tried: list[Selection] = []
    refusal, forbidden = None, False
    while True:
        live = await read_inventory(snapshots)
        selection = _select_contents(chosen, live, snapshots.version, request, protect_plugins=forbidden)
        if refusal is not None and selection in tried:
            raise _with_remedy(refusal, snapshots.version)
        tried.append(selection)
        if not (selection.indices or selection.features or request.global_state):
            return selection
        body = _restore_body(request, chosen, selection, snapshots.version)
        try:
            await snapshots.restore(request.repository, chosen.snapshot, body)
        except Failure as refused:
            if refused.reason != REQUEST_REJECTED:
                raise
            refusal, forbidden = refused, forbidden or _is_forbidden(refused, snapshots.version)
        else:
            return selection


def _restore_body(
    request: RestoreRequest, chosen: SnapshotInfo, selection: Selection, version: Version
) -> dict[str, object]:
    body: dict[str, object] = {
        "indices": selection.expression,
        "ignore_unavailable": True,
        "partial": chosen.state == "PARTIAL",
        "include_global_state": request.global_state,
        "ignore_index_settings": DRILL_IGNORED_SETTINGS if request.drill else NODE_FILTER_SETTINGS,
    }
    if version.has_feature_states:
        # Otherwise global state replaces the live system indices, whatever `indices` and the renaming say.
        body["feature_states"] = list(selection.features) or [NO_FEATURE_STATES]
    if request.rename_pattern:
        # An alias on both the old and the renamed index would double what searches find.
        body |= {"rename_pattern": request.rename_pattern, "rename_replacement": request.rename_replacement}
        body["include_aliases"] = False
    if request.drill:
        body["index_settings"] = {"index.number_of_replicas": 0}
    return body


def _is_forbidden(refused: Failure, version: Version) -> bool:
    return version.is_opensearch and "security_exception" in refused.message


def _with_remedy(refused: Failure, version: Version) -> Failure:
    if "open index with same name" in refused.message:
        return Failure(INDEX_EXISTS, f"{refused.message}. Delete the index or set spec.rename.")
    if "more than one write index" in refused.message:
        return Failure(INDEX_EXISTS, f"{refused.message}. Set spec.rename, which restores no aliases.")
    if _is_forbidden(refused, version):
        return Failure(
            INDEX_PROTECTED,
            f"OpenSearch's security plugin rejected the restore. It never allows {SECURITY_INDEX} or other protected "
            f"system indices: remove them from spec.indices. {refused.message}",
        )
    return refused


async def _reset_allocation_settings(snapshots: SnapshotClient) -> None:
    settings = {f"cluster.routing.allocation.{name}": None for name in ALLOCATION_SETTINGS}
    await snapshots.request("PUT", "/_cluster/settings", {"persistent": settings})


def find_earlier_paths(bucket: Storage, current: str, cluster_uuid: str) -> list[str]:
    """Return the sibling paths that belong to this Elasticsearch cluster UUID, newest owner marker first."""
    folders = (folder for folder in bucket.folders(f"{current.rpartition('/')[0]}/") if folder != f"{current}/")
    markers = [found for folder in folders for found in bucket.list_(folder + OWNER_MARKER)]
    keys = [marker.key for marker in sorted(markers, key=lambda o: -o.modified)]
    own = (key for key in keys if recorded_owner(bucket, key).cluster_id == cluster_uuid)
    return [key.removesuffix(f"/{OWNER_MARKER}") for key in own]


def main(arguments: Sequence[str]) -> int:
    """Run the restore, write the result to the termination message, and return the exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        return asyncio.run(run_restore(request_from(RestoreRequest, options), options.patience))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that objects/restore.py passes."""
    command = argparse.ArgumentParser(prog="es-operator restore", description="Restore indices from a snapshot.")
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
    add("--require-safety-snapshot", action="store_true", help="fail rather than overwrite data that was not saved")
    add("--safety-repository", default="", metavar="NAME", help="repository for a snapshot of the data to overwrite")
    add("--earlier-paths", action="store_true", help="also search the paths of earlier resource UIDs")
    add("--drill", action="store_true", help="restore into a temporary node: no replicas, filters or lifecycle")
    add("--patience", type=float, default=CONNECT_TIMEOUT_SECONDS, metavar="SECONDS", help="timeout for connecting")
    add_termination_log_option(command)
    return command
