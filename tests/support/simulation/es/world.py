"""The simulated world of an Elasticsearch cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from typing import Any

import msgspec

from common.kube.errors import ApiError
from common.kube.objects import Pod
from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, POD, PVC, SECRET, SERVICE, STATEFUL_SET
from es_operator.api import v1
from es_operator.api.versions import Version, image_tag, parse_version
from es_operator.client.cluster import RequestFailed
from es_operator.observation.state import UUID_KEY
from es_operator.operator import OPERATOR
from tests.support.simulation.cluster import NAME, Kubernetes
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.invariants import EsChecker
from tests.support.simulation.es.node import parse_settings
from tests.support.simulation.es.shards import Shard
from tests.support.simulation.es.status import actual_state, check_status
from tests.support.simulation.es.transport import Network
from tests.support.simulation.machines import CannotRun, Volume
from tests.support.simulation.operator import OperatorDefinition
from tests.support.simulation.world import World

WATCHED = (POD, STATEFUL_SET, PVC, CONFIG_MAP, SECRET, SERVICE, DISRUPTION_BUDGET, v1.KIND.resource)
VERSIONS = ("7.17.29", "8.18.8", "8.19.0", "8.19.4", "8.19.4", "8.19.9", "9.2.4")


class EsWorld(World[EsChecker]):
    """One Elasticsearch cluster and its environment, derived from a seed."""

    invalid_edits = ({"version": "latest"}, {"config": {"cluster.name": "other"}}, {"nodeSets": []})

    def __init__(self, seed: int, tracing: bool = False) -> None:
        super().__init__(seed, tracing)
        self.es = Elasticsearch(self.rng, self.trace, lambda: self.api.now, lambda uuid: self.checker.forms(uuid))
        self.es.shutdown_module = seed % 2 == 1
        self.kubernetes = Kubernetes(
            self.api, self.rng, self.trace, self._start, self.es.stop, lambda uid: uid in self.es.running,
            lambda: None, local_volumes=self.rng.random() < 0.2,
        )  # fmt: skip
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
        return OperatorDefinition(OPERATOR, v1.KIND, WATCHED, (ApiError, OSError, RequestFailed))

    @property
    def formed(self) -> bool:
        found = self.api.get(CONFIG_MAP, f"{NAME}-es-config")
        return found is not None and bool(msgspec.json.decode(found.data)[UUID_KEY])

    def connected(self) -> AbstractContextManager[None]:
        return self.network.connected()

    async def reconcile(self, late: float = 0.0) -> None:
        """Reconcile, and check the status if the caches were current and no fault interfered."""
        undisturbed = not (late or self.absent or self.gate.failing) and self.gate.killed_in is None
        actual = actual_state(self) if undisturbed else None
        now = self.api.now
        if (
            not self.absent
            and self.api.get(v1.KIND.resource, NAME).status
            and not list(self.operator.world.store(CONFIG_MAP))
        ):
            self.operator.catch_up(CONFIG_MAP)  # the real loop does a live read before it recreates an object
        await super().reconcile(late)
        if actual is not None and self.api.now == now:
            check_status(self, actual)

    def work(self) -> None:
        self.es.round()
        self.checker.tick()
        for node in self.es.running.values():
            if not node.ip:
                pod = self.api.get(POD, node.name)
                node.ip = pod.status.pod_ip if pod is not None and pod.metadata.uid == node.uid else ""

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

    def _start(self, pod: Pod, volume: Volume) -> str:
        uid = pod.metadata.uid
        text = self._mounts[uid] = self._mounted(self.kubernetes.running[uid].template, self._mounts.get(uid, ""))
        version = parse_version(image_tag(pod.spec.containers[0].image))
        assert version is not None
        self.checker.starts(pod.metadata.name, version)
        outcome = self.es.start(pod.metadata.name, uid, volume.data, version, parse_settings(text))
        if isinstance(outcome, str):
            self.trace.log("{} ends: {}", pod.metadata.name, outcome)
            return outcome
        volume.data = outcome
        if "node.attr.k8s_node" in parse_settings(text):
            self.es.running[uid].machine = pod.spec.node_name
        return ""

    def _mounted(self, template: Mapping[str, Any], before: str) -> str:
        """Return elasticsearch.yml. A missing key raises CannotRun, unless the pod has already mounted its volumes."""
        text = ""
        for volume in template["spec"]["volumes"]:
            for kind, field, resource in (("configMap", "name", CONFIG_MAP), ("secret", "secretName", SECRET)):
                if kind not in volume:
                    continue
                found = self.api.get(resource, volume[kind][field])
                data = {} if found is None else msgspec.json.decode(found.data)
                keys = [item["key"] for item in volume[kind]["items"]]
                if missing := [key for key in keys if key not in data]:
                    if before:
                        return before
                    raise CannotRun("ContainerCreating", f"MountVolume.SetUp failed: {missing[0]} is not there")
                text = data[keys[0]] if kind == "configMap" else text
        return text


def node_set(name: str, count: int, *roles: str, **more: Any) -> dict[str, Any]:
    """Return an entry of spec.nodeSets."""
    return {"name": name, "count": count, "roles": list(roles or ("master", "data")), **more}


def size_of(spec: Mapping[str, Any]) -> str:
    """Return the volume size of a node set."""
    return str(spec.get("storage", {}).get("size", "10Gi"))
