"""A server reports its operations and volumes in every state."""

import pytest

from common.control.objects import inventory
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from tests.support.prom.deployed import NO_BUDGET, SPECS, Deployed, condition, storage
from tests.support.prom.observations import Cluster, find_applied, prometheus
from tests.support.prom.operations import HIBERNATE, accepted, disrupted, operations, recreate_stateful_set
from tests.unit.prom_operator.server.full_disks import test_silences
from tests.unit.prom_operator.server.operations.test_windows import RESTART
from tests.unit.prom_operator.server.rollout.test_hibernation import hibernated

STATES = [pytest.param({"paused": True}, id="paused"), pytest.param({"version": "latest"}, id="refused")]


@pytest.mark.parametrize("kind", SPECS)
def test_a_settled_server_has_no_operations(kind):
    assert "OperationsInProgress" not in [item.type for item in Deployed(kind).next_plan().conditions]


@pytest.mark.parametrize("state", STATES)
def test_a_hibernated_server_stays_hibernated(state):
    plan = hibernated().edit(**state)
    assert (condition(plan, "Hibernated").status, plan.metrics) == ("True", {"cluster_hibernated": 1})


@pytest.mark.parametrize("state", STATES)
def test_hibernation_says_why_it_does_not_start(state):
    world = Deployed(annotations=NO_BUDGET)
    world.edit(**state)
    plan = world.annotate(HIBERNATE)
    assert plan.steps == ()
    assert condition(plan, "Hibernated").message.startswith("Waiting to hibernate")


@pytest.mark.parametrize("state", STATES)
def test_a_volume_that_cannot_grow_is_reported(state):
    world = Deployed()
    world.annotate({"triad.dev/storage-max-size": "1Gi"})
    world.edit(**state)
    plan = world.plan_with(writes=(PodWrites("prometheus-x-0").answered(WriteCounters(0, 1, 900 << 20)),))
    assert condition(plan, "VolumesHaveRoom").status == "False"
    assert plan.metrics["volume_usage_ratio"] > 0.8


def test_a_paused_server_lists_what_waits():
    plan = accepted().edit(paused=True, replicas=3, storage=storage("2Gi", None), **RESTART)
    assert plan.steps == ()
    assert operations(plan) == {("Restart", "Pause"), ("ScaleUp", "Pause"), ("VolumeGrowth", "Pause")}


def test_a_budget_protects_a_terminating_pvc_under_a_refused_spec():
    world = Deployed()
    world.put(find_applied(world.annotate({BUDGET_ANNOTATION: "true"}), "PodDisruptionBudget", world.name))
    world.delete_pvc()
    assert find_applied(world.edit(version="latest"), "PodDisruptionBudget", world.name)["spec"]["maxUnavailable"] == 0


@pytest.mark.parametrize(
    ("readings", "obstacle"), [(test_silences.FULL, "room on the volume"), (((1, 90),), "two successful saves")]
)
def test_an_alertmanager_says_that_it_waits_for_its_silences(readings, obstacle):
    world = Deployed("Alertmanager")
    writes = test_silences.writes_after(f"{world.name}-0", readings)
    world.annotate(HIBERNATE)
    plan = world.plan_with(writes=writes)
    assert disrupted(world, plan) == []
    assert obstacle in condition(plan, "Hibernated").message
    world.annotate(dict.fromkeys(HIBERNATE))
    world.edit(**RESTART)
    plan = world.plan_with(writes=writes)
    assert obstacle in plan.operations[0].message
    paused = find_applied(plan, "StatefulSet", world.name)
    annotations = paused["metadata"]["annotations"]
    world.change_stateful_set(annotations=annotations, spec=paused["spec"], status={"updateRevision": "new"})
    assert obstacle in world.plan_with(writes=writes).operations[0].message


def test_a_pvc_that_is_deleted_during_hibernation_is_reported():
    world = hibernated()
    recorded = inventory.encode(world.world.resource(world.key), world.operator.state(world.key, world.world))
    world.annotate({inventory.INVENTORY_ANNOTATION: recorded})
    assert "Degraded" not in [item.type for item in world.edit(replicas=3).conditions]
    pvc = world.delete_pvc()
    world.remove_pvc(pvc)
    assert pvc in condition(world.next_plan(), "Degraded").message


def test_a_rollout_is_reported_before_a_new_stateful_set_has_adopted_the_pods():
    world = Deployed()
    recreate_stateful_set(world)
    assert operations(world.next_plan()) == {("Restart", "Running")}


def test_a_rollout_is_reported_before_the_stateful_set_controller_has_seen_it():
    world = Deployed()
    world.stateful_sets[world.name]["metadata"]["generation"] = 2
    world.change_stateful_set()
    assert operations(world.next_plan()) == {("Restart", "Running")}


def test_the_first_start_is_reported_although_a_secret_had_to_be_read_before():
    spec = {"additionalScrapeConfigs": {"name": "extra", "key": "jobs"}}
    world = Cluster(prometheus(**spec))
    world.secret_there("extra")
    reading = world.plan()
    assert reading.provisional
    conditions = [{"type": c.type, "status": c.status, "reason": c.reason} for c in reading.conditions]
    world.put({**prometheus(**spec), "status": {"conditions": conditions}})
    world.secret("extra", jobs="[]")
    assert operations(world.plan()) == {("Create", "Running")}
