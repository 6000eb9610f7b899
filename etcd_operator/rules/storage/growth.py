"""Expands the volumes up to `spec.storage.maxSize` as the database grows."""

from __future__ import annotations

from msgspec.structs import replace

from common.operations.growth import VolumeUsage, grow_volumes
from common.sdk import Plan
from etcd_operator.objects import quota
from etcd_operator.objects.volume_size import (
    GROWTH_THRESHOLD,
    max_volume_bytes,
)
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ObservedPvc
from etcd_operator.observation.state import Expansion
from etcd_operator.rules.state.record import save_state_before
from etcd_operator.rules.state.volume_space import quota_in_effect

RETRY_SECONDS = 60.0
RESTART_TIMEOUT_SECONDS = 600.0
"""A member that exited on a full volume still looks full after an expansion, until the kubelet has restarted it."""


def volume_usages(observed: Observation) -> list[VolumeUsage]:
    """Return the usage of each PVC. Every member needs room for the largest database, a new one too."""
    database = observed.database_bytes
    needed = quota.volume_for_database(int(database / GROWTH_THRESHOLD))
    limit = quota.MAX_QUOTA_BYTES if quota.follows_volume(observed.spec) else quota_in_effect(observed)
    enough = quota.volume_for_database(limit or quota.MAX_QUOTA_BYTES)
    return [
        VolumeUsage(
            pvc=pvc,
            used=quota.volume_for_database(database),
            nearly_full=(database > 0 and pvc.capacity < min(needed, enough)) or _is_full(observed, pvc),
            max_size=max_volume_bytes(observed),
            expandable=observed.expandable is not False,
        )
        for pvc in ([] if observed.ephemeral else observed.claims)
        if pvc.capacity and not pvc.terminating
    ]


def _is_full(observed: Observation, pvc: ObservedPvc) -> bool:
    pod = observed.pod(pvc.pod)
    last = observed.maintenance_state.expanded.get(pvc.pod)
    just_grown = last is not None and last.size < pvc.capacity and observed.now - last.time < RESTART_TIMEOUT_SECONDS
    return pod is not None and pod.volume_is_full and not just_grown


def grow_full_volume(observed: Observation) -> Plan | None:
    """Expand one nearly full PVC at a time, the smallest first."""
    max_size = max_volume_bytes(observed)
    if not max_size or any(pvc.is_expanding_within(max_size) for pvc in observed.claims):
        return None
    usages = {usage.pvc.name: usage for usage in volume_usages(observed)}
    for pvc in sorted(observed.claims, key=lambda c: (c.capacity, c.ordinal)):
        if pvc.name in usages and (plan := grow_volumes([usages[pvc.name]])) is not None:
            return _with_record(observed, pvc, plan)
    return None


def _with_record(observed: Observation, pvc: ObservedPvc, plan: Plan) -> Plan:
    """Record the expansion first, unless this is a retry: a write in each reconcile would defeat the backoff."""
    last = observed.maintenance_state.expanded.get(pvc.pod)
    if last is not None and last.size == pvc.capacity and observed.now - last.time < RETRY_SECONDS:
        return plan
    expanded = {**observed.maintenance_state.expanded, pvc.pod: Expansion(pvc.capacity, observed.now)}
    return save_state_before(observed, replace(observed.maintenance_state, expanded=expanded), plan)
