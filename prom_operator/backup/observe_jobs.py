"""Observe which replicas the snapshot Jobs and CronJobs read."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Key, ObjectMeta, World
from common.sdk.backups import SCHEDULE_LABEL, jobs_with_pods, read_result
from common.sdk.kube import CRON_JOB
from common.sdk.resources import epoch
from common.sdk.workload import APPLICATION_LABEL
from prom_operator.api import v1_snapshot
from prom_operator.backup.observation import (
    FALLBACK,
    FOLLOW_UP,
    ROLE_LABEL,
    SERVER_UID_LABEL,
    SOURCE_LABEL,
    JobSource,
)
from prom_operator.backup.referral import Referral
from prom_operator.server.names import SNAPSHOT_APPLICATION


def observe_job_sources(key: Key, world: World) -> dict[str, JobSource]:
    """Return the source of each Job of a PrometheusSnapshot, by the Job's name."""
    return {
        job.metadata.name: replace(_source(job.metadata), fuller=read_result(pods, Referral).fuller)
        for job, pods in jobs_with_pods(key, world, SNAPSHOT_APPLICATION)
    }


def observe_cron_job_sources(key: Key, world: World) -> dict[str, JobSource]:
    """Return the same for its CronJobs."""
    own = (cron_job.metadata for cron_job in world.owned(key, CRON_JOB))
    return {meta.name: _source(meta) for meta in own if meta.labels.get(APPLICATION_LABEL) == SNAPSHOT_APPLICATION}


def newest_referrals(server: Key, world: World) -> dict[int, JobSource]:
    """Return each shard's newest Job that has referred to another replica, among all snapshots of a server."""
    jobs = (job for key in _snapshot_keys(server, world) for job in observe_job_sources(key, world).values())
    return {job.shard: job for job in sorted(jobs, key=lambda job: job.created) if job.fuller is not None}


def scheduled_sources(server: Key, world: World) -> Iterator[JobSource]:
    """Yield the replicas that the schedules of a server read, without their fallbacks.

    With a backup PVC there are none, so that the snapshots return to the first replica. It may be bound to that node.
    """
    if any(one.spec.destination.volume for one in world.runs(v1_snapshot.KIND, server.namespace, server.name)):
        return
    for key in _snapshot_keys(server, world):
        yield from (source for source in observe_cron_job_sources(key, world).values() if not source.fallback)


def _snapshot_keys(server: Key, world: World) -> Iterator[Key]:
    for snapshot in world.runs(v1_snapshot.KIND, server.namespace, server.name):
        yield Key(v1_snapshot.KIND.key, server.namespace, snapshot.metadata.name)


def _source(meta: ObjectMeta) -> JobSource:
    """Without the label, a Job reads the first replica."""
    label = meta.labels.get(SOURCE_LABEL) or meta.labels.get(SCHEDULE_LABEL, "")
    shard, _, replica = label.removeprefix("shard-").partition("-replica-")
    return JobSource(
        shard=int(shard) if shard.isdecimal() else -1,
        replica=int(replica) if replica.isdecimal() else 0,
        created=epoch(meta.creation_timestamp),
        server_uid=meta.labels.get(SERVER_UID_LABEL, ""),
        fallback=meta.labels.get(ROLE_LABEL) == FALLBACK,
        follow_up=meta.labels.get(ROLE_LABEL) == FOLLOW_UP,
    )
