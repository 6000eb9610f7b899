"""Drives the in-memory Kubernetes one tick at a time, with controllers that lag and a random scheduler."""

from __future__ import annotations

import random
from dataclasses import dataclass

from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import NODE, POD, PVC, STATEFUL_SET
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.cluster import Cluster
from common.testing.kubernetes.documents import at, name_of
from common.testing.kubernetes.jobs import sync_jobs
from common.testing.kubernetes.pods import Processes
from common.testing.kubernetes.volumes import Volume, claims_of
from common.testing.kubernetes.workloads import sync_workloads
from tests.support.simulation.objects import Objects, set_of

LAG_PROBABILITY = 0.15


@dataclass(slots=True)
class Node:
    """The network of a Kubernetes node."""

    name: str
    isolated: bool = False
    """Whether its pods are partitioned from the pods of other nodes."""
    unreachable: bool = False
    """Whether its pods are unreachable for the operator."""


class Kubernetes:
    """What faults do to the cluster, and what the invariants need to know of it."""

    def __init__(self, api: Objects, rng: random.Random, processes: Processes) -> None:
        self._api = api
        self._server = api.server
        self._rng = rng
        self._cluster = Cluster(api.server)
        self._kubelet = self._cluster.kubelet
        self._kubelet.processes = processes
        self._kubelet.choose_node = rng.choice
        self._kubelet.keeps_mounts = True
        self.local_volumes = rng.random() < 0.2
        self.nodes = {name: Node(name) for name in map(name_of, self._server.all(NODE))}
        self.pods = self._kubelet.pods
        """The scheduled pods by name."""
        self.images = self._kubelet.broken_images
        self.retained = self._cluster.volumes.reserved
        """Retained volumes by PVC name. Each binds to the next PVC of that name."""
        self._volumes: dict[str, Volume] | None = None
        self._synced_version = 0
        self._server.listeners.append(self._on_change)

    def tick(self) -> None:
        """Run the controllers once, in random order. Some of them lag."""
        controllers = [self._sync_workloads, self._kubelet.sync, self._cluster.volumes.sync, self._sync_others]
        self._rng.shuffle(controllers)
        with self._server.acting_as("kubernetes"):
            for controller in controllers:
                if self._rng.random() > LAG_PROBABILITY:
                    controller()

    def _sync_workloads(self) -> None:
        """These controllers take the most CPU time, and have no timers."""
        if self._synced_version != self._server.version:
            self._synced_version = self._server.version
            sync_workloads(self._server)

    def _sync_others(self) -> None:
        self._server.collect_garbage()
        self._cluster.nodes.sync()
        sync_jobs(self._server)

    def _on_change(self, change: Change) -> None:
        if change.resource in (POD, PVC):
            self._volumes = None
        pod = self.pods.get(name_of(change.object)) if change.resource == POD else None
        if pod is None or change.new is None:
            return
        if change.begins_deletion:
            self._kubelet.sync_pod(change.new)  # the process stops at once, so the next write is judged without it
        elif self.local_volumes and claims_of(change.new):
            pod.volume.node = change.new["spec"]["nodeName"]

    # Pods.

    def revision(self, stateful_set: str) -> str:
        """Return the revision of a StatefulSet's template, or an empty string until the controller has seen it."""
        found = self._api.get(STATEFUL_SET, stateful_set)
        return found.status.update_revision if found.status.observed_generation == found.metadata.generation else ""

    def pods_of(self, stateful_set: str) -> list[Pod]:
        """Return the existing pods of a StatefulSet."""
        return [pod for name, pod in self._api.of(POD).items() if set_of(name) == stateful_set]

    def end(self, pod: Pod) -> None:
        """Delete a pod. Its process stops at once, and the object is removed a little later."""
        self._server.delete(POD, pod.metadata.name)

    def vanish(self, pod: Pod) -> None:
        """Delete a pod without a grace period."""
        self._kubelet.force_delete(pod.metadata.name)

    def crashed(self, pod: Pod, message: str) -> None:
        """Record that a pod's process crashed."""
        self._kubelet.crash(pod.metadata.name, message)

    # Volumes.

    @property
    def volumes(self) -> dict[str, Volume]:
        """The volumes by the UID of their PVC, or of their pod for an emptyDir."""
        if self._volumes is None:
            pvcs = self._api.of(PVC).items()
            self._volumes = {pvc.metadata.uid: self._claimed(name) for name, pvc in pvcs}
            for name, pod in self._api.of(POD).items():
                if self.volume_id(pod) == pod.metadata.uid:
                    self._volumes[pod.metadata.uid] = self.pods[name].volume if name in self.pods else Volume()
        return self._volumes

    def _claimed(self, claim: str) -> Volume:
        return self._cluster.volumes.of(claim) or self.retained.get(claim) or Volume()

    def volume_id(self, pod: Pod) -> str:
        """Return the key of a pod's data in `volumes`, or an empty string if its PVC is missing."""
        manifest = self._server.get(POD, pod.metadata.name)
        if manifest is not None and not claims_of(manifest):
            return pod.metadata.uid
        pvc = self._api.get(PVC, f"data-{pod.metadata.name}")
        return "" if pvc is None else pvc.metadata.uid

    def delete_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Delete a PVC, which remains until no pod uses it."""
        self._server.delete(PVC, pvc.metadata.name)

    def destroy_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Delete a PVC and its volume at once."""
        self._cluster.volumes.destroy(pvc.metadata.name)

    # Nodes.

    def node_of(self, pod: str) -> Node | None:
        """Return the node of a scheduled pod."""
        found = self.pods.get(pod)
        return None if found is None else self.nodes.get(found.manifest["spec"]["nodeName"])

    @property
    def stopped_nodes(self) -> list[Node]:
        """The nodes that are powered off."""
        return [self.nodes[name] for name in self._cluster.nodes.off]

    def is_cordoned(self, node: Node) -> bool:
        """Whether a node takes no new pods."""
        return bool(at(self._server.require(NODE, node.name), "spec", "unschedulable"))

    def cordon(self, node: Node, cordoned: bool) -> None:
        """Cordon or uncordon a node."""
        self._server.patch(NODE, node.name, {"spec": {"unschedulable": cordoned or None}})

    def node_down(self, node: Node) -> None:
        """Stop a node. Its processes stop without any status update."""
        self._cluster.nodes.power_off(node.name)

    def node_up(self, node: Node) -> None:
        """Bring a node back and restart its pods."""
        self._cluster.nodes.power_on(node.name)

    def replace_node(self, node: Node) -> None:
        """Replace a node with a new one, which loses its local volumes."""
        for volume in self.volumes.values():
            if volume.node == node.name:
                volume.data = None
        self._cluster.nodes.delete(node.name)
        del self.nodes[node.name]
        successor = f"node-{self._server.version}"
        self._cluster.nodes.add(successor)
        self.nodes[successor] = Node(successor)
