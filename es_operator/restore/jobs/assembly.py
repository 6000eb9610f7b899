"""Fills a new cluster, or the node of a drill, with each part from the newest snapshot that covers it.

It keeps no state. A later attempt reads from the cluster what is already there.
"""

from __future__ import annotations

import contextlib
import logging
from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Mapping, Sequence

from msgspec.structs import replace

from common.sdk import Failure, format_names, timestamp
from common.sdk.recovery import Ancestry, Fork, Piece, decode_ancestry, encode_ancestry
from common.sdk.resources import epoch
from es_operator.backup.jobs.coverage import CoveredSnapshot, covered_snapshots, failed_indices
from es_operator.backup.jobs.ownership import owner_of
from es_operator.client.restore_target import (
    delete_indices,
    has_taken_writes,
    if_supported,
    mounted_indices,
    read_inventory,
)
from es_operator.client.snapshots import REQUEST_REJECTED, SnapshotClient, SnapshotInfo
from es_operator.restore.jobs import drill, global_state, recovery, recovery_plan, safety
from es_operator.restore.jobs.aliases import remove_moved_aliases
from es_operator.restore.jobs.recovery_plan import SnapshotPiece, describe, part_names
from es_operator.restore.jobs.request import RestoreRequest
from es_operator.restore.jobs.rollovers import finish_rollovers
from es_operator.restore.jobs.steps import (
    INDEX_EXISTS,
    NOTHING_TO_RESTORE,
    TWO_WRITE_INDICES,
    fitting_lines,
    is_defect,
    register_source,
    select_snapshot,
    start_restore,
)
from es_operator.restore.observation import Inventory, RestoreResult, Selection, SourceRepository, is_user_index
from es_operator.restore.selection import (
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
PLUGIN_CONFIG_INDICES = (
    ".plugins-ml-config",
    ".opendistro-ism-config",
    ".opensearch-notifications-config",
    ".opensearch-observability",
    ".ql-datasources",
)
"""OpenSearch's plugins can create these in a new cluster. The saved ones have the user's policies, and the key that
decrypts the credentials of ML connectors."""


async def recover(
    snapshots: SnapshotClient, request: RestoreRequest, sources: Sequence[SourceRepository]
) -> RestoreResult:
    """Restore from these repositories, and wait until every shard has recovered. Raises Failure."""
    async with registered_sources(snapshots, request, sources) as found:
        for usable in found.values():
            await _require_new_cluster(snapshots, usable)
        if request.key:
            whole = recovery_plan.whole_snapshot(found[request.repository][0], request.repository)
            return await _Assembly(snapshots, request, (), ()).run([whole])
        covered = covered_snapshots(found, dict(request.schedules))
        if request.drill:
            covered = recovery_plan.drilled_snapshots(covered)
        pieces = recovery_plan.recovery_pieces(covered)
        notes = [*request.left_out, *recovery_plan.left_out(covered, pieces, request.indices)]
        return await _Assembly(snapshots, request, covered, notes).run(pieces)


@contextlib.asynccontextmanager
async def registered_sources(
    snapshots: SnapshotClient, request: RestoreRequest, sources: Sequence[SourceRepository]
) -> AsyncIterator[dict[str, list[SnapshotInfo]]]:
    """Register the repositories for reading, and yield the usable snapshots of each by its name. Raises Failure."""
    names = [f"{request.repository}-{n}" if n else request.repository for n in range(len(sources))]
    await recovery.await_running_restores(snapshots)
    try:
        found = {}
        for name, source in zip(names, sources, strict=True):
            await register_source(snapshots, request, name, source)
            found[name] = await _usable_snapshots(snapshots, request, name, source)
        yield found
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
                "To open it with that data, set spec.restoreFrom to {empty: Once, id: UID} with the cluster's UID.",
            )


