"""Selects the snapshots of a recovery, and describes what they have and lack."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from common.sdk import format_names, timestamp
from common.sdk.recovery import Coverage, Part, Piece, assemble, in_scope
from es_operator.backup.jobs.coverage import CoveredSnapshot, schedule_of, state_parts, unsaved_among, unsaved_patterns
from es_operator.backup.jobs.ownership import owner_of
from es_operator.client.snapshots import SnapshotInfo
from es_operator.restore.observation import data_stream_of, is_user_index
from es_operator.restore.selection import GLOBAL_STATE, is_selected, is_state, part_of

SnapshotPiece = Piece[CoveredSnapshot]


def recovery_pieces(newest_first: Sequence[CoveredSnapshot]) -> list[SnapshotPiece]:
    """Return what to take from each snapshot. The global state comes first, as indices may need its settings.

    Empty snapshots do not count if they would leave no index at all: that is the loss to recover from.
    """
    pieces = assemble(newest_first)
    with_data = [one for one in newest_first if not one.info.empty]
    if with_data and not any(map(user_parts, pieces)):
        pieces = assemble(with_data)
    return sorted(_without_backing_indices(pieces), key=lambda piece: Part(GLOBAL_STATE) not in piece.parts)


def _without_backing_indices(pieces: Sequence[SnapshotPiece]) -> Iterator[SnapshotPiece]:
    """A data stream is restored with all of its indices, also those that another snapshot has on their own."""
    in_streams = set()
    for piece in pieces:
        streams = part_names(piece).intersection(piece.backup.info.data_streams)
        in_streams |= {index for index in piece.backup.info.indices if data_stream_of(index) in streams}
    for piece in pieces:
        if parts := tuple(part for part in piece.parts if part.name not in in_streams):
            yield Piece(piece.backup, parts)


def fallback_pieces(
    newest_first: Sequence[CoveredSnapshot], failed: CoveredSnapshot, names: Collection[str]
) -> list[SnapshotPiece]:
    """Return these parts from the snapshots before one that cannot restore them."""
    pieces = assemble(one for one in newest_first if one.taken < failed.taken)
    reduced = (Piece(piece.backup, tuple(part for part in piece.parts if part.name in names)) for piece in pieces)
    return [piece for piece in reduced if piece.parts]


def predecessor_states(newest_first: Sequence[CoveredSnapshot], source: CoveredSnapshot) -> list[CoveredSnapshot]:
    """Return the last snapshot with the global state of each cluster that came before the one that took `source`."""
    last: dict[str, CoveredSnapshot] = {}
    for one in newest_first:
        if one.taken <= source.taken and one.info.include_global_state:
            owner = owner_of(one.info)
            last.setdefault(owner.cluster_id if owner is not None else one.repository, one)
    # A snapshot that triad did not take names no cluster, so it stands for one only in a repository of its own.
    with_owner = {one.repository for one in last.values() if owner_of(one.info) is not None}
    states = [one for one in last.values() if owner_of(one.info) is not None or one.repository not in with_owner]
    return states[1:]


def whole_snapshot(snapshot: SnapshotInfo, repository: str) -> SnapshotPiece:
    """Return all that a named snapshot has, even if it is partial."""
    names = {part_of(index, snapshot.data_streams) for index in snapshot.indices}
    parts = tuple(map(Part, (*sorted(names), *state_parts(snapshot))))
    return Piece(CoveredSnapshot(snapshot, Coverage(parts=parts), repository), parts)


def drilled_snapshots(newest_first: Sequence[CoveredSnapshot]) -> list[CoveredSnapshot]:
    """Leave out older snapshots of no schedule. They never expire, and have what the schedules exclude on purpose."""
    last_run = next((one.taken for one in newest_first if schedule_of(one.info)), 0.0)
    return [one for one in newest_first if schedule_of(one.info) or one.taken > last_run]


def part_names(piece: SnapshotPiece) -> set[str]:
    """Return the names of a piece's parts."""
    return {part.name for part in piece.parts}


