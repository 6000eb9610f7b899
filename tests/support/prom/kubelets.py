"""Node objects without kubelets, and the objects that an operator writes for them."""

from __future__ import annotations

import time
import uuid
from typing import Any

from common.text import timestamp
from deploy.install.cluster import Cluster

LABEL = "triad.dev/test-nodes"
SLICES = ("discovery.k8s.io/v1", "EndpointSlice")


def node(name: str, *internal: str, external: tuple[str, ...] = (), ready: str = "True") -> dict[str, Any]:
    """Return the manifest of a Node."""
    by_type = (("Hostname", [name]), ("InternalIP", internal), ("ExternalIP", external))
    status = {
        "addresses": [{"type": type_, "address": address} for type_, found in by_type for address in found],
        "conditions": [{"type": "MemoryPressure", "status": "False"}, {"type": "Ready", "status": ready}],
    }
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "status": status}


class Nodes:
    """The unschedulable Nodes of one test, which `selector` tells from all others."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._id = uuid.uuid4().hex[:8]
        self.selector = f"{LABEL}={self._id}"

    def create(self, *nodes: dict[str, Any]) -> None:
        """Create Nodes, with the test's suffix on their names."""
        for manifest in nodes:
            metadata = {"name": self.name(manifest["metadata"]["name"]), "labels": {LABEL: self._id}}
            body = {**manifest, "metadata": metadata, "spec": {"unschedulable": True}}
            self._cluster.request("POST", "/api/v1/nodes", body)

    def name(self, short: str) -> str:
        """Return the full name of a Node."""
        return f"{short}-{self._id}"

    def report(self, short: str, **status: Any) -> None:
        """Patch the status, as a kubelet would."""
        self._cluster.patch("v1", "Node", None, f"{self.name(short)}/status", {"status": status})

    def heartbeat(self, short: str, ready: str = "True") -> None:
        """Report the Ready condition. Kubernetes sets it to Unknown 50 seconds after the last report."""
        self.report(short, conditions=[{"type": "Ready", "status": ready, "lastHeartbeatTime": timestamp(time.time())}])

    def delete(self, short: str) -> None:
        """Delete a Node."""
        self._cluster.delete("v1", "Node", None, self.name(short))

    def close(self) -> None:
        """Delete all of them."""
        self._cluster.request("DELETE", "/api/v1/nodes", query={"labelSelector": self.selector})


def endpoint_ips(cluster: Cluster, namespace: str, name: str = "kubelet") -> list[str]:
    """Return the sorted addresses of the Endpoints."""
    subsets = (cluster.get("v1", "Endpoints", namespace, name) or {}).get("subsets", ())
    return sorted(address["ip"] for subset in subsets for address in subset["addresses"])


def slice_ips(cluster: Cluster, namespace: str) -> list[str]:
    """Return the sorted addresses of all EndpointSlices in a namespace, including any duplicates."""
    endpoints = (item for found in cluster.list_(*SLICES, namespace) for item in found["endpoints"] or ())
    return sorted(ip for endpoint in endpoints for ip in endpoint["addresses"])
