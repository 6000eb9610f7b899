"""Which operation of a server waits for which."""

import msgspec
import pytest

from common.sdk import Delete
from prom_operator.server import calls
from tests.support.prom.deployed import CLOSED, Deployed, actions, condition
from tests.support.prom.operations import (
    HIBERNATE,
    accepted,
    disrupted,
    finish_jobs,
    finish_rollout,
    operations,
    replace_pod,
    request_snapshot,
    start_rollout,
    start_snapshot,
)
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.operations.test_windows import RESTART
from tests.unit.prom_operator.server.rollout.test_hibernation import hibernated
from tests.unit.prom_operator.server.rollout.test_rebalancing import MOVE, placed

REQUESTS = [
    pytest.param("Hibernate", lambda world: world.annotate(HIBERNATE), id="hibernate"),
    pytest.param("Restart", lambda world: world.edit(**RESTART), id="restart"),
    pytest.param("Upgrade", lambda world: world.edit(version="v3.5.0"), id="upgrade"),
    pytest.param("ScaleDown", lambda world: world.edit(replicas=1), id="replicas"),
    pytest.param("ScaleDown", lambda world: world.edit(shards=1), id="shards"),
]


@pytest.mark.parametrize(("type_", "submit"), REQUESTS)
def test_no_pod_stops_until_the_snapshot_has_ended(type_, submit):
    world = accepted(shards=2)
    request_snapshot(world)
    assert disrupted(world, submit(world)) == []
    jobs = start_snapshot(world)
    plan = world.next_plan()
    assert (len(jobs), disrupted(world, plan)) == (2, [])
    assert operations(plan) == {("Snapshot", "Running"), (type_, "Snapshot")}
    assert condition(plan, "Reconciled").status == "Unknown"
    finish_jobs(world, jobs)
    assert disrupted(world, world.next_plan())


@pytest.mark.parametrize(("type_", "submit"), REQUESTS)
def test_a_snapshot_that_starts_after_the_plan_stops_its_steps(type_, submit):
    world = accepted(shards=2)
    plan = submit(world)
    unconfirmed = msgspec.structs.replace(plan, steps=[step for step in plan.steps if step.admission is None])
    assert disrupted(world, unconfirmed) == []
    (admission,) = {step.admission for step in plan.steps} - {None}
    assert (admission.operation.type, world.operator.blocker(admission, world.world)) == (type_, None)
    start_snapshot(world)
    assert world.operator.blocker(admission, world.world).type == "Snapshot"


def test_a_snapshot_does_not_hold_back_the_restart_that_it_needs():
    world = Deployed(listenLocal=True)
    world.accept()
    world.edit(listenLocal=False)
    reason = request_snapshot(world).reasons[0].code
    request_snapshot(world, {"phase": "Pending", "conditions": [{"type": "Succeeded", "reason": reason}]})
    assert disrupted(world, world.next_plan()) == [world.name]


def test_hibernation_waits_for_every_shard_of_an_upgrade():
    world = accepted(shards=2, version="v3.5.0")
    start_rollout(world, version="v3.14.0")
    plan = world.annotate(HIBERNATE)
    assert disrupted(world, plan) == []
    assert ("Hibernate", "Upgrade") in operations(plan)
    finish_rollout(world)
    plan = world.next_plan()
    assert disrupted(world, plan) == ["prometheus-x-shard-1"]
    assert ("Hibernate", "Upgrade") in operations(plan)


@pytest.mark.parametrize(
    "strategy", [{"type": "OnDelete"}, {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}]
)
def test_hibernation_does_not_wait_for_pinned_pods(strategy):
    world = accepted(version="v3.5.0", updateStrategy=strategy)
    start_rollout(world, version="v3.14.0")
    assert operations(world.annotate(HIBERNATE)) == {("Hibernate", "Running")}


def test_scaling_does_not_start_the_rollout_of_the_next_shard_outside_the_window():
    world = accepted(shards=2)
    start_rollout(world, **RESTART)
    assert operations(world.annotate(CLOSED)) == {("Restart", "Running")}
    finish_rollout(world)
    plan = world.edit(replicas=3)
    assert disrupted(world, plan) == []
    assert [call.replicas for call in actions(plan, calls.ScaleShard)] == [3]


def half_restarted(**spec):
    """The second pod is ready with the new template, so the StatefulSet controller turns to the first."""
    world = accepted(**spec)
    start_rollout(world, **RESTART)
    replace_pod(world, f"{world.name}-1")
    world.change_stateful_set(status={"currentRevision": "old", "updatedReplicas": 1})
    return world


def test_a_second_edit_waits_for_the_pod_that_is_about_to_be_deleted():
    world = half_restarted()
    assert disrupted(world, world.edit(logFormat="json")) == []
    finish_rollout(world)
    assert disrupted(world, world.next_plan()) == [world.name]


def test_a_second_edit_does_not_wait_for_min_ready_seconds():
    world = half_restarted(minReadySeconds=600)
    world.change_stateful_set(status={"availableReplicas": 1})
    assert disrupted(world, world.edit(logFormat="json")) == [world.name]


def test_a_second_edit_waits_for_a_deleted_pod_unless_that_cannot_be_recreated():
    world = half_restarted()
    world.remove_pod(f"{world.name}-0")
    assert disrupted(world, world.edit(logFormat="json")) == []
    world.status["conditions"].append({"type": "ReconcileFailed", "status": "True", "reason": "FailedCreate"})
    assert disrupted(world, world.edit()) == [world.name]


def test_pods_resume_with_an_edit_outside_the_window():
    world = hibernated()
    world.accept()
    world.annotate(CLOSED)
    plan = world.edit(**RESTART)
    assert (plan.provisional, condition(plan, "MaintenancePending").status) == (False, "False")


def test_rebalancing_waits_for_a_snapshot():
    world = placed(enableAdminAPI=True)
    world.annotate(dict(world.annotate(MOVE).annotations))
    start_snapshot(world)
    plan = world.next_plan()
    assert actions(plan, Delete) == []
    assert ("Rebalance", "Snapshot") in operations(plan)


def test_plan_predicts_what_follows_a_snapshot():
    def prepare(world):
        world.accept()
        start_snapshot(world)

    assert len(predict(RESTART, prepare=prepare, enableAdminAPI=True).restarts) == 2
    assert len(predict({}, annotate=HIBERNATE, prepare=prepare, enableAdminAPI=True).removed) == 2


@pytest.mark.parametrize("recorded", [False, True])
def test_plan_predicts_the_restarts_that_opening_the_window_starts(recorded):
    def prepare(world):
        world.accept()
        world.annotate(CLOSED)
        world.edit(**RESTART)
        if recorded:
            world.accept()
        world.status["conditions"].append({"type": "MaintenancePending", "status": "True"})
        world.write_resource()

    assert len(predict({}, prepare=prepare, annotate=dict.fromkeys(CLOSED, "[]")).restarts) == 2


def test_plan_predicts_that_a_new_shard_restarts_with_the_rest_of_its_edit():
    def prepare(world):
        world.accept()
        world.annotate(CLOSED)
        world.world.ignores_windows = True

    assert len(predict({**RESTART, "shards": 2}, prepare=prepare).restarts) == 4


def test_a_recreated_stateful_set_is_rolling_before_the_cache_shows_its_adopted_pods():
    world = accepted()
    for pod in world.pods.values():
        world.put({**pod, "metadata": {**pod["metadata"], "ownerReferences": []}})
    assert operations(world.next_plan()) == set()
    world.change_stateful_set(status={"updatedReplicas": 0})
    assert operations(world.next_plan()) == {("Restart", "Running")}
