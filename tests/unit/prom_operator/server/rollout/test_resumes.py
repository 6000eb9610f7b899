"""A rollout that the operator has paused waits for its turn before it continues."""

import pytest

from common.sdk import Delete
from prom_operator.server.calls import ConfirmClaims, ConfirmReplicas, ResumeRollout
from prom_operator.server.names import PAUSED_ROLLOUT
from tests.support.prom.deployed import CLOSED, actions, condition
from tests.support.prom.operations import (
    FakePodLookup,
    accepted,
    finish_jobs,
    finish_rollout,
    operations,
    recreate_stateful_set,
    start_rollout,
    start_snapshot,
)
from tests.unit.prom_operator.cli.test_forecast import predict
from tests.unit.prom_operator.server.operations.test_windows import RESTART, stateful_sets
from tests.unit.prom_operator.server.reloads.test_config_needs import PAGER


def pause(world, edit=RESTART):
    """Leave a rollout paused, with nothing wrong with the volumes any longer."""
    start_rollout(world, **edit)
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    world.change_stateful_set(annotations={PAUSED_ROLLOUT: "0"}, spec={"updateStrategy": strategy})


def paused(edit=RESTART):
    world = accepted()
    world.world.lookup = FakePodLookup(world)
    pause(world, edit)
    return world


def resumes(plan):
    """Applying or recreating the StatefulSet can remove the partition too."""
    return bool(actions(plan, ResumeRollout, Delete) or stateful_sets(plan))


@pytest.mark.parametrize("edit", [{}, {"podManagementPolicy": "OrderedReady"}, {"version": "latest"}])
def test_it_waits_for_a_snapshot(edit):
    world = paused()
    jobs = start_snapshot(world)
    plan = world.edit(**edit)
    assert not resumes(plan)
    assert operations(plan) == {("Snapshot", "Running"), ("Restart", "Snapshot")}
    finish_jobs(world, jobs)
    assert actions(world.next_plan(), ResumeRollout)


def test_its_live_checks_wait_with_it():
    world = paused()
    jobs = start_snapshot(world)
    assert not actions(world.next_plan(), ConfirmClaims, ConfirmReplicas)
    finish_jobs(world, jobs)
    assert actions(world.next_plan(), ConfirmClaims)


def test_it_waits_although_a_new_stateful_set_has_not_adopted_the_pods():
    world = paused()
    start_snapshot(world)
    recreate_stateful_set(world)
    assert not resumes(world.next_plan())


def test_a_snapshot_that_starts_after_the_plan_stops_it():
    world = paused()
    (step,) = (step for step in world.next_plan().steps if isinstance(step.action, ResumeRollout))
    assert world.operator.blocker(step.admission, world.world) is None
    start_snapshot(world)
    assert world.operator.blocker(step.admission, world.world).type == "Snapshot"
    assert condition(world.next_plan(), "Reconciled").reason == "OperationWaits"


@pytest.mark.parametrize(("edit", "needed"), [(RESTART, False), (PAGER, True), ({"version": "v3.5.0"}, True)])
def test_it_waits_for_a_window_unless_the_configuration_may_need_it(edit, needed):
    assert resumes(paused(edit).annotate(CLOSED)) == needed


@pytest.mark.parametrize("change", [finish_rollout, lambda world: world.crash("prometheus-x-1")])
def test_the_pause_ends_at_once_if_no_pod_is_outdated_or_one_cannot_start(change):
    world = paused()
    start_snapshot(world)
    change(world)
    assert actions(world.annotate(CLOSED), ResumeRollout)


def test_plan_predicts_it_when_the_window_opens():
    def prepare(world):
        pause(world)
        world.annotate(CLOSED)

    assert len(predict({}, prepare=prepare, annotate=dict.fromkeys(CLOSED, "[]")).restarts) == 2
