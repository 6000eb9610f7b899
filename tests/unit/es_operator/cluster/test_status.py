"""The status describes the cluster's current state, whatever the spec says."""

import msgspec
import pytest

from es_operator.analyze import analyze
from es_operator.settings.observation import ALLOCATION_SETTING
from tests.support.es.observations import NOW, asks_for, health, node_set, replaced, running, spec_of, with_cluster
from tests.unit.es_operator.volumes.test_rules_data_safety import condition, pruned
from tests.unit.es_operator.workload.test_objects_eviction import with_pods

INVALID = spec_of(node_set(count=5), config={"cluster.name": "other"})


def without_last_node(observed):
    """Return the cluster just after the last node's pod was replaced."""
    *others, last = observed.pods
    observed = replaced(observed, pods=(*others, msgspec.structs.replace(last, ready=False, created=NOW - 5)))
    return with_cluster(observed, nodes=observed.cluster.nodes[:-1])


def test_a_refused_spec_leaves_nothing_stale():
    observed = pruned(asks_for(without_last_node(running(reported_nodes=3)), INVALID))
    plan = analyze(observed)
    assert (plan.refused, plan.status["ready"], plan.status["phase"]) == (True, "2/3", "Refused")
    assert plan.status["nodeSets"] == [{"name": "c-es-all", "nodes": 3, "ready": 2}]
    assert [condition(observed, type_).status for type_ in ("Degraded", "AtRisk")] == ["True", "True"]


@pytest.mark.parametrize("spec", [spec_of(), spec_of(paused=True), INVALID])
def test_an_outage_is_degraded(spec):
    observed = asks_for(running(), spec)
    assert condition(observed, "Degraded").status == "False"
    assert condition(replaced(with_pods(observed, ready=False), cluster=None), "Degraded").status == "True"
    assert condition(with_cluster(observed, health=health("red")), "Degraded").status == "True"


def test_a_node_that_left_a_green_cluster_is_degraded_until_it_is_back():
    left = without_last_node(running())
    assert condition(replaced(left, reported_nodes=3), "Degraded").reason == "NodesDown"
    assert condition(replaced(left, reported_nodes=2, reported_degraded=True), "Degraded").reason == "NodesDown"
    assert condition(running(reported_nodes=2, reported_degraded=True), "Degraded").status == "False"


def test_a_node_that_is_being_added_or_restarted_is_not_degraded():
    left = without_last_node(running())
    assert condition(replaced(left, reported_nodes=2), "Degraded").status == "False"
    restarting = with_cluster(replaced(left, reported_nodes=3), settings={ALLOCATION_SETTING: "primaries"})
    assert condition(restarting, "Degraded").status == "False"
