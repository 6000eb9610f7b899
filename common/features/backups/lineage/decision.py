"""Decides where a cluster without data gets it. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from enum import Enum

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.coverage import Piece, assemble
from common.features.backups.formats.listing import (
    COMPLETE,
    PARTIAL,
    StoredSnapshot,
    newest_first,
)
from common.features.backups.lineage.graph import MAX_CLOCK_SKEW_SECONDS, Cluster, Descent, Lineage, latest_usable
from common.features.backups.lineage.model import Ancestry, Branch, Inventory
from common.features.backups.lineage.request import Request, Use, is_clone, judge_request
from common.text import epoch, timestamp


class Action(Enum):
    """What the cluster does."""

    START_EMPTY = "StartEmpty"
    RESTORE = "Restore"
    SEED = "Seed"
    """It restores the source that its request names."""
    FOLLOW = "Follow"
    WAIT = "Wait"


class Intent(Struct, frozen=True, kw_only=True):
    """What the spec asks for."""

    request: Request = Request()
    follows: str = ""
    """The destination that a standby follows."""
    promote: bool = False
    chosen: str = ""
    """An ID of the cluster whose backups the user has chosen, as `Source.choice` gives it."""
    is_running: bool = False
    """Whether the descendants of the chosen cluster are only copies, as when that cluster itself asks."""
    ignored_promotion: str = ""
    """The time of a promotion that the user overrules."""
    exclusive: frozenset[str] = frozenset()
    """The destinations that only one Kubernetes cluster at a time can read, so that no test gets their backups."""

    @classmethod
    def of_recovery(cls, request: Request) -> Intent:
        """Return the intent to recover the cluster's own history, with the choices in a request."""
        return cls(chosen=request.branch, ignored_promotion=request.ignored_promotion)


class Source(Struct, frozen=True, kw_only=True):
    """The backups of one cluster under one prefix."""

    destination: str
    newest: StoredSnapshot
    """The newest that is known to apply. Its `prefix` is that of all."""
    ids: Cluster
    until: str = ""
    """Later backups of an ancestor are not part of the data."""
    tested: str = ""
    """When a cluster that may be only a test of this one was last restored."""

    @property
    def choice(self) -> str:
        """The ID with which a user chooses it.

        An ID that stays in Git leads to its newest descendant. With a time, it passes over those that exist now.
        """
        id_ = self.newest.owner_uid or self.newest.cluster_id or "unknown"
        return f"{id_}@{self.tested}" if self.tested else id_

    def includes(self, backup: StoredSnapshot) -> bool:
        """Whether a backup in the same destination is one of these."""
        ids = {backup.owner_uid, backup.cluster_id} - {""}
        is_own = bool(ids & self.ids) if self.ids else not ids
        in_time = not self.until or epoch(backup.time) <= epoch(self.until)
        return is_own and in_time and backup.prefix == self.newest.prefix and not backup.safety


class Decision(Struct, frozen=True, kw_only=True):
    """The answer. If it is to wait, the sources are those that a user's explicit restore would take."""

    action: Action
    sources: tuple[Source, ...] = ()
    """The backups of the selected cluster and then of its ancestors, newest first."""
    ancestry: Ancestry | None = None
    """That of a cluster that is restored from the sources, or starts over. Its time is that of the decision."""
    left_out: tuple[Source, ...] = ()
    """The other clusters whose data the selected one does not have."""
    promotion: Branch | None = None
    """The promotion that has superseded the selected cluster."""
    unreadable: tuple[str, ...] = ()
    doubts_seed: bool = False
    """Whether it waits because the history in the sources may or may not have started from the request's source."""
    awaits_named: bool = False
    """Whether it waits because the cluster that its request names has no backups, or is a predecessor and exists."""


class NamedCluster(Struct, frozen=True, kw_only=True):
    """What is known of a predecessor, or of the source of a clone."""

    destinations: Mapping[str, Inventory | None] = {}
    uid: str = ""
    """That of its resource, if there is one."""
    exists: bool = False
    """Whether it can still take writes or store backups."""
    is_unreadable: bool = False
    """Whether the search of a destination has failed, as opposed to not having ended."""


