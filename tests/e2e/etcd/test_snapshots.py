"""Scheduled, on-demand and legacy snapshots of real clusters to a real S3 server, and their failures."""

from __future__ import annotations

import hashlib
import re
from typing import Any

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import AWS_SECRET, ENDPOINT, Bucket
from tests.e2e.etcd.conftest import V1, V1BETA2, Etcd, LocalOperator
from tests.e2e.installed import Installed

TAKEN_WITHIN = 240  # seconds: a schedule of a minute, and a busy machine
VERSION = "3.6.16"


def scheduled(bucket: Bucket, every: str = "20s", count: int = 2, prefix: str | None = None) -> list[dict[str, Any]]:
    destination = bucket.destination(prefix)
    return [{"name": "often", "schedule": f"@every {every}", "destination": destination, "retention": {"count": count}}]


def await_reason(etcd: Etcd, reason: str, type_: str = "SnapshotsSucceed") -> str:
    """Wait until a condition has this reason, and return its message."""

    def state() -> State:
        found = etcd.condition(type_)
        return State(found.get("reason") == reason, f"{found.get('reason')}: {found.get('message')}")

    eventually(state, TAKEN_WITHIN, f"{type_} with {reason}")
    return str(etcd.condition(type_)["message"])


def events(cluster: Cluster, namespace: str, reason: str) -> list[str]:
    found = cluster.list_("events.k8s.io/v1", "Event", namespace)
    return [str(e.get("note", "")) for e in found if e.get("reason") == reason]


def test_snapshots_continue_without_the_operator(
    etcd: Etcd, bucket: Bucket, operator: Installed | LocalOperator
) -> None:
    etcd.create(size=1, version=VERSION, snapshots=scheduled(bucket))
    await_reason(etcd, "Verified")
    operator.uninstall()
    recorded = etcd.read()["status"]
    before = bucket.manifests()[-1]
    eventually(
        lambda: State(bucket.manifests()[-1]["time"] > before["time"] and len(bucket.manifests()) == 2, "none yet"),
        TAKEN_WITHIN, "a snapshot without the operator",
    )  # fmt: skip
    meanwhile = bucket.manifests()[-1]
    assert etcd.read()["status"] == recorded
    operator.reinstall()

    def caught_up() -> State:
        newest = [s["key"] for s in etcd.read()["status"]["snapshots"]]
        return State(meanwhile["key"] in newest or newest[0] > meanwhile["key"], f"{newest}")

    eventually(caught_up, 60, "its result in the status")
    status = etcd.read()["status"]
    assert all(s["verified"] and s["version"] == VERSION for s in status["snapshots"])
    assert len(status["snapshots"]) <= 2, "retention"
    assert status["lastSnapshotTime"] >= meanwhile["time"]
    assert events(etcd.cluster, etcd.namespace, "SnapshotTaken")


def test_on_demand_snapshot_matches_its_status(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=3, version=VERSION)
    with etcd.clients():
        manifest = {
            "apiVersion": V1, "kind": "EtcdSnapshot", "metadata": {"name": "one"},
            "spec": {"clusterName": etcd.name, "destination": bucket.destination()},
        }  # fmt: skip
        etcd.cluster.apply(manifest, etcd.namespace)
        status = await_phase(etcd, "one", "Succeeded")
    content = bucket.read(status["key"])
    assert (len(content), hashlib.sha256(content).hexdigest()) == (status["size"], status["hash"])
    assert status["bucket"] == bucket.name
    assert bucket.manifests()[-1]["revision"] == status["revision"] > 1
    # The cluster is reconciled separately from the EtcdSnapshot.
    eventually(lambda: State(bool(etcd.read()["status"]["snapshots"]), "the cluster lists no snapshot"), 30)
    assert [s["key"] for s in etcd.read()["status"]["snapshots"]] == [status["key"]]
    etcd.cluster.delete(V1, "EtcdSnapshot", etcd.namespace, "one")
    assert bucket.read(status["key"]) == content, "deleting the resource deletes nothing in S3"


def test_on_demand_snapshot_of_a_cluster_with_tls(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=1, version=VERSION, tls={"mode": "Own"}, snapshots=scheduled(bucket, every="1h"))
    manifest = {
        "apiVersion": V1, "kind": "EtcdSnapshot", "metadata": {"name": "one"}, "spec": {"clusterName": etcd.name},
    }  # fmt: skip
    etcd.cluster.apply(manifest, etcd.namespace)
    assert await_phase(etcd, "one", "Succeeded")["key"] == bucket.manifests()[-1]["key"]


def await_phase(etcd: Etcd, name: str, phase: str) -> dict[str, Any]:
    def state() -> State:
        found = etcd.cluster.get(V1, "EtcdSnapshot", etcd.namespace, name) or {}
        status = found.get("status", {})
        return State(status.get("phase") == phase, f"{status.get('phase')}: {status.get('message')}")

    eventually(state, TAKEN_WITHIN, f"EtcdSnapshot {name} {phase}")
    found = etcd.cluster.get(V1, "EtcdSnapshot", etcd.namespace, name)
    assert found is not None
    status: dict[str, Any] = found["status"]
    return status


