"""Restores, drills and quorum recovery, with real clusters and a real S3 server."""

from __future__ import annotations

import time
from typing import Any

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import AWS_SECRET, ENDPOINT, Bucket
from tests.e2e.etcd import members
from tests.e2e.etcd.conftest import V1, V1BETA2, Etcd, LocalOperator
from tests.e2e.etcd.keys import BackgroundWriter, Keys
from tests.e2e.installed import Installed

VERSION = "3.6.16"
WITHIN = 300  # seconds, on a busy machine
STORAGE = {"size": "512Mi"}
PLAIN = {"mode": "Off"}
BUMPED = 1_000_000_000


def schedules(bucket: Bucket, **more: Any) -> list[dict[str, Any]]:
    return [{"name": "rarely", "schedule": "@every 24h", "destination": bucket.destination(), **more}]


def ask(
    etcd: Etcd, kind: str, name: str, done: str = "Succeeded", api_version: str = V1, **spec: Any
) -> dict[str, Any]:
    """Create a resource, wait until it has finished, and return its status."""
    etcd.cluster.apply(
        {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}, etcd.namespace
    )

    def status() -> dict[str, Any]:
        found = etcd.cluster.get(api_version, kind, etcd.namespace, name)
        return (found or {}).get("status") or {}

    eventually(lambda: State(status().get("phase") in ("Succeeded", "Failed"), str(status())), WITHIN, f"{kind} {name}")
    assert status()["phase"] == done, status()
    return status()


def keys_of(etcd: Etcd) -> Keys:
    return Keys(f"{etcd.address()}:2379")


def tls_keys_of(etcd: Etcd) -> Keys:
    dial = etcd.dial(f"{etcd.name}-client-tls")
    assert dial.credentials is not None
    return Keys(dial.targets[0], dial.credentials(), dial.options)


def recovery(etcd: Etcd) -> dict[str, Any]:
    found: dict[str, Any] = etcd.read()["status"].get("recovery") or {}
    return found


def test_snapshot_is_restored_in_place_while_clients_are_connected(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    before = etcd.member_ids()
    keys.put("kept", "before")
    taken = ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("kept", "after")
    keys.put("lost", "after")
    address = etcd.address()
    with BackgroundWriter(f"{address}:2379") as busy:
        restored = ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)
        written = len(busy.acknowledged)
        etcd.settle(3)
        eventually(lambda: State(len(busy.acknowledged) > written + 10, "the client makes no progress"), 60)
    assert etcd.address() == address
    assert (keys.get("kept"), keys.get("lost")) == ("before", None)
    assert restored["revision"] == taken["revision"] < restored["revisionBefore"]
    assert restored["revisionAfter"] > BUMPED
    assert "revisions are lost" in restored["message"]
    assert recovery(etcd)["source"] == taken["key"]
    assert set(before.values()).isdisjoint(etcd.member_ids().values())
    eventually(lambda: State(leftovers_deleted(etcd), "old data is left"), WITHIN)
    init_containers = [[one["name"] for one in pod["spec"]["initContainers"]] for pod in etcd.pods().values()]
    assert init_containers == [["restore-swap"]] * 3, "the restore was not staged, or its pods were replaced"
    print(f"longest gap between acknowledged writes: {busy.longest_gap():.1f} s")


def test_restore_is_undone_with_its_safety_snapshot(etcd, bucket):
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    keys.put("key", "old")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("key", "new")
    mistake = ask(etcd, "EtcdRestore", "mistake", clusterName=etcd.name)
    assert keys.get("key") == "old"
    assert f"source.key {mistake['safetySnapshotKey']}" in mistake["message"]
    etcd.settle(1)

    ask(etcd, "EtcdRestore", "undo", clusterName=etcd.name, source={"key": mistake["safetySnapshotKey"]})
    assert keys.get("key") == "new"


