"""Fixtures that run the etcd operator against a real API server without nodes."""

from __future__ import annotations

import subprocess
import sys
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from deploy.install.cluster import Cluster
from tests.support.waiting import eventually

ROOT = Path(__file__).parents[3]
V1 = "data.triad.dev/v1"
V1BETA2 = "etcd.database.coreos.com/v1beta2"
V1BETA1 = "etcd.coreos.com/v1beta1"
MANUAL_CLASS = "by-hand"
"""A StorageClass without a provisioner. Its PVCs bind only to volumes that a test creates."""
OWNED = (
    ("apps/v1", "StatefulSet"), ("v1", "Service"), ("v1", "ConfigMap"), ("policy/v1", "PodDisruptionBudget"),
)  # fmt: skip


@pytest.fixture(scope="session")
def cluster(kubeconfig: str) -> Iterator[Cluster]:
    cluster = Cluster(kubeconfig)
    yield cluster
    cluster.close()


@pytest.fixture(scope="module")
def namespace(cluster: Cluster) -> Iterator[str]:
    name = f"etcd-{uuid.uuid4().hex[:8]}"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield name
    cluster.delete("v1", "Namespace", None, name)


@pytest.fixture(scope="module")
def operator(kubeconfig: str, namespace: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Run the operator in the tests' namespace, and yield its log."""
    log = tmp_path_factory.mktemp("operator") / "log"
    command = [
        sys.executable, "-m", "etcd_operator", "run", "--kubeconfig", kubeconfig, "--namespace", namespace,
        "--metrics-bind-address", "127.0.0.1:0",
    ]  # fmt: skip
    with log.open("w") as file:
        process = subprocess.Popen(command, cwd=ROOT, stderr=file, stdin=subprocess.DEVNULL)
        try:
            eventually(lambda: "Caches are filled" in log.read_text(), log.read_text, 60)
            yield log
        finally:
            process.terminate()
            process.wait(30)


class Etcds:
    """The etcd clusters of one namespace and their objects."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster = cluster
        self.namespace = namespace

    def create(self, name: str, api_version: str = V1, **spec: Any) -> dict[str, Any]:
        """Create a cluster. Raises the API server's error if it is rejected."""
        kind = "Cluster" if api_version == V1BETA1 else "EtcdCluster"
        if api_version == V1:
            spec.setdefault("tls", {"mode": "Off"})
        manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}
        return self.cluster.apply(manifest, self.namespace)

    def edit(self, name: str, **spec: Any) -> None:
        self.cluster.patch(V1, "EtcdCluster", self.namespace, name, {"spec": spec})

    def read(self, name: str, api_version: str = V1) -> dict[str, Any]:
        kind = "Cluster" if api_version == V1BETA1 else "EtcdCluster"
        found = self.cluster.get(api_version, kind, self.namespace, name)
        assert found is not None
        return found

    def condition(self, name: str, type_: str, api_version: str = V1) -> dict[str, Any]:
        conditions = self.read(name, api_version).get("status", {}).get("conditions", [])
        return next((c for c in conditions if c["type"] == type_), {})

    def owned(self, name: str) -> dict[str, dict[str, Any]]:
        """Return a cluster's objects by kind and name."""
        selector = f"app.kubernetes.io/instance={name},app.kubernetes.io/managed-by=etcd-operator"
        return {
            f"{kind}/{found['metadata']['name']}": found
            for api_version, kind in OWNED
            for found in self.cluster.list_(api_version, kind, self.namespace, selector)
        }

    def claims(self, name: str) -> list[dict[str, Any]]:
        return self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace, f"etcd_cluster={name}")

    @contextmanager
    def volume(self, name: str, size: str) -> Iterator[None]:
        """Create a volume of MANUAL_CLASS, and wait until the cluster's only PVC is bound to it."""
        volume = {
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": f"{self.namespace}-{name}"},
            "spec": {
                "capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"], "storageClassName": MANUAL_CLASS,
                "persistentVolumeReclaimPolicy": "Retain", "hostPath": {"path": "/nowhere"},
                "claimRef": {"namespace": self.namespace, "name": f"data-{name}-0"},
            },
        }  # fmt: skip
        self.cluster.apply(volume)
        try:
            eventually(lambda: [c["status"]["phase"] for c in self.claims(name)] == ["Bound"], seconds=60)
            yield
        finally:
            self.cluster.delete("v1", "PersistentVolume", None, f"{self.namespace}-{name}")

    def complete(self, name: str) -> dict[str, dict[str, Any]]:
        """Wait until all objects of a cluster exist."""
        eventually(lambda: len(self.owned(name)) == 5, lambda: [*self.owned(name)])
        return self.owned(name)


@pytest.fixture
def etcds(cluster: Cluster, namespace: str, operator: Path) -> Etcds:
    return Etcds(cluster, namespace)
