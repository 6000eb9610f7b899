"""A CPU edit on a Kubernetes without the pods' `resize` subresource."""

import json

import pytest

from tests.e2e.es.conftest import NODE, Search
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.resize.edits import await_deferred_restart, planned_edit, restarted_pods
from tests.e2e.resize.pods import CLOSED_WINDOWS, Limits, container_ids, enforced_limits

pytestmark = pytest.mark.timeout(900)

BEFORE = Limits(millicores=1500, mebibytes=768)
AFTER = BEFORE._replace(millicores=2000)


@pytest.fixture(autouse=True)
def _without_the_subresource(cluster):
    served = {resource["name"] for resource in json.loads(cluster.request("GET", "/api/v1"))["resources"]}
    assert "pods/resize" not in served, "Run `make old-kubernetes-test`"


def test_etcd_restarts_in_its_window(cluster, namespace):
    etcd = Etcd(cluster, namespace)
    spec = {"size": 3, "version": "3.6.16", "storage": {"size": "1Gi"}, "maintenanceWindows": CLOSED_WINDOWS}
    etcd.create(**spec, resources=BEFORE.resources())
    containers = container_ids(etcd)
    with etcd.clients() as load:
        assert restarted_pods(planned_edit(etcd, resources=AFTER.resources())) == set(etcd.pods())
        await_deferred_restart(etcd)
        assert container_ids(etcd) == containers
        etcd.edit(maintenanceWindows=[])
        etcd.settle(3, lambda: not container_ids(etcd) & containers)
    print(load.metrics.summary())
    assert enforced_limits(etcd) == [AFTER] * 3


def test_elasticsearch_restarts_in_its_window(cluster, namespace):
    def nodes(limits):
        return {**NODE, "name": "all", "count": 1, "resources": limits.resources(memory="512Mi")}

    search = Search(cluster, namespace)
    search.create(nodes(BEFORE), maintenanceWindows=CLOSED_WINDOWS)
    containers = container_ids(search)
    assert restarted_pods(planned_edit(search, nodeSets=[nodes(AFTER)])) == set(search.pods())
    await_deferred_restart(search)
    assert container_ids(search) == containers
    search.edit(maintenanceWindows=[])
    search.settle(lambda: not container_ids(search) & containers)
    assert enforced_limits(search) == [AFTER]
