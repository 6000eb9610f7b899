"""Expands nearly full volumes up to a limit, and reports those that cannot grow. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import Struct

from common.control.objects.storage import GrowClaim
from common.control.outcome import format_names
from common.control.plan import Condition, Plan, Step
from common.workload.pvc import ObservedPVC

GROWTH_FACTOR = 1.5  # some clouds allow only a few expansions of a volume per day
GROWTH_POLL_SECONDS = 15.0
MEBIBYTE = 1 << 20


class VolumeUsage(Struct, frozen=True, kw_only=True):
    """How full a PVC is, as its application judges it."""

    pvc: ObservedPVC
    used: int
    """The bytes that it holds, or must keep free for the application to work."""
    nearly_full: bool
    max_size: int = 0
    """In bytes; 0 if it must not grow."""
    expandable: bool = True
    """False if its StorageClass is known not to allow expansion."""

    @property
    def next_size(self) -> int:
        """The size to expand it to, or 0 if it cannot grow now."""
        size = min(int(max(self.pvc.capacity, self.used) * GROWTH_FACTOR), self.max_size) // MEBIBYTE * MEBIBYTE
        possible = self.expandable and size > self.pvc.capacity and self.pvc.may_grow(size) and not self.pvc.growing
        return size if possible else 0


def grow_volumes(usages: Iterable[VolumeUsage]) -> Plan | None:
    """Expand the nearly full volumes. This waits for no window and no other rule: a full disk is an outage."""
    steps = tuple(
        Step(GrowClaim(u.pvc.name, u.pvc.uid, f"{size // MEBIBYTE}Mi"), f"Expanding nearly full PVC {u.pvc.name}", True)
        for u in usages
        if u.nearly_full and (size := u.next_size)
    )
    return Plan(steps, requeue_after=GROWTH_POLL_SECONDS) if steps else None


def grown_volume_bytes(size: int, actual: Iterable[int]) -> int:
    """Return the size that a backup records: that of the largest volume, or 0 if none has outgrown `size`."""
    return max((one for one in actual if one > size), default=0)


def recovery_volume_bytes(size: int, max_size: int, recorded: int = 0, needed: int = 0) -> int:
    """Return the size of a recovered cluster's volumes, which is at most `max_size`, or `size` without one.

    `recorded` is what the lost volumes had grown to, and `needed` is what the restore takes. Either can be unknown.
    """
    wanted = -(-max(recorded, needed) // MEBIBYTE) * MEBIBYTE
    return max(size, min(wanted, max_size))


def exhausted(usages: Iterable[VolumeUsage]) -> list[VolumeUsage]:
    """Return the nearly full volumes that should grow but cannot."""
    return [u for u in usages if u.max_size and u.nearly_full and not u.pvc.growing and not u.next_size]


def growth_condition(usages: Iterable[VolumeUsage], max_size_field: str) -> Condition | None:
    """Return the VolumesHaveRoom condition if a nearly full volume cannot grow."""
    if not (full := exhausted(usages)):
        return None
    remedy = f"Raise {max_size_field}"
    if fixed := next((usage.pvc for usage in full if not usage.expandable), None):
        remedy = f"StorageClass {fixed.storage_class} does not allow expansion; move to another class"
    message = f"PVC {format_names([usage.pvc.name for usage in full])} is nearly full and cannot grow. {remedy}"
    return Condition("VolumesHaveRoom", "False", "MaxSizeReached", message)


def usage_metrics(usages: Sequence[VolumeUsage]) -> dict[str, float]:
    """Return the usage of the fullest volume, as a share of the size that it can grow to."""
    limits = ((u.used, max(u.pvc.capacity, u.max_size if u.expandable else 0)) for u in usages if u.pvc.capacity)
    ratios = [used / limit for used, limit in limits]
    return {"volume_usage_ratio": round(max(ratios), 6)} if ratios else {}
