"""Builds the input of the volumes feature. Sizes are in Gi."""

from common.features.volumes.observation import StorageClasses, Usage, Volumes
from common.workload.group import Group, GroupMember
from common.workload.pvc import ObservedPVC
from common.workload.volume_spec import VolumeSpec

GI = 1 << 30
FIXED = StorageClasses(fixed=frozenset({"slow"}))


def group(*sizes, size=8, max_size=0, storage_class="slow", name="db", pvc=None, **fields):
    """Each of `sizes` is that of a PVC of the class `slow`, or its request and its capacity."""
    members = []
    for ordinal, one in enumerate(sizes):
        requested, capacity = one if isinstance(one, tuple) else (one, one)
        pod = f"{name}-{ordinal}"
        claim = ObservedPVC(
            name=pod,
            uid=f"uid-{pod}",
            requested=requested * GI,
            capacity=capacity * GI,
            waits=not capacity,
            **{"storage_class": "slow", **(pvc or {})},
        )
        members.append(GroupMember(ordinal=ordinal, name=pod, pvc=claim))
    return Group(
        name=name,
        members=tuple(members),
        volume=VolumeSpec(storage_class, size * GI),
        max_size=max_size * GI,
        **{"count": len(members), **fields},
    )


def moving(*sizes, **fields):
    """A group that an edit moves from volumes of 8Gi of the class `slow` to the class `fast`."""
    defaults = {"storage_class": "fast", "movable": True, "previous": VolumeSpec("slow", 8 * GI), "edited": True}
    return group(*sizes, **defaults | fields)


def nearly_full(one, used=7, **fields):
    """The volumes of a group whose first PVC is nearly full."""
    return Volumes(groups=[one], usage={"db-0": Usage(used=used * GI, nearly_full=True)}, **fields)
