"""The key that identifies a custom resource in the work queue and in the labels of the objects it owns."""

from __future__ import annotations

from typing import NamedTuple

from common.kube.objects import Object
from common.kube.unstructured import OWNER_NAMESPACE
from common.workload import names


class Key(NamedTuple):
    """Identifies a custom resource."""

    kind: str
    """Kind and group, as `EtcdCluster.data.triad.dev`; also the value of the label names.KIND."""
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind}/{self.namespace}/{self.name}"


def owner_key(observed: Object) -> Key | None:
    """Return the key of the resource that an object belongs to, according to its labels."""
    labels = observed.metadata.labels
    kind = labels.get(names.KIND_LABEL)
    instance = labels.get(names.INSTANCE_LABEL)
    namespace = observed.metadata.namespace or labels.get(OWNER_NAMESPACE, "")
    return Key(kind, namespace, instance) if kind and instance else None
