"""Replaces the indices and data streams of a running clone with those of its source.

The global state and the internal indices stay the clone's own. One part is replaced at a time, and only after the
server has read it from the snapshot and named the conflict, so a failure leaves the others as they were. An index is
closed and not deleted, because the server then copies only the files that differ. Source: RestoreService.
"""

import logging
import re
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from urllib.parse import quote

from msgspec.structs import replace

from common.sdk import Failure, format_names
from common.sdk.recovery import in_scope
from es_operator.backup.jobs.coverage import covered_snapshots
from es_operator.client.restore_target import delete_indices, if_supported, read_data_streams, read_inventory
from es_operator.client.snapshots import SnapshotClient, SnapshotInfo
from es_operator.restore.jobs import recovery, recovery_plan
from es_operator.restore.jobs.aliases import remove_moved_aliases
from es_operator.restore.jobs.assembly import MAX_LIST_BYTES, registered_sources
from es_operator.restore.jobs.recovery_plan import SnapshotPiece, describe, user_parts
from es_operator.restore.jobs.request import RestoreRequest
from es_operator.restore.jobs.rollovers import finish_rollovers
from es_operator.restore.jobs.steps import TWO_WRITE_INDICES, fitting_lines, start_restore
from es_operator.restore.observation import RestoreResult, is_user_index
from es_operator.restore.selection import part_of

log = logging.getLogger(__name__)
MAX_ATTEMPTS = 20
"""For one part. A client can create it again after each deletion."""
_IS_OPEN = "open index with same name"
_DOES_NOT_FIT = ("shards from a snapshot of index", "could create backing indices that conflict")
_NAME_CONFLICTS = (TWO_WRITE_INDICES, "already exists as alias", "need to be unique", "same name as the alias")
_SHARD_LIMIT = "shards open"


async def refresh(snapshots: SnapshotClient, request: RestoreRequest) -> RestoreResult:
    """Replace the data, and wait until every shard has recovered. Raises Failure."""
    async with registered_sources(snapshots, request, request.sources) as found:
        covered = covered_snapshots(found, {})
        pieces = recovery_plan.recovery_pieces(covered)
        replacement = _Replacement(snapshots, request, pieces)
        origins = await replacement.run()
    notes = [*request.left_out, *replacement.notes]
    if unsaved := recovery_plan.unsaved_parts(pieces):
        notes.append(f"{format_names(unsaved)}: not replaced, because no snapshot has it in full")
    notes += await remove_moved_aliases(snapshots, pieces)
    notes += await finish_rollovers(snapshots, {name: one.taken for name, one in origins.items()})
    parts = [f"{format_names(names)}: {describe(one.backup.info)}" for one in pieces if (names := user_parts(one))]
    newest = max((piece.backup.info for piece in pieces), key=lambda info: info.taken, default=None)
    return RestoreResult(
        key="" if newest is None else newest.snapshot,
        indices=len(origins),
        skipped=fitting_lines(notes, MAX_LIST_BYTES),
        parts=fitting_lines(parts, MAX_LIST_BYTES),
        ancestry=request.ancestry,
    )


