"""Simulated Kubernetes: nodes, the StatefulSet controller, the scheduler, volumes and the kubelet."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import msgspec

from common.kube.objects import (
    ContainerState,
    ContainerStates,
    ContainerStatus,
    ObjectMeta,
    PersistentVolumeClaim,
    Pod,
    PodCondition,
    PodContainer,
    PodSpec,
    PodStatus,
    PVCSpec,
    PVCStatus,
    Requests,
    StatefulSet,
)
from common.kube.resource import POD, PVC, STATEFUL_SET
from tests.support.simulation.api import NAMESPACE, Api
from tests.support.simulation.machines import CannotRun, Node, Running, Volume
from tests.support.simulation.trace import Trace
from tests.support.simulation.volumes import expand_volumes

BACKOFF = (10.0, 20.0, 40.0, 80.0, 160.0, 300.0)  # seconds between restarts of a crashing container
EVICTED_AFTER = 300.0  # seconds until the pods of an unreachable node are evicted
NAME = "db"
"""The name of the custom resource."""


Start = Callable[[Pod, Volume], str]
"""Starts a pod's process on its volume. Returns the termination message if it exits at once, or raises CannotRun."""


@dataclass(eq=False)
class Kubernetes:
    """One namespace with the StatefulSets of one cluster."""

    api: Api
    rng: random.Random
    trace: Trace
    start: Start
    stop: Callable[[str], None]
    """Stops the process of the pod with this UID."""
    ready: Callable[[str], bool]
    """Returns whether the process of the pod with this UID is running and responsive."""
    run_jobs: Callable[[], None]
    local_volumes: bool = False
    nodes: dict[str, Node] = field(default_factory=dict)
    volumes: dict[str, Volume] = field(default_factory=dict)
    retained: dict[str, Volume] = field(default_factory=dict)
    """Retained volumes by PVC name. Each binds to the next PVC of that name."""
    running: dict[str, Running] = field(default_factory=dict)
    images: set[str] = field(default_factory=set)
    """Images that cannot be pulled."""
    _revisions: dict[tuple[str, bytes], str] = field(default_factory=dict)
    _specs: dict[str, tuple[str, dict[str, Any], str]] = field(default_factory=dict)
    _pods: int = 0

    def tick(self) -> None:
        """Run every controller once. Some of them randomly lag."""
        controllers = [
            self._sync_sets, self._schedule, self._kubelet, self._volumes, self._evict, self.run_jobs,
        ]  # fmt: skip
        self.rng.shuffle(controllers)
        for controller in controllers:
            if self.rng.random() > 0.15:
                controller()

    def revision(self, stateful_set: str) -> str:
        """Return the revision of a StatefulSet's current template."""
        return self._read(self.api.get(STATEFUL_SET, stateful_set))[1]

    def pods_of(self, stateful_set: str) -> list[Pod]:
        """Return the existing pods of a StatefulSet."""
        return [p for name, p in self.api.of(POD).items() if set_of(name) == stateful_set]

    # The StatefulSet controller.

    def _sync_sets(self) -> None:
        for found in list(self.api.of(STATEFUL_SET).values()):
            self._sync_set(found)

    def _sync_set(self, found: StatefulSet) -> None:
        stateful_set = found.metadata.name
        spec, revision = self._read(found)
        status = msgspec.structs.replace(
            found.status,
            observed_generation=found.metadata.generation,
            update_revision=revision,
            replicas=len(self.pods_of(stateful_set)),
        )
        if status != found.status:
            self.api.put_status(STATEFUL_SET, msgspec.structs.replace(found, status=status))
        for ordinal in range(spec["replicas"]):
            name = f"{stateful_set}-{ordinal}"
            pod = self.api.get(POD, name)
            if (pod is None or not pod.spec.node_name) and self._claimed(name, spec) and pod is None:
                self._make_pod(name, spec, revision)
        for pod in self.pods_of(stateful_set):
            if number(pod.metadata.name) >= spec["replicas"]:
                self._scale_away(pod, spec)

    def _scale_away(self, pod: Pod, spec: dict[str, Any]) -> None:
        self.end(pod)
        pvc = self.api.get(PVC, f"data-{pod.metadata.name}")
        if pvc is not None and spec["persistentVolumeClaimRetentionPolicy"]["whenScaled"] == "Delete":
            self.delete_pvc(pvc)

    def _read(self, found: StatefulSet) -> tuple[dict[str, Any], str]:
        name = found.metadata.name
        version = found.metadata.resource_version
        known = self._specs.get(name)
        if known is None or known[0] != version:
            spec = msgspec.json.decode(bytes(found.spec))
            template = (name, msgspec.json.encode(spec["template"]))
            revision = self._revisions.setdefault(template, f"{name}-{len(self._revisions) + 1}")
            known = self._specs[name] = (version, spec, revision)
        return known[1], known[2]

    def _claimed(self, pod: str, spec: dict[str, Any]) -> bool:
        """Ensure that the pod's PVC exists. A terminating PVC must be gone first."""
        templates = spec.get("volumeClaimTemplates")
        if not templates:
            return True
        template = templates[0]
        name = f"{template['metadata']['name']}-{pod}"
        pvc = self.api.get(PVC, name)
        if pvc is not None:
            return pvc.metadata.deletion_timestamp is None
        size = template["spec"]["resources"]["requests"]["storage"]
        given = template["metadata"]
        created = PersistentVolumeClaim(
            metadata=self._metadata(name, self.api.uid(PVC), given["labels"], given.get("annotations")),
            spec=PVCSpec(template["spec"].get("storageClassName", "standard"), resources=Requests({"storage": size})),
            status=PVCStatus("Bound", {"storage": size}),
        )
        self.bind(created)
        return True

    def bind(self, pvc: PersistentVolumeClaim) -> None:
        """Create a PVC, bound to the retained volume of that name or else to an empty one."""
        self.volumes[pvc.metadata.uid] = self.retained.pop(pvc.metadata.name, None) or Volume()
        self.api.put(PVC, pvc)

    def _make_pod(self, name: str, spec: dict[str, Any], revision: str) -> None:
        uid = self.api.uid(POD)
        template = spec["template"]
        labels = {**template["metadata"]["labels"], "controller-revision-hash": revision}
        pvc = self.api.get(PVC, f"data-{name}")
        volume = uid if pvc is None or not spec.get("volumeClaimTemplates") else pvc.metadata.uid
        self.volumes.setdefault(volume, Volume())
        self.running[uid] = Running(volume, template=template)
        annotations = template["metadata"].get("annotations", {})
        pod = Pod(metadata=self._metadata(name, uid, labels, annotations), status=PodStatus(phase="Pending"))
        pod.spec = PodSpec(containers=tuple(_containers(template)))
        self.api.put(POD, pod)

    def _metadata(
        self, name: str, uid: str, labels: dict[str, str], annotations: dict[str, str] | None = None
    ) -> ObjectMeta:
        return ObjectMeta(
            name=name, namespace=NAMESPACE, uid=uid, labels=labels, annotations=annotations or {},
            creation_timestamp=self.api.stamp(),
        )  # fmt: skip

    # The scheduler.

    def _schedule(self) -> None:
        for pod in list(self.api.of(POD).values()):
            if pod.spec.node_name or pod.metadata.deletion_timestamp:
                continue
            run = self.running[pod.metadata.uid]
            volume = self.volumes.get(run.volume)
            pvc = self.api.get(PVC, f"data-{pod.metadata.name}")
            gone = pvc is None or pvc.metadata.deletion_timestamp or pvc.metadata.uid != run.volume
            if volume is None or (run.volume != pod.metadata.uid and gone):
                if pvc is not None and not pvc.metadata.deletion_timestamp:
                    run.volume = pvc.metadata.uid  # recreated before the pod was scheduled
                continue
            if self.api.now < volume.bound_at:
                self._report_waiting(
                    pod, "Unschedulable", "pod has unbound immediate PersistentVolumeClaims", scheduled=False
                )
                continue
            fits = [n for n in self.nodes.values() if n.ready and not n.cordoned and volume.node in ("", n.name)]
            if not fits:
                self._report_waiting(pod, "Unschedulable", "no node fits", scheduled=False)
                continue
            node = self.rng.choice(fits)
            if self.local_volumes:
                volume.node = node.name
            run.node = node.name
            run.due = self.api.now + self.rng.uniform(0.5, 8.0)
            spec = msgspec.structs.replace(pod.spec, node_name=node.name)
            self.api.put(POD, msgspec.structs.replace(pod, spec=spec, status=PodStatus(phase="Pending")))

    # The kubelet.

    def _kubelet(self) -> None:
        for pod in list(self.api.of(POD).values()):
            run = self.running[pod.metadata.uid]
            if not run.node or not self._node_up(pod):
                continue
            if pod.metadata.deletion_timestamp:
                if self.api.now >= run.due:
                    self.vanish(pod)
            elif run.started and self.ready(pod.metadata.uid) != pod.ready:
                self._report_readiness(pod)
            elif not run.started and self.api.now >= run.due:
                self._start(pod, run)

    def _start(self, pod: Pod, run: Running) -> None:
        try:
            if any(c.image in self.images for c in pod.spec.containers):
                raise CannotRun("ImagePullBackOff", "the image cannot be pulled")
            message = self.start(pod, self.volumes[run.volume])
        except CannotRun as why:
            self._retry(pod, run, why.reason, str(why))
            return
        if message:
            self._end(pod, run, message)
            return
        run.started = True
        run.tries = 0
        self._pods += 1
        ip = pod.status.pod_ip or f"10.0.{self._pods // 250}.{self._pods % 250}"
        status = PodStatus("Running", ip, (self._readiness(pod, ready=False),), _runs(pod, run))
        self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def crashed(self, pod: Pod, message: str) -> None:
        """Record that a pod's process crashed."""
        run = self.running[pod.metadata.uid]
        run.started = False
        run.tries = 0
        self._end(pod, run, message)

    def _end(self, pod: Pod, run: Running, message: str) -> None:
        run.ended = ContainerState("Error", message, 1)
        self._retry(pod, run, "CrashLoopBackOff", message)

    def _retry(self, pod: Pod, run: Running, reason: str, message: str) -> None:
        run.due = self.api.now + BACKOFF[min(run.tries, len(BACKOFF) - 1)]
        run.tries += 1
        self._report_waiting(pod, reason, message)

    def _report_waiting(self, pod: Pod, reason: str, message: str, *, scheduled: bool = True) -> None:
        if scheduled:
            run = self.running[pod.metadata.uid]
            container = ContainerStatus(
                pod.spec.containers[0].name,
                restart_count=run.tries
                if run.ended is not None
                else 0,  # a container that never started has no restarts
                state=ContainerStates(waiting=ContainerState(reason, message)),
                last_state=ContainerStates(terminated=run.ended),
            )
            phase = "Running" if pod.status.pod_ip else "Pending"
            condition = self._readiness(pod, ready=False)
            status = PodStatus(phase, pod.status.pod_ip, (condition,), (container,))
        else:
            status = PodStatus("Pending", "", (PodCondition("PodScheduled", "False", reason, message),))
        if status != pod.status:
            self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def _report_readiness(self, pod: Pod) -> None:
        condition = self._readiness(pod, ready=not pod.ready)
        status = PodStatus("Running", pod.status.pod_ip, (condition,), pod.status.container_statuses)
        self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def _readiness(self, pod: Pod, *, ready: bool) -> PodCondition:
        known = next((c for c in pod.status.conditions if c.type == "Ready"), None)
        if known is not None and known.status == str(ready):
            return known
        return PodCondition("Ready", str(ready), last_transition_time=self.api.stamp())

    # Volumes and pod termination.

    def _volumes(self) -> None:
        """Remove terminating PVCs and their volumes once no scheduled pod uses them, and expand the others."""
        expand_volumes(self.api, self.rng)
        for name, pvc in list(self.api.of(PVC).items()):
            uid = pvc.metadata.uid
            used = any(
                self.running[p.metadata.uid].volume == uid and p.spec.node_name for p in self.api.of(POD).values()
            )
            if pvc.metadata.deletion_timestamp and not used:
                self.api.remove(PVC, name)
                self.volumes.pop(uid, None)

    def end(self, pod: Pod) -> None:
        """Delete a pod. Its process stops at once, and the object is removed a little later."""
        if pod.metadata.deletion_timestamp is not None:
            return
        run = self.running[pod.metadata.uid]
        if not run.node:
            self.vanish(pod)
            return
        if self._node_up(pod):
            self.stop(pod.metadata.uid)
        run.started = False
        run.due = self.api.now + self.rng.uniform(0.1, 3.0)
        metadata = msgspec.structs.replace(pod.metadata, deletion_timestamp=self.api.stamp())
        self.api.put(POD, msgspec.structs.replace(pod, metadata=metadata))

    def vanish(self, pod: Pod) -> None:
        """Remove a pod together with its emptyDir."""
        self.stop(pod.metadata.uid)
        del self.running[pod.metadata.uid]
        self.volumes.pop(pod.metadata.uid, None)
        self.api.remove(POD, pod.metadata.name)

    def delete_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Delete a PVC, which remains until no pod uses it."""
        if pvc.metadata.deletion_timestamp is None:
            metadata = msgspec.structs.replace(pvc.metadata, deletion_timestamp=self.api.stamp())
            self.api.put(PVC, msgspec.structs.replace(pvc, metadata=metadata))

    # Nodes.

    def _node_up(self, pod: Pod) -> bool:
        node = self.nodes.get(pod.spec.node_name)
        return node is not None and node.ready

    def _evict(self) -> None:
        for pod in list(self.api.of(POD).values()):
            if not pod.spec.node_name:
                continue
            node = self.nodes.get(pod.spec.node_name)
            if node is None:
                self.vanish(pod)
            elif not node.ready and self.api.now - node.down_since > EVICTED_AFTER:
                self.end(pod)

    def node_down(self, node: Node) -> None:
        """Stop a node. Its processes stop without any status update."""
        node.ready = False
        node.down_since = self.api.now
        for pod in self.api.of(POD).values():
            if pod.spec.node_name == node.name:
                self.stop(pod.metadata.uid)
                self.running[pod.metadata.uid].started = False

    def node_up(self, node: Node) -> None:
        """Bring a node back and restart its pods."""
        node.ready = True

    def node_gone(self, node: Node) -> None:
        """Remove a node permanently, which loses its local volumes."""
        self.node_down(node)
        del self.nodes[node.name]
        here = {p.metadata.uid for p in self.api.of(POD).values() if p.spec.node_name == node.name}
        for uid, volume in self.volumes.items():
            if volume.node == node.name or uid in here:
                volume.data = None
        self.retained = {name: volume for name, volume in self.retained.items() if volume.node != node.name}


def number(pod: str) -> int:
    """Return the ordinal of a pod."""
    return int(pod.rpartition("-")[2])


def set_of(pod: str) -> str:
    """Return the name of a pod's StatefulSet."""
    return pod.rpartition("-")[0]


def _runs(pod: Pod, run: Running) -> tuple[ContainerStatus]:
    running = ContainerStates(running=ContainerState())
    before = ContainerStates(terminated=run.ended)
    return (ContainerStatus(pod.spec.containers[0].name, restart_count=run.tries, state=running, last_state=before),)


def _containers(template: dict[str, Any]) -> Iterator[PodContainer]:
    return (PodContainer(c["name"], c["image"]) for c in template["spec"]["containers"])
