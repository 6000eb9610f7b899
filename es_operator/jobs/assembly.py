"""Fills a new cluster, or the node of a drill, with each part from the newest snapshot that covers it.

It keeps no state. A later attempt reads from the cluster what is already there.
"""

from __future__ import annotations

import contextlib
import logging
from collections.abc import Collection, Mapping, Sequence

from msgspec.structs import replace

from common.control.condition import epoch
from common.sdk import Failure, format_names, timestamp
from common.snapshot.lineage.model import Ancestry, Fork, encode_ancestry
from common.snapshot.one_time.restore import SKIP_INITIAL_RESTORE
from es_operator.client.restore_target import (
    delete_indices,
    has_taken_writes,
    mounted_indices,
    prepare_copy,
    read_inventory,
    stop_background_jobs,
)
from es_operator.client.snapshots import SnapshotClient, SnapshotInfo
from es_operator.jobs import recovery, recovery_plan, safety
from es_operator.jobs.aliases import remove_moved_aliases
from es_operator.jobs.coverage import covered_snapshots, failed_indices
from es_operator.jobs.ownership import owner_of
from es_operator.jobs.recovery_plan import SnapshotPiece, describe, part_names
from es_operator.jobs.restore_request import RestoreRequest
from es_operator.jobs.restore_steps import (
    INDEX_EXISTS,
    NOTHING_TO_RESTORE,
    TWO_WRITE_INDICES,
    fitting_lines,
    register_source,
    reset_allocation_settings,
    select_snapshot,
    start_restore,
)
from es_operator.observation.restore import RestoreResult, Selection, SourceRepository, is_user_index
from es_operator.rules.restore_selection import (
    GLOBAL_STATE,
    NOT_IN_SNAPSHOT,
    feature_part,
    is_selected,
    is_state,
    part_of,
    selects_everything,
)

log = logging.getLogger(__name__)
MAX_LIST_BYTES = 1000
"""Two lists and the ancestry share the termination message."""


async def recover(
    snapshots: SnapshotClient, request: RestoreRequest, sources: Sequence[SourceRepository]
) -> RestoreResult:
    """Restore from these repositories, and wait until every shard has recovered. Raises Failure."""
    names = [f"{request.repository}-{n}" if n else request.repository for n in range(len(sources))]
    await recovery.await_running_restores(snapshots)
    try:
        found = {}
        for name, source in zip(names, sources, strict=True):
            await register_source(snapshots, request, name, source)
            found[name] = await _usable_snapshots(snapshots, request, name, source)
            await _require_new_cluster(snapshots, found[name])
        pieces, notes = _plan(request, found)
        return await _Assembly(snapshots, request, notes).run(pieces)
    finally:
        for name in names:
            with contextlib.suppress(Failure):
                await snapshots.unregister(name)


async def _usable_snapshots(
    snapshots: SnapshotClient, request: RestoreRequest, name: str, source: SourceRepository
) -> list[SnapshotInfo]:
    """Raises Failure for a repository without any, because the others alone would hide that data is missing."""
    found = await snapshots.list_(name, request.key or "*", details=False)
    if request.key:
        return [select_snapshot(found, request, source.path)]
    if source.until:
        found = [one for one in found if int(one.taken) <= epoch(source.until)]
    found = [one for one in found if one.taken < request.cutoff and not one.snapshot.startswith(safety.PREFIX)]
    if request.drill or not any(map(_has_complete_index, found)):
        select_snapshot(found, request, source.path)  # raises unless one has succeeded
    return found


def _has_complete_index(snapshot: SnapshotInfo) -> bool:
    return snapshot.state in ("SUCCESS", "PARTIAL") and bool(set(snapshot.indices) - failed_indices(snapshot))


async def _require_new_cluster(snapshots: SnapshotClient, found: Sequence[SnapshotInfo]) -> None:
    """New PVCs can bind to retained volumes, whose data is newer than the snapshots and must not be replaced."""
    uuid = (await snapshots.request("GET", "/_cluster/state/version?filter_path=cluster_uuid")).get("cluster_uuid")
    for snapshot in reversed(found):
        if (owner := owner_of(snapshot)) is not None and owner.cluster_id == uuid:
            raise Failure(
                INDEX_EXISTS,
                f"The cluster took {describe(snapshot)} itself, so its volumes already have its data. "
                f"To open it with that data, set the annotation {SKIP_INITIAL_RESTORE} to its UID.",
            )


