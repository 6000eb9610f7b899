"""Each kind of write that an operator makes in the life of a cluster is denied until the status reports it."""

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import NODE
from tests.e2e.recreation.application import SCHEDULE_NAME
from tests.e2e.recreation.test_elasticsearch import ElasticsearchApplication
from tests.e2e.recreation.test_etcd import EtcdApplication
from tests.e2e.recreation.test_prometheus import PrometheusApplication
from tests.support.denials import conditions, denying_each_write, is_green

pytestmark = pytest.mark.timeout(1500)
TEMPLATE = {"podTemplate": {"metadata": {"annotations": {"edited": "yes"}}}}
EVERY_OPERATOR = {
    *("CREATE ConfigMap", "CREATE Secret", "CREATE Service", "CREATE StatefulSet", "CREATE CronJob", "CREATE Job"),
    *("UPDATE StatefulSet", "UPDATE PersistentVolumeClaim", "DELETE StatefulSet"),
}
STORES = EVERY_OPERATOR | {
    "CREATE PodDisruptionBudget",
    "UPDATE ConfigMap",
    "DELETE Pod",
    "DELETE CronJob",
    "DELETE Job",
}


def edit(application, **spec):
    """Apply an edit, and wait until it is in effect."""
    application.apply(application.kind, application.name, application.spec() | spec, application.api_version)

    def applied():
        found = application.cluster.get(
            application.api_version, application.kind, application.namespace, application.name
        )
        current = found["status"].get("observedGeneration") == found["metadata"]["generation"]
        return State(
            current and is_green(found) and "RecordsIncomplete" not in conditions(found), str(conditions(found))
        )

    eventually(applied, 600, f"the edit of {', '.join(spec)}")


def check(denials, operator, expected):
    def all_reported():
        missing = expected - denials.of(operator)
        return State(not missing and not denials.unreported, f"not seen: {missing}; not reported: {denials.unreported}")

    eventually(all_reported, 180, "a report of each write")
    assert not denials.green


def test_etcd(cluster, namespace, bucket):
    application = EtcdApplication(cluster, namespace, bucket)
    with denying_each_write(cluster, namespace) as denials:
        application.prepare()
        edit(application, snapshots=[], storage={"size": "640Mi"}, **TEMPLATE)
        edit(application, snapshots=[], storage={"size": "640Mi"}, size=2, **TEMPLATE)
        own = {"UPDATE EtcdCluster", "UPDATE EtcdSnapshot", "UPDATE EtcdRestore", "DELETE PersistentVolumeClaim"}
        check(denials, "etcd-operator", STORES | own)


def test_elasticsearch(cluster, namespace, bucket):
    application = ElasticsearchApplication(cluster, namespace, bucket)
    with denying_each_write(cluster, namespace) as denials:
        application.prepare()
        node_set = NODE | {"name": "all", "count": 1, "storage": {"size": "640Mi"}, **TEMPLATE}
        edit(application, snapshots=[], nodeSets=[node_set])
        own = {"UPDATE ElasticsearchCluster", "UPDATE ElasticsearchSnapshot", "UPDATE ElasticsearchRestore"}
        check(denials, "es-operator", STORES | own)


def test_prometheus(cluster, namespace, bucket):
    application = PrometheusApplication(cluster, namespace, bucket)
    with denying_each_write(cluster, namespace) as denials:
        application.prepare()
        cluster.patch("data.triad.dev/v1", "PrometheusSnapshot", namespace, SCHEDULE_NAME, {"spec": {"suspend": True}})
        storage = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1200Mi"}}}}}
        edit(application, storage=storage, externalLabels={"edited": "yes"})
        own = {"CREATE Prometheus", "CREATE PersistentVolumeClaim", "UPDATE Prometheus", "UPDATE Secret", "UPDATE Pod"}
        check(denials, "prom-operator", EVERY_OPERATOR | own | {"UPDATE CronJob", "UPDATE PrometheusRestore"})
