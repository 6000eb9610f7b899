"""Finds out why a workload lacks a pod, or a CronJob its Job, and makes its controller try again.

Only events say why the API server rejected it, except for a Deployment. Listing them is expensive, so it is done
only for a workload that has lacked a pod for a while.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Iterator
from dataclasses import dataclass

from common.control.errors.failures import FAILED_CREATE, RECONCILE_FAILED, Failure
from common.control.errors.remedies import remedy_for, terminating_pvc_remedy
from common.control.key import Key
from common.control.managed import is_managed
from common.control.operator import World
from common.control.reporting.failure_log import POD as SOURCE
from common.control.reporting.failure_log import FailureLog, Subject
from common.control.spec import accepted_spec
from common.keys import core_keys
from common.kube.client import Client
from common.kube.errors import MAX_MESSAGE_LENGTH, ApiError, Forbidden
from common.kube.objects import CronJob, Deployment, Job, Object, Pod, StatefulSet
from common.kube.resource import CRON_JOB, DEPLOYMENT, EVENT, JOB, POD, STATEFUL_SET, Resource
from common.resources.class_meta import edit_id
from common.resources.kind import CustomResource
from common.text import epoch, timestamp
from common.workload.shortage import (
    Workload,
    cron_job_lacks_job,
    job_lacks_pod,
    replica_failure,
    stateful_set_lacks_pods,
)

log = logging.getLogger(__name__)

GRACE_SECONDS = 3.0  # a new namespace lacks its ServiceAccount for a moment, and a replaced PVC is still being deleted
RETRY_SECONDS = 20.0
SCHEDULE_POLL_SECONDS = 45.0  # no watch reports that a CronJob has not created a Job
RETRY_ANNOTATION = core_keys.RETRY_POD_CREATION
"""Any update of a workload ends the backoff of its controller, which otherwise grows to 1,000 s."""
_DENIED = re.compile(r"is forbidden|is invalid|denied the request")


class _Event(Object, kw_only=True):
    note: str = ""
    deprecated_last_timestamp: str | None = None


@dataclass
class _Shortage:
    """A workload that lacks pods."""

    due: float
    inputs: tuple[str, ...]
    """The generations of the resources that its pod template comes from."""
    checks: int = 0


class PodCreation:
    """Tracks the workloads that lack pods, and records their failures."""

    def __init__(self, world: World, client: Client, failures: FailureLog) -> None:
        self._world = world
        self._client = client
        self._failures = failures
        self._shortages: dict[Key, dict[Subject, _Shortage]] = {}

    def forget(self, key: Key) -> None:
        """Drop the state of a deleted resource."""
        self._shortages.pop(key, None)

    async def check(self, key: Key, resource: CustomResource) -> float | None:
        """Update the resource's failures, and return the seconds until the next check is due."""
        before = self._shortages.pop(key, {})
        now = self._world.now
        short = {_subject(kind, workload): (kind, workload) for kind, workload in self._lacking_pods(key)}
        if short and accepted_spec.is_paused(resource):
            short = {}
        self._failures.retain(key, SOURCE, short)
        if not short:
            scheduled = CRON_JOB in self._world.stores and self._world.owned(key, CRON_JOB)
            return SCHEDULE_POLL_SECONDS if scheduled else None
        shortages = self._shortages[key] = {
            subject: before.get(subject) or _Shortage(now + GRACE_SECONDS, self._inputs(resource)) for subject in short
        }
        for subject, shortage in shortages.items():
            # After a restart, the status must not clear during the grace period.
            if now >= shortage.due or (not before and _reports(resource, *short[subject])):
                shortage.due = now + RETRY_SECONDS
                shortage.checks += 1
                try:
                    await self._investigate(key, resource, *short[subject], shortage)
                except ApiError as error:
                    log.warning("Cannot retry the creation of a pod", extra={"key": str(key), "error": str(error)})
        return min(shortage.due for shortage in shortages.values()) - now

    def _lacking_pods(self, key: Key) -> Iterator[tuple[Resource, Workload]]:
        stores = self._world.stores
        if POD not in stores:
            return
        pods = self._world.owned(key, POD)
        for kind in (STATEFUL_SET, DEPLOYMENT, JOB, CRON_JOB):
            for workload in self._world.owned(key, kind) if kind in stores else ():
                if _lacks_pods(workload, pods, self._world.now) and is_managed(key, workload.metadata, self._world):
                    yield kind, workload

    def _inputs(self, resource: CustomResource) -> tuple[str, ...]:
        """The Job of a snapshot or restore also depends on a cluster in its namespace."""
        meta = resource.metadata
        stores = self._world.custom.values()
        neighbors = (found for store in stores for found in store.of(meta.namespace)) if resource.kind.one_shot else ()
        return (edit_id(meta), *(edit_id(found.metadata) for found in neighbors if found.kind.accepted_spec))

    async def _investigate(
        self, key: Key, resource: CustomResource, kind: Resource, workload: Workload, shortage: _Shortage
    ) -> None:
        meta = workload.metadata
        subject = _subject(kind, workload)
        try:
            cause = await self._cause(workload)
        except Forbidden:
            if shortage.checks == 1 or (isinstance(workload, Job) and _has_run(workload)):
                return
            command = f"kubectl -n {meta.namespace} describe {kind.kind.lower()} {meta.name}"
            cause = f"see `{command}`, since the operator may not list events"
        if not cause:
            return
        denied = bool(_DENIED.search(cause))
        resources_field = resource.kind.container_resources.get(kind.kind, "")
        remedy = remedy_for(cause, resources_field) if denied else terminating_pvc_remedy(cause)
        # A cluster keeps serving without its snapshot Jobs, so they do not reject its spec.
        essential = kind == STATEFUL_SET or resource.kind.one_shot is not None
        message = f"{_prefix(kind, workload)}{cause[:MAX_MESSAGE_LENGTH]}"
        failure = Failure(FAILED_CREATE, message, remedy, denied=denied and essential, transient=not denied)
        self._failures.record(key, subject, failure)
        if isinstance(workload, Job) and not _has_run(workload) and shortage.inputs != self._inputs(resource):
            # The pod template of a Job is immutable. The next reconcile, or the schedule, creates another Job.
            await self._client.delete(JOB, meta.namespace, meta.name, meta.uid, meta.resource_version)
            return
        patch = {"metadata": {"uid": meta.uid, "annotations": {RETRY_ANNOTATION: timestamp(self._world.now)}}}
        self._world.remember(kind, await self._client.merge_patch(kind, meta.namespace, meta.name, patch))

    async def _cause(self, workload: Workload) -> str:
        if isinstance(workload, Deployment):
            return _without_wrappers(replica_failure(workload))
        meta = workload.metadata
        selector = f"regarding.uid={meta.uid},reason={FAILED_CREATE}"
        events = await self._client.select(EVENT, meta.namespace, _Event, selector)
        latest = max(events, key=lambda e: (e.deprecated_last_timestamp or "", e.metadata.name), default=None)
        return "" if latest is None else _without_wrappers(latest.note)