def test_restore_waits_for_members_that_have_not_started_unless_it_is_annotated(etcd, bucket):
    storage = STORAGE | {"whenDeleted": "Delete"}
    etcd.create(size=1, version=VERSION, storage=storage, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    keys.put("key", "old")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("key", "new")

    def edit(**spec):
        etcd.cluster.patch(V1, "EtcdCluster", etcd.namespace, etcd.name, {"spec": spec})

    def pvc_owners():
        pvc = etcd.cluster.get("v1", "PersistentVolumeClaim", etcd.namespace, "data-db-0")
        return pvc["metadata"].get("ownerReferences")

    def await_message(name, text):
        def reported():
            status = str(etcd.cluster.get(V1, "EtcdRestore", etcd.namespace, name).get("status"))
            return State(text in status, status)

        eventually(reported, WITHIN, text)

    def restore_before_the_members_start(name, **source):
        edit(hibernated=True)
        eventually(lambda: State(not etcd.pods(), "the member runs"), WITHIN)
        restore = {"apiVersion": V1, "kind": "EtcdRestore", "metadata": {"name": name}}
        etcd.cluster.apply({**restore, "spec": {"clusterName": etcd.name, "source": source}}, etcd.namespace)
        edit(hibernated=False, podTemplate={"spec": {"schedulingGates": [{"name": "example.com/later"}]}})
        await_message(name, "the members have no quorum")

    restore_before_the_members_start("back")
    edit(podTemplate=None)
    saved = ask(etcd, "EtcdRestore", "back", clusterName=etcd.name, source={})["safetySnapshotKey"]
    etcd.settle(1, lambda: leftovers_deleted(etcd))
    assert keys.get("key") == "old"

    restore_before_the_members_start("undo", key=saved)
    skip = {"metadata": {"annotations": {"triad.dev/skip-safety-snapshot": "true"}}}
    etcd.cluster.patch(V1, "EtcdRestore", etcd.namespace, "undo", skip)
    await_message("undo", "No safety snapshot was taken")
    assert pvc_owners()
    edit(storage={"whenDeleted": "Retain"})  # an edit that protects data does not wait for the restore
    eventually(lambda: State(not pvc_owners(), "the PVC has an owner"), 60)
    edit(podTemplate=None)
    ask(etcd, "EtcdRestore", "undo", clusterName=etcd.name, source={"key": saved})
    etcd.settle(1)
    assert keys.get("key") == "new"


def test_corrupt_cluster_is_restored_without_a_safety_snapshot(etcd, bucket):
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    keys_of(etcd).put("key", "saved")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    members.corrupt(etcd, "db-0")
    etcd.kill("db-0")
    assert "No safety snapshot was taken" in ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)["message"]
    etcd.settle(1)
    assert keys_of(etcd).get("key") == "saved"


def test_old_data_is_deleted_from_a_read_write_once_pod_volume(etcd, bucket):
    claim = {"accessModes": ["ReadWriteOncePod"], "resources": {"requests": {"storage": STORAGE["size"]}}}
    etcd.create(size=1, version=VERSION, storage={"claimSpec": claim}, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    keys.put("key", "kept")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)
    etcd.settle(
        1, lambda: leftovers_deleted(etcd) and not any(p["spec"].get("initContainers") for p in etcd.pods().values())
    )
    assert keys.get("key") == "kept"


@pytest.mark.long
def test_restore_does_not_wait_for_a_pod_that_never_terminates(etcd, bucket):
    """A finalizer keeps the pod Terminating, as a dead node does."""
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    keys.put("key", "old")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("key", "new")
    old_cluster = etcd.read()["status"]["clusterId"]

    def set_finalizers(finalizers):
        etcd.cluster.patch("v1", "Pod", etcd.namespace, "db-1", {"metadata": {"finalizers": finalizers}})

    def restored_cluster_serves():
        status = etcd.read()["status"]
        serves = status["clusterId"] not in ("", old_cluster) and status["readyMembers"] == 2
        return State(serves, str(etcd.condition("Progressing")))

    set_finalizers(["example.com/dead-node"])
    try:
        restore = {"apiVersion": V1, "kind": "EtcdRestore", "metadata": {"name": "back"}}
        etcd.cluster.apply({**restore, "spec": {"clusterName": etcd.name}}, etcd.namespace)
        eventually(restored_cluster_serves, WITHIN, "a restored quorum without db-1")
        assert keys.get("key") == "old"
    finally:
        set_finalizers(None)
    ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)
    eventually(lambda: State(etcd.read()["status"]["readyMembers"] == 3, "db-1 is missing"), WITHIN)