def decide(
    intent: Intent,
    destinations: Mapping[str, Inventory | None],
    now: str = "",
    at_seed: Inventory | None = None,
    named: NamedCluster | None = None,
) -> Decision:
    """Return what a cluster without data does. A destination that was not read is None, and never counts as empty.

    `at_seed` is what the location in the request holds. Only a decision that doubts the seed needs it.
    """
    request = intent.request
    if not request.needs_search:
        return _as_requested(request, now)
    if unreadable := tuple(name for name, inventory in destinations.items() if inventory is None):
        return Decision(action=Action.WAIT, unreadable=unreadable)
    read = {name: inventory for name, inventory in destinations.items() if inventory is not None}
    lineage = Lineage(*read.values())
    use = judge_request(request, lineage, at_seed) if request.is_one_time else None
    if request.predecessor:
        own = _recover(intent, lineage, read, now) if use is Use.SPENT else None
        return _succeed(intent, read, own, named or NamedCluster(), now)
    if request.clone and use is Use.NEW:
        return decide_clone(request, named or NamedCluster(), now)
    if use is Use.NEW:
        return _as_requested(request, now)
    recovery = _recover(intent, lineage, read, now)
    return replace(recovery, action=Action.WAIT, doubts_seed=True) if use is Use.UNKNOWN else recovery


def _succeed(
    intent: Intent, read: Mapping[str, Inventory], own: Decision | None, predecessor: NamedCluster, now: str
) -> Decision:
    """Treat the backups under both names as one history. `own` is set if the cluster has been renamed before.

    The former name may have a new owner by then, which counts only if this history has gone on there.
    """
    if own is not None and predecessor.is_unreadable:
        return own
    if unread := tuple(name for name, inventory in predecessor.destinations.items() if inventory is None):
        return Decision(action=Action.WAIT, unreadable=unread)
    theirs = {name: found for name, found in predecessor.destinations.items() if found is not None}
    both = {**read, **theirs}
    lineage = Lineage(*both.values())
    if own is not None and not _was_reverted(lineage, own.sources[0], _writers_of(lineage, theirs), intent.chosen):
        return own
    former = Lineage(*theirs.values())
    newest = _newest(former, [tip for tip in branch_tips(former) if not former.is_abandoned(tip)])
    if predecessor.exists or newest is None:
        return Decision(action=Action.WAIT, awaits_named=True)
    if own is None and not any(
        lineage.are_related(lineage.cluster(*newest), one) for one in _writers_of(lineage, read)
    ):
        return _recover(intent, former, theirs, now)  # an earlier cluster with the new name has nothing to do with it
    return _recover(intent, lineage, both, now)


def _writers_of(lineage: Lineage, read: Mapping[str, Inventory]) -> set[Cluster]:
    return {lineage.cluster_of(backup.writer) for inventory in read.values() for backup in inventory.backups}


def _was_reverted(lineage: Lineage, own: Source, under_former_name: set[Cluster], chosen: str) -> bool:
    """Whether a cluster with the former name has taken the data back, or the predecessor has stored later backups."""
    cluster = lineage.cluster(*own.ids)
    writers = {one for one in under_former_name if lineage.usable(one)}
    if any(cluster in lineage.ancestors(one) and not is_clone(lineage.last_ancestry(one)) for one in writers):
        return True
    ancestors = ((one, descent) for one, descent in lineage.ancestors(cluster).items() if one in writers)
    return chosen not in cluster and not all(_replaces(lineage, cluster, *ancestor) for ancestor in ancestors)


def decide_clone(request: Request, source: NamedCluster, now: str) -> Decision:
    """Select the newest data of another cluster. One that exists gives only its own, and not an earlier namesake's."""
    if unread := tuple(name for name, inventory in source.destinations.items() if inventory is None):
        return Decision(action=Action.WAIT, unreadable=unread)
    read = {name: inventory for name, inventory in source.destinations.items() if inventory is not None}
    lineage = Lineage(*read.values())
    if not lineage.backups or (source.uid and lineage.usable(lineage.cluster(source.uid)) is None):
        return Decision(action=Action.WAIT, awaits_named=True)
    intent = Intent(chosen=source.uid, is_running=True) if source.uid else Intent.of_recovery(request)
    decision = _recover(intent, lineage, read, now)
    if decision.action is not Action.RESTORE or decision.ancestry is None:
        return decision
    # Its history is a new one, whatever the source has been through.
    ancestry = replace(decision.ancestry, request=request.digest, restores=(), remote_parent=False, may_be_test=False)
    return replace(decision, ancestry=ancestry, left_out=())


