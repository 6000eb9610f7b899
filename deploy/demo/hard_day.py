"""A hard day of one etcd cluster: upgraded by a minor, snapshotted, killed with all its data, restored.

A client writes all the while. In the end its own books say what was lost.
"""

from __future__ import annotations

from collections.abc import Callable

from deploy.demo import once
from deploy.demo.applications import Etcd
from deploy.demo.client import Client
from deploy.demo.s3 import S3Server
from deploy.install.cluster import Cluster, manifests_of, pod_is_ready
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State

EXAMPLE = ROOT / "deploy/etcd/examples/snapshots.yaml"
UPGRADED = "3.6.16"
PREFIX = "demo/orders/"
SNAPSHOT, RESTORE = "before-the-fire", "after-the-fire"
Settle = Callable[[dict[str, Callable[[], State]]], dict[str, float]]


class HardDay:
    """Four parts, each of which returns the seconds that it took."""

    def __init__(self, cluster: Cluster, say: Callable[[str], None], settle: Settle) -> None:
        manifest = next(m for m in manifests_of(EXAMPLE) if m["kind"] == "EtcdCluster")
        self.etcd = Etcd.of(cluster, manifest)
        self.client = Client(lambda number: self.etcd.put(_key(number), str(number)))
        self._cluster = cluster
        self._say = say
        self._settle = settle
        self._before_snapshot = 0

    def create(self) -> dict[str, float]:
        """A cluster with a schedule, a bucket for it, and a client that from now on writes."""
        s3 = S3Server(self._cluster, "kube-system")
        s3.start()
        self._say(f"  kubectl apply -f {EXAMPLE.relative_to(ROOT)}")
        self._cluster.apply_file(EXAMPLE, self.etcd.namespace)
        took = self._settle({self.title: self.etcd.state, "S3 server": s3.state})
        self.client.start()
        return {self.title: took[self.title]}

    def upgrade(self) -> dict[str, float]:
        """One minor up: a snapshot first, then the followers, the leader last."""
        self._say(f"  EtcdCluster {self.etcd.name}: version {self.etcd.resource()['spec']['version']} to {UPGRADED}")
        self.client.forget_gap()
        self.etcd.edit({"version": UPGRADED})
        took = self._settle({self.title: self._upgraded})
        self._say(f"  longest time without an acknowledged write: {self.client.longest_gap:.1f} s")
        return took

    def snapshot(self) -> dict[str, float]:
        """One by hand. What was acknowledged before it is what must be there in the end."""
        self._before_snapshot = self.client.acknowledged
        self._say(f"  EtcdSnapshot {SNAPSHOT}, after {self._before_snapshot} acknowledged writes")
        once.ask(self.etcd, "EtcdSnapshot", SNAPSHOT, {"clusterName": self.etcd.name})
        return self._settle({self.title: lambda: once.done(self.etcd, "EtcdSnapshot", SNAPSHOT)})

    def burn(self) -> dict[str, float]:
        """All pods and all volumes at once. etcd cannot come back from that, and its operator says so."""
        pods = [pod["metadata"]["name"] for pod in self.etcd.pods()]
        self._say(f"  pods and volumes of {', '.join(pods)} are deleted")
        for pod in pods:
            self._cluster.delete("v1", "PersistentVolumeClaim", self.etcd.namespace, f"data-{pod}")
        for pod in pods:
            path = self._cluster.path("v1", "Pod", self.etcd.namespace, pod)
            self._cluster.request("DELETE", path, {"gracePeriodSeconds": 0})
        return self._settle({self.title: self._reported})

    def restore(self) -> dict[str, float]:
        """Into the same name: the Service is the same, and the client just goes on."""
        self._say(f"  EtcdRestore {RESTORE}: snapshot {SNAPSHOT} into {self.etcd.name}")
        wish = {"clusterName": self.etcd.name, "source": {"snapshotName": SNAPSHOT}}
        once.ask(self.etcd, "EtcdRestore", RESTORE, wish)
        resumed = self.client.acknowledged
        took = self._settle({self.title: self.etcd.state, "client": lambda: self._goes_on(resumed)})
        self.client.__exit__(None, None, None)
        self._count(resumed)
        return {self.title: took[self.title]}

    @property
    def title(self) -> str:
        """Its name in the table."""
        return f"etcd {self.etcd.name}"

    def _count(self, at_fire: int) -> None:
        """Raises AssertionError where a write that the snapshot must hold is not there."""
        stored = self.etcd.keys(PREFIX)
        lost = _missing(stored, self._before_snapshot)
        after = _missing(stored, at_fire) - lost
        self._say(f"  acknowledged before the snapshot: {self._before_snapshot}, of which lost: {lost}")
        self._say(f"  acknowledged between the snapshot and the fire: {at_fire - self._before_snapshot}, lost: {after}")
        self._say(f"  acknowledged since: {self.client.acknowledged - at_fire}")
        if lost:
            raise AssertionError(f"{lost} writes that were acknowledged before the snapshot are lost")

    def _upgraded(self) -> State:
        pods = [pod["metadata"]["name"] for pod in self.etcd.pods() if pod_is_ready(pod)]
        versions = [str(self.etcd.call(pod, "/v3/maintenance/status")["version"]) for pod in pods]
        whole = self.etcd.state()
        done = whole.ready and set(versions) == {UPGRADED}
        return State(done, f"{versions.count(UPGRADED)}/{len(versions)} members at {UPGRADED}, {whole.text}")

    def _reported(self) -> State:
        conditions = self.etcd.resource().get("status", {}).get("conditions", [])
        lost = next((c for c in conditions if c["type"] == "DataLost" and c["status"] == "True"), None)
        return State(lost is not None, lost["message"] if lost else "not noticed yet")

    def _goes_on(self, since: int) -> State:
        written = self.client.acknowledged - since
        return State(written > 0, f"{written} writes since" if written else "its writes are not acknowledged")


def _missing(stored: set[str], until: int) -> int:
    """How many of the first acknowledged keys are not stored."""
    return sum(_key(number) not in stored for number in range(1, until + 1))


def _key(number: int) -> str:
    return f"{PREFIX}{number:08d}"
