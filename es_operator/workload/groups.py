"""The cluster in the workload model: one group for each node group that has a StatefulSet."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk.engine import Group, VolumeFields, group_members, once_per_observation
from common.sdk.kube import QuantityError, to_bytes
from common.sdk.volumes import VolumeSpec, new_pvc_spec
from es_operator.cluster.observation import Observation
from es_operator.workload.layout import NodeGroup

_LEGACY_FIELDS = VolumeFields(size="data-volume-size or master-volume-size")


@once_per_observation
def groups(observed: Observation) -> Sequence[Group]:
    """Declare the workload to the shared features."""
    return [member_group(observed, group) for group in observed.layout.groups if group.workload == "StatefulSet"]


def member_group(observed: Observation, group: NodeGroup) -> Group:
    """Return the desired nodes of a node group, with the extra node of a move.

    A StatefulSet that does not record what it was created for may differ from the spec because an earlier release
    refused the change. Its move therefore starts only with an edit.
    """
    existing = observed.workload_for(group)
    template = None if existing is None or existing.terminating else existing.volume
    may_start_move = existing is not None and (existing.created_for is not None or observed.edited)
    volume, max_size = _desired_volume(observed, group)
    pvcs = {pvc.node: pvc for pvc in observed.claims if pvc.group == group.name}
    movable = not observed.layout.role_label and not group.ephemeral
    return Group(
        name=group.name,
        count=group.count,
        members=group_members(group.name, range(len(group.nodes)), observed.pods, pvcs.get),
        volume=volume,
        max_size=max_size,
        fields=_fields(observed, group),
        template=template,
        movable=movable,
        may_shrink=movable and (may_start_move or group.name in observed.moves),
        previous=template if may_start_move else None,
        recorded_move=observed.moves.get(group.name),
        edited=observed.has_unaccepted_edit,
    )


def _desired_volume(observed: Observation, group: NodeGroup) -> tuple[VolumeSpec | None, int]:
    """Return the volume and its maximum size. The class of a legacy resource depends on those that exist."""
    if group.ephemeral:
        return None, 0
    storage = group.node_set.storage
    if observed.layout.role_label:
        storage = replace(storage, storage_class_name=None)
    try:
        return VolumeSpec.of(new_pvc_spec(storage)), to_bytes(storage.max_size or 0)
    except QuantityError:
        return None, 0  # a validation rejects the size


def _fields(observed: Observation, group: NodeGroup) -> VolumeFields:
    if observed.layout.role_label:
        return _LEGACY_FIELDS
    index = [node_set.name for node_set in observed.hub.node_sets].index(group.node_set.name)
    path = f"spec.nodeSets[{index}].storage"
    return VolumeFields(size=f"{path}.size", storage_class=f"{path}.storageClassName", max_size=f"{path}.maxSize")
