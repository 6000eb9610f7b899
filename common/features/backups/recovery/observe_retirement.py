"""Reads the state of a cluster's own retirement from the caches."""

from collections.abc import Iterable, Sequence

from common.control.annotations.values import parse_retirement
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Condition
from common.control.verdict import RETIRED
from common.features.backups.formats.result import BaseResult, decode_result
from common.features.backups.recovery.search import Location
from common.features.backups.retirement.observation import APPLICATION, ObservedRetirement, RecordingJob, class_secrets
from common.features.backups.schedules.observe import find_missing_secrets, job_start_error, termination_result
from common.keys import user_keys
from common.kube.objects import Job, Pod
from common.kube.resource import JOB, POD
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload import names
from common.workload.job_completion import with_early_success
from common.workload.manifests import has_previous_owner

START_SECONDS = 120.0
"""After this time, a pod that is still pending is reported."""


def has_retirement(resource: CustomResource) -> bool:
    """Whether a cluster is retired, or was."""
    return user_keys.RETIRED in resource.metadata.annotations or bool(resource.condition(RETIRED))


def observe_retirement(
    key: Key, resource: CustomResource, world: World, searched: Iterable[Location], former: Sequence[Location]
) -> ObservedRetirement:
    """Return the state of the record in the locations of the search, and in the former ones."""
    if not has_retirement(resource):
        return ObservedRetirement()
    text = resource.metadata.annotations.get(user_keys.RETIRED)
    stored = resource.condition(RETIRED)
    pod_labels = (at.pod_labels for at in (*searched, *former))
    locked_out = [at for at in former if find_missing_secrets(key, world, at.destination.secret_names)]
    declared = None if text is None else parse_retirement(text)
    jobs = (job for job in world.owned(key, JOB) if job.metadata.labels.get(names.APPLICATION_LABEL) == APPLICATION)
    own = (job for job in jobs if not has_previous_owner(job.metadata, resource.metadata))
    owners = {Key(labels[names.KIND_LABEL], key.namespace, labels[names.INSTANCE_LABEL]) for labels in pod_labels}
    pods = [pod for owner in owners for pod in world.owned(owner, POD)]
    return ObservedRetirement(
        declared=None if isinstance(declared, str) else declared,
        jobs={job.metadata.name: _observe_job(job, pods, world.now) for job in own},
        reported=Condition(RETIRED, stored["status"], stored.get("reason", ""), "") if stored else None,
        class_secrets=frozenset(class_secrets(resource.class_record)),
        without_secret=tuple(at.url for at in locked_out),
    )


def job_failure(job: Job, pods: list[Pod]) -> str:
    """Return why a Job has failed, or an empty string."""
    end = job.end
    if end is None or end.type == "Complete":
        return ""
    result = termination_result(pods, lambda message: decode_result(message, BaseResult))
    if result is not None and result.reason:
        return f"{result.reason}: {result.message}"
    return f"Job {job.metadata.name} failed: {end.reason}: {end.message}"


def _observe_job(job: Job, candidates: list[Pod], now: float) -> RecordingJob:
    meta = job.metadata
    pods = [pod for pod in candidates if any(owner.uid == meta.uid for owner in pod.metadata.owner_references)]
    job = with_early_success(job, pods)
    if job.end is not None:
        ended = epoch(job.end.last_transition_time or meta.creation_timestamp)
        return RecordingJob(uid=meta.uid, ended=ended, problem=job_failure(job, pods))
    if now - epoch(meta.creation_timestamp) < START_SECONDS or any(pod.status.phase != "Pending" for pod in pods):
        return RecordingJob(uid=meta.uid)
    problem = job_start_error(job, pods) or "check that the Secrets of the destination exist"
    return RecordingJob(uid=meta.uid, problem=f"Job {meta.name} has not started: {problem}")
