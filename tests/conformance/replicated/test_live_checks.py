"""What the caches have not seen yet still stops a step."""

import pytest

from common.kube.resource import CRON_JOB, JOB, PVC
from common.replicated import volume_record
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
        assert not scenario.wait(120, scenario.adapter.running_snapshots)
        assert scenario.adapter.api.all(CRON_JOB)[0]["spec"]["suspend"]
        scenario.finish()


def test_a_move_remembers_a_deleted_pvc_that_the_cache_still_has():
    with running_cluster() as scenario:
        api = scenario.adapter.api
        scenario.request("move")
        scenario.await_under_way("move")
        scenario.stall_watch(PVC, 60)
        calls = []
        scenario.manager.on_call.append(lambda key, call: calls.append(call))
        assert scenario.wait(50, lambda: is_terminating(api.require(PVC, "data-db-2")))
        scenario.wait(12)
        assert calls and all("replacement" in call.values[volume_record.KEY] for call in calls)
        scenario.finish()


def test_the_state_is_kept_for_a_pvc_that_the_cache_lacks():
    with running_cluster() as scenario:
        api = scenario.adapter.api
        scenario.adapter.lead("db-2")
        api.delete(scenario.user.resource, "db")
        labels = api.require(PVC, "data-db-2")["metadata"]["labels"]
        api.patch(PVC, "data-db-2", {"metadata": {"labels": None}})
        api.delete(PVC, "data-db-0")
        api.delete(PVC, "data-db-1")
        scenario.hold()
        scenario.stall_watch(PVC, 60)
        api.patch(PVC, "data-db-2", {"metadata": {"labels": labels}})
        scenario.user.set("size", 2)
        scenario.user.submit()
        scenario.wait(90)
        scenario.user.set("size", 3)
        scenario.finish()
        assert scenario.user.cluster["status"]["leader"] == "db-2"
