"""Masters that share a Kubernetes node are reported, and on request one is restarted, once."""

from __future__ import annotations

from msgspec.structs import replace

from common.features.rebalance.rules import REBALANCED_ANNOTATION, Imbalance
from es_operator.analyze import analyze
from es_operator.cluster.calls import RestartNode
from tests.support.es.observations import (
    CLOSED_WINDOW,
    condition,
    health,
    next_calls,
    recorded,
    replaced,
    running,
    spec_of,
    with_cluster,
)

PODS = ("c-es-all-0", "c-es-all-1")
CROWDED = Imbalance(node="worker-1", pods=PODS, targets=("worker-3",), movable={pod: f"uid-{pod}" for pod in PODS})


def crowded(**spec):
    return running(spec_of(**spec), imbalance=CROWDED)


def test_by_default_it_is_only_reported():
    assert condition(crowded(), "Balanced").reason == "NodeCrowded"
    assert (analyze(crowded()).annotations, next_calls(crowded())) == ({}, [])


def test_attempt_is_recorded_before_a_master_that_is_not_elected_restarts():
    assert next_calls(crowded(rebalancing="Move")) == []
    assert next_calls(recorded(crowded(rebalancing="Move")))[-1] == RestartNode("c-es-all-1", "uid-c-es-all-1")


def test_restart_waits_for_the_usual_predicates():
    marked = recorded(crowded(rebalancing="Move"))
    assert next_calls(with_cluster(marked, snapshots=("nightly",))) == []
    assert (
        REBALANCED_ANNOTATION
        not in analyze(with_cluster(crowded(rebalancing="Move"), health=health("red"))).annotations
    )


def test_pod_that_returns_to_its_node_is_not_restarted_again():
    marked = recorded(crowded(rebalancing="Move"))
    pods = tuple(replace(pod, uid="new") if pod.name == "c-es-all-1" else pod for pod in marked.pods)
    again = replaced(marked, pods=pods, imbalance=replace(CROWDED, movable={**CROWDED.movable, "c-es-all-1": "new"}))
    assert next_calls(recorded(again)) == []


def test_mark_is_dropped_if_the_masters_are_balanced_before_the_restart():
    balanced = replaced(recorded(crowded(rebalancing="Move")), imbalance=None)
    assert next_calls(recorded(balanced)) == []


def test_it_waits_for_the_window():
    observed = recorded(crowded(rebalancing="Move", **CLOSED_WINDOW))
    assert next_calls(observed) == []
    assert "moving c-es-all-1 off node worker-1" in condition(observed, "MaintenancePending").message
