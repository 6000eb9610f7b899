"""Nothing else restarts a replica on a full volume either."""

import pytest

from common.operations.api import HIBERNATED_ANNOTATION
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION
from prom_operator.server.calls import PauseRollout, ResumeRollout
from tests.support.prom.deployed import STORAGE, Deployed, actions, condition, storage
from tests.support.prom.observations import find_applied
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.full_disks import test_conditions
from tests.unit.prom_operator.server.full_disks.test_wal_repair import (
    FULL,
    HEALTHY,
    KINDS,
    RESUMED,
    plan,
    restarted,
)
from tests.unit.prom_operator.server.rollout.test_rebalancing import MOVE, placed
from tests.unit.prom_operator.server.rollout.test_stuck_pods import rolling


def partition(found, name="prometheus-x"):
    return find_applied(found, "StatefulSet", name)["spec"]["updateStrategy"].get("rollingUpdate", {}).get("partition")


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("readings", [FULL, RESUMED])
def test_edit_replaces_no_pod(kind, readings):
    world = Deployed(kind)
    world.edit(logLevel="debug")
    found = plan(world, readings, HEALTHY)
    assert partition(found, world.name) == 2
    assert condition(found, "Reconciled").reason == "VolumeFull"


def test_recreated_stateful_set_replaces_no_pod():
    world = Deployed()
    world.edit(logLevel="debug", storage=storage("2Gi"))
    world.orphan_pods()
    assert partition(plan(world, FULL, FULL)) == 2


def test_restarted_operator_replaces_no_pod_before_it_has_read_the_counters():
    world = Deployed()
    world.edit(logLevel="debug")
    assert partition(plan(world, (), (), reported=(test_conditions.FULL,))) == 2


@pytest.mark.parametrize(("pods", "expected"), [("AAC", 2), ("ACC", 1), ("CCC", 3)])
def test_rollout_pauses_where_it_is(pods, expected):
    found = test_conditions.plan(rolling(pods, storage=STORAGE), writes=test_conditions.after(*FULL))
    assert [call.partition for call in actions(found, PauseRollout)] == [partition(found, "prometheus-p")] == [expected]


def test_rollout_pauses_under_an_invalid_spec():
    world = Deployed()
    world.edit(version="latest")
    found = plan(world, FULL, FULL)
    assert found.refused
    assert actions(found, PauseRollout)


def test_rollout_resumes_with_its_own_partition_when_the_last_replica_is_back():
    world = Deployed(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 1}})
    found = plan(world, RESUMED, HEALTHY)
    paused = find_applied(found, "StatefulSet", world.name)
    world.change_stateful_set(annotations=paused["metadata"]["annotations"], spec=paused["spec"])
    world.remove_pod("prometheus-x-0")
    for _ in range(2):
        found = plan(world, reported=found.conditions)
        assert (partition(found), actions(found, ResumeRollout)) == (2, [])
    world.put(world.pods["prometheus-x-0"])
    found = plan(world, HEALTHY, HEALTHY, reported=found.conditions)
    assert [call.partition for call in actions(found, ResumeRollout)] == [partition(found)] == [1]


def test_hibernation_waits():
    world = Deployed()
    world.annotate({HIBERNATED_ANNOTATION: "true"})
    found = plan(world, FULL, HEALTHY)
    assert find_applied(found, "StatefulSet", world.name)["spec"]["replicas"] == 2
    assert "room on the volume of prometheus-x-0" in condition(found, "Hibernated").message


def test_budget_allows_no_eviction():
    world = Deployed()
    world.annotate({BUDGET_ANNOTATION: "true"})
    assert find_applied(plan(world, FULL, HEALTHY), "PodDisruptionBudget", world.name)["spec"]["maxUnavailable"] == 0


@pytest.mark.parametrize(("readings", "expected"), [(HEALTHY, [1]), (RESUMED, [])])
def test_rebalancing_waits(readings, expected):
    world = placed()
    world.annotate(dict(world.annotate(MOVE).annotations))
    assert restarted(plan(world, HEALTHY, readings)) == expected


@pytest.mark.parametrize(("edit", "code"), [({"logLevel": "debug"}, "VolumeFull"), ({"storage": storage("2Gi")}, None)])
def test_plan_predicts_that_a_rollout_waits_and_an_expansion_does_not(edit, code):
    def report_full(world):
        world.status = {"conditions": [{"type": "DisksHaveRoom", "status": "False", "reason": "VolumeFull"}]}
        world.write_resource()

    blocked = predict(edit, prepare=report_full, storage=storage()).blocked
    assert (blocked and blocked.code) == code
