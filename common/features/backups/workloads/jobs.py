"""Names and manifests of the Jobs and CronJobs that run the operator image. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping

from msgspec import Struct

from common.features.backups.api import StorageLocation
from common.features.backups.job_settings import JobSettings
from common.features.backups.workloads.job_pods import Manifest, fit_job_pod
from common.json_types import JsonMapping
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.workload.manifests import container_security, pod_security
from common.workload.pod_template import as_mappings, find_container, merge_pod_template
from common.workload.schedule import DEFAULT_TIME_ZONE, cron_job_schedule
from common.workload.templates import Templates

JOB_USER_ID = 65532
SECRETS_DIRECTORY = "/var/run/triad"
"""Each Secret is mounted in its own subdirectory."""
MAX_CRON_JOB_NAME_LENGTH = 52
MAX_JOB_NAME_LENGTH = 63
_SCRATCH_DIRECTORY = "/tmp"  # noqa: S108 - a volume of its own
_SCRATCH_VOLUME = "triad-scratch"
_SNAPSHOT = "-snapshot-"
_STREAM = "-stream-"
_DRILL = "-drill"
_COPY = "-copy-"
_TEMPLATES = Templates("common.features.backups.workloads")


class SecretMount(Struct, frozen=True):
    """A Secret and the keys to mount, by default all."""

    secret: str
    keys: tuple[str, ...] = ()


class JobTemplate(Struct, frozen=True, kw_only=True):
    """The command and pod settings of a Job."""

    program: str
    """The subcommand of `python -m <operator>`, and the container's name."""
    namespace: str
    labels: Mapping[str, str]
    owner: Mapping[str, object]
    """The owner reference."""
    image: str
    arguments: list[str]
    """Starts with the operator's module. Must not contain secrets: anyone who can read the Job sees it."""
    secrets: Mapping[str, SecretMount] = {}
    """By subdirectory of `SECRETS_DIRECTORY`."""
    longest: float
    """The Job's `activeDeadlineSeconds`, unless `settings` has one."""
    pod_template: JsonMapping = {}
    """The application's pod template, from which the Job inherits its user, identity and placement."""
    pod_patch: JsonMapping = {}
    """A patch for the Job's pod template, such as the application's volumes and the affinity to reach them."""
    settings: JobSettings = JobSettings()
    location: StorageLocation | None = None
    """The bucket that the Job accesses."""
    scratch: bool = False
    """Whether it gets an emptyDir at /tmp. The root file system is read-only."""
    exclusive: bool = False
    """Set it if the Job changes an application's data other than on a volume. It is not replaced if its node fails."""


def build_job(name: str, job_template: JobTemplate) -> Manifest:
    """Return the manifest of a Job."""
    annotations = {core_keys.EXCLUSIVE: "true"} if job_template.exclusive else {}
    return _TEMPLATES.render("job", **_metadata(name, job_template), annotations=annotations, job=_spec(job_template))


def build_cron_job(
    name: str, job_template: JobTemplate, schedule: str, *, suspend: bool = False, time_zone: str | None = None
) -> Manifest:
    """Return the manifest of a CronJob, which runs even while the operator is down."""
    return _TEMPLATES.render(
        "cron_job",
        **_metadata(name, job_template),
        schedule=cron_job_schedule(schedule),
        suspend=suspend,
        time_zone=time_zone or DEFAULT_TIME_ZONE,
        job=_spec(job_template),
    )


def cron_job_name(cluster: str, schedule: str) -> str:
    """Return the name of a schedule's CronJob, with a hash if it would be ambiguous or too long."""
    return _schedule_name(cluster, schedule, f"{cluster} {schedule}", alone=not cluster.endswith(_DRILL))


def drill_name(cluster: str, schedule: str) -> str:
    """Return the name of the CronJob that runs a schedule's restore drills."""
    return _schedule_name(cluster + _DRILL, schedule, f"{cluster} drill {schedule}")


