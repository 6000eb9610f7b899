"""The steps and status that are planned for a Prometheus."""

from typing import Any

import pytest

from common.control.plan import Call, Condition, Delete, Plan
from common.workload.volume_refresh import REFRESH_DELAYS_SECONDS, VolumeRefresh
from prom_operator.server.calls import RefreshPods
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    Manifest,
    applied,
    find_applied,
    prometheus,
    refusal,
    rules,
    service_monitor,
)

STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}}
LARGER = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "3Gi"}}}}}
SMALLER = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}


def condition(plan: Plan, type_: str) -> Condition:
    return next(c for c in plan.conditions if c.type == type_)


def deletes(plan: Plan) -> list[Delete]:
    return [s.action for s in plan.steps if isinstance(s.action, Delete)]


def refreshed(plan: Plan) -> list[str]:
    return [name for s in plan.steps if isinstance(s.action, RefreshPods) for name, _ in s.action.pods]


def pod(name: str, refresh: str = "", **status: Any) -> Manifest:
    labels = {"triad.dev/kind": "Prometheus.monitoring.coreos.com", "app.kubernetes.io/instance": "p"}
    annotations = {"triad.dev/configuration": refresh} if refresh else {}
    metadata = {
        "name": name,
        "namespace": "default",
        "uid": f"uid-{name}",
        "labels": labels,
        "annotations": annotations,
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running", **status}}


def running(cluster: Cluster, name: str = "prometheus-p", **status: int) -> None:
    """Set the status of the StatefulSet."""
    plan = cluster.plan()
    live = find_applied(plan, "StatefulSet", name)
    metadata = {**live["metadata"], "uid": f"uid-{name}", "generation": 1}
    cluster.put({**live, "metadata": metadata, "status": {"observedGeneration": 1, **status}})


def test_a_new_prometheus_gets_all_its_objects_files_first() -> None:
    plan = Cluster(prometheus(**EVERYTHING)).plan()
    assert [(m["kind"], m["metadata"]["name"]) for m in applied(plan)] == [
        ("Secret", "prometheus-p"),
        ("ConfigMap", "prometheus-p-rulefiles-0"),
        ("StatefulSet", "prometheus-p"),
        ("Service", "prometheus-operated"),
    ]
    assert all(m["metadata"]["namespace"] == "default" for m in applied(plan))
    assert plan.requeue_after is None


def test_every_object_but_the_shared_service_is_owned() -> None:
    for manifest in applied(Cluster(prometheus(**EVERYTHING)).plan())[:-1]:
        (owner,) = manifest["metadata"]["ownerReferences"]
        assert (owner["kind"], owner["uid"], owner["controller"]) == ("Prometheus", "uid-p", True)
        assert manifest["metadata"]["labels"]["app.kubernetes.io/instance"] == "p"


def test_paused() -> None:
    cluster = Cluster(prometheus(paused=True, **EVERYTHING))
    plan = cluster.plan()
    assert plan.steps == ()
    assert plan.status["paused"] is True
    assert condition(plan, "Reconciled").reason == "Paused"


def test_nothing_is_created_in_a_terminating_namespace() -> None:
    cluster = Cluster(prometheus(**EVERYTHING))
    metadata = {"name": "default", "deletionTimestamp": "2026-01-01T00:00:00Z"}
    cluster.put({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    assert cluster.plan().steps == ()


def test_pause_takes_precedence_over_validation() -> None:
    assert refusal(paused=True, version="nonsense") == ""


def test_available_counts_every_shard() -> None:
    cluster = Cluster(prometheus(replicas=2, shards=2))
    cluster.settle()
    running(cluster, replicas=2, updatedReplicas=2, availableReplicas=2)
    running(cluster, "prometheus-p-shard-1", replicas=2, updatedReplicas=1, availableReplicas=1)
    plan = cluster.plan()
    assert condition(plan, "Available").status == "False"
    assert condition(plan, "Available").message == "3 of 4 pods are available"
    assert plan.status["shardStatuses"][1] == {
        "shardID": "1", "replicas": 2, "updatedReplicas": 1, "availableReplicas": 1, "unavailableReplicas": 1,
    }  # fmt: skip
    running(cluster, "prometheus-p-shard-1", replicas=2, updatedReplicas=2, availableReplicas=2)
    assert condition(cluster.plan(), "Available").status == "True"


def test_zero_replicas_are_available_immediately() -> None:
    assert condition(Cluster(prometheus(replicas=0)).plan(), "Available").status == "True"


def test_resize_changes_no_pod() -> None:
    cluster = Cluster(prometheus(replicas=1))
    before = find_applied(cluster.settle(), "StatefulSet", "prometheus-p")
    cluster.put(prometheus(replicas=3))
    after = find_applied(cluster.plan(), "StatefulSet", "prometheus-p")
    assert after["spec"] == {**before["spec"], "replicas": 3, "minReadySeconds": 40}


def test_running_pods_are_refreshed_once_for_a_new_configuration() -> None:
    cluster = Cluster(prometheus(**EVERYTHING), service_monitor("a"))
    cluster.settle()
    cluster.put(pod("prometheus-p-0"))
    cluster.put(pod("prometheus-p-1", phase="Pending"))
    plan = cluster.plan()
    assert refreshed(plan) == ["prometheus-p-0"]
    (call,) = [s.action for s in plan.steps if isinstance(s.action, Call)]
    assert isinstance(call, RefreshPods)
    assert isinstance(plan.steps[-1].action, Call), "the pods are refreshed after the files are written"
    refresh = VolumeRefresh(call.told.digest, len(REFRESH_DELAYS_SECONDS) - 1, call.told.at)
    cluster.put(pod("prometheus-p-0", refresh=str(refresh)))
    assert refreshed(cluster.plan()) == []
    assert cluster.plan().requeue_after is None
    cluster.put(service_monitor("b"))
    assert refreshed(cluster.plan()) == ["prometheus-p-0"]


def test_refresh_is_repeated_in_case_the_kubelet_read_a_stale_secret() -> None:
    cluster = Cluster(prometheus())
    cluster.settle()
    cluster.put(pod("prometheus-p-0"))
    (call,) = [s.action for s in cluster.plan().steps if isinstance(s.action, RefreshPods)]
    times = []
    now = call.told.at
    for _ in range(len(REFRESH_DELAYS_SECONDS) - 1):
        cluster.put(pod("prometheus-p-0", refresh=str(call.told)))
        plan = cluster.plan()
        assert refreshed(plan) == []
        assert plan.requeue_after is not None
        now += plan.requeue_after
        times.append(now - call.told.at)
        cluster.time = now
        (call,) = [s.action for s in cluster.plan().steps if isinstance(s.action, RefreshPods)]
    assert times == [5]
    cluster.put(pod("prometheus-p-0", refresh=str(call.told)))
    assert cluster.plan().requeue_after is None


def test_a_new_configuration_does_not_touch_the_pod_template() -> None:
    cluster = Cluster(prometheus(**EVERYTHING))
    before = find_applied(cluster.plan(), "StatefulSet", "prometheus-p")
    cluster.put(service_monitor())
    cluster.put(rules("r", {"record": "a", "expr": "1"}))
    assert find_applied(cluster.plan(), "StatefulSet", "prometheus-p") == before


@pytest.mark.parametrize(
    "change",
    [{"storage": LARGER}, {"serviceName": "mine"}, {"podManagementPolicy": "OrderedReady"}, {"storage": None}],
)
def test_immutable_change_recreates_the_stateful_set_and_keeps_its_pods(change: dict[str, Any]) -> None:
    cluster = Cluster(prometheus(storage=STORAGE))
    cluster.settle()
    assert deletes(cluster.plan()) == []
    cluster.put(prometheus(**{"storage": STORAGE, **change}))
    plan = cluster.plan()
    (delete,) = deletes(plan)
    assert (delete.kind, delete.name, delete.propagation) == ("StatefulSet", "prometheus-p", "Orphan")
    assert delete.uid == "uid-prometheus-p"
    assert applied(plan) == []


def test_volumes_do_not_shrink_without_a_record_of_the_previous_spec() -> None:
    cluster = Cluster(prometheus(storage=STORAGE))
    cluster.settle()
    cluster.put(prometheus(storage=SMALLER))
    plan = cluster.plan()
    assert plan.refused
    assert plan.reasons[0].code == "StorageShrinks"


def test_downgrade_across_the_storage_format_change_is_refused() -> None:
    cluster = Cluster(prometheus(version="v3.5.0"))
    cluster.settle()
    cluster.put(prometheus(version="v2.53.0"))
    assert cluster.plan().reasons[0].code == "DowngradeNotPossible"
    cluster.put(prometheus(version="v2.55.0"))
    assert not cluster.plan().refused


def test_surplus_shards_are_deleted() -> None:
    cluster = Cluster(prometheus(shards=2))
    cluster.settle()
    cluster.put(prometheus(shards=1))
    assert [(d.kind, d.name) for d in deletes(cluster.plan())] == [("StatefulSet", "prometheus-p-shard-1")]


def test_surplus_files_are_deleted_once_no_pod_mounts_them() -> None:
    long = {"alert": "a", "expr": "up", "annotations": {"x": "y" * 400_000}}
    cluster = Cluster(prometheus(**EVERYTHING), rules("a", long), rules("b", long))
    cluster.settle()
    cluster.put(rules("b", {"record": "a", "expr": "1"}))
    running(cluster, replicas=1, updatedReplicas=0)
    assert deletes(cluster.plan()) == []
    running(cluster, replicas=1, updatedReplicas=1)
    assert [d.name for d in deletes(cluster.plan())] == ["prometheus-p-rulefiles-1"]


def test_the_service_is_shared() -> None:
    cluster = Cluster(prometheus("a"), prometheus("b"))
    first = find_applied(cluster.settle("a"), "Service", "prometheus-operated")
    assert [o["name"] for o in first["metadata"]["ownerReferences"]] == ["a", "b"]
    assert not any(o.get("controller") for o in first["metadata"]["ownerReferences"])
    new = prometheus("c", storage={"emptyDir": {}})
    new["metadata"]["creationTimestamp"] = "2027-01-15T08:00:00Z"
    cluster.put(new)
    assert find_applied(cluster.plan("a"), "Service", "prometheus-operated") == first, (
        "an existing owner does not rewrite the list"
    )
    for name, why in (("b", "its observation may be stale"), ("c", "more resources may be created soon")):
        assert "Service" not in {manifest["kind"] for manifest in applied(cluster.plan(name))}, why
    wait = cluster.plan("c").requeue_after
    assert wait is not None
    assert 3 <= wait <= 6
    cluster.time += wait
    third = find_applied(cluster.plan("c"), "Service", "prometheus-operated")
    assert [o["name"] for o in third["metadata"]["ownerReferences"]] == ["a", "b", "c"]


def test_ignored_fields_are_reported() -> None:
    plan = Cluster(prometheus(podMetadata={"name": "x"}, **EVERYTHING)).plan()
    assert condition(plan, "FieldsNotActedOn").message.endswith("spec.podMetadata.name")
    assert not [c for c in Cluster(prometheus()).plan().conditions if c.type == "FieldsNotActedOn"]


@pytest.mark.parametrize("name", ["x" * 42, "a.b"])
def test_names_that_are_invalid_for_pods_are_refused(name: str) -> None:
    plan = Cluster(prometheus(name)).plan(name)
    assert plan.refused
    assert plan.reasons[0].code in ("NameTooLong", "NameNotUsable")


def test_the_longest_name() -> None:
    assert not Cluster(prometheus("x" * 41)).plan("x" * 41).refused
