"""The rules that expand, move and delete the volumes of a replicated cluster. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.outcome import REQUEUE_WAIT_SECONDS, proceed, wait
from common.control.plan import Delete, Plan
from common.control.storage import await_expansion, expansion_unsupported, orphan_stateful_set, start_expansion
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.operations.growth import VolumeUsage
from common.operations.window import defer
from common.replicated import objects
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import REMOVED_PVC, ClusterObservation, Member, delete_pod
from common.replicated.rules import leader_must_change
from common.workload.pvc import ObservedPVC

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
    size, moving = observed.spec.storage.size, members_to_move(observed)
    pvcs = [member.pvc for member in observed.members if member.pvc is not None and member not in moving]
    if growing := [pvc for pvc in pvcs if pvc.is_expanding_within(to_bytes(size))]:
        return await_expansion(growing, REQUEUE_WAIT_SECONDS)
    small = next((pvc for pvc in pvcs if pvc.may_grow(to_bytes(size))), None)
    if small is not None and small.storage_class in observed.fixed_classes:
        return Plan(reasons=(expansion_unsupported("spec.storage.size", small),))
    return None if small is None else start_expansion(small, str(size), REQUEUE_WAIT_SECONDS)


def _delete_pvc(observed: ClusterObservation, pvc: ObservedPVC) -> Delete:
    return Delete(PVC.api_version, PVC.kind, observed.key.namespace, pvc.name, pvc.uid)


def delete_removed_volume(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Delete the PVC that `scale_down` has recorded. Its data would be too old if the ordinal were used again."""
    member = next((m for m in observed.removed if m.pvc and m.pvc.uid == observed.state.get(REMOVED_PVC)), None)
    if member is None or member.pvc is None:
        return None
    if member.pod is not None or member.losing_volume:
        return wait("ScalingDown", f"Waiting for {member.name} and its PVC to be deleted")
    if blocker := observed.blocker or f"{member.name} is the leader" * app.is_leader(observed, member):
        return wait("ScalingDown", f"Keeping PVC {member.pvc.name}: {blocker}")
    return proceed("ScalingDown", f"Deleting PVC {member.pvc.name}", _delete_pvc(observed, member.pvc))


def members_to_move(observed: ClusterObservation) -> list[Member]:
    """Return the members whose PVC has another StorageClass than the spec, highest ordinal first."""
    desired = observed.spec.storage.storage_class_name
    return [m for m in reversed(observed.members) if desired and m.pvc and m.pvc.storage_class != desired]


def change_storage_class(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Recreate the StatefulSet, whose claim template is immutable."""
    desired = observed.spec.storage.storage_class_name or ""
    if observed.workload is None or observed.workload.metadata.annotations.get(objects.STORAGE_CLASS, "") == desired:
        return None
    meta = observed.workload.metadata
    successor = objects.stateful_set(app, replace(observed, workload=None), len(observed.members))
    delete = orphan_stateful_set(meta.namespace, meta.name, meta.uid, successor=successor)
    return proceed("MovingVolumes", f"Recreating StatefulSet {meta.name}; its pods keep running", delete)


def move_volume(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Rebuild one member on a new volume, while the others are healthy and so have all the data."""
    moving = members_to_move(observed)
    moving.sort(key=lambda m: (app.is_leader(observed, m), not m.losing_volume, not m.problem))
    member = next(iter(moving), None)
    if member is None or member.pvc is None or observed.workload is None:
        return None
    others = tuple(other for other in observed.members if other is not member)
    if app.is_leader(observed, member) or not others:
        return Plan(reasons=(leader_must_change(member.name),))
    if observed.operations.window.is_closed and not member.losing_volume:
        return defer(f"moving the volume of {member.name}")
    if blocker := replace(observed, members=others).blocker:
        return wait("MovingVolumes", f"Waiting to move the volume of {member.name}: {blocker}")
    message = f"Rebuilding {member.name} on a volume of class {observed.spec.storage.storage_class_name}"
    if not member.losing_volume:
        return proceed("MovingVolumes", message, _delete_pvc(observed, member.pvc))
    running = member.pod is not None and not member.pod.deletion_timestamp
    return proceed("MovingVolumes", message, *([delete_pod(member.pod)] if running and member.pod else []))
