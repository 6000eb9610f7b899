"""Observe the restore drills of a PrometheusSnapshot."""

from __future__ import annotations

from collections import defaultdict

from common.sdk import CustomResource, Key, World
from common.sdk.backups import (
    SCHEDULE_LABEL,
    ObservedDrill,
    ObservedDrills,
    end_time,
    jobs_with_pods,
    observe_cron_jobs,
    observe_job,
)
from common.sdk.resources import epoch
from prom_operator.api.v1_snapshot import shard_name
from prom_operator.backup.job_results import DrillResult
from prom_operator.server.names import RESTORE_APPLICATION


def observe_drills(key: Key, resource: CustomResource, world: World) -> dict[int, ObservedDrills]:
    """Return the drills by shard."""
    cron_jobs = observe_cron_jobs(key, world, RESTORE_APPLICATION)
    ended = _finished_drills(key, world)
    reported = {
        shard_name(last.get("shard", 0)): {field: value for field, value in last.items() if field != "shard"}
        for last in resource.status.get("shardDrills") or ()
    }
    return {
        int(number): ObservedDrills(
            cron_jobs=tuple(cron_job for cron_job in cron_jobs if cron_job.schedule == name),
            ended=tuple(ended.get(name, ())),
            reported=reported.get(name),
        )
        for name in sorted({*ended, *reported, *(cron_job.schedule for cron_job in cron_jobs)})
        if (number := name.removeprefix("shard-")).isdecimal()
    }


def _finished_drills(key: Key, world: World) -> dict[str, list[ObservedDrill]]:
    found = defaultdict(list)
    for job, pods in jobs_with_pods(key, world, RESTORE_APPLICATION):
        if job.end is not None:
            run = observe_job(job, pods, DrillResult)
            drill = ObservedDrill(
                name=run.name,
                started=epoch(job.metadata.creation_timestamp),
                ended=end_time(job),
                succeeded=run.succeeded,
                key=run.result.key,
                reason=run.result.reason,
                message=run.result.message,
                note=run.result.note,
            )
            found[job.metadata.labels.get(SCHEDULE_LABEL, "")].append(drill)
    return found
