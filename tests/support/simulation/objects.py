"""The objects of the in-memory API server as typed values, with their history."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import Any

import msgspec

from common.kube import resource as kinds
from common.kube.objects import Job, Object, PersistentVolumeClaim, Pod, RawObject, StatefulSet
from common.kube.resource import Resource
from common.testing.kubernetes.api import Api, Change
from common.testing.kubernetes.clock import START_TIME
from common.testing.kubernetes.documents import name_of
from common.testing.kubernetes.kubelet import is_job_pod

NAME = "db"
"""The name of the custom resource."""
TYPES = {kinds.POD: Pod, kinds.PVC: PersistentVolumeClaim, kinds.STATEFUL_SET: StatefulSet, kinds.JOB: Job}
_INFRASTRUCTURE = {kinds.NAMESPACE, kinds.NODE, kinds.STORAGE_CLASS, kinds.PERSISTENT_VOLUME, kinds.CONTROLLER_REVISION}
Event = tuple[str, Any, int]
"""The name, the new object (None after a deletion) and the resourceVersion."""


class _Other(RawObject, kw_only=True):
    status: dict[str, Any] = msgspec.field(default_factory=dict)


class Objects:
    """The objects of the application. The pods of Jobs and the objects of Kubernetes itself are left out."""

    def __init__(self) -> None:
        self.now = START_TIME
        self.server = Api(self.clock)
        self.events: dict[Resource, list[Event]] = defaultdict(list)
        self.before_change: list[Callable[[Change], None]] = []
        """These receive each change while this view still shows the state before it."""
        self._objects: dict[Resource, dict[str, Any]] = defaultdict(dict)
        self.server.listeners.append(self._record)

    def clock(self) -> float:
        """Return the simulated Unix time."""
        return self.now

    def of(self, resource: Resource) -> dict[str, Any]:
        """Return the objects of a kind by name."""
        return self._objects[resource]

    def get(self, resource: Resource, name: str) -> Any:
        """Return an object, or None if it does not exist."""
        return self._objects[resource].get(name)

    def everything(self) -> list[tuple[Resource, Object]]:
        """Return all objects with their kinds."""
        return [(kind, found) for kind, objects in self._objects.items() for found in objects.values()]

    def remove(self, resource: Resource, name: str) -> None:
        """Delete an object that has no finalizer. A StatefulSet leaves its pods behind."""
        self.server.delete(resource, name, "Orphan" if resource == kinds.STATEFUL_SET else "Background")
        self.server.collect_garbage()

    def _record(self, change: Change) -> None:
        resource = change.resource
        if resource in _INFRASTRUCTURE or (resource == kinds.POD and is_job_pod(change.object)):
            return
        for listener in self.before_change:
            listener(change)
        name = name_of(change.object)
        if change.new is None:
            new = None
            del self._objects[resource][name]
        else:
            new = msgspec.json.decode(msgspec.json.encode(change.new), type=TYPES.get(resource, _Other))
            self._objects[resource][name] = new
        self.events[resource].append((name, new, self.server.version))


def number(pod: str) -> int:
    """Return the ordinal of a pod."""
    return int(pod.rpartition("-")[2])


def set_of(pod: str) -> str:
    """Return the name of a pod's StatefulSet."""
    return pod.rpartition("-")[0]
