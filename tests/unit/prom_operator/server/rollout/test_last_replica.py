"""What an edit does while a replica is down. tests/conformance/prom/test_last_replica.py follows whole rollouts."""

import pytest

from common.sdk import Delete
from prom_operator.server import calls
from prom_operator.server.names import PAUSED_ROLLOUT
from tests.support.prom.deployed import CLOSED, SPECS, Deployed, actions, condition
from tests.support.prom.observations import find_applied
from tests.support.prom.operations import FakePodLookup, accepted, disrupted, start_rollout
from tests.unit.prom_operator.cli.test_forecast import claim, predict, waves

EDIT = {"logLevel": "debug"}


def power_off(world, ordinal=0):
    conditions = [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]
    world.put({**world.pods[f"{world.name}-{ordinal}"], "status": {"phase": "Running", "conditions": conditions}})
    world.change_stateful_set(status={"availableReplicas": world.spec["replicas"] - 1})


def strategy(world, plan):
    return find_applied(plan, "StatefulSet", world.name)["spec"]["updateStrategy"]["type"]


def held():
    world = accepted()
    world.world.lookup = FakePodLookup(world)
    power_off(world)
    start_rollout(world, **EDIT)
    return world


@pytest.mark.parametrize("kind", SPECS)
def test_no_pod_is_replaced_while_the_node_of_the_other_replica_is_off(kind):
    world = Deployed(kind)
    power_off(world)
    plan = world.edit(**EDIT)
    assert (strategy(world, plan), actions(plan, Delete)) == ("OnDelete", [])


def test_a_held_rollout_is_reported_and_continues_when_the_node_returns():
    world = held()
    plan = world.next_plan()
    assert actions(plan, Delete) == []
    assert "prometheus-x-1 keeps running until prometheus-x-0" in condition(plan, "Reconciled").message
    assert [status.state for status in plan.operations] == ["Waiting"]
    world.put(world.pods["prometheus-x-0"])
    world.change_stateful_set(status={"availableReplicas": 2})
    plan = world.next_plan()
    assert strategy(world, plan) == "RollingUpdate"
    assert [call.ready for call in actions(plan, calls.ConfirmReplicas)] == [("prometheus-x-0",)]
    assert condition(world.annotate(CLOSED), "Reconciled").reason == "MaintenancePending"


@pytest.mark.parametrize("replicas", [1, 3])
def test_a_rollout_goes_on_if_another_replica_is_live_or_none_exists(replicas):
    world = Deployed(replicas=replicas)
    if replicas > 1:
        power_off(world)
    assert strategy(world, world.edit(**EDIT)) == "RollingUpdate"


def test_the_last_live_replica_keeps_running_without_a_warm_up_too():
    world = Deployed(minReadySeconds=0)
    power_off(world)
    assert strategy(world, world.edit(**EDIT)) == "OnDelete"


def test_a_replica_that_has_only_just_become_ready_does_not_count():
    world = Deployed(minReadySeconds=30)
    world.change_stateful_set(status={"availableReplicas": 1})
    assert strategy(world, world.edit(**EDIT)) == "OnDelete"


def test_a_rollout_that_the_controller_holds_is_reported():
    world = accepted()
    power_off(world, 1)
    start_rollout(world, **EDIT)
    assert "prometheus-x-1, whose node does not respond" in condition(world.next_plan(), "Reconciled").message


def test_a_pause_ends_in_a_hold():
    world = held()
    paused = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    world.change_stateful_set(annotations={PAUSED_ROLLOUT: "0"}, spec={"updateStrategy": paused})
    changes = actions(world.next_plan(), calls.SetOnDeleteStrategy, calls.ResumeRollout)
    assert changes == [calls.SetOnDeleteStrategy(world.name, world.name)]


@pytest.mark.parametrize("edit", [{"replicas": 1}, {"storage": claim(name="other")}], ids=["scale-down", "new volume"])
def test_the_last_live_replica_is_not_deleted_while_the_other_node_is_off(edit):
    world = accepted()
    world.annotate({"triad.dev/accept-risks": "AbandonedVolumes"})
    power_off(world)
    plan = world.edit(**edit)
    assert (disrupted(world, plan), actions(plan, calls.ScaleShard)) == ([], [])
    assert "whose node does not respond" in condition(plan, "Reconciled").message
    assert "whose node does not respond" in predict(edit, prepare=power_off).blocked.message


def test_the_replica_whose_node_is_off_can_be_removed():
    world = accepted()
    power_off(world, 1)
    assert disrupted(world, world.edit(replicas=1)) == [world.name]


def test_a_shard_that_is_down_gets_the_edit_while_another_waits():
    world = accepted(shards=2)
    power_off(world)
    for ordinal in range(2):
        world.crash(f"prometheus-x-shard-1-{ordinal}")
    world.change_stateful_set("prometheus-x-shard-1", status={"availableReplicas": 0})
    assert "prometheus-x-shard-1" in disrupted(world, world.edit(**EDIT))


def test_plan_says_that_the_edit_waits():
    result = predict(EDIT, prepare=power_off)
    assert "prometheus-x-1 keeps running" in result.blocked.message
    assert waves(result) == [(1, "0"), (2, "1")]
