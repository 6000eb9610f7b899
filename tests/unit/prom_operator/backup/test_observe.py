"""No snapshot starts on a pod that is about to stop, or that has not started yet."""

import pytest

from common.kube.objects import HIBERNATED_REPLICAS
from tests.support.prom.deployed import Deployed, condition
from tests.support.prom.observations import applied
from tests.support.prom.operations import (
    HIBERNATE,
    FakePodLookup,
    accepted,
    finish_jobs,
    finish_rollout,
    replace_pod,
    request_snapshot,
    start_rollout,
    start_snapshot,
)
from tests.unit.prom_operator.server.operations.test_windows import RESTART, closed
from tests.unit.prom_operator.server.rollout.test_hibernation import hibernated

TAKEN = {"snapshots": [{"key": "a.tar", "time": "2027-01-14T00:00:00Z"}]}


def schedule(world):
    """Return whether each CronJob is suspended, and the status of the backups."""
    plan = request_snapshot(world, TAKEN, schedule="@daily")
    return [job["spec"]["suspend"] for job in applied(plan)], condition(plan, "SnapshotsSucceed").status


def report(world, type_, reason):
    world.status = {"conditions": [{"type": type_, "status": "True", "reason": reason}]}
    world.write_resource()


def test_a_rollout_delays_the_snapshots_of_its_shard():
    world = accepted(shards=2)
    admission = request_snapshot(world).steps[0].admission
    assert world.operator.blocker(admission, world.world) is None
    assert schedule(world) == ([False, False], "True")
    start_rollout(world, **RESTART)
    assert world.operator.blocker(admission, world.world).type == "Restart"
    assert request_snapshot(world).steps == ()
    assert schedule(world) == ([True, False], "Unknown")
    finish_rollout(world)
    assert schedule(world) == ([False, False], "True")


def test_a_write_that_the_stateful_set_controller_has_not_seen_stops_the_job():
    world = accepted()
    (step,) = request_snapshot(world).steps
    world.stateful_sets[world.name]["metadata"]["generation"] = 2
    world.change_stateful_set()
    assert world.operator.blocker(step.admission, world.world).type == "Restart"
    assert request_snapshot(world).steps == ()


@pytest.mark.parametrize("was_reachable", [True, False])
def test_a_stuck_rollout_stops_no_backup(was_reachable):
    world = Deployed(listenLocal=not was_reachable)
    start_rollout(world, **RESTART, listenLocal=False)
    replace_pod(world, "prometheus-x-1")
    world.crash("prometheus-x-1")
    world.world.lookup = FakePodLookup(world)
    assert schedule(world) == ([False], "True")
    assert bool(request_snapshot(world).steps) == was_reachable


def test_a_schedule_resumes_when_its_replica_is_ready():
    world = hibernated()
    assert schedule(world) == ([True], "Unknown")
    world.annotate(dict.fromkeys(HIBERNATE))
    del world.stateful_sets[world.name]["metadata"]["annotations"][HIBERNATED_REPLICAS]
    world.change_stateful_set(spec={"replicas": 2})
    report(world, "OperationsInProgress", "Resume")
    assert schedule(world) == ([True], "Unknown")
    world.put(world.pods["prometheus-x-1"])
    world.put({**world.pods["prometheus-x-0"], "status": {"phase": "Running"}})
    assert schedule(world) == ([True], "Unknown")
    world.put(world.pods["prometheus-x-0"])
    assert schedule(world) == ([False], "True")


def scheduled_job(world):
    (cron_job,) = applied(request_snapshot(world, schedule="@daily"))
    return {**cron_job, "kind": "Job", "spec": cron_job["spec"]["jobTemplate"]["spec"]}


def test_hibernation_does_not_hide_a_failed_backup():
    world = hibernated()
    finish_jobs(world, [scheduled_job(world)], "Failed")
    assert schedule(world) == ([True], "False")


def test_runs_without_a_gap_let_an_edit_through():
    world = accepted()
    job = scheduled_job(world)
    world.put(job)
    report(world, "Reconciled", condition(world.edit(**RESTART), "Reconciled").reason)
    assert schedule(world)[0] == [True]
    finish_jobs(world, [job])
    assert schedule(world)[0] == [True]
    world.time += 20
    assert schedule(world)[0] == [False]


def test_jobs_use_the_address_of_the_running_pods_while_an_edit_waits():
    world = closed()
    before = scheduled_job(world)
    world.edit(routePrefix="/new")
    assert scheduled_job(world) == before
    world.accept()
    assert scheduled_job(world) != before


def test_a_running_snapshot_ignores_a_new_shard():
    world = accepted()
    jobs = start_snapshot(world)
    status = dict(request_snapshot(world).status)
    world.edit(shards=2)
    finish_jobs(world, jobs)
    assert request_snapshot(world, status).status["phase"] == "Succeeded"


def test_a_shard_keeps_its_schedule_while_its_removal_is_paused():
    world = accepted(shards=2)
    world.edit(shards=1, paused=True)
    assert schedule(world)[0] == [False, False]
