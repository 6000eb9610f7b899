"""A pause stops no backup, even if the operator has just suspended the schedule for an operation."""

import pytest

from common.kube.resource import CRON_JOB
from common.testing.kubernetes.documents import name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

CLUSTERS = [Etcd, ElasticsearchAdapter, Cache]


def suspended(scenario):
    return [name_of(cron_job) for cron_job in scenario.kubernetes.api.all(CRON_JOB) if cron_job["spec"].get("suspend")]


def suspend_for_a_restart(scenario):
    scenario.request("snapshot")
    scenario.request("restart")
    assert scenario.wait(120, lambda: suspended(scenario))


@pytest.mark.parametrize("adapter", [*CLUSTERS, Prometheus])
def test_a_pause_resumes_the_schedule_that_a_restart_has_suspended(scenario):
    suspend_for_a_restart(scenario)
    scenario.request("pause")
    scenario.hold()
    assert not suspended(scenario)
    scenario.finish()


@pytest.mark.parametrize("adapter", CLUSTERS)
def test_a_pause_does_not_resume_the_schedule_of_a_hibernated_cluster(scenario):
    scenario.request("hibernate")
    scenario.hold()
    before = suspended(scenario)
    scenario.request("pause")
    scenario.hold()
    assert before
    assert suspended(scenario) == before


@pytest.mark.parametrize("adapter", [Cache])
def test_a_schedule_that_the_user_suspends_during_a_pause_stays_suspended(scenario):
    scenario.request("pause")
    scenario.hold()
    (cron_job,) = scenario.kubernetes.api.all(CRON_JOB)
    edit = {"manager": "kubectl-patch", "operation": "Update", "fieldsV1": {"f:spec": {"f:suspend": {}}}}
    patch = {"metadata": {"managedFields": [edit]}, "spec": {"suspend": True}}
    scenario.kubernetes.api.patch(CRON_JOB, name_of(cron_job), patch)
    scenario.wait(60)
    assert suspended(scenario) == [name_of(cron_job)]
