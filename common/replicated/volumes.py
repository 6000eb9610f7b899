"""Tells the volumes feature how full the volumes of a replicated cluster are. Pure."""

from __future__ import annotations

from common.features.backups.formats.listing import StoredSnapshot
from common.features.volumes.moves import move_problem
from common.features.volumes.observation import Usage, Volumes
from common.features.volumes.recovery import recovery_volume_bytes
from common.replicated import origin
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.replicated.volume_record import member_group, storage_classes
from common.resources.class_meta import max_volume_bytes

NEARLY_FULL = 0.8


def volumes(app: ReplicatedApplication, observed: ClusterObservation) -> Volumes:
    """Return the volumes of the members."""
    group = member_group(observed)
    classes = storage_classes(observed)
    usage = _usage(app, observed)
    problem = move_problem(group, classes, needed=max((one.used or 0 for one in usage.values()), default=0))
    limit = max_volume_bytes(observed.resource.metadata)
    return Volumes(
        groups=(group,), classes=classes, usage=usage, size_limit=limit, move_problems=[problem] if problem else []
    )


def _usage(app: ReplicatedApplication, observed: ClusterObservation) -> dict[str, Usage]:
    """A new PVC has the size in the spec. If the data has outgrown that, its member never gets to report its usage."""
    if app.used_bytes is None:
        return {}
    bound = [(member, member.pvc) for member in observed.members if member.pvc and member.pvc.capacity]
    measured = [(pvc, app.used_bytes(member.facts)) for member, pvc in bound if member.facts is not None]
    if not measured:
        return {}
    usage = {pvc.name: Usage(used=used, nearly_full=used >= NEARLY_FULL * pvc.capacity) for pvc, used in measured}
    fullest, most = max(measured, key=lambda entry: entry[1])
    for member, pvc in bound:
        if member.facts is None and origin.has_new_volume(observed, member) and most >= NEARLY_FULL * pvc.capacity:
            usage[pvc.name] = Usage(required=fullest.least)
    return usage


def restored_bytes(size: int, max_size: int, snapshot: StoredSnapshot) -> int:
    """Return the size of a volume for a snapshot. If that has no record of its volumes, its own size is a hint."""
    return recovery_volume_bytes(size, max_size, snapshot.volume_bytes, int((snapshot.size or 0) / NEARLY_FULL))
