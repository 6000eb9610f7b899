"""Both operators write the same kubelet objects, and each continues with those of the other."""

from __future__ import annotations

import os
import uuid
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from deploy.install.cluster import Cluster
from tests.parity.live import Server, our_operator, prometheus_operator
from tests.support.prom.kubelets import SLICES, Nodes, endpoint_ips, node, slice_ips
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(600)
SLOW = 60  # seconds
NODES = (
    node("both-types", "192.0.2.1", external=("198.51.100.1",)),
    node("dual-stack", "2001:db8::2", "192.0.2.2"),
    node("ipv6", "2001:db8::3"),
    node("two-interfaces", "192.0.2.4", "192.0.2.44"),
    node("external", external=("198.51.100.5",)),
    node("not-ready", "192.0.2.6", ready="False"),
    node("lost", "192.0.2.7", ready="Unknown"),
    node("replaced", "192.0.2.8", ready="Unknown"),
    node("replacement", "192.0.2.8"),
    node("twin-a", "192.0.2.9", ready="Unknown"),
    node("twin-b", "192.0.2.9", ready="Unknown"),
    node("no-address"),
    node("not-an-ip", "example"),
)
VARIANTS = {
    "defaults": (),
    "both": ("--kubelet-endpointslice=true", "--kubelet-node-address-priority=external"),
    "slices": ("--kubelet-endpointslice=true", "--kubelet-endpoints=false", "--kubelet-http-metrics=false"),
}


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    Server(os.environ["KUBECONFIG"]).install_types()
    with closing(Cluster(os.environ["KUBECONFIG"])) as opened:
        yield opened


@pytest.fixture
def nodes(cluster: Cluster) -> Iterator[Nodes]:
    with closing(Nodes(cluster)) as created:
        created.create(*NODES)
        yield created


@pytest.fixture
def namespaces(cluster: Cluster) -> Iterator[list[str]]:
    names = [f"kubelet-{uuid.uuid4().hex[:8]}" for _ in range(2)]
    for name in names:
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    yield names
    for name in names:
        cluster.delete("v1", "Namespace", None, name)


def written(cluster: Cluster, namespace: str) -> list[dict[str, Any]]:
    slices = cluster.list_(*SLICES, namespace, "endpointslice.kubernetes.io/managed-by=prometheus-operator")
    named = (found for kind in ("Service", "Endpoints") for found in cluster.list_("v1", kind, namespace))
    return [*named, *sorted(slices, key=lambda found: found["addressType"])]


def comparable(cluster: Cluster, namespace: str) -> list[dict[str, Any]]:
    """Return the objects without their generated names, UIDs and times."""
    objects = written(cluster, namespace)
    for found in objects:
        meta = found["metadata"]
        found["metadata"] = {key: meta.get(key) for key in ("generateName", "labels", "annotations")}
        found["owners"] = [owner | {"uid": ""} for owner in meta.get("ownerReferences", ())]
    return objects


def identities(cluster: Cluster, namespace: str) -> list[str]:
    return [found["metadata"]["uid"] for found in written(cluster, namespace)]


@pytest.mark.parametrize("variant", VARIANTS)
def test_same_objects_and_handover(
    variant: str, cluster: Cluster, nodes: Nodes, namespaces: list[str], tmp_path: Path
) -> None:
    first, second = namespaces

    def run(operator: Callable[..., Any], namespace: str) -> Any:
        flags = f"--kubelet-service={namespace}/kubelet", f"--kubelet-selector={nodes.selector}"
        flags += f"--namespaces={namespace}", "--kubelet-sync-period=1s", *VARIANTS[variant]
        return operator(os.environ["KUBECONFIG"], tmp_path / f"{operator.__name__}-{namespace}.log", *flags)

    def wait_until_equal(ip: str) -> None:
        def equal() -> bool:
            listed = all(ip in slice_ips(cluster, namespace) for namespace in namespaces)
            return listed and comparable(cluster, first) == comparable(cluster, second)

        eventually(equal, lambda: [comparable(cluster, namespace) for namespace in namespaces], SLOW)

    with run(prometheus_operator, first), run(our_operator, second):
        wait_until_equal("2001:db8::3")
    before = [identities(cluster, namespace) for namespace in namespaces]

    nodes.heartbeat("replacement")
    nodes.delete("two-interfaces")
    nodes.create(node("new", "192.0.2.10"))
    with run(our_operator, first), run(prometheus_operator, second):
        wait_until_equal("192.0.2.10")

    assert [identities(cluster, namespace) for namespace in namespaces] == before
    for namespace in namespaces:
        ips = slice_ips(cluster, namespace)
        assert "192.0.2.4" not in ips
        assert variant == "defaults" or len(ips) == len(set(ips))  # Kubernetes mirrors both twins
        assert bool(endpoint_ips(cluster, namespace)) == (variant != "slices")
