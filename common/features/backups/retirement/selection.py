"""Which backups of a prefix are retired. Pure."""

from collections.abc import Sequence

from msgspec.structs import replace

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.lineage.graph import Cluster, Lineage
from common.features.backups.lineage.model import Ancestry, Branch, Inventory
from common.features.backups.retirement.records import RetirementRecord
from common.text import epoch


def retired_clusters(lineage: Lineage, records: Sequence[RetirementRecord]) -> dict[Cluster, RetirementRecord]:
    """Return the earliest of the records in effect that names each cluster.

    Data lives on in a later resource that has found it on retained PVCs, or has restored it on request.
    """
    named = {
        cluster: record
        for record in reversed(records)
        for cluster in lineage.writers
        if _names(record, lineage.backups_of(cluster), lineage.branches)
    }
    inherited = {ancestor for heir in lineage.writers if heir not in named for ancestor in lineage.ancestors(heir)}
    return {cluster: record for cluster, record in named.items() if cluster not in inherited}


def is_continued(record: RetirementRecord, branches: Sequence[Branch]) -> bool:
    """Whether the records of a prefix alone show that a later resource has found the data on retained PVCs."""
    lineage = Lineage(Inventory(branches=tuple(branches)))
    heirs = [lineage.cluster(uid) for uid in _recreated_later(record, branches)]
    if record.uids:
        return any(heir.intersection(record.uids) for heir in heirs)
    successors = {branch.owner.uid for branch in branches if branch.previous_owner}
    return any(heir.isdisjoint(successors) for heir in heirs)


def _recreated_later(record: RetirementRecord, branches: Sequence[Branch]) -> set[str]:
    return {branch.owner.uid for branch in branches if branch.recreated > record.time}.difference(record.uids)


def _names(record: RetirementRecord, backups: Sequence[StoredSnapshot], branches: Sequence[Branch]) -> bool:
    """A resource existed at the record's time if it had stored a backup by then.

    A repository of Elasticsearch lists all snapshots under its last owner, also those from before a recreation.
    """
    early = {backup.owner_uid for backup in backups if backup.taken <= epoch(record.time)}
    existed = (early - _recreated_later(record, branches)).union(record.uids)
    uids = {backup.owner_uid for backup in backups}
    return (uids - {""} or uids) <= existed


def without_retired(inventory: Inventory, records: Sequence[RetirementRecord], own_uid: str = "") -> Inventory:
    """Return what a recovery may take. A retired cluster that still runs keeps its own history."""
    records = [record for record in records if own_uid not in record.uids]
    if not records:
        return inventory
    lineage = Lineage(inventory)
    retired = retired_clusters(lineage, records)
    backups = tuple(backup for backup in inventory.backups if lineage.cluster_of(backup.writer) not in retired)

    def is_retired(branch: Branch) -> bool:
        cluster = lineage.cluster_of(branch.owner)
        if lineage.backups_of(cluster):
            return cluster in retired
        return 0 < epoch(branch.ancestry.time) <= epoch(records[-1].time) and not backups

    # A restore that has stayed in Git would otherwise run again, and bring the retired data back.
    carried_out = (
        Branch(owner=branch.owner, ancestry=Ancestry(restores=branch.ancestry.restores))
        for branch in inventory.branches
        if branch.ancestry.restores and is_retired(branch)
    )
    return replace(
        inventory,
        backups=backups,
        branches=(*(branch for branch in inventory.branches if not is_retired(branch)), *carried_out),
        remote=tuple(uid for uid in inventory.remote if lineage.cluster(uid) not in retired),
        has_retired=True,
    )


def of_predecessor(inventory: Inventory, records: Sequence[RetirementRecord]) -> Inventory:
    """Return what a successor may take: the backups of the name's last owner, even if that one is retired."""
    for count in range(len(records), 0, -1):
        found = without_retired(inventory, records[:count])
        if found.backups or records[count - 1].expired:
            return found
    return inventory
