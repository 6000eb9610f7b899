"""Finds the image and pull secrets of an operator's Jobs with the rights of a namespace's user."""

from __future__ import annotations

from collections.abc import Iterator

from common.cli.api import Api, Object
from common.cli.features.application import Application
from common.kube.discovery import OPENSHIFT_GROUP
from common.kube.errors import Forbidden, NotFound
from common.kube.resource import CRON_JOB, JOB, Resource
from common.workload.job_defaults import JobDefaults, published
from common.workload.names import MANAGED_BY_LABEL
from common.workload.pod_template import as_mapping, as_mappings
from common.workload.registry import DEFAULT_OPERATOR_IMAGE


def job_defaults(api: Api, application: Application, namespace: str) -> JobDefaults:
    """Return what the operator publishes, or else what its Jobs in the namespace have, or else this release's image."""
    found = published_defaults(api, application)
    if found is not None:
        return found
    assigned = any(group["name"] == OPENSHIFT_GROUP for group in api.json("GET", "/apis")["groups"])
    for pod in _job_pods(api, application, namespace):
        for container in as_mappings(pod.get("containers")):
            if container.get("args", ())[:1] == [application.package]:
                secrets = tuple(secret["name"] for secret in pod.get("imagePullSecrets", ()) if "name" in secret)
                return JobDefaults(image=container["image"], pull_secrets=secrets, assigned_uids=assigned)
    return JobDefaults(image=DEFAULT_OPERATOR_IMAGE, assigned_uids=assigned)


def published_defaults(api: Api, application: Application) -> JobDefaults | None:
    """Return the settings in OpenAPI. An operator that installs no CRDs publishes none."""
    kind = application.snapshot
    try:
        document = api.json("GET", f"/openapi/v3/apis/{kind.api_version}")
    except NotFound, Forbidden:
        return None
    name = ".".join((*reversed(kind.group.split(".")), kind.version, kind.kind))
    schemas = as_mapping(as_mapping(document.get("components")).get("schemas"))
    return published(as_mapping(schemas.get(name)).get("description", ""))


def _job_pods(api: Api, application: Application, namespace: str) -> Iterator[Object]:
    """Yield pod specs, CronJobs first: the operator keeps them up to date."""

    def owned(kind: Resource) -> list[Object]:
        try:
            found = api.list_(kind, namespace, f"{MANAGED_BY_LABEL}={application.operator_name}")
        except Forbidden:
            return []
        return sorted(found, key=lambda item: item["metadata"]["creationTimestamp"], reverse=True)

    yield from (cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"] for cron_job in owned(CRON_JOB))
    yield from (job["spec"]["template"]["spec"] for job in owned(JOB))