def leftovers_deleted(etcd: Etcd) -> bool:
    found = etcd.cluster.get("v1", "ConfigMap", etcd.namespace, f"{etcd.name}-members")
    assert found is not None
    return "leftovers" not in found["data"]["recovery"]


def test_restore_over_tls_resumes_after_the_operator_is_killed(
    etcd: Etcd, bucket: Bucket, operator: Installed | LocalOperator
) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={"mode": "Own"}, snapshots=schedules(bucket))
    keys = tls_keys_of(etcd)
    keys.put("kept", "before")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("kept", "after")
    desired = {
        "apiVersion": V1,
        "kind": "EtcdRestore",
        "metadata": {"name": "back"},
        "spec": {"clusterName": etcd.name},
    }
    etcd.cluster.apply(desired, etcd.namespace)

    def phase() -> str:
        found = etcd.cluster.get(V1, "EtcdRestore", etcd.namespace, "back")
        return str(((found or {}).get("status") or {}).get("phase"))

    killed_in: list[str] = []

    def killed() -> State:
        now = phase()
        if now in ("Verifying", "Stopping", "Restoring") and now not in killed_in:
            killed_in.append(now)
            operator.kill()
        return State(now == "Succeeded", now)

    eventually(killed, WITHIN, "a restore under an operator that is killed in each phase")
    assert {"Stopping", "Restoring"} & set(killed_in)
    etcd.settle(3)
    assert keys.get("kept") == "before"
    eventually(lambda: State(leftovers_deleted(etcd), "old data is left"), WITHIN)


def test_a_new_cluster_starts_from_the_last_snapshot_before_a_revision(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    for round_ in ("first", "second"):
        keys.put("round", round_)
        taken = ask(etcd, "EtcdSnapshot", round_, clusterName=etcd.name)
    template = {"size": 3, "version": VERSION, "storage": {"ephemeral": True}, "tls": PLAIN}
    source = {
        "destination": bucket.destination(f"{etcd.namespace}/{etcd.name}"),
        "beforeRevision": taken["revision"] - 1,
        "bumpRevision": 0,
    }
    ask(etcd, "EtcdRestore", "copied", clusterName="copy", source=source, template=template)
    copy = Etcd(etcd.cluster, etcd.namespace)
    copy.name = "copy"
    copy.settle(3)
    assert keys_of(copy).get("round") == "first"
    assert keys.get("round") == "second"
    etcd.cluster.delete(V1, "EtcdRestore", etcd.namespace, "copied")
    time.sleep(5)
    copy.settle(3)


def test_modified_snapshot_stops_no_member(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket))
    members = etcd.member_ids()
    pods = {p["metadata"]["uid"] for p in etcd.pods().values()}
    taken = ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    bucket.damage(taken["key"])
    failed = ask(etcd, "EtcdRestore", "back", done="Failed", clusterName=etcd.name)
    assert failed["message"].startswith("ChecksumMismatch")
    source = {"key": "no/such/object"}
    missing = ask(etcd, "EtcdRestore", "gone", done="Failed", clusterName=etcd.name, source=source)
    assert missing["message"].startswith("ObjectMissing")
    assert etcd.member_ids() == members
    assert {p["metadata"]["uid"] for p in etcd.pods().values()} == pods


@pytest.mark.long
def test_drill_verifies_a_snapshot_and_detects_a_truncated_one(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(
        size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket, drill="@every 1m")
    )  # fmt: skip
    keys_of(etcd).put("a", "b")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    eventually(lambda: _drilled(etcd, "False", "Restored"), WITHIN, "a drill that succeeds")
    assert etcd.read()["status"]["drill"]["succeeded"]
    time.sleep(1)
    taken = ask(etcd, "EtcdSnapshot", "two", clusterName=etcd.name)
    bucket.damage(taken["key"], cut=True)
    eventually(lambda: _drilled(etcd, "True", "ChecksumMismatch"), WITHIN, "a drill that fails")
    assert not etcd.read()["status"]["drill"]["succeeded"]


def _drilled(etcd: Etcd, status: str, reason: str) -> State:
    found = etcd.condition("DrillFailed")
    return State((found.get("status"), found.get("reason")) == (status, reason), str(found))


