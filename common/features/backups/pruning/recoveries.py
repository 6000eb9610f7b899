"""The recoveries that a deletion must not change, and the backups that they take. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from functools import cached_property

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.coverage import Coverage, Part, Piece, assemble
from common.features.backups.formats.listing import COMPLETE, PARTIAL, StoredSnapshot, newest_first
from common.features.backups.lineage.decision import Action, Decision, Intent, decide, pieces
from common.features.backups.lineage.model import Inventory

PRUNED = ""
"""The name of the destination that is pruned. A URL names each of the others."""


class Recovery(Struct, frozen=True, dict=True):
    """What a cluster without data would get from some destinations."""

    intent: Intent
    destinations: Mapping[str, Inventory]

    @cached_property
    def decision(self) -> Decision:
        """The decision of its search."""
        return decide(self.intent, self.destinations)

    @cached_property
    def pieces(self) -> list[Piece[StoredSnapshot]]:
        """What it takes from each backup."""
        return pieces(self.decision.sources, self._backups)

    @property
    def _backups(self) -> list[StoredSnapshot]:
        return [backup for inventory in self.destinations.values() for backup in inventory.backups]

    def needs(self) -> Iterator[StoredSnapshot]:
        """Yield the backups that it takes, or may take."""
        sources = self.decision.sources
        yield from (source.newest for source in sources[:1])
        yield from (piece.backup for piece in self.pieces)
        line = [backup for backup in self._backups if any(source.includes(backup) for source in sources)]
        complete = [backup for backup in line if backup.state == COMPLETE]
        yield from (backup for backup in line if backup.state == PARTIAL and _may_be_last_copy(backup, complete))

    def without(self, deleted: Collection[StoredSnapshot]) -> Recovery:
        """Return the same recovery after a deletion. The lineage records stay."""
        before = self.destinations[PRUNED]
        after = replace(before, backups=tuple(backup for backup in before.backups if backup not in deleted))
        return Recovery(self.intent, {**self.destinations, PRUNED: after})

    def survives(self, deleted: Collection[StoredSnapshot], *, abandoning: bool) -> bool:
        """Whether it is the same after a deletion. To abandon a cluster may only settle a choice between branches."""
        after = self.without(deleted)
        if (after.pieces, after.decision.promotion) != (self.pieces, self.decision.promotion):
            return False
        if abandoning:
            return self.decision.action in (after.decision.action, Action.WAIT)
        return (after.decision.action, after._left_out) == (self.decision.action, self._left_out)

    @property
    def _left_out(self) -> set[StoredSnapshot]:
        return {source.newest for source in self.decision.left_out}


def _may_be_last_copy(partial: StoredSnapshot, complete: Collection[StoredSnapshot]) -> bool:
    assumed = with_uncertain_parts(partial)
    return any(piece.backup is assumed for piece in assemble(newest_first([*complete, assumed])))


def with_uncertain_parts(partial: StoredSnapshot) -> StoredSnapshot:
    """Return a partial snapshot as if it had all that it may have. Only a cluster can tell, so judge each alone."""
    return replace(partial, coverage=Coverage(parts=tuple(map(Part, partial.covers.uncertain))))
