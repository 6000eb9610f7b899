"""The pure parts of deploy.install and deploy.demo: readiness, diagnostics and timeouts."""

from typing import Any, cast

import pytest
from kubernetes.client.exceptions import ApiException

from deploy.demo.applications import Elasticsearch, Etcd, Prometheus
from deploy.install.cluster import Cluster, manifests_of, pod_is_ready, why_not_ready
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, WaitTimeout, eventually

NO_CLUSTER = cast(Cluster, None)


def _pod(*conditions: dict[str, str], deleted: bool = False, **status: Any) -> dict[str, Any]:
    metadata = {"name": "p"} | ({"deletionTimestamp": "2026-01-01T00:00:00Z"} if deleted else {})
    return {"metadata": metadata, "status": {"conditions": list(conditions), **status}}


READY = {"type": "Ready", "status": "True"}


@pytest.mark.parametrize(("pod", "ready"), [(_pod(READY), True), (_pod(READY, deleted=True), False), (_pod(), False)])
def test_terminating_pod_is_not_ready(pod: dict[str, Any], ready: bool) -> None:
    assert pod_is_ready(pod) is ready


def test_kubelet_and_scheduler_messages_are_reported() -> None:
    pulling = [{"name": "etcd", "state": {"waiting": {"reason": "ErrImagePull", "message": "no such host"}}}]
    assert why_not_ready(_pod(containerStatuses=pulling)) == "etcd: ErrImagePull no such host"
    unscheduled = {"type": "PodScheduled", "status": "False", "message": "0/1 nodes are available"}
    assert why_not_ready(_pod(unscheduled)) == "0/1 nodes are available"


def test_timeout_reports_the_last_state() -> None:
    with pytest.raises(WaitTimeout, match="Timed out after 0 s waiting for three members; last state: 2 members"):
        eventually(lambda: State(False, "2 members"), 0, "three members")


def test_api_errors_are_retried() -> None:
    answers = iter([None, State(True, "ready")])

    def check() -> State:
        if (answer := next(answers)) is None:
            raise ApiException(status=503, reason="Service Unavailable")
        return answer

    assert eventually(check, 5).text == "ready"


@pytest.mark.parametrize(
    ("kind", "spec", "edit", "grows_by"),
    [
        (Etcd, {"size": 3}, {"size": 5}, 2),
        (
            Elasticsearch,
            {"client-node-replicas": 3, "master-node-replicas": 2, "data-node-replicas": 3},
            {"data-node-replicas": 4},
            1,
        ),
        (Prometheus, {"replicas": 1, "shards": 2}, {"replicas": 2}, 2),
    ],
)
def test_scale_up_patch_adds_pods(
    kind: type[Etcd | Elasticsearch | Prometheus], spec: dict[str, int], edit: dict[str, int], grows_by: int
) -> None:
    application = kind(NO_CLUSTER, "v1", "Kind", "default", "name")
    assert application.scale_up_patch(spec)[0] == edit
    assert application.desired_pods(spec | edit) - application.desired_pods(spec) == grows_by


@pytest.mark.parametrize("name", ["etcd", "elasticsearch", "prometheus"])
def test_operator_may_adopt_what_it_creates(name: str) -> None:
    """With OwnerReferencesPermissionEnforcement, as on OpenShift, changing an object's owners requires delete."""
    role = next(m for m in manifests_of(ROOT / f"deploy/{name}/deployment.yaml") if m["kind"] == "ClusterRole")
    applied = [rule for rule in role["rules"] if {"create", "patch"} <= set(rule["verbs"])]
    without_delete = {resource for rule in applied if "delete" not in rule["verbs"] for resource in rule["resources"]}
    assert applied
    assert without_delete <= {"storageclasses", "persistentvolumeclaims", "serviceaccounts"}, "only these get no owner"
