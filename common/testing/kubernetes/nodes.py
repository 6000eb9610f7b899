"""The power of the fake nodes, and the controllers that react when one stops reporting.

Source: Kubernetes, "Taint based Evictions" and "Non-graceful node shutdown handling".
"""

from __future__ import annotations

import math
from collections.abc import Iterator

from common.features.backups.workloads.job_pods import toleration_seconds
from common.json_types import JsonDict
from common.kube.resource import NODE, POD
from common.testing.kubernetes.api import Api
from common.testing.kubernetes.documents import at, condition_of, is_terminating, name_of
from common.testing.kubernetes.kubelet import Kubelet
from common.text import timestamp

NOTICE_SECONDS = 50.0
"""How long a node counts as ready after its last heartbeat."""
UNREACHABLE = "node.kubernetes.io/unreachable"
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


class Nodes:
    """A node that is powered off keeps its Node object and its pods, which then never finish terminating."""

    def __init__(self, api: Api, kubelet: Kubelet) -> None:
        self._api = api
        self._kubelet = kubelet
        self.off: dict[str, float] = {}
        """When each node lost its power."""

    @property
    def next_due(self) -> float:
        """When a failure is noticed next, or a pod is evicted."""
        times = [since + NOTICE_SECONDS for since in self.off.values()]
        times += [self._eviction_time(pod) for node in self.off for pod in self.pods_on(node)]
        return min((due for due in times if due > self._api.now()), default=math.inf)

    def add(self, node: str) -> None:
        """Register a node that is ready."""
        labels = {"kubernetes.io/hostname": node, "kubernetes.io/os": "linux"}
        self._api.create({"metadata": {"name": node, "labels": labels}, "spec": {}}, NODE)
        self._report(node, "True")

    def delete(self, node: str) -> None:
        """Delete a node, and its pods without a grace period."""
        self.off.pop(node, None)
        for pod in list(self.pods_on(node)):
            self._kubelet.force_delete(name_of(pod))
        self._api.delete(NODE, node)

    def power_on(self, node: str) -> None:
        """Start a node again. It restarts the pods that have not been evicted."""
        del self.off[node]
        self._kubelet.resume(node)
        self._report(node, "True")
        taints = [taint for taint in self._taints(node) if taint["key"] != UNREACHABLE]
        self._api.patch(NODE, node, {"spec": {"taints": taints or None}})

    def power_off(self, node: str) -> None:
        """Kill the processes of a node. The API server does not learn of that."""
        self.off[node] = self._api.now()
        self._kubelet.halt(node)

    def taint(self, node: str, key: str) -> None:
        """Add a taint with the effect NoExecute."""
        if not self.has_taint(node, key):
            taints = [*self._taints(node), {"key": key, "effect": "NoExecute"}]
            self._api.patch(NODE, node, {"spec": {"taints": taints}})

    def has_taint(self, node: str, key: str) -> bool:
        """Whether a node has a taint."""
        return any(taint["key"] == key for taint in self._taints(node))

    def pods_on(self, node: str) -> Iterator[JsonDict]:
        """Yield the pods of a node that the API server does not know to have ended."""
        for pod in self._api.all(POD):
            if pod["spec"].get("nodeName") == node and pod["status"]["phase"] in ("Pending", "Running"):
                yield pod

    def sync(self) -> None:
        """Take the next step for each node that is off."""
        for node, since in self.off.items():
            if self._api.now() < since + NOTICE_SECONDS:
                continue
            self._report(node, "Unknown")
            self.taint(node, UNREACHABLE)
            for pod in list(self.pods_on(node)):
                self._sync_pod(pod, is_out_of_service=self.has_taint(node, OUT_OF_SERVICE))

    def _report(self, node: str, ready: str) -> None:
        self._api.set_status(NODE, node, {"conditions": [{"type": "Ready", "status": ready}]})

    def _sync_pod(self, pod: JsonDict, *, is_out_of_service: bool) -> None:
        name = name_of(pod)
        if condition_of(pod, "Ready").get("status") == "True":
            others = [one for one in pod["status"]["conditions"] if one["type"] != "Ready"]
            unready = {"type": "Ready", "status": "False", "lastTransitionTime": timestamp(self._api.now())}
            self._api.set_status(POD, name, {**pod["status"], "conditions": [*others, unready]})
        if is_out_of_service and is_terminating(pod):
            self._kubelet.remove(name)
        elif is_out_of_service or self._api.now() >= self._eviction_time(pod):
            self._api.delete(POD, name)

    def _eviction_time(self, pod: JsonDict) -> float:
        noticed = self.off[pod["spec"]["nodeName"]] + NOTICE_SECONDS
        return noticed + toleration_seconds(pod["spec"].get("tolerations") or (), UNREACHABLE)

    def _taints(self, node: str) -> list[JsonDict]:
        return at(self._api.require(NODE, node), "spec", "taints") or []
