"""A failure stays in the status while its cause lasts, and clears without an edit once the cause is gone."""

import time

import pytest

from prom_operator.api.v1 import DEFAULT_VERSION
from tests.integration.chart.applications import NODE_SET
from tests.support.denials import is_green
from tests.support.webhook import Outage, deny, webhook

pytestmark = pytest.mark.timeout(360)
BACKOFF_SECONDS = 90
"""After this long, a backoff that doubles from 5 ms next retries more than 60 s later."""


def is_operator(request):
    return request["userInfo"]["username"].endswith("-operator")


def stays_reported(applications):
    end = time.monotonic() + BACKOFF_SECONDS
    while time.monotonic() < end:
        assert all(applications.conditions("ReconcileFailed").values())
        assert not any(map(is_green, applications.resources().values()))
        time.sleep(0.5)


def test_webhook_that_answers_500(applications):
    def review(request):
        if is_operator(request) and request["kind"]["kind"] == "StatefulSet":
            raise Outage

    with webhook(applications.cluster, applications.namespace, review):
        applications.apply()
        applications.await_failure(
            "Cannot write StatefulSet", 'failed calling webhook "policy.example.com"', "fix that"
        )
        assert not any(applications.conditions("Stalled").values())
        stays_reported(applications)
    applications.await_recovery()


def test_pod_quota_that_is_raised_late(applications):
    applications.restrict("ResourceQuota", hard={"pods": "0"})
    applications.apply()
    applications.await_failure("StatefulSet", "requested: pods=1")
    stays_reported(applications)
    applications.restrict("ResourceQuota", hard={"pods": "10"})
    applications.await_recovery()


def test_pvc_quota(applications):
    applications.restrict("ResourceQuota", hard={"persistentvolumeclaims": "0"})
    applications.apply()
    applications.await_failure("StatefulSet", "requested: persistentvolumeclaims=1", "Raise the ResourceQuota")
    applications.restrict("ResourceQuota", hard={"persistentvolumeclaims": "10"})
    applications.await_recovery()


def test_missing_permission(applications):
    cluster = applications.cluster
    rbac = "rbac.authorization.k8s.io/v1"
    roles = cluster.list_(rbac, "ClusterRole", selector="app.kubernetes.io/instance=triad")
    for role in roles:
        rules = [
            rule | {"verbs": ["get", "list", "watch"]} if "secrets" in rule["resources"] else rule
            for rule in role["rules"]
        ]
        cluster.patch(rbac, "ClusterRole", None, role["metadata"]["name"], {"rules": rules})
    applications.apply()
    applications.await_failure("Secret", 'resource "secrets"', "Grant the operator's ServiceAccount this permission")
    for role in roles:
        cluster.patch(rbac, "ClusterRole", None, role["metadata"]["name"], {"rules": role["rules"]})
    applications.await_recovery()


def test_new_resource_with_an_invalid_stateful_set(applications):
    invalid = {"tolerations": [{"operator": "Sometimes"}]}
    template = {"podTemplate": {"spec": invalid}}
    applications.apply(db=template, logs={"nodeSets": [NODE_SET | template]}, main=invalid)
    applications.await_failure("Cannot write StatefulSet", "tolerations[0].operator")
    assert {c["reason"] for c in applications.conditions("Accepted").values()} == {"Invalid"}
    applications.apply()
    applications.await_recovery()


def test_new_prometheus_gets_the_default_version_after_denied_writes(applications):
    """Without its annotations and StatefulSet, only the status tells it from a resource of release 0.1.0."""
    cluster = applications.cluster
    namespace = applications.namespace

    def review(request):
        frozen = request["kind"]["kind"] in ("Prometheus", "StatefulSet") and not request.get("subResource")
        return deny("frozen") if is_operator(request) and frozen else None

    cluster.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "jobs"}, "data": {"jobs": ""}}, namespace)
    with webhook(cluster, namespace, review):
        applications.apply(main={"additionalScrapeConfigs": {"name": "jobs", "key": "jobs"}})
        applications.eventually(lambda: "StatefulSet" in str(applications.conditions("ReconcileFailed")["main"]))
    applications.await_recovery()
    server = cluster.get("v1", "Pod", namespace, "prometheus-main-0")["spec"]["containers"][0]
    assert server["image"].endswith(f":{DEFAULT_VERSION}")
    applications.eventually(lambda: applications.conditions("ConfigurationComplete")["main"].get("status") == "True")


def test_denied_status_is_reported_as_an_event(applications):
    def review(request):
        return deny("frozen") if is_operator(request) and request.get("subResource") == "status" else None

    with webhook(applications.cluster, applications.namespace, review):
        applications.apply()
        applications.eventually(lambda: applications.events("Forbidden").keys() == {"db", "logs", "main"})
        assert all(note.startswith("Cannot write the status of") for note in applications.events("Forbidden").values())
    applications.await_recovery()
