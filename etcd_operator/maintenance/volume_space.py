"""Keeps a database within its volume, and reports volumes that are full or too small.

On a full volume, etcd exits with "failed to commit tx" and "no space left on device", and does so again at every start
until there is space. The data is intact, so no rule deletes such a volume.
"""

from __future__ import annotations

from common.sdk import Reason
from common.sdk.control import join_names
from common.sdk.volumes import VOLUME_FULL, active_move, full_volume_message
from etcd_operator.api import v1
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance import quota
from etcd_operator.maintenance.quota import MAX_QUOTA_USE
from etcd_operator.membership.observation import Member
from etcd_operator.volumes.move_checks import warn_move_blocked
from etcd_operator.volumes.move_observation import pvcs_to_replace
from etcd_operator.volumes.size import (
    max_volume_bytes,
    recovery_bytes,
    spec_bytes,
)
from etcd_operator.workload.groups import member_group


def default_quota(observed: Observation) -> int:
    """Return the quota in bytes that applies unless the user sets one, or 0 for etcd's default.

    Only a cluster on small volumes or with `maxSize` has one. It shrinks only for a move to smaller volumes, and it
    covers restored data, which would otherwise be read-only. An imported cluster has no small one: a new member with a
    lower quota than the source's would raise NOSPACE for all of them.
    """
    limit = quota.MAX_QUOTA_BYTES if max_volume_bytes(observed) else quota.ETCD_QUOTA_BYTES
    if observed.stateful_set is None and _holds_no_data(observed):
        size = _desired_bytes(observed)
        derived = quota.quota_for_volume(size, limit) if size and observed.spec.import_from is None else 0
        return 0 if derived == quota.ETCD_QUOTA_BYTES else derived
    move = active_move(member_group(observed))
    leaving = pvcs_to_replace(observed)
    shrinks = move is not None and any(pvc.least > move.target.size for pvc in leaving)
    recreating = observed.stateful_set is None and observed.has_quorum
    if move is not None and shrinks and recreating and warn_move_blocked(observed) is None:
        return quota.quota_for_volume(move.target.size, limit)
    holders = (observed.record, observed.stateful_set, *(pvc for pvc in observed.claims if pvc not in leaving))
    before = max((holder.default_quota for holder in holders if holder is not None), default=0)
    size = volume_bytes(observed)
    restoring = observed.recovery_state.restoring
    if move is not None and shrinks:
        size = min(size, move.target.size)
    fitting = quota.quota_for_volume(size, limit) if size else quota.ETCD_QUOTA_BYTES
    if not before:
        return fitting if fitting > quota.ETCD_QUOTA_BYTES else 0
    restored = 0 if restoring is None else int(restoring.chosen.restored_bytes / MAX_QUOTA_USE)
    return max(min(before, quota.MAX_QUOTA_BYTES), min(max(fitting, restored), limit))


def _holds_no_data(observed: Observation) -> bool:
    unused = observed.is_new or (observed.never_had_volumes and observed.recovery_state.restoring is None)
    return unused and not any(pod.address for pod in observed.pods)


def volume_bytes(observed: Observation) -> int:
    """Return the size of the smallest volume, which is the old one until an expansion has ended; 0 if unlimited."""
    sizes = [] if observed.ephemeral else [pvc.least for pvc in observed.claims if not pvc.terminating]
    return min(filter(None, sizes), default=0) or _desired_bytes(observed)


def _desired_bytes(observed: Observation) -> int:
    if observed.ephemeral:
        return quota.empty_dir_limit(observed.spec)
    return recovery_bytes(observed) or spec_bytes(observed)


def quota_in_effect(observed: Observation) -> int:
    """Return the backend quota in bytes, or 0 if it is unknown."""
    return quota.quota_bytes(observed.spec, default_quota(observed))


def warn_quota_exceeds_volume(observed: Observation) -> Reason | None:
    """Report a quota that lets the volumes fill up before etcd rejects writes."""
    size = volume_bytes(observed)
    limit = quota_in_effect(observed)
    needed = quota.volume_for_quota(observed.spec, default_quota(observed), limit)
    if not size or not limit or size >= needed:
        return None
    remedy = f"Increase {size_field(observed)} to {-(-needed // quota.MEBIBYTE)}Mi"
    if (fitting := _fitting_quota(observed, size)) is not None:
        field = "spec.etcd.quotaBackend" if observed.key.kind == v1.KIND.key else "ETCD_QUOTA_BACKEND_BYTES"
        remedy += f", or set {field} to {_mebibytes(fitting) if observed.key.kind == v1.KIND.key else fitting}"
    message = (
        f"Volumes of {_mebibytes(size)} can fill up before the database reaches its quota of {_mebibytes(limit)}, "
        f"because the WAL and defragmentation need space too. {remedy}"
    )
    if skipped := [m.pod for m in observed.own_members if not has_room_to_defragment(observed, m)]:
        message += f". There is no room to defragment {join_names(skipped)}"
    return Reason("QuotaExceedsVolume", message)


def _fitting_quota(observed: Observation, size: int) -> int | None:
    """Return a quota that fits the volumes and holds the data, if there is one."""
    fitting = quota.quota_for_volume(size)
    needed = quota.volume_for_quota(observed.spec, default_quota(observed), fitting)
    holds_data = all(m.db_size <= fitting * MAX_QUOTA_USE for m in observed.members)
    return fitting if needed <= size and holds_data and observed.recovery_state.restoring is None else None


def has_room_to_defragment(observed: Observation, member: Member) -> bool:
    """Whether a copy of the data in use fits next to the database and the WAL.

    A member that already has more than its PVC's size is on storage that does not enforce it.
    """
    pvc = None if observed.ephemeral else observed.pvc_of(member.pod)
    size = volume_bytes(observed) if pvc is None else pvc.capacity or pvc.requested
    if not size or member.db_size + quota.WAL_FILE_BYTES > size:
        return True
    return member.db_size + member.db_size_in_use + quota.MIN_WAL_BYTES <= quota.usable_bytes(size)


def _mebibytes(size: int) -> str:
    return f"{size // quota.MEBIBYTE}Mi"


def is_out_of_space(observed: Observation, member: Member) -> bool:
    """Whether the member is down because its PVC is full."""
    pod = observed.pod(member.pod)
    return not member.alive and not observed.ephemeral and pod is not None and pod.volume_is_full


def warn_volume_full(observed: Observation) -> Reason | None:
    """Report full volumes."""
    full = [pod.name for pod in observed.pods if pod.volume_is_full]
    if not full:
        return None
    if observed.ephemeral:
        message = f"The emptyDir of {join_names(full)} is full. Free space on the node, or raise the volume's sizeLimit"
        return Reason(VOLUME_FULL, message)
    pvcs = [pvc.name for pvc in observed.claims if pvc.pod in full]
    return Reason(VOLUME_FULL, full_volume_message(pvcs or full, size_field(observed)))


def size_field(observed: Observation) -> str:
    """Return what sets the size of the volumes."""
    if observed.ephemeral:
        return "the limit on the emptyDir"
    if observed.key.kind != v1.KIND.key:
        return "the size in spec.pod.persistentVolumeClaimSpec"
    return "spec.storage.size" if observed.spec.storage.claim_spec is None else "the size in spec.storage.claimSpec"
