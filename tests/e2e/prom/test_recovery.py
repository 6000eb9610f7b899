"""The same manifests bring back a lost Prometheus, after a lost disk or a change of its shards."""

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from tests.e2e.installed import Installed
from tests.e2e.prom.recovery import Recoverable
from tests.e2e.prom.test_snapshots import ask_for

pytestmark = pytest.mark.timeout(1500)
MAIN = "nightly-snapshot-shard-0"
FALLBACK = f"{MAIN}-fallback-1"
FIRST = "prometheus-p-0"


@pytest.fixture
def prometheus(cluster, namespace, bucket, kubectl):
    return Recoverable(cluster, namespace, bucket, kubectl)


def back_up(prometheus, name):
    request = {"prometheusName": prometheus.name, "destination": prometheus.bucket.destination()}
    return ask_for(prometheus, "PrometheusSnapshot", name, request)["snapshots"]


def test_history_survives_a_lost_disk_and_two_lost_namespaces(prometheus):
    prometheus.schedule |= {"retention": {"count": 2}}
    prometheus.deploy(replicas=2)
    early = prometheus.write()
    assert prometheus.run(MAIN) == [True]
    prometheus.lose_disk(FIRST)
    late = prometheus.write()
    assert prometheus.stored(FIRST) == {late}
    for _ in range(2):
        assert prometheus.run(MAIN) == [True]
    prometheus.await_condition("SnapshotsSucceed", "Verified")

    prometheus.schedule |= {"format": "Incremental", "drill": "@yearly"}
    prometheus.recover({early, late})
    written = prometheus.stored(FIRST) & prometheus.stored("prometheus-p-1")
    assert prometheus.run(MAIN, FALLBACK) == [True, True]
    assert prometheus.run("nightly-drill-snapshot-shard-0") == [True]
    prometheus.await_condition("DrillFailed", "Restored")

    assert prometheus.recover(written)["parts"][0]["key"].endswith(".blocks")
    prometheus.await_condition("EarlierBackupsIgnored", "NotStartedEmpty")


def test_fewer_and_then_more_shards_are_recovered(prometheus):
    prometheus.deploy(shards=2)
    early = prometheus.write()
    assert len(back_up(prometheus, "two")) == 2
    prometheus.deploy(shards=1)
    late = prometheus.write()
    (newest,) = back_up(prometheus, "one")
    assert prometheus.recover({early, late})["keys"] == [newest["key"]]

    written = prometheus.stored()
    back_up(prometheus, "again")
    prometheus.recover(written, shards=3)
    assert prometheus.stored("prometheus-p-shard-2-0") == set()
    prometheus.write()
    assert len(back_up(prometheus, "three")) == 3


def test_schedule_needs_neither_the_operator_nor_the_first_replica(prometheus, cluster, operators):
    prometheus.deploy(replicas=2)
    written = prometheus.write()
    prometheus.await_cron_job(MAIN, f"--url=http://{FIRST}.", "--peer=1=")
    prometheus.await_cron_job(FALLBACK)
    operator = Installed(next(one for one in operators if one.deployment == "prom-operator"), cluster)
    operator.uninstall()
    try:
        # The reloader does not know the arguments of Prometheus, so the container keeps exiting.
        image = next(c["image"] for c in prometheus.pods()[0]["spec"]["containers"] if c["name"] == "config-reloader")
        prometheus.kubectl("set", "image", f"pod/{FIRST}", f"prometheus={image}", "-n", prometheus.namespace)
        eventually(lambda: State(not pod_is_ready(prometheus.pods()[0]), "still ready"), 120)
        assert prometheus.run(MAIN, FALLBACK) == [False, True]
    finally:
        operator.reinstall()
    prometheus.await_condition("SnapshotsSucceed", "Verified")
    assert len(back_up(prometheus, "on-demand")) == 1
    prometheus.recover({written})
