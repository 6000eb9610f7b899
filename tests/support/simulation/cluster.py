"""Kubernetes: nodes, the StatefulSets' controller, the scheduler, volumes, and the kubelet that starts processes."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import msgspec

from common.kube.objects import (
    Claim,
    ClaimSpec,
    ClaimStatus,
    ContainerState,
    ContainerStates,
    ContainerStatus,
    Meta,
    Pod,
    PodCondition,
    PodContainer,
    PodSpec,
    PodStatus,
    Requests,
    StatefulSet,
)  # fmt: skip
from common.kube.resource import CLAIM, POD, STATEFUL_SET
from tests.support.simulation.api import NAMESPACE, Api
from tests.support.simulation.machines import CannotRun, Node, Running, Volume
from tests.support.simulation.trace import Story
from tests.support.simulation.volumes import tend

BACKOFF = (10.0, 20.0, 40.0, 80.0, 160.0, 300.0)  # seconds between the kubelet's tries of a container that ends
EVICTED_AFTER = 300.0  # seconds until pods of a node that is gone are told to end
NAME = "db"
"""The name of the cluster's resource."""


Start = Callable[[Pod, Volume], str]
"""Start a process in a pod, from its volume. Returns its last words where it ended at once. Raises CannotRun."""


@dataclass(eq=False)
class Kubernetes:
    """One namespace with the StatefulSets of one cluster."""

    api: Api
    rng: random.Random
    story: Story
    start: Start
    stop: Callable[[str], None]
    """End the process in a pod (UID)."""
    ready: Callable[[str], bool]
    """Whether the process in a pod (UID) runs and answers."""
    run_jobs: Callable[[], None]
    local_volumes: bool = False
    nodes: dict[str, Node] = field(default_factory=dict)
    volumes: dict[str, Volume] = field(default_factory=dict)
    retained: dict[str, Volume] = field(default_factory=dict)
    """Volumes that outlive their claim and bind to the next one, by the claim's name."""
    running: dict[str, Running] = field(default_factory=dict)
    images: set[str] = field(default_factory=set)
    """Images that cannot be pulled."""
    _revisions: dict[tuple[str, bytes], str] = field(default_factory=dict)
    _specs: dict[str, tuple[str, dict[str, Any], str]] = field(default_factory=dict)
    _pods: int = 0

    def tick(self) -> None:
        """Every controller does what it finds to do; some are late."""
        controllers = [
            self._sync_sets, self._schedule, self._kubelet, self._volumes, self._evict, self.run_jobs,
        ]  # fmt: skip
        self.rng.shuffle(controllers)
        for controller in controllers:
            if self.rng.random() > 0.15:
                controller()

    def revision(self, stateful_set: str) -> str:
        """Of its present template."""
        return self._read(self.api.get(STATEFUL_SET, stateful_set))[1]

    def pods_of(self, stateful_set: str) -> list[Pod]:
        """All that are there of a StatefulSet."""
        return [p for name, p in self.api.of(POD).items() if set_of(name) == stateful_set]

    # The StatefulSets' controller.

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
        claim = self.api.get(CLAIM, f"data-{pod.metadata.name}")
        if claim is not None and spec["persistentVolumeClaimRetentionPolicy"]["whenScaled"] == "Delete":
            self.end_claim(claim)

    def _read(self, found: StatefulSet) -> tuple[dict[str, Any], str]:
        name, version = found.metadata.name, found.metadata.resource_version
        known = self._specs.get(name)
        if known is None or known[0] != version:
            spec = msgspec.json.decode(bytes(found.spec))
            template = (name, msgspec.json.encode(spec["template"]))
            revision = self._revisions.setdefault(template, f"{name}-{len(self._revisions) + 1}")
            known = self._specs[name] = (version, spec, revision)
        return known[1], known[2]

    def _claimed(self, pod: str, spec: dict[str, Any]) -> bool:
        """The pod's claim is there; one that is being deleted has to be gone first."""
        templates = spec.get("volumeClaimTemplates")
        if not templates:
            return True
        template = templates[0]
        name = f"{template['metadata']['name']}-{pod}"
        claim = self.api.get(CLAIM, name)
        if claim is not None:
            return claim.metadata.deletion_timestamp is None
        size, given = template["spec"]["resources"]["requests"]["storage"], template["metadata"]
        made = Claim(
            metadata=self._metadata(name, self.api.uid(CLAIM), given["labels"], given.get("annotations")),
            spec=ClaimSpec(resources=Requests({"storage": size})),
            status=ClaimStatus("Bound", {"storage": size}),
        )
        self.bind(made)
        return True

    def bind(self, claim: Claim) -> None:
        """Create a claim, over the retained volume of its name or else an empty one."""
        self.volumes[claim.metadata.uid] = self.retained.pop(claim.metadata.name, None) or Volume()
        self.api.put(CLAIM, claim)

    def _make_pod(self, name: str, spec: dict[str, Any], revision: str) -> None:
        uid = self.api.uid(POD)
        template = spec["template"]
        labels = {**template["metadata"]["labels"], "controller-revision-hash": revision}
        claim = self.api.get(CLAIM, f"data-{name}")
        volume = uid if claim is None or not spec.get("volumeClaimTemplates") else claim.metadata.uid
        self.volumes.setdefault(volume, Volume())
        self.running[uid] = Running(volume, template=template)
        notes = template["metadata"].get("annotations", {})
        pod = Pod(metadata=self._metadata(name, uid, labels, notes), status=PodStatus(phase="Pending"))
        pod.spec = PodSpec(containers=tuple(_containers(template)))
        self.api.put(POD, pod)

    def _metadata(self, name: str, uid: str, labels: dict[str, str], notes: dict[str, str] | None = None) -> Meta:
        return Meta(
            name=name, namespace=NAMESPACE, uid=uid, labels=labels, annotations=notes or {},
            creation_timestamp=self.api.stamp(),
        )  # fmt: skip

    # The scheduler.

    def _schedule(self) -> None:
        for pod in list(self.api.of(POD).values()):
            if pod.spec.node_name or pod.metadata.deletion_timestamp:
                continue
            run = self.running[pod.metadata.uid]
            volume = self.volumes.get(run.volume)
            claim = self.api.get(CLAIM, f"data-{pod.metadata.name}")
            gone = claim is None or claim.metadata.deletion_timestamp or claim.metadata.uid != run.volume
            if volume is None or (run.volume != pod.metadata.uid and gone):
                if claim is not None and not claim.metadata.deletion_timestamp:
                    run.volume = claim.metadata.uid  # made anew before the pod found a node
                continue
            if self.api.now < volume.bound_at:
                self._complain(
                    pod, "Unschedulable", "pod has unbound immediate PersistentVolumeClaims", scheduled=False
                )
                continue
            fits = [n for n in self.nodes.values() if n.ready and not n.cordoned and volume.node in ("", n.name)]
            if not fits:
                self._complain(pod, "Unschedulable", "no node fits", scheduled=False)
                continue
            node = self.rng.choice(fits)
            if self.local_volumes:
                volume.node = node.name
            run.node, run.due = node.name, self.api.now + self.rng.uniform(0.5, 8.0)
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
                self._tell_ready(pod)
            elif not run.started and self.api.now >= run.due:
                self._start(pod, run)

    def _start(self, pod: Pod, run: Running) -> None:
        try:
            if any(c.image in self.images for c in pod.spec.containers):
                raise CannotRun("ImagePullBackOff", "the image cannot be pulled")
            words = self.start(pod, self.volumes[run.volume])
        except CannotRun as why:
            self._retry(pod, run, why.reason, str(why))
            return
        if words:
            self._end(pod, run, words)
            return
        run.started, run.tries = True, 0
        self._pods += 1
        ip = pod.status.pod_ip or f"10.0.{self._pods // 250}.{self._pods % 250}"
        status = PodStatus("Running", ip, (self._readiness(pod, ready=False),), _runs(pod, run))
        self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def crashed(self, pod: Pod, words: str) -> None:
        """The process in a pod ended by itself."""
        run = self.running[pod.metadata.uid]
        run.started, run.tries = False, 0
        self._end(pod, run, words)

    def _end(self, pod: Pod, run: Running, words: str) -> None:
        run.ended = ContainerState("Error", words, 1)
        self._retry(pod, run, "CrashLoopBackOff", words)

    def _retry(self, pod: Pod, run: Running, reason: str, words: str) -> None:
        run.due = self.api.now + BACKOFF[min(run.tries, len(BACKOFF) - 1)]
        run.tries += 1
        self._complain(pod, reason, words)

    def _complain(self, pod: Pod, reason: str, words: str, *, scheduled: bool = True) -> None:
        if scheduled:
            run = self.running[pod.metadata.uid]
            container = ContainerStatus(
                pod.spec.containers[0].name,
                restart_count=run.tries if run.ended is not None else 0,  # one that was never made was not restarted
                state=ContainerStates(waiting=ContainerState(reason, words)),
                last_state=ContainerStates(terminated=run.ended),
            )
            phase, condition = "Running" if pod.status.pod_ip else "Pending", self._readiness(pod, ready=False)
            status = PodStatus(phase, pod.status.pod_ip, (condition,), (container,))
        else:
            status = PodStatus("Pending", "", (PodCondition("PodScheduled", "False", reason, words),))
        if status != pod.status:
            self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def _tell_ready(self, pod: Pod) -> None:
        condition = self._readiness(pod, ready=not pod.ready)
        status = PodStatus("Running", pod.status.pod_ip, (condition,), pod.status.container_statuses)
        self.api.put(POD, msgspec.structs.replace(pod, status=status))

    def _readiness(self, pod: Pod, *, ready: bool) -> PodCondition:
        known = next((c for c in pod.status.conditions if c.type == "Ready"), None)
        if known is not None and known.status == str(ready):
            return known
        return PodCondition("Ready", str(ready), last_transition_time=self.api.stamp())

    # Volumes, and pods that end.

    def _volumes(self) -> None:
        """A claim that is deleted goes when no pod that was scheduled uses it; its volume goes along. Others grow."""
        tend(self.api, self.rng)
        for name, claim in list(self.api.of(CLAIM).items()):
            uid = claim.metadata.uid
            used = any(
                self.running[p.metadata.uid].volume == uid and p.spec.node_name for p in self.api.of(POD).values()
            )
            if claim.metadata.deletion_timestamp and not used:
                self.api.remove(CLAIM, name)
                self.volumes.pop(uid, None)

    def end(self, pod: Pod) -> None:
        """Delete a pod: its member ends at once, the pod a little later."""
        if pod.metadata.deletion_timestamp is not None:
            return
        run = self.running[pod.metadata.uid]
        if not run.node:
            self.vanish(pod)
            return
        if self._node_up(pod):
            self.stop(pod.metadata.uid)
        run.started, run.due = False, self.api.now + self.rng.uniform(0.1, 3.0)
        metadata = msgspec.structs.replace(pod.metadata, deletion_timestamp=self.api.stamp())
        self.api.put(POD, msgspec.structs.replace(pod, metadata=metadata))

    def vanish(self, pod: Pod) -> None:
        """The pod is gone; with it goes its emptyDir."""
        self.stop(pod.metadata.uid)
        del self.running[pod.metadata.uid]
        self.volumes.pop(pod.metadata.uid, None)
        self.api.remove(POD, pod.metadata.name)

    def end_claim(self, claim: Claim) -> None:
        """Delete a claim; it stays until no pod uses it."""
        if claim.metadata.deletion_timestamp is None:
            metadata = msgspec.structs.replace(claim.metadata, deletion_timestamp=self.api.stamp())
            self.api.put(CLAIM, msgspec.structs.replace(claim, metadata=metadata))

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
        """The machine stops: its members are gone, and nobody tells."""
        node.ready, node.down_since = False, self.api.now
        for pod in self.api.of(POD).values():
            if pod.spec.node_name == node.name:
                self.stop(pod.metadata.uid)
                self.running[pod.metadata.uid].started = False

    def node_up(self, node: Node) -> None:
        """The machine is back, and starts its pods anew."""
        node.ready = True

    def node_gone(self, node: Node) -> None:
        """The machine never comes back; volumes that are in it are lost."""
        self.node_down(node)
        del self.nodes[node.name]
        here = {p.metadata.uid for p in self.api.of(POD).values() if p.spec.node_name == node.name}
        for uid, volume in self.volumes.items():
            if volume.node == node.name or uid in here:
                volume.data = None
        self.retained = {name: volume for name, volume in self.retained.items() if volume.node != node.name}


def number(pod: str) -> int:
    """Number of a pod."""
    return int(pod.rpartition("-")[2])


def set_of(pod: str) -> str:
    """Name of the StatefulSet that a pod is of."""
    return pod.rpartition("-")[0]


def _runs(pod: Pod, run: Running) -> tuple[ContainerStatus]:
    running, before = ContainerStates(running=ContainerState()), ContainerStates(terminated=run.ended)
    return (ContainerStatus(pod.spec.containers[0].name, restart_count=run.tries, state=running, last_state=before),)


def _containers(template: dict[str, Any]) -> Iterator[PodContainer]:
    return (PodContainer(c["name"], c["image"]) for c in template["spec"]["containers"])