class _Replacement:
    """One attempt. The next one starts from the beginning."""

    def __init__(self, snapshots: SnapshotClient, request: RestoreRequest, pieces: Sequence[SnapshotPiece]) -> None:
        self._snapshots = snapshots
        self._request = request
        self._pieces = pieces
        self._parts = {part for piece in pieces for part in user_parts(piece)}
        self._unsaved = recovery_plan.unsaved_parts(pieces)
        self._origins: dict[str, SnapshotInfo] = {}
        self.notes: list[str] = []

    async def run(self) -> Mapping[str, SnapshotInfo]:
        """Return the snapshot of each restored index."""
        for piece in sorted(self._pieces, key=lambda piece: piece.backup.taken, reverse=True):
            for part in user_parts(piece):
                await self._replace(piece, part)
        await self._delete_surplus()
        return self._origins

    async def _replace(self, piece: SnapshotPiece, part: str) -> None:
        info = piece.backup.info
        request = replace(self._request, repository=piece.backup.repository, indices=(part,))
        try:
            indices = await self._start(request, info, part)
        except Failure:
            with suppress(Failure):
                await self._snapshots.request("POST", f"{_path(part)}/_open")
            raise
        await recovery.await_running_restores(self._snapshots, request.repository)
        await recovery.require_started(self._snapshots, indices)
        self._origins |= dict.fromkeys(indices, info)

    async def _start(self, request: RestoreRequest, info: SnapshotInfo, part: str) -> Sequence[str]:
        aliases = True
        attempts = 0
        while True:
            attempts += 1
            try:
                return (await start_restore(self._snapshots, request, info, aliases=aliases)).indices
            except Failure as refused:
                if attempts < MAX_ATTEMPTS and await self._make_room(info, part, refused.message):
                    continue
                if "already exists as alias" in refused.message and await self._is_restored_alias(part):
                    self.notes.append(f"{part}: now the alias of a newer index")
                    return ()
                if not (aliases and TWO_WRITE_INDICES in refused.message):
                    raise
                self.notes.append(f"The aliases of {part}: a newer index is the write index of one of them")
                aliases = False

    async def _make_room(self, info: SnapshotInfo, part: str, refusal: str) -> bool:
        """Remove what the server has refused a part for, and return whether that has changed anything."""
        streams = await read_data_streams(self._snapshots)
        if _IS_OPEN in refusal and part not in streams and (found := re.search(r"index \[(\S+)\] because", refusal)):
            await self._unblock(found[1])
            await self._snapshots.request("POST", f"{_path(found[1])}/_close")
            return True
        live = (await read_inventory(self._snapshots, features=False)).indices
        is_name_conflict = any(text in refusal for text in _NAME_CONFLICTS)
        has_other_type = part in (live if part in info.data_streams else streams)
        if any(text in refusal for text in (_IS_OPEN, *_DOES_NOT_FIT)) or (is_name_conflict and has_other_type):
            await self._delete([part], streams)
            return True
        if is_name_conflict:
            return await self._remove_outdated_aliases(refusal) or await self._delete_surplus()
        return _SHARD_LIMIT in refusal and await self._delete_surplus()

    async def _remove_outdated_aliases(self, refusal: str) -> bool:
        """The indices that lose one get those of the snapshot later, or are deleted."""
        named = set(re.findall(r"\[([^\[\]\s]+)\]", refusal))
        live = (await read_inventory(self._snapshots, features=False)).without(self._origins).indices
        actions = [
            {"remove": {"index": name, "alias": alias}}
            for name, index in live.items()
            for alias in index.aliases
            if alias in named and is_user_index(name)
        ]
        if actions:
            await self._snapshots.request("POST", "/_aliases", {"actions": actions})
        return bool(actions)

    async def _is_restored_alias(self, name: str) -> bool:
        live = (await read_inventory(self._snapshots, features=False)).indices
        return any(name in live[index].aliases for index in live.keys() & self._origins)

    async def _delete_surplus(self) -> bool:
        """Delete the user's data that the source does not have, and return whether there was any."""
        live = (await read_inventory(self._snapshots, features=False)).without(self._origins).indices
        streams = await read_data_streams(self._snapshots)
        stream_of = {index: name for name, indices in streams.items() for index in indices}
        # A restore replaces the list of a data stream's indices, and leaves the others behind.
        parts = {stream_of.get(name) or (part_of(name, streams) if name.startswith(".fs-") else name) for name in live}
        others = filter(is_user_index, parts - self._parts)
        surplus = sorted(name for name in others if not any(in_scope(name, [one]) for one in self._unsaved))
        await self._delete(surplus, streams)
        return bool(surplus)

    async def _delete(self, parts: Sequence[str], streams: Collection[str]) -> None:
        for part in parts:
            log.info("Deleting data of the clone", extra={"part": part})
            await self._unblock(part)
            await delete_indices(self._snapshots, [part], streams)

    async def _unblock(self, name: str) -> None:
        """A read-only index of the source arrives with its block, and could then be neither closed nor deleted."""
        await if_supported(self._snapshots, "PUT", f"{_path(name)}/_settings", {"index.blocks.read_only": None})


def _path(name: str) -> str:
    return f"/{quote(name, safe='')}"
