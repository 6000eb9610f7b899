"""What a PVC records about the restore that filled it. Unlike a status, this survives a recreated resource."""

from __future__ import annotations

from collections.abc import Iterable

from common.sdk import ObjectMeta
from common.sdk.resources import prom_keys

STATE_ANNOTATION = prom_keys.RESTORE_STATE
UNFINISHED = "Unfinished"
"""No server has started on the volume, and it may hold only a part of the data."""
COMPLETE = "Complete"
ABANDONED = "Abandoned"
"""The user has started the server without waiting for the data."""
UNKNOWN = "Unknown"
"""The restore recorded no state, and no server was running on the volume when the operator found it."""
ANCESTRY_ANNOTATION = prom_keys.ANCESTRY


def stored_ancestry(pvcs: Iterable[ObjectMeta]) -> str:
    """Return the encoded ancestry of a server, which any of its PVCs can have, or an empty string."""
    newest_first = sorted(pvcs, key=lambda pvc: (pvc.creation_timestamp, pvc.name), reverse=True)
    return next(filter(None, (pvc.annotations.get(ANCESTRY_ANNOTATION) for pvc in newest_first)), "")
