"""The state of a move to another StorageClass or to smaller volumes, and the extra member that it needs."""

from __future__ import annotations

from msgspec.structs import replace

from common.kube.quantity import QuantityError
from common.operations.moves import needs_new_volumes, next_move, resumed_move
from common.workload.move_record import Move, VolumeSpec, recorded_moves
from etcd_operator.api import v1
from etcd_operator.api.versions import LEARNERS_SINCE
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ObservedPvc


def can_move(observed: Observation) -> bool:
    """Whether an edit may replace the volumes. Without learners, an empty member would count toward the quorum."""
    release = observed.template_release
    supported = observed.key.kind == v1.KIND.key and (release is None or release[0] >= LEARNERS_SINCE)
    ephemeral = observed.ephemeral or observed.spec.storage.ephemeral
    return supported and not (ephemeral or observed.never_had_volumes or observed.is_standby)


def template_volume(observed: Observation) -> VolumeSpec | None:
    """Return what the StatefulSet's PVC template was created for."""
    live = observed.stateful_set
    return None if live is None or live.claim_spec is None else VolumeSpec.of(live.asked or live.claim_spec)


def deployed_volume(observed: Observation, desired: VolumeSpec) -> VolumeSpec | None:
    """Return the template, but with any other class than the desired one that a PVC has, as after a lost record."""
    template = template_volume(observed)
    classes = (pvc.storage_class for pvc in observed.claims if not pvc.terminating)
    other = next((name for name in classes if name != desired.storage_class), None)
    return template if template is None or other is None else replace(template, storage_class=other)


def desired_move(observed: Observation) -> Move | None:
    """Return the move that this reconcile records."""
    recorded = _recorded_move(observed)
    before = observed.storage_before_edit
    is_unrequested = recorded is None and before is None
    if (is_unrequested and not any(pvc.pending_move for pvc in observed.claims)) or not can_move(observed):
        return None
    try:
        desired = VolumeSpec.of(v1.pvc_spec(observed.spec.storage))
        template = template_volume(observed)
        if is_unrequested:
            return resumed_move(template, desired, observed.claims)
        if recorded is None and before is not None:  # the template may be missing, or lag behind an expansion
            deployed = deployed_volume(observed, desired)
            previous = VolumeSpec.of(v1.pvc_spec(before))
            template = replace(deployed or previous, size=max(previous.size, deployed.size if deployed else 0))
    except QuantityError:
        return recorded  # a validation rejects the size
    return next_move(recorded, template, desired, observed.claims)


def active_move(observed: Observation) -> Move | None:
    """Return the move that may be carried out, which requires the resource to have its record."""
    move = desired_move(observed)
    recorded = _recorded_move(observed)
    if move is None or recorded is None:
        return None
    return move if move.target == recorded.target and set(move.pvcs) <= set(recorded.pvcs) else None


def pvcs_to_replace(observed: Observation) -> list[ObservedPvc]:
    """Return the PVCs that the move replaces, including those that a scale-down deletes anyway."""
    move = desired_move(observed)
    return [] if move is None else [pvc for pvc in observed.claims if move.replaces(pvc)]


def unmoved_volume(observed: Observation) -> VolumeSpec | None:
    """Return what the volumes are if the spec needs others, but no edit has started a move."""
    if desired_move(observed) is not None:
        return None
    try:
        desired = VolumeSpec.of(v1.pvc_spec(observed.spec.storage))
    except QuantityError:
        return None
    present = deployed_volume(observed, desired)
    return present if present is not None and needs_new_volumes(present, desired) else None


def _recorded_move(observed: Observation) -> Move | None:
    return recorded_moves(observed.meta.annotations).get(observed.key.name)
