"""The observed Kubernetes environment of a cluster, its auxiliary objects and its legacy options."""

from __future__ import annotations

from msgspec import Struct, field

from common.sdk import Object, RawObject, Resource, SpecFinding
from common.sdk.volumes import StorageClasses
from common.sdk.workload import Registry
from es_operator.api.versions import Version

CSI_DRIVER = Resource("storage.k8s.io", "v1", "CSIDriver", "csidrivers", namespaced=False)
ECK_CONDITION = "EckDataMigrated"
ZONE_LABELS = ("topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone")


def zone_of(node: Object) -> str | None:
    """Return the zone label of a Kubernetes node."""
    return next((node.metadata.labels[name] for name in ZONE_LABELS if name in node.metadata.labels), None)


class Environment(Struct, frozen=True, kw_only=True):
    """The observed Kubernetes environment of a cluster."""

    offline: bool = False
    """True under `plan`, where the environment is unknown."""
    registry: Registry = Registry()
    operator_namespace: str = ""
    """Empty outside a Kubernetes cluster, where the operator has no pod. Read only for a NetworkPolicy."""
    zones: frozenset[str] | None = frozenset()
    """The zones of the Kubernetes nodes. This and the next two are None if the operator may not list the kind."""
    csi_drivers: frozenset[str] | None = frozenset()
    storage_classes: frozenset[str] | None = frozenset()
    volume_classes: StorageClasses = StorageClasses()
    """The StorageClasses that an expansion, a move or a new PVC depends on."""
    missing_secrets: tuple[SpecFinding, ...] = ()
    secure_settings: tuple[tuple[str, str], ...] = ()
    """The name and resourceVersion of each existing Secret in `spec.secureSettings`."""
    previous_objects: tuple[str, ...] = ()
    """Objects of a deleted cluster with the same name that await garbage collection."""
    legacy_workload: str = ""
    """A StatefulSet through which the legacy operator still runs this cluster."""
    has_retained_volumes: bool = False
    """Whether PVCs were retained from an earlier cluster with the same name."""
    unmanaged_pvcs: tuple[tuple[str, str], ...] = ()
    """The name and group of each PVC that someone else created, and that a new cluster's pods would mount."""
    source_volume_bytes: dict[str, int] = field(default_factory=dict)
    """During the initial restore, what the volumes of each node set have grown to in the snapshot's cluster."""
    service_closed: bool = False
    """Whether the existing client Service has the selector that matches no pod."""
    has_kibana_keys: bool = False
    has_source_kibana_keys: bool = False
    """Whether the Kibana keys of the cluster whose snapshot this one was created for are in the namespace."""
    eck_pvcs: tuple[str, ...] = ()
    """The PVCs of an ECK cluster with the same name. Read only while the cluster forms, or reports them."""


class AuxiliaryObject(Struct, frozen=True):
    """An optional object of the cluster, such as Kibana's Deployment or the NetworkPolicy."""

    api_version: str
    kind: str
    name: str
    uid: str
    version: Version | None = None
    """The version of a Kibana that follows the cluster's."""
    annotations: dict[str, str] = field(default_factory=dict)
    """Those of a Deployment. So are the next two."""
    replicas: int = 1
    ready: int = 0
    arguments: tuple[str, ...] = ()
    """Those of a Deployment's containers."""


class StorageClass(RawObject, kw_only=True):
    """A StorageClass. None of these fields can be changed."""

    provisioner: str = ""
    parameters: dict[str, str] | None = None
    reclaim_policy: str = "Delete"


class ZoneClass(Struct, frozen=True, kw_only=True):
    """An existing StorageClass that is named after a zone."""

    name: str
    managed: bool = False
    """Whether this operator created it."""
    provisioner: str = ""
    parameters: dict[str, str] = field(default_factory=dict)
    reclaim_policy: str = "Delete"


class LegacyOptions(Struct, frozen=True, kw_only=True):
    """Fields of a legacy resource that affect only conditions and the per-zone StorageClasses."""

    ignored: tuple[str, ...] = ()
    plaintext_credentials: tuple[str, ...] = ()
    provisioner: str = ""
    class_parameters: dict[str, str] = field(default_factory=dict)
    reclaim_policy: str = ""
    zone_classes: dict[str, ZoneClass] = field(default_factory=dict)
    """By zone."""
