"""The steps that hold and release a rollout. tests/conformance/prom/test_comparison.py runs whole rollouts."""

import pytest

from common.sdk import Apply
from prom_operator.server.calls import EndComparison, PauseForComparison
from prom_operator.server.comparison.observation import Comparison
from tests.support.prom.deployed import CLOSED, actions, condition
from tests.support.prom.observations import applied
from tests.support.prom.operations import (
    FakePodLookup,
    accepted,
    disrupted,
    hold_rollout,
    request_snapshot,
    start_snapshot,
)

LOST = Comparison("prometheus-x-1", losses=("job app (0 of 1 targets are up)",))
MATCHED = Comparison("prometheus-x-1")


def running(**spec):
    world = accepted(**spec)
    world.world.lookup = FakePodLookup(world)
    for pod in world.pods.values():
        pod["status"]["podIP"] = "127.0.0.1"
        world.put(pod)
    return world


def held(phase):
    world = running()
    hold_rollout(world, phase)
    return world


def plan_for(world, result=None):
    return world.plan_with(comparisons={} if result is None else {world.name: result})


def test_the_partition_is_set_before_the_template():
    world = running(replicas=3)
    world.edit(logLevel="debug")
    steps = actions(plan_for(world), PauseForComparison, Apply)
    pause, apply = (step for step in steps if not isinstance(step, Apply) or step.object["kind"] == "StatefulSet")
    assert (pause.partition, apply.object["kind"]) == (2, "StatefulSet")


@pytest.mark.parametrize(
    "strategy", [{"type": "OnDelete"}, {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}]
)
def test_the_users_own_strategy_is_left_alone(strategy):
    world = running(updateStrategy=strategy)
    world.edit(logLevel="debug")
    assert not actions(plan_for(world), PauseForComparison, EndComparison)


def test_a_loss_keeps_the_partition():
    plan = plan_for(held("Comparing"), LOST)
    (call,) = actions(plan, PauseForComparison, EndComparison)
    assert (call.record.split()[0], call.partition) == ("Stopped", 1)


def test_a_stop_outlasts_a_restart_of_the_operator():
    plan = plan_for(held("Stopped"))
    assert not actions(plan, PauseForComparison, EndComparison)
    assert condition(plan, "RolloutCompared").reason == "MonitoringLost"


@pytest.mark.parametrize(("phase", "spec"), [("Stopped", {}), ("Comparing", {"paused": True})])
def test_snapshots_continue_while_a_rollout_does_not(phase, spec):
    world = held(phase)
    world.edit(**spec)
    assert applied(request_snapshot(world))


def test_a_replica_that_is_down_ends_the_wait():
    world = held("Comparing")
    world.crash("prometheus-x-0")
    plan = plan_for(world)
    assert actions(plan, EndComparison)
    assert "prometheus-x-0 is not ready" in condition(plan, "RolloutCompared").message


@pytest.mark.parametrize("hold", [start_snapshot, lambda world: world.delete_pvc("prometheus-x-0")])
def test_a_match_restarts_no_pod_that_must_keep_running(hold):
    world = held("Stopped")
    assert actions(plan_for(world, MATCHED), EndComparison)
    hold(world)
    assert not actions(plan_for(world, MATCHED), EndComparison)


@pytest.mark.parametrize(("phase", "proceeds"), [("Stopped", True), ("Comparing", False)])
def test_only_the_fix_of_a_stop_skips_the_maintenance_window(phase, proceeds):
    world = held(phase)
    world.annotate(CLOSED)
    assert bool(disrupted(world, world.edit(logLevel="debug"))) == proceeds


def test_a_fix_that_is_not_compared_is_applied_before_the_partition_is_lifted():
    world = held("Stopped")
    world.edit(logLevel="debug", listenLocal=True)
    plan = plan_for(world)
    assert disrupted(world, plan)
    assert not actions(plan, EndComparison)
