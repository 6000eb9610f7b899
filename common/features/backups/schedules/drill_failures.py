"""Finds the failed drill of one schedule, which the last drill of a cluster can hide. Pure.

A finished Job expires, so the evidence that lasts is the status of its CronJob. The alert uses the same.
"""

from __future__ import annotations

from common.control.plan import Reason
from common.features.backups.api import ScheduleWithDrill
from common.features.backups.schedules.cron_times import next_run
from common.features.backups.schedules.observation import ObservedCronJob, ObservedDrill, ObservedDrills
from common.text import epoch


def drill_failure(drills: ObservedDrills, cron_job: ObservedCronJob) -> Reason | None:
    """Return why the last finished drill of a CronJob failed, if it did."""
    times = cron_job.times
    passed = _last_pass(drills, cron_job)
    failed_run = times.scheduled if times.failed else 0.0
    job = _last_job(drills, cron_job)
    if job is not None and not job.succeeded and job.ended > passed and job.ended >= failed_run:
        return Reason(job.reason or "Failed", f"Schedule {cron_job.schedule}: {job.message}")
    if failed_run <= passed:
        return None
    return Reason(
        "Failed",
        f"Schedule {cron_job.schedule}: the last drill did not pass, and its Job no longer exists. To see the cause, "
        f"run: kubectl create job drill-now --from=cronjob/{cron_job.name}",
    )


def is_retrying(drills: ObservedDrills, cron_job: ObservedCronJob, schedule: ScheduleWithDrill) -> bool:
    """Whether a drill is running, and the one that was due before it did not pass. It failed, or never started."""
    times = cron_job.times
    if not times.running or schedule.drill is None:
        return False
    since = max(times.changed, _last_pass(drills, cron_job))
    return next_run(schedule.drill, schedule.time_zone, since) < times.scheduled


def _last_pass(drills: ObservedDrills, cron_job: ObservedCronJob) -> float:
    """The status of a CronJob lags behind its Jobs. The last drill of a cluster does not name its schedule."""
    passes = [cron_job.times.succeeded]
    if (job := _last_job(drills, cron_job)) is not None and job.succeeded:
        passes.append(job.ended)
    if len(drills.cron_jobs) == 1 and drills.last.get("succeeded"):
        passes.append(epoch(drills.last["time"]))
    return max(passes)


def _last_job(drills: ObservedDrills, cron_job: ObservedCronJob) -> ObservedDrill | None:
    """A scheduled Job has the name of its CronJob, followed by a number."""
    own = (job for job in drills.ended if job.name.rpartition("-")[0] == cron_job.name)
    return max(own, key=lambda job: job.ended, default=None)
