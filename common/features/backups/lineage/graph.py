"""Which IDs are one cluster, and which cluster descends from which. Pure.

A recreation changes the resource's UID, and a restore can change the ID of the data. Any backup or record that has two
IDs shows that they are the same cluster. Within a cluster, the later backup is the newer one.
"""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.features.backups.formats.listing import LATEST, PARTIAL, StoredSnapshot, newest_first, select_snapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.earlier_formats import with_owner_uid
from common.features.backups.lineage.model import Ancestry, Branch, Fork, Inventory
from common.text import epoch

MAX_UIDS = 3
MAX_CLOCK_SKEW_SECONDS = 60
MAX_TEST_SECONDS = 86400
"""A test usually runs where the real recovery would, so only its length tells it from a move."""
Cluster = frozenset[str]
"""All known IDs of one cluster. It is empty for the backups that name no owner."""


class Descent(NamedTuple):
    """How a cluster descends from an earlier one."""

    fork: Fork
    time: float
    """When it got the data, in seconds since the epoch; 0 if unknown."""


def latest_usable(backups: Sequence[StoredSnapshot]) -> StoredSnapshot | None:
    """Return the latest backup, or else the newest partial one: one red index can make all of them partial."""
    partial = newest_first(backup for backup in backups if backup.state == PARTIAL and not backup.safety)
    return select_snapshot(backups, LATEST) or next(iter(partial), None)


