"""The rules that expand the volumes of a replicated cluster. Pure."""

from __future__ import annotations

from common.control.admission import Operation, OperationType
from common.control.objects.storage import await_expansion, expansion_unsupported, start_expansion
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Plan
from common.kube.quantity import to_bytes
from common.operations.growth import VolumeUsage, grow_volumes, recovery_volume_bytes
from common.replicated import objects, origin
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import CORE, ClusterObservation
from common.replicated.volume_record import members_to_move
from common.snapshot.formats.listing import StoredSnapshot

NEARLY_FULL = 0.8


def usages(app: ReplicatedApplication, observed: ClusterObservation) -> list[VolumeUsage]:
    """Return how full the volumes of the answering members are."""
    limit = to_bytes(observed.spec.storage.max_size or 0)
    return [
        VolumeUsage(
            pvc=member.pvc,
            used=(used := app.used_bytes(member.facts)),
            nearly_full=used >= NEARLY_FULL * member.pvc.capacity,
            max_size=limit,
            expandable=member.pvc.storage_class not in observed.fixed_classes,
        )
        for member in observed.members
        if app.used_bytes is not None and member.facts is not None and member.pvc and member.pvc.capacity
    ]


def expand(observed: ClusterObservation) -> Plan | None:
    """Expand one PVC at a time to the size in the spec. This waits for no other rule: a member may be out of space."""
    size = observed.spec.storage.size
    moving = members_to_move(observed)
    pvcs = [member.pvc for member in observed.members if member.pvc is not None and member not in moving]
    if growing := [pvc for pvc in pvcs if pvc.is_expanding_within(to_bytes(size))]:
        return await_expansion(growing, REQUEUE_WAIT_SECONDS)
    small = next((pvc for pvc in pvcs if pvc.may_grow(to_bytes(size))), None)
    if small is not None and small.storage_class in observed.fixed_classes:
        return Plan(reasons=(expansion_unsupported("spec.storage.size", small),))
    return None if small is None else start_expansion(small, str(size), REQUEUE_WAIT_SECONDS)


def restored_bytes(size: int, max_size: int, snapshot: StoredSnapshot) -> int:
    """Return the size of a volume for a snapshot. If that has no record of its volumes, its own size is a hint."""
    return recovery_volume_bytes(size, max_size, snapshot.volume_bytes, int((snapshot.size or 0) / NEARLY_FULL))


def _make_room_for_copy(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """A new PVC has the size in the spec. If the data has outgrown that, its member never gets to report its usage."""
    fullest = max(usages(app, observed), key=lambda usage: usage.used, default=None)
    if fullest is None:
        return None
    size = min(fullest.pvc.least, fullest.max_size)
    for pvc in (m.pvc for m in observed.members if m.pvc and m.facts is None and origin.has_new_volume(observed, m)):
        is_too_small = fullest.used >= NEARLY_FULL * pvc.capacity
        if is_too_small and pvc.may_grow(size) and pvc.storage_class not in observed.fixed_classes:
            return start_expansion(pvc, objects.quantity(size), REQUEUE_WAIT_SECONDS)
    return None


def grow(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Expand the volumes after an edit, or because they are nearly full."""
    return expand(observed) or grow_volumes(usages(app, observed)) or _make_room_for_copy(app, observed)


def growth_operation(app: ReplicatedApplication, observed: ClusterObservation) -> Operation | None:
    """Return the expansion that is due or under way."""
    plan = grow(app, observed)
    obstacle = ""
    if plan is None:
        size = to_bytes(observed.spec.storage.size)
        pvcs = (member.pvc for member in observed.members if member.pvc and member.losing_volume)
        small = next((pvc for pvc in pvcs if pvc.capacity < size), None)
        if small is None:
            return None
        obstacle = f"PVC {small.name}, which is being deleted"
    elif any(reason.code == "VolumesCannotGrow" for reason in plan.reasons):
        obstacle = "a StorageClass that allows it"
    elif observed.operations.hibernation.stopped:
        obstacle = "the pods to start"
    return Operation(OperationType.GROWTH, "the expansion of the volumes", obstacle=obstacle, identity=CORE)
