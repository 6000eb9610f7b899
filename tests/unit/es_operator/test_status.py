"""The status describes the present, whatever the spec says."""

import msgspec
import pytest

from es_operator.analyze import analyze
from es_operator.observation import ALLOCATION
from tests.support.es.observations import NOW, asks_for, health, node_set, replaced, running, spec_of, with_cluster
from tests.unit.es_operator.test_data_safety import condition, pruned
from tests.unit.es_operator.test_node_drains import with_pods

INVALID = spec_of(node_set(count=5), config={"cluster.name": "other"})


def without_last_node(seen):
    """Its pod was replaced a moment ago."""
    *others, last = seen.pods
    seen = replaced(seen, pods=(*others, msgspec.structs.replace(last, ready=False, created=NOW - 5)))
    return with_cluster(seen, nodes=seen.cluster.nodes[:-1])


def test_a_refused_spec_leaves_nothing_stale():
    seen = pruned(asks_for(without_last_node(running(reported_nodes=3)), INVALID))
    plan = analyze(seen)
    assert (plan.refused, plan.status["ready"], plan.status["phase"]) == (True, "2/3", "Refused")
    assert plan.status["nodeSets"] == [{"name": "c-es-all", "nodes": 3, "ready": 2}]
    assert [condition(seen, type_).status for type_ in ("Degraded", "AtRisk")] == ["True", "True"]


@pytest.mark.parametrize("spec", [spec_of(), spec_of(paused=True), INVALID])
def test_an_outage_is_degraded(spec):
    seen = asks_for(running(), spec)
    assert condition(seen, "Degraded").status == "False"
    assert condition(replaced(with_pods(seen, ready=False), cluster=None), "Degraded").status == "True"
    assert condition(with_cluster(seen, health=health("red")), "Degraded").status == "True"


def test_a_node_that_left_a_green_cluster_is_degraded_until_it_is_back():
    left = without_last_node(running())
    assert condition(replaced(left, reported_nodes=3), "Degraded").reason == "NodesDown"
    assert condition(replaced(left, reported_nodes=2, reported_degraded=True), "Degraded").reason == "NodesDown"
    assert condition(running(reported_nodes=2, reported_degraded=True), "Degraded").status == "False"


def test_a_node_that_is_being_added_or_restarted_is_not_degraded():
    left = without_last_node(running())
    assert condition(replaced(left, reported_nodes=2), "Degraded").status == "False"
    restarting = with_cluster(replaced(left, reported_nodes=3), settings={ALLOCATION: "primaries"})
    assert condition(restarting, "Degraded").status == "False"
