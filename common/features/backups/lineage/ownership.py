"""Decides whether a cluster may write to a prefix. Pure."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from enum import Enum

import msgspec
from msgspec.structs import asdict, replace

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.earlier_formats import derived_branches
from common.features.backups.lineage.graph import Cluster, Lineage
from common.features.backups.lineage.model import Branch, Inventory, OwnerRecord
from common.text import epoch

MAX_PREDECESSORS = 20


class Claim(Enum):
    """On what grounds a cluster writes to a prefix."""

    OWNER = "Owner"
    RECREATED = "Recreated"
    """It is the owner, although both its UID and the ID of its data have changed."""
    SUCCESSOR = "Successor"
    RETURNED = "Returned"
    """A successor presumed it deleted."""


def judge_claim(
    marker: OwnerRecord, branches: Sequence[Branch], writer: Branch, former_owners: Collection[str] = ()
) -> Claim | None:
    """Return why a cluster may write to a prefix, or None if it may not.

    A successor has the owner's namespace and name, and got data of the same lineage or started over on request after
    the owner got its data. A cluster with another name is a copy, and never takes the prefix.
    """
    owner = writer.owner
    if owner.is_same(marker):
        return Claim.OWNER
    if _was_owner(marker, owner, former_owners):
        return Claim.RECREATED
    derived = derived_branches(marker, branches)
    lineage = Lineage(Inventory(branches=(*branches, *derived, writer)), owners=[marker])
    ours = lineage.cluster_of(owner)
    theirs = lineage.cluster_of(marker)
    if _was_displaced(marker, owner, former_owners):
        return None if _has_priority(lineage, theirs, ours) else Claim.RETURNED
    if str(owner) != str(marker):
        return None
    restored = lineage.restored_at(ours)
    if marker.reclaimed and restored <= epoch(marker.reclaimed) and not _has_priority(lineage, ours, theirs):
        return None
    if ours == theirs:
        return Claim.RECREATED
    # The owner itself has no lineage if it was lost in the middle of its recovery.
    holders = (theirs, *map(lineage.cluster, marker.predecessors or ()))
    is_related = any(lineage.are_related(ours, holder) for holder in holders)
    starts_over = bool(writer.ancestry.started_over) and not writer.ancestry.forks
    return Claim.SUCCESSOR if (is_related or starts_over) and restored >= lineage.restored_at(theirs) else None


def _was_displaced(marker: OwnerRecord, owner: Owner, former_owners: Collection[str]) -> bool:
    uids = {owner.uid, *(former.partition("/")[0] for former in former_owners)}
    return not uids.isdisjoint(marker.predecessors or ()) or owner.cluster_id in (marker.predecessor_data or ())


def _has_priority(lineage: Lineage, recovery: Cluster, other: Cluster) -> bool:
    """Whether a later recovery has passed over a cluster that may be a test, which must then not block its backups."""
    is_later = lineage.restored_at(recovery) > lineage.restored_at(other)
    is_sibling = lineage.are_related(recovery, other) and other not in lineage.ancestors(recovery)
    return is_later and is_sibling and bool(lineage.possible_originals(other))


def _was_owner(marker: OwnerRecord, owner: Owner, former_owners: Collection[str]) -> bool:
    if f"{marker.uid}/{marker.cluster_id}" in former_owners:
        return True
    if marker.cluster_id:
        return f"{owner.uid}/{marker.cluster_id}" in former_owners
    # The prefix was handed over before the data had an ID.
    return bool(marker.predecessors) and any(former.startswith(f"{marker.uid}/") for former in former_owners)


def next_marker(marker: OwnerRecord, owner: Owner, claim: Claim, now: str) -> OwnerRecord:
    """Return the marker after a claim. The branches that the previous one implies must be stored first."""
    if claim is Claim.OWNER:
        has_branches = True if marker.predecessors else msgspec.UNSET
        return replace(marker, **asdict(owner), has_branches=has_branches)
    if claim is Claim.RETURNED:
        return OwnerRecord(**asdict(owner), reclaimed=now)
    predecessors = (*(marker.predecessors or ()), marker.uid)[-MAX_PREDECESSORS:]
    data = tuple(filter(None, (*(marker.predecessor_data or ()), marker.cluster_id)))[-MAX_PREDECESSORS:]
    return OwnerRecord(
        **asdict(owner), predecessors=predecessors, has_branches=True, predecessor_data=data or msgspec.UNSET
    )