def stream_name(cluster: str, schedule: str) -> str:
    """Return the name of the Deployment that runs a schedule's continuous backup."""
    return _schedule_name(cluster, schedule, f"{cluster} stream {schedule}", infix=_STREAM)


def copy_name(cluster: str, schedule: str) -> str:
    """Return the name of the CronJob that copies a schedule's backups."""
    alone = _SNAPSHOT not in f"{cluster}{_COPY}{schedule}"
    return _schedule_name(cluster, schedule, f"{cluster} copy {schedule}", alone=alone, infix=_COPY)


def _schedule_name(cluster: str, schedule: str, exact: str, *, alone: bool = True, infix: str = _SNAPSHOT) -> str:
    readable = f"{cluster}{infix}{schedule}"
    alone = alone and infix not in f"{cluster}-" and infix not in f"-{schedule}"
    short = len(readable) <= MAX_CRON_JOB_NAME_LENGTH
    return readable if alone and short else _hashed_name(readable, exact, MAX_CRON_JOB_NAME_LENGTH)


def on_demand_job_name(meta: ObjectMeta, suffix: str) -> str:
    """Return a Job name with the resource's UID, since the Job of a deleted namesake may still exist."""
    return job_name(meta.name, f"{suffix}-{meta.uid[:8].strip('-')}")


def job_name(resource: str, suffix: str) -> str:
    """Return a valid Job name for a resource."""
    readable = f"{resource}-{suffix}"
    plain = len(readable) <= MAX_JOB_NAME_LENGTH and "." not in readable
    return readable if plain else _hashed_name(readable.replace(".", "-"), readable, MAX_JOB_NAME_LENGTH)


def _hashed_name(readable: str, exact: str, max_length: int) -> str:
    digest = hashlib.sha256(exact.encode()).hexdigest()[:8]
    return f"{readable[: max_length - 9].rstrip('-')}-{digest}"


def _metadata(name: str, job_template: JobTemplate) -> Manifest:
    return {
        "name": name,
        "namespace": job_template.namespace,
        "labels": job_template.labels,
        "owner": job_template.owner,
    }


def _spec(job_template: JobTemplate) -> Manifest:
    deadline = job_template.settings.deadline(job_template.longest)
    pod = build_job_pod(job_template)
    return _TEMPLATES.render("job_spec", program=job_template.program, longest=round(deadline), template=pod)


def build_job_pod(job_template: JobTemplate) -> Manifest:
    """Return the pod template of a Job."""
    template = _TEMPLATES.render(
        "job_pod",
        labels=job_template.labels,
        program=job_template.program,
        image=job_template.image,
        arguments=job_template.arguments,
        secrets=[
            {
                "name": name,
                "folder": f"{SECRETS_DIRECTORY}/{name}",
                "secret": mounted.secret,
                "items": [{"key": key, "path": key} for key in mounted.keys],
            }
            for name, mounted in job_template.secrets.items()
        ],
        pod_security=pod_security(JOB_USER_ID),
        container_security=container_security(),
    )
    pod = fit_job_pod(
        template,
        image=job_template.image,
        application=job_template.pod_template,
        settings=job_template.settings,
        location=job_template.location,
        more=job_template.pod_patch,
    )
    return _with_scratch_volume(pod, job_template.program) if job_template.scratch else pod


def _with_scratch_volume(pod: Manifest, container: str) -> Manifest:
    """Add the emptyDir, unless the user has mounted a volume there."""
    mounts = as_mappings(find_container(pod, container).get("volumeMounts"))
    if any(mount.get("mountPath") == _SCRATCH_DIRECTORY for mount in mounts):
        return pod
    mounted = {"name": container, "volumeMounts": [{"name": _SCRATCH_VOLUME, "mountPath": _SCRATCH_DIRECTORY}]}
    volume = {"name": _SCRATCH_VOLUME, "emptyDir": {}}
    return merge_pod_template(pod, {"spec": {"containers": [mounted], "volumes": [volume]}})
