"""Decides which clusters take the current revision of their class. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from msgspec import Struct

from common.features.classes.rollout import MAX_TRACKED, RolloutStatus, State, Tracked, WaveStatus
from common.features.classes.waves import tracking
from common.features.classes.waves.census import Census, Group
from common.features.classes.waves.summary import BACKUPS, ClusterSummary, concerns_only_backups
from common.features.classes.waves.tracking import HALTING_STATES, Context, Exit
from common.text import timestamp

CANDIDATES = (Group.READY, Group.NOT_READY)
_PENDING = (*CANDIDATES, Group.CLOSED_WINDOW)
_HOLDING_SLOT = (State.UPDATING, State.WAITING, State.SUPERSEDED)


class Decision(Struct, frozen=True):
    """The next status of a rollout."""

    status: RolloutStatus
    requeue_after: float | None
    """Seconds until a soak or a deadline ends."""


def decide(census: Census, before: RolloutStatus, now: float) -> Decision:
    """Follow the admitted clusters, and admit the next ones unless one has failed."""
    is_new = before.revision != census.revision
    context = Context(
        rollout=census.rollout,
        revision=census.revision,
        is_stable=before.stable_revision == census.revision,
        is_halted=not is_new and is_halted(before.clusters),
        verified_fields=() if is_new else before.verified_fields,
        now=now,
    )
    tracked, verified_fields = _follow(census, before.clusters, context)
    context = context._replace(verified_fields=verified_fields, is_halted=is_halted(tracked))
    if is_new and not context.is_stable:
        tracked += _unexplained(census, tracked, context)
    wave = _current_wave(census, tracked, context)
    if wave and not context.is_halted:
        tracked = _readmit_superseded(census, tracked, context)
        tracked = _admit_next(census, wave, tracked, context)
    waves = tuple(_wave_statuses(census))
    status = RolloutStatus(
        revision=census.revision,
        start_time=timestamp(now) if is_new else before.start_time,
        stable_revision=before.stable_revision if wave else census.revision,
        wave=wave,
        progress=f"{sum(one.updated for one in waves)}/{sum(one.clusters for one in waves)}",
        verified_fields=verified_fields,
        waves=waves,
        clusters=tuple(tracked),
    )
    if not census.applies_to(census.rollout, census.revision, status):
        return Decision(status, 0.0)  # the clusters must be sorted again
    due = min(filter(None, (tracking.due(entry, context) for entry in tracked)), default=None)
    return Decision(status, None if due is None else max(due - now, 0.0))


def is_halted(tracked: Iterable[Tracked]) -> bool:
    """Whether a cluster has failed, and has not been healthy for its soak time since."""
    return any(entry.state in HALTING_STATES for entry in tracked)


def admitted_uids(status: RolloutStatus) -> set[str]:
    """Return the clusters that may take the revision of a rollout. A halt withdraws what has not been used."""
    has_halted = is_halted(status.clusters)
    current = (entry for entry in status.clusters if entry.revision == status.revision)
    return {entry.uid for entry in current if entry.state in HALTING_STATES or not has_halted}


def _follow(census: Census, entries: Iterable[Tracked], context: Context) -> tuple[list[Tracked], tuple[str, ...]]:
    """Return the clusters that are still tracked, and the verified fields."""
    tracked = []
    verified = set(context.verified_fields)
    for entry in entries:
        if census.is_skipped(entry.uid):
            continue
        cluster = census.get(entry.uid)
        result = tracking.follow(entry, cluster, context)
        if isinstance(result, Tracked):
            tracked.append(result)
        elif cluster is not None and result is not Exit.RELEASED:
            untried = {BACKUPS} if result is Exit.PASSED_WITHOUT_BACKUP else set()
            verified.update(map(cluster.qualified, set(entry.fields) - untried))
    return tracked, tuple(sorted(verified))


def _unexplained(census: Census, tracked: Sequence[Tracked], context: Context) -> list[Tracked]:
    """Track a cluster that has trouble with the revision already, as when a halted class was deleted and recreated."""
    waves = census.rollout.wave_names
    if len(tracked) >= MAX_TRACKED or not any(census.count(wave, *_PENDING) for wave in waves):
        return []
    troubled = (one for wave in waves for one in _untracked(census, wave, tracked, Group.REFUSING, Group.UNSETTLED))
    return [tracking.admit(cluster, census.wave_of(cluster), context) for cluster in islice(troubled, 1)]


def _current_wave(census: Census, tracked: Sequence[Tracked], context: Context) -> str:
    """Return the first wave that has not finished, or an empty string."""
    waves = census.rollout.wave_names
    for index, wave in enumerate(waves):
        if census.count(wave, *_PENDING) or any(entry.wave == wave for entry in tracked):
            return wave
        stopped = () if census.count(wave, Group.UPDATED) else census.members(wave, Group.STOPPED)
        is_untried = not all(concerns_only_backups(cluster.changes) for cluster in stopped)
        has_successors = any(census.count(later, *_PENDING) for later in waves[index + 1 :])
        if is_untried and not context.is_stable and (has_successors or not context.verified_fields):
            return wave
    return tracked[0].wave if tracked else ""  # the wave was removed from the class


def _readmit_superseded(census: Census, tracked: Sequence[Tracked], context: Context) -> list[Tracked]:
    """A revert reaches all that the abandoned revision has interrupted. A fix is tried on one of them first."""
    result = list(tracked)
    for index, entry in enumerate(tracked):
        cluster = census.get(entry.uid) if entry.state is State.SUPERSEDED else None
        if cluster is not None and (context.is_stable or not _awaits_trial(census, cluster, result, context)):
            result[index] = tracking.admit(cluster, census.wave_of(cluster), context)
    return result


def _admit_next(census: Census, wave: str, tracked: Sequence[Tracked], context: Context) -> list[Tracked]:
    result = list(tracked)
    for cluster in _untracked(census, wave, tracked, *CANDIDATES):
        is_full = sum(entry.state in _HOLDING_SLOT for entry in result) >= census.rollout.concurrency(wave)
        if is_full or len(result) >= MAX_TRACKED or _awaits_trial(census, cluster, result, context):
            break
        result.append(tracking.admit(cluster, wave, context))
    return result


def _awaits_trial(census: Census, cluster: ClusterSummary, tracked: Iterable[Tracked], context: Context) -> bool:
    """Only one cluster at a time gets a change that none has verified."""
    current = (entry for entry in tracked if entry.revision == context.revision)
    is_running = any(tracking.is_trial(census.get(entry.uid) or cluster, entry.fields, context) for entry in current)
    return is_running and tracking.is_trial(cluster, cluster.changes, context)


def _untracked(census: Census, wave: str, tracked: Iterable[Tracked], *groups: Group) -> Iterator[ClusterSummary]:
    uids = {entry.uid for entry in tracked}
    return (cluster for cluster in census.members(wave, *groups) if cluster.uid not in uids)


def _wave_statuses(census: Census) -> Iterator[WaveStatus]:
    for wave in census.rollout.wave_names:
        if clusters := census.count(wave, *Group):
            yield WaveStatus(name=wave, clusters=clusters, updated=census.count(wave, Group.UPDATED, Group.UNAFFECTED))
