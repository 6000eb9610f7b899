"""Follows one cluster from its admission until it has passed its soak or failed. Pure."""

from __future__ import annotations

from collections.abc import Collection
from enum import Enum, auto
from typing import NamedTuple

from msgspec.structs import replace

from common.features.classes.rollout import HALTED, Rollout, State, Tracked
from common.features.classes.waves.census import is_healthy
from common.features.classes.waves.summary import (
    BACKUPS,
    ClusterSummary,
    Health,
    Trial,
    concerns_only_backups,
    needs_window,
)
from common.text import epoch, timestamp

DEADLINE_EXCEEDED = "ProgressDeadlineExceeded"
AWAITING_BACKUP = "AwaitingBackup"
HALTING_STATES = (State.FAILED, State.RECOVERING)
_WAITS = (Health.AWAITS_WINDOW, Health.REHEARSING, Health.STOPPED)
_FAILURES = (Health.STALLED, Health.REJECTED)


class Exit(Enum):
    """Why a cluster is no longer tracked."""

    PASSED = auto()
    PASSED_WITHOUT_BACKUP = auto()
    """It says nothing about a change of the backups, because it takes none."""
    RELEASED = auto()
    """It says nothing about the revision, good or bad."""


class Context(NamedTuple):
    """The rollout, as far as one cluster depends on it."""

    rollout: Rollout
    revision: str
    is_stable: bool
    """Whether the revision has passed all waves before, as after a revert."""
    is_halted: bool
    verified_fields: Collection[str]
    now: float


def admit(cluster: ClusterSummary, wave: str, context: Context) -> Tracked:
    """Return the entry that lets a cluster take the revision."""
    return Tracked(
        uid=cluster.uid,
        wave=wave,
        revision=context.revision,
        state=State.UPDATING,
        start_time=timestamp(context.now),
        since=timestamp(context.now),
        updated_pods=cluster.updated_pods,
        fields=tuple(sorted(cluster.changes)),
        overrides=cluster.overrides(cluster.changes),
        was_unhealthy=not is_healthy(cluster) or (BACKUPS in cluster.changes and bool(cluster.backup_failure)),
    )


def is_trial(cluster: ClusterSummary, fields: Collection[str], context: Context) -> bool:
    """Whether no cluster of this kind has shown yet that the change of these fields works."""
    verified = context.verified_fields
    return not verified or any(cluster.qualified(field) not in verified for field in fields)


def follow(entry: Tracked, cluster: ClusterSummary | None, context: Context) -> Tracked | Exit:
    """Return the next state of a cluster, which is None if it was deleted or has left the class."""
    if entry.revision != context.revision or entry.state is State.SUPERSEDED:
        return _supersede(entry, cluster, context)
    if entry.state in HALTING_STATES:
        return _recover(entry, cluster, context)
    if cluster is None or _is_overridden(entry, cluster):
        return Exit.RELEASED
    return _soak(entry, cluster, context) if entry.state is State.SOAKING else _update(entry, cluster, context)


def due(entry: Tracked, context: Context) -> float | None:
    """Return when time alone next changes the state of a cluster."""
    if entry.state is State.UPDATING:
        return epoch(entry.since) + context.rollout.deadline_seconds
    if entry.state not in (State.SOAKING, State.RECOVERING):
        return None
    end = soak_end(entry, context.rollout)
    if context.now < end:
        return end
    return end + context.rollout.deadline_seconds if entry.state is State.SOAKING else None


def soak_end(entry: Tracked, rollout: Rollout) -> float:
    """Return when a cluster that is soaking or recovering has been healthy for long enough."""
    return epoch(entry.since) + rollout.soak_seconds(entry.wave)


def _update(entry: Tracked, cluster: ClusterSummary, context: Context) -> Tracked | Exit:
    has_revision = cluster.revision == entry.revision
    if not has_revision and context.is_halted:
        return _enter(entry, State.WAITING, context, HALTED)
    if cluster.health is Health.STOPPED:
        if entry.fields and concerns_only_backups(entry.fields):
            return Exit.RELEASED
        return _enter(entry, State.WAITING, context, cluster.reason)
    if has_revision:
        if problem := _problem(entry, cluster):
            return _fail(entry, cluster, context, problem)
        if _runs_revision(entry, cluster):
            if not _awaits_backup(entry, cluster, context):
                return _soak(_enter(entry, State.SOAKING, context), cluster, context)
            if not cluster.backup_failure:  # a large snapshot takes hours, and one that cannot start is a failure
                return _enter(entry, State.WAITING, context, AWAITING_BACKUP)
        elif cluster.health in _WAITS:
            return _enter(entry, State.WAITING, context, cluster.reason)
    if entry.state is State.WAITING or cluster.updated_pods != entry.updated_pods:
        restarted = replace(entry, since=timestamp(context.now), updated_pods=cluster.updated_pods)
        return _enter(restarted, State.UPDATING, context)
    if context.now >= epoch(entry.since) + context.rollout.deadline_seconds:
        earlier_failure = cluster.backup_failure if _runs_revision(entry, cluster) else ""
        return _fail(entry, cluster, context, earlier_failure or DEADLINE_EXCEEDED)
    return entry


