"""The backups of a lost cluster are pruned after its recovery, and the next recovery still has its data."""

import time

import pytest

from tests.e2e.bucket import ENDPOINT, SECRET
from tests.e2e.recreation.scenario import await_scheduled_snapshot
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_lost_namespace import apply, await_reason, lose_namespace
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.support.cli import Triad

KINDS = {"etcd": EtcdApplication, "es": ElasticsearchApplication, "prometheus": PrometheusApplication}


def lose(application):
    lose_namespace(application)
    application.bucket.give_access(application.cluster, application.namespace)


def recover(application):
    lose(application)
    apply(application, optional=True)
    await_reason(application, "NotStartedEmpty")
    application.log_in()
    assert application.stored("first") == {7}


@pytest.mark.timeout(1500)
@pytest.mark.parametrize("kind", KINDS)
def test_a_predecessor_is_pruned_and_a_deleted_cluster_only_if_abandoned(cluster, kubeconfig, namespace, bucket, kind):
    triad = Triad(kubeconfig)
    application = KINDS[kind](cluster, namespace, bucket)
    prune = ("-n", namespace, "backups", "prune", f"{kind}/{application.name}", "--min-age", "0")
    apply(application, optional=True)
    await_reason(application, "NoEarlierBackups")
    application.log_in()
    application.write("first", 7)
    for _ in range(2):  # the recovery puts a hold on the last one
        await_scheduled_snapshot(application, since=time.time() + 1)
    first_uid = cluster.get(application.api_version, application.kind, namespace, application.name)["metadata"]["uid"]
    recover(application)
    await_scheduled_snapshot(application, since=time.time())

    (listed,) = (item for item in triad.json("backups", "-A", code=None)["items"] if item["namespace"] == namespace)
    assert len({snapshot["ownerUid"] for snapshot in listed["snapshots"]}) == 2
    items = triad.json(*prune, "--delete", "--yes")["items"]
    assert {item["branch"] for item in items if item["action"] == "Delete"} == {first_uid}, items
    recover(application)

    lose(application)
    flags = ("--destination", f"s3://{bucket.name}", "--endpoint", ENDPOINT, "--path-style", "--secret", SECRET)
    kept = [item for item in triad.json(*prune, *flags)["items"] if "add --abandon" in item["reason"]]
    branches = ",".join({item["branch"] for item in kept})
    items = triad.json(*prune, *flags, "--abandon", branches, "--delete", "--yes")["items"]
    assert all("A restore has selected it" in item["reason"] for item in items if item["action"] == "Keep"), items
