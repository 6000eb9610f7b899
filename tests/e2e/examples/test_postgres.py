"""The example operator with real PostgreSQL."""

import pytest
from pyrage import x25519

from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA
from common.sdk import killed_after_each_write
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from deploy.local.images.postgres import OPERATOR, VERSIONS

OLD, NEW = VERSIONS


@pytest.fixture
def kills(kubeconfig, namespace, monkeypatch):
    monkeypatch.setenv("TRIAD_IMAGE", OPERATOR)
    monkeypatch.setenv("PYTHONPATH", f"{ROOT}:{ROOT}/deploy/examples/postgres")
    log = ROOT / ".out" / f"{namespace}.log"
    log.parent.mkdir(exist_ok=True)
    with killed_after_each_write("postgres_operator.application:POSTGRES", kubeconfig, namespace, log) as steps:
        yield steps


def await_more(committed):
    before = len(committed)
    eventually(lambda: State(len(committed) > before + 50, f"{len(committed) - before} new rows"), 60, "more commits")


def await_replicas(db, rows):
    def has_rows(pod):
        if db.query("SELECT to_regclass('numbers')", pod) == [None]:
            return State(False, "the table is not replayed yet")
        return State(db.rows(pod) == rows, "the rows differ")

    for pod in db.pods():
        eventually(lambda pod=pod: has_rows(pod), 30, f"{pod} having all rows")


def test_no_commit_is_lost_while_the_operator_is_killed(db, kills, bucket, cluster, namespace):
    assert db.create(version=OLD)["leader"] == "db-0"

    def edit(**spec):
        before = len(kills())
        status = db.edit(**spec)
        await_more(committed)
        print(spec, "killed after", kills()[before:])
        return status, kills()[before:]

    with db.writing() as committed:
        status, steps = edit(size=3)
        assert (status["readyMembers"], "PATCH StatefulSet db" in steps) == (3, True)

        status, steps = edit(primary=1)
        assert status["leader"] == "db-1"
        assert {"PATCH ConfigMap db-state", "DELETE Pod db-0", "Promote", "Disconnect"} <= set(steps)
        assert db.query("SELECT current_setting('cluster_name')") == ["db-1"]

        _, steps = edit(version=NEW)
        assert [step for step in steps if "Pod" in step.split()] == [f"DELETE Pod db-{n}" for n in (2, 0, 1)]
        assert {db.query("SHOW server_version", pod)[0] for pod in db.pods()} == {NEW}
    rows = db.rows()
    print(f"{len(committed)} committed rows, {len(set(committed) - rows)} lost, {len(kills())} kills")
    assert set(committed) <= rows
    await_replicas(db, rows)

    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "age"},
        "stringData": {"key.txt": str(x25519.Identity.generate())},
    }
    cluster.apply(secret, namespace)
    destination = bucket.destination("db") | {"clientEncryption": {"secretName": "age"}}
    db.edit(snapshots=[{"name": "often", "schedule": "* * * * *", "destination": destination}])
    eventually(lambda: State(bool(db.wait()["snapshots"]), str(db.status)), 180, "a scheduled snapshot")
    (key, *_) = (snapshot["key"] for snapshot in db.edit(snapshots=None)["snapshots"])
    assert bucket.read(key).startswith(b"age-encryption.org/v1")

    spec = {"clusterName": "copy", "source": {"destination": destination}, "template": {"version": NEW, "size": 2}}
    restore = db.manifest() | {"kind": "PostgresRestore", "spec": spec}
    cluster.apply(restore, namespace)
    copy = db.named("copy")
    copy.wait()
    await_replicas(copy, rows)

    def succeeded():
        status = cluster.get(restore["apiVersion"], restore["kind"], namespace, "db")["status"]
        return State(status.get("phase") == "Succeeded" and status["key"].startswith("db/"), str(status))

    eventually(succeeded, 60, "the result of the restore")


