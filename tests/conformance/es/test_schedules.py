"""A schedule that the operator has suspended is never reported as working for long."""

from common.kube.resource import CRON_JOB
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import condition_of
from tests.conformance.es.adapter import ElasticsearchAdapter


def test_pause_while_a_restart_waits_for_a_snapshot_reports_the_suspended_schedule():
    with open_scenario(ElasticsearchAdapter) as scenario:
        scenario.user.submit()
        scenario.settle()
        scenario.request("snapshot")
        scenario.request("restart")
        assert scenario.wait(20, lambda: scenario.kubernetes.api.all(CRON_JOB)[0]["spec"]["suspend"])
        scenario.request("pause")
        scenario.hold()
        assert condition_of(scenario.user.cluster, "SnapshotsSucceed")["reason"] == "ScheduleSuspended"
        scenario.finish()
        assert condition_of(scenario.user.cluster, "SnapshotsSucceed")["status"] != "False"
