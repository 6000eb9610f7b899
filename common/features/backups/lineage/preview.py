"""Tells the `triad` command what a recovery takes from a destination, and what it leaves out. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.features.backups.formats.listing import ARCHIVED, CORRUPT, Listing, RecoveredParts, StoredSnapshot
from common.features.backups.lineage.decision import Decision, decide_latest, pieces
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.messages import describe_source
from common.features.backups.lineage.model import Inventory
from common.text import format_names


def with_recovery(listing: Listing, inventory: Inventory, own_uid: str) -> Listing:
    """Add to a complete listing which part a recovery takes from which snapshot."""
    decision = decide_latest(inventory, own_uid)
    recovery = tuple(
        RecoveredParts(
            snapshot=piece.backup.name,
            prefix=piece.backup.prefix,
            time=piece.backup.time,
            parts=tuple(map(str, piece.parts)),
        )
        for piece in pieces(decision.sources, inventory.backups)
        if piece.backup.coverage is not None
    )
    return replace(listing, recovery=recovery, left_out=tuple(_other_data(decision, inventory)))


def with_left_out(listing: Listing, inventory: Inventory) -> Listing:
    """Add to the listing of the latest snapshot what the other backups have beyond it."""
    if not listing.snapshots:
        return listing
    decision = decide_latest(inventory, listing.snapshots[0].owner_uid)
    unused = (other for other in decision.left_out if not any(map(other.includes, listing.snapshots)))
    decision = replace(decision, left_out=tuple(unused))
    left_out = (*_other_parts(decision, inventory, listing.snapshots), *_other_data(decision, inventory))
    return replace(listing, left_out=left_out)


def without_part_names(listing: Listing) -> Listing:
    """Keep only the parts that have time ranges. Thousands of indices in each snapshot would not fit in a Job's log."""

    def shorten(snapshot: StoredSnapshot) -> StoredSnapshot:
        if snapshot.coverage is None:
            return snapshot
        parts = tuple(part for part in snapshot.coverage.parts if part.ranges)
        return replace(snapshot, coverage=replace(snapshot.coverage, parts=parts, uncertain=()))

    return replace(listing, snapshots=tuple(map(shorten, listing.snapshots)))


def _other_parts(decision: Decision, inventory: Inventory, selected: Sequence[StoredSnapshot]) -> Iterator[str]:
    restored = {(snapshot.prefix, snapshot.name) for snapshot in selected}
    for piece in pieces(decision.sources, inventory.backups):
        backup = piece.backup
        if backup.timeline:
            if backup.revision != selected[0].revision:
                yield f"the writes up to {backup.time} in the continuous backup; `--to latest` restores them"
        elif (backup.prefix, backup.name) not in restored:
            yield f"{format_names([str(part) for part in piece.parts], 10)} in snapshot {backup.name} of {backup.time}"


def _other_data(decision: Decision, inventory: Inventory) -> Iterator[str]:
    for source in decision.left_out:
        yield f"the data of {describe_source(source)}"
    if decision.promotion is not None:
        yield f"the writes to standby {decision.promotion.owner}, promoted at {decision.promotion.ancestry.time}"
    for source in decision.sources[:1]:
        for backup in Lineage(inventory).backups_of(source.ids):
            if backup.state == CORRUPT and backup.taken > source.newest.taken:
                yield f"the newer snapshot {backup.name}, which is corrupt"
        for backup in inventory.backups:
            if backup.state == ARCHIVED and not backup.safety and backup.taken > source.newest.taken:
                yield f"the newer snapshot {backup.name}, which is archived"
