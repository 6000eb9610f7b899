"""Sharding by zone depends on the existing pods and on the Kubernetes version. The parity cases cover its output."""

from typing import Any, cast

import msgspec
import pytest

from common.kube.client import Client
from common.kube.lookup import Lookup
from common.kube.resource import Resource
from tests.support.prom.observations import EVERYTHING, Cluster, config_text, parsed_config, pod_monitor, prometheus

BY_ZONE = {"shardingStrategy": {"mode": "Topology", "topology": {"values": ["a", "b"]}}}


class VersionEndpoint:
    """A fake API server that serves only /version."""

    def __init__(self, version: str) -> None:
        self.version = version

    async def get_as(self, resource: Resource, namespace: str | None, name: str, type_: Any) -> Any:
        if resource.path(namespace, name) != "/version":
            return None
        return msgspec.convert({"major": "1", "gitVersion": self.version}, type_)


@pytest.mark.parametrize(
    ("kubernetes", "labeled"), [("v1.34.3", "node"), ("v1.35.0", "pod"), ("v1.36.1-eks-4096722", "pod")]
)
def test_zone_is_read_from_pods_where_kubernetes_labels_them(kubernetes: str, labeled: str) -> None:
    """Node metadata needs permission to watch nodes, which prometheus-operator does not require from 1.35 on."""
    cluster = Cluster(prometheus(**EVERYTHING, **BY_ZONE, shards=2, storage={"emptyDir": {}}), pod_monitor())
    cluster.world.lookup = Lookup(cast("Client", VersionEndpoint(kubernetes)))
    (job,) = parsed_config(cluster.plan())["scrape_configs"]
    sources = [name for step in job["relabel_configs"] for name in step.get("source_labels", ())]
    assert [name for name in sources if "_label_topology" in name] == [
        f"__meta_kubernetes_{labeled}_label_topology_kubernetes_io_zone"
    ]
    assert ("attach_metadata" in job["kubernetes_sd_configs"][0]) == (labeled == "node")


def test_zone_variables_are_used_only_when_every_shard_has_them() -> None:
    """A config reloader without them would load no further change."""
    cluster = Cluster(prometheus(**EVERYTHING, shards=2, replicas=0), pod_monitor())
    cluster.settle()
    cluster.put(prometheus(**EVERYTHING, **BY_ZONE, shards=2, replicas=0))
    first = config_text(cluster.settle())
    assert "ZONE" not in first
    assert "$(SHARD);" in first
    cluster.settle()
    assert "$(INZONE_SHARD);" in config_text(cluster.plan())