class _Assembly:
    """One attempt at a recovery."""

    def __init__(
        self,
        snapshots: SnapshotClient,
        request: RestoreRequest,
        covered: Sequence[CoveredSnapshot],
        notes: Sequence[str],
    ) -> None:
        self._snapshots = snapshots
        self._request = request
        self._covered = covered
        self._notes = list(notes)
        self._selections: list[Selection] = []
        self._origins: dict[str, SnapshotInfo] = {}
        """The snapshot of each restored index."""
        self._parts: dict[str, set[str]] = defaultdict(set)
        """The parts that are known to come from each snapshot, by its description."""
        self._defects: dict[str, str] = {}
        """The server's error for each part that the last snapshot that was tried cannot restore."""

    async def run(self, pieces: Sequence[SnapshotPiece]) -> RestoreResult:
        request = self._request
        earlier = await recovery.restored_indices(self._snapshots, request.repository, request.closed_since)
        await self._restore_global_state(pieces)
        await global_state.quiet_background_jobs(self._snapshots, request)
        used = await self._restore_pieces(pieces, earlier)
        if request.rehearsal:
            await self._drop_mounted_indices()
        await recovery.require_started(self._snapshots, sorted(self._origins))
        if self._defects:
            raise _unrestorable(self._defects)
        self._notes += await remove_moved_aliases(self._snapshots, used)
        self._notes += await finish_rollovers(self._snapshots, {name: one.taken for name, one in self._origins.items()})
        self._notes += await global_state.remove_snapshot_policies(self._snapshots)
        if extra := sorted(filter(is_user_index, earlier.keys() - self._origins.keys())):
            self._notes.append(f"{format_names(extra)}: not selected, but kept from an earlier attempt")
        skipped = fitting_lines([*self._notes, *self._skipped(pieces)], MAX_LIST_BYTES)
        if not (self._origins or request.global_state or selects_everything(request.indices)):
            raise Failure(NOTHING_TO_RESTORE, f"spec.indices selects nothing from the snapshots. {'. '.join(skipped)}")
        newest = max((piece.backup.info for piece in pieces), key=lambda info: info.taken, default=None)
        result = RestoreResult(
            key=newest.snapshot if newest is not None else "",
            indices=len(self._origins),
            feature_states=tuple(name for selection in self._selections for name in selection.features),
            skipped=skipped,
            parts=fitting_lines(self._report_parts(), MAX_LIST_BYTES),
            ancestry=_restored_ancestry(request, newest),
        )
        if not request.drill:
            return result
        return await drill.verify(self._snapshots, result, self._origins, recovery_plan.unsaved_parts(pieces))

    def _report_parts(self) -> list[str]:
        """Name what came from each snapshot, with the user's data first."""
        lines = []
        for snapshot, parts in self._parts.items():
            if names := sorted(parts, key=lambda name: (not is_user_index(name), is_state(name), name)):
                log.info("Restored from a snapshot", extra={"snapshot": snapshot, "parts": names})
                lines.append(f"{format_names(names)}: {snapshot}")
        return lines

    async def _restore_global_state(self, pieces: Sequence[SnapshotPiece]) -> None:
        """It comes in a request of its own, because OpenSearch fails if that has some indices and not all streams."""
        if not self._request.restores_global_state:
            if not self._request.is_disposable:
                self._notes.append(f"{GLOBAL_STATE}: includeGlobalState is false")
            return
        candidates = [piece for piece in pieces if GLOBAL_STATE in part_names(piece)]
        while candidates:
            (piece,) = candidates
            predecessors = recovery_plan.predecessor_states(self._covered, piece.backup)
            features = set(filter(is_state, part_names(piece)))
            try:
                selection, notes = await global_state.restore_into_new_cluster(
                    self._snapshots, self._request, piece.backup, predecessors, features
                )
            except Failure as refused:
                if not (is_defect(refused) or refused.reason == REQUEST_REJECTED):
                    raise
                self._defects[GLOBAL_STATE] = refused.message
                if not (is_defect(refused) and (candidates := self._fall_back(piece, {GLOBAL_STATE}))):
                    raise _unrestorable(self._defects) from None
            else:
                self._notes += notes
                self._parts[describe(piece.backup.info)].add(GLOBAL_STATE)
                if selection is not None:
                    await self._await_restore(piece, selection)
                return

    async def _restore_pieces(self, pieces: Sequence[SnapshotPiece], earlier: Mapping[str, str]) -> list[SnapshotPiece]:
        """Restore each part, from an older snapshot if need be. Return the pieces as they turned out."""
        pending = list(pieces)
        used = []
        while pending:
            piece = pending.pop(0)
            await self._restore_piece(piece, earlier)
            failed = part_names(piece) & self._defects.keys()
            used.append(Piece(piece.backup, tuple(part for part in piece.parts if part.name not in failed)))
            pending += self._fall_back(piece, failed) if failed else []
        return used

    def _fall_back(self, piece: SnapshotPiece, parts: Collection[str]) -> list[SnapshotPiece]:
        """A drill does not, because it would pass while the newest snapshot is of no use."""
        older = [] if self._request.drill else recovery_plan.fallback_pieces(self._covered, piece.backup, parts)
        for one in older:
            names = sorted(part_names(one))
            errors = [self._defects.pop(name) for name in names]
            log.warning("Falling back to an older snapshot", extra={"parts": names, "errors": errors})
            self._notes.append(f"{format_names(names)} of {describe(piece.backup.info)}: the server cannot restore it")
        return older

    async def _drop_mounted_indices(self) -> None:
        """A copy keeps no repository, so they would stay red. Its repositories are read-only and lose nothing."""
        if mounted := await mounted_indices(self._snapshots):
            await delete_indices(self._snapshots, mounted, ())
            self._origins = {name: info for name, info in self._origins.items() if name not in mounted}
            self._notes.append(f"{format_names(mounted)}: mounted from a searchable snapshot")

    async def _restore_piece(self, piece: SnapshotPiece, earlier: Mapping[str, str]) -> None:
        info = piece.backup.info
        kept = await self._keep_complete(piece, earlier)
        self._origins |= {index: info for index in info.indices if part_of(index, info.data_streams) in kept}
        if unknown := sorted(name for name, snapshot in kept.items() if snapshot != info.snapshot):
            self._notes.append(f"{format_names(unknown)}: kept from an earlier attempt, instead of {describe(info)}")
        live = await read_inventory(self._snapshots)
        aliases = {alias for index in live.indices.keys() & self._origins for alias in live.indices[index].aliases}
        if replaced := sorted(aliases & part_names(piece)):
            self._notes.append(f"{format_names(replaced)}: now the alias of a newer index")
        self._parts[describe(info)] |= kept.keys() - unknown
        remaining = sorted(part_names(piece) - kept.keys() - aliases - self._parts[describe(info)] - {GLOBAL_STATE})
        await self._delete_plugin_indices(live.without(earlier), remaining)
        await self._restore(piece, remaining, earlier)

    async def _delete_plugin_indices(self, live: Inventory, parts: Sequence[str]) -> None:
        """Make room for the saved ones. One that is protected, or created again in time, is reported as skipped."""
        for name in PLUGIN_CONFIG_INDICES:
            if name in parts and name in live.indices and is_selected(self._request.indices, name):
                await if_supported(self._snapshots, "DELETE", f"/{name}")

    async def _keep_complete(self, piece: SnapshotPiece, earlier: Mapping[str, str]) -> dict[str, str]:
        """Return the parts that an earlier attempt has finished, with their snapshot if known, and delete its others.

        Those came from a snapshot, cannot start, and are restored again next.
        """
        info = piece.backup.info
        system = {index for state in info.feature_states for index in state.indices}
        desired = {name for name in part_names(piece) - system if is_selected(self._request.indices, name)}
        present = {index: name for index in earlier if (name := part_of(index, info.data_streams)) in desired}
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
    ) -> None:
        """Restore these parts. The server rejects all of them for the fault of one, so halve them to find that.

        After a rollover, an older snapshot can have a second write index for an alias.
        """
        info = piece.backup.info
        request = replace(self._request, repository=piece.backup.repository)
        try:
            selection = await start_restore(self._snapshots, request, info, set(parts), earlier, aliases=aliases)
        except Failure as refused:
            has_two_write_indices = TWO_WRITE_INDICES in refused.message and aliases and bool(self._origins)
            if not (has_two_write_indices or is_defect(refused)):
                raise
            if len(parts) > 1:
                half = len(parts) // 2
                await self._restore(piece, parts[:half], earlier)
                await self._restore(piece, parts[half:], earlier)
            elif has_two_write_indices:
                self._notes.append(f"The aliases of {parts[0]}: a newer index is the write index of one of them")
                await self._restore(piece, parts, earlier, aliases=False)
            else:
                self._defects[parts[0]] = refused.message
        else:
            await self._await_restore(piece, selection)

    async def _await_restore(self, piece: SnapshotPiece, selection: Selection) -> None:
        await recovery.await_running_restores(self._snapshots)
        info = piece.backup.info
        self._selections.append(selection)
        system = (index for name in selection.features for index in info.contents.features[name])
        self._origins |= dict.fromkeys((*selection.indices, *system), info)
        self._parts[describe(info)].update(
            (part_of(index, info.data_streams) for index in selection.indices), map(feature_part, selection.features)
        )

    def _skipped(self, pieces: Sequence[SnapshotPiece]) -> list[str]:
        skipped = {
            name: why
            for selection in self._selections
            for name, why in selection.skipped.items()
            if why != NOT_IN_SNAPSHOT or all(name in other.skipped for other in self._selections)
        }
        available = {name for piece in pieces for name in part_names(piece)}
        requested = [feature_part(name) for name in self._request.named_features]
        if self._request.restores_global_state:
            requested.append(GLOBAL_STATE)
        skipped |= {name: NOT_IN_SNAPSHOT for name in requested if name not in available}
        return [f"{name}: {why}" for name, why in skipped.items()]


