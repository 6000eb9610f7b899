"""A replica whose writes have failed restarts only when a Job has found room on its volume."""

import pytest

from common.control.objects.storage import GrowClaim
from common.operations.api import MAX_SIZE_ANNOTATION
from common.sdk import Condition, Delete, timestamp
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from tests.support.prom.deployed import CLOSED, Deployed, actions, condition, storage
from tests.support.prom.observations import applied

KINDS = ("Prometheus", "PrometheusAgent", "ThanosRuler")
HEALTHY = ((0, 5),)
FULL = (*HEALTHY, (2, 7))
RESUMED = (*FULL, (2, 9))
FAILED_EARLIER = ((2, 7), (2, 9))


def writes_of(world, *readings):
    """Return the writes of the pods, after these readings of the failed and attempted writes of each."""
    found = []
    for pod, own in zip(world.pods, readings, strict=False):
        writes = PodWrites(pod)
        for reading in own:
            writes = writes.answered(WriteCounters(*reading, 1000))
        found.append(writes)
    return tuple(found)


def plan(world, *readings, **fields):
    return world.plan_with(writes=writes_of(world, *readings), **fields)


def jobs(found):
    return [manifest for manifest in applied(found) if manifest["kind"] == "Job"]


def measured(world, *readings, failure="", **fields):
    """Run the Jobs of the plan, and return the next plan."""
    end = {"type": "Failed" if failure else "Complete", "status": "True", "reason": failure}
    for job in jobs(plan(world, *readings, **fields)):
        world.put({**job, "status": {"conditions": [end | {"lastTransitionTime": timestamp(world.time)}]}})
    return plan(world, *readings, **fields)


def restarted(found):
    return [int(delete.name[-1]) for delete in actions(found, Delete) if delete.kind == "Pod"]


@pytest.mark.parametrize("kind", KINDS)
def test_replicas_restart_one_at_a_time_and_only_with_room(kind):
    world = Deployed(kind)
    world.annotate(CLOSED)
    assert restarted(measured(world, FULL, FULL)) == []
    assert restarted(plan(world, RESUMED, RESUMED)) == []
    assert restarted(measured(world, RESUMED, RESUMED)) == [1]
    world.remove_pod(f"{world.name}-1")
    waiting = measured(world, RESUMED)
    assert restarted(waiting) == []
    assert f"{world.name}-1 is not ready" in condition(waiting, "AtRisk").message
    world.put(world.pods[f"{world.name}-1"])
    assert restarted(measured(world, RESUMED, HEALTHY)) == [0]


def test_replica_with_room_does_not_wait_for_a_full_one():
    assert restarted(measured(Deployed(), RESUMED, FULL)) == [0]


@pytest.mark.parametrize("failure", ["VolumeTooSmall", "DeadlineExceeded"])
def test_writes_that_succeed_are_no_evidence_of_room(failure):
    found = measured(Deployed(), RESUMED, HEALTHY, failure=failure)
    assert restarted(found) == []
    assert failure in condition(found, "AtRisk").message


def test_measurement_ends_with_another_failure_and_with_time():
    world = Deployed()
    assert restarted(measured(world, RESUMED, HEALTHY)) == [0]
    assert restarted(plan(world, (*RESUMED, (3, 10), (3, 11)), HEALTHY)) == []
    world.time += 60
    assert [delete.kind for delete in actions(plan(world, RESUMED, HEALTHY), Delete)] == ["Job"]


def test_upgraded_operator_restarts_no_pod_for_an_old_failure():
    found = measured(Deployed(), FAILED_EARLIER, HEALTHY)
    assert (restarted(found), condition(found, "AtRisk").reason) == ([], "WALDamaged")


@pytest.mark.parametrize("before", [FULL, RESUMED])
def test_restarted_operator_continues_from_the_status(before):
    world = Deployed()
    reported: tuple[Condition, ...] = plan(world, before, HEALTHY).conditions
    for readings in ((), FAILED_EARLIER[:1]):
        reported = plan(world, readings, HEALTHY, reported=reported).conditions
    assert restarted(measured(world, FAILED_EARLIER, HEALTHY, reported=reported)) == [0]


@pytest.mark.parametrize("change", [Deployed.delete_pvc, lambda world: world.edit(paused=True)])
def test_no_restart_while_paused_or_while_a_pvc_is_being_deleted(change):
    world = Deployed()
    measured(world, RESUMED, RESUMED)
    change(world)
    assert restarted(plan(world, RESUMED, RESUMED)) == []


@pytest.mark.parametrize(("failure", "sizes"), [("VolumeTooSmall", ["1536Mi"]), ("", [])])
@pytest.mark.parametrize("readings", [FULL, RESUMED, None], ids=["full", "resumed", "exited"])
def test_volume_that_other_files_fill_grows_but_a_broken_one_does_not(readings, failure, sizes):
    world = Deployed()
    world.annotate({MAX_SIZE_ANNOTATION: "10Gi"})
    if readings is None:
        found = measured(world, failure=failure, out_of_space=("prometheus-x-0",))
    else:
        found = measured(world, readings, failure=failure)
    assert [call.size for call in actions(found, GrowClaim)] == sizes


def test_full_volume_does_not_wait_for_the_offline_expansion_of_another():
    world = Deployed(storage=storage("1Gi"))
    world.edit(storage=storage("2Gi"))
    pvc = world.pvcs["prometheus-x-0"]
    world.put({**pvc, "spec": {**pvc["spec"], "resources": {"requests": {"storage": "2Gi"}}}})
    found = plan(world, FULL, FULL)
    assert ([call.claim[-1] for call in actions(found, GrowClaim)], restarted(found)) == (["1"], [])
