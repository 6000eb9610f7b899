"""Selects the StorageClass and size of volumes, and builds the per-zone StorageClasses of legacy resources."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from common.kube.quantity import to_bytes
from es_operator.objects.metadata import TEMPLATES
from es_operator.objects.names import OPERATOR
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import NodeGroup
from es_operator.observation.workloads import Pvc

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
    driver = CSI_DRIVER_BY_PROVISIONER.get(observed.notes.provisioner)
    installed = observed.around.csi_drivers
    return None if observed.around.offline or installed is None or driver in installed else driver


def storage_class_for(observed: Observation, group: NodeGroup) -> str | None:
    """Return the StorageClass of a group's volumes, or None for the default class.

    A class without its CSI driver would keep the cluster from starting. The default class is used instead, and a
    condition reports that.
    """
    if observed.layout.zone_classes and group.zone and missing_csi_driver(observed):
        return None
    if observed.layout.zone_classes and observed.around.csi_drivers is None:
        # An operator that could list the drivers may have chosen the default class. Keep the class that is in use.
        in_use = (pvc.storage_class for pvc in observed.claims if pvc.group == group.name and pvc.storage_class)
        return next(in_use, group.storage_class)
    return group.storage_class


def storage_classes_unreadable(observed: Observation) -> bool:
    """Whether the operator lacks the permission to list StorageClasses or CSIDrivers."""
    return observed.around.storage_classes is None or observed.around.csi_drivers is None


def missing_zone_classes(observed: Observation) -> list[tuple[str, str]]:
    """Return the zone and name of each class to create. An existing class may be shared, so it is never changed."""
    if not observed.layout.zone_classes or storage_classes_unreadable(observed) or missing_csi_driver(observed):
        return []
    named = {g.zone: g.storage_class for g in observed.layout.groups if g.zone and g.storage_class}
    return [(zone, name) for zone, name in named.items() if name not in (observed.around.storage_classes or ())]


def volume_bytes(group: NodeGroup) -> int:
    """Return the desired size of each volume in a group."""
    return to_bytes(group.node_set.storage.size)


def group_pvcs(observed: Observation, group: NodeGroup) -> list[Pvc]:
    """Return the PVCs of a group's desired nodes, without those retained from removed nodes."""
    return [c for c in observed.claims if c.group == group.name and c.node in group.nodes]


def storage_classes(observed: Observation) -> Iterator[dict[str, Any]]:
    """Yield the missing per-zone StorageClasses of a legacy resource that names a provisioner."""
    for zone, name in missing_zone_classes(observed):
        yield TEMPLATES.render(
            "storage_class",
            name=name,
            managed_by=OPERATOR,
            provisioner=observed.notes.provisioner,
            parameters=observed.notes.class_parameters,
            reclaim_policy=observed.notes.reclaim_policy or "Delete",
            zone=zone,
        )
