"""Selects the StorageClass and size of volumes, and builds the per-zone StorageClasses of legacy resources."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from common.sdk import Manifest
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.volumes import VolumeSpec, grown_volume_bytes, new_pvc_spec, recovery_volume_bytes
from es_operator.cluster.environment import ZoneClass
from es_operator.cluster.observation import Observation
from es_operator.restore.initial_observation import is_closed
from es_operator.workload.layout import NodeGroup
from es_operator.workload.metadata import TEMPLATES
from es_operator.workload.names import OPERATOR
from es_operator.workload.observation import Pvc

LEGACY_DEFAULT_CLASS = "default"
"""As `storage-class`, this meant the default class to the legacy operator."""
LEGACY_ANY_ZONE = "es-default"
"""The legacy operator did not restrict the class of this zone to a zone."""
CSI_DRIVER_BY_PROVISIONER = {
    "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
    "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
    "kubernetes.io/azure-disk": "disk.csi.azure.com",
    "kubernetes.io/cinder": "cinder.csi.openstack.org",
    "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}
"""In-tree provisioners that Kubernetes has removed, and the CSI drivers that now serve their PVCs.

Source: Kubernetes, "Kubernetes 1.31: completion of in-tree cloud provider removal", and the CSI migration page.
"""


def missing_csi_driver(observed: Observation) -> str | None:
    """Return the CSI driver that the resource's provisioner needs, if it is not installed."""
    return _missing_driver(observed, observed.legacy_options.provisioner)


def _missing_driver(observed: Observation, provisioner: str) -> str | None:
    driver = CSI_DRIVER_BY_PROVISIONER.get(provisioner)
    installed = observed.environment.csi_drivers
    return None if observed.environment.offline or installed is None or driver in installed else driver


def storage_class_for(observed: Observation, group: NodeGroup) -> str | None:
    """Return the StorageClass for a group's StatefulSet, or None for the default class.

    For a legacy resource, the choice depends on the classes that exist, so a group that has volumes keeps their class.
    """
    bound = (c.storage_class for c in observed.claims if c.group == group.name and c.storage_class and not c.waits)
    desired = desired_storage_class(observed, group)
    return next(bound, desired) if observed.layout.role_label else desired


def desired_storage_class(observed: Observation, group: NodeGroup) -> str | None:
    """Return the StorageClass that a new group would get, or None for the default class.

    A class without its CSI driver would keep the cluster from starting. The default class is used instead, and a
    condition reports that.
    """
    if (existing := zone_class(observed, group)) is not None:
        return existing.name
    if observed.layout.zone_classes and group.zone and missing_csi_driver(observed):
        return None
    if observed.layout.role_label and group.storage_class == LEGACY_DEFAULT_CLASS:
        return LEGACY_DEFAULT_CLASS if LEGACY_DEFAULT_CLASS in (observed.environment.storage_classes or ()) else None
    return group.storage_class


def zone_class(observed: Observation, group: NodeGroup) -> ZoneClass | None:
    """Return the existing class with the name of the group's zone, which the legacy operator always used.

    One that this operator created for another cluster yields to `storage-class`, and is of no use without its driver.
    """
    found = observed.legacy_options.zone_classes.get(group.zone or "")
    if found is None or not found.managed:
        return found
    yields = group.node_set.storage.storage_class_name is not None
    return None if yields or _missing_driver(observed, found.provisioner) else found


def storage_classes_unreadable(observed: Observation) -> bool:
    """Whether the operator lacks the permission to list StorageClasses or CSIDrivers."""
    return observed.environment.storage_classes is None or observed.environment.csi_drivers is None


def missing_zone_classes(observed: Observation) -> list[tuple[str, str]]:
    """Return the zone and name of each class to create. An existing class may be shared, so it is never changed."""
    if not observed.layout.zone_classes or storage_classes_unreadable(observed) or missing_csi_driver(observed):
        return []
    named = {g.zone: g.storage_class for g in observed.layout.groups if g.zone and g.storage_class}
    return [(zone, name) for zone, name in named.items() if zone not in observed.legacy_options.zone_classes]


def volume_bytes(group: NodeGroup) -> int:
    """Return the desired size of each volume in a group."""
    return to_bytes(group.node_set.storage.size)


def grown_volumes(observed: Observation) -> dict[str, int]:
    """Return the largest PVC of each node set that has outgrown its spec, in bytes."""
    sizes: dict[str, int] = {}
    for group in observed.layout.groups:
        requested = (pvc.requested for pvc in group_pvcs(observed, group))
        with suppress(QuantityError):  # a snapshot can be taken of a cluster whose spec is rejected
            largest = grown_volume_bytes(volume_bytes(group), requested)
            if largest > sizes.get(group.node_set.name, 0):
                sizes[group.node_set.name] = largest
    return sizes


def reached_volume_bytes(observed: Observation) -> dict[str, int]:
    """Return the size that each node's volume or an earlier one has grown to, up to `maxSize`.

    A move forgets the sizes, because it gives every node the volume of the spec.
    """
    recorded = observed.record.grown_volumes if observed.record is not None else {}
    current = {pvc.node: min(pvc.requested, pvc.capacity) for pvc in observed.claims}
    sizes: dict[str, int] = {}
    for group in observed.layout.groups:
        if group.node_set.storage.max_size is None or group.name in observed.moves:
            continue
        limit = to_bytes(group.node_set.storage.max_size)
        for node in group.nodes:
            reached = min(max(recorded.get(node, 0), current.get(node, 0)), limit)
            if reached > volume_bytes(group):
                sizes[node] = reached
    return sizes


def new_volume_size(observed: Observation, group: NodeGroup) -> str | int:
    """Return the size in a new claim template. A recovery gets volumes as large as the lost ones had grown."""
    storage = group.node_set.storage
    sources = observed.backup_search.decision.sources if is_closed(observed) else ()
    grown = dict(sources[0].newest.group_volume_bytes) if sources else observed.environment.source_volume_bytes
    recorded = grown.get(group.node_set.name, 0)
    if not recorded:
        return storage.size
    size = recovery_volume_bytes(volume_bytes(group), to_bytes(storage.max_size or 0), recorded)
    return storage.size if size == volume_bytes(group) else str(size)


def desired_volume(group: NodeGroup) -> VolumeSpec:
    """Return the volume that the spec asks for."""
    return VolumeSpec.of(new_pvc_spec(group.node_set.storage))


def group_pvcs(observed: Observation, group: NodeGroup) -> list[Pvc]:
    """Return the PVCs of a group's desired nodes, without those retained from removed nodes."""
    return [c for c in observed.claims if c.group == group.name and c.node in group.nodes]


def storage_classes(observed: Observation) -> Iterator[Manifest]:
    """Yield the missing per-zone StorageClasses of a legacy resource that names a provisioner."""
    for zone, name in missing_zone_classes(observed):
        yield TEMPLATES.render(
            "storage_class",
            name=name,
            managed_by=OPERATOR,
            provisioner=observed.legacy_options.provisioner,
            parameters=observed.legacy_options.class_parameters,
            reclaim_policy=observed.legacy_options.reclaim_policy or "Delete",
            zone="" if zone == LEGACY_ANY_ZONE else zone,
        )
