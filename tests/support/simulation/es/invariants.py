"""What must never happen to an Elasticsearch cluster, judged by the truth at the moment of the operator's write.

Faults never destroy the last copy of a shard, nor a majority of the masters' volumes (`may_lose`). So whatever is lost
for good was lost by the operator, and nothing has to be excused.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.quantity import to_bytes
from common.kube.resource import POD, PVC, STATEFUL_SET, Resource
from es_operator.api.versions import Version
from tests.support.simulation import invariants
from tests.support.simulation.api import Api
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.node import Disk, Node
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.volumes import is_expanding, requested_bytes


class Judge(invariants.InvariantChecker):
    """Knows all of the world, and raises Broken."""

    def __init__(self, api: Api, kubernetes: Kubernetes, es: Elasticsearch) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._es = es
        self._away = ""
        """The data node that the operator restarted last, until it is back."""
        self._grown: dict[str, int] = {}
        """Up to which size (bytes) volumes of a StatefulSet were seen to grow."""
        self._heard = 0
        """Events of claims."""

    # The truth.

    def kept(self, without: str = "") -> set[str]:
        """IDs of all nodes whose volumes are there and will stay; without one volume (UID)."""
        going = {without} | {
            c.metadata.uid for c in self._api.of(PVC).values() if c.metadata.deletion_timestamp is not None
        }
        volumes = self._kubernetes.volumes
        retained = [v for v in self._kubernetes.retained.values() if v is not volumes.get(without)]
        return {v.data.node_id for v in (*retained, *(volumes[uid] for uid in volumes.keys() - going)) if v.data}

    def intact(self, without: str = "") -> bool:
        """Every shard has a whole copy, and a majority of those who vote their state; without one volume."""
        kept = self.kept(without)
        return len(self._es.votes & kept) * 2 > len(self._es.votes) and all(
            s.in_sync & kept for s in self._es.shards if s.in_sync
        )

    def disk(self, pod: str) -> Disk | None:
        """What a pod's volume holds."""
        claim = self._api.get(PVC, f"data-{pod}")
        volume = None if claim is None else self._kubernetes.volumes.get(claim.metadata.uid)
        return None if volume is None else volume.data

    # What Elasticsearch does.

    def forms(self, uuid: str) -> None:
        """Nodes form a cluster, which happens once."""
        if self._es.uuid:
            raise InvariantViolation(f"a second cluster was formed beside {self._es.uuid}")

    def starts(self, name: str, version: Version) -> None:
        """A node is started on a version: it must be able to talk to the others, and to read their indices."""
        for other in self._es.running.values():
            older, newer = sorted((version, other.version))
            if older < oldest_beside(newer):
                raise InvariantViolation(f"{name} is started on {version} beside {other.version} of {other.name}")
        old = [s.index for s in self._es.shards if s.created.major < version.major - 1]
        if old:
            raise InvariantViolation(f"{name} is started on {version}, which does not open {old}")

    def sees(self) -> None:
        """Time passes: the node that was restarted may be back, and volumes may have grown."""
        told = self._api.events.get(PVC, [])
        for name, claim, _ in told[self._heard :]:
            if claim is not None and not is_expanding(claim):
                group = name.rpartition("-")[0]
                self._grown[group] = max(self._grown.get(group, 0), requested_bytes(claim))
        self._heard = len(told)
        if self._away and any(n.name == self._away and self._es.joined(n) for n in self._es.running.values()):
            self._away = ""

    # What the operator asks for.

    def deletes_pod(self, pod: Pod) -> None:
        """A node is restarted. One that is not in the cluster serves nobody."""
        claim = self._api.get(PVC, f"data-{pod.metadata.name}")
        if claim is not None and claim.metadata.deletion_timestamp is not None:
            raise InvariantViolation(f"{pod.metadata.name} is restarted while its PVC is being deleted")
        node = self._es.running.get(pod.metadata.uid)
        if node is None or not self._es.joined(node):
            return
        others = self._thought_there() - {node.id}
        masters = {i for i in others if self._es.members[i].master}
        if node.master and masters and len(self._es.votes & masters) * 2 <= len(self._es.votes):
            raise InvariantViolation(f"the restart of {node.name} costs the masters' majority")
        self._interrupts(node, {i for i in others if self._es.members[i].data})

    def _thought_there(self) -> set[str]:
        """Nodes in the cluster. For a moment nobody knows of one that has ended: neither the master nor the kubelet."""
        pods = self._api.of(POD)
        return {
            i for i, n in self._es.members.items()
            if not n.ended or ((p := pods.get(n.name)) is not None and p.ready and p.metadata.uid == n.uid)
        }  # fmt: skip

    def _interrupts(self, node: Node, others: set[str]) -> None:
        places = {i for i in others if self._es.members[i].name not in self._es.excluded}
        for shard in self._es.shards:
            # without replicas, or without another node for them, a shard is away while its node is: its owner's choice
            if node.id in shard.started and shard.replicas and places and not shard.started & others:
                raise InvariantViolation(f"{node.name} is restarted, and has the last started copy of {shard.index}")
        if node.data:
            if self._away not in ("", node.name) and self._api.get(STATEFUL_SET, self._away.rpartition("-")[0]):
                raise InvariantViolation(f"{node.name} is restarted while {self._away} is not back")
            self._away = node.name

    def deletes_claim(self, claim: PersistentVolumeClaim) -> None:
        """Only that of a node which is gone, and which nothing depends on."""
        pod = claim.metadata.name.removeprefix("data-")
        if self._api.get(POD, pod) is not None:
            raise InvariantViolation(f"{claim.metadata.name} is deleted while its pod exists")
        if not self.intact(without=claim.metadata.uid):
            raise InvariantViolation(
                f"{claim.metadata.name} is deleted, and has the last copy of a shard or a deciding vote"
            )

    def grows(self, name: str, size: str) -> None:
        """A claim asks for a larger volume: only when one of its StatefulSet has shown that it can, or as the first."""
        group = name.rpartition("-")[0]
        mine = self._api.get(PVC, name)
        if mine is None or requested_bytes(mine) == to_bytes(size):
            return  # it is not there, or has asked already
        alike = [c for n, c in self._api.of(PVC).items() if n.rpartition("-")[0] == group and n != name]
        proven = self._grown.get(group, 0)
        trying = any(
            is_expanding(c) and requested_bytes(c) > proven for c in alike if c.metadata.deletion_timestamp is None
        )
        if trying and proven <= requested_bytes(mine):
            raise InvariantViolation(f"{name} is to grow while another has yet to show that it can")

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Another object is deleted by the operator."""
        if resource == STATEFUL_SET and propagation != "Orphan" and self._kubernetes.pods_of(live.metadata.name):
            raise InvariantViolation(f"{live.metadata.name} is deleted together with its pods")

    def applies(self, manifest: Mapping[str, Any]) -> None:
        """An object is applied by the operator: a StatefulSet may get fewer pods by that."""
        if manifest["kind"] != "StatefulSet":
            return
        name, replicas = manifest["metadata"]["name"], manifest["spec"]["replicas"]
        live = self._api.get(STATEFUL_SET, name)
        before = 0 if live is None else msgspec.json.decode(live.spec)["replicas"]
        there = [int(p.metadata.name.rpartition("-")[2]) + 1 for p in self._kubernetes.pods_of(name)]
        for ordinal in range(replicas, max([before, *there])):
            self._takes_away(f"{name}-{ordinal}")

    def _takes_away(self, pod: str) -> None:
        """Its volume goes with it."""
        disk = self.disk(pod)
        if disk is None:
            return
        for shard in self._es.shards:
            if disk.node_id in shard.started:
                raise InvariantViolation(f"{pod} is taken away, and has a copy of {shard.index}")
            if shard.in_sync and not shard.in_sync & (self.kept() - {disk.node_id}):
                raise InvariantViolation(f"{pod} is taken away, and its volume has the only copy of {shard.index}")
        if disk.node_id in self._es.votes:
            raise InvariantViolation(f"{pod} is taken away, and still votes")


def oldest_beside(version: Version) -> tuple[int, int]:
    """The least minor version whose nodes can be in one cluster with nodes of this one."""
    if version.major == 9:
        return (8, 18) if version.minor == 0 else (8, 19)
    return (version.major - 1, {8: 17, 7: 8}[version.major])
