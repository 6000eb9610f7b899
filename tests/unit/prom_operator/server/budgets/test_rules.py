"""PodDisruptionBudgets, which give way to those of others."""

import pytest

from common.control.plan import Delete
from common.kube.compare import with_applied_hash
from common.kube.resource import DISRUPTION_BUDGET
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION
from tests.support.prom.deployed import NO_BUDGET, SPECS, Deployed, actions, condition
from tests.support.prom.observations import NAMESPACE, NO_SAFE_DEFAULTS, applied

TYPE = "DisruptionBudgetApplied"


def budgets(plan):
    return {m["metadata"]["name"]: m for m in applied(plan) if m["kind"] == "PodDisruptionBudget"}


def deleted(plan):
    return [item.name for item in actions(plan, Delete) if item.kind == "PodDisruptionBudget"]


def budgeted(kind="Prometheus", **spec):
    world = Deployed(kind, annotations=NO_SAFE_DEFAULTS, **spec)
    for manifest in budgets(world.annotate({BUDGET_ANNOTATION: "true"})).values():
        world.put(with_applied_hash(manifest))
    return world


def foreign(selector, name="theirs", **labels):
    metadata = {"name": name, "namespace": NAMESPACE, "labels": labels, "resourceVersion": "9"}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": metadata,
        "spec": {"selector": selector},
    }


@pytest.mark.parametrize("server", [{"annotations": NO_SAFE_DEFAULTS}, {"annotations": NO_BUDGET}, {"replicas": 1}])
def test_an_earlier_server_and_a_single_replica_get_no_budget(server):
    plan = Deployed(**server).next_plan()
    assert not budgets(plan)
    assert TYPE not in [c.type for c in plan.conditions]


@pytest.mark.parametrize("kind", SPECS)
def test_the_default_budget_gives_way_to_a_later_one_without_a_warning(kind):
    world = Deployed(kind)
    plan = world.next_plan()
    assert budgets(plan)[world.name]["spec"]["maxUnavailable"] == 1
    world.annotate(dict(plan.annotations))
    world.put(foreign({}))
    theirs = world.world.store(DISRUPTION_BUDGET).get(NAMESPACE, "theirs")
    assert world.key in world.operator.affected(DISRUPTION_BUDGET, None, theirs, world.world)
    plan = world.next_plan()
    assert (budgets(plan), deleted(plan)) == ({}, [world.name])
    assert TYPE not in [c.type for c in plan.conditions]


@pytest.mark.parametrize("kind", SPECS)
def test_a_budget_selects_the_pods_of_its_stateful_set(kind):
    world = budgeted(kind)
    plan = world.next_plan()
    spec = budgets(plan)[world.name]["spec"]
    assert (spec["selector"], spec["maxUnavailable"]) == (world.stateful_sets[world.name]["spec"]["selector"], 1)
    assert condition(plan, TYPE).status == "True"


def test_budgets_follow_the_shards_and_the_annotation():
    world = budgeted(shards=2)
    assert list(budgets(world.next_plan())) == ["prometheus-x", "prometheus-x-shard-1"]
    assert deleted(world.edit(shards=1)) == ["prometheus-x-shard-1"]
    plan = world.annotate({BUDGET_ANNOTATION: None})
    assert (budgets(plan), deleted(plan)) == ({}, ["prometheus-x", "prometheus-x-shard-1"])


@pytest.mark.parametrize(
    "selector",
    [
        {},
        {"matchLabels": {"app.kubernetes.io/name": "prometheus", "prometheus": "x"}},
        {"matchExpressions": [{"key": "app.kubernetes.io/version", "operator": "Exists"}]},
    ],
)
def test_our_budget_gives_way_to_another_for_the_same_pods(selector):
    world = budgeted()
    world.put(foreign(selector))
    plan = world.next_plan()
    assert (budgets(plan), deleted(plan)) == ({}, ["prometheus-x"])
    assert (condition(plan, TYPE).status, condition(plan, TYPE).reason) == ("False", "OtherBudgetExists")
    assert "theirs" in condition(plan, TYPE).message


@pytest.mark.parametrize("selector", [None, {"matchLabels": {"prometheus": "y"}}])
def test_a_budget_for_other_pods_is_ignored(selector):
    world = budgeted()
    world.put(foreign(selector))
    assert list(budgets(world.next_plan())) == ["prometheus-x"]


@pytest.mark.parametrize("value", ["true", "false"])
def test_a_foreign_budget_with_our_name_and_labels_is_neither_changed_nor_deleted(value):
    world = Deployed(annotations=NO_BUDGET)
    world.put(foreign(None, world.name, **world.stateful_sets[world.name]["metadata"]["labels"]))
    plan = world.annotate({BUDGET_ANNOTATION: value})
    assert (budgets(plan), deleted(plan)) == ({}, [])


def test_an_invalid_value_keeps_the_existing_budgets_and_adds_none():
    world = budgeted()
    world.edit(shards=2)
    plan = world.annotate({BUDGET_ANNOTATION: "yes"})
    assert (list(budgets(plan)), deleted(plan)) == (["prometheus-x"], [])
    assert condition(plan, TYPE).reason == "InvalidAnnotation"


def test_no_pod_is_evicted_while_a_pvc_is_being_deleted():
    world = budgeted()
    world.delete_pvc()
    assert budgets(world.next_plan())[world.name]["spec"]["maxUnavailable"] == 0


@pytest.mark.parametrize("kind", SPECS)
def test_the_budget_of_a_paused_server_gives_way_too(kind):
    world = budgeted(kind)
    world.put(foreign({}))
    plan = world.edit(paused=True)
    assert (deleted(plan), len(plan.steps)) == ([world.name], 1)


def test_a_paused_server_keeps_its_budgets():
    world = budgeted()
    world.annotate({BUDGET_ANNOTATION: None})
    assert not world.edit(paused=True).steps
