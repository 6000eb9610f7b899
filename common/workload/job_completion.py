"""Tells that a Job has succeeded before its status does. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.kube.objects import Job, JobCondition, Pod


def with_early_success(job: Job, pods: Iterable[Pod]) -> Job:
    """Return the Job as complete if all containers of its pod have succeeded.

    The kubelet and the Job controller take two more seconds to say so. If the node fails meanwhile, the Job runs again,
    so use this only where that does no harm.
    """
    if job.end is not None:
        return job
    own = (pod for pod in pods if any(owner.uid == job.metadata.uid for owner in pod.metadata.owner_references))
    if not (finished := max(map(_success_time, own), default="")):
        return job
    complete = JobCondition("Complete", "True", last_transition_time=finished)
    return replace(job, status=replace(job.status, conditions=(complete,)))


def _success_time(pod: Pod) -> str:
    """An evicted pod counts as failed, whatever its containers return."""
    exits = [status.state.terminated for status in pod.status.container_statuses]
    is_stopped = pod.metadata.deletion_timestamp is not None or pod.condition("DisruptionTarget", "True") is not None
    if is_stopped or pod.status.phase == "Failed" or not all(ended and ended.exit_code == 0 for ended in exits):
        return ""
    return max((ended.finished_at or "" for ended in exits if ended), default="")
