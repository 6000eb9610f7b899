"""The observed Kubernetes environment of a cluster, its auxiliary objects and its legacy options."""

from __future__ import annotations

from msgspec import Struct, field

from common.kube.objects import Object
from common.kube.resource import Resource
from common.workload.registry import Registry

CSI_DRIVER = Resource("storage.k8s.io", "v1", "CSIDriver", "csidrivers", namespaced=False)
ZONE_LABELS = ("topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone")


def zone_of(node: Object) -> str | None:
    """The zone that a machine is labelled with."""
    return next((node.metadata.labels[name] for name in ZONE_LABELS if name in node.metadata.labels), None)


class Environment(Struct, frozen=True, kw_only=True):
    """What is seen of the Kubernetes around the cluster."""

    offline: bool = False
    """True under `plan`: nothing is known of it."""
    registry: Registry = Registry()
    zones: frozenset[str] | None = frozenset()
    """Zones that a machine is labelled with. This and the next two are None if the operator may not list the kind."""
    csi_drivers: frozenset[str] | None = frozenset()
    storage_classes: frozenset[str] | None = frozenset()
    unexpandable_classes: frozenset[str] = frozenset()
    """Classes of volumes that are too small which do not let them grow."""
    missing_secrets: tuple[str, ...] = ()
    secure_settings: tuple[tuple[str, str], ...] = ()
    """Secrets of `spec.secureSettings` that are there, each with its resourceVersion."""
    previous_objects: tuple[str, ...] = ()
    """What is left of a deleted cluster of this name, and about to go with it."""
    legacy_workload: str = ""
    """A StatefulSet by which the operator of 2017 still runs this cluster."""
    has_retained_volumes: bool = False
    """Volumes of such a cluster are there and stay."""


class AuxiliaryObject(Struct, frozen=True):
    """An object that stands beside the cluster."""

    api_version: str
    kind: str
    name: str
    uid: str


class LegacyOptions(Struct, frozen=True, kw_only=True):
    """What an older resource says that concerns nobody but the conditions, and how its StorageClasses shall be."""

    ignored: tuple[str, ...] = ()
    plaintext_credentials: tuple[str, ...] = ()
    provisioner: str = ""
    class_parameters: dict[str, str] = field(default_factory=dict)
    reclaim_policy: str = ""
