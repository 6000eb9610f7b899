"""Whether a workload lacks a pod or Job that its controller should have created by now. Pure."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.kube.objects import CronJob, Deployment, Job, Pod, StatefulSet
from common.workload.payload import WorkloadSpec, decode_spec
from common.workload.schedule import is_due, schedule_error

Workload = StatefulSet | Deployment | Job | CronJob


class _CronJobSpec(msgspec.Struct, rename="camel"):
    schedule: str = ""
    time_zone: str | None = None
    suspend: bool = False
    starting_deadline_seconds: int = 0


def stateful_set_lacks_pods(found: StatefulSet, pods: Iterable[Pod]) -> bool:
    """Whether it has fewer pods than replicas, and is not waiting for one to become ready."""
    if not isinstance(found.spec, msgspec.Raw) or not found.status.observed_generation:
        return False
    spec = decode_spec(found, WorkloadSpec)
    own = [pod for pod in pods if any(owner.uid == found.metadata.uid for owner in pod.metadata.owner_references)]
    waits = spec.pod_management_policy == "OrderedReady" and not all(pod.ready for pod in own)
    return len(own) < spec.replicas and not waits


def job_lacks_pod(found: Job) -> bool:
    """Whether it has started and not ended, but has no pod. That includes the backoff after a failed pod."""
    status = found.status
    return bool(status.start_time) and not (status.active or status.terminating) and found.end is None


def cron_job_lacks_job(found: CronJob, last: float, now: float) -> bool:
    """Whether a run that was due after `last`, when it last created a Job, can still start but has not."""
    if not isinstance(found.spec, msgspec.Raw) or found.status.active:
        return False
    spec = msgspec.json.decode(found.spec, type=_CronJobSpec)
    if spec.suspend or schedule_error(spec.schedule):
        return False
    return is_due(spec.schedule, now, last, spec.starting_deadline_seconds, spec.time_zone)


def replica_failure(found: Deployment) -> str:
    """Return why a Deployment cannot create a pod, or an empty string."""
    return next((c.message for c in found.status.conditions if (c.type, c.status) == ("ReplicaFailure", "True")), "")