def _subject(kind: Resource, workload: Workload) -> Subject:
    """An edit of the workload starts afresh. The generation of a Deployment also counts the retries."""
    generation = 0 if kind == DEPLOYMENT else workload.metadata.generation
    return Subject(SOURCE, f"{workload.metadata.uid}/{generation}")


def _prefix(kind: Resource, workload: Workload) -> str:
    return f"{kind.kind} {workload.metadata.name} cannot create a {'Job' if kind == CRON_JOB else 'pod'}: "


def _reports(resource: CustomResource, kind: Resource, workload: Workload) -> bool:
    failed = resource.condition(RECONCILE_FAILED)
    current = failed.get("observedGeneration") == resource.metadata.generation
    return current and _prefix(kind, workload) in failed.get("message", "")


def _lacks_pods(workload: Workload, pods: list[Pod], now: float) -> bool:
    match workload:
        case StatefulSet():
            return stateful_set_lacks_pods(workload, pods)
        case Job():
            return job_lacks_pod(workload)
        case Deployment():
            return bool(replica_failure(workload))
        case CronJob():
            last = epoch(workload.status.last_schedule_time or workload.metadata.creation_timestamp)
            return cron_job_lacks_job(workload, last, now)


def _has_run(job: Job) -> bool:
    return bool(job.status.failed or job.status.succeeded)


def _without_wrappers(message: str) -> str:
    """Drop the name of the pod too: that of a Job's differs in each attempt, which would rewrite the status."""
    message = re.sub(r"^(\(combined from similar events\): )?(Error creating( job)?: |.*? failed error: )", "", message)
    return re.sub(r'^(pods|Pod|jobs.batch) "[^"]*" is ', "it is ", message)
