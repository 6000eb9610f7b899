"""Converts the owner markers and promotion records of 0.2.0 and earlier into branches. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise

from msgspec.structs import replace

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.model import Ancestry, Branch, Fork, Inventory, OwnerRecord
from common.text import epoch


def derived_branches(marker: OwnerRecord, recorded: Iterable[Branch] = ()) -> list[Branch]:
    """Return the restores that an owner marker implies, if they are not recorded.

    The Job of an earlier release drops `has_branches` when it rewrites a marker, so each handover also has a record.
    """
    if marker.has_branches or not marker.predecessors:
        return []
    handovers = {(branch.previous_owner, branch.owner.uid) for branch in recorded}
    uids = (*marker.predecessors, marker.uid)
    return [
        Branch(
            owner=Owner(uid=child, namespace=marker.namespace, name=marker.name),
            ancestry=Ancestry(forks=(Fork((parent,)),)),
        )
        for parent, child in pairwise(uids)
        if (parent, child) not in handovers
    ]


def with_owner_uid(branch: Branch, inventories: Sequence[Inventory], backups: Sequence[StoredSnapshot]) -> Branch:
    """Give a promotion record of 0.2.0 the UID of the same promotion, or of the next backup under its name.

    `backups` are those of all inventories, the newest first.
    """
    if branch.owner.uid:
        return branch
    time = branch.ancestry.time
    records = (record for inventory in inventories for record in inventory.branches)
    twins = (record.owner for record in records if record.ancestry.promoted and record.ancestry.time == time)
    parent = {one for fork in branch.ancestry.forks for one in fork.ids}
    # The record is in the prefix of the primary, whose namespace and name the standby may share.
    parent.update(b.owner_uid for found in inventories if branch in found.branches for b in found.backups)
    revision = max((fork.revision for fork in branch.ancestry.forks), default=0)
    others = (b for b in reversed(backups) if parent.isdisjoint((b.owner_uid, b.cluster_id)))
    later = (b.writer for b in others if b.taken >= epoch(time) and (b.revision is None or b.revision >= revision))
    namesakes = (owner for owner in (*twins, *later) if owner.uid and str(owner) == str(branch.owner))
    return replace(branch, owner=next(namesakes, replace(branch.owner, uid=f"{branch.owner}@{time}")))
