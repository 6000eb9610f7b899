"""The etcd steps of the full demo: a minor upgrade, a snapshot, the loss of all volumes, and a restore.

A client writes throughout. The last step compares its acknowledged writes with the restored keys.
"""

from __future__ import annotations

from collections.abc import Callable

from deploy.demo import on_demand
from deploy.demo.applications import Etcd
from deploy.demo.client import Client
from deploy.demo.s3 import S3Server
from deploy.demo.waiting import Wait
from deploy.install.cluster import Cluster, manifests_of, pod_is_ready
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State

EXAMPLE = ROOT / "deploy/etcd/examples/snapshots.yaml"
TARGET_VERSION = "3.6.16"
PREFIX = "demo/orders/"
SNAPSHOT, RESTORE = "before-the-fire", "after-the-fire"


class EtcdSteps:
    """Steps for the example cluster with snapshots. Each returns the seconds that it took."""

    def __init__(self, cluster: Cluster, say: Callable[[str], None], settle: Wait) -> None:
        manifest = next(m for m in manifests_of(EXAMPLE) if m["kind"] == "EtcdCluster")
        self.etcd = Etcd.of(cluster, manifest)
        self.client = Client(lambda number: self.etcd.put(_key(number), str(number)))
        self._cluster = cluster
        self._say = say
        self._settle = settle
        self._before_snapshot = 0

    def create(self) -> dict[str, float]:
        """Create the cluster and its bucket, and start the client."""
        s3 = S3Server(self._cluster, "kube-system")
        s3.start()
        self._say(f"  kubectl apply -f {EXAMPLE.relative_to(ROOT)}")
        self._cluster.apply_file(EXAMPLE, self.etcd.namespace)
        took = self._settle({self.title: self.etcd.state, "S3 server": s3.state})
        self.client.start()
        return {self.title: took[self.title]}

    def upgrade(self) -> dict[str, float]:
        """Upgrade by one minor version. The operator takes a snapshot, then restarts the leader after its followers."""
        self._say(
            f"  EtcdCluster {self.etcd.name}: version {self.etcd.resource()['spec']['version']} to {TARGET_VERSION}"
        )
        self.client.reset_longest_gap()
        self.etcd.edit({"version": TARGET_VERSION})
        took = self._settle({self.title: self._upgraded})
        self._say(f"  longest time without an acknowledged write: {self.client.longest_gap:.1f} s")
        return took

    def snapshot(self) -> dict[str, float]:
        """Take a snapshot on demand. Every write that was acknowledged before it must survive the restore."""
        self._before_snapshot = self.client.acknowledged
        self._say(f"  EtcdSnapshot {SNAPSHOT}, after {self._before_snapshot} acknowledged writes")
        on_demand.create(self.etcd, "EtcdSnapshot", SNAPSHOT, {"clusterName": self.etcd.name})
        return self._settle({self.title: lambda: on_demand.succeeded(self.etcd, "EtcdSnapshot", SNAPSHOT)})

    def delete_all_data(self) -> dict[str, float]:
        """Delete all pods and PVCs, and wait until the operator reports DataLost."""
        pods = [pod["metadata"]["name"] for pod in self.etcd.pods()]
        self._say(f"  Deleting the pods and PVCs of {', '.join(pods)}")
        for pod in pods:
            self._cluster.delete("v1", "PersistentVolumeClaim", self.etcd.namespace, f"data-{pod}")
        for pod in pods:
            path = self._cluster.path("v1", "Pod", self.etcd.namespace, pod)
            self._cluster.request("DELETE", path, {"gracePeriodSeconds": 0})
        return self._settle({self.title: self._data_loss_reported})

    def restore(self) -> dict[str, float]:
        """Restore in place. The Service stays the same, so the client resumes without reconfiguration."""
        self._say(f"  EtcdRestore {RESTORE}: snapshot {SNAPSHOT} into {self.etcd.name}")
        spec = {"clusterName": self.etcd.name, "source": {"snapshotName": SNAPSHOT}}
        on_demand.create(self.etcd, "EtcdRestore", RESTORE, spec)
        resumed = self.client.acknowledged
        took = self._settle({self.title: self.etcd.state, "client": lambda: self._client_resumed(resumed)})
        self.client.__exit__(None, None, None)
        self._verify_writes(resumed)
        return {self.title: took[self.title]}

    @property
    def title(self) -> str:
        """The row label in the progress table."""
        return f"etcd {self.etcd.name}"

    def _verify_writes(self, before_loss: int) -> None:
        """Raise AssertionError if a write that was acknowledged before the snapshot is missing."""
        stored = self.etcd.keys(PREFIX)
        lost = _missing(stored, self._before_snapshot)
        after = _missing(stored, before_loss) - lost
        self._say(f"  writes before the snapshot: {self._before_snapshot}, lost: {lost}")
        self._say(f"  writes between snapshot and data loss: {before_loss - self._before_snapshot}, lost: {after}")
        self._say(f"  writes after the restore: {self.client.acknowledged - before_loss}")
        if lost:
            raise AssertionError(f"{lost} writes that were acknowledged before the snapshot are lost")

    def _upgraded(self) -> State:
        pods = [pod["metadata"]["name"] for pod in self.etcd.pods() if pod_is_ready(pod)]
        versions = [str(self.etcd.call(pod, "/v3/maintenance/status")["version"]) for pod in pods]
        health = self.etcd.state()
        done = health.ready and set(versions) == {TARGET_VERSION}
        return State(
            done, f"{versions.count(TARGET_VERSION)}/{len(versions)} members at {TARGET_VERSION}, {health.text}"
        )

    def _data_loss_reported(self) -> State:
        conditions = self.etcd.resource().get("status", {}).get("conditions", [])
        lost = next((c for c in conditions if c["type"] == "DataLost" and c["status"] == "True"), None)
        return State(lost is not None, lost["message"] if lost else "waiting for the DataLost condition")

    def _client_resumed(self, since: int) -> State:
        written = self.client.acknowledged - since
        return State(written > 0, f"{written} new writes" if written else "no write acknowledged yet")


def _missing(stored: set[str], until: int) -> int:
    """Count the keys from 1 to `until` that are not stored."""
    return sum(_key(number) not in stored for number in range(1, until + 1))


def _key(number: int) -> str:
    return f"{PREFIX}{number:08d}"
