"""The key that identifies a custom resource in the work queue and in the labels of the objects it owns."""

from __future__ import annotations

from typing import NamedTuple

from common.kube.objects import Object
from common.workload import names


class Key(NamedTuple):
    """Names one cluster: what stands on the queue."""

    kind: str
    """Kind and group, as `EtcdCluster.data.triad.dev`; also the value of the label names.KIND."""
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind}/{self.namespace}/{self.name}"


def owner_key(observed: Object) -> Key | None:
    """The cluster that an owned object belongs to, read back from its labels."""
    labels = observed.metadata.labels
    kind, instance = labels.get(names.KIND), labels.get(names.INSTANCE)
    return Key(kind, observed.metadata.namespace, instance) if kind and instance else None
