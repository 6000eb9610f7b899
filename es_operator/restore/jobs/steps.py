"""Registers a repository for reading, selects from one snapshot, and starts its restore."""

from __future__ import annotations

import logging
from collections.abc import Collection, Sequence
from itertools import accumulate

import msgspec
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import bucket_config_of
from es_operator.api.snapshots import NO_FEATURE_STATES
from es_operator.api.versions import Version
from es_operator.auth.observation import SECURITY_INDEX
from es_operator.client.restore_target import read_inventory
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient, SnapshotInfo
from es_operator.repositories.jobs.repository import (
    ensure_repository,
    repository_settings,
)
from es_operator.restore.jobs import safety
from es_operator.restore.jobs.request import RestoreRequest
from es_operator.restore.jobs.rollovers import MISSING_BACKING_INDEX, restore_despite_rollovers
from es_operator.restore.observation import Inventory, Selection, SourceRepository
from es_operator.restore.selection import select

log = logging.getLogger(__name__)
SNAPSHOT_MISSING = "SnapshotMissing"
INDEX_EXISTS = "IndexExists"
FEATURE_STATES_UNSUPPORTED = "FeatureStatesUnsupported"
GLOBAL_STATE_UNSUPPORTED = "GlobalStateUnsupported"
INDEX_PROTECTED = "IndexProtected"
NOTHING_TO_RESTORE = "NothingToRestore"
TWO_WRITE_INDICES = "more than one write index"
NODE_FILTER_SETTINGS = [
    f"index.routing.allocation.{kind}.{by}"
    for kind in ("require", "include", "exclude")
    for by in ("_name", "_id", "_ip", "_host", "_host_ip", "_publish_ip")
]
"""Index settings that name nodes of the source cluster. If restored, they would leave shards unassigned."""
_DEFECTS = (
    MISSING_BACKING_INDEX,
    "wasn't fully snapshotted",
    "snapshot_missing_exception",
    "no_such_file_exception",
    "corrupt_state_exception",
    "corrupt_index_exception",
)
"""Any other refusal, such as that of a limit or a version, is for the user to fix: older data must not hide it."""
FULL_DISK_BLOCK = "index.blocks.read_only_allow_delete"


async def register_source(
    snapshots: SnapshotClient, request: RestoreRequest, name: str, source: SourceRepository
) -> None:
    """Register a repository as read-only, because it may have only one writer."""
    if source.destination is None:
        place = request.place
        settings = repository_settings(place, source.path, request.client)
    else:
        place = bucket_config_of(source.destination, "")
        settings = repository_settings(place, source.path, source.client)
    await ensure_repository(snapshots, name, settings | {"readonly": "true"}, provider=place.provider)


def fitting_lines(lines: Sequence[str], max_bytes: int) -> tuple[str, ...]:
    """Return as many lines as the termination message has room for, and log the others."""
    fitting = sum(size <= max_bytes for size in accumulate(len(msgspec.json.encode(line)) for line in lines))
    if fitting == len(lines):
        return tuple(lines)
    log.info("The status has no room for part of the result", extra={"lines": lines[fitting:]})
    return (*lines[:fitting], f"{len(lines) - fitting} more; see the log of the Job")


def select_snapshot(found: Sequence[SnapshotInfo], request: RestoreRequest, base: str) -> SnapshotInfo:
    """Return the named snapshot, or else the newest successful one, with data if any of them has some."""
    before = request.cutoff
    if not request.key:
        found = [s for s in found if s.state == "SUCCESS" and not s.snapshot.startswith(safety.PREFIX)]
    candidates = [s for s in found if s.taken < before]
    if not candidates:
        missing = f"Snapshot {request.key} was not found" if request.key else "No successful snapshot was found"
        raise Failure(SNAPSHOT_MISSING, f"{missing} in {request.place.bucket}/{base}")
    return ([s for s in candidates if not s.empty] or candidates)[-1]


def select_contents(
    chosen: SnapshotInfo,
    live: Inventory,
    version: Version,
    request: RestoreRequest,
    parts: Collection[str] | None = None,
    *,
    protect_plugins: bool = False,
) -> Selection:
    """Return what the request takes from the snapshot. A new cluster may lose its own system indices."""
    if request.recovers:
        live = replace(live, features=dict.fromkeys(live.features, frozenset()))
    patterns = request.indices
    features = request.feature_states
    renames = bool(request.rename_pattern)
    return select(
        chosen.contents,
        live,
        version,
        patterns,
        features,
        renames=renames,
        protect_plugins=protect_plugins,
        parts=parts,
        new_cluster=request.is_new_cluster,
    )


