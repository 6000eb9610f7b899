"""Gives each item of a destination its verdict. Pure.

An item is deleted only if all of this is shown: its cluster is gone, a successor has its data or the user has abandoned
it, nothing refers to it, and every recovery of a cluster that stays is the same without it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec import Struct

from common.features.backups.formats.listing import LATEST, StoredSnapshot, select_snapshot
from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.decision import Action, Intent, branch_tips
from common.features.backups.lineage.graph import Cluster, Lineage
from common.features.backups.lineage.model import Fork, Inventory
from common.features.backups.pruning.inheritance import last_copies
from common.features.backups.pruning.recoveries import PRUNED, Recovery
from common.features.backups.pruning.survey import Item, Survey, addresses, unused_bytes
from common.text import epoch, format_names, timestamp

_NO_OWNER = "Nothing shows which cluster wrote it"
_DECISIVE = "A recovery would decide otherwise without it"


class Usage(Struct, frozen=True, kw_only=True):
    """What the resources of all namespaces say about the destination."""

    living: Mapping[str, str] = {}
    """The name of every cluster, by its UID."""
    namesakes: Mapping[str, str] = {}
    """The name of every other cluster of the application, by `<namespace>/<name>`."""
    users: tuple[str, ...] = ()
    """What may read any backup in the destination, each as a sentence."""
    references: Mapping[str, str] = {}
    """By the key of a snapshot, what names it, as a sentence."""


class PruneRequest(Struct, frozen=True, kw_only=True):
    """The cluster that the user has named, and what the user has said about the others."""

    uid: str = ""
    """Empty if that cluster does not exist."""
    is_scheduled: bool = False
    """Whether its recovery searches the destination."""
    intent: Intent = Intent()
    other_destinations: Mapping[str, Inventory] = {}
    """The others that its recovery searches."""
    originals: tuple[StoredSnapshot, ...] = ()
    """If the destination is a second copy, the backups that its source has."""
    abandoned: tuple[str, ...] = ()
    """An ID of each cluster that runs nowhere, and that will not be recovered."""
    quiet_since: float
    """A cluster that has stored anything after this time may still run."""


class Verdict(Struct, frozen=True):
    """Whether an item is deleted, and why."""

    item: Item
    branch: str
    """The ID of its cluster, as `--abandon` takes it; empty if that is not known."""
    delete: bool
    reason: str


class PrunePlan(Struct, frozen=True, kw_only=True):
    """The verdicts for one destination."""

    verdicts: tuple[Verdict, ...]
    """In the order of deletion. A cluster comes after its ancestors, and its newest snapshot is last."""
    needed: tuple[StoredSnapshot, ...] = ()
    """The backups in the destination that the recoveries take."""
    shared_bytes: int = 0
    """The size of the shared files that are deleted too."""
    unknown_ids: tuple[str, ...] = ()
    """The abandoned IDs that no item has."""

    @property
    def deleted(self) -> list[Item]:
        """The items to delete."""
        return [verdict.item for verdict in self.verdicts if verdict.delete]


def plan_pruning(survey: Survey, usage: Usage, request: PruneRequest) -> PrunePlan:
    """Return what may be deleted, and why the rest stays."""
    history = _History(survey, request)
    obstacle = next(iter(usage.users), "") or _unprotected(history, usage, request)
    kept_clusters = {
        cluster: reason
        for cluster in history.items
        if (reason := _may_live(history, cluster, usage) or obstacle or _keeps_cluster(history, cluster, request))
    }
    recoveries = list(_recoveries(history, kept_clusters, request))
    taken = {backup for recovery in recoveries for backup in recovery.needs()}
    needed = tuple(backup for backup in survey.inventory.backups if backup in taken)
    originals = {(backup.owner_uid, backup.name, backup.timeline) for backup in request.originals}

    verdicts: list[Verdict] = []
    deleted: set[StoredSnapshot] = set()
    for cluster, items in history.items.items():
        if cluster in kept_clusters:
            reasons = {item: kept_clusters[cluster] if cluster else item.protection or _NO_OWNER for item in items}
        else:
            reasons = {item: _keeps_item(item, history.contents(item), taken, originals, usage) for item in items}
            reasons = _with_last_copies(reasons, history, cluster)
            reasons = _with_whole_timelines(reasons)
            after = deleted.union(*(history.contents(item) for item in items if not reasons[item]))
            if all(recovery.survives(after, abandoning=bool(history.abandoned)) for recovery in recoveries):
                deleted = after
            else:
                reasons = {item: reason or _DECISIVE for item, reason in reasons.items()}
        cause = "You have abandoned it" if cluster in history.abandoned else "A later cluster has replaced it"
        branch = history.branch_id(cluster)
        verdicts += (Verdict(item, branch, not reason, reason or cause) for item, reason in reasons.items())

    keys = {verdict.item.key for verdict in verdicts if verdict.delete}
    return PrunePlan(
        verdicts=tuple(verdicts),
        needed=needed,
        shared_bytes=0 if obstacle else unused_bytes(survey.shared, keys),
        unknown_ids=tuple(id_ for id_ in request.abandoned if not any(id_ in cluster for cluster in history.items)),
    )


class _History:
    """The clusters that have items in the destination."""

    def __init__(self, survey: Survey, request: PruneRequest) -> None:
        self.survey = survey
        self.alone = {PRUNED: survey.inventory}
        self.together = {**self.alone, **request.other_destinations}
        links = Inventory(branches=tuple(record for record in survey.records if not record.ancestry.promoted))
        self.lineage = Lineage(*self.together.values(), links, owners=(item.owner for item in survey.items))
        found: dict[Cluster, list[Item]] = defaultdict(list)
        for item in sorted(survey.items, key=lambda item: (item.kind != "timeline", item.key.rpartition("/")[2])):
            found[self.cluster_of(item.owner)].append(item)
        self.items = {cluster: found[cluster] for cluster in sorted(found, key=self._generation)}
        self.abandoned = {cluster for cluster in found if not cluster.isdisjoint(request.abandoned)}
        tips = (tip for scope in (self.alone, self.together) for tip in branch_tips(Lineage(*scope.values())))
        self.tips = {self.lineage.cluster(*tip) for tip in tips}
        self._contents: dict[tuple[str, str], list[StoredSnapshot]] = defaultdict(list)
        for backup in survey.inventory.backups:
            for address in addresses(backup):
                self._contents[address].append(backup)

    def _generation(self, cluster: Cluster) -> tuple[int, float]:
        return len(self.lineage.ancestors(cluster)), self.lineage.restored_at(cluster)

    def cluster_of(self, owner: Owner) -> Cluster:
        return self.lineage.cluster_of(owner)

    def contents(self, item: Item) -> list[StoredSnapshot]:
        return self._contents[item.address]

    def branch_id(self, cluster: Cluster) -> str:
        uids = (item.owner.uid for item in reversed(self.items[cluster]) if item.owner.uid)
        return next(uids, min(cluster, default=""))

    def latest(self, cluster: Cluster, destinations: Mapping[str, Inventory]) -> StoredSnapshot | None:
        backups = (backup for inventory in destinations.values() for backup in inventory.backups)
        return select_snapshot((backup for backup in backups if self.cluster_of(backup.writer) == cluster), LATEST)

    def forks(self, cluster: Cluster) -> list[Fork]:
        """Return how much of a cluster's data each successor in the destination has received."""
        descents = (
            self.lineage.ancestors(other).get(cluster) for other in self.items if self.latest(other, self.alone)
        )
        return [descent.fork for descent in descents if descent is not None]

    def ran_only_here(self, cluster: Cluster) -> bool:
        sites = {record.site for record in self.survey.records if record.site and record.owner.uid in cluster}
        return sites == {self.survey.site}


