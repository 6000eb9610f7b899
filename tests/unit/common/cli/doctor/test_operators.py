"""Judging the Kubernetes version, an operator's Deployment and the statuses that it wrote."""

from types import SimpleNamespace

import pytest

from common.cli.doctor.operators import Installation, check_kinds, judge_installation, judge_statuses, judge_version
from common.cli.features.cluster import Cluster
from common.cli.status.causes import Events, pod_causes
from common.text import epoch
from etcd_operator.cli import APPLICATION
from prom_operator.cli import APPLICATION as PROMETHEUS

NOON = "2026-01-01T12:00:00Z"


def installation(*arguments, available=1, replicas=1):
    metadata = {"name": "etcd-operator", "namespace": "triad"}
    deployment = {"metadata": metadata, "spec": {"replicas": replicas}, "status": {"availableReplicas": available}}
    return Installation(APPLICATION, deployment, {"args": ["etcd_operator", "run", *arguments], "image": "triad:1"})


@pytest.mark.parametrize(
    ("version", "result"),
    [("v1.29.9", "failed"), ("v1.4.0", "failed"), ("v1.30.0-eks-7f9249a", "ok"), ("devel", "not checked")],
)
def test_version(version, result):
    assert judge_version(version).result == result


@pytest.mark.parametrize(
    ("arguments", "watched"),
    [
        ((), ["triad"]),
        (("--namespace=a,b",), ["a", "b"]),
        (("--namespace", "a"), ["a"]),
        (("--all-namespaces",), None),
        (("--namespace=$(WATCHED)",), None),
    ],
)
def test_watched_namespaces(arguments, watched):
    assert installation(*arguments).watched == watched


def test_an_available_operator_also_needs_a_current_lease():
    lease = {"spec": {"holderIdentity": "pod", "renewTime": NOON, "leaseDurationSeconds": 15}}
    elected = installation("--leader-elect")
    noon = epoch(NOON)
    assert judge_installation(elected, lease, noon + 10).result == "ok"
    assert judge_installation(elected, lease, noon + 20).result == "failed"
    assert judge_installation(elected, None, noon).result == "failed"
    assert judge_installation(installation(replicas=2), None, noon).result == "warning"


@pytest.mark.parametrize(
    ("status", "waited", "result"),
    [
        ({"observedGeneration": 2}, 600, "ok"),
        ({"conditions": [{"observedGeneration": 2}]}, 600, "ok"),
        ({"observedGeneration": 1}, 5, "warning"),
        ({"observedGeneration": 1}, 600, "failed"),
        ({"observedGeneration": "2", "conditions": 3}, 600, "failed"),
    ],
)
def test_the_wait_for_an_operator_starts_with_the_last_edit(status, waited, result):
    metadata = {"name": "db", "namespace": "shop", "generation": 2, "creationTimestamp": "2025-01-01T00:00:00Z"}
    metadata["managedFields"] = [{"time": NOON, "fieldsV1": {"f:spec": {}}}]
    cluster = Cluster(APPLICATION, APPLICATION.clusters[0], {"metadata": metadata, "status": status})
    assert [finding.result for finding in judge_statuses([cluster], epoch(NOON) + waited)] == [result]


def kinds_finding(is_missing):
    survey = SimpleNamespace(applications=[PROMETHEUS], unlisted=[], serves=lambda resource: not is_missing(resource))
    [finding] = check_kinds(survey)
    return finding


def test_crds_of_kube_prometheus_stack_are_complete():
    """They serve AlertmanagerConfig only as v1alpha1."""
    assert kinds_finding(lambda resource: resource.version == "v1beta1").result == "ok"


def test_remedy_for_a_missing_crd_replaces_no_other():
    finding = kinds_finding(lambda resource: resource.kind == "PrometheusSnapshot")
    assert finding.result == "warning"
    assert "crds | kubectl create -f -" in finding.remedy and "apply" not in finding.remedy


def test_pending_pod_is_diagnosed_without_its_log():
    unschedulable = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "No cpu"}
    pod = {"metadata": {"name": "a", "uid": "u"}, "status": {"phase": "Pending", "conditions": [unschedulable]}}
    pending = installation(available=0)
    finding = judge_installation(pending, None, 0, list(pod_causes(pod, Events([]), 0)))
    assert finding.message.endswith("has no available pod: Unschedulable: No cpu") and "logs" not in finding.remedy
    denied = {"type": "ReplicaFailure", "status": "True", "message": "exceeded quota"}
    pending.deployment["status"]["conditions"] = [denied]
    assert judge_installation(pending, None, 0).message.endswith("has no available pod: exceeded quota")
