"""Reports volumes that do not get the StorageClass that the spec asks for."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Condition, ObservedPVC, format_names
from common.sdk.volumes import planned_move, unmoved_pvcs
from es_operator.api.enterprises_v1_storage import REJECTS_ENCRYPTED
from es_operator.cluster.environment import ZoneClass
from es_operator.cluster.observation import Observation
from es_operator.volumes.objects import (
    LEGACY_DEFAULT_CLASS,
    desired_storage_class,
    missing_csi_driver,
    storage_classes_unreadable,
    zone_class,
)
from es_operator.workload.groups import member_group
from es_operator.workload.layout import NodeGroup

_TYPE = "StorageAsAsked"


def unavailable_storage_class(observed: Observation) -> Condition | None:
    """Report a StorageClass that cannot be created, used or changed."""
    checks = (
        _rejected_parameter,
        _classes_not_created,
        _changed_class,
        _pvc_in_other_class,
        _zone_without_class,
        _class_differs,
    )
    return next(filter(None, (check(observed) for check in checks)), None)


def _classes_in_use(observed: Observation) -> Iterator[tuple[NodeGroup, ZoneClass]]:
    return ((group, found) for group in observed.layout.groups if (found := zone_class(observed, group)) is not None)


def _rejected_parameter(observed: Observation) -> Condition | None:
    """Report a class that can provision no volume, such as those that 0.1.0 created on GKE.

    Its parameters are immutable, and the operator may not delete classes, because all namespaces share them.
    """
    used = (found for _, found in _classes_in_use(observed))
    names = sorted({c.name for c in used if c.provisioner in REJECTS_ENCRYPTED and "encrypted" in c.parameters})
    if not names:
        return None
    then = "The operator then recreates it" if observed.layout.zone_classes else "Then recreate it"
    message = (
        f"StorageClass {format_names(names)} has the parameter encrypted, which its provisioner rejects, so PVCs stay "
        f"Pending. Run: kubectl delete storageclass {' '.join(names)}. {then} without that parameter. Existing "
        "volumes are not affected."
    )
    return Condition(_TYPE, "False", "StorageClassInvalid", message)


def _classes_not_created(observed: Observation) -> Condition | None:
    layout = observed.layout
    if not layout.zone_classes:
        if not (layout.role_label and layout.zones and observed.environment.storage_classes is None):
            return None
        message = "The operator may not list StorageClasses, so it cannot use those that are named after the zones."
        return Condition(_TYPE, "Unknown", "StorageClassesNotReadable", message)
    driver = missing_csi_driver(observed)
    if driver is None and storage_classes_unreadable(observed):
        classes = sorted({group.storage_class for group in layout.groups if group.storage_class})
        message = (
            "The operator may not list StorageClasses or CSIDrivers, so it creates no StorageClass. "
            f"Ask a cluster administrator to create these if they do not exist: {', '.join(classes)}"
        )
        return Condition(_TYPE, "Unknown", "StorageClassesNotReadable", message)
    if driver is None or not _zones_without_class(observed):
        return None
    message = (
        f"Provisioner {observed.legacy_options.provisioner} needs the CSI driver {driver}, which is not installed. New "
        "volumes use the default StorageClass."
    )
    return Condition(_TYPE, "False", "ProvisionerMissing", message)


def _changed_class(observed: Observation) -> Condition | None:
    """Report a changed StorageClass that starts no move, and so would silently have no effect."""
    for group in observed.layout.groups:
        existing = observed.workload_for(group)
        desired = desired_storage_class(observed, group)
        if existing is None or existing.terminating or not existing.storage_size:
            continue
        used = existing.volume.storage_class
        if used == (desired or "") or planned_move(member_group(observed, group)) is not None:
            continue
        legacy = observed.layout.role_label
        if legacy and desired is None:
            continue  # a recreated StatefulSet names the class that was the default
        current = f"StorageClass {used}" if used else "the default StorageClass"
        remedy = f"To use {desired}, edit any field of the spec to move the data to new volumes."
        if legacy:
            remedy = f"To use {desired}, restore a snapshot into a new cluster."
        elif desired is None:
            remedy = f"Set storageClassName to {used}, or to the class that they should move to."
        return Condition(_TYPE, "False", "StorageClassStays", f"The volumes of {group.name} use {current}. {remedy}")
    return None


def pvcs_of_other_class(observed: Observation, group: NodeGroup) -> list[ObservedPVC]:
    """Return the PVCs of another class that no move replaces. The extra node of a move is removed with its PVC."""
    return [] if group.name == observed.move.group else unmoved_pvcs(member_group(observed, group))


def _pvc_in_other_class(observed: Observation) -> Condition | None:
    """Report a PVC that was retained, restored or left by a move whose record is lost."""
    for group in observed.layout.groups:
        for pvc in pvcs_of_other_class(observed, group):
            message = (
                f"PVC {pvc.name} uses StorageClass {pvc.storage_class}. To move it, set storageClassName to that "
                f"class, and back to {group.storage_class} once the status reports the move."
            )
            return Condition(_TYPE, "False", "StorageClassStays", message)
    return None


def _zones_without_class(observed: Observation) -> list[str]:
    served = {group.zone for group, _ in _classes_in_use(observed)}
    return [zone for zone in observed.layout.zones if zone not in served]


def _zone_without_class(observed: Observation) -> Condition | None:
    """Report zones that get the default class while others have their own, which may be the encrypted one."""
    missing = _zones_without_class(observed)
    if len(missing) in (0, len(observed.layout.zones)) or any(g.storage_class for g in observed.layout.groups):
        return None
    message = f"No StorageClass is named after zone {format_names(missing)}, so its volumes use the default class."
    return Condition(_TYPE, "False", "ZoneClassMissing", message)


def _class_differs(observed: Observation) -> Condition | None:
    """Report storage fields that an existing class of a zone overrides."""
    options = observed.legacy_options
    for group, found in _classes_in_use(observed):
        parameters = {"encrypted": "false", **found.parameters}
        differs = {
            "storage-class": group.node_set.storage.storage_class_name not in (None, found.name, LEGACY_DEFAULT_CLASS),
            "storage-class-provisioner": options.provisioner not in ("", found.provisioner),
            **{name: parameters.get(name) != value for name, value in options.class_parameters.items()},
            "volume-reclaim-policy": options.reclaim_policy not in ("", found.reclaim_policy),
        }
        if fields := [f"storage.{name}" for name, different in differs.items() if different]:
            message = (
                f"Zone {group.zone} uses the existing StorageClass {found.name}, which overrides {', '.join(fields)}."
            )
            return Condition(_TYPE, "False", "ZoneClassDiffers", message)
    return None
