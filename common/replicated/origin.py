"""Which data a cluster has, where it came from, and which of its volumes hold it. Pure.

The state has the first two. A PVC gets them as annotations once its member is healthy, so they survive the state.
"""

from __future__ import annotations

import msgspec
from msgspec import Struct

from common.control.objects.storage import AnnotateClaim
from common.features.backups.lineage.model import Ancestry
from common.keys import core_keys
from common.replicated.api import SnapshotInfo
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, RESTORED, ClusterObservation, Member
from common.replicated.refresh_record import is_replacing
from common.workload.manifests import decode_or_none

KEY = "TRIAD_ORIGIN"
DATA_ID = core_keys.DATA_ID
ORIGIN = core_keys.DATA_ORIGIN
RESTORE_TARGET = core_keys.RESTORE_TARGET
"""On a PVC that was created for a restore."""
REPLICATED_DATA_ID = core_keys.REPLICATED_DATA_ID
"""On the state, once all PVCs have had this ID. From then on, a PVC without one is new."""


class Origin(Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """The restore that filled the cluster, or the request to start empty."""

    snapshot: SnapshotInfo | None = None
    ancestry: Ancestry
    left_out: str = ""
    """Describes the other backups at its source, whose data it does not have."""

    def encode(self) -> str:
        """Return the value to store."""
        return msgspec.json.encode(self).decode()


def recorded(observed: ClusterObservation) -> Origin | None:
    """Return the origin of a cluster that was restored or has started over."""
    return decode_or_none(observed.state.get(KEY) or _volume_annotation(observed, ORIGIN), Origin)


def data_id(observed: ClusterObservation) -> str:
    """Return the UID of the first resource on these PVCs. By it, a recreated resource keeps its backups' prefix."""
    uid = observed.resource.metadata.uid
    has_volumes = any(member.pvc and not member.pvc.waits for member in observed.members)
    if BOOTSTRAP not in observed.state and not has_volumes:
        return uid  # with an earlier ID, the snapshots of an empty cluster would expire those of that data
    return _state_annotation(observed, DATA_ID) or _volume_annotation(observed, DATA_ID) or uid


def state_annotations(observed: ClusterObservation) -> dict[str, str]:
    """Return what the state ConfigMap says about the data."""
    annotations = {DATA_ID: data_id(observed)}
    if (_was_replicated(observed) or all(map(has_data, observed.members))) and not is_replacing(observed):
        annotations[REPLICATED_DATA_ID] = annotations[DATA_ID]
    return annotations


def volume_marks(observed: ClusterObservation, origin: Origin | None) -> dict[str, str]:
    """Return the annotations of a PVC that has the data."""
    marks = {DATA_ID: data_id(observed)}
    return marks if origin is None else {**marks, ORIGIN: origin.encode()}


def missing_marks(app: ReplicatedApplication, observed: ClusterObservation) -> list[AnnotateClaim]:
    """Return the calls for the PVCs of the healthy members that stay."""
    if observed.state.get(BOOTSTRAP) != "" or (observed.spec.snapshots and has_only_new_volumes(observed)):
        return []
    marks = volume_marks(observed, recorded(observed))
    size = max(observed.spec.size, 2)  # while a single member moves, the extra one has the only copy
    kept = (m for n, m in enumerate(observed.members) if n < size or app.is_leader(observed, m))
    return [
        AnnotateClaim(member.pvc.name, member.pvc.uid, marks)
        for member in kept
        if member.pvc and not member.problem and not marks.items() <= member.pvc_annotations.items()
    ]


def has_data(member: Member) -> bool:
    """Whether a member's PVC was filled by a restore, or the member has been healthy on it."""
    return DATA_ID in member.pvc_annotations


def has_new_volume(observed: ClusterObservation, member: Member) -> bool:
    """Whether a member's PVC is known not to be one of those that have had the data."""
    if member.pvc is None or has_data(member):
        return False
    return _was_replicated(observed) or _was_restored(observed)


def has_only_new_volumes(observed: ClusterObservation) -> bool:
    """Whether no PVC is left to copy from. A member that is healthy nevertheless may have started empty."""
    members = [member for member in observed.members if member.pvc or member.has_unmanaged_pvc]
    return bool(members) and all(has_new_volume(observed, member) for member in members)


def first_copy(observed: ClusterObservation) -> Member | None:
    """Return the member that serves a restored cluster until all others have copied its data."""
    if not _was_restored(observed) or _was_replicated(observed):
        return None
    return _best_copy(observed)


def snapshot_member(app: ReplicatedApplication, observed: ClusterObservation) -> Member | None:
    """Return the member to take snapshots from, if the Service could lead to one that still copies the data."""
    is_copying = any(has_new_volume(observed, member) for member in observed.members)
    return _best_copy(observed) if app.leader is None and is_copying else None


def lacks_snapshot_source(observed: ClusterObservation) -> bool:
    """Whether a snapshot could only come from a new volume. It needs no probe."""
    leader = observed.resource.status.get("leader")
    candidates = [observed.member(leader)] if leader else observed.members
    return not any(map(has_data, candidates)) and any(has_new_volume(observed, member) for member in candidates)


def _best_copy(observed: ClusterObservation) -> Member:
    return max(observed.members, key=lambda member: (has_data(member), has_data(member) and member.ready))


def _was_restored(observed: ClusterObservation) -> bool:
    return KEY in observed.state and RESTORED in observed.state


def _was_replicated(observed: ClusterObservation) -> bool:
    return _state_annotation(observed, REPLICATED_DATA_ID) == data_id(observed)


def _state_annotation(observed: ClusterObservation, name: str) -> str:
    return "" if observed.state_metadata is None else observed.state_metadata.annotations.get(name, "")


def _volume_annotation(observed: ClusterObservation, name: str) -> str:
    return next(filter(None, (member.pvc_annotations.get(name) for member in observed.members)), "")
