"""When the members count as stopped, although some pods are stuck on a dead node. Pure.

Such a pod is never force-deleted: its member may still run. It only has to be unable to acknowledge writes.
"""

from __future__ import annotations

from collections.abc import Collection

from etcd_operator.observation import Observation
from etcd_operator.record import Record


def can_restore_without(stuck: Collection[str], record: Record | None, size: int) -> bool:
    """Whether these pods are no quorum of the old cluster, and the others are a quorum of the restored one."""
    if not stuck:
        return True
    voters = sum(held.voter and not held.promised for held in record.held.values()) if record is not None else 0
    return len(stuck) <= voters // 2 and size - len(stuck) > size // 2


def stuck_pods(seen: Observation) -> list[str]:
    """Pods that should have ended, on nodes that do not respond."""
    return [pod.name for pod in seen.pods if pod.overdue]


def members_stopped(seen: Observation) -> bool:
    """Whether no pod is left but stuck ones that the current restore or rebuild can do without."""
    stuck, progress = stuck_pods(seen), seen.progress
    if len(stuck) < len(seen.pods):
        return False
    if progress.restoring is not None:
        return can_restore_without(stuck, seen.record, len(progress.restoring.members))
    return not stuck or (progress.rebuild is not None and progress.rebuild.survivor not in stuck)
