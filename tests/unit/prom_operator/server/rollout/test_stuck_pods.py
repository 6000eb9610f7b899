"""Only a pod that is down, outdated and in the way of the rollout is deleted."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Delete, Plan
from prom_operator.server.calls import ConfirmClaims, ResumeRollout
from tests.support.prom.deployed import NO_BUDGET
from tests.support.prom.observations import Cluster, applied, resource
from tests.unit.prom_operator.server.rollout.test_rules import storage_of

ORDERED = {"podManagementPolicy": "OrderedReady"}
PARTITION = {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}}
GONE = {"deletionTimestamp": "2026-01-01T00:00:00Z"}


def rolling(pods: str, kind: str = "Prometheus", status: Any = None, **spec: Any) -> Cluster:
    """Build a rollout from revision a to c, with one letter for each pod: its revision, in upper case if it is ready.

    A pod is missing for `-`, and terminating for `x`.
    """
    manifest = resource(kind, "p", {"replicas": len(pods), **spec})
    manifest["metadata"]["annotations"] = NO_BUDGET
    cluster = Cluster(manifest | {"apiVersion": "monitoring.coreos.com/v1alpha1"} if "Agent" in kind else manifest)
    (live,) = (item for item in applied(cluster.plan(kind=kind)) if item["kind"] == "StatefulSet")
    name = live["metadata"]["name"]
    labels = live["spec"]["template"]["metadata"]["labels"]
    claims = [claim["metadata"]["name"] for claim in live["spec"].get("volumeClaimTemplates", ())]
    counts = {"availableReplicas": sum(map(str.isupper, pods)), "currentReplicas": pods.lower().count("a")}
    counts |= {"replicas": len(pods), "observedGeneration": 1}
    reported = {"currentRevision": "a", "updateRevision": "c", **counts, **(status or {})}
    cluster.put({**live, "metadata": {**live["metadata"], "uid": "set", "generation": 1}, "status": reported})
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": "set", "controller": True}
    for ordinal, state in enumerate(pods):
        metadata = {"name": f"{name}-{ordinal}", "namespace": "default", "uid": str(ordinal), "resourceVersion": "7"}
        metadata |= {"labels": {**labels, "controller-revision-hash": state.lower()}, "ownerReferences": [owner]}
        ready = {"conditions": [{"type": "Ready", "status": str(state.isupper())}]}
        if state != "-":
            metadata |= GONE if state == "x" else {}
            pod_spec = {"volumes": [{"persistentVolumeClaim": {"claimName": f"{c}-{name}-{ordinal}"}} for c in claims]}
            cluster.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": pod_spec, "status": ready})
    return cluster


def deleted(plan: Plan) -> list[int]:
    return [int(step.action.uid) for step in plan.steps if isinstance(step.action, Delete)]


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent", "Alertmanager", "ThanosRuler"])
def test_the_pod_of_a_bad_edit_is_deleted_last(kind: str) -> None:
    plan = rolling("Ab", kind, **{"queryEndpoints": ["query:9090"]} if kind == "ThanosRuler" else {}).plan(kind=kind)
    assert (deleted(plan), plan.steps[-1].action.resource_version) == ([1], "7")
    assert next(c.reason for c in plan.conditions if c.type == "Reconciled") == "ReplacingStuckPod"


@pytest.mark.parametrize(
    ("pods", "spec", "expected"),
    [
        ("bb", {}, [1]),
        ("cb", {}, [1]),
        ("aC", PARTITION, [0]),
        ("bb", ORDERED, [0]),
        ("b-", ORDERED, [0]),
        ("AA", {}, []),
        ("Ac", {}, []),
        ("ac", PARTITION, []),
        ("ac", PARTITION | ORDERED, []),
        ("b-", {}, []),
        ("bx", {}, []),
        ("Ab", {"updateStrategy": {"type": "OnDelete"}}, []),
        ("Ab", {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}}, []),
        ("Ab", {"status": {"observedGeneration": 0}}, []),
        ("bC", {"status": {"availableReplicas": 0}}, []),
    ],
)
def test_which_pod_is_deleted(pods: str, spec: dict[str, Any], expected: list[int]) -> None:
    assert deleted(rolling(pods, **spec).plan()) == expected


def test_a_pod_is_not_deleted_while_it_would_return_with_the_previous_template() -> None:
    plan = rolling("aa").plan()
    call = plan.steps[-1].action
    assert (deleted(plan), type(call), call.partition) == ([], ResumeRollout, 0)


def test_a_pod_stays_while_its_pvc_is_terminating() -> None:
    cluster = rolling("Ab", storage=storage_of("1Gi"))
    claim = "prometheus-p-db-prometheus-p-1"
    check = cluster.plan().steps[-2].action
    assert isinstance(check, ConfirmClaims)
    assert claim in check.claims
    (live,) = (item for item in applied(cluster.plan()) if item["kind"] == "StatefulSet")
    metadata = {"name": claim, "namespace": "default", "labels": live["spec"]["selector"]["matchLabels"], **GONE}
    cluster.put({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata})
    assert deleted(cluster.plan()) == []
