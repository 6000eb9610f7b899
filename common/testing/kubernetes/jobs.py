"""The fake Job and CronJob controllers. A failed pod is replaced without a backoff.

A Job neither fails nor gets another pod while one is terminating, as with a podFailurePolicy since Kubernetes 1.31.
"""

from __future__ import annotations

import math
from functools import lru_cache

from common.features.backups.schedules.observe import JOB_NAME
from common.json_types import JsonDict
from common.kube.resource import CRON_JOB, JOB, POD
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.documents import at, is_terminating, merged, name_of, reference_to
from common.testing.kubernetes.workloads import create_pod
from common.text import epoch, timestamp
from common.workload.schedule import every_seconds, is_never_due, next_due


def outcome_of(job: JsonDict) -> str:
    """Return Complete or Failed, or an empty string for a Job that has not finished."""
    return at(job, "status", "conditions", 0, "type") or ""


def sync_jobs(api: Api) -> float:
    """Take the next step for each CronJob and Job, and return when the next schedule or deadline is due."""
    due = [_sync_cron_job(api, found) for found in api.all(CRON_JOB) if not is_terminating(found)]
    due += [_sync_job(api, job) for job in api.all(JOB) if not outcome_of(job) and not is_terminating(job)]
    due += [_expire(api, job) for job in api.all(JOB) if outcome_of(job) and not is_terminating(job)]
    return min(due, default=math.inf)


def _expire(api: Api, job: JsonDict) -> float:
    finished = epoch(at(job, "status", "conditions", 0, "lastTransitionTime"))
    expires: float = finished + job["spec"].get("ttlSecondsAfterFinished", math.inf)
    if api.now() < expires:
        return expires
    api.delete(JOB, name_of(job))
    return math.inf


def _sync_job(api: Api, job: JsonDict) -> float:
    name = name_of(job)
    spec = job["spec"]
    now = timestamp(api.now())
    pods = api.owned(POD, job)
    failed = [pod for pod in pods if pod["status"]["phase"] == "Failed"]
    unfinished = [pod for pod in pods if pod["status"]["phase"] in ("Pending", "Running")]
    active = [pod for pod in unfinished if not is_terminating(pod)]
    status: JsonDict = {"startTime": at(job, "status", "startTime") or now, "failed": len(failed)}
    deadline: float = epoch(status["startTime"]) + spec.get("activeDeadlineSeconds", math.inf)
    ended = {"status": "True", "lastTransitionTime": now}
    if len(pods) > len(failed) + len(unfinished):
        status |= {"succeeded": 1, "completionTime": now, "conditions": [{"type": "Complete", **ended}]}
    elif len(active) < len(unfinished):
        status["terminating"] = len(unfinished) - len(active)
        deadline = math.inf
    elif active and api.now() >= deadline:
        api.delete(POD, name_of(active[0]))
    elif reason := "DeadlineExceeded" if api.now() >= deadline else _failure_reason(spec, failed):
        status["conditions"] = [{"type": "Failed", "reason": reason, "message": "The Job has failed", **ended}]
    else:
        status["active"] = 1
        if not active:
            create_pod(api, job, spec["template"], f"{name}-{api.version:05d}", {JOB_NAME: name, "job-name": name})
    api.set_status(JOB, name, status)
    return deadline


def _failure_reason(spec: JsonDict, failed: list[JsonDict]) -> str:
    codes = {at(pod, "status", "containerStatuses", 0, "state", "terminated", "exitCode") for pod in failed}
    for rule in at(spec, "podFailurePolicy", "rules") or ():
        if rule["action"] == "FailJob" and codes.intersection(at(rule, "onExitCodes", "values") or ()):
            return "PodFailurePolicy"
    return "BackoffLimitExceeded" if len(failed) > spec["backoffLimit"] else ""


@lru_cache(maxsize=1024)
def _next_run(schedule: str, after: float, time_zone: str | None) -> float:
    if is_never_due(schedule):
        return math.inf
    period = every_seconds(schedule)
    return next_due(schedule, after, time_zone) if period is None else after + period


def _sync_cron_job(api: Api, cron_job: JsonDict) -> float:
    """The most recent missed run starts as soon as the CronJob is no longer suspended."""
    spec = cron_job["spec"]
    jobs = api.owned(JOB, cron_job)
    _trim_history(api, jobs, "Complete", spec.get("successfulJobsHistoryLimit", 3))
    _trim_history(api, jobs, "Failed", spec.get("failedJobsHistoryLimit", 1))
    active = [job for job in jobs if not outcome_of(job)]
    status = dict(cron_job.get("status", {}))
    if completed := [job["status"]["completionTime"] for job in jobs if outcome_of(job) == "Complete"]:
        status["lastSuccessfulTime"] = max(*completed, status.get("lastSuccessfulTime", ""))
    last = latest = epoch(status.get("lastScheduleTime") or cron_job["metadata"]["creationTimestamp"])
    while (upcoming := _next_run(spec["schedule"], latest, spec.get("timeZone"))) <= api.now():
        latest = upcoming
    is_due = latest > last and api.now() - latest <= spec.get("startingDeadlineSeconds", math.inf)
    is_blocked = spec.get("suspend") or (active and spec.get("concurrencyPolicy") == "Forbid")
    name = f"{name_of(cron_job)}-{latest // 60:.0f}"
    if is_due and not is_blocked and api.get(JOB, name) is None:
        metadata = {"name": name, "ownerReferences": [reference_to(cron_job)]}
        active.append(api.create(merged(spec["jobTemplate"], {"metadata": metadata}), JOB))
        status["lastScheduleTime"] = timestamp(latest)
    api.set_status(CRON_JOB, name_of(cron_job), {**status, "active": list(map(reference_to, active))})
    return upcoming


def _trim_history(api: Api, jobs: list[JsonDict], outcome: str, limit: int) -> None:
    for job in [job for job in reversed(jobs) if outcome_of(job) == outcome][limit:]:
        api.delete(JOB, name_of(job))
