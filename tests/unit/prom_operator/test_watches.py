"""Which resources a watch event requeues."""

from collections.abc import Iterable
from typing import Any

from common.control.key import Key
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import DISRUPTION_BUDGET, NAMESPACE, POD, SERVICE, SERVICE_MONITOR
from common.workload.names import INSTANCE_LABEL, standard_labels
from prom_operator.api import v1_snapshot
from prom_operator.api.v1 import KIND
from prom_operator.server.observe_views import REFERENCED_SECRET
from prom_operator.server.volumes.job_observation import SERVER_KIND_LABEL
from tests.support.prom.observations import Cluster, Manifest, prometheus, service_monitor

TEAMS: dict[str, Any] = {"serviceMonitorSelector": {"matchLabels": {"team": "a"}}}


def names(keys: Iterable[Key]) -> list[str]:
    found = list(keys)
    assert {k.kind for k in found} <= {KIND.key}
    return sorted(k.name for k in found)


def change(cluster: Cluster, manifest: Manifest) -> list[str]:
    """Store the object and return the requeued resources."""
    store = cluster.world.store(SERVICE_MONITOR)
    meta = manifest["metadata"]
    old = store.get(meta["namespace"], meta["name"])
    cluster.put(manifest)
    new = store.get(meta["namespace"], meta["name"])
    return names(cluster.operator.affected(SERVICE_MONITOR, old, new, cluster.world))


def test_monitor_requeues_only_servers_that_select_it() -> None:
    cluster = Cluster(prometheus("a", **TEAMS), prometheus("all", serviceMonitorSelector={}), prometheus("none"))
    assert change(cluster, service_monitor(team="a")) == ["a", "all"]
    assert change(cluster, service_monitor("other", team="b")) == ["all"]


def test_a_budget_requeues_the_servers_that_ask_for_one_unless_only_its_status_changes() -> None:
    asking = prometheus("a")
    asking["metadata"]["annotations"] = {"triad.dev/disruption-budget": "true"}
    metadata = {"name": "theirs", "namespace": "default"}
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": {}}
    cluster = Cluster(asking, prometheus("b"), budget)
    (found,) = cluster.world.store(DISRUPTION_BUDGET).all()
    assert names(cluster.operator.affected(DISRUPTION_BUDGET, found, None, cluster.world)) == ["a"]
    assert names(cluster.operator.affected(DISRUPTION_BUDGET, found, found, cluster.world)) == []


def test_pod_that_searches_for_backups_requeues_the_server() -> None:
    metadata = {"name": "daily", "namespace": "default"}
    spec = {"prometheusName": "a", "schedule": "@daily", "destination": {"bucket": "backups"}}
    schedule = {"apiVersion": "data.triad.dev/v1", "kind": "PrometheusSnapshot", "metadata": metadata, "spec": spec}
    cluster = Cluster(prometheus("a"), prometheus("b"), schedule)
    labels = standard_labels("prometheus-operator", "search", v1_snapshot.KIND.key, "daily")
    pod = Object(metadata=ObjectMeta(name="search", namespace="default", labels=labels))
    assert names(cluster.operator.affected(POD, pod, pod, cluster.world)) == ["a"]


def test_deleted_pod_of_a_volume_job_requeues_the_server() -> None:
    cluster = Cluster(prometheus("a"), prometheus("b"))
    labels = {SERVER_KIND_LABEL: KIND.key, INSTANCE_LABEL: "a"}
    pod = Object(metadata=ObjectMeta(name="copy", namespace="default", labels=labels))
    assert names(cluster.operator.affected(POD, pod, None, cluster.world)) == ["a"]


def test_deselected_monitor_requeues_its_previous_server() -> None:
    cluster = Cluster(prometheus("a", **TEAMS), service_monitor(team="a"))
    assert change(cluster, service_monitor(team="b")) == ["a"]


def test_irrelevant_change_requeues_nothing() -> None:
    cluster = Cluster(prometheus("a", **TEAMS), service_monitor(team="a"))
    again: Any = service_monitor(team="a")
    again["metadata"]["annotations"] = {"touched": "yes"}
    assert change(cluster, again) == []


def test_namespace_selector_matches_other_namespaces() -> None:
    selector: dict[str, Any] = {
        "serviceMonitorSelector": {},
        "serviceMonitorNamespaceSelector": {"matchLabels": {"team": "a"}},
    }
    cluster = Cluster(
        prometheus("own", serviceMonitorSelector={}), prometheus("a", **selector),
        namespaces={"default": {}, "x": {"team": "a"}},
    )  # fmt: skip
    assert change(cluster, service_monitor(namespace="x")) == ["a"]
    assert change(cluster, service_monitor()) == ["own"]


def test_relabeled_namespace_requeues_servers_with_a_namespace_selector() -> None:
    cluster = Cluster(
        prometheus("own", serviceMonitorSelector={}), prometheus("all", serviceMonitorNamespaceSelector={})
    )
    store = cluster.world.store(NAMESPACE)
    old = store.get("", "default")
    assert names(cluster.operator.affected(NAMESPACE, old, old, cluster.world)) == []
    assert names(cluster.operator.affected(NAMESPACE, None, old, cluster.world)) == ["all"]


def test_referenced_secret_requeues_its_referrers() -> None:
    end = {"port": "web", "authorization": {"credentials": {"name": "s", "key": "k"}}}
    cluster = Cluster(prometheus("a", **TEAMS), prometheus("b"), service_monitor(endpoints=[end], team="a"))
    cluster.plan("a")
    cluster.plan("b")
    cluster.secret_there("s")
    cluster.secret_there("other")
    store = cluster.world.store(REFERENCED_SECRET)
    assert names(cluster.operator.affected(REFERENCED_SECRET, None, store.get("default", "s"), cluster.world)) == ["a"]
    assert names(cluster.operator.affected(REFERENCED_SECRET, None, store.get("default", "other"), cluster.world)) == []


def test_shared_service_requeues_its_owners() -> None:
    cluster = Cluster(prometheus("a"), prometheus("b"))
    cluster.settle("a")
    service = cluster.world.store(SERVICE).get("default", "prometheus-operated")
    assert names(cluster.operator.affected(SERVICE, service, None, cluster.world)) == ["a", "b"]
    assert names(cluster.operator.affected(SERVICE, service, service, cluster.world)) == ["a"]
