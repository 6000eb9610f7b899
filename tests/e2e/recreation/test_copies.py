"""A cluster is lost together with its first destination, and the same manifest recovers it from the scheduled copy."""

import time

import pytest

from common.text import epoch
from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import account
from tests.e2e.recreation.application import SCHEDULE, SCHEDULE_NAME
from tests.e2e.recreation.destinations import Volume
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_lost_namespace import OPTIONAL, await_reason, lose_namespace
from tests.e2e.recreation.test_prometheus import PrometheusApplication


def apply(application, second):
    """The first destination is a PVC, which is empty in a new namespace."""
    application.bucket.give_access()
    copy = {"copy": {"schedule": SCHEDULE, "destination": second.destination(), "retention": {"count": 2}}}
    metadata = {"name": application.name}
    spec = application.spec()
    if isinstance(application, PrometheusApplication):
        account(application.cluster, application.namespace)
        application.create_certificate()
        metadata["annotations"] = {"triad.dev/restore-from": "optional"}
        schedule = {"prometheusName": application.name, "destination": application.bucket.destination()}
        application.apply("PrometheusSnapshot", SCHEDULE_NAME, schedule | {"schedule": SCHEDULE} | copy)
    else:
        continuous = {"continuous": True} if isinstance(application, EtcdApplication) else {}
        spec |= OPTIONAL | {"snapshots": [spec["snapshots"][0] | copy | continuous]}
    manifest = {"apiVersion": application.api_version, "kind": application.kind, "metadata": metadata, "spec": spec}
    application.cluster.apply(manifest, application.namespace)


def await_copy(application):
    since = time.time() + 1

    def copied():
        status = application.schedule_status()
        reasons = [one["reason"] for one in status.get("conditions", ()) if one["type"] == "CopiesSucceed"]
        is_recent = any(epoch(one.get("newestSnapshotTime")) > since for one in status.get("copies", ()))
        return State(is_recent and reasons == ["Verified"], f"{status.get('copies')} {status.get('conditions')}")

    eventually(copied, 240, "the copy of a new snapshot")


@pytest.mark.timeout(1500)
@pytest.mark.parametrize("kind", [EtcdApplication, ElasticsearchApplication, PrometheusApplication])
def test_recovery_from_the_copy_which_then_continues(cluster, namespace, bucket, kind):
    application = kind(cluster, namespace, Volume(cluster, namespace, encrypted=kind is not ElasticsearchApplication))
    apply(application, bucket)
    application.log_in()
    application.write("first", 7)
    await_copy(application)

    lose_namespace(application)
    bucket.give_access(cluster, namespace)
    apply(application, bucket)
    await_reason(application, "NotStartedEmpty")
    application.log_in()
    assert application.stored("first") == {7}
    await_copy(application)