def _soak(entry: Tracked, cluster: ClusterSummary, context: Context) -> Tracked | Exit:
    if cluster.health is Health.STOPPED:
        return Exit.RELEASED
    if problem := cluster.reason if cluster.health is Health.UNHEALTHY else _problem(entry, cluster):
        return _fail(replace(entry, was_unhealthy=False), cluster, context, problem)
    end = soak_end(entry, context.rollout)
    if context.now >= end and is_healthy(cluster):
        return _passed(cluster)
    if context.now >= end + context.rollout.deadline_seconds:
        return _fail(entry, cluster, context, DEADLINE_EXCEEDED)
    return entry


def _recover(entry: Tracked, cluster: ClusterSummary | None, context: Context) -> Tracked | Exit:
    """A team that deletes its failed cluster or pins its way out has not shown that the revision works."""
    if cluster is None or _is_overridden(entry, cluster) or not _has_succeeded(entry, cluster):
        return _enter(entry, State.FAILED, context, entry.reason)
    if _awaits_backup(entry, cluster, context):
        return _enter(entry, State.FAILED, context, entry.reason)
    recovering = _enter(entry, State.RECOVERING, context, entry.reason)
    return _passed(cluster) if context.now >= soak_end(recovering, context.rollout) else recovering


def _supersede(entry: Tracked, cluster: ClusterSummary | None, context: Context) -> Tracked | Exit:
    """A cluster that is still busy with an abandoned revision keeps its slot, and gets the new one first."""
    if cluster is None or cluster.revision != entry.revision:
        return Exit.RELEASED
    if entry.revision == context.revision:
        return _enter(entry, State.UPDATING, context)  # the class has returned to that revision
    is_finished = entry.state is State.SOAKING or (
        _has_succeeded(entry, cluster) and not _awaits_backup(entry, cluster, context)
    )
    if is_finished or not cluster.changes:
        return Exit.RELEASED
    return _enter(entry, State.SUPERSEDED, context)


def _fail(entry: Tracked, cluster: ClusterSummary, context: Context, reason: str) -> Tracked | Exit:
    if cluster.revision != entry.revision:
        return _enter(entry, State.FAILED, context, reason)  # it would only be admitted again
    if context.is_stable and cluster.health is Health.REJECTED:
        return Exit.RELEASED  # such as a downgrade, which must not keep the revert from the other clusters
    if entry.was_unhealthy and not is_trial(cluster, entry.fields, context):
        return Exit.RELEASED
    return _enter(entry, State.FAILED, context, reason)


def _runs_revision(entry: Tracked, cluster: ClusterSummary) -> bool:
    """What waits for the window is other work if the revision needs none."""
    is_done = cluster.health is Health.SETTLED or (is_healthy(cluster) and not needs_window(entry.fields))
    return is_done and cluster.revision == entry.revision


def _awaits_backup(entry: Tracked, cluster: ClusterSummary, context: Context) -> bool:
    """Only the first cluster waits for its second copy, or each would add a period of that schedule to the rollout."""
    if BACKUPS not in entry.fields:
        return False
    is_first = cluster.qualified(BACKUPS) not in context.verified_fields and not context.is_stable
    return cluster.trial is Trial.AWAITS_SNAPSHOT or (cluster.trial is Trial.AWAITS_COPY and is_first)


def _passed(cluster: ClusterSummary) -> Exit:
    return Exit.PASSED if cluster.trial is Trial.SUCCEEDED else Exit.PASSED_WITHOUT_BACKUP


def _has_succeeded(entry: Tracked, cluster: ClusterSummary) -> bool:
    return _runs_revision(entry, cluster) and not _problem(entry, cluster)


def _is_overridden(entry: Tracked, cluster: ClusterSummary) -> bool:
    return cluster.overrides(entry.fields) != entry.overrides


def _problem(entry: Tracked, cluster: ClusterSummary) -> str:
    """Return the reason of a failure that is no normal part of an update, or an empty string."""
    if cluster.health in _FAILURES:
        return cluster.reason
    new = (reason for reason, since in cluster.warnings.items() if since >= epoch(entry.start_time))
    # A granted Secret is written just after the record. If that fails, BackupAccessGranted says why.
    return next((reason for reason in new if reason != "SecretMissing" or BACKUPS not in entry.fields), "")


def _enter(entry: Tracked, state: State, context: Context, reason: str = "") -> Tracked:
    since = entry.since if state is entry.state else timestamp(context.now)
    return replace(entry, state=state, reason=reason, since=since)