def _plan(request: RestoreRequest, found: Mapping[str, list[SnapshotInfo]]) -> tuple[list[SnapshotPiece], list[str]]:
    if request.key:
        return [recovery_plan.whole_snapshot(found[request.repository][0], request.repository)], []
    covered = covered_snapshots(found, dict(request.schedules))
    if request.drill:
        covered = recovery_plan.drilled_snapshots(covered)
    pieces = recovery_plan.recovery_pieces(covered)
    notes = [*request.left_out, *recovery_plan.left_out(covered, pieces, request.indices)]
    if not (request.global_state or request.is_disposable):
        notes.append(f"{GLOBAL_STATE}: includeGlobalState is not set")
    return pieces, notes


class _Assembly:
    """One attempt at a recovery."""

    def __init__(self, snapshots: SnapshotClient, request: RestoreRequest, notes: Sequence[str]) -> None:
        self._snapshots = snapshots
        self._request = request
        self._notes = list(notes)
        self._selections: list[Selection] = []
        self._indices: set[str] = set()

    async def run(self, pieces: Sequence[SnapshotPiece]) -> RestoreResult:
        request = self._request
        if request.drill:
            await stop_background_jobs(self._snapshots)
        if request.rehearsal:
            await prepare_copy(self._snapshots)
        earlier = await recovery.restored_indices(self._snapshots, request.repository, request.closed_since)
        parts = []
        for piece in pieces:
            if restored := await self._restore_piece(piece, earlier):
                log.info("Restored from a snapshot", extra={"snapshot": piece.backup.info.snapshot, "parts": restored})
                parts.append(f"{format_names(restored)}: {describe(piece.backup.info)}")
        if request.rehearsal:
            await self._drop_mounted_indices()
        await recovery.require_started(self._snapshots, sorted(self._indices))
        self._notes += await remove_moved_aliases(self._snapshots, pieces)
        if extra := sorted(filter(is_user_index, earlier.keys() - self._indices)):
            self._notes.append(f"{format_names(extra)}: not selected, but kept from an earlier attempt")
        skipped = fitting_lines([*self._notes, *self._skipped(pieces)], MAX_LIST_BYTES)
        if not (parts or self._indices or selects_everything(request.indices)):
            raise Failure(NOTHING_TO_RESTORE, f"spec.indices selects nothing from the snapshots. {'. '.join(skipped)}")
        newest = max((piece.backup.info for piece in pieces), key=lambda info: info.taken, default=None)
        return RestoreResult(
            key=newest.snapshot if newest is not None else "",
            indices=len(self._indices),
            feature_states=tuple(name for selection in self._selections for name in selection.features),
            skipped=skipped,
            parts=fitting_lines(parts, MAX_LIST_BYTES),
            ancestry=request.ancestry or _ancestry_of(newest, request.closed_since),
        )

    async def _drop_mounted_indices(self) -> None:
        """A copy keeps no repository, so they would stay red. Its repositories are read-only and lose nothing."""
        if mounted := await mounted_indices(self._snapshots):
            await delete_indices(self._snapshots, mounted, ())
            self._indices.difference_update(mounted)
            self._notes.append(f"{format_names(mounted)}: mounted from a searchable snapshot")

    async def _restore_piece(self, piece: SnapshotPiece, earlier: Mapping[str, str]) -> list[str]:
        """Return the parts that are known to come from this snapshot, with the user's data first."""
        info = piece.backup.info
        kept = await self._keep_complete(piece, earlier)
        self._indices |= {index for index in info.indices if part_of(index, info.data_streams) in kept}
        if unknown := sorted(name for name, snapshot in kept.items() if snapshot != info.snapshot):
            self._notes.append(f"{format_names(unknown)}: kept from an earlier attempt, instead of {describe(info)}")
        live = await read_inventory(self._snapshots)
        aliases = {alias for index in self._indices & live.indices.keys() for alias in live.indices[index].aliases}
        if replaced := sorted(aliases & part_names(piece)):
            self._notes.append(f"{format_names(replaced)}: now the alias of a newer index")
        remaining = sorted(part_names(piece) - kept.keys() - aliases)
        restored = kept.keys() - unknown | await self._restore(piece, remaining, earlier)
        return sorted(restored, key=lambda name: (not is_user_index(name), is_state(name), name))

    async def _keep_complete(self, piece: SnapshotPiece, earlier: Mapping[str, str]) -> dict[str, str]:
        """Return the parts that an earlier attempt has finished, with their snapshot if known, and delete its others.

        Those came from a snapshot, cannot start, and are restored again next.
        """
        info = piece.backup.info
        system = {index for state in info.feature_states for index in state.indices}
        wanted = {name for name in part_names(piece) - system if is_selected(self._request.indices, name)}
        present = {index: name for index in earlier if (name := part_of(index, info.data_streams)) in wanted}
        broken = {present[index] for index in await recovery.unrecoverable_indices(self._snapshots, list(present))}
        if broken:
            await self._require_unused(sorted(filter(is_user_index, broken)))
            log.info("Deleting what an earlier attempt left incomplete", extra={"parts": sorted(broken)})
            await delete_indices(self._snapshots, sorted(broken), info.data_streams)
        return {name: earlier[index] for index, name in present.items() if name not in broken}

    async def _require_unused(self, parts: Sequence[str]) -> None:
        """A closed cluster still takes the writes that come through a Service of the user's own."""
        if used := [name for name in parts if await has_taken_writes(self._snapshots, name)]:
            raise Failure(
                INDEX_EXISTS,
                f"A client has written to {format_names(used)}, which is incomplete and must be restored again. "
                "Stop the client, copy its documents to another index, delete the incomplete one, and retry.",
            )

    async def _restore(
        self, piece: SnapshotPiece, parts: Sequence[str], earlier: Collection[str], *, aliases: bool = True
    ) -> set[str]:
        """Restore these parts. After a rollover, an older snapshot can have a second write index for an alias."""
        info = piece.backup.info
        global_state = self._request.global_state and GLOBAL_STATE in parts
        request = replace(self._request, repository=piece.backup.repository, global_state=global_state)
        try:
            selection = await start_restore(self._snapshots, request, info, set(parts), earlier, aliases=aliases)
        except Failure as refused:
            if TWO_WRITE_INDICES not in refused.message or not (aliases and self._indices):
                raise
            if len(parts) == 1:
                self._notes.append(f"The aliases of {parts[0]}: a newer index is the write index of one of them")
                return await self._restore(piece, parts, earlier, aliases=False)
            half = len(parts) // 2
            return await self._restore(piece, parts[:half], earlier) | await self._restore(piece, parts[half:], earlier)
        if global_state:
            await reset_allocation_settings(self._snapshots)
        await recovery.await_running_restores(self._snapshots)
        self._selections.append(selection)
        features = info.contents.features
        self._indices.update(selection.indices, *(features[name] for name in selection.features))
        restored = {part_of(index, info.data_streams) for index in selection.indices}
        restored.update(map(feature_part, selection.features))
        return restored | {GLOBAL_STATE} if global_state else restored

    def _skipped(self, pieces: Sequence[SnapshotPiece]) -> list[str]:
        skipped = {
            name: why
            for selection in self._selections
            for name, why in selection.skipped.items()
            if why != NOT_IN_SNAPSHOT or all(name in other.skipped for other in self._selections)
        }
        available = {name for piece in pieces for name in part_names(piece)}
        requested = [feature_part(name) for name in self._request.named_features]
        if self._request.global_state:
            requested.append(GLOBAL_STATE)
        skipped |= {name: NOT_IN_SNAPSHOT for name in requested if name not in available}
        return [f"{name}: {why}" for name, why in skipped.items()]


def _ancestry_of(snapshot: SnapshotInfo | None, time: str) -> str:
    """Return the parent that a snapshot's metadata names. Earlier ancestors follow from the parent's own records."""
    if snapshot is None or (owner := owner_of(snapshot)) is None:
        return ""
    return encode_ancestry(Ancestry(forks=(Fork((owner.uid,), timestamp(snapshot.taken)),), time=time)) or ""