def _unprotected(history: _History, usage: Usage, request: PruneRequest) -> str:
    """A cluster without a backup of its own is in no lineage yet, so it may need any of the others."""
    if not request.uid:
        return ""
    destinations = history.alone if request.is_scheduled else history.together
    if history.latest(history.lineage.cluster(request.uid), destinations) is not None:
        return ""
    where = " here" if request.is_scheduled else ""
    return f"{usage.living.get(request.uid, 'The cluster')} has no complete backup{where} yet, and may need it"


def _may_live(history: _History, cluster: Cluster, usage: Usage) -> str:
    if not cluster:
        return _NO_OWNER
    if name := next((usage.living[uid] for uid in sorted(cluster) if uid in usage.living), ""):
        return f"It belongs to {name}, which exists"
    owners = (str(item.owner) for item in history.items[cluster])
    if name := next((usage.namesakes[owner] for owner in owners if owner in usage.namesakes), ""):
        return f"{name} has its cluster's name, and may need it. Prune the backups of that cluster instead"
    return ""


def _keeps_cluster(history: _History, cluster: Cluster, request: PruneRequest) -> str:
    """Return why a cluster that does not exist in this Kubernetes cluster keeps all of its backups."""
    times = (
        *(item.written for item in history.items[cluster]),
        *(backup.taken for backup in history.lineage.backups_of(cluster)),
    )
    if (last_write := max(times)) > request.quiet_since:
        return f"Its cluster stored a backup at {timestamp(last_write)}, within --min-age, and may still be in use"
    if cluster in history.abandoned:
        return ""
    remedy = f"add --abandon {history.branch_id(cluster)}"
    if not history.ran_only_here(cluster):
        return f"Its cluster may run in another Kubernetes cluster. If it is gone for good, {remedy}"
    forks = history.forks(cluster)
    if cluster in history.tips or not forks:
        return f"No later cluster has its data. If nobody will recover it, {remedy}"
    latest = history.latest(cluster, history.alone)
    if latest is not None and not any(_includes(fork, latest) for fork in forks):
        return f"Its successor was restored from an older backup. If nobody needs the later data, {remedy}"
    return ""


