"""Stops the Jobs of a deleted Prometheus from reading the new volumes of its namesake. Pure.

They find the pod and the PVC by name. They would store the new data as the old server's, and take its prefix back.
"""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Delete, Step
from common.sdk.resources import epoch
from prom_operator.backup.observation import DiscardJob, JobSource, SnapshotObservation


def discard_predecessors_jobs(observed: SnapshotObservation) -> Iterator[Step]:
    """Delete its unfinished Jobs."""
    for run in observed.all_runs:
        if run.running and _reads_successor(observed, observed.jobs[run.name]):
            yield Step(DiscardJob(run.name, run.uid), f"Job {run.name} is that of a deleted Prometheus")


def delete_predecessors_cron_jobs(observed: SnapshotObservation) -> Iterator[Step]:
    """Delete its CronJobs, for when a blocked schedule cannot rewrite them."""
    for cron_job in observed.snapshots.schedules:
        if _reads_successor(observed, observed.cron_jobs[cron_job.name]):
            delete = Delete("batch/v1", "CronJob", observed.key.namespace, cron_job.name, cron_job.uid)
            yield Step(delete, f"CronJob {cron_job.name} is that of a deleted Prometheus")


def _reads_successor(observed: SnapshotObservation, job: JobSource) -> bool:
    """A PVC that was retained still has the old server's data."""
    if not observed.sources:
        return False
    server = observed.sources[0].meta
    created = epoch(server.creation_timestamp)
    is_own = job.server_uid == server.uid if job.server_uid else job.created >= created
    replicas = (one for source in observed.sources for one in (source, *source.others) if not one.volume_terminating)
    retained = any(one.volume_created is not None and one.volume_created < created for one in replicas)
    return not (is_own or retained)
