"""`python -m es_operator restore`: selects a snapshot and restores indices from it."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import Failure, format_names
from common.sdk.jobs import PARTIAL, StoredSnapshot, request_from, run_restore_job
from common.sdk.recovery import OWNER_MARKER, Coverage, decide_latest, encode_ancestry
from common.sdk.recovery import read_inventory as read_bucket_inventory
from common.sdk.storage import (
    ACCESS_DENIED,
    CREDENTIALS_MISSING,
    IDENTITY_REJECTED,
    PERMANENT_REASONS,
    Storage,
    open_storage,
)
from es_operator.backup.jobs.coverage import CoveredSnapshot, covered_snapshots
from es_operator.backup.jobs.listing import SNAPSHOT_BLOB_PREFIX, stored_snapshots
from es_operator.backup.jobs.ownership import has_own_access, is_own_folder, recorded_owner, successor_path
from es_operator.client.restore_target import has_security_plugin, read_inventory
from es_operator.client.snapshots import PLUGIN_MISSING, SnapshotClient, SnapshotInfo
from es_operator.repositories.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
    connect_when_ready,
)
from es_operator.restore.jobs import drill, global_state, safety
from es_operator.restore.jobs.assembly import recover
from es_operator.restore.jobs.recovery import (
    RESTORE_INCOMPLETE,
    await_restore,
    await_running_restores,
    restore_has_started,
)
from es_operator.restore.jobs.recovery_plan import describe, recovery_pieces, user_parts
from es_operator.restore.jobs.refresh import refresh
from es_operator.restore.jobs.request import RestoreRequest, parser
from es_operator.restore.jobs.rollovers import finish_rollovers
from es_operator.restore.jobs.steps import (
    FEATURE_STATES_UNSUPPORTED,
    GLOBAL_STATE_UNSUPPORTED,
    INDEX_EXISTS,
    INDEX_PROTECTED,
    NOTHING_TO_RESTORE,
    SNAPSHOT_MISSING,
    fitting_lines,
    register_source,
    select_contents,
    select_snapshot,
    start_restore,
)
from es_operator.restore.observation import RestoreResult, Selection, SourceRepository
from es_operator.restore.selection import is_selected, selects_everything

log = logging.getLogger(__name__)
MAX_SKIPPED_BYTES = 2000
INDEX_LATEST_BLOB = "index.latest"
"""The blob at the root of every repository."""
NO_CREDENTIALS = (CREDENTIALS_MISSING, IDENTITY_REJECTED, ACCESS_DENIED)
PERMANENT_FAILURES = PERMANENT_REASONS | {
    PLUGIN_MISSING,
    SNAPSHOT_MISSING,
    INDEX_EXISTS,
    RESTORE_INCOMPLETE,
    FEATURE_STATES_UNSUPPORTED,
    GLOBAL_STATE_UNSUPPORTED,
    INDEX_PROTECTED,
    NOTHING_TO_RESTORE,
    drill.DATA_DIFFERS,
    drill.WRITE_REJECTED,
}


async def run_restore(request: RestoreRequest, timeout: float = CONNECT_TIMEOUT_SECONDS) -> RestoreResult:
    """Run the restore and wait until every shard has recovered. Raises Failure."""
    async with connect_when_ready(request.host, timeout, request.server_name) as (snapshots, cluster_uuid):
        request = await asyncio.to_thread(_locate, request)
        base = request.base_path
        if base and request.cluster_id and not (request.sources or is_own_folder(base)):
            await await_running_restores(snapshots, request.repository)  # an earlier pod's keeps the name in use
            try:
                return await restore_from_path(snapshots, request, successor_path(base, request.cluster_id))
            except Failure as failed:
                if not _has_no_snapshot(failed):
                    raise
        try:
            return await restore_from_path(snapshots, request, base)
        except Failure as failed:
            if failed.reason != SNAPSHOT_MISSING or request.sources:
                raise
            for path in await asyncio.to_thread(_other_paths, request, cluster_uuid):
                try:
                    return await restore_from_path(snapshots, request, path)
                except Failure as earlier:
                    if earlier.reason != SNAPSHOT_MISSING:
                        raise
            raise


def _has_no_snapshot(failed: Failure) -> bool:
    """On a volume, the verification of a folder that does not exist can fail instead of finding it empty."""
    no_folder = "repository_verification_exception" in failed.message and "no_such_file_exception" in failed.message
    return failed.reason == SNAPSHOT_MISSING or no_folder


def _locate(request: RestoreRequest) -> RestoreRequest:
    """Ask the lineage for the repositories, unless the request already says which one it means."""
    if request.sources or request.drill:
        return request
    if request.below:
        bucket = open_storage(request.place)
        located = with_sources(bucket, request, request.below)
        return located if located.sources else replace(request, base_path=newest_repository_path(bucket, request))
    prefix = request.base_path
    if request.earlier_paths and request.recovers:
        prefix = prefix.rpartition("/")[0]
    elif request.earlier_paths or is_own_folder(prefix):
        return request
    return request if request.key or not prefix else _with_listed_sources(request, prefix)


def _with_listed_sources(request: RestoreRequest, prefix: str) -> RestoreRequest:
    """If only the nodes have credentials, the base path is the only source, and the result says so."""
    try:
        return with_sources(open_storage(request.place), request, prefix)
    except Failure as failed:
        if has_own_access(request.place, request.client) or failed.reason not in NO_CREDENTIALS:
            raise
        return replace(request, left_out=(f"Other repositories below {prefix}: cannot be listed ({failed.reason})",))


def with_sources(bucket: Storage, request: RestoreRequest, prefix: str) -> RestoreRequest:
    """Add the repositories at a prefix that have the named snapshot, or else the latest data, if any do."""
    found = [one for one in stored_snapshots(bucket, prefix) if one.taken < request.cutoff]
    if request.key:
        path = next((one.prefix for one in found if one.name == request.key), None)
        return request if path is None else replace(request, base_path=path, sources=(SourceRepository(path),))
    if not found:
        return request
    decision = decide_latest(read_bucket_inventory(bucket, prefix, found), request.cluster_id, request.closed_since)
    if not decision.sources:
        return request
    others = (other.newest for other in decision.left_out)
    return replace(
        request,
        base_path=decision.sources[0].newest.prefix,
        sources=tuple(SourceRepository(source.newest.prefix, source.until) for source in decision.sources),
        ancestry=encode_ancestry(decision.ancestry) or "",
        left_out=tuple(f"Snapshots in {one.prefix}, up to {one.time}: {_why_unused(one)}" for one in others),
    )


def _why_unused(newest: StoredSnapshot) -> str:
    return "none of them is complete" if newest.state == PARTIAL else "taken by another cluster"


def _other_paths(request: RestoreRequest, cluster_uuid: str) -> list[str]:
    """Return where else a snapshot can be that is not at the base path."""
    base = request.base_path
    if request.earlier_paths:
        return find_earlier_paths(open_storage(request.place), base, cluster_uuid)
    if not request.key or is_own_folder(base):
        return []
    return [source.path for source in _with_listed_sources(request, base).sources]


async def restore_from_path(snapshots: SnapshotClient, request: RestoreRequest, base: str) -> RestoreResult:
    """Restore from the repository at the base path `base`."""
    await _require_support(snapshots, request)
    if request.refresh:
        return await refresh(snapshots, request)
    if request.recovers:
        return await recover(snapshots, request, request.sources or [SourceRepository(base)])
    await register_source(snapshots, request, request.repository, SourceRepository(base))
    try:
        chosen, elsewhere = _choose(await snapshots.list_(request.repository, request.key or "*"), request, base)
        log.info("Selected the snapshot to restore", extra={"snapshot": chosen.snapshot, "state": chosen.state})
        replaces_state = request.restores_global_state and not request.is_new_cluster
        # OpenSearch fails if the state comes with some indices, and not with those of every data stream.
        state_follows = replaces_state and not snapshots.version.reconciles_data_streams and _has_data_streams(chosen)
        overwrites = replaces_state or request.replaces_features
        saved = safety.snapshot_name(request.repository)
        selection = None
        if not await restore_has_started(snapshots, request.repository):
            live = await read_inventory(snapshots)
            selection = select_contents(chosen, live, snapshots.version, request)
            _require_contents(chosen, selection, request)
            # The new names follow from a Java regular expression, so any closed index may be a target.
            targets = live.closed if request.rename_pattern else live.closed.intersection(selection.indices)
            overwrites = overwrites or bool(targets)
            if overwrites:
                await safety.save(snapshots, request, base, targets)
            if request.is_new_cluster:
                elsewhere += await _prepare_new_cluster(snapshots, request, chosen)
            selection = await start_restore(
                snapshots, request, chosen, global_state=replaces_state and not state_follows
            )
        elif request.safety_in_source:
            await safety.reopen_in_source(snapshots, request, base)
        saved = saved if await safety.exists(snapshots, safety.repository_name(request), saved) else ""
        if state_follows:
            await start_restore(snapshots, request, chosen, (), global_state=True)
        if replaces_state:  # also when resuming: the earlier pod may have exited before this step
            await global_state.settle_running_cluster(snapshots, request)
        names = await await_restore(snapshots, request.repository, saved)
        if not request.rename_pattern:
            elsewhere += await finish_rollovers(snapshots, dict.fromkeys(names, chosen.taken))
        if selection is None:  # an earlier pod started the restore
            live = (await read_inventory(snapshots)).without(names)
            selection = select_contents(chosen, live, snapshots.version, request)
    finally:
        with contextlib.suppress(Failure):
            await snapshots.unregister(request.repository)
        if request.safety_in_source:
            with contextlib.suppress(Failure):
                await snapshots.unregister(safety.repository_name(request))
    return RestoreResult(
        key=chosen.snapshot,
        indices=len(names),
        safety_snapshot=saved,
        safety_prefix=safety.path_in_source(request, base) if saved and request.safety_in_source else "",
        unprotected=overwrites and not saved,
        feature_states=selection.features,
        skipped=_skipped_report(selection, *request.left_out, *elsewhere),
    )


def _has_data_streams(snapshot: SnapshotInfo) -> bool:
    return bool(snapshot.data_streams or snapshot.vanished_streams)


async def _prepare_new_cluster(snapshots: SnapshotClient, request: RestoreRequest, chosen: SnapshotInfo) -> list[str]:
    """Give a new cluster that gets renamed indices the global state first. Return the notes for the status."""
    if not (request.restores_global_state and chosen.include_global_state):
        await global_state.quiet_background_jobs(snapshots, request)
        return []
    source = CoveredSnapshot(chosen, Coverage(), request.repository)
    _, notes = await global_state.restore_into_new_cluster(snapshots, request, source)
    return list(notes)


def _choose(found: Sequence[SnapshotInfo], request: RestoreRequest, base: str) -> tuple[SnapshotInfo, list[str]]:
    """Return the newest snapshot with any of the requested data, and name the data that only others have."""
    chosen = select_snapshot(found, request, base)
    if request.key:
        return chosen, []
    good = (one for one in found if one.state == "SUCCESS" and not one.snapshot.startswith(safety.PREFIX))
    covered = covered_snapshots({"": [one for one in good if one.taken < request.cutoff]}, dict(request.schedules))
    holders = [
        (piece.backup.info, names)
        for piece in recovery_pieces(covered)
        if (names := [name for name in user_parts(piece) if is_selected(request.indices, name)])
    ]
    if holders and not any(is_selected(request.indices, name) for name in (*chosen.indices, *chosen.data_streams)):
        chosen = max((info for info, _ in holders), key=lambda info: info.taken)
    elsewhere = [f"{format_names(names)}: in {describe(info)}" for info, names in holders if info is not chosen]
    earlier = [f"Snapshots in {source.path}: only a new cluster gets those too" for source in request.sources[1:]]
    return chosen, elsewhere + earlier


async def _require_support(snapshots: SnapshotClient, request: RestoreRequest) -> None:
    if request.replaces_features and not snapshots.version.has_feature_states:
        message = "spec.featureStates needs Elasticsearch 7.12 or later. Use spec.indices instead."
        raise Failure(FEATURE_STATES_UNSUPPORTED, message)
    if request.global_state and not request.is_new_cluster and await has_security_plugin(snapshots):
        raise Failure(
            GLOBAL_STATE_UNSUPPORTED,
            "OpenSearch's security plugin does not allow restoring global state into a running cluster. Remove "
            "spec.includeGlobalState, or restore into a new cluster.",
        )


def _skipped_report(selection: Selection, *first: str) -> tuple[str, ...]:
    return fitting_lines([*first, *(f"{name}: {why}" for name, why in selection.skipped.items())], MAX_SKIPPED_BYTES)


def newest_repository_path(bucket: Storage, request: RestoreRequest) -> str:
    """Return the repository with the latest data, for a cluster whose resource and UID no longer exist.

    The lineage knows only folders that are named after a UID. Of any others, this is the most recently written one
    that has a snapshot before the cutoff.
    """
    if sources := with_sources(bucket, request, request.below).sources:
        return sources[0].path
    before = request.cutoff
    folders = [
        folder
        for folder in bucket.folders(f"{request.below}/")
        if not request.before or any(o.modified < before for o in bucket.list_(f"{folder}{SNAPSHOT_BLOB_PREFIX}"))
    ]
    found = [o for folder in folders for o in bucket.list_(f"{folder}{INDEX_LATEST_BLOB}")]
    if not found:
        raise Failure(SNAPSHOT_MISSING, f"Bucket {bucket.name} has no snapshots under {request.below}/")
    return max(found, key=lambda o: o.modified).key.removesuffix(f"/{INDEX_LATEST_BLOB}")


def _require_contents(chosen: SnapshotInfo, selection: Selection, request: RestoreRequest) -> None:
    """Raise Failure if the request asks for certain indices and would restore nothing."""
    if selection.indices or selection.features or request.global_state or selects_everything(request.indices):
        return
    why = "".join(f" {line}." for line in _skipped_report(selection)[:5])
    raise Failure(NOTHING_TO_RESTORE, f"spec.indices selects nothing from snapshot {chosen.snapshot}.{why}")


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
        return asyncio.run(run_restore(request_from(RestoreRequest, options), options.startup_timeout))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)
