"""Reads the StorageClasses that an expansion, a move or a new PVC depends on."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress

from common.features.volumes.moves import allows_static_moves, planned_move
from common.features.volumes.observation import StorageClasses
from common.features.volumes.validation import STORAGE_SHRINKS
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import STORAGE_CLASS
from common.resources.kind import CustomResource
from common.workload.group import Group

NO_PROVISIONER = "kubernetes.io/no-provisioner"


class StorageClass(Object, rename="camel", kw_only=True):
    """The part of a StorageClass that the operators read."""

    allow_volume_expansion: bool = False
    provisioner: str = ""


async def observe_classes(groups: Sequence[Group], resource: ObjectMeta, lookup: Lookup | None) -> StorageClasses:
    """Return what is known about the classes that matter now. Volumes that match the spec cause no request."""
    if lookup is None:
        return StorageClasses()
    found: dict[str, StorageClass | None] = {}
    for name in {name for group in groups for name in _relevant_classes(group) if name}:
        with suppress(LookupForbidden):
            found[name] = await lookup.get(STORAGE_CLASS, None, name, StorageClass)
    absent = {name for name, one in found.items() if one is None}
    expandable = {name for name, one in found.items() if one is not None and one.allow_volume_expansion}
    static = {name for name, one in found.items() if one is not None and one.provisioner == NO_PROVISIONER}
    statically_bound = {pvc.storage_class for g in groups for pvc in g.pvcs if pvc.capacity and not pvc.provisioned}
    static |= absent if allows_static_moves(resource) else absent & statically_bound
    return StorageClasses(
        expandable=frozenset(expandable),
        fixed=frozenset(found.keys() - expandable),
        static=frozenset(static),
        missing=frozenset(absent - static),
    )


def was_shrinking_refused(resource: CustomResource) -> bool:
    """Whether the status rejects the size in this spec, as a release without moves did. Only a new edit starts one."""
    accepted = resource.condition("Accepted")
    is_current = resource.submitted is None and accepted.get("observedGeneration") == resource.metadata.generation
    return is_current and accepted.get("reason") == STORAGE_SHRINKS


def _relevant_classes(group: Group) -> Iterator[str]:
    if group.volume is None:
        return
    limit = max(group.volume.size, group.max_size)
    yield from (pvc.storage_class for pvc in group.pvcs if pvc.requested < limit or not pvc.capacity)
    if group.lacks_volumes or planned_move(group) is not None:
        yield group.volume.storage_class