def _as_requested(request: Request, now: str) -> Decision:
    if request.seed is not None:
        return Decision(action=Action.SEED)
    return Decision(action=Action.START_EMPTY, ancestry=request.empty_start(now))


def _continued(ancestry: Ancestry, parent: Ancestry, request: Request) -> Ancestry:
    """Each recovery records the start of its history again, because the next destination will lack the first record."""
    if not request.digest:
        return ancestry
    is_inherited = parent.request and (request.has_started(parent) or not request.is_one_time)
    digest = parent.request if is_inherited else request.digest
    return replace(ancestry, request=digest, started_over=parent.started_over)


def _recover(intent: Intent, lineage: Lineage, read: Mapping[str, Inventory], now: str) -> Decision:
    """Select the cluster's own history. Among equally new backups, the earlier destination wins."""
    tips = [tip for tip in branch_tips(lineage) if not lineage.is_abandoned(tip)]
    intent = _without_outdated_choice(lineage, _with_plain_choice(lineage, intent, tips), tips)
    selected = _select(lineage, intent, tips, read)
    if selected is None:
        unusable = tuple(_newest_source(lineage, tip, read) for tip in tips)
        if intent.follows and not (unusable and intent.promote):
            return Decision(action=Action.FOLLOW, left_out=unusable)
        if lineage.backups:
            return Decision(action=Action.WAIT, left_out=unusable)
        return _without_backups(lineage, intent)

    head = _loaded_by_standby(lineage, selected, read[intent.follows]) if intent.follows else selected
    others = [tip for tip in tips if tip != head and _has_data(lineage, tip)]
    unconfirmed = [
        one for one in lineage.possible_originals(head, lineage.cluster(intent.chosen)) if _has_data(lineage, one)
    ]
    # That settles only this recovery: the original's Kubernetes cluster still has to ask.
    originals = [one for one in unconfirmed if not lineage.has_moved_here(head, one)]
    left_out = [_newest_source(lineage, other, read) for other in others]
    left_out += (
        replace(_newest_source(lineage, original, read), tested=_last_restore_from(lineage, original, tips))
        for original in originals
        if original not in others
    )
    sources = tuple(_line(lineage, head, read))
    promotion = lineage.superseding(head)
    if promotion is not None and promotion.ancestry.time == intent.ignored_promotion:
        promotion = None
    newest = next(backup for backup in lineage.backups_of(head) if not backup.safety)
    ancestry = lineage.ancestry_from(replace(sources[0].newest, time=newest.time), now)
    ancestry = _continued(ancestry, lineage.last_ancestry(head), intent.request)
    is_handed_over = any(source.ids == head and source.destination in intent.exclusive for source in sources)
    remote_parent = ancestry.remote_parent and not is_handed_over
    decision = Decision(
        action=Action.RESTORE,
        sources=sources,
        ancestry=replace(
            ancestry,
            remote_parent=remote_parent,
            confirmed=bool(lineage.possible_originals(head)) and not unconfirmed,
            may_be_test=remote_parent or bool(unconfirmed),
        ),
        left_out=tuple(left_out),
        promotion=promotion,
    )
    has_rival = head != selected or any(_overlaps(lineage, head, other) for other in others)
    diverged = (has_rival and intent.chosen not in head) or bool(originals)
    if any(source.destination == intent.follows and source.ids == head for source in sources):
        # Following changes nothing, but a promotion cannot be undone.
        in_doubt = intent.promote and diverged
        return replace(decision, action=Action.WAIT if in_doubt else Action.FOLLOW, promotion=None)
    return replace(decision, action=Action.WAIT) if diverged or promotion is not None else decision


def decide_latest(inventory: Inventory, own_id: str = "", now: str = "") -> Decision:
    """Return the decision for a restore, drill or listing that asks one destination for its latest backup.

    A cluster that has backups with data there gets its own. The caller asked explicitly, so it uses the sources even if
    the action is to wait, and reports what is left out.
    """
    lineage = Lineage(inventory)
    own = lineage.usable(lineage.cluster(own_id)) if own_id else None
    intent = Intent(chosen=own_id, is_running=True) if own is not None and not own.empty else Intent()
    return decide(intent, {"-": inventory}, now)


