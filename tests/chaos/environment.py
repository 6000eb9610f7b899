"""The environment of a chaos test: the operators and one cluster of each application."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from deploy.demo.applications import Alertmanager, Application, Elasticsearch, Etcd, Prometheus
from deploy.install.cluster import Cluster, manifests_of
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation, operators
from deploy.install.waiting import State
from tests.chaos.monkey import Pods
from tests.chaos.node import Node
from tests.chaos.operator import InstalledOperator, LocalOperator, Operator
from tests.chaos.samples import REPLICAS
from tests.chaos.target import Target
from tests.support.clients.connection import Dial
from tests.support.operator_process import OutsideOperator
from tests.support.relay import ApiServerRelay

EXAMPLES = ROOT / "deploy"
ETCD_OPERATOR = "etcd-operator"
FILES = {
    "etcd": "etcd/examples/cluster.yaml",
    "elasticsearch": "elasticsearch/examples/cluster.yaml",
    "prometheus": "prometheus/examples/prometheus.yaml",
    "alertmanager": "prometheus/examples/alertmanager.yaml",
    "monitors": "prometheus/pod-monitor.yaml",
}
ETCD_NAME = "storm"
KINDS = ("EtcdCluster", "ElasticsearchCluster", "Prometheus", "Alertmanager")


class Environment:
    """The example manifests of the current API versions, applied as a user would.

    With `outside`, only etcd runs, and its operator is a process from the working tree.
    """

    def __init__(self, cluster: Cluster, namespace: str, *, outside: bool) -> None:
        self.cluster = cluster
        self.namespace = namespace
        self.node = Node.of(cluster.kubeconfig)
        self.installations: tuple[Installation, ...] = () if outside else operators()
        self._files = {name: EXAMPLES / file for name, file in FILES.items() if name == "etcd" or not outside}
        self.etcd = Etcd.of(cluster, self._main_of("etcd"), namespace)
        self.elasticsearch: Elasticsearch | None = None
        self.prometheus: Prometheus | None = None
        self.applications: tuple[Application, ...] = (self.etcd,)
        if not outside:
            self.elasticsearch = Elasticsearch.of(cluster, self._main_of("elasticsearch"), namespace)
            self.prometheus = Prometheus.of(cluster, self._main_of("prometheus"), namespace)
            alertmanager = Alertmanager.of(cluster, self._main_of("alertmanager"), namespace)
            self.applications = (self.etcd, self.elasticsearch, self.prometheus, alertmanager)
        self._beside: OutsideOperator | None = None
        self._relay: ApiServerRelay | None = None
        self.target = Target(self.etcd, self._operator(outside=outside), self.node)

    def _main_of(self, name: str) -> dict[str, object]:
        return next(m for m in self._manifests(name) if m["kind"] in KINDS)

    def _manifests(self, name: str) -> Iterator[dict[str, Any]]:
        for manifest in manifests_of(self._files[name]):
            if manifest["kind"] == "EtcdCluster":
                # Checking health over TLS needs a port forward, which API server faults would break. A cluster with the
                # example's name may also have left volumes that expect TLS.
                manifest["metadata"]["name"] = ETCD_NAME
                manifest["spec"]["tls"] = {"mode": "Off"}
            if manifest["kind"] == "Prometheus":
                manifest["spec"]["replicas"] = REPLICAS
            yield manifest

    def _operator(self, *, outside: bool) -> Operator:
        if not outside:
            installation = next(i for i in self.installations if i.deployment == ETCD_OPERATOR)
            return InstalledOperator(installation, self.cluster, local=self.node is not None)
        self._relay = ApiServerRelay(self.cluster.kubeconfig)
        config = self._relay.kubeconfig(ROOT / ".out" / "outside" / f"{self.namespace}.kubeconfig")
        self._beside = OutsideOperator("etcd_operator", config, self.namespace)
        return LocalOperator(self._beside, self._relay)

    def set(self) -> None:
        """Install the operators and create the clusters that do not exist yet."""
        self.cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}})
        for installation in self.installations:
            installation.apply(self.cluster)
        for installation in self.installations:
            installation.wait(self.cluster)
        if self._beside is not None:
            self._beside.start()
            self._beside.wait()
        for manifest in (m for name in self._files for m in self._manifests(name)):
            self.cluster.apply(manifest, self.namespace)

    def leave(self) -> None:
        """Stop the local processes."""
        if self._beside is not None:
            self._beside.stop()
        if self._relay is not None:
            self._relay.close()

    def health_checks(self) -> dict[str, Callable[[], State]]:
        """Return the health checks that must pass before and after the faults."""
        query: dict[str, Callable[[], State]] = {a.title: a.state for a in self.applications}
        query |= {i.deployment: partial(i.state, self.cluster) for i in self.installations}
        return query | {self.target.operator.name: self.target.operator.state}

    def victims(self) -> dict[str, Pods]:
        """Return the monkey's victims. etcd and its operator are excluded, because the storm covers them."""
        pods: dict[str, Pods] = {a.title: a.pods for a in self.applications if a is not self.etcd}
        others = (i for i in self.installations if i.deployment != ETCD_OPERATOR)
        return pods | {i.deployment: partial(i.pods, self.cluster) for i in others}

    def dial(self) -> Dial:
        """Return the connection settings of an etcd client."""
        return Dial((f"{self.address_of(self.etcd)}:2379",))

    def address_of(self, application: Application) -> str:
        """Return the address of the application's client Service."""
        port = {"etcd": 2379, "elasticsearch": 9200}[application.label]
        services = self.cluster.list_(
            "v1", "Service", application.namespace, f"app.kubernetes.io/instance={application.name}"
        )
        for service in services:
            spec = service["spec"]
            if spec.get("clusterIP") not in (None, "None") and port in [p["port"] for p in spec["ports"]]:
                return str(spec["clusterIP"])
        raise LookupError(f"no client Service of {application.kind} {application.name} with port {port}")