@pytest.mark.long
def test_snapshot_failures_are_reported_and_clear_once_fixed(etcd: Etcd, bucket: Bucket) -> None:
    bucket.remove()
    etcd.create(size=1, version=VERSION)
    etcd.edit(snapshots=scheduled(bucket))
    assert bucket.name in await_reason(etcd, "BucketMissing")
    bucket.create()
    await_reason(etcd, "Verified")
    bucket.give_access(etcd.cluster, etcd.namespace, "not-the-key")
    message = await_reason(etcd, "AccessDenied")
    assert "not-the-key" not in message
    bucket.give_access(etcd.cluster, etcd.namespace)
    await_reason(etcd, "Verified")
    etcd.edit(snapshots=[{**scheduled(bucket)[0], "schedule": "every minute"}])
    assert "expected 5 fields, found 2" in await_reason(etcd, "InvalidSchedule")
    assert etcd.condition("Available")["status"] == "True"
    unreachable = {**bucket.destination(), "endpoint": "http://s3.nowhere.svc:7070"}
    etcd.edit(snapshots=[{**scheduled(bucket)[0], "destination": unreachable}])
    await_reason(etcd, "EndpointUnreachable")
    assert any("EndpointUnreachable" in note for note in events(etcd.cluster, etcd.namespace, "SnapshotFailed"))
    assert bucket.manifests(), "the last valid schedule must remain"


@pytest.mark.long
def test_two_clusters_on_one_prefix_do_not_touch_each_others_snapshots(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=1, version=VERSION, snapshots=scheduled(bucket, prefix="shared", count=100))
    await_reason(etcd, "Verified")
    other = Etcd(etcd.cluster, etcd.namespace)
    other.name = "other"
    other.create(size=1, version=VERSION)
    other.edit(snapshots=scheduled(bucket, prefix="shared", count=1))
    message = await_reason(other, "PrefixTaken")
    assert f"{etcd.namespace}/{etcd.name}" in message
    assert {m["owner"]["name"] for m in bucket.manifests()} == {etcd.name}


@pytest.mark.long
def test_periodic_v1beta2_backup(etcd_v1beta2: Etcd, bucket: Bucket) -> None:
    """Uses a legacy EtcdBackup. test_restore.py covers restoring it."""
    etcd = etcd_v1beta2
    etcd.create(size=1, version=VERSION)
    s3 = {"path": f"{bucket.name}/a/etcd.backup", "awsSecret": AWS_SECRET, "endpoint": ENDPOINT, "forcePathStyle": True}
    spec = {"etcdEndpoints": [f"http://{etcd.name}-client:2379"], "storageType": "S3", "s3": s3}
    policy = {"backupIntervalInSecond": 15, "maxBackups": 2, "timeoutInSecond": 120}
    for name, desired in (("once", spec), ("periodic", {**spec, "backupPolicy": policy})):
        manifest = {"apiVersion": V1BETA2, "kind": "EtcdBackup", "metadata": {"name": name}, "spec": desired}
        etcd.cluster.apply(manifest, etcd.namespace)

    def status(name: str) -> dict[str, Any]:
        found = etcd.cluster.get(V1BETA2, "EtcdBackup", etcd.namespace, name) or {}
        reported: dict[str, Any] = found.get("status", {})
        return reported

    for name in ("once", "periodic"):
        eventually(lambda n=name: State(status(n).get("succeeded") is True, str(status(n))), TAKEN_WITHIN, name)
        assert status(name)["etcdVersion"] == VERSION
        assert status(name)["etcdRevision"] >= 1
    assert "a/etcd.backup" in bucket.objects()
    first = bucket.manifests("a/etcd.backup_v")[0]["key"]
    assert re.fullmatch(r"a/etcd\.backup_v\d+_\d{4}-\d\d-\d\d-\d\d:\d\d:\d\d", first)
    eventually(
        lambda: State(first not in bucket.objects(), "it still exists"),
        TAKEN_WITHIN,
        "the deletion of the first backup",
    )
    assert len(bucket.manifests("a/etcd.backup_v")) <= 3, "two are retained, and a third may have been added meanwhile"
    assert "a/etcd.backup" in bucket.objects()


def v1beta1_backup(etcd: Etcd, bucket: Bucket) -> dict[str, Any]:
    """The v1beta1 API has no endpoint field, so the local S3 address goes in the AWS config file."""
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": AWS_SECRET}}
    config = f"[default]\nregion = us-east-1\nendpoint_url = {ENDPOINT}\ns3 =\n    addressing_style = path\n"
    etcd.cluster.apply({**secret, "stringData": {"config": config}}, etcd.namespace)
    s3 = {"s3Bucket": bucket.name, "awsSecret": AWS_SECRET, "prefix": "backups"}
    return {"storageType": "S3", "s3": s3, "backupIntervalInSecond": 20, "maxBackups": 2}


def test_v1beta1_backups_keep_their_legacy_location(etcd_v1beta1: Etcd, bucket: Bucket) -> None:
    etcd = etcd_v1beta1
    etcd.create(size=1, version=VERSION, backup=v1beta1_backup(etcd, bucket))
    await_reason(etcd, "Verified")
    key = bucket.manifests()[0]["key"]
    assert re.fullmatch(rf"backups/v1/{etcd.namespace}/{etcd.name}/3\.6\.16_[0-9a-f]{{16}}_etcd\.backup", key)
    assert etcd.read()["status"]["backupServiceStatus"]["recentBackup"]["version"] == VERSION
