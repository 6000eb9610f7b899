"""Disk space: quota alarms, defragmentation and volume expansion."""

from __future__ import annotations

from typing import Any

import pytest
from aetcd import rpc

from deploy.install.waiting import State, eventually
from etcd_operator.client.cluster import EtcdError
from tests.e2e.etcd import members
from tests.e2e.etcd.conftest import Etcd
from tests.support.clients.connection import PROPOSAL_DROPPED

VERSION = "3.6.16"
STORAGE = {"size": "8Gi"}
OFF = {"mode": "Off"}
MIB = 1 << 20
AWAY = ("UNAVAILABLE", "DEADLINE_EXCEEDED")  # the errors that a member returns while it defragments


def fill(etcd: Etcd, mebibytes: int) -> None:
    """Overwrite one key repeatedly, so that all but the last value can be compacted."""
    members.put(etcd, *((b"big", bytes([i % 256]) * MIB) for i in range(mebibytes)))


def sizes(etcd: Etcd) -> dict[str, int]:
    """Return each member's database size in MiB."""
    return {pod: members.status(etcd, pod).db_size // MIB for pod in etcd.pods()}


def test_quota_alarm_is_cleared_and_writes_resume(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF, etcd={"quotaBackend": "16Mi"})
    first = etcd.member_ids()
    with pytest.raises(rpc.AioRpcError, match="space exceeded"):
        fill(etcd, 64)

    def healed() -> State:
        try:
            members.put(etcd, (b"after", b"room"))
        except rpc.AioRpcError as error:
            return State(False, f"{error.details()}; {etcd.condition('Degraded')}")
        return State(True, "")

    eventually(healed, 240, "writes to succeed again")
    etcd.settle(3)
    assert all(size < 8 for size in sizes(etcd).values()), sizes(etcd)
    assert etcd.read()["status"]["alarms"] == []
    assert etcd.member_ids() == first


def test_defragmentation_frees_compacted_space_under_load(etcd: Etcd) -> None:
    desired = {"defragmentation": {"minFreePercent": 50, "minFreeMebibytes": 20}}
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF, maintenance=desired)
    fill(etcd, 60)
    eventually(lambda: State(all(size >= 60 for size in sizes(etcd).values()), str(sizes(etcd))), 30, "large databases")
    with etcd.clients() as load:

        def small() -> State:
            try:
                members.compact(etcd)
                found = sizes(etcd)
            except EtcdError as error:
                return State(False, str(error))
            return State(all(size < 30 for size in found.values()), str(found))

        eventually(small, 300, "small databases")
        etcd.settle(3)
    print(load.metrics.summary())
    # On a slow disk, a member is unavailable for longer than one retry. No other error is acceptable.
    assert [why for why in load.metrics.failures if not why.startswith(AWAY) and PROPOSAL_DROPPED not in why] == []


def claims(etcd: Etcd) -> list[dict[str, Any]]:
    return etcd.cluster.list_("v1", "PersistentVolumeClaim", etcd.namespace)


@pytest.mark.long
def test_volumes_expand_under_load_and_new_members_get_the_new_size(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=OFF)
    pods = {p["metadata"]["uid"] for p in etcd.pods().values()}
    with etcd.clients():
        etcd.edit(storage={"size": "16Gi"})

        def grown() -> bool:
            made = etcd.cluster.get("apps/v1", "StatefulSet", etcd.namespace, "db")
            if made is None:
                return False
            (template,) = made["spec"]["volumeClaimTemplates"]
            return bool(template["spec"]["resources"]["requests"]["storage"] == "16Gi")

        etcd.settle(3, grown)
        assert {c["status"]["capacity"]["storage"] for c in claims(etcd)} == {"16Gi"}
        assert {p["metadata"]["uid"] for p in etcd.pods().values()} == pods, "pods were recreated"
        owners = {o["uid"] for p in etcd.pods().values() for o in p["metadata"]["ownerReferences"]}
        made = etcd.cluster.get("apps/v1", "StatefulSet", etcd.namespace, "db")
        assert made is not None
        assert owners == {made["metadata"]["uid"]}, "pods were not adopted"
        etcd.edit(size=5)
        etcd.settle(5)
    assert {c["spec"]["resources"]["requests"]["storage"] for c in claims(etcd)} == {"16Gi"}
    assert pods <= {p["metadata"]["uid"] for p in etcd.pods().values()}


def test_storage_class_without_expansion_is_reported(etcd: Etcd) -> None:
    found = etcd.cluster.list_("storage.k8s.io/v1", "StorageClass", None)
    default = "storageclass.kubernetes.io/is-default-class"
    base = next(c for c in found if c["metadata"].get("annotations", {}).get(default) == "true")
    name = f"rigid-{etcd.namespace[-4:]}"
    rigid = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": name},
        "provisioner": base["provisioner"],
        "allowVolumeExpansion": False,
    }
    etcd.cluster.apply(rigid)
    try:
        etcd.create(size=1, version=VERSION, storage={"size": "8Gi", "storageClassName": name}, tls=OFF)
        etcd.edit(storage={"size": "16Gi"})

        def reported() -> State:
            degraded = etcd.condition("Degraded")
            return State(degraded.get("reason") == "VolumesCannotGrow", str(degraded))

        eventually(reported, 90)
        assert {c["spec"]["resources"]["requests"]["storage"] for c in claims(etcd)} == {"8Gi"}
    finally:
        etcd.cluster.delete("storage.k8s.io/v1", "StorageClass", None, name)
