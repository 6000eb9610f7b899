"""etcd clusters are lost, and come back from their manifests under a client that never stops retrying."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress

import grpc
import pytest
from aetcd import rpc

from common.kube.quantity import to_bytes
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.etcd.keys import Keys
from tests.e2e.operations.test_standby import wait_for
from tests.e2e.recreation.backup import await_gone

pytestmark = pytest.mark.timeout(1500)
SPEC = {
    "size": 1,
    "version": "3.6.16",
    "tls": {"mode": "Off"},
    "storage": {"size": "400Mi", "maxSize": "4Gi"},
    "restoreFrom": {"optional": True},
    # A closed window spares the restart after each recovery.
    "maintenanceWindows": [{"schedule": f"0 2 1 {(time.gmtime().tm_mon + 5) % 12 + 1} *", "duration": "1h"}],
}


class Client:
    """Requires every answer to have all the keys that any of the clusters has acknowledged."""

    def __init__(self):
        self.acknowledged = set()
        self.revision = 0

    @contextmanager
    def retrying(self, address):
        stopped = threading.Event()
        goal = len(self.acknowledged) + 5
        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(self._run, f"{address}:{CLIENT_PORT}", stopped)
            try:
                yield
                eventually(lambda: State(running.done() or len(self.acknowledged) >= goal, "too few"), 120, "writes")
            finally:
                stopped.set()
            running.result()

    def _run(self, target, stopped):
        while not stopped.wait(0.2):
            with suppress(grpc.RpcError), grpc.insecure_channel(target) as channel:
                kv = rpc.KVStub(channel)
                found = kv.Range(rpc.RangeRequest(key=b"\0", range_end=b"\0", keys_only=True), timeout=2)
                assert self.acknowledged <= {one.key for one in found.kvs}
                key = b"/%d" % len(self.acknowledged)
                self.revision = kv.Put(rpc.PutRequest(key=key), timeout=2).header.revision
                self.acknowledged.add(key)


class Site(Etcd):
    def __init__(self, cluster, namespace, bucket, name):
        super().__init__(cluster, namespace)
        self.bucket = bucket
        self.name = name

    def apply(self, follows="", *, promote=False):
        schedule = {"name": "all", "schedule": "@yearly", "continuous": True, "destination": self.bucket.destination()}
        spec = {**SPEC, "snapshots": [schedule]}
        if follows:
            source = self.bucket.destination(f"{self.namespace}/{follows}")
            spec["standby"] = {"destination": source, "promote": promote}
        manifest = {"apiVersion": V1, "kind": self.kind, "metadata": {"name": self.name}, "spec": spec}
        self.cluster.apply(manifest, self.namespace)
        service = ("v1", "Service", self.namespace, f"{self.name}-client")
        eventually(lambda: State(self.cluster.get(*service) is not None, "missing"), 120, "the client Service")

    def serve(self, client):
        """Wait until the cluster has served the client, and its continuous backup has those writes."""
        with client.retrying(self.address()):
            wait_for(self, "Available")
        wait_for(self, "ContinuousBackupHealthy")

        def stored():
            (stream,) = self.read()["status"]["continuousBackup"]
            is_notified = not self.condition("PrimaryNotified")
            return State(stream.get("lastRevision", 0) >= client.revision and is_notified, str(stream))

        eventually(stored, 180, f"revision {client.revision} in the backup")
        assert not self.condition("Superseded")
        assert self.condition("EarlierBackupsIgnored")["status"] == "False"

    def delete(self):
        self.cluster.delete(V1, self.kind, self.namespace, self.name)
        await_gone(self.cluster, "v1", "Service", self.namespace, f"{self.name}-client")
        await_gone(self.cluster, "v1", "Pod", self.namespace, f"{self.name}-0")

    def lose(self):
        self.delete()
        self.cluster.delete("v1", "PersistentVolumeClaim", self.namespace, f"data-{self.name}-0")
        await_gone(self.cluster, "v1", "PersistentVolumeClaim", self.namespace, f"data-{self.name}-0")


def requested_bytes(pvc):
    return to_bytes(pvc["spec"]["resources"]["requests"]["storage"])


def test_two_failovers_and_failbacks(cluster, namespace, bucket, operators):
    db = Site(cluster, namespace, bucket, "db")
    dr = Site(cluster, namespace, bucket, "dr")
    client = Client()
    db.apply()
    db.serve(client)
    db.lose()

    dr.apply("db", promote=True)
    dr.serve(client)

    db.apply()  # the old primary returns
    dr.lose()
    dr.apply("db")  # as if the promotion had not been in Git
    dr.serve(client)
    wait_for(db, "Superseded")
    assert not db.pods()

    db.apply("dr")
    wait_for(db, "Standby")
    db.apply("dr", promote=True)
    db.serve(client)
    wait_for(dr, "Superseded")

    for standby, primary in ((dr, db), (db, dr)):
        standby.lose()
        standby.apply(primary.name, promote=True)
        standby.serve(client)


def test_grown_cluster_is_lost_and_then_recreated_on_an_empty_volume(cluster, namespace, bucket, operators):
    db = Site(cluster, namespace, bucket, "db")
    client = Client()
    db.apply()
    wait_for(db, "ContinuousBackupHealthy")
    with closing(Keys(f"{db.address()}:{CLIENT_PORT}")) as keys:
        for number in range(43):  # more than 70% of the quota
            keys.put(f"large-{number}", "x" * 1_000_000)
            client.acknowledged.add(b"large-%d" % number)

    def grown():
        size = requested_bytes(cluster.get("v1", "PersistentVolumeClaim", namespace, "data-db-0"))
        return State(size > 400 << 20, f"{size} bytes")

    eventually(grown, 180, "a larger PVC")
    db.serve(client)
    db.lose()

    db.apply()
    db.serve(client)
    (template,) = cluster.get("apps/v1", "StatefulSet", namespace, "db")["spec"]["volumeClaimTemplates"]
    assert requested_bytes(template) > 400 << 20

    db.lose_volume("db-0")
    wait_for(db, "DataLost")
    db.delete()
    db.apply()
    db.serve(client)