def user_parts(piece: SnapshotPiece) -> list[str]:
    """Return the user's indices and data streams in a piece."""
    return [part.name for part in piece.parts if _is_user_part(part.name)]


def _is_user_part(name: str) -> bool:
    return is_user_index(name) and not is_state(name)


def unsaved_parts(pieces: Sequence[SnapshotPiece]) -> list[str]:
    """Return the user's data that was incomplete, closed or lost in a snapshot, and that no other one supplies."""
    lacking = {
        name for piece in pieces for name in (*piece.backup.covers.missing, *unsaved_patterns(piece.backup.info))
    }
    return sorted(filter(_is_user_part, lacking.difference(*map(part_names, pieces))))


def describe(snapshot: SnapshotInfo) -> str:
    """Name a snapshot with its time."""
    return f"snapshot {snapshot.snapshot} of {timestamp(snapshot.taken)}"


def left_out(
    newest_first: Sequence[CoveredSnapshot], pieces: Sequence[SnapshotPiece], patterns: Sequence[str]
) -> Iterator[str]:
    """Name the user's data that the snapshots know of, and that a recovery of these pieces does not bring back."""
    chosen = {name for piece in pieces for name in part_names(piece)}
    restored = chosen | {index for piece in pieces for index in piece.backup.info.indices if _has(piece, index)}
    incomplete = {name for piece in pieces for name in piece.backup.covers.missing}
    recorded = {pattern for piece in pieces for pattern in unsaved_patterns(piece.backup.info)}
    saved = {index for one in newest_first for index in one.info.indices}
    unsaved = {name for pattern in recorded for name in [n for n in saved if in_scope(n, [pattern])] or [pattern]}
    known = {part.name for one in newest_first for part in one.covers.parts}
    reasons = {
        "incomplete in the snapshots; name a partial one to restore its other shards": incomplete - restored,
        "closed or lost when the last snapshot was taken": unsaved - restored,
        "not selected by indices": {name for name in chosen if not is_selected(patterns, name)},
        "deleted, according to a later snapshot": known - restored - incomplete - unsaved,
    }
    for piece in pieces:
        yield from _before_loss(newest_first, piece)
        yield from _newer_backing_indices(newest_first, piece, restored)
    for why, names in reasons.items():
        if own := sorted(filter(_is_user_part, names)):
            yield f"{format_names(own)}: {why}"


def _before_loss(newest_first: Sequence[CoveredSnapshot], piece: SnapshotPiece) -> Iterator[str]:
    """Name the indices that a client has created again after the cluster had lost its state."""
    info = piece.backup.info
    if (owner := owner_of(info)) is None:
        return
    names = {index for index in unsaved_among(info, info.indices) if Part(index) in piece.parts or _has(piece, index)}
    for one in newest_first:
        theirs = owner_of(one.info)
        if theirs is None or theirs.uid != owner.uid or theirs.cluster_id == owner.cluster_id:
            continue
        if found := sorted(names.intersection(one.info.indices)):
            names.difference_update(found)
            yield f"{format_names(found)}: lost and created again; the earlier documents are in {describe(one.info)}"


def _newer_backing_indices(
    newest_first: Sequence[CoveredSnapshot], piece: SnapshotPiece, restored: set[str]
) -> Iterator[str]:
    """One red backing index makes a data stream incomplete in every snapshot, for however long it keeps growing."""
    streams = set(user_parts(piece)).intersection(piece.backup.info.data_streams)
    for one in newest_first:
        if one.taken > piece.backup.taken and (incomplete := streams.intersection(one.covers.missing)):
            streams -= incomplete
            if found := sorted({index for index in one.info.indices if data_stream_of(index) in incomplete} - restored):
                problem = f"its data stream is incomplete in {describe(one.info)}"
                yield f"{format_names(found)}: {problem}; name that to restore it"


def _has(piece: SnapshotPiece, index: str) -> bool:
    stream = data_stream_of(index)
    return stream is not None and Part(stream) in piece.parts
