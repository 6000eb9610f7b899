"""The end-to-end scenarios of coreos/etcd-operator, run against its legacy API.

TLS is covered in test_tls.py, and backup and restore in test_snapshots.py and test_restore.py.
"""

from __future__ import annotations

import time
from pathlib import Path
from string import Template
from typing import Any

import pytest
import yaml

from deploy.install.waiting import State, eventually
from deploy.local.images.mirror import MIRROR
from tests.e2e.etcd.conftest import Etcd, LocalOperator
from tests.e2e.installed import Installed

OLD = "3.5.35"
NEW = "3.6.16"
VOLUMES = {
    "persistentVolumeClaimSpec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "256Mi"}}}
}
RECORDED = Path(__file__).with_name("made_by_0_1_0.yaml")


def test_create_cluster(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW)
    status = etcd.read()["status"]
    assert (status["phase"], status["size"], status["currentVersion"]) == ("Running", 3, NEW)
    assert (status["serviceName"], status["clientPort"]) == ("db-client", 2379)
    ports = {
        name: {p["port"] for p in found["spec"]["ports"]}
        for name in ("db", "db-client")
        if (found := etcd.cluster.get("v1", "Service", etcd.namespace, name))
    }
    assert ports == {"db": {2379, 2380}, "db-client": {2379}}
    labels = [p["metadata"]["labels"] for p in etcd.pods().values()]
    assert all((found["app"], found["etcd_cluster"]) == ("etcd", "db") for found in labels)
    with etcd.clients():
        time.sleep(2)


def test_members_in_status(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW, pod=VOLUMES)
    assert etcd.read()["status"]["members"] == {"ready": ["db-0", "db-1", "db-2"], "unready": []}
    etcd.edit(paused=True)  # keeps the state stable long enough to observe
    etcd.lose_volume("db-2")

    def reported() -> State:
        members = etcd.read()["status"]["members"]
        return State(members == {"ready": ["db-0", "db-1"], "unready": ["db-2"]}, str(members))

    eventually(reported, 90)


def test_pause_control(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW)
    first = etcd.member_ids()
    etcd.edit(paused=True)
    eventually(lambda: State(etcd.read()["status"]["controlPaused"], "not paused yet"), 60)
    etcd.kill("db-0")
    time.sleep(10)
    assert etcd.member_ids() == first
    etcd.edit(paused=False)
    etcd.settle(3, lambda: etcd.member_ids().get("db-0") not in (None, first["db-0"]))
    assert not etcd.read()["status"]["controlPaused"]


def test_upgrade(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=OLD, pod=VOLUMES)
    with etcd.clients():
        etcd.edit(version=NEW)
        etcd.settle(3, lambda: etcd.read()["status"]["currentVersion"] == NEW)
    images = {p["spec"]["containers"][0]["image"].removeprefix(MIRROR) for p in etcd.pods().values()}
    assert images == {f"quay.io/coreos/etcd:v{NEW}"}


def test_resize_3_to_5_and_back_to_3(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW)
    with etcd.clients():
        etcd.edit(size=5)
        etcd.settle(5, lambda: len(etcd.read()["status"]["members"]["ready"]) == 5)
        etcd.edit(size=3)
        etcd.settle(3, lambda: len(etcd.pods()) == 3)


def test_one_member_recovery(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW)
    first = etcd.member_ids()
    with etcd.clients():
        etcd.kill("db-1")
        etcd.settle(3, lambda: etcd.member_ids().get("db-1") not in (None, first["db-1"]))
    now = etcd.member_ids()
    assert (now["db-0"], now["db-2"]) == (first["db-0"], first["db-2"])


def test_persistent_volumes(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW, pod=VOLUMES)
    first = etcd.member_ids()
    claims = etcd.cluster.list_("v1", "PersistentVolumeClaim", etcd.namespace)
    assert {c["spec"]["resources"]["requests"]["storage"] for c in claims} == {"256Mi"}
    with etcd.clients():
        before = etcd.pods()["db-0"]["metadata"]["uid"]
        etcd.kill("db-0")
        etcd.settle(3, lambda: etcd.pods().get("db-0", {}).get("metadata", {}).get("uid") not in (None, before))
    assert etcd.member_ids() == first


def test_operator_restart(etcd_v1beta2: Etcd, operator: Installed | LocalOperator) -> None:
    """Restart during a resize, and again after a member was lost while the operator was down."""
    etcd = etcd_v1beta2
    etcd.create(size=3, version=NEW)
    first = etcd.member_ids()
    with etcd.clients():
        etcd.edit(size=5)
        eventually(lambda: State(len(etcd.pods()) == 4, f"{len(etcd.pods())} pods"), 120)
        operator.kill()
        etcd.settle(5)
        operator.uninstall()
        etcd.kill("db-4")
        operator.reinstall()
        etcd.settle(5, lambda: len(etcd.pods()) == 5)
    assert {name: etcd.member_ids()[name] for name in first} == first


def recorded(etcd: Etcd) -> list[dict[str, Any]]:
    """Return the objects that release 0.1.0 created, adapted to the current resource."""
    found = {"UID": etcd.read()["metadata"]["uid"], "NAMESPACE": etcd.namespace}
    text = Template(RECORDED.read_text().replace("$(", "$$(")).substitute(found)
    return [*yaml.safe_load_all(text)]


@pytest.mark.long
def test_healing_a_cluster_made_by_the_old_version(etcd_v1beta2: Etcd, operator: Installed | LocalOperator) -> None:
    etcd = etcd_v1beta2
    operator.uninstall()
    metadata = {"name": etcd.name}
    spec = {"size": 3, "version": OLD, "pod": VOLUMES}
    manifest = {"apiVersion": etcd.api_version, "kind": etcd.kind, "metadata": metadata, "spec": spec}
    etcd.cluster.apply(manifest, etcd.namespace)
    for made in recorded(etcd):
        path = etcd.cluster.path(made["apiVersion"], made["kind"], etcd.namespace, made["metadata"]["name"])
        etcd.cluster.request(
            "PATCH", path, made, content_type="application/apply-patch+yaml",
            query={"fieldManager": "etcd-operator", "force": "true"},
        )  # fmt: skip
    eventually(lambda: State(etcd.ready() == 3, f"{etcd.ready()} pods ready"), 120)
    with etcd.clients():
        operator.reinstall()
        etcd.settle(3)
        first = etcd.member_ids()
        etcd.lose_volume("db-1")
        etcd.settle(3, lambda: etcd.member_ids().get("db-1") not in (None, first["db-1"]))
    now = etcd.member_ids()
    assert (now["db-0"], now["db-2"]) == (first["db-0"], first["db-2"])
