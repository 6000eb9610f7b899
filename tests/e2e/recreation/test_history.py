"""A database gets another bucket and another name, and starts over, with nothing but apply and delete."""

import json
import time

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.prom.conftest import account
from tests.e2e.recreation.application import SCHEDULE, SCHEDULE_NAME
from tests.e2e.recreation.scenario import await_scheduled_snapshot
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.e2e.recreation.test_prometheus import PrometheusApplication

pytestmark = pytest.mark.timeout(1800)
OPTIONAL = {"optional": True}
RUN = "life"


@pytest.fixture
def second_bucket(cluster, namespace):
    bucket = Bucket(cluster, f"second-{namespace}"[:63].strip("-"))
    bucket.create()
    yield bucket
    bucket.remove()


def apply(application, restore_from, cron=SCHEDULE):
    schedule = {"schedule": cron, "destination": application.bucket.destination(), "retention": {"maxAge": "20s"}}
    metadata = {"name": application.name}
    spec = application.spec()
    if isinstance(application, PrometheusApplication):
        account(application.cluster, application.namespace)
        application.create_certificate()
        application.apply("PrometheusSnapshot", SCHEDULE_NAME, schedule | {"prometheusName": application.name})
        metadata["annotations"] = {"triad.dev/restore-from": json.dumps(restore_from)}
    else:
        spec |= {"restoreFrom": restore_from, "snapshots": [schedule | {"name": SCHEDULE_NAME}]}
    manifest = {"apiVersion": application.api_version, "kind": application.kind, "metadata": metadata, "spec": spec}
    application.cluster.apply(manifest, application.namespace)


def await_locations(application, *expected):
    def listed():
        locations = application.schedule_status().get("backupLocations", ())
        return State([one["state"] for one in locations if one.get("newestTime")] == list(expected), str(locations))

    eventually(listed, 300, f"the locations {expected}")


def write_and_back_up(application, number):
    application.write(RUN, number)
    await_scheduled_snapshot(application, since=time.time() + 1)


def recover(application, restore_from):
    lose_namespace(application)
    application.bucket.give_access(application.cluster, application.namespace)
    apply(application, restore_from)
    application.log_in()


@pytest.mark.parametrize("kind", [EtcdApplication, ElasticsearchApplication, PrometheusApplication])
def test_the_history_follows_the_database(cluster, namespace, bucket, second_bucket, kind):
    application = kind(cluster, namespace, bucket)
    apply(application, OPTIONAL, "@yearly")
    application.log_in()
    application.write(RUN, 1)
    await_locations(application, "Current")

    application.bucket = second_bucket
    apply(application, OPTIONAL, "@yearly")
    await_locations(application, "Current", "Former")
    apply(application, OPTIONAL)
    await_locations(application, "Current")  # the former one has expired
    recover(application, OPTIONAL)
    assert application.stored(RUN) == {1}

    write_and_back_up(application, 2)
    predecessor = {"predecessor": application.name}
    cluster.delete(application.api_version, application.kind, namespace, application.name)
    if kind is PrometheusApplication:
        cluster.delete("data.triad.dev/v1", "PrometheusSnapshot", namespace, SCHEDULE_NAME)
    application = type(kind.__name__, (kind,), {"name": "renamed"})(cluster, namespace, second_bucket)
    apply(application, predecessor)
    application.log_in()
    write_and_back_up(application, 3)
    recover(application, predecessor)
    assert application.stored(RUN) == {1, 2, 3}

    recover(application, {"empty": "Once"})
    write_and_back_up(application, 4)
    recover(application, {"empty": "Once"})
    assert application.stored(RUN) == {4}
