"""A real Prometheus scrapes the real kubelet through the operator's Service, with a monitor like the chart's."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from deploy.install.cluster import Cluster, manifests_of
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from tests.e2e.conftest import Kubectl
from tests.e2e.prom.conftest import Server

MANIFEST = ROOT / "deploy" / "prometheus" / "kube-prometheus.yaml"
VARIABLES = {"TRIAD_KUBELET_SERVICE": "kube-system/kubelet", "TRIAD_KUBELET_ENDPOINTSLICE": "true"}
PATHS = {"/metrics", "/metrics/cadvisor", "/metrics/probes"}
ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
RELEASE = {"release": "demo"}
RBAC = "rbac.authorization.k8s.io"
UP_WITHIN = 120  # seconds

pytestmark = pytest.mark.alone  # it restarts the operator


@pytest.fixture
def kubelet_service(cluster: Cluster, operators: tuple[Installation, ...], kubectl: Kubectl) -> Iterator[None]:
    """Follow the instructions in the manifest, and undo them afterwards."""
    (operator,) = (item for item in operators if item.deployment == "prom-operator")

    def set_env(*changes: str) -> None:
        kubectl("-n", operator.namespace, "set", "env", f"deployment/{operator.deployment}", *changes)
        operator.wait(cluster)

    cluster.apply_file(MANIFEST)
    set_env(*(f"{name}={value}" for name, value in VARIABLES.items()))
    yield
    set_env(*(f"{name}-" for name in VARIABLES))
    for manifest in manifests_of(MANIFEST):
        cluster.delete_manifest(manifest)
    cluster.delete("v1", "Service", "kube-system", "kubelet")


@pytest.fixture
def cluster_wide(server: Server) -> Iterator[None]:
    """Let the Prometheus discover targets in all namespaces and read the kubelets' metrics."""
    rules = [
        {"apiGroups": [""], "resources": ["services", "endpoints", "pods"], "verbs": ["list", "watch"]},
        {"apiGroups": ["discovery.k8s.io"], "resources": ["endpointslices"], "verbs": ["list", "watch"]},
        {"apiGroups": [""], "resources": ["nodes/metrics"], "verbs": ["get"]},
    ]
    binding = {
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": server.namespace},
        "subjects": [{"kind": "ServiceAccount", "name": "prometheus", "namespace": server.namespace}],
    }
    common = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": server.namespace}}
    manifests = [{**common, "kind": "ClusterRole", "rules": rules}, {**common, "kind": "ClusterRoleBinding", **binding}]
    for manifest in manifests:
        server.cluster.apply(manifest)
    yield
    for manifest in manifests:
        server.cluster.delete_manifest(manifest)


def kubelet_monitor() -> dict[str, Any]:
    endpoint = {
        "port": "https-metrics",
        "scheme": "https",
        "honorLabels": True,
        "bearerTokenFile": f"{ACCOUNT}/token",
        "tlsConfig": {"caFile": f"{ACCOUNT}/ca.crt", "insecureSkipVerify": True},
        "relabelings": [{"sourceLabels": ["__metrics_path__"], "targetLabel": "metrics_path"}],
    }
    spec = {
        "jobLabel": "k8s-app",
        "namespaceSelector": {"matchNames": ["kube-system"]},
        "selector": {"matchLabels": {"app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet"}},
        "endpoints": [{**endpoint, "path": path} for path in sorted(PATHS)],
    }
    metadata = {"name": "demo-kubelet", "labels": RELEASE}
    return {"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor", "metadata": metadata, "spec": spec}


@pytest.mark.usefixtures("kubelet_service", "cluster_wide")
def test_kubelets_and_the_operator_are_scraped(server: Server) -> None:
    server.cluster.apply(kubelet_monitor(), server.namespace)
    server.create(scrapeInterval="5s", serviceMonitorSelector={"matchLabels": RELEASE}, podMonitorNamespaceSelector={})
    server.wait()
    nodes = [node["metadata"]["name"] for node in server.cluster.list_("v1", "Node")]
    expected = sorted((node, path, "up") for node in nodes for path in PATHS)

    def discovered_through(role: str) -> State:
        found = [
            (target["labels"].get("node"), target["labels"]["metrics_path"], target["health"])
            for target in server.ask("/api/v1/targets")["activeTargets"]
            if target["labels"]["job"] == "kubelet" and f"__meta_kubernetes_{role}_name" in target["discoveredLabels"]
        ]
        return State(sorted(found) == expected, f"{found}; {server.targets()}")

    eventually(lambda: discovered_through("endpoints"), UP_WITHIN)
    for expression in (
        'kubelet_running_pods{job="kubelet", metrics_path="/metrics"} > 0',
        'machine_cpu_cores{job="kubelet", metrics_path="/metrics/cadvisor"} > 0',
        'prometheus_operator_ready{job="prometheus-operator", namespace="monitoring"} == 1',
    ):
        eventually(lambda expression=expression: State(bool(server.query(expression)), expression), UP_WITHIN)

    server.edit(serviceDiscoveryRole="EndpointSlice")
    eventually(lambda: discovered_through("endpointslice"), UP_WITHIN)
