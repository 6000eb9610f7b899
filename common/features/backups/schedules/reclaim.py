"""Whether the backups on a PVC would outlive it, and so its namespace. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.control.plan import SpecFinding
from common.features.backups.api import StorageLocation
from common.keys import user_keys

VOLUME_NOT_RETAINED = "VolumeNotRetained"
VOLUME_NOT_CHECKED = "VolumeNotChecked"
_RETAIN_PATCH = '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'


def reclaim_risk(namespace: str, pvc: str, volume: str, policy: str) -> SpecFinding | None:
    """Return a warning unless a PVC's volume is retained. An unbound `volume` and an unknown `policy` are empty."""
    if policy == "Retain" or not (policy or volume):
        return None
    accept = f"kubectl -n {namespace} annotate pvc {pvc} {user_keys.ACCEPT_RECLAIM_POLICY}=true"
    if not policy:
        problem = f"Cannot read the reclaim policy of PersistentVolume {volume}, the volume of PVC {pvc}"
        return SpecFinding(
            VOLUME_NOT_CHECKED, f"{problem}. Make sure that it is Retain, and run: {accept}", error=False
        )
    problem = f"The backups on PVC {pvc} would be deleted with it or its namespace: the reclaim policy is {policy}"
    remedy = "Use a StorageClass with the policy Retain, or change that of the volume once the PVC is bound"
    if volume:
        remedy = f"Run: kubectl patch pv {volume} -p '{_RETAIN_PATCH}'"
    return SpecFinding(VOLUME_NOT_RETAINED, f"{problem}. {remedy}. To accept the risk, run: {accept}", error=False)


def reclaim_finding(risks: Mapping[str, SpecFinding], destination: StorageLocation, path: str) -> SpecFinding | None:
    """Return the warning about the PVC of a destination, which is the field `path`."""
    risk = risks.get(destination.name) if destination.volume is not None else None
    return None if risk is None else replace(risk, field=f"{path}.volume.claimName")
