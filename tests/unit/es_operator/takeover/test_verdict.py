"""When a takeover continues, waits and stops. The spec asks for the commit from the start."""

import pytest
from msgspec.structs import replace

from es_operator.cluster import calls
from es_operator.cluster.state import TakeoverRecord
from es_operator.rollout.overrides import SKIP_ANNOTATION
from es_operator.settings.observation import ALLOCATION_SETTING, AWARENESS_SETTING
from es_operator.settings.rules import restarting_nodes
from es_operator.takeover.observation import ConfirmTakeover
from tests.support.es.observations import (
    NOW,
    asks_for,
    condition,
    copies,
    health,
    next_calls,
    node_set,
    outdated,
    replaced,
    with_cluster,
)
from tests.support.es.takeovers import (
    NODES,
    SETTINGS,
    down,
    reporting,
    takeover_spec,
    taking_over,
    with_pod,
    with_source,
)

A, B, C = NODES
LONG_AGO = {"created": NOW - 700, "ready_since": NOW - 700}
YELLOW = {"health": health("yellow"), "copies": copies("logs", A, B, "")}
RED = {"health": health("red"), "copies": copies("logs", "")}
BROKEN = {
    "cannot start (CrashLoopBackOff)": lambda o: down(o, C, failure_reason="CrashLoopBackOff"),
    "cannot start (init container words": lambda o: down(o, C, init_error="init container words exited with code 1"),
    "cannot start (Unschedulable)": lambda o: down(o, C, failure_reason="Unschedulable", node_name="", **LONG_AGO),
    "has not joined within 2 minutes": lambda o: down(o, C, ready=True, **LONG_AGO),
    "has not become ready within 10 minutes": lambda o: with_pod(o, C, ready=False, **LONG_AGO),
    "has the ID new instead of": lambda o: reporting(o, C, node_id="new"),
    "has the roles [data, master] instead of": lambda o: reporting(o, C, roles=frozenset({"data", "master"})),
    "has lost node.attr.rack=a": lambda o: reporting(o, C, settings=SETTINGS | {"node.attr.rack": ""}),
    "has node.attr.host=h2 instead of h1": lambda o: reporting(o, C, settings=SETTINGS | {"node.attr.host": "h2"}),
    "has lost the plugin analysis-icu": lambda o: reporting(o, C, plugins=frozenset()),
    "needs node.attr.zone": lambda o: reporting(o, A, settings=SETTINGS | {AWARENESS_SETTING: "rack, zone"}),
    "is yellow (it was green)": lambda o: with_cluster(o, **YELLOW),
    "is red (it was green)": lambda o: with_cluster(o, **RED),
}
RECOVERING = {
    "starting": lambda o: down(o, C),
    "being scheduled": lambda o: down(o, C, failure_reason="Unschedulable", node_name=""),
    "terminating": lambda o: down(o, C, terminating=True, **LONG_AGO),
    "not reporting": lambda o: with_source(o, nodes=()),
    "one failed request": lambda o: replaced(o, cluster=None),
    "initializing": lambda o: with_cluster(o, **YELLOW | {"health": health("yellow", initializing_shards=1)}),
    "just back": lambda o: with_pod(with_cluster(o, **YELLOW), C, ready_since=NOW - 30),
}


def progress(observed):
    """Return the pods that the plan deletes, and "commit" if it commits."""
    deleting = calls.RestartNode | calls.ReplaceBrokenPod | calls.ReplaceRejectedNode
    planned = (call for call in next_calls(observed) if isinstance(call, deleting | ConfirmTakeover))
    return [getattr(call, "pod", "commit") for call in planned]


def skipping(observed, rules):
    return replaced(observed, meta=replace(observed.meta, annotations={SKIP_ANNOTATION: rules}))


def test_a_takeover_continues_while_the_nodes_come_back_unchanged():
    assert progress(taking_over(C)) == [B]
    assert progress(taking_over(*NODES)) == ["commit"]


@pytest.mark.parametrize("restarted", [(C,), NODES])
@pytest.mark.parametrize("problem", BROKEN)
def test_a_broken_takeover_stops_and_says_how_to_go_back(problem, restarted):
    observed = BROKEN[problem](taking_over(*restarted))
    assert progress(skipping(observed, "NodesMissing,Red,Recovering,PodsNotReady")) == []
    for type_ in ("TakenOver", "Degraded", "Progressing"):
        found = condition(observed, type_)
        assert found.reason == "TakeoverStopped"
        assert problem in found.message
        assert "kubectl delete -n ns statefulset c-es-all --cascade=orphan" in found.message


@pytest.mark.parametrize("problem", BROKEN)
def test_a_corrected_spec_restarts_only_the_broken_node(problem):
    assert progress(outdated(BROKEN[problem](taking_over(C)))) == [C]


def test_a_correction_that_did_not_help_reaches_no_other_node():
    assert progress(outdated(reporting(taking_over(B, C), C, plugins=frozenset()), B)) == []