def test_the_core_provides_the_routine_operations(db, kills, cluster, namespace):
    standard = cluster.get("storage.k8s.io/v1", "StorageClass", None, "standard")
    cluster.apply({**standard, "metadata": {"name": "other"}})
    db.create(size=3)
    with db.writing() as committed:
        db.edit(size=2, storage={"size": "1200Mi"})
        assert {n: p["status"]["capacity"]["storage"] for n, p in db.pvcs().items()} == dict.fromkeys(
            ("data-db-0", "data-db-1"), "1200Mi"
        )

        uids = {name: pod["metadata"]["uid"] for name, pod in db.pods().items()}
        closed = [{"schedule": "0 0 29 2 *", "duration": "1m"}]
        db.edit("MaintenancePending", maintenanceWindows=closed, storage={"storageClassName": "other"})
        assert {name: pod["metadata"]["uid"] for name, pod in db.pods().items()} == uids

        moved_from = len(kills())
        db.edit("LeaderMustChange", maintenanceWindows=None)
        db.edit(primary=1)
        assert {pvc["spec"]["storageClassName"] for pvc in db.pvcs().values()} == {"other"}
        deleted = [step.split()[-1] for step in kills()[moved_from:] if step.startswith("DELETE PersistentVolumeClaim")]
        # An extra member has a copy while the others are rebuilt.
        assert (deleted[0], deleted[-2:]) == ("data-db-1", ["data-db-0", "data-db-2"])
        await_more(committed)

        db.edit("Hibernated", hibernated=True)
        assert not db.pods()
        assert db.edit(hibernated=False)["leader"] == "db-1"
        await_more(committed)

        rotation = {"metadata": {"annotations": {ROTATE_CA: "1", REMOVE_PREVIOUS_CA: "1"}}}
        before = cluster.get("v1", "Secret", namespace, "db-ca")["data"]["ca.crt"]
        cluster.patch("example.triad.dev/v1", "PostgresCluster", namespace, "db", rotation)

        def rotated():
            ca, member = (cluster.get("v1", "Secret", namespace, name)["data"] for name in ("db-ca", "db-member-tls"))
            return State(before != ca["tls.crt"] == member["ca.crt"], "both CAs are trusted")

        eventually(rotated, 400, "the rotation")
        await_more(committed)
    db.edit(paused=False)
    assert set(committed) <= db.rows()
    await_replicas(db, db.rows())


def test_a_lost_primary_is_replaced_on_request(db, kills, cluster, namespace):
    db.create(readService=True)
    db.query("CREATE TABLE numbers AS SELECT 1 AS id")
    await_replicas(db, {1})
    cluster.delete("v1", "PersistentVolumeClaim", namespace, "data-db-0")
    cluster.delete("v1", "Pod", namespace, "db-0")
    db.await_condition("Progressing", "PrimaryLost", "set spec.primary to 1")
    readers = cluster.get("v1", "Endpoints", namespace, "db-read")["subsets"][0]["addresses"]
    assert [reader["targetRef"]["name"] for reader in readers] == ["db-1"]

    assert db.edit(primary=1)["leader"] == "db-1"
    db.query("INSERT INTO numbers VALUES (2)")
    await_replicas(db, {1, 2})


def test_a_replica_that_does_not_replay_is_not_promoted(db, kills):
    db.create()
    db.query("CREATE TABLE numbers AS SELECT 1 AS id")
    await_replicas(db, {1})
    db.query("SELECT pg_wal_replay_pause()", "db-1")
    db.patch(primary=1)
    db.await_condition("Progressing", "SwitchingOver", "db-1 does not replay")
    db.await_condition("Degraded", "MembersUnhealthy", "db-1 does not replay")

    # A delay is noticed only after a minute, so the switchover starts, and stalls after the primary has stopped.
    db.query("ALTER SYSTEM SET recovery_min_apply_delay = '1h'", "db-1")
    db.query("SELECT pg_reload_conf()", "db-1")
    db.query("INSERT INTO numbers VALUES (2)")
    db.query("SELECT pg_wal_replay_resume()", "db-1")
    db.await_condition("Progressing", "SwitchingOver", "Waiting to promote db-1: db-1 has not")

    db.patch(primary=0)
    db.await_condition("Available", "Serving")
    db.query("INSERT INTO numbers VALUES (3)")
    db.query("ALTER SYSTEM RESET recovery_min_apply_delay", "db-1")
    db.query("SELECT pg_reload_conf()", "db-1")
    assert db.wait()["leader"] == "db-0"
    await_replicas(db, {1, 2, 3})
