"""A namespace is deleted with its volumes, and a GitOps tool applies the same manifests again."""

import time

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.prom.conftest import account
from tests.e2e.recreation import backup
from tests.e2e.recreation.application import SCHEDULE, SCHEDULE_NAME
from tests.e2e.recreation.scenario import await_scheduled_snapshot
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_prometheus import PrometheusApplication

OPTIONAL = {"restoreFrom": {"optional": True}}


def apply(application, *, optional):
    metadata = {"name": application.name}
    spec = application.spec()
    if isinstance(application, PrometheusApplication):
        account(application.cluster, application.namespace)
        application.create_certificate()
        metadata["annotations"] = {"triad.dev/restore-from": "optional"} if optional else {}
    elif optional:
        spec |= OPTIONAL
    manifest = {"apiVersion": application.api_version, "kind": application.kind, "metadata": metadata, "spec": spec}
    application.cluster.apply(manifest, application.namespace)
    if isinstance(application, PrometheusApplication):
        schedule = {"prometheusName": application.name, "destination": application.bucket.destination()}
        application.apply("PrometheusSnapshot", SCHEDULE_NAME, schedule | {"schedule": SCHEDULE})


def lose_namespace(application):
    cluster = application.cluster
    namespace = application.namespace
    backup.delete_namespace(cluster, namespace)
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})


def await_reason(application, reason):
    def reported():
        conditions = application.status(application.kind, application.name, application.api_version).get("conditions")
        found = [c for c in conditions or () if c["type"] == "EarlierBackupsIgnored"]
        return State([c["reason"] for c in found] == [reason], str(conditions))

    eventually(reported, 300, reason)


@pytest.mark.timeout(1500)
@pytest.mark.parametrize("kind", [EtcdApplication, ElasticsearchApplication, PrometheusApplication])
def test_same_manifest_starts_empty_then_restores(cluster, namespace, bucket, kind):
    application = kind(cluster, namespace, bucket)
    apply(application, optional=True)
    await_reason(application, "NoEarlierBackups")
    application.log_in()
    application.write("first", 7)
    await_scheduled_snapshot(application, since=time.time() + 1)

    lose_namespace(application)
    bucket.give_access(cluster, namespace, secret_key="wrong")
    apply(application, optional=True)
    await_reason(application, "BackupSearchFailed")
    assert not application.pod_uids()
    bucket.give_access(cluster, namespace)
    await_reason(application, "NotStartedEmpty")
    application.log_in()
    assert application.stored("first") == {7}
    await_scheduled_snapshot(application, since=time.time())

    lose_namespace(application)
    bucket.give_access(cluster, namespace)
    apply(application, optional=False)
    await_reason(application, "EarlierBackupsExist")
    assert not application.pod_uids()
    apply(application, optional=True)
    await_reason(application, "NotStartedEmpty")
    application.log_in()
    assert application.stored("first") == {7}
