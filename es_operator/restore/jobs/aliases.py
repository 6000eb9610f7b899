"""Reconciles the aliases of indices that a recovery took from different snapshots.

An alias that was moved between two snapshots would point to both indices, so searches would find documents twice and
writes would fail.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from common.sdk import format_names
from common.sdk.recovery import in_scope
from es_operator.backup.jobs.coverage import CoveredSnapshot
from es_operator.client.restore_target import read_inventory
from es_operator.client.snapshots import SnapshotClient
from es_operator.restore.jobs.recovery_plan import SnapshotPiece, user_parts

REMOVED = "removed, according to a later snapshot"
IN_DOUBT = "may be outdated, because an index from a later snapshot has it too"


async def remove_moved_aliases(snapshots: SnapshotClient, pieces: Sequence[SnapshotPiece]) -> list[str]:
    """Remove an alias from the indices that a later snapshot shows to have lost it. Return the notes for the status."""
    live = (await read_inventory(snapshots, features=False)).indices
    newest: dict[str, CoveredSnapshot] = {}
    outcomes = defaultdict(list)
    for piece in sorted(pieces, key=lambda piece: piece.backup.taken, reverse=True):
        for index in sorted(live.keys() & user_parts(piece)):
            aliases = live[index].aliases
            for alias in aliases:
                later = newest.setdefault(alias, piece.backup)
                if later is not piece.backup:
                    outcomes[alias, REMOVED if _has_left(index, aliases, alias, later) else IN_DOUBT].append(index)
    for (alias, outcome), indices in outcomes.items():
        if outcome == REMOVED:
            actions = [{"remove": {"index": index, "alias": alias}} for index in indices]
            await snapshots.request("POST", "/_aliases", {"actions": actions})
    return [f"The alias {alias} of {format_names(names)}: {outcome}" for (alias, outcome), names in outcomes.items()]


def _has_left(index: str, aliases: Sequence[str], alias: str, later: CoveredSnapshot) -> bool:
    """A snapshot that has recorded a pattern for an alias has all of its indices, except those that it excludes."""
    scope = later.covers.scope
    if "indices" not in (later.info.metadata or {}) or not in_scope(alias, scope):
        return False
    exclusions = [term[1:] for term in scope if term.startswith("-")]
    is_excluded = any(in_scope(name, exclusions) for name in (index, *aliases))
    return not (is_excluded or index in later.covers.missing)
