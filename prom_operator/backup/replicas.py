"""Chooses the replica that a shard's snapshot reads, and tells which of its Jobs count. Pure.

A Job can mount only one ReadWriteOnce volume, so the operator picks the likeliest replica, and the Job checks that
choice against the others. For the times when the operator is down, each other replica has a fallback CronJob.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping, Sequence

from msgspec.structs import replace

from common.sdk import Step
from common.sdk.backups import cron_job_name, job_name
from prom_operator.api.v1_snapshot import shard_name
from prom_operator.backup.observation import (
    DiscardJob,
    JobSource,
    SnapshotObservation,
    SnapshotRun,
    SnapshotSource,
)

SAME_AGE_SECONDS = 3.0
"""PVCs that were created together differ by no more than this."""
SAME_RUN_SECONDS = 10.0
"""The Jobs that a shard's CronJobs create for one scheduled time start within this."""
SKIPPED_JOB_SECONDS = 60.0
"""How long a fallback Job that had nothing to do is kept. Its pod keeps the replica's PVC from being deleted."""
FOLLOW_UP_SECONDS = 3600.0
"""As long as a CronJob makes up for a missed run."""


def choose_source(
    replicas: Sequence[SnapshotSource], referral: JobSource | None, current: Collection[int]
) -> SnapshotSource:
    """Return the running replica that a Job has referred to, or else the one with the oldest volume.

    Among equals, one that schedules `current`ly read is kept: the blocks of another would all be uploaded again.
    """
    running = [source for source in replicas if not source.down] or replicas
    oldest = min(map(_volume_created, running))

    def rank(source: SnapshotSource) -> tuple[bool, bool, bool]:
        number = source.replica.number
        created = _volume_created(source)
        referred = referral is not None and referral.fuller == number and created <= referral.created
        return referred, created <= oldest + SAME_AGE_SECONDS, number in current

    chosen = max(running, key=rank)
    return replace(chosen, others=tuple(source for source in replicas if source is not chosen))


def _volume_created(source: SnapshotSource) -> float:
    return math.inf if source.volume_created is None else source.volume_created


def fallbacks(observed: SnapshotObservation, source: SnapshotSource) -> dict[str, SnapshotSource]:
    """Return the other replicas by the name of their CronJob. One that has never had a node has no data.

    The first replica takes the name of the chosen one, so that a new choice deletes no CronJob with its Jobs.
    While a Job of a replica that is down blocks the main CronJob, the chosen replica keeps its fallback.
    """
    destination = observed.spec.destination
    if destination.volume is not None and observed.snapshots.volumes.get(destination.name) != "shared":
        return {}  # their Jobs would compete for the backup PVC from different nodes
    existing = {cron_job.name for cron_job in observed.snapshots.schedules}
    found = {}
    for other in source.others:
        slot = other.replica.number or source.replica.number
        name = cron_job_name(observed.key.name, f"{shard_name(source.replica.shard)}-fallback-{slot}")
        if other.has_node or name in existing:
            found[name] = source if other.down and not source.down and _blocks_main_cron_job(observed, other) else other
    return found


def _blocks_main_cron_job(observed: SnapshotObservation, source: SnapshotSource) -> bool:
    replica = source.replica
    jobs = (observed.jobs[run.name] for run in observed.all_runs if run.running and run.schedule)
    main = (job for job in jobs if not (job.fallback or job.follow_up))
    return any((job.shard, job.replica) == (replica.shard, replica.number) for job in main)


def counted_runs(runs: Sequence[SnapshotRun], jobs: Mapping[str, JobSource]) -> tuple[SnapshotRun, ...]:
    """Omit the Jobs that left the snapshot to another replica, and the failures that another replica made up for."""
    attempts = [run for run in runs if not _was_skipped(run, jobs[run.name])]

    def stands_in(other: SnapshotRun, run: SnapshotRun) -> bool:
        own = jobs[run.name]
        theirs = jobs[other.name]
        if other.name == follow_up_name(run.name):
            return True
        same_run = own.shard == theirs.shard and other.started >= run.started - SAME_RUN_SECONDS
        if not same_run or own.replica == theirs.replica:
            return False
        return other.succeeded or own.fuller == theirs.replica

    def is_settled(run: SnapshotRun) -> bool:
        failing = bool(run.complaint) if run.running else not run.succeeded
        return failing and any(stands_in(other, run) for other in attempts if jobs[other.name].fuller is None)

    return tuple(run for run in attempts if not is_settled(run))


def _was_skipped(run: SnapshotRun, job: JobSource) -> bool:
    return job.fallback and run.succeeded and run.taken is None


def follow_up_name(job: str) -> str:
    """Return the name of the Job that takes the snapshot for one that has referred to another replica."""
    return job_name(job, "fuller")


def due_follow_up(observed: SnapshotObservation, source: SnapshotSource) -> str:
    """Return the name of the Job to create if a schedule's last run, such as a manual one, ended with a referral."""
    last = next((run for run in observed.snapshots.runs if run.schedule == shard_name(source.replica.shard)), None)
    if last is None or last.running or observed.jobs[last.name].fuller is None:
        return ""
    return follow_up_name(last.name) if observed.now < last.ended + FOLLOW_UP_SECONDS else ""


def delete_spent_jobs(observed: SnapshotObservation) -> Iterator[Step]:
    """Delete the Jobs that have nothing to report, and those that would block their CronJob until their deadline."""
    down = {
        (other.replica.shard, other.replica.number)
        for source in observed.sources
        for other in source.others
        if other.down and not source.down
    }
    follow_ups = set(map(follow_up_name, observed.jobs))
    for run in observed.all_runs:
        job = observed.jobs[run.name]
        delete = DiscardJob(run.name, run.uid)
        if run.running:
            if run.complaint and (job.shard, job.replica) in down:
                yield Step(delete, f"Job {run.name} cannot start, because its replica is down", quiet=job.fallback)
        elif _was_skipped(run, job) and observed.now > run.ended + SKIPPED_JOB_SECONDS:
            yield Step(delete, "Another replica has taken the snapshot", quiet=True)
        elif job.follow_up and run.name not in follow_ups and run != observed.snapshots.last_finished_run(run.schedule):
            yield Step(delete, "The Job that it followed up has expired", quiet=True)
