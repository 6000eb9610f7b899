"""Edits of etcd's CPU and memory, on a Kubernetes that resizes pods in place."""

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.resize.edits import (
    OBSERVED_WITHIN_SECONDS,
    await_deferred_restart,
    await_memory_refusal,
    planned_edit,
    restarted_pods,
)
from tests.e2e.resize.pods import CLOSED_WINDOWS, Limits, container_ids, enforced_limits

FIRST = Limits(millicores=500, mebibytes=512)


@pytest.fixture
def etcd(cluster, namespace):
    etcd = Etcd(cluster, namespace)
    etcd.create(size=3, version="3.6.16", storage={"size": "1Gi"}, resources=FIRST.resources())
    return etcd


def test_cpu_and_memory_change_under_load_without_a_restart(etcd):
    containers = container_ids(etcd)
    assert enforced_limits(etcd) == [FIRST] * 3
    with etcd.clients() as load:
        for limits in (Limits(900, 512), Limits(700, 768), Limits(700, 640)):
            plan = planned_edit(etcd, resources=limits.resources(cpu="30m"), maintenanceWindows=CLOSED_WINDOWS)
            etcd.settle(3)
            assert restarted_pods(plan) == set()
            assert enforced_limits(etcd) == [limits] * 3
        etcd.edit(maintenanceWindows=[])
        etcd.settle(3)
    print(load.metrics.summary())
    assert container_ids(etcd) == containers
    assert load.metrics.summary()["failed_tries"] == 0

    etcd.kill("db-0")
    etcd.settle(3, lambda: etcd.ready() == 3 and container_ids(etcd) != containers)
    assert enforced_limits(etcd) == [limits] * 3
    assert len(container_ids(etcd) & containers) == 2


def test_another_qos_class_restarts_the_members_in_their_window(etcd):
    containers = container_ids(etcd)
    etcd.edit(maintenanceWindows=CLOSED_WINDOWS)
    guaranteed = Limits(200, 512)
    plan = planned_edit(etcd, resources=guaranteed.resources(cpu="200m", memory="512Mi"))
    assert restarted_pods(plan) == set(etcd.pods())
    assert "QoS" in await_deferred_restart(etcd)
    assert container_ids(etcd) == containers
    etcd.edit(maintenanceWindows=[])
    etcd.settle(3, lambda: not container_ids(etcd) & containers)
    assert enforced_limits(etcd) == [guaranteed] * 3


def test_infeasible_resize_waits_for_the_window_and_can_be_reverted(etcd, cluster):
    containers = container_ids(etcd)
    for kind in ("LimitRange", "ResourceQuota"):  # the kubelet must be the one that refuses
        for found in cluster.list_("v1", kind, etcd.namespace):
            cluster.delete("v1", kind, etcd.namespace, found["metadata"]["name"])
    etcd.edit(maintenanceWindows=CLOSED_WINDOWS)
    (node,) = cluster.list_("v1", "Node", None)
    millicores = 1000 * (int(node["status"]["capacity"]["cpu"]) + 1)
    etcd.edit(resources=Limits(millicores, 512).resources(cpu=f"{millicores}m"))
    assert "enough capacity" in await_deferred_restart(etcd)
    etcd.edit(resources=FIRST.resources(), maintenanceWindows=[])
    etcd.settle(3)
    assert container_ids(etcd) == containers
    assert [pod["spec"]["containers"][0]["resources"] for pod in etcd.pods().values()] == [FIRST.resources()] * 3


def test_memory_is_not_lowered_below_what_is_in_use(etcd):
    containers = container_ids(etcd)
    etcd.edit(resources=Limits(500, 8).resources())
    await_memory_refusal(etcd)
    assert container_ids(etcd) == containers
    etcd.kill("db-0")
    eventually(
        lambda: State(etcd.ready() == 3 and container_ids(etcd) != containers, "db-0 is not back"),
        OBSERVED_WITHIN_SECONDS,
    )
    assert enforced_limits(etcd) == [FIRST] * 3