def _includes(fork: Fork, backup: StoredSnapshot) -> bool:
    """Many revisions have the same time."""
    is_ahead = 0 < fork.revision < (backup.revision or 0)
    return not is_ahead and (backup.taken <= epoch(fork.until) or 0 < fork.revision == backup.revision)


def _recoveries(history: _History, staying: Iterable[Cluster], request: PruneRequest) -> Iterator[Recovery]:
    """Yield the recovery from the manifest, and that of each cluster that stays. The other destinations may be lost."""
    scopes = [history.alone, history.together] if request.other_destinations else [history.alone]
    heads = {*staying, history.lineage.cluster(request.uid)} - {frozenset()}
    for destinations in scopes:
        default = Recovery(request.intent, destinations)
        decision = default.decision
        head = history.cluster_of(decision.sources[0].newest.writer) if decision.sources else None
        is_searched = request.is_scheduled or destinations is history.together
        is_awaited = bool(request.uid) and is_searched and decision.action is not Action.WAIT
        if head is not None and (head not in history.abandoned or is_awaited):
            yield default
        for cluster in heads:
            own = (b for inventory in destinations.values() for b in inventory.backups if b.owner_uid in cluster)
            if (backup := next(own, None)) is not None:
                yield Recovery(Intent(chosen=backup.owner_uid, is_running=True), destinations)


def _keeps_item(
    item: Item,
    backups: Sequence[StoredSnapshot],
    taken: set[StoredSnapshot],
    originals: set[tuple[str, str, str]],
    usage: Usage,
) -> str:
    if not taken.isdisjoint(backups):
        return "A recovery needs it, because no later backup has all of its data"
    if reference := next((usage.references[b.key] for b in backups if b.key in usage.references), ""):
        return reference
    if any((backup.owner_uid, backup.name, backup.timeline) in originals for backup in backups):
        return "The next run would copy it again. Prune the original first"
    return item.protection


def _with_last_copies(reasons: Mapping[Item, str], history: _History, cluster: Cluster) -> dict[Item, str]:
    """Keep what a partial recovery has skipped, until the user abandons it."""
    extended = dict(reasons)
    if cluster in history.abandoned:
        return extended
    found = last_copies(history.lineage, cluster, history.survey.inventory.backups)
    remedy = f"If nobody needs that data, add --abandon {history.branch_id(cluster)}"
    for item in (item for item, reason in reasons.items() if not reason):
        if parts := [str(part) for backup in history.contents(item) for part in found.get(backup, ())]:
            extended[item] = f"No later cluster is known to have received {format_names(parts)}. {remedy}"
    return extended


def _with_whole_timelines(reasons: Mapping[Item, str]) -> dict[Item, str]:
    """A timeline is of no use without its snapshots, and a restore that has chosen one of them may replay it."""
    extended = dict(reasons)
    snapshots = {item.key: item for item in reasons if item.kind == "snapshot"}
    for timeline in (item for item in reasons if item.kind == "timeline"):
        group = [timeline, *(snapshots[key] for key in timeline.bases if key in snapshots)]
        if kept := next((item for item in group if reasons[item]), None):
            reason = f"It belongs to one continuous backup with {kept.key.rpartition('/')[2]}, which stays"
            extended |= {item: extended[item] or reason for item in group}
    return extended
