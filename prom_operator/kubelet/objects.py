"""The kubelet Service, Endpoints and EndpointSlices. Monitors select them by prometheus-operator's labels and ports."""

from __future__ import annotations

from collections.abc import Iterable

from common.sdk import Manifest
from common.sdk.workload import APPLICATION_LABEL, MANAGED_BY_LABEL
from prom_operator.kubelet.observation import Address
from prom_operator.server.names import OPERATOR
from prom_operator.settings import KubeletSettings

SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror"
_LABELS = {"k8s-app": "kubelet", APPLICATION_LABEL: "kubelet", MANAGED_BY_LABEL: OPERATOR}


def is_managed(live: Manifest) -> bool:
    """Whether triad or prometheus-operator created a Service or Endpoints."""
    labels = live["metadata"].get("labels") or {}
    return OPERATOR in (labels.get(MANAGED_BY_LABEL), labels.get("managed-by"))


def service(settings: KubeletSettings) -> Manifest:
    """Return the headless Service, which has no selector."""
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": settings.name, "namespace": settings.namespace, "labels": _LABELS},
        "spec": {"type": "ClusterIP", "clusterIP": "None", "ports": _ports(settings)},
    }


def endpoints(settings: KubeletSettings, addresses: Iterable[Address], live_service: Manifest) -> Manifest:
    """Return the Endpoints. They have one address per node, or Prometheus would scrape a dual-stack node twice."""
    preferred = live_service["spec"].get("ipFamilies", [])[:1]
    by_node: dict[str, Address] = {}
    for address in addresses:
        if address.node.metadata.name not in by_node or address.family in preferred:
            by_node[address.node.metadata.name] = address
    listed = [{"ip": address.ip, **_target(address)} for address in by_node.values()]
    # Without this label, Kubernetes copies the Endpoints to EndpointSlices of its own.
    labels = _LABELS | ({SKIP_MIRROR: "true"} if settings.endpoint_slices else {})
    return {
        "apiVersion": "v1",
        "kind": "Endpoints",
        "metadata": {"name": settings.name, "namespace": settings.namespace, "labels": labels},
        "subsets": [{"addresses": listed, "ports": _ports(settings)}] if listed else [],
    }


def slice_selector(settings: KubeletSettings) -> dict[str, str]:
    """Return the labels of the EndpointSlices that either operator has created for the Service."""
    return {"kubernetes.io/service-name": settings.name, "endpointslice.kubernetes.io/managed-by": OPERATOR}


def endpoint_slice(
    settings: KubeletSettings, family: str, addresses: Iterable[Address], live_service: Manifest
) -> Manifest:
    """Return an EndpointSlice, which is deleted with the Service."""
    owner = {"apiVersion": "v1", "kind": "Service", "name": settings.name, "uid": live_service["metadata"]["uid"]}
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{settings.name}-",
            "namespace": settings.namespace,
            "labels": _LABELS | slice_selector(settings),
            "ownerReferences": [{**owner, "controller": True, "blockOwnerDeletion": True}],
        },
        "addressType": family,
        "ports": _ports(settings),
        "endpoints": [{"addresses": [item.ip], "conditions": {"ready": True}, **_target(item)} for item in addresses],
    }


def _ports(settings: KubeletSettings) -> list[dict[str, object]]:
    ports = {"https-metrics": 10250, "cadvisor": 4194} | ({"http-metrics": 10255} if settings.http_metrics else {})
    return [{"name": name, "port": port} for name, port in ports.items()]


def _target(address: Address) -> dict[str, object]:
    meta = address.node.metadata
    return {"nodeName": meta.name, "targetRef": {"kind": "Node", "name": meta.name, "uid": meta.uid}}
