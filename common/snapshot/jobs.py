"""Jobs and CronJobs that run a program of the operators' image: their names and manifests. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

from msgspec import Struct

from common.kube.objects import ObjectMeta
from common.workload.manifests import container_security, pod_security
from common.workload.pod_template import merge_pod_template
from common.workload.templates import Templates

JOB_USER_ID = 65532
SECRETS_DIRECTORY = "/var/run/triad"
"""Where a program finds its Secrets, each in a folder of its own."""
MAX_CRON_JOB_NAME_LENGTH = 52
MAX_JOB_NAME_LENGTH = 63
_SNAPSHOT, _DRILL = "-snapshot-", "-drill"
_TEMPLATES = Templates("common.snapshot")
Manifest = dict[str, Any]


class SecretMount(Struct, frozen=True):
    """A Secret, and which of its keys the program sees; all if none is named."""

    secret: str
    keys: tuple[str, ...] = ()


class JobTemplate(Struct, frozen=True, kw_only=True):
    """What one run is to do, and what its pod needs."""

    program: str
    """The command of `python -m <operator>`; also the container's name."""
    namespace: str
    labels: Mapping[str, str]
    owner: Mapping[str, Any]
    """Owner reference: what the Job goes with."""
    image: str
    arguments: list[str]
    """All of them, the operator's module first. Secrets are files: never here, where everybody may see them."""
    secrets: Mapping[str, SecretMount] = {}
    """Secrets by the folder that they are mounted as, below SECRETS."""
    longest: float
    """Seconds after which it is ended."""
    pod_template: Mapping[str, Any] = {}
    """The application's: the Job's pods tolerate and pull what its pods do."""
    more: Mapping[str, Any] = {}
    """Merged over its pod template: volumes of the application, and where it has to run to reach them."""


def build_job(name: str, job_template: JobTemplate) -> Manifest:
    """One run, now."""
    return _TEMPLATES.render("job", **_metadata(name, job_template), job=_spec(job_template))


def build_cron_job(name: str, job_template: JobTemplate, schedule: str, *, suspend: bool = False) -> Manifest:
    """A run at each of its times, whether an operator is there or not."""
    return _TEMPLATES.render(
        "cron_job", **_metadata(name, job_template), schedule=schedule, suspend=suspend, job=_spec(job_template)
    )


def cron_job_name(cluster: str, schedule: str) -> str:
    """Where two clusters' names could run together, or there is no room, a hash tells them apart."""
    return _schedule_name(cluster, schedule, f"{cluster} {schedule}", alone=not cluster.endswith(_DRILL))


def drill_name(cluster: str, schedule: str) -> str:
    """The CronJob that proves that a schedule's snapshots restore."""
    return _schedule_name(cluster + _DRILL, schedule, f"{cluster} drill {schedule}")


def _schedule_name(cluster: str, schedule: str, exact: str, *, alone: bool = True) -> str:
    readable = f"{cluster}{_SNAPSHOT}{schedule}"
    alone = alone and _SNAPSHOT not in f"{cluster}-" and _SNAPSHOT not in f"-{schedule}"
    short = len(readable) <= MAX_CRON_JOB_NAME_LENGTH
    return readable if alone and short else _hashed_name(readable, exact, MAX_CRON_JOB_NAME_LENGTH)


def on_demand_job_name(meta: ObjectMeta, suffix: str) -> str:
    """The Job of a resource by hand: of this one, never of an earlier one of its name, whose Job may still be there."""
    return job_name(meta.name, f"{suffix}-{meta.uid[:8].strip('-')}")


def job_name(resource: str, suffix: str) -> str:
    """A name for the Job of a resource."""
    readable = f"{resource}-{suffix}"
    plain = len(readable) <= MAX_JOB_NAME_LENGTH and "." not in readable
    return readable if plain else _hashed_name(readable.replace(".", "-"), readable, MAX_JOB_NAME_LENGTH)


def inherited_pod_fields(pod_template: Mapping[str, Any]) -> dict[str, Any]:
    """Return the template values that a Job's pod takes from the application's pod template."""
    spec = pod_template.get("spec")
    spec = spec if isinstance(spec, Mapping) else {}
    return {"pull_secrets": spec.get("imagePullSecrets") or [], "tolerations": spec.get("tolerations") or []}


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
        **inherited_pod_fields(job_template.pod_template),
        pod_security=pod_security(JOB_USER_ID),
        container_security=container_security(),
    )
    whole = merge_pod_template(template, job_template.more)
    return _TEMPLATES.render(
        "job_spec", program=job_template.program, longest=round(job_template.longest), template=whole
    )
