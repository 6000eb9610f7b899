"""Which edits wait for the replica that moves, and which do not."""

import pytest

from common.kube.resource import POD, PVC, STATEFUL_SET
from tests.conformance.prom.moving import NEW, open_server
from tests.support.prom.operations import operations

RESTART = {"logLevel": "debug"}
POLICY = "persistentVolumeClaimRetentionPolicy"
RETAIN = {"whenScaled": "Retain", "whenDeleted": "Retain"}


def test_a_restart_waits_for_the_replica_that_moves():
    plans = []
    with open_server() as server:
        server.scenario.manager.on_plan.append(lambda key, plan: plans.append(plan))
        server.move_to(NEW)
        first_plans = []
        for phase in ("Copying", "Copied", "Restored"):
            with server.stopped_in(phase):
                server.scenario.request("restart")
                first_plans.append(len(plans))
        server.assert_settles_on(NEW)
        for index in first_plans:
            assert operations(plans[index]) == {("VolumeMove", "Running"), ("Restart", "VolumeMove")}


def test_the_remedy_of_a_failed_move_does_not_wait_for_that_move():
    with open_server() as server:
        server.adapter.job_failures["restore"] = "VolumeError"
        server.move_to(NEW)
        server.scenario.hold()
        server.adapter.job_failures.clear()
        server.scenario.request("restart")
        server.move_to(("2Gi", "faster"))
        server.assert_settles_on(("2Gi", "faster"))


@pytest.mark.parametrize("gone", [POD, PVC], ids=["pod", "PVC"])
@pytest.mark.parametrize(
    "more",
    [{}, RESTART, {"version": "latest"}, {"replicas": "many"}],
    ids=["alone", "waiting", "rejected", "unreadable"],
)
def test_retain_reaches_the_stateful_set_that_a_move_recreates(gone, more):
    with open_server(**{POLICY: dict.fromkeys(RETAIN, "Delete")}) as server:
        name = server.pod if gone == POD else server.pvc
        server.move_to(NEW)
        with server.stopped_when(lambda: server.api.get(gone, name) is None):
            assert server.api.all(STATEFUL_SET) == []
            server.user.edit({"spec": {POLICY: RETAIN, **more}})
        with server.stopped_when(lambda: server.api.all(STATEFUL_SET)):
            (recreated,) = server.api.all(STATEFUL_SET)
            assert recreated["spec"][POLICY] == RETAIN
