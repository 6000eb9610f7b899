"""A PodDisruptionBudget of the user's choice."""

import pytest

from es_operator.operator import OPERATOR
from tests.support.planning import applied, plan, resource

BUDGET = "PodDisruptionBudget/shop-es"


def cluster(**budget):
    spec = {"version": "8.19.0", "nodeSets": [{"name": "all", "count": 3}], "podDisruptionBudget": budget}
    return resource("ElasticsearchCluster", "shop", spec)


def limits(*manifests):
    spec = applied(OPERATOR, *manifests)[BUDGET]["spec"]
    return {name: spec[name] for name in ("maxUnavailable", "minAvailable") if name in spec}


@pytest.mark.parametrize("budget", [{"maxUnavailable": 2}, {"minAvailable": 2}, {"minAvailable": 0}])
def test_a_fixed_budget_applies_although_the_cluster_is_not_green(budget):
    assert limits(cluster()) == {"maxUnavailable": 0}
    assert limits(cluster(**budget)) == budget


def test_a_fixed_budget_allows_no_eviction_that_would_delete_a_volume():
    workload = applied(OPERATOR, cluster())["StatefulSet/shop-es-all"]
    pod = workload["spec"]["template"]
    (pvc,) = workload["spec"]["volumeClaimTemplates"]
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {**pod["metadata"], "name": "shop-es-all-0"}}
    deleted = {"name": "data-shop-es-all-0", "deletionTimestamp": "2026-01-01T00:00:00Z"}
    pvc = {**pvc, "metadata": pvc["metadata"] | deleted}
    assert limits(cluster(minAvailable=1), workload, pod, pvc) == {"maxUnavailable": 0}


def test_a_disabled_budget_is_deleted():
    existing = applied(OPERATOR, cluster())[BUDGET]
    assert BUDGET not in applied(OPERATOR, cluster(enabled=False))
    assert len([s for s in plan(OPERATOR, cluster(enabled=False), existing)["steps"] if s["action"] == "delete"]) == 1
    assert not [s for s in plan(OPERATOR, cluster(), existing)["steps"] if s["action"] == "delete"]


def test_only_one_limit_may_be_set():
    reasons = plan(OPERATOR, cluster(maxUnavailable=1, minAvailable=1))["reasons"]
    assert "spec.podDisruptionBudget: set only one of" in str(reasons)
