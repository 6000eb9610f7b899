"""A quota that stops a snapshot schedule is reported until it is raised. Schedules run only once the pods do."""

import time

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.recreation.scenario import await_scheduled_snapshot
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.support.denials import conditions

EXPECTED = ("CronJob", "cannot create a Job", "requested: count/jobs.batch=1")
REPORTED_WITHIN_SECONDS = 120
CLEARED_WITHIN_SECONDS = 60
"""The documented limit."""


def limit_jobs(application, count):
    application.apply("ResourceQuota", "team", {"hard": {"count/jobs.batch": str(count)}}, "v1")


def failure(application):
    return conditions({"status": application.schedule_status()}).get("ReconcileFailed", {}).get("message", "")


@pytest.mark.parametrize("application_type", [EtcdApplication, ElasticsearchApplication, PrometheusApplication])
def test_job_quota_that_stops_a_schedule(cluster, namespace, bucket, application_type):
    application = application_type(cluster, namespace, bucket)
    application.prepare()

    def reported():
        message = failure(application)
        return State(all(text in message for text in EXPECTED), message or "no failure")

    def cleared():
        message = failure(application)
        return State(not message, message)

    limit_jobs(application, 0)
    eventually(reported, REPORTED_WITHIN_SECONDS, "a report of the quota")
    resource = cluster.get(application.api_version, application.kind, namespace, application.name)
    assert conditions(resource)["Accepted"]["status"] == "True"

    limit_jobs(application, 100)
    raised = time.time()
    eventually(cleared, CLEARED_WITHIN_SECONDS, "the end of the failure")
    await_scheduled_snapshot(application, raised)
