"""The simulated world of an Elasticsearch cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from typing import Any

import msgspec

from common.kube.errors import ApiError
from common.kube.resource import CONFIG_MAP
from common.testing.kubernetes.pods import FakePod, ProcessExit, data_of
from es_operator.api import v1
from es_operator.api.versions import Version, image_tag, parse_version
from es_operator.client.cluster import RequestFailed
from es_operator.cluster.state import UUID_KEY
from es_operator.operator import OPERATOR
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.invariants import EsChecker
from tests.support.simulation.es.node import parse_settings
from tests.support.simulation.es.shards import Shard
from tests.support.simulation.es.status import actual_state, check_status
from tests.support.simulation.es.transport import Network
from tests.support.simulation.objects import NAME
from tests.support.simulation.operator import OperatorDefinition
from tests.support.simulation.world import World

VERSIONS = ("7.17.29", "8.18.8", "8.19.0", "8.19.4", "8.19.4", "8.19.9", "9.2.4")


class EsWorld(World[EsChecker]):
    """One Elasticsearch cluster and its environment, derived from a seed."""

    invalid_edits = ({"version": "latest"}, {"config": {"cluster.name": "other"}}, {"nodeSets": []})

    def __init__(self, seed: int, tracing: bool = False) -> None:
        super().__init__(seed, tracing)
        self.es = Elasticsearch(self.rng, self.trace, self.api.clock, self._forms)
        self.es.shutdown_module = seed % 2 == 1
        self.checker = EsChecker(self.api, self.kubernetes, self.es)
        self.network = Network(self.api, self.kubernetes, self.es, self.gate)
        self.indices = self.sets = 0
        """Counters that give each new index and node set a unique name."""
        self.removed_sets: dict[str, Any] = {}
        """The node sets that were removed from the spec, by name."""
        self._mounts: dict[str, str] = {}
        """The mounted elasticsearch.yml by pod UID."""
        sets = self.rng.choice((
            [node_set("all", self.rng.choice((1, 2, 3)))],
            [node_set("m", self.rng.choice((1, 3)), "master"), node_set("d", self.rng.choice((2, 3)), "data")],
        ))  # fmt: skip
        self.begin({"version": self.rng.choice(VERSIONS), "nodeSets": sets, "tls": {"mode": "Off"}})
        self.trace.log(
            "a cluster of version {} with {}",
            self.spec["version"],
            ", ".join(f"{s['count']} {s['name']}" for s in sets),
        )

    @property
    def definition(self) -> OperatorDefinition:
        return OperatorDefinition(OPERATOR, v1.KIND, (ApiError, OSError, RequestFailed))

    @property
    def formed(self) -> bool:
        found = self.api.get(CONFIG_MAP, f"{NAME}-es-config")
        return found is not None and bool(msgspec.json.decode(found.data)[UUID_KEY])

    def connected(self) -> AbstractContextManager[None]:
        return self.network.connected()

    async def reconcile(self, late: float = 0.0) -> bool:
        """Reconcile, and check the status if the caches were current and no fault interfered."""
        undisturbed = not (late or self.absent or self.gate.failing) and self.gate.killed_in is None
        actual = actual_state(self) if undisturbed else None
        now = self.api.now
        reported = await super().reconcile(late)
        if reported and actual is not None and self.api.now == now:
            check_status(self, actual)
        return reported

    def work(self) -> None:
        self.es.round()
        self.checker.tick()

    def may_lose(self, volume: str) -> bool:
        """Whether every shard keeps a copy and the masters keep the cluster state."""
        return self.kubernetes.volumes[volume].data is None or self.checker.intact(without=volume)

    # Clients.

    def write(self) -> None:
        """Write to a random subset of the indices."""
        for shard in self.es.shards:
            if self.rng.random() < 0.6:
                self.es.write(shard)

    def create_index(self, replicas: int) -> None:
        """Create an index with one shard, if clients can reach the cluster."""
        if self.es.master is not None and self.checker.has_served:
            self.indices += 1
            self.es.shards.append(Shard(f"index-{self.indices}", 0, replicas, min(self._versions())))

    def _versions(self) -> Iterator[Version]:
        return (n.version for n in self.es.members.values())

    # Nodes.

    def start(self, pod: FakePod) -> None:
        settings = parse_settings(self._mounted_settings(pod))
        version = parse_version(image_tag(pod.container["image"]))
        assert version is not None
        self.checker.starts(pod.name, version)
        outcome = self.es.start(pod.name, pod.uid, pod.volume.data, version, settings)
        if isinstance(outcome, str):
            self.trace.log("{} ends: {}", pod.name, outcome)
            raise ProcessExit(outcome)
        pod.volume.data = outcome
        node = self.es.running[pod.uid]
        node.ip = pod.ip
        if "node.attr.k8s_node" in settings:
            node.machine = pod.manifest["spec"]["nodeName"]

    def _forms(self, uuid: str) -> None:
        self.checker.forms(uuid)

    def stop(self, pod: FakePod) -> None:
        self.es.stop(pod.uid)

    def is_ready(self, pod: FakePod) -> bool:
        return pod.uid in self.es.running

    def _mounted_settings(self, pod: FakePod) -> str:
        """Return elasticsearch.yml. A pod keeps the file if its key is removed from the ConfigMap."""
        *_, source = (volume["configMap"] for volume in pod.manifest["spec"]["volumes"] if "configMap" in volume)
        text = data_of(self.api.server, CONFIG_MAP, source["name"]).get(source["items"][0]["key"])
        if text is not None:
            self._mounts[pod.uid] = text
        return self._mounts[pod.uid]


def node_set(name: str, count: int, *roles: str, **more: Any) -> dict[str, Any]:
    """Return an entry of spec.nodeSets."""
    return {"name": name, "count": count, "roles": list(roles or ("master", "data")), **more}


def size_of(spec: Mapping[str, Any]) -> str:
    """Return the volume size of a node set."""
    return str(spec.get("storage", {}).get("size", "10Gi"))
