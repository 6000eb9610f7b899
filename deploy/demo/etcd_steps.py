"""The etcd steps of the full demo: a minor upgrade, a snapshot, and recovery from lost volumes and from an accident.

A client writes until the volumes are recovered. Its acknowledged writes are then compared with the restored keys.
"""

from __future__ import annotations

import time
from collections.abc import Callable

from deploy.demo import on_demand
from deploy.demo.applications import Etcd
from deploy.demo.client import Client
from deploy.demo.s3 import S3Server
from deploy.demo.waiting import Wait
from deploy.install.cluster import Cluster, manifests_of, pod_is_ready
from deploy.install.empty_start import start_empty
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State

EXAMPLE = ROOT / "deploy/etcd/examples/snapshots.yaml"
TARGET_VERSION = "3.6.16"
PREFIX = "demo/orders/"
SNAPSHOT = "before-the-fire"
RESTORE = "after-the-fire"
RECOVERY = "before-the-accident"
MAX_LOSS_SECONDS = 2.0
"""The continuous backup may lack the writes of this period before the loss of all volumes."""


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
        self._must_survive = 0

    def create(self) -> dict[str, float]:
        """Create the cluster and its bucket, and start the client."""
        s3 = S3Server(self._cluster, "kube-system")
        s3.start()
        self._say(f"  Applying {EXAMPLE.relative_to(ROOT)}")
        for manifest in manifests_of(EXAMPLE):
            restores = manifest.get("spec", {}).pop("restoreFrom", None)
            applied = self._cluster.apply(manifest, self.etcd.namespace)
            if restores:  # a repeated demo must not start from the last one's data
                start_empty(self._cluster, applied)
        took = self._settle(
            {self.title: self.etcd.state, "S3 server": s3.state, "continuous backup": self.etcd.streamed}
        )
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
        """Take a snapshot on demand. A restore replays the continuous backup on top of a snapshot."""
        self._before_snapshot = self.client.acknowledged
        self._say(f"  EtcdSnapshot {SNAPSHOT}, after {self._before_snapshot} acknowledged writes")
        on_demand.create(self.etcd, "EtcdSnapshot", SNAPSHOT, {"clusterName": self.etcd.name})
        return self._settle({self.title: lambda: on_demand.succeeded(self.etcd, "EtcdSnapshot", SNAPSHOT)})

    def delete_all_data(self) -> dict[str, float]:
        """Delete all pods and PVCs, and wait until the operator reports DataLost."""
        self._settle({"continuous backup": self.etcd.streamed})
        self._must_survive = self.client.acknowledged
        time.sleep(MAX_LOSS_SECONDS)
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
        self._say(f"  EtcdRestore {RESTORE}: {self.etcd.name} to the end of its continuous backup")
        spec = {"clusterName": self.etcd.name, "source": {"toLatest": True}}
        on_demand.create(self.etcd, "EtcdRestore", RESTORE, spec)
        resumed = self.client.acknowledged
        took = self._settle({self.title: self.etcd.state, "client": lambda: self._client_resumed(resumed)})
        self.client.__exit__(None, None, None)
        self._verify_writes(resumed)
        return {self.title: took[self.title]}

    def undo_accident(self) -> dict[str, float]:
        """Delete the client's keys, and restore the revision before the deletion."""
        self._settle({self.title: self._settled, "continuous backup": self.etcd.streamed})
        self.etcd.put(f"{PREFIX}last", "just before the accident")
        before = self.etcd.keys(PREFIX)
        accident = self.etcd.delete_keys(PREFIX)
        self._say(f"  Revision {accident} deleted {len(before)} keys")
        self._settle({"continuous backup": lambda: self.etcd.streamed(accident)})
        self._say(f"  EtcdRestore {RECOVERY}: {self.etcd.name} to revision {accident - 1}")
        spec = {"clusterName": self.etcd.name, "source": {"toRevision": accident - 1}}
        on_demand.create(self.etcd, "EtcdRestore", RECOVERY, spec)
        took = self._settle({self.title: lambda: on_demand.succeeded(self.etcd, "EtcdRestore", RECOVERY)})
        self._settle({self.title: self._settled})
        missing = before - self.etcd.keys(PREFIX)
        self._say(f"  keys before the accident: {len(before)}, lost: {len(missing)}")
        if missing:
            raise AssertionError(f"{len(missing)} keys that existed before the accident are lost")
        return took

    @property
    def title(self) -> str:
        """The row label in the progress table."""
        return f"etcd {self.etcd.name}"

    def _verify_writes(self, before_loss: int) -> None:
        """Raise AssertionError if a write that was acknowledged MAX_LOSS_SECONDS before the loss is missing."""
        stored = self.etcd.keys(PREFIX)
        lost = _missing(stored, self._before_snapshot)
        after = _missing(stored, before_loss) - lost
        self._say(f"  writes before the snapshot: {self._before_snapshot}, lost: {lost}")
        self._say(f"  writes between snapshot and data loss: {before_loss - self._before_snapshot}, lost: {after}")
        self._say(f"  writes after the restore: {self.client.acknowledged - before_loss}")
        if old := _missing(stored, self._must_survive):
            raise AssertionError(f"{old} writes from more than {MAX_LOSS_SECONDS:g} s before the disaster are lost")

    def _settled(self) -> State:
        """After a restore the members restart one at a time, which would interrupt a request that is not retried."""
        conditions = self.etcd.resource().get("status", {}).get("conditions", [])
        progress: dict[str, str] = next((c for c in conditions if c["type"] == "Progressing"), {})
        return State(progress.get("reason") == "Settled", progress.get("message", ""))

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
