"""Tells the volumes feature how full the volumes are, and records their growth."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Plan, Reason
from common.sdk.classes import max_volume_bytes
from common.sdk.engine import once_per_observation
from common.sdk.volumes import Usage, Volumes, each_volume, growing_now, unsupported_expansion
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_state_before
from etcd_operator.cluster.state import Expansion
from etcd_operator.maintenance import quota
from etcd_operator.maintenance.volume_space import quota_in_effect
from etcd_operator.membership.observation import ObservedPvc
from etcd_operator.volumes.move_checks import warn_move_blocked
from etcd_operator.volumes.size import GROWTH_THRESHOLD
from etcd_operator.workload.groups import groups

RETRY_SECONDS = 60.0
RESTART_TIMEOUT_SECONDS = 600.0
"""A member that exited on a full volume still looks full after an expansion, until the kubelet has restarted it."""


@once_per_observation
def volumes(observed: Observation) -> Volumes:
    """Return the volumes of the members."""
    problem = warn_move_blocked(observed)
    return Volumes(
        groups=groups(observed),
        classes=observed.storage_classes,
        usage=_usage(observed),
        size_limit=max_volume_bytes(observed.meta),
        move_problems=[problem] if problem else [],
    )


def _usage(observed: Observation) -> dict[str, Usage]:
    """Every member needs room for the largest database, a new one too."""
    database = observed.database_bytes
    needed = quota.volume_for_database(int(database / GROWTH_THRESHOLD))
    limit = quota.MAX_QUOTA_BYTES if quota.follows_volume(observed.spec) else quota_in_effect(observed)
    enough = quota.volume_for_database(limit or quota.MAX_QUOTA_BYTES)
    return {
        pvc.name: Usage(
            used=quota.volume_for_database(database) if database else None,
            nearly_full=(database > 0 and pvc.capacity < min(needed, enough)) or _is_full(observed, pvc),
            full=_is_full(observed, pvc),
        )
        for pvc in observed.claims
        if pvc.capacity and not pvc.terminating
    }


def _is_full(observed: Observation, pvc: ObservedPvc) -> bool:
    pod = observed.pod(pvc.pod)
    last = observed.maintenance_state.expanded.get(pvc.pod)
    just_grown = last is not None and last.size < pvc.capacity and observed.now - last.time < RESTART_TIMEOUT_SECONDS
    return pod is not None and pod.volume_is_full and not just_grown


def warn_expansion_unsupported(observed: Observation) -> Reason | None:
    """Report PVCs that cannot get the size in the spec, also while no rule acts."""
    return unsupported_expansion(Volumes(groups=groups(observed), classes=observed.storage_classes))


def record_growth(observed: Observation) -> Plan | None:
    """Record the nearly full volumes before they grow."""
    if observed.spec.storage.max_size is None:
        return None
    growing = {volume.pvc.name for volume in growing_now(each_volume(volumes(observed)))}
    pvcs = [pvc for pvc in observed.claims if pvc.name in growing and not _is_retry(observed, pvc)]
    if not pvcs:
        return None
    state = observed.maintenance_state
    expanded = state.expanded | {pvc.pod: Expansion(pvc.capacity, observed.now) for pvc in pvcs}
    return save_state_before(observed, replace(state, expanded=expanded), Plan())


def _is_retry(observed: Observation, pvc: ObservedPvc) -> bool:
    """A retry is not recorded, because a write in each reconcile would defeat the backoff."""
    last = observed.maintenance_state.expanded.get(pvc.pod)
    return last is not None and last.size == pvc.capacity and observed.now - last.time < RETRY_SECONDS