def _unrestorable(defects: Mapping[str, str]) -> Failure:
    names = sorted(defects)
    remedy = "set includeGlobalState to false" if GLOBAL_STATE in defects else "exclude it in indices"
    return Failure(
        recovery.RESTORE_INCOMPLETE,
        f"Cannot restore {format_names(names)}: {defects[names[0]][:500]}. "
        f"Fix the cause, select an earlier snapshot with `before`, or {remedy}.",
    )


def _restored_ancestry(request: RestoreRequest, newest: SnapshotInfo | None) -> str:
    """Record a selection of indices, because the parent's repository stays the only copy of the others."""
    encoded = request.ancestry or _ancestry_of(newest, request.closed_since)
    if set(request.indices) <= {"*", "_all"} or (ancestry := decode_ancestry(encoded)) is None:
        return encoded
    return encode_ancestry(replace(ancestry, partial=True)) or ""


def _ancestry_of(snapshot: SnapshotInfo | None, time: str) -> str:
    """Return the parent that a snapshot's metadata names. Earlier ancestors follow from the parent's own records."""
    if snapshot is None or (owner := owner_of(snapshot)) is None:
        return ""
    return encode_ancestry(Ancestry(forks=(Fork((owner.uid,), timestamp(snapshot.taken)),), time=time)) or ""
