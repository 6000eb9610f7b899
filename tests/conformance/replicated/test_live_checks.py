"""What the caches have not seen yet still stops a step."""

import pytest

from common.kube.resource import CRON_JOB, JOB, PVC
from common.testing.kubernetes.documents import is_terminating, merged
from tests.conformance.replicated.adapter import running_cluster

SCHEDULED = {"snapshots": [{"name": "yearly", "schedule": "0 0 1 6 *", "destination": {"bucket": "backups"}}]}
STOPS = ["restart", "scale-down", "hibernate"]


def keeps_all_members(scenario, seconds):
    return not scenario.wait(seconds, lambda: sum(pod.ready for pod in scenario.adapter.members()) != 3)


@pytest.mark.parametrize("action", STOPS)
def test_no_pod_stops_after_an_unobserved_deletion_of_a_pvc(action):
    with running_cluster() as scenario:
        scenario.stall_watch(PVC, 120)
        scenario.adapter.api.delete(PVC, "data-db-0")
        scenario.request(action)
        assert keeps_all_members(scenario, 60)


@pytest.mark.parametrize("action", STOPS)
def test_no_pod_stops_during_an_unobserved_snapshot(action):
    with running_cluster(SCHEDULED) as scenario:
        api = scenario.adapter.api
        scenario.stall_watch(JOB, 30)
        api.create(merged(api.all(CRON_JOB)[0]["spec"]["jobTemplate"], {"metadata": {"name": "due"}}), JOB)
        scenario.request(action)
        assert keeps_all_members(scenario, 18)
        scenario.finish()


def test_a_snapshot_waits_for_a_leader_that_takes_minutes_to_restart():
    with running_cluster({**SCHEDULED, "size": 1}) as scenario:
        scenario.request("restart")
        scenario.await_under_way("restart")
        scenario.request("snapshot")
        assert not scenario.wait(120, lambda: scenario.adapter.api.all(JOB))
        assert scenario.adapter.api.all(CRON_JOB)[0]["spec"]["suspend"]
        scenario.finish()


def test_a_move_remembers_a_deleted_pvc_that_the_cache_still_has():
    with running_cluster() as scenario:
        api = scenario.adapter.api
        scenario.request("move")
        scenario.await_under_way("move")
        scenario.stall_watch(PVC, 60)
        assert scenario.wait(50, lambda: is_terminating(api.require(PVC, "data-db-2")))
        scenario.request("restart")
        scenario.finish()
