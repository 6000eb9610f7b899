"""The clusters of a class, by wave and by what they need. Pure.

It is updated one cluster at a time, and a decision reads only its counts and the first few of a group. So a change
of one cluster costs no pass over the others.
"""

from __future__ import annotations

import math
from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterable, Iterator
from enum import Enum, auto

from msgspec import to_builtins

from common.features.classes.rollout import LAST_WAVE, Rollout, RolloutStatus
from common.features.classes.waves.summary import BACKUPS, ClusterSummary, Health, needs_window
from common.text import epoch
from common.workload.label_selector import selects


class Group(Enum):
    """Where a cluster stands in the rollout of one revision."""

    UPDATED = auto()
    UNSETTLED = auto()
    """It has the revision, but is not healthy or not finished."""
    REFUSING = auto()
    """It has the revision, and rejects it."""
    UNAFFECTED = auto()
    """The revision does not change its effective spec."""
    READY = auto()
    NOT_READY = auto()
    """It comes last in its wave, because it says little about the revision, which may still be what it needs."""
    CLOSED_WINDOW = auto()
    STOPPED = auto()
    LATE = auto()
    """It was created during the rollout. It follows at the end, or a stream of new clusters could stall a wave."""
    SKIPPED = auto()


type _Place = tuple[str, Group]
type _Rank = tuple[float, str, str]


class Census:
    """Sorts clusters for one revision and one `rollout` section."""

    def __init__(
        self, rollout: Rollout, revision: str, status: RolloutStatus, clusters: Iterable[ClusterSummary] = ()
    ) -> None:
        self.rollout = rollout
        self.revision = revision
        self._late_after = _late_after(revision, status)
        self._selectors = [
            (wave.name, to_builtins(wave.selector), to_builtins(wave.namespace_selector)) for wave in rollout.waves
        ]
        self._skipped = frozenset(rollout.skip)
        self._clusters: dict[str, ClusterSummary] = {}
        self._places: dict[str, tuple[_Place, _Rank]] = {}
        self._groups: dict[_Place, list[_Rank]] = defaultdict(list)
        for cluster in clusters:
            self.put(cluster)

    def applies_to(self, rollout: Rollout, revision: str, status: RolloutStatus) -> bool:
        """Whether the clusters are sorted for this state of the class."""
        return (self.rollout, self.revision, self._late_after) == (rollout, revision, _late_after(revision, status))

    def put(self, cluster: ClusterSummary) -> None:
        """Add or update a cluster."""
        self.discard(cluster.uid)
        self._clusters[cluster.uid] = cluster
        group = self._group(cluster)
        place = (self.wave_of(cluster), group)
        opens_at = (cluster.window.changes_at or math.inf) if group is Group.CLOSED_WINDOW else 0.0
        rank = (opens_at, cluster.name, cluster.uid)
        self._places[cluster.uid] = (place, rank)
        insort(self._groups[place], rank)

    def discard(self, uid: str) -> None:
        """Remove a cluster, if it is known."""
        if self._clusters.pop(uid, None) is not None:
            place, rank = self._places.pop(uid)
            del self._groups[place][bisect_left(self._groups[place], rank)]

    def get(self, uid: str) -> ClusterSummary | None:
        """Return a cluster, if it is known."""
        return self._clusters.get(uid)

    def is_skipped(self, uid: str) -> bool:
        """Whether the class exempts a cluster. One that is gone can only be named by its UID."""
        cluster = self._clusters.get(uid)
        names = () if cluster is None else (cluster.name, cluster.key.namespace)
        return not self._skipped.isdisjoint((uid, *names))

    def count(self, wave: str, *groups: Group) -> int:
        """Return the number of clusters in these groups of a wave."""
        return sum(len(self._groups[wave, group]) for group in groups)

    def members(self, wave: str, *groups: Group) -> Iterator[ClusterSummary]:
        """Yield the clusters of these groups in turn: by name, or by the time at which their window opens."""
        for group in groups:
            for _, _, uid in self._groups[wave, group]:
                yield self._clusters[uid]

    def wave_of(self, cluster: ClusterSummary) -> str:
        """Return the first wave that selects a cluster."""
        for name, selector, namespace_selector in self._selectors:
            if selects(selector, cluster.labels) and selects(namespace_selector, cluster.namespace_labels or {}):
                return name
        return LAST_WAVE

    def _group(self, cluster: ClusterSummary) -> Group:
        if self.is_skipped(cluster.uid):
            return Group.SKIPPED
        if cluster.revision == self.revision:
            if cluster.health is Health.REJECTED:
                return Group.REFUSING
            return Group.UPDATED if cluster.health in (Health.SETTLED, Health.STOPPED) else Group.UNSETTLED
        if not cluster.changes:
            return Group.UNAFFECTED
        if cluster.created > self._late_after:
            return Group.LATE
        if cluster.health is Health.STOPPED:
            return Group.STOPPED
        if cluster.window.is_closed and needs_window(cluster.changes):
            return Group.CLOSED_WINDOW
        can_try = BACKUPS not in cluster.changes or not cluster.backup_failure
        return Group.READY if is_healthy(cluster) and can_try else Group.NOT_READY


def is_healthy(cluster: ClusterSummary) -> bool:
    """Whether a cluster is healthy and at rest."""
    return cluster.health in (Health.SETTLED, Health.AWAITS_WINDOW)


def _late_after(revision: str, status: RolloutStatus) -> float:
    is_under_way = status.revision == revision != status.stable_revision
    return epoch(status.start_time) if is_under_way else math.inf
