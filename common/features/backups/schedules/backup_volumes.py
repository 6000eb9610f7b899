"""Whether pods can mount the PVC of a destination. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

from common.control.plan import Reason
from common.features.backups.api import StorageLocation

ClaimState = Literal["missing", "exclusive", "shared"]
"""A PVC that is being deleted counts as missing, because no new pod can mount it."""
VOLUME_MISSING = "VolumeMissing"
VOLUME_NOT_SHARED = "VolumeNotShared"


def volume_problem(volumes: Mapping[str, ClaimState], destination: StorageLocation, sharers: str = "") -> Reason | None:
    """Return why the destination's PVC is unusable. `sharers` names the pods that mount it at once, if several do."""
    state = volumes.get(destination.name) if destination.volume else None
    name = destination.name
    if state == "missing":
        return Reason(VOLUME_MISSING, f"PVC {name} does not exist or is being deleted; create it")
    if state == "exclusive" and sharers:
        problem = f"PVC {name} is not ReadWriteMany, but {sharers} mount it at the same time"
        return Reason(VOLUME_NOT_SHARED, f"{problem}; use a PVC that is, or a bucket")
    return None
