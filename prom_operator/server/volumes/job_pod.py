"""What the pod of a Job needs to mount a server's data volume."""

from __future__ import annotations

from collections.abc import Sequence

from common.sdk import JsonMapping, Manifest
from common.sdk.backups import JobTemplate, build_job, with_container_user
from common.sdk.workload import (
    APPLICATION_LABEL,
    ID_FIELDS,
    INSTANCE_LABEL,
    KIND_LABEL,
    MANAGED_BY_LABEL,
    owner_reference,
    pod_security,
)
from prom_operator.server.names import OPERATOR, RULER
from prom_operator.server.observation import ServerSpec, Workload
from prom_operator.server.volumes.job_observation import SERVER_KIND_LABEL
from prom_operator.server.workload.pod import GROUP, USER, is_distroless, pod_overrides

# The users of the upstream images, which apply if a custom securityContext has no runAsUser.
NOBODY_UID = 65534
DISTROLESS_UID = 65532
THANOS_UID = 1001


def job_pod_template(spec: ServerSpec, container: str, *, assigned_uids: bool) -> JsonMapping:
    """Return the pod settings that a Job inherits. It runs as the owner of the files."""
    configured = spec.security_context
    image_user = DISTROLESS_UID if is_distroless(spec, container) else NOBODY_UID
    image_user = THANOS_UID if container == RULER.container else image_user
    security = {"runAsUser": image_user, **configured} if configured else pod_security(USER, GROUP)
    if assigned_uids:
        security = {k: v for k, v in security.items() if k not in ID_FIELDS or k in (configured or ())}
    overrides = pod_overrides(spec)
    overrides["spec"] |= {
        "serviceAccountName": spec.service_account_name,
        "securityContext": {**security, "fsGroupChangePolicy": "OnRootMismatch", "$patch": "replace"},
    }
    return with_container_user(overrides, container)


def next_to_pod(pod: str) -> dict[str, object]:
    """Return the affinity for a replica's node, where a second pod can mount its ReadWriteOnce volume."""
    term = {
        "topologyKey": "kubernetes.io/hostname",
        "labelSelector": {"matchLabels": {"statefulset.kubernetes.io/pod-name": pod}},
    }
    return {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def volume_job(
    observed: Workload, name: str, application: str, command: Sequence[str], pod_spec: JsonMapping, seconds: float
) -> Manifest:
    """Build a Job of a server that runs one of the operator's commands for at most `seconds`."""
    kind = observed.key.kind
    labels = {
        MANAGED_BY_LABEL: OPERATOR,
        APPLICATION_LABEL: application,
        INSTANCE_LABEL: observed.name,
        SERVER_KIND_LABEL: kind,
    }
    job = JobTemplate(
        program=command[0],
        namespace=observed.meta.namespace,
        labels=labels,
        owner=owner_reference(observed.names.resource, observed.meta),
        image=observed.move_jobs.image,
        arguments=["prom_operator", *command],
        longest=seconds,
        pod_template=job_pod_template(observed.spec, observed.names.container, assigned_uids=observed.assigned_uids),
        pod_patch={"spec": pod_spec},
    )
    manifest = build_job(name, job)
    return {**manifest, "metadata": {**manifest["metadata"], "labels": {**labels, KIND_LABEL: kind}}}
