"""A schedule that the operator has suspended is never reported as working for long."""

from common.kube.resource import CRON_JOB
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from tests.conformance.es.adapter import ElasticsearchAdapter


def test_a_schedule_that_cannot_be_resumed_without_applying_a_paused_edit_is_reported():
    with open_scenario(ElasticsearchAdapter) as scenario:
        scenario.user.submit()
        scenario.settle()
        scenario.request("snapshot")
        scenario.request("restart")
        assert scenario.wait(20, lambda: scenario.kubernetes.api.all(CRON_JOB)[0]["spec"]["suspend"])
        scenario.user.manifest["spec"]["snapshots"][0]["retention"] = {"count": 1}
        scenario.request("pause")
        scenario.hold()
        assert condition_of(scenario.user.cluster, "SnapshotsSucceed")["reason"] == "ScheduleSuspended"
        scenario.finish()
        assert condition_of(scenario.user.cluster, "SnapshotsSucceed")["status"] != "False"