@pytest.mark.parametrize("restarted", [(C,), NODES])
@pytest.mark.parametrize("commit", [False, True])
@pytest.mark.parametrize("state", RECOVERING)
def test_a_recovering_cluster_is_awaited(state, commit, restarted):
    observed = RECOVERING[state](taking_over(*restarted, spec=takeover_spec(commit=commit)))
    assert progress(observed) == []
    assert condition(observed, "TakenOver").reason == "TakingOver"
    assert condition(observed, "Progressing").status == "True"


def test_a_lasting_lack_of_a_master_stops_the_takeover():
    observed = replaced(taking_over(C), cluster=None, reported_degraded=True)
    assert "no master responds" in condition(observed, "TakenOver").message


def test_a_pause_does_not_hide_the_stop():
    observed = asks_for(reporting(taking_over(C), C, plugins=frozenset()), takeover_spec(paused=True))
    assert condition(observed, "Degraded").reason == "TakeoverStopped"


def test_a_crashing_pod_of_the_source_gets_only_a_template_that_works():
    observed = down(taking_over(C), B, failure_reason="CrashLoopBackOff")
    assert progress(observed) == [B]
    assert progress(reporting(observed, C, plugins=frozenset())) == []
    assert progress(replaced(down(observed, C, failure_reason="CrashLoopBackOff"), cluster=None)) == []


def test_nodes_restart_one_at_a_time_whatever_max_unavailable_says():
    spec = takeover_spec(node_set("m", roles=["master"]), node_set("d", 4, roles=["data"]), maxUnavailable=3)
    assert next_calls(taking_over(spec=spec))[-1].along == ()


def test_only_variable_attributes_may_change_on_another_kubernetes_node():
    moved = with_pod(taking_over(C), C, node_name="h2")
    changes = {"node.attr.host": "h2", "node.attr.ml.machine_memory": "2", "node.attr.k8s_node": "h2"}
    assert progress(reporting(moved, C, settings=SETTINGS | changes)) == [B]
    assert progress(reporting(moved, C, settings=SETTINGS | {"node.attr.rack": "b"})) == []


def test_a_node_whose_pvc_was_replaced_may_have_another_id():
    assert progress(with_source(reporting(taking_over(C), C, node_id="new"), claims=((f"data-{C}", "new"),))) == [B]


def test_a_yellow_source_may_stay_as_yellow_as_it_was():
    observed = taking_over(*NODES, **YELLOW)
    assert progress(observed) == ["commit"]
    assert progress(with_cluster(observed, copies=copies("logs", A, "", ""))) == []


def test_a_replica_that_a_single_node_cannot_hold_does_not_count():
    observed = taking_over(A, spec=takeover_spec(node_set(count=1)))
    assert progress(with_cluster(observed, health=health("yellow"), copies=copies("new", A, ""))) == ["commit"]


def test_a_user_can_accept_a_difference_but_not_missing_data():
    observed = skipping(taking_over(*NODES), "TakeoverStopped")
    assert progress(reporting(with_cluster(observed, **YELLOW), C, plugins=frozenset())) == ["commit"]
    assert progress(with_cluster(observed, **RED)) == []
    assert progress(reporting(observed, C, node_id="new")) == []


def test_a_record_without_a_baseline_is_checked_as_far_as_possible():
    observed = with_source(taking_over(*NODES), record=TakeoverRecord(eck="search"))
    assert progress(with_cluster(observed, **YELLOW)) == ["commit"]
    assert "are not compared" in condition(observed, "TakenOver").message
    assert progress(with_cluster(observed, **RED)) == []
    assert progress(down(observed, C, ready=True)) == []


def test_the_commit_waits_for_a_template_that_no_node_has_run():
    assert progress(outdated(taking_over(*NODES))) == [C]


def test_a_stopped_takeover_does_not_keep_replicas_from_being_rebuilt():
    observed = with_cluster(down(taking_over(C), C), settings={ALLOCATION_SETTING: "primaries"})
    assert restarting_nodes(observed) == {C}
    assert calls.EnableAllocation(None) in next_calls(with_pod(observed, C, failure_reason="CrashLoopBackOff"))


def test_no_awareness_is_in_effect_that_the_sources_pods_could_not_satisfy():
    observed = with_pod(taking_over(*NODES), C, node_name="h2")
    assert calls.SetAwareness("k8s_node") not in next_calls(observed)
    assert calls.SetAwareness(None) in next_calls(with_cluster(observed, settings={AWARENESS_SETTING: "k8s_node"}))


def test_a_node_that_was_added_is_named_before_going_back():
    grown = taking_over(*NODES, "c-es-all-3", spec=takeover_spec(node_set(count=4), commit=False))
    found = condition(with_source(grown, record=taking_over().source.record), "TakenOver")
    assert found.reason == "AwaitingCommit"
    assert "scale down to remove c-es-all-3" in found.message