def lose_quorum(etcd: Etcd) -> None:
    """Leave only the data of db-1, and wait until the loss is reported."""
    etcd.lose_volume("db-0")
    etcd.lose_volume("db-2")

    def reported() -> State:
        found = etcd.condition("QuorumLost")
        return State(found.get("status") == "True", str(etcd.condition("Progressing")))

    eventually(reported, WITHIN, "a lost quorum")


def test_lost_quorum_is_reported_and_rebuilt_only_if_allowed(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls=PLAIN)
    keys = keys_of(etcd)
    first = etcd.member_ids()
    keys.put("kept", "yes")
    lose_quorum(etcd)
    time.sleep(15)
    survivor = etcd.pods()["db-1"]["metadata"]["uid"]
    assert etcd.read()["status"]["phase"] == "Failed"
    etcd.edit(recovery={"quorumLoss": "Rebuild"})
    etcd.settle(3)
    assert keys.get("kept") == "yes"
    assert keys.put("kept", "still") > 0
    done = recovery(etcd)
    assert done["source"] == "db-1"
    assert done["revisionAfter"] >= done["revisionBefore"] > 1
    assert etcd.pods()["db-1"]["metadata"]["uid"] != survivor
    now = etcd.member_ids()
    assert now["db-1"] == first["db-1"]
    assert now["db-0"] != first["db-0"]


def test_cluster_is_rebuilt_from_a_survivor_that_restarted_without_a_quorum(etcd: Etcd) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, tls={"mode": "Own"})
    keys = tls_keys_of(etcd)
    written = keys.put("kept", "yes")
    lose_quorum(etcd)
    stopped = etcd.pods()["db-1"]["metadata"]["uid"]
    etcd.cluster.delete("v1", "Pod", etcd.namespace, "db-1")
    eventually(lambda: State(stopped not in {p["metadata"]["uid"] for p in etcd.pods().values()}, "running"), WITHIN)

    etcd.edit(recovery={"quorumLoss": "Rebuild"})
    eventually(lambda: State(recovery(etcd).get("source") == "db-1", str(etcd.condition("Progressing"))), WITHIN)
    etcd.settle(3)
    assert keys.get("kept") == "yes"
    assert recovery(etcd)["revisionBefore"] == recovery(etcd)["revisionAfter"] == written


def test_cluster_without_survivors_recovers_from_the_last_snapshot(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(
        size=1, version=VERSION, storage=STORAGE, tls=PLAIN, snapshots=schedules(bucket),
        recovery={"quorumLoss": "Rebuild"},
    )  # fmt: skip
    keys = keys_of(etcd)
    keys.put("kept", "before")
    taken = ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("kept", "after")
    etcd.lose_volume("db-0")
    eventually(lambda: State(recovery(etcd).get("source") == taken["key"], str(etcd.condition("Progressing"))), WITHIN)
    etcd.settle(1)
    assert keys.get("kept") == "before"


def test_v1beta2_backup_is_restored_through_the_legacy_api(cluster: Cluster, etcd: Etcd, bucket: Bucket) -> None:
    old = Etcd(cluster, etcd.namespace, V1BETA2)
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "512Mi"}}}
    old.create(size=3, version="3.5.35", pod={"persistentVolumeClaimSpec": claim})
    keys = keys_of(old)
    keys.put("kept", "before")
    s3 = {"path": f"{bucket.name}/one.backup", "awsSecret": AWS_SECRET, "endpoint": ENDPOINT, "forcePathStyle": True}
    backup = {"etcdEndpoints": [f"http://{old.address()}:2379"], "storageType": "S3", "s3": s3}
    cluster.apply(
        {"apiVersion": V1BETA2, "kind": "EtcdBackup", "metadata": {"name": "one"}, "spec": backup}, old.namespace
    )
    eventually(lambda: State("one.backup.json" in bucket.objects(), str(bucket.objects())), WITHIN, "a backup")
    keys.put("kept", "after")
    spec: dict[str, Any] = {"backupStorageType": "S3", "s3": s3, "etcdCluster": {"name": "db"}}
    status = ask(old, "EtcdRestore", "db", api_version=V1BETA2, **spec)
    assert status["succeeded"] is True
    old.settle(3)
    assert keys.get("kept") == "before"
