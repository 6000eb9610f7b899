"""If a LimitRange or a ResourceQuota rejects the default pods, the status names the fields that get them admitted."""

import pytest

from tests.integration.chart.applications import NODE_SET

pytestmark = pytest.mark.timeout(360)
RESOURCES = {"resources": {"requests": {"cpu": "20m", "memory": "256Mi"}, "limits": {"cpu": "20m", "memory": "256Mi"}}}
JOBS = {"jobs": {"podTemplate": {"spec": {"containers": [{"name": "job", **RESOURCES}]}}}}
FIELDS = {
    "db": ("spec.resources", "spec.jobs.podTemplate"),
    "logs": ("spec.nodeSets[].resources", "spec.jobs.podTemplate"),
    "main": ("spec.resources", "spec.containers for config-reloader", "spec.initContainers for init-config-reloader"),
}
EDITS = {
    "db": RESOURCES | JOBS,
    "logs": {"nodeSets": [NODE_SET | RESOURCES], **JOBS},
    "main": {
        **RESOURCES,
        "containers": [{"name": "config-reloader", **RESOURCES}],
        "initContainers": [{"name": "init-config-reloader", **RESOURCES}],
    },
}


def limit_range(**limits):
    return "LimitRange", {"limits": [{"type": "Container", **limits}]}


POLICIES = {
    "quota on limits": ("ResourceQuota", {"hard": {"limits.cpu": "8", "limits.memory": "32Gi"}}),
    "maximum": limit_range(max={"cpu": "20m", "memory": "256Mi"}),
    "ratio": limit_range(maxLimitRequestRatio={"cpu": "1", "memory": "1"}),
    "low default": limit_range(default={"cpu": "5m", "memory": "32Mi"}),
}


def job_pods(applications):
    pods = applications.cluster.list_("v1", "Pod", applications.namespace, "batch.kubernetes.io/job-name")
    return {pod["metadata"]["labels"]["app.kubernetes.io/instance"] for pod in pods}


@pytest.mark.parametrize("policy", POLICIES)
def test_named_fields_get_pods_and_jobs_admitted(applications, policy):
    kind, spec = POLICIES[policy]
    applications.restrict(kind, **spec)
    applications.apply(logs={"nodeSets": [NODE_SET | {"resources": {"requests": {"cpu": "100m"}}}]})

    def names_fields():
        found = applications.conditions("ReconcileFailed")
        return all(field in found[name].get("message", "") for name, fields in FIELDS.items() for field in fields)

    applications.eventually(names_fields)
    assert not applications.pods()

    applications.apply(**EDITS)
    applications.await_recovery()
    applications.eventually(lambda: job_pods(applications) == {"db", "logs"})


def test_default_pods_are_admitted_with_container_defaults(applications):
    applications.restrict("ResourceQuota", **POLICIES["quota on limits"][1])
    kind, spec = limit_range(default={"cpu": "500m", "memory": "512Mi"})
    applications.restrict(kind, **spec)
    applications.apply()
    applications.await_recovery()
    applications.eventually(lambda: job_pods(applications) == {"db", "logs"})
    assert not applications.events("FailedCreate")
