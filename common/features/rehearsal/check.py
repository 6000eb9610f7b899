"""The Job of the user's check. Pure."""

from __future__ import annotations

from common.features.backups.job_settings import JobSettings
from common.features.backups.workloads.jobs import JobTemplate, build_job
from common.features.rehearsal.api import CHECK_CONTAINER, FAMILY, RehearsalCheck
from common.features.rehearsal.observation import RehearsalObservation
from common.features.rehearsal.values import CheckAccess
from common.json_types import JsonDict
from common.workload import names
from common.workload.assigned_uids import without_fixed_ids
from common.workload.manifests import owner_reference
from common.workload.network.policies import ISOLATED


def check_job_name(copy: str) -> str:
    """Return the name of the Job that checks a copy."""
    return f"{copy}-check"


def check_job(operator: str, observed: RehearsalObservation) -> JsonDict:
    """Return the Job. It runs once, because a second attempt would see what the first has written."""
    rehearsal = observed.resource
    check: RehearsalCheck = rehearsal.spec.check
    access = observed.check_access
    assert access is not None  # noqa: S101 - it is observed in this phase
    labels = names.standard_labels(operator, FAMILY, observed.key.kind, observed.key.name)
    template = JobTemplate(
        program=CHECK_CONTAINER,
        namespace=observed.key.namespace,
        labels=labels | {ISOLATED: observed.status.copy_name},
        owner=owner_reference(rehearsal.kind.resource, rehearsal.metadata),
        image=check.image,
        arguments=check.args,
        longest=rehearsal.spec.deadline_seconds,
        pod_template=without_fixed_ids(access.pod_template) if observed.assigned_uids else access.pod_template,
        pod_patch=_pod_patch(check, access),
        settings=JobSettings(pod_template=check.pod_template),
    )
    job = build_job(check_job_name(observed.status.copy_name), template)
    return {**job, "spec": {**job["spec"], "backoffLimit": 0}}


def _pod_patch(check: RehearsalCheck, access: CheckAccess) -> JsonDict:
    """The check does not inherit the identity of the cluster's pods, which may be allowed to write to the bucket."""
    container = {
        "name": CHECK_CONTAINER,
        "command": check.command or None,
        "imagePullPolicy": None,
        "env": list(access.env),
        "terminationMessagePolicy": "FallbackToLogsOnError",
        "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}, *access.mounts],  # noqa: S108 - an emptyDir
    }
    return {
        "metadata": {"annotations": {"iam.amazonaws.com/role": None}},
        "spec": {
            "serviceAccountName": None,
            "containers": [container],
            "volumes": [{"name": "tmp", "emptyDir": {}}, *access.volumes],
        },
    }
