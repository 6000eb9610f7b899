"""Scaling and failures of an etcd cluster while a client writes."""

from __future__ import annotations

import time

from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import Etcd, LocalOperator
from tests.e2e.installed import Installed

OLD = "3.5.35"
NEW = "3.6.16"
STORAGE = {"size": "1Gi"}


def test_cluster_scales_up_and_down_under_load(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    first = etcd.member_ids()
    with etcd.written_to():
        etcd.edit(size=5)
        etcd.settle(5)
        assert len(etcd.pods()) == 5
        etcd.edit(size=3)
        etcd.settle(3)
    assert set(etcd.pods()) == {"db-0", "db-1", "db-2"}
    assert etcd.member_ids() == first
    claims = etcd.cluster.list_("v1", "PersistentVolumeClaim", etcd.namespace)
    assert {c["metadata"]["name"] for c in claims} == {"data-db-0", "data-db-1", "data-db-2"}


def test_all_pods_killed_at_once_lose_nothing(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    first = etcd.member_ids()
    with etcd.written_to():
        time.sleep(2)
        before = {p["metadata"]["uid"] for p in etcd.pods().values()}
        etcd.kill(*etcd.pods())
        etcd.settle(3, lambda: before.isdisjoint(p["metadata"]["uid"] for p in etcd.pods().values()))
        time.sleep(2)
    assert etcd.member_ids() == first


def test_member_with_a_lost_volume_is_replaced(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    first = etcd.member_ids()
    with etcd.written_to():
        etcd.lose_volume("db-1")
        etcd.settle(3, lambda: etcd.member_ids().get("db-1") not in (None, first["db-1"]))
    now = etcd.member_ids()
    assert (now["db-0"], now["db-2"]) == (first["db-0"], first["db-2"])


def test_paused_cluster_is_not_changed(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    first = etcd.member_ids()
    etcd.edit(paused=True)
    eventually(lambda: State(etcd.read()["status"]["phase"] == "Paused", "not paused"), 60)
    etcd.lose_volume("db-2")
    time.sleep(15)
    assert etcd.member_ids() == first
    statuses = etcd.pods()["db-2"]["status"].get("containerStatuses", [])
    assert not any(s["ready"] for s in statuses), "the member restarted empty under its old ID"
    etcd.edit(paused=False)
    etcd.settle(3, lambda: etcd.member_ids().get("db-2") not in (None, first["db-2"]))


def test_legacy_cluster_replaces_a_deleted_pod_with_a_new_member(etcd_v1beta1: Etcd) -> None:
    etcd = etcd_v1beta1
    etcd.create(size=3, version=OLD)
    first = etcd.member_ids()
    with etcd.written_to():
        etcd.kill("db-0")
        etcd.settle(3, lambda: etcd.member_ids().get("db-0") not in (None, first["db-0"]))
    assert etcd.read()["status"]["members"]["ready"] == ["db-0", "db-1", "db-2"]


def test_loss_of_all_empty_dir_data_is_reported_and_no_new_cluster_forms(etcd_v1beta1: Etcd) -> None:
    etcd = etcd_v1beta1
    etcd.create(size=3, version=OLD)
    first = etcd.member_ids()
    etcd.kill("db-0", "db-1", "db-2")

    def reported() -> State:
        found = etcd.condition("DataLost") or etcd.condition("QuorumLost")
        return State(found.get("status") == "True", str(etcd.condition("Available")))

    eventually(reported, 120)
    time.sleep(10)
    assert etcd.member_ids() == first
    assert etcd.condition("Available")["status"] == "False"


def test_cluster_keeps_running_without_the_operator(etcd: Etcd, operator: Installed | LocalOperator) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    operator.uninstall()
    with etcd.written_to():
        before = etcd.pods()["db-1"]["metadata"]["uid"]
        etcd.kill("db-1")

        def back() -> State:
            pod = etcd.pods().get("db-1", {})
            statuses = pod.get("status", {}).get("containerStatuses", [])
            ready = bool(statuses) and all(s["ready"] for s in statuses) and pod["metadata"]["uid"] != before
            return State(ready, str(statuses))

        eventually(back, 120)
    etcd.cluster.delete(etcd.api_version, etcd.kind, etcd.namespace, etcd.name)
    eventually(lambda: State(not etcd.pods(), f"remaining pods: {[*etcd.pods()]}"), 120)
