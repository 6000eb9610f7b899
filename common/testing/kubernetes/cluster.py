"""The fake Kubernetes cluster: an API server, its controllers, nodes and StorageClasses."""

from __future__ import annotations

import math

from common.kube import resource as kinds
from common.testing.kubernetes.admission import DEFAULT_CLASS
from common.testing.kubernetes.api import NAMESPACE, Api, Change
from common.testing.kubernetes.clock import VirtualLoop
from common.testing.kubernetes.documents import at
from common.testing.kubernetes.jobs import sync_jobs
from common.testing.kubernetes.kubelet import Kubelet
from common.testing.kubernetes.nodes import Nodes
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.records import FakeBuckets
from common.testing.kubernetes.volumes import Volumes
from common.testing.kubernetes.workloads import sync_workloads

NODES = 9
STORAGE_CLASSES = (DEFAULT_CLASS, "fast", "faster")
REACTION_SECONDS = 0.01
"""How long the controllers take to notice a write."""


class Cluster:
    """One namespace, `default`, with nodes and StorageClasses. The caller decides when each controller runs."""

    def __init__(self, api: Api) -> None:
        self.api = api
        self.volumes = Volumes(api)
        self.kubelet = Kubelet(api, self.volumes)
        self.nodes = Nodes(api, self.kubelet)
        self.pods = self.kubelet.pods
        """The scheduled pods that have not finished, by name."""
        labels = {"kubernetes.io/metadata.name": NAMESPACE}
        api.create({"metadata": {"name": NAMESPACE, "labels": labels}}, kinds.NAMESPACE)
        for index in range(NODES):
            self.nodes.add(f"node-{index}")
        for name in STORAGE_CLASSES:
            annotations = {"storageclass.kubernetes.io/is-default-class": str(name == DEFAULT_CLASS).lower()}
            fields = {"provisioner": "fake", "allowVolumeExpansion": True, "volumeBindingMode": "Immediate"}
            api.create({"metadata": {"name": name, "annotations": annotations}, **fields}, kinds.STORAGE_CLASS)


class FakeKubernetes(Cluster):
    """A cluster with a virtual clock, whose controllers react to each write."""

    def __init__(self) -> None:
        self.loop = VirtualLoop()
        super().__init__(Api(self.loop.now))
        self.api.create({"metadata": {"name": "kube-system"}}, kinds.NAMESPACE)
        self.buckets = FakeBuckets()
        self.trace: list[str] = []
        self._jobs_due = math.inf
        self._is_dirty = False
        self.api.listeners.append(self._on_change)

    @property
    def now(self) -> float:
        """The virtual Unix time."""
        return self.loop.now()

    @property
    def next_due(self) -> float:
        """When a controller next acts by itself."""
        return min(self._jobs_due, self.kubelet.next_due, self.nodes.next_due, *self.volumes.expansions.values())

    def log(self, message: str) -> None:
        """Add a line to the trace that a failure prints."""
        self.trace.append(f"{self.loop.time():7.1f}s  {message}")

    def pod_at(self, address: str) -> FakePod | None:
        """Return the running pod with an IP address."""
        return next((pod for pod in self.pods.values() if pod.ip == address and pod.running), None)

    def endpoints(self, service: str) -> list[FakePod]:
        """Return the ready pods that a Service selects."""
        selector = at(self.api.get(kinds.SERVICE, service), "spec", "selector")
        return [pod for pod in self.pods.values() if selector and pod.ready and selector.items() <= pod.labels.items()]

    def sync(self) -> None:
        """Probe the pods, and run the controllers until they have nothing more to do now."""
        with self.api.acting_as("kubernetes"):
            self.kubelet.sync()
            self.nodes.sync()
            if not self._is_dirty and self.now < self.next_due:
                return
            version = 0
            while version != self.api.version:
                version = self.api.version
                self.api.collect_garbage()
                self.nodes.sync()
                sync_workloads(self.api)
                self._jobs_due = sync_jobs(self.api)
                self.volumes.sync()
                self.kubelet.sync()
        self._is_dirty = False

    def _on_change(self, change: Change) -> None:
        if not self._is_dirty and not (change.actor == "operator" and change.only_status):
            self._is_dirty = True
            self.loop.call_later(REACTION_SECONDS, self.sync)
