"""A cluster does not wait for its schedule to get a backup into the destination that a recovery would search."""

import pytest

from common.kube.resource import JOB
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, name_of
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

pytestmark = pytest.mark.parametrize("application", [Etcd, ElasticsearchAdapter, Prometheus, Cache])


@pytest.fixture
def yearly(application):
    with open_scenario(type(application.__name__, (application,), {"schedule": "@yearly"})) as scenario:
        yield scenario


def edit_schedule(scenario, **fields):
    if isinstance(scenario.adapter, Prometheus):
        scenario.kubernetes.api.patch(scenario.adapter.application.snapshot, "db", {"spec": fields})
    else:
        (schedule,) = scenario.user.manifest["spec"]["snapshots"]
        destination = schedule["destination"] | fields.pop("destination", {})
        scenario.user.edit({"spec": {"snapshots": [schedule | fields | {"destination": destination}]}})


def newest_time(scenario):
    owner = scenario.user.cluster
    if isinstance(scenario.adapter, Prometheus):
        owner = scenario.kubernetes.api.get(scenario.adapter.application.snapshot, "db")
    return at(owner, "status", "backupSchedules", 0, "newestTime")


def snapshot_jobs(scenario):
    return [name_of(job) for job in scenario.kubernetes.api.all(JOB) if scenario.adapter.is_snapshot(job)]


def test_a_new_cluster_and_each_new_location_get_one_snapshot_at_once(yearly):
    yearly.user.submit()
    assert yearly.wait(600, lambda: newest_time(yearly))
    before = newest_time(yearly)
    (first,) = snapshot_jobs(yearly)
    yearly.wait(600)
    assert snapshot_jobs(yearly) == [first]

    edit_schedule(yearly, destination={"prefix": "elsewhere"})
    assert yearly.wait(10, lambda: not newest_time(yearly))
    assert yearly.wait(300, lambda: newest_time(yearly))
    assert newest_time(yearly) > before
    yearly.finish()
    (second,) = snapshot_jobs(yearly)
    assert second != first


def test_a_suspended_schedule_takes_its_first_snapshot_when_it_is_resumed(yearly):
    edit_schedule(yearly, suspend=True)
    yearly.user.submit()
    assert yearly.wait(600, lambda: yearly.adapter.acknowledged)
    yearly.wait(120)
    assert not snapshot_jobs(yearly)
    edit_schedule(yearly, suspend=False)
    assert yearly.wait(300, lambda: newest_time(yearly))


def test_a_job_that_cannot_start_does_not_block_the_corrected_destination(yearly):
    start_seconds = yearly.adapter.start_seconds

    def never_starts(pod):
        """As with a mistyped Secret."""
        return pod.option("bucket") == "mistyped" and "-first" in pod.name

    yearly.adapter.start_seconds = lambda pod: 86400 if never_starts(pod) else start_seconds(pod)
    edit_schedule(yearly, destination={"bucket": "mistyped"})
    yearly.user.submit()
    assert yearly.wait(600, lambda: any(map(never_starts, yearly.kubernetes.pods.values())))
    edit_schedule(yearly, destination={"bucket": "backups"})
    assert yearly.wait(300, lambda: newest_time(yearly))
