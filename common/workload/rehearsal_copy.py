"""Names and recognizes the disposable cluster of a rehearsal. Pure."""

from __future__ import annotations

import hashlib

from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.workload.manifests import decode_or_none

REHEARSAL_UID = core_keys.REHEARSAL_UID
REHEARSAL_DEADLINE = core_keys.REHEARSAL_DEADLINE


def copy_name(rehearsal_uid: str) -> str:
    """Return the name of a rehearsal's copy. No pattern that matches the original's name by its prefix matches it."""
    return f"rehearsal-{hashlib.sha256(rehearsal_uid.encode()).hexdigest()[:6]}"


def is_rehearsal_copy(cluster: ObjectMeta) -> bool:
    """Whether a cluster is the copy of a rehearsal. One that has lost its owner must stay isolated, too."""
    uid = cluster.annotations.get(REHEARSAL_UID)
    return uid is not None and cluster.name == copy_name(uid)


def orphan_deadline(cluster: ObjectMeta) -> int | None:
    """Return when to delete a copy that was orphaned or imported, or None for any other cluster."""
    if cluster.owner_references or not is_rehearsal_copy(cluster):
        return None
    return decode_or_none(cluster.annotations.get(REHEARSAL_DEADLINE, ""), int)
