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
"""Kubernetes took these provisioners out and hands their claims to CSI drivers, where those are installed.

Source: Kubernetes, "Kubernetes 1.31: completion of in-tree cloud provider removal", and the CSI migration page.
"""


def missing_csi_driver(observed: Observation) -> str | None:
    """The CSI driver without which the provisioner that the resource names makes no volume here."""
    driver = CSI_DRIVER_BY_PROVISIONER.get(observed.notes.provisioner)
    if (
        driver is None
        or observed.around.offline
        or observed.around.csi_drivers is None
        or driver in observed.around.csi_drivers
    ):
        return None
    return driver


def storage_class_for(observed: Observation, group: NodeGroup) -> str | None:
    """The class of a group's volumes; None is the default class.

    A class whose volumes can never be made here would keep the cluster from ever starting. The default class gives the
    data a place, and a condition says that it is not the one that was asked for.
    """
    if observed.layout.zone_classes and group.zone and missing_csi_driver(observed):
        return None
    if observed.layout.zone_classes and observed.around.csi_drivers is None:
        # An operator that could list the drivers may have chosen the default class. Keep the class that is in use.
        in_use = (claim.storage_class for claim in observed.claims if claim.group == group.name and claim.storage_class)
        return next(in_use, group.storage_class)
    return group.storage_class


def storage_classes_unreadable(observed: Observation) -> bool:
    """Whether the operator lacks the permission to list StorageClasses or CSIDrivers."""
    return observed.around.storage_classes is None or observed.around.csi_drivers is None


def missing_zone_classes(observed: Observation) -> list[tuple[str, str]]:
    """Zones and the names of the classes to make for them. An existing class is left as it is: it may be shared."""
    if not observed.layout.zone_classes or storage_classes_unreadable(observed) or missing_csi_driver(observed):
        return []
    named = {g.zone: g.storage_class for g in observed.layout.groups if g.zone and g.storage_class}
    return [(zone, name) for zone, name in named.items() if name not in (observed.around.storage_classes or ())]


def volume_bytes(group: NodeGroup) -> int:
    """Bytes that each volume of a group is to have."""
    return to_bytes(group.node_set.storage.size)


def group_pvcs(observed: Observation, group: NodeGroup) -> list[Pvc]:
    """The claims of the nodes that a group has; those that were kept of nodes long gone are left alone."""
    return [c for c in observed.claims if c.group == group.name and c.node in group.nodes]


def storage_classes(observed: Observation) -> Iterator[dict[str, Any]]:
    """A class named as each zone, where an older resource names a provisioner; none that exists is touched."""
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
