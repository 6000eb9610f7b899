"""The Elasticsearch invariants, checked against the actual state at the moment of each write by the operator.

Faults never destroy the last copy of a shard or a majority of the masters' volumes (`may_lose`), so any permanent loss
is caused by the operator.
"""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.objects.closed_service import CLOSED_LABEL
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.quantity import to_bytes
from common.kube.resource import POD, PVC, SERVICE, STATEFUL_SET, Resource
from common.resources.decode import decode
from common.resources.kind import CustomResource
from es_operator.api import v1
from es_operator.api.versions import Version
from es_operator.workload.names import DRAINED_ANNOTATION
from tests.support.simulation import invariants
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.node import Disk, Node
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.objects import NAME, Objects
from tests.support.simulation.volumes import is_expanding, requested_bytes

WINDOW = {"schedule": "*/10 * * * *", "duration": "3m"}
WINDOW_PERIOD_SECONDS = 600
WINDOW_SECONDS = 180


class EsChecker(invariants.InvariantChecker):
    """Checks the Elasticsearch invariants with full knowledge of the world."""

    def __init__(self, api: Objects, kubernetes: Kubernetes, es: Elasticsearch) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._es = es
        self._away = ""
        """The data node that the operator restarted last, until it is back."""
        self._grown: dict[str, int] = {}
        """The largest size in bytes that a volume has reached, by StatefulSet."""
        self._pvc_events = 0
        """The number of PVC events processed so far."""

    # The actual state.

    @property
    def has_served(self) -> bool:
        """Whether the client Service has ever selected the nodes."""
        versions = (found for name, found, _ in self._api.events.get(SERVICE, []) if name == f"{NAME}-es" and found)
        return any(CLOSED_LABEL not in msgspec.json.decode(service.spec)["selector"] for service in versions)

    def kept(self, without: str = "") -> set[str]:
        """Return the IDs of the nodes whose volumes exist and will remain, not counting the volume `without` (UID)."""
        going = {without} | {
            c.metadata.uid for c in self._api.of(PVC).values() if c.metadata.deletion_timestamp is not None
        }
        volumes = self._kubernetes.volumes
        retained = [v for v in self._kubernetes.retained.values() if v is not volumes.get(without)]
        return {v.data.node_id for v in (*retained, *(volumes[uid] for uid in volumes.keys() - going)) if v.data}

    def intact(self, without: str = "") -> bool:
        """Whether an in-sync copy of every shard and a majority of the voters remain without this volume (UID)."""
        kept = self.kept(without)
        return len(self._es.votes & kept) * 2 > len(self._es.votes) and all(
            s.in_sync & kept for s in self._es.shards if s.in_sync
        )

    def disk(self, pod: str) -> Disk | None:
        """Return the data on a pod's volume."""
        pvc = self._api.get(PVC, f"data-{pod}")
        volume = None if pvc is None else self._kubernetes.volumes.get(pvc.metadata.uid)
        return None if volume is None else volume.data

    # Events in Elasticsearch.

    def forms(self, uuid: str) -> None:
        """Check that no cluster takes the place of one that clients could write to."""
        if self._es.uuid and self.has_served:
            raise InvariantViolation(f"a second cluster was formed in addition to {self._es.uuid}")

    def starts(self, name: str, version: Version) -> None:
        """Check that a starting node is compatible with the running nodes and can read the indices."""
        for other in self._es.running.values():
            older, newer = sorted((version, other.version))
            if older < oldest_compatible(newer):
                raise InvariantViolation(f"{name} is started on {version} while {other.name} runs {other.version}")
        old = [s.index for s in self._es.shards if s.created.major < version.major - 1]
        if old:
            raise InvariantViolation(f"{name} is started on {version}, which cannot open {old}")

    def tick(self) -> None:
        """Notice that volumes have expanded or that the restarted node is back."""
        events = self._api.events.get(PVC, [])
        for name, pvc, _ in events[self._pvc_events :]:
            if pvc is not None and not is_expanding(pvc):
                group = name.rpartition("-")[0]
                self._grown[group] = max(self._grown.get(group, 0), requested_bytes(pvc))
        self._pvc_events = len(events)
        if self._away and any(n.name == self._away and self._es.joined(n) for n in self._es.running.values()):
            self._away = ""

    # Writes by the operator.

    def deletes_pod(self, pod: Pod) -> None:
        """Check a restart. A node that is not in the cluster cannot affect availability."""
        pvc = self._api.get(PVC, f"data-{pod.metadata.name}")
        if pvc is not None and pvc.metadata.deletion_timestamp is not None:
            if pvc.metadata.annotations.get(DRAINED_ANNOTATION) != pvc.metadata.uid:
                raise InvariantViolation(f"{pod.metadata.name} is restarted while its PVC is being deleted")
            self._removes_node(pod.metadata.name)
            return
        node = self._es.running.get(pod.metadata.uid)
        if node is None or not self._es.joined(node):
            return
        if pod.ready and self._window_is_closed() and len({n.version for n in self._es.members.values()}) == 1:
            raise InvariantViolation(f"{node.name} is restarted outside the maintenance window")
        self._shuts_down(node, "restarted")
        others = self._apparent_members() - {node.id}
        masters = {i for i in others if self._es.members[i].master}
        if node.master and masters and len(self._es.votes & masters) * 2 <= len(self._es.votes):
            raise InvariantViolation(f"restarting {node.name} loses the master quorum")
        self._interrupts(node, {i for i in others if self._es.members[i].data})

    def _resource(self) -> CustomResource:
        return decode(v1.KIND, self._api.server.require(v1.RESOURCE, NAME))

    def _window_is_closed(self) -> bool:
        """Whether the operator has read a spec with a window, and that is closed."""
        resource = self._resource()
        read = resource.spec is not None and resource.status.get("observedGeneration") == resource.metadata.generation
        closed = self._api.now % WINDOW_PERIOD_SECONDS >= WINDOW_SECONDS
        return read and bool(resource.spec.maintenance_windows) and closed

    def _shuts_down(self, node: Node, how: str) -> None:
        """Check that a node has a record of the right type, and has handed over its jobs."""
        if not self._es.shutdown_module:
            return
        record = self._es.shutdowns.get(node.id)
        if record is None or (record.ours and record.removes != (how == "removed")):
            raise InvariantViolation(f"{node.name} is {how}, but its shutdown record is {record}")
        if (record.ours or how == "removed") and self._es.now() < record.since + node.handover:
            raise InvariantViolation(f"{node.name} is {how} before its jobs have moved")

    def _apparent_members(self) -> set[str]:
        """Return the nodes that appear to be in the cluster. The master and the kubelet notice an exit with a delay."""
        pods = self._api.of(POD)
        return {
            i for i, n in self._es.members.items()
            if not n.ended or ((p := pods.get(n.name)) is not None and p.ready and p.metadata.uid == n.uid)
        }  # fmt: skip

    def _interrupts(self, node: Node, others: set[str]) -> None:
        places = {i for i in others if self._es.members[i].name not in self._es.excluded}
        for shard in self._es.shards:
            # A shard without replicas, or without another node for them, is expected to be down with its node.
            if node.id in shard.started and shard.replicas and places and not shard.started & others:
                raise InvariantViolation(f"{node.name} is restarted, but has the last started copy of {shard.index}")
        spec = self._resource().spec
        if node.data and (spec is None or spec.max_unavailable == 1):
            if self._away not in ("", node.name) and self._api.get(STATEFUL_SET, self._away.rpartition("-")[0]):
                raise InvariantViolation(f"{node.name} is restarted before {self._away} is back")
            self._away = node.name

    def deletes_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Check that the cluster does not need a PVC's data, and that its pod is gone or can get no shard."""
        pod = pvc.metadata.name.removeprefix("data-")
        if self._api.get(POD, pod) is not None:
            if pod not in self._es.excluded:
                raise InvariantViolation(f"{pvc.metadata.name} is deleted while its pod can get shards")
            self._removes_node(pod)
        if not self.intact(without=pvc.metadata.uid):
            raise InvariantViolation(
                f"{pvc.metadata.name} is deleted, but has the last copy of a shard or a deciding vote"
            )

    def grows(self, name: str, size: str) -> None:
        """Check that only one PVC of a StatefulSet expands until an expansion has succeeded."""
        group = name.rpartition("-")[0]
        mine = self._api.get(PVC, name)
        if mine is None or requested_bytes(mine) == to_bytes(size):
            return  # the PVC is missing or already requests this size
        alike = [c for n, c in self._api.of(PVC).items() if n.rpartition("-")[0] == group and n != name]
        proven = self._grown.get(group, 0)
        trying = any(
            is_expanding(c) and requested_bytes(c) > proven for c in alike if c.metadata.deletion_timestamp is None
        )
        if trying and proven <= requested_bytes(mine):
            raise InvariantViolation(f"{name} is expanded before the first expansion has succeeded")

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Check that a StatefulSet is deleted together with its pods only if no cluster exists and none has data."""
        pods = self._kubernetes.pods_of(live.metadata.name) if resource == STATEFUL_SET else []
        if propagation != "Orphan" and any(self._es.uuid or self.disk(pod.metadata.name) for pod in pods):
            raise InvariantViolation(f"{live.metadata.name} is deleted together with its pods")

    def sets_replicas(self, stateful_set: str, replicas: int, hibernated_replicas: int | None) -> None:
        """Check the nodes that a StatefulSet removes."""
        live = self._api.get(STATEFUL_SET, stateful_set)
        before = 0 if live is None else live.resumed_replicas
        if hibernated_replicas is not None:
            replicas = hibernated_replicas
            self._hibernates(stateful_set)
        there = [int(p.metadata.name.rpartition("-")[2]) + 1 for p in self._kubernetes.pods_of(stateful_set)]
        for ordinal in range(replicas, max([before, *there])):
            self._removes_node(f"{stateful_set}-{ordinal}")

    def _hibernates(self, stateful_set: str) -> None:
        """Check that stopping the pods deletes no volume that the cluster needs."""
        for pod in self._kubernetes.pods_of(stateful_set):
            pvc = self._api.get(PVC, f"data-{pod.metadata.name}")
            running = pod.metadata.deletion_timestamp is None
            if running and pvc is not None and pvc.metadata.name in self._kubernetes.retained:
                raise InvariantViolation(f"{pod.metadata.name} is stopped while its PVC is being deleted")

    def _removes_node(self, pod: str) -> None:
        """Check the removal of a node, assuming that its volume is lost too."""
        disk = self.disk(pod)
        if disk is None:
            return
        for shard in self._es.shards:
            if disk.node_id in shard.started:
                raise InvariantViolation(f"{pod} is removed, but has a copy of {shard.index}")
            if shard.in_sync and not shard.in_sync & (self.kept() - {disk.node_id}):
                raise InvariantViolation(f"{pod} is removed, but its volume has the only copy of {shard.index}")
        if disk.node_id in self._es.votes:
            raise InvariantViolation(f"{pod} is removed, but is still in the voting configuration")
        node = self._es.members.get(disk.node_id)
        if node is not None and self._es.joined(node) and node.id in self._es.shutdowns:
            self._shuts_down(node, "removed")


def oldest_compatible(version: Version) -> tuple[int, int]:
    """Return the oldest minor version that can be in one cluster with this version."""
    if version.major == 9:
        return (8, 18) if version.minor == 0 else (8, 19)
    return (version.major - 1, {8: 17, 7: 8}[version.major])