def pieces(sources: Sequence[Source], backups: Sequence[StoredSnapshot]) -> list[Piece[StoredSnapshot]]:
    """Return what a recovery takes from each backup. A partial one counts for the parts that it has in full."""
    usable = (b for b in backups if b.state == COMPLETE or (b.state == PARTIAL and b.coverage is not None))
    return assemble(newest_first(b for b in usable if any(source.includes(b) for source in sources)))


def _has_data(lineage: Lineage, cluster: Cluster) -> bool:
    return not all(backup.empty for backup in lineage.backups_of(cluster))


def _with_plain_choice(lineage: Lineage, intent: Intent, tips: Sequence[Cluster]) -> Intent:
    """The time in a choice counts only until the next recovery has stored a backup."""
    chosen, _, tested = intent.chosen.partition("@")
    is_current = bool(tested) and tested == _last_restore_from(lineage, lineage.cluster(chosen), tips)
    return replace(intent, chosen=chosen, is_running=intent.is_running or is_current)


def _without_outdated_choice(lineage: Lineage, intent: Intent, tips: Sequence[Cluster]) -> Intent:
    """A choice that stays beside a new source or an empty start must not bring back the history that they gave up."""
    request = intent.request
    if not intent.chosen or intent.is_running or not (request.seed or request.empty or request.clone):
        return intent
    chosen = lineage.cluster(intent.chosen)
    line = (chosen, *(tip for tip in tips if chosen in lineage.ancestors(tip)))
    last_stored = max((backup.taken for one in line for backup in lineage.backups_of(one)), default=0.0)
    starts = (epoch(branch.ancestry.time) for branch in lineage.branches if request.has_started(branch.ancestry))
    return replace(intent, chosen="") if last_stored < min(starts, default=0.0) else intent


def _last_restore_from(lineage: Lineage, cluster: Cluster, tips: Sequence[Cluster]) -> str:
    heirs = (tip for tip in tips if cluster in lineage.ancestors(tip))
    return timestamp(max(map(lineage.restored_at, heirs), default=0.0))


def _without_backups(lineage: Lineage, intent: Intent) -> Decision:
    """A lifecycle rule can delete the backups of a superseded cluster, whose standby still takes the writes."""
    promotion = next((branch for branch in lineage.branches if branch.ancestry.promoted), None)
    ignored = {intent.ignored_promotion, *(branch.ignored_promotion for branch in lineage.branches)}
    if promotion is None or promotion.ancestry.time in ignored:
        return Decision(action=Action.WAIT if intent.chosen else Action.START_EMPTY)  # a chosen branch has data
    return Decision(action=Action.WAIT, promotion=promotion)


def branch_tips(lineage: Lineage) -> list[Cluster]:
    """Return the clusters whose backups no descendant has replaced."""
    return _tips(lineage, lineage.backups)


def _tips(lineage: Lineage, backups: Sequence[StoredSnapshot]) -> list[Cluster]:
    """Return the clusters with backups that no descendant has replaced, the most recently active first."""
    writers = dict.fromkeys(backup.writer for backup in newest_first(backups) if not backup.safety)
    clusters = list(dict.fromkeys(map(lineage.cluster_of, writers)))
    replaced = {
        ancestor
        for cluster in clusters
        if lineage.usable(cluster) is not None
        for ancestor, descent in lineage.ancestors(cluster).items()
        if _replaces(lineage, cluster, ancestor, descent)
    }
    return [cluster for cluster in clusters if cluster not in replaced] or clusters[:1]


def _replaces(lineage: Lineage, cluster: Cluster, ancestor: Cluster, descent: Descent) -> bool:
    """Whether a cluster has a backup with an ancestor's data, and the ancestor has taken no writes since."""
    own = lineage.backups_of(cluster)
    theirs = lineage.backups_of(ancestor)
    if not theirs:
        return True
    if own[0].taken < theirs[0].taken and own[0].taken < descent.time:
        return False  # it was restored in place, and lost before its next backup
    if own[0].taken < descent.time and ancestor not in lineage.ancestors(
        cluster, own[0].taken + MAX_CLOCK_SKEW_SECONDS
    ):
        return False  # likewise, and its backups have unrelated data
    if not descent.time and all(backup.empty for backup in own):
        return False  # an owner marker also names a successor that gave up its restore
    # Without a promotion, an ancestor that still stores backups is the original, and this is a copy.
    was_promoted = lineage.last_promotion(cluster) > lineage.last_promotion(ancestor)
    is_idle = was_promoted and bool(descent.fork.revision) and theirs[0].revision == descent.fork.revision
    return is_idle or theirs[0].taken <= max(descent.time or own[-1].taken, epoch(descent.fork.until))


