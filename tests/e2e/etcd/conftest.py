"""Fixtures for real etcd clusters, and for clients that write, read and watch continuously."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.e2e.installed import Installed
from tests.support.clients.connection import Dial
from tests.support.clients.load import Load, Mix
from tests.support.clients.tls import tls_dial
from tests.support.operator_process import OutsideOperator

V1 = "data.triad.dev/v1"
V1BETA2 = "etcd.database.coreos.com/v1beta2"
V1BETA1 = "etcd.coreos.com/v1beta1"
CLIENT_PORT = 2379
SETTLED_WITHIN = 420  # seconds: the scheduler retries an unschedulable pod after 300


class Etcd:
    """One etcd cluster: its resource, pods and keys."""

    def __init__(self, cluster: Cluster, namespace: str, api_version: str = V1) -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.api_version = api_version
        self.kind = "Cluster" if api_version == V1BETA1 else "EtcdCluster"
        self.name = "db"

    def create(self, **spec: Any) -> None:
        """Create the cluster and wait until it has settled."""
        self.submit(**spec)
        self.settle(spec["size"])

    def submit(self, **spec: Any) -> None:
        metadata = {"name": self.name}
        if self.api_version == V1:
            spec.setdefault("tls", {"mode": "Off"})  # test_tls.py covers TLS
            if spec.get("auth", {}).get("passwordLogin"):
                metadata["annotations"] = {"triad.dev/accept-risks": "PlaintextPassword"}
        manifest = {"apiVersion": self.api_version, "kind": self.kind, "metadata": metadata, "spec": spec}
        self.cluster.apply(manifest, self.namespace)

    def edit(self, **spec: Any) -> None:
        self.cluster.patch(self.api_version, self.kind, self.namespace, self.name, {"spec": spec})

    def read(self) -> dict[str, Any]:
        found = self.cluster.get(self.api_version, self.kind, self.namespace, self.name)
        assert found is not None
        return found

    def condition(self, type_: str) -> dict[str, Any]:
        conditions = self.read().get("status", {}).get("conditions", [])
        return next((c for c in conditions if c["type"] == type_), {})

    def settle(self, size: int, also: Callable[[], bool] = lambda: True) -> None:
        """Wait until the status reports the desired state for the current generation."""

        def settled() -> State:
            found = self.read()
            status = found.get("status", {})
            conditions = {c["type"]: c for c in status.get("conditions", [])}
            words = "; ".join(f"{t} {c['status']} {c['reason']}: {c['message']}" for t, c in conditions.items())
            observed = status.get("observedGeneration") == found["metadata"]["generation"]
            rests = conditions.get("Progressing", {}).get("reason") == "Settled"
            return State(observed and rests and status.get("size") == size and also(), words)

        eventually(settled, SETTLED_WITHIN, f"{self.name} with {size} members")

    def member_ids(self) -> dict[str, str]:
        """Return each pod's member ID, as recorded by the operator."""
        found = self.cluster.get("v1", "ConfigMap", self.namespace, f"{self.name}-members")
        assert found is not None
        return {line.split()[0]: line.split()[1] for line in found["data"]["members"].splitlines()}

    def pods(self) -> dict[str, dict[str, Any]]:
        found = self.cluster.pods(self.namespace, f"etcd_cluster={self.name}")
        return {p["metadata"]["name"]: p for p in found}

    def ready(self) -> int:
        """Return the number of ready pods."""
        return sum(map(pod_is_ready, self.pods().values()))

    def kill(self, *pods: str) -> None:
        """Kill pods without a graceful shutdown, as a node reset does."""
        for pod in pods:
            path = self.cluster.path("v1", "Pod", self.namespace, pod)
            self.cluster.request("DELETE", path, {"gracePeriodSeconds": 0})

    def lose_volume(self, pod: str) -> None:
        self.cluster.delete("v1", "PersistentVolumeClaim", self.namespace, f"data-{pod}")
        self.kill(pod)

    def address(self) -> str:
        service = self.cluster.get("v1", "Service", self.namespace, f"{self.name}-client")
        assert service is not None
        return str(service["spec"]["clusterIP"])

    def dial(self, secret: str = "") -> Dial:
        """Return connection settings for the client Service, with TLS if a Secret is named."""
        target = f"{self.address()}:{CLIENT_PORT}"
        return tls_dial(self.cluster, self.namespace, self.name, target, secret) if secret else Dial((target,))

    @contextmanager
    def clients(self, mix: Mix | None = None, secret: str = "") -> Iterator[Load]:
        """Write, read and watch during the block, then check etcd's consistency guarantees.

        The yielded load keeps the client metrics after the block. For a cluster with TLS, `secret` names the Secret
        with the client certificate.
        """
        with Load(self.dial(secret), mix) as load:
            yield load

    @contextmanager
    def written_to(self) -> Iterator[Load]:
        """Run `clients` with its defaults."""
        with self.clients() as load:
            yield load


class LocalOperator:
    """Runs the operator as a local process, with the interface of `Installed`."""

    def __init__(self, operator: OutsideOperator) -> None:
        self._operator = operator

    def uninstall(self) -> None:
        """Stop the operator."""
        self._operator.stop()

    def reinstall(self) -> None:
        """Start the operator and wait until it is ready."""
        self._operator.start()
        self._operator.wait()

    def kill(self) -> None:
        """Kill the operator without a graceful shutdown, and start it again."""
        self._operator.stop(abruptly=True)
        self._operator.start()


@pytest.fixture
def operator(
    cluster: Cluster, operators: tuple[Installation, ...], namespace: str, kubeconfig: str
) -> Iterator[Installed | LocalOperator]:
    """The running etcd operator. It is restarted after a test that stopped it."""
    if operators:
        installed = Installed(next(o for o in operators if o.deployment == "etcd-operator"), cluster)
        yield installed
        installed.reinstall()
        return
    process = OutsideOperator("etcd_operator", kubeconfig, namespace)
    try:
        local = LocalOperator(process)
        local.reinstall()
        yield local
    finally:
        process.stop()


@pytest.fixture
def etcd(cluster: Cluster, namespace: str, operator: Installed | LocalOperator) -> Etcd:
    return Etcd(cluster, namespace)


@pytest.fixture
def etcd_v1beta1(cluster: Cluster, namespace: str, operator: Installed | LocalOperator) -> Etcd:
    return Etcd(cluster, namespace, V1BETA1)


@pytest.fixture
def etcd_v1beta2(cluster: Cluster, namespace: str, operator: Installed | LocalOperator) -> Etcd:
    return Etcd(cluster, namespace, V1BETA2)