async def start_restore(
    snapshots: SnapshotClient,
    request: RestoreRequest,
    chosen: SnapshotInfo,
    parts: Collection[str] | None = None,
    restored: Collection[str] = (),
    *,
    aliases: bool = True,
    global_state: bool = False,
) -> Selection:
    """Start the restore. If the server rejects it, try again for as long as that leads to a different selection.

    A new node creates its own indices at any moment, and the security plugin does not reveal which ones it protects.
    The indices that an earlier attempt has `restored` are not the cluster's own.
    """
    tried: list[Selection] = []
    refusal = None
    forbidden = False
    while True:
        live = (await read_inventory(snapshots)).without(restored)
        selection = select_contents(chosen, live, snapshots.version, request, parts, protect_plugins=forbidden)
        if refusal is not None and selection in tried:
            raise _with_remedy(refusal, snapshots.version)
        tried.append(selection)
        if not (selection.indices or selection.features or global_state):
            return selection
        body = _restore_body(request, chosen, selection, snapshots.version)
        body["include_global_state"] = global_state
        if not aliases:
            body["include_aliases"] = False
        try:
            await restore_despite_rollovers(snapshots, request.repository, chosen, selection, body)
        except Failure as refused:
            if refused.reason != REQUEST_REJECTED:
                raise
            refusal = refused
            forbidden = forbidden or _is_forbidden(refused, snapshots.version)
        else:
            return selection


def _restore_body(
    request: RestoreRequest, chosen: SnapshotInfo, selection: Selection, version: Version
) -> dict[str, object]:
    body: dict[str, object] = {
        "indices": selection.expression,
        "ignore_unavailable": True,
        "partial": chosen.state == "PARTIAL" and bool(request.key),
        "ignore_index_settings": _ignored_settings(request),
    }
    if version.has_feature_states:
        # Otherwise global state replaces the live system indices, whatever `indices` and the renaming say.
        body["feature_states"] = list(selection.features) or [NO_FEATURE_STATES]
    if request.rename_pattern:
        # An alias on both the old and the renamed index would double what searches find.
        body |= {"rename_pattern": request.rename_pattern, "rename_replacement": request.rename_replacement}
        body["include_aliases"] = False
    if request.ignores_placement:
        body["index_settings"] = {"index.number_of_replicas": 0}
    return body


def _ignored_settings(request: RestoreRequest) -> list[str]:
    """ILM must not delete or shrink an index before it is verified."""
    placement = ["index.routing.allocation.*"] if request.ignores_placement else NODE_FILTER_SETTINGS
    ignored = [*placement, FULL_DISK_BLOCK] if request.is_new_cluster or request.refresh else placement
    return [*ignored, "index.lifecycle.*"] if request.is_disposable else ignored


def is_defect(refused: Failure) -> bool:
    """Whether the server has refused a restore for a fault of the snapshot, which an older one may not have."""
    return any(text in refused.message for text in _DEFECTS)


def _is_forbidden(refused: Failure, version: Version) -> bool:
    return version.is_opensearch and "security_exception" in refused.message


def _with_remedy(refused: Failure, version: Version) -> Failure:
    if "open index with same name" in refused.message:
        return Failure(INDEX_EXISTS, f"{refused.message}. Delete the index or set spec.rename.")
    if TWO_WRITE_INDICES in refused.message:
        return Failure(INDEX_EXISTS, f"{refused.message}. Set spec.rename, which restores no aliases.")
    if MISSING_BACKING_INDEX in refused.message and not version.reconciles_data_streams:
        remedy = "If a data stream rolled over during the snapshot, restore it without spec.rename, or name its indices"
        return Failure(refused.reason, f"{refused.message}. {remedy}.")
    if _is_forbidden(refused, version):
        return Failure(
            INDEX_PROTECTED,
            f"OpenSearch's security plugin rejected the restore. It never allows {SECURITY_INDEX} or other protected "
            f"system indices: remove them from spec.indices. {refused.message}",
        )
    return refused