class Lineage:
    """The clusters that some destinations know."""

    def __init__(self, *inventories: Inventory, owners: Iterable[Owner] = ()) -> None:
        """Link the IDs in the inventories, and those of further `owners`."""
        self.backups = newest_first(backup for inventory in inventories for backup in inventory.backups)
        records = dict.fromkeys(branch for inventory in inventories for branch in inventory.branches)
        named = [with_owner_uid(branch, inventories, self.backups) for branch in records]
        self.branches = sorted(named, key=lambda branch: epoch(branch.ancestry.time), reverse=True)
        self._remote = {uid for inventory in inventories for uid in inventory.remote}
        self._clusters: dict[str, Cluster] = {}
        known = (*owners, *(backup.writer for backup in self.backups), *(branch.owner for branch in self.branches))
        self._owners = list(dict.fromkeys(known))
        for owner in self._owners:
            self._link((owner.uid, owner.cluster_id))
        first_uids: dict[tuple[str, Ancestry], str] = {}
        for branch in self.branches:
            uid = branch.owner.uid
            self._link((uid, *branch.former_uids))
            if branch.ancestry.time:  # a recreated resource records the same restore again
                restore = replace(branch.ancestry, restores=())
                self._link((uid, first_uids.setdefault((str(branch.owner), restore), uid)))
            for fork in branch.ancestry.forks:
                self._link(fork.ids)
        self._backups: dict[Cluster, list[StoredSnapshot]] = defaultdict(list)
        for backup in self.backups:
            self._backups[self.cluster_of(backup.writer)].append(backup)
        self._ancestries: dict[Cluster, list[Ancestry]] = defaultdict(list)
        for branch in self.branches:
            self._ancestries[self.cluster_of(branch.owner)].append(branch.ancestry)

    def cluster(self, *ids: str) -> Cluster:
        """Return the cluster that has these IDs."""
        return frozenset().union(*(self._clusters.get(one, {one}) for one in ids if one))

    def cluster_of(self, owner: Owner) -> Cluster:
        """Return the cluster of an owner that this lineage was built with."""
        return self.cluster(owner.uid, owner.cluster_id)

    def is_same(self, one: Owner, other: Owner) -> bool:
        """Whether both are one cluster, however often it was recreated or restored in place."""
        return one.is_same(other) or not self.cluster_of(one).isdisjoint(self.cluster_of(other))

    def backups_of(self, cluster: Cluster) -> list[StoredSnapshot]:
        """Return a cluster's backups, newest first."""
        return self._backups[cluster]

    @property
    def writers(self) -> list[Cluster]:
        """The clusters that have backups, the most recently active first."""
        return list(dict.fromkeys(self.cluster_of(backup.writer) for backup in self.backups))

    def usable(self, cluster: Cluster) -> StoredSnapshot | None:
        """Return the backup from which a cluster would be restored."""
        return latest_usable(self.backups_of(cluster))

    def last_ancestry(self, cluster: Cluster) -> Ancestry:
        """Return how a cluster last got its data."""
        return next(iter(self._ancestries[cluster]), Ancestry())

    def is_abandoned(self, cluster: Cluster) -> bool:
        """Whether a later history has started empty on request, and this cluster has stored nothing since.

        A start in another Kubernetes cluster may be a test, so it gives up nothing that ran in this one.
        """
        last_stored = max((backup.taken for backup in self.backups_of(cluster)), default=0.0)
        for branch in self.branches:
            since = epoch(branch.ancestry.started_over)
            if self.restored_at(cluster) >= since or last_stored > since + MAX_CLOCK_SKEW_SECONDS:
                continue
            successor = self.cluster_of(branch.owner)
            may_be_test = cluster.isdisjoint(self._remote) and not successor.isdisjoint(self._remote)
            if not may_be_test and self.usable(successor) is not None:
                return True
        return False

    def ancestors(self, cluster: Cluster, until: float = math.inf) -> dict[Cluster, Descent]:
        """Return the clusters whose data this one had received by a time, the nearest first."""
        found: dict[Cluster, Descent] = {}
        pending = [(one, epoch(one.time)) for one in self._ancestries[cluster] if epoch(one.time) <= until]
        for ancestry, time in pending:
            for fork in ancestry.forks:
                ancestor = self.cluster(*fork.ids)
                if ancestor == cluster or ancestor in found:
                    continue
                found[ancestor] = Descent(fork, time)
                # What an ancestor restored afterwards never reached this cluster.
                earlier = (one for one in self._ancestries[ancestor] if epoch(one.time) <= epoch(ancestry.time))
                pending.extend((one, time) for one in earlier)
        return found

    def possible_originals(self, cluster: Cluster, genuine: Cluster = frozenset()) -> list[Cluster]:
        """Return the ancestors of which a cluster may be only a test. The user has vouched for the `genuine` one."""
        originals = []
        line = [cluster]
        for child in line:
            for ancestry in () if child == genuine else self._ancestries[child]:
                parent = self.cluster(*ancestry.forks[0].ids) if ancestry.forks else child
                if parent in line or ancestry.promoted:
                    continue
                if ancestry.remote_parent:
                    originals.append(parent)
                if not ancestry.confirmed:
                    line.append(parent)
        return list(dict.fromkeys(originals))

    def has_moved_here(self, cluster: Cluster, original: Cluster) -> bool:
        """Whether a cluster ran in the reader's Kubernetes cluster, and has long outlived its original elsewhere."""
        if not cluster.isdisjoint(self._remote) or original.isdisjoint(self._remote):
            return False
        heirs = (one for one in (cluster, *self.ancestors(cluster)) if original in self.ancestors(one))
        moved = min(filter(None, map(self.restored_at, heirs)), default=math.inf)
        return self.backups_of(original)[0].taken <= moved < self.backups_of(cluster)[0].taken - MAX_TEST_SECONDS

    def may_be_test(self, owner: Owner, original: Owner) -> bool:
        """Whether an owner may be only a test of the original, in another Kubernetes cluster."""
        return self.cluster_of(original) in self.possible_originals(self.cluster_of(owner))

    def are_related(self, one: Cluster, other: Cluster) -> bool:
        """Whether two clusters have data of the same origin."""
        return not {one, *self.ancestors(one)}.isdisjoint({other, *self.ancestors(other)} - {frozenset()})

    def restored_at(self, cluster: Cluster) -> float:
        """Return when a cluster was last restored or promoted, in seconds since the epoch; 0 if unknown."""
        return max((epoch(ancestry.time) for ancestry in self._ancestries[cluster]), default=0.0)

    def superseding(self, cluster: Cluster) -> Branch | None:
        """Return the last promotion in a cluster's lineage, unless the cluster has that data or the user ignores it."""
        promotions = (branch for branch in self.branches if branch.ancestry.promoted)
        last = next((one for one in promotions if self.are_related(cluster, self.cluster_of(one.owner))), None)
        line = {cluster, *self.ancestors(cluster)}
        if last is None or self.cluster_of(last.owner) in line:
            return None
        if epoch(self.last_promotion(cluster)) > epoch(last.ancestry.time):
            return None
        ignored = (branch.ignored_promotion for branch in self.branches if self.cluster_of(branch.owner) in line)
        return None if last.ancestry.time in ignored else last

    def ancestry_from(self, backup: StoredSnapshot, now: str) -> Ancestry:
        """Return the ancestry of a cluster that is restored from a backup at this time."""
        parent = self.cluster_of(backup.writer)
        uids = dict.fromkeys(owner.uid for owner in (backup.writer, *self._owners) if owner.uid in parent)
        nearest = Fork(tuple(uids or sorted(parent))[:MAX_UIDS], backup.time, backup.revision or 0)
        earlier = tuple(descent.fork for descent in self.ancestors(parent).values())
        inherited = Ancestry(forks=earlier, earlier_promotion=self.last_promotion(parent))
        return Ancestry(forks=(nearest,), time=now, remote_parent=not parent.isdisjoint(self._remote)).after(inherited)

    def last_promotion(self, cluster: Cluster) -> str:
        """Return the time of the last promotion that led to a cluster's data, or an empty string."""
        return max((ancestry.last_promotion for ancestry in self._ancestries[cluster]), default="")

    def _link(self, ids: Iterable[str]) -> None:
        cluster = self.cluster(*ids)
        self._clusters.update(dict.fromkeys(cluster, cluster))
