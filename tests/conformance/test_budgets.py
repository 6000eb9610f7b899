"""Two PodDisruptionBudgets never select one pod, because the API server would refuse to evict it."""

import pytest

from common.kube.resource import DISRUPTION_BUDGET, POD
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.suite import create_cluster
from common.testing.kubernetes.documents import name_of
from common.workload.label_selector import selects
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache


def add_budget_for_all_pods(scenario):
    metadata = {"name": "theirs", "namespace": scenario.user.cluster["metadata"]["namespace"]}
    spec = {"selector": {}, "maxUnavailable": 1}
    manifest = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": spec}
    scenario.kubernetes.api.create(manifest)
    scenario.wait(5)


def budgets_by_pod(scenario):
    api = scenario.kubernetes.api
    labels = {pod.name: api.require(POD, pod.name)["metadata"]["labels"] for pod in scenario.adapter.members()}
    budgets = api.all(DISRUPTION_BUDGET)
    return {pod: [name_of(b) for b in budgets if selects(b["spec"]["selector"], own)] for pod, own in labels.items()}


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Prometheus, Cache])
@pytest.mark.parametrize("paused", [False, True])
def test_the_operators_budget_gives_way_and_comes_back(adapter, paused):
    with open_scenario(adapter) as scenario:
        create_cluster(scenario)
        before = budgets_by_pod(scenario)
        assert set(map(len, before.values())) == {1}
        scenario.user.set("paused", paused)
        scenario.wait(5)
        add_budget_for_all_pods(scenario)
        assert budgets_by_pod(scenario) == {pod: ["theirs"] for pod in before}
        scenario.user.set("paused", False)
        scenario.settle()
        scenario.kubernetes.api.delete(DISRUPTION_BUDGET, "theirs")
        scenario.wait(5)
        assert budgets_by_pod(scenario) == before
        scenario.finish()
