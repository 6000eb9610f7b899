"""Upgrades from the etcd versions that the CoreOS operators ran, through the legacy APIs."""

from __future__ import annotations

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.etcd.test_coreos_cases import VOLUMES
from tests.e2e.etcd.test_restore import keys_of
from tests.e2e.etcd.test_snapshots import v1beta1_backup
from tests.e2e.etcd.test_upgrade import reported_versions

UPGRADE_PATH = ("3.1.16", "3.2.21", "3.3.15", "3.4.23", "3.5.35", "3.6.16")


@pytest.fixture(scope="module", autouse=True)
def every_release(kubeconfig: str) -> None:
    make_images(kubeconfig, *(f"etcd-{version}" for version in UPGRADE_PATH))


def upgrade_through(etcd: Etcd, *versions: str) -> None:
    """Upgrade through each version in turn, as users must."""
    for version in versions:
        etcd.edit(version=version)
        etcd.settle(3, lambda version=version: etcd.read()["status"]["currentVersion"] == version)
        spoken = {(version, version.rpartition(".")[0])}
        # The cluster version changes within four seconds of the last member's upgrade. Before 3.5, members do not
        # report it to the operator.
        eventually(lambda spoken=spoken: State(reported_versions(etcd) == spoken, f"not {spoken}"), 30)


@pytest.mark.long
def test_v1beta1_cluster_without_volumes_upgrades_to_a_current_version_under_load(etcd_v1beta1: Etcd) -> None:
    etcd = etcd_v1beta1
    etcd.create(size=3, version=UPGRADE_PATH[0])
    first = etcd.member_ids()
    with etcd.clients() as load:
        etcd.edit(size=5)
        etcd.settle(5)
        etcd.edit(size=3)
        etcd.settle(3)
        assert etcd.member_ids() == first
        upgrade_through(etcd, *UPGRADE_PATH[1:])
    print(load.metrics.summary())


@pytest.mark.long
def test_v1beta1_backup_restores_to_a_new_cluster_of_the_same_version(etcd_v1beta1: Etcd, bucket: Bucket) -> None:
    etcd = etcd_v1beta1
    backup = v1beta1_backup(etcd_v1beta1, bucket)
    etcd.create(size=1, version=UPGRADE_PATH[0], backup=backup)
    revision = keys_of(etcd).put("kept", "since 2017")
    eventually(lambda: State(f"_{revision:016x}_" in "".join(bucket.objects()), "not backed up yet"), 120)
    new = Etcd(etcd.cluster, etcd.namespace, etcd.api_version)
    new.name = "new"
    restore = {"backupClusterName": etcd.name, "storageType": "S3"}
    new.create(size=3, version=UPGRADE_PATH[0], backup=backup, restore=restore)
    assert keys_of(new).get("kept") == "since 2017"
    assert reported_versions(new) == {(UPGRADE_PATH[0], "3.1")}


@pytest.mark.long
def test_v1beta2_cluster_with_volumes_keeps_its_members_through_upgrades(etcd_v1beta2: Etcd) -> None:
    etcd = etcd_v1beta2
    etcd.create(size=3, version=UPGRADE_PATH[1], pod=VOLUMES)
    first = etcd.member_ids()
    with etcd.clients() as load:
        etcd.kill("db-1")
        upgrade_through(etcd, *UPGRADE_PATH[2:])
    print(load.metrics.summary())
    assert etcd.member_ids() == first
