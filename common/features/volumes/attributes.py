"""Gives existing PVCs the VolumeAttributesClass in the spec, while their pods run. Pure.

Kubernetes accepts the change only for a bound PVC, and does not let it be unset once it has taken effect.
Source: Kubernetes, "Volume Attributes Classes".
"""

from __future__ import annotations

from collections.abc import Iterator

from common.control.objects.storage import ChangeClaim
from common.control.outcome import proceed, wait
from common.control.plan import Plan
from common.control.prediction import SimulatedCluster
from common.features.volumes.expansion import POLL_SECONDS
from common.features.volumes.moves import replaced_pvcs
from common.features.volumes.observation import Volumes
from common.json_types import JsonDict
from common.text import format_names
from common.workload.pvc import ObservedPVC

MODIFYING_VOLUMES = "ModifyingVolumes"
VOLUMES_NOT_MODIFIED = "VolumesNotModified"


class ModifyClaim(ChangeClaim, frozen=True):
    """Set the volumeAttributesClassName of a PVC."""

    attributes_class: str

    def spec_patch(self) -> JsonDict:
        """Return the class."""
        return {"volumeAttributesClassName": self.attributes_class}

    def is_done(self, pvc: ObservedPVC) -> bool:
        """Whether the PVC requests the class."""
        return pvc.attributes_class == self.attributes_class

    def predict(self, cluster: SimulatedCluster) -> None:
        """The storage driver applies the class."""
        name = self.attributes_class
        cluster.change_pvc(self.claim, attributes_class=name, current_attributes_class=name)
        cluster.note(f"The VolumeAttributesClass of the existing PVCs changes to {name}, one at a time.")


def modify(volumes: Volumes) -> Plan | None:
    """Modify one volume at a time, so that a class that the storage driver rejects affects only one PVC."""
    outdated = list(_outdated_pvcs(volumes))
    if not outdated:
        return None
    for pvc, desired in outdated:
        if pvc.attributes_class == desired:
            return _await_driver(pvc)
    pvc, desired = outdated[0]
    names = format_names([other.name for other, name in outdated if name == desired])
    message = f"Changing the VolumeAttributesClass of PVC {names} to {desired}, one at a time"
    return proceed(MODIFYING_VOLUMES, message, ModifyClaim(pvc.name, pvc.uid, desired), requeue_after=POLL_SECONDS)


def _outdated_pvcs(volumes: Volumes) -> Iterator[tuple[ObservedPVC, str]]:
    """Yield each PVC with its desired class. One that a move replaces may belong to another storage driver."""
    for group in volumes.groups:
        if group.volume is None or not (desired := group.volume.attributes_class):
            continue
        replaced = replaced_pvcs(group)
        for pvc in group.active_pvcs:
            is_current = pvc.attributes_class == pvc.current_attributes_class == desired
            if not is_current and pvc.capacity and not pvc.terminating and pvc not in replaced:
                yield pvc, desired


def _await_driver(pvc: ObservedPVC) -> Plan:
    change = f"PVC {pvc.name} to VolumeAttributesClass {pvc.attributes_class}"
    details = f"; {pvc.complaint}" if pvc.complaint else ""
    if pvc.modification_status not in ("Pending", "Infeasible"):
        return wait(MODIFYING_VOLUMES, f"Waiting for the storage driver to change {change}{details}", POLL_SECONDS)
    message = (
        f"The change of {change} is {pvc.modification_status}{details}. Check that the class exists and suits the "
        "storage driver, or correct volumeAttributesClassName"
    )
    return wait(VOLUMES_NOT_MODIFIED, message, POLL_SECONDS)
