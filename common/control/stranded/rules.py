"""Decides what happens to a pod that stays in Terminating. Pure.

Kubernetes replaces no such pod of a StatefulSet or Job, and does not fail the Job even after its deadline. That Job
would block its CronJob, and every operation that waits for it.

Most Jobs are deleted, so that their schedule or rule starts another. Their pod may still run, which is as harmless as
two snapshots at once. A member, or a Job that changes an application's data, must never run twice at once. Only the
user can know that its node is off, so it is reported.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct

from common.control.combine import combine
from common.control.plan import Delete, Event, Plan, SpecFinding, Step
from common.control.stranded.pods import stranded_at, stranded_pod_problem
from common.control.verdict import failing_condition
from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import CRON_JOB, JOB
from common.workload.names import BACKUP_VOLUME_PREFIX
from common.workload.payload import decode_spec
from common.workload.pod_template import as_mapping, as_mappings

CONDITION = "PodsTerminate"
"""It exists only while it is False."""
POD_STRANDED = "PodStranded"
JOB_STRANDED = "JobStranded"


class TerminatingPod(Struct, frozen=True):
    """A pod of a StatefulSet, or of an unfinished Job, that is being deleted."""

    pod: Pod
    job: Job | None = None
    job_is_managed: bool = False


def release_stranded_pods(pods: Iterable[TerminatingPod], now: float) -> Plan:
    """Delete each Job with a stranded pod if it can be repeated, and report the other pods."""
    plans: list[Plan] = []
    findings = []
    for found in pods:
        pod = found.pod
        job = found.job
        if now < stranded_at(pod):
            plans.append(Plan(requeue_after=stranded_at(pod) - now))
        elif job is None:
            findings.append(SpecFinding(POD_STRANDED, stranded_pod_problem([pod], now), error=False))
        elif found.job_is_managed and is_repeatable(job):
            plans.append(_delete_job(job.metadata, pod))
        else:
            message = f"Job {job.metadata.name} cannot finish. {stranded_pod_problem([pod], now)}"
            findings.append(SpecFinding(JOB_STRANDED, message, error=False))
    return combine(*plans, Plan(conditions=(failing_condition(CONDITION, findings),)) if findings else None)


def _delete_job(job: ObjectMeta, pod: Pod) -> Plan:
    why = f"Deleting Job {job.name}: its pod is stuck in Terminating on node {pod.spec.node_name}"
    step = Step(Delete(JOB.api_version, JOB.kind, job.namespace, job.name, job.uid), why, quiet=True)
    return Plan((step,), events=(Event("Warning", JOB_STRANDED, why),))


def is_repeatable(job: Job) -> bool:
    """Whether another Job may do the same work while the pod of this one still runs."""
    if any(owner.kind == CRON_JOB.kind for owner in job.metadata.owner_references):
        return True
    spec = decode_spec(job, JsonDict)
    runs_once = spec.get("backoffLimit") == 0 or core_keys.EXCLUSIVE in job.metadata.annotations
    return not runs_once and not _writes_to_data_volume(spec)


def _writes_to_data_volume(job_spec: JsonDict) -> bool:
    pod = as_mapping(as_mapping(job_spec.get("template")).get("spec"))
    claims = (volume["name"] for volume in as_mappings(pod.get("volumes")) if "persistentVolumeClaim" in volume)
    data_volumes = {name for name in claims if not name.startswith(BACKUP_VOLUME_PREFIX)}
    containers = (*as_mappings(pod.get("initContainers")), *as_mappings(pod.get("containers")))
    mounts = (mount for container in containers for mount in as_mappings(container.get("volumeMounts")))
    return any(mount["name"] in data_volumes and not mount.get("readOnly") for mount in mounts)
