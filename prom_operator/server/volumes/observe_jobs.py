"""Observe the Jobs that mount a server's data volumes."""

from __future__ import annotations

from collections import defaultdict

from common.sdk import JOB, POD, BaseResult, Key, ObjectMeta, Pod, World
from common.sdk.backups import JOB_NAME, job_image, observe_job
from common.sdk.control import stranded_pod_problem
from common.sdk.resources import epoch
from common.sdk.workload import APPLICATION_LABEL, INSTANCE_LABEL
from prom_operator.server.volumes.job_observation import SERVER_KIND_LABEL, VolumeJob, VolumeJobs


def server_of_job_pod(pod: ObjectMeta) -> Key | None:
    """Return the server whose volumes this pod of a Job mounts, or None for any other pod."""
    kind = pod.labels.get(SERVER_KIND_LABEL)
    return None if kind is None else Key(kind, pod.namespace, pod.labels.get(INSTANCE_LABEL, ""))


def observe_jobs(key: Key, world: World, application: str, *, with_pods: bool) -> VolumeJobs:
    """Observe the Jobs of a server that have this application label. Finding their pods takes a scan of all pods."""
    pods: dict[str, list[Pod]] = defaultdict(list)
    for pod in world.store(POD).all() if with_pods else ():
        labels = pod.metadata.labels
        if server_of_job_pod(pod.metadata) == key and labels.get(APPLICATION_LABEL) == application:
            pods[labels.get(JOB_NAME, "")].append(pod)
    jobs = (
        VolumeJob(
            job.metadata.uid,
            observe_job(job, pods.get(job.metadata.name, ()), BaseResult),
            epoch(job.end and job.end.last_transition_time),
        )
        for job in world.owned(key, JOB)
        if job.metadata.labels.get(APPLICATION_LABEL) == application
    )
    stranded = stranded_pod_problem((pod for own in pods.values() for pod in own), world.now)
    return VolumeJobs(jobs=tuple(jobs), with_pods=frozenset(pods), stranded_pod=stranded, image=job_image())