def _select(lineage: Lineage, intent: Intent, tips: Sequence[Cluster], read: Mapping[str, Inventory]) -> Cluster | None:
    """Return the cluster whose data is wanted, or None if no backup is usable."""
    chosen = lineage.cluster(intent.chosen)
    if chosen and lineage.usable(chosen) is not None:
        # The choice may stay in Git. After the next loss, it must not bring back the same old data.
        heirs = [tip for tip in tips if chosen in lineage.ancestors(tip)]
        return chosen if intent.is_running or chosen in tips else _newest(lineage, heirs) or chosen
    if not intent.follows:
        return _newest(lineage, tips)
    followed = _newest(lineage, _tips(lineage, read[intent.follows].backups))
    if followed is None:
        promoted = [tip for tip in tips if lineage.last_promotion(tip) and lineage.superseding(tip) is None]
        return _newest(lineage, promoted)
    heirs = [tip for tip in tips if followed in lineage.ancestors(tip)]
    if followed not in tips:
        return _newest(lineage, heirs) or followed
    return followed if lineage.superseding(followed) is None else _newest(lineage, [followed, *heirs])


def _loaded_by_standby(lineage: Lineage, selected: Cluster, followed: Inventory) -> Cluster:
    """The members of a standby load the newest continuous backup, even if another cluster there is wanted."""
    stream = next((backup for backup in newest_first(followed.backups) if backup.timeline), None)
    is_there = any(lineage.cluster_of(backup.writer) == selected for backup in followed.backups)
    return lineage.cluster_of(stream.writer) if stream is not None and is_there else selected


def _newest(lineage: Lineage, clusters: Sequence[Cluster]) -> Cluster | None:
    best = newest_first(filter(None, (lineage.usable(cluster) for cluster in clusters)))
    backup = min(best, key=lambda one: one.empty, default=None)
    return None if backup is None else lineage.cluster_of(backup.writer)


def _overlaps(lineage: Lineage, head: Cluster, other: Cluster) -> bool:
    """Whether another cluster still stored backups after this one had started."""
    theirs = lineage.usable(other)
    started = lineage.restored_at(head) or lineage.backups_of(head)[-1].taken
    return theirs is not None and (theirs.taken > started or head in lineage.ancestors(other))


def _line(lineage: Lineage, head: Cluster, read: Mapping[str, Inventory]) -> Iterator[Source]:
    yield from _sources(lineage, head, "", read)
    for ancestor, descent in lineage.ancestors(head).items():
        yield from _sources(lineage, ancestor, descent.fork.until, read)


def _sources(lineage: Lineage, cluster: Cluster, until: str, read: Mapping[str, Inventory]) -> list[Source]:
    sources = []
    for name, inventory in read.items():
        own = [backup for backup in inventory.backups if lineage.cluster_of(backup.writer) == cluster]
        applying = [backup for backup in own if not until or backup.taken <= epoch(until)]
        for prefix in dict.fromkeys(backup.prefix for backup in applying):
            if newest := latest_usable([backup for backup in applying if backup.prefix == prefix]):
                sources.append(Source(destination=name, newest=newest, ids=cluster, until=until))
    by_time = sorted(sources, key=lambda source: (not source.newest.empty, source.newest.taken), reverse=True)
    return sorted(by_time, key=lambda source: _revisions_ahead(source.newest, by_time[0].newest), reverse=True)


def _revisions_ahead(backup: StoredSnapshot, newest: StoredSnapshot) -> int:
    """Different nodes record the times, so the revision decides between backups of about the same time."""
    if backup.cluster_id != newest.cluster_id or newest.taken - backup.taken > MAX_CLOCK_SKEW_SECONDS:
        return 0
    return max(0, (backup.revision or 0) - (newest.revision or 0))


def _newest_source(lineage: Lineage, cluster: Cluster, read: Mapping[str, Inventory]) -> Source:
    backups = lineage.backups_of(cluster)
    newest = latest_usable(backups) or backups[0]
    name = next(name for name, inventory in read.items() if newest in inventory.backups)
    return Source(destination=name, newest=newest, ids=cluster)
