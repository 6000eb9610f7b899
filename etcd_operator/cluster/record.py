"""Computes the next persisted record and the number of replicas."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.sdk import Action, Apply, Manifest, Plan, Reason, Step
from common.sdk.control import REQUEUE_SOON_SECONDS
from etcd_operator.api.versions import MinorVersion
from etcd_operator.cluster.calls import PromoteMember, RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import (
    SOURCE_MEMBER_PREFIX,
    UNKNOWN_MEMBER_PREFIX,
    ClusterRecord,
    MaintenanceState,
    MemberVolume,
    pod_of_url,
)
from etcd_operator.maintenance.volume_space import default_quota
from etcd_operator.membership.observation import MAX_MEMBERS, DataFault, Member, VolumeState
from etcd_operator.quorum_loss.lost_record import with_surviving_membership
from etcd_operator.quorum_loss.quorum import quorum_is_lost
from etcd_operator.restore.first_data import starts_over_empty
from etcd_operator.restore.progress import next_recovery_state, recovery_replicas
from etcd_operator.restore.recovery import RecoveryState
from etcd_operator.upgrade.v2_log import last_v2_entry
from etcd_operator.volumes.move_checks import desired_size
from etcd_operator.workload.names import peer_url
from etcd_operator.workload.objects import maintenance_config_map, members_config_map

UNKNOWN_MEMBER_ID = 0
"""Marks a volume with unknown contents, on which no member may start."""


def next_record(observed: Observation) -> ClusterRecord:
    """Return the record that this reconcile persists."""
    recovery = next_recovery_state(observed, quorum_lost=quorum_is_lost(observed))
    return replace(
        _membership_record(observed),
        recovery=recovery,
        importing=observed.import_state,
        default_quota=default_quota(observed),
    )


def next_record_with_release(observed: Observation) -> ClusterRecord:
    """Return the next record with the recorded version and image, for a step that does not select a release."""
    recorded = observed.record or ClusterRecord(())
    return replace(next_record(observed), version=recorded.version, image=recorded.image)


def with_pending_votes(record: ClusterRecord, actions: Iterable[Action]) -> ClusterRecord:
    """Record the members that these actions promote or remove as uncertain voters, until the member list is read again.

    Otherwise an interrupted reconcile would leave too few voters on record, and quorum could seem lost.
    """
    volumes = dict(record.volumes)
    for action in actions:
        if not isinstance(action, PromoteMember | RemoveMember) or (recorded := volumes.get(action.pod)) is None:
            continue
        if recorded.voter if isinstance(action, RemoveMember) else not recorded.voter:
            volumes[action.pod] = replace(recorded, voter=True, vote_uncertain=True)
    return replace(record, volumes=volumes)


def _membership_record(observed: Observation) -> ClusterRecord:
    if observed.is_standby:
        return ClusterRecord((), True)  # no member may start empty
    if observed.has_quorum:
        cluster_id = observed.cluster_id or (observed.record.cluster_id if observed.record else 0)
        return ClusterRecord(
            _initial_cluster(observed),
            True,
            cluster_id,
            _member_volumes(observed),
            _cluster_minor(observed),
            v2_log=last_v2_entry(observed),
        )
    if observed.is_new or starts_over_empty(observed):
        return ClusterRecord(tuple((observed.pod_name(i), peer_url(observed, i)) for i in range(observed.spec.size)))
    if observed.record is not None:
        record = with_surviving_membership(observed, observed.record)
        return replace(record, line=observed.reported_minor, v2_log=last_v2_entry(observed))
    return placeholder_record(observed)


def placeholder_record(observed: Observation) -> ClusterRecord:
    """Return the record for unknown members: the ConfigMap was deleted, or PVCs of an earlier cluster exist."""
    return ClusterRecord(
        tuple((f"{UNKNOWN_MEMBER_PREFIX}{i}", peer_url(observed, i)) for i in range(_previous_replicas(observed))), True
    )


def desired_replicas(observed: Observation) -> int:
    """Return the replica count of the StatefulSet. It follows the member list, and always covers every member."""
    restoring = recovery_replicas(observed)
    if restoring is not None:
        return restoring
    live = observed.stateful_set.replicas if observed.stateful_set is not None else None
    if observed.has_quorum:
        needed = max((m.ordinal for m in observed.members), default=-1) + 1
        if observed.importing:  # a pod exists only for a member that the source has accepted
            return needed
        return max(needed, min(needed if live is None else live, desired_size(observed)), 1)
    if live is not None:
        return max(live, *_recorded_replicas(observed), 0)  # a stale cache may not show the last scale-up yet
    return _previous_replicas(observed) if observed.bootstrapped else len(next_record(observed).initial_cluster)


def replicas_to_confirm(observed: Observation, workload: Manifest) -> int | None:
    """Return the observed replica count if it must be confirmed live, because no quorum provides the member list."""
    if workload["kind"] != "StatefulSet" or observed.stateful_set is None or observed.has_quorum:
        return None
    return observed.stateful_set.replicas


def holds_removed_member_data(observed: Observation, pod: str) -> bool:
    """Whether the pod's volume holds the data of a removed member, on which no member may start."""
    recorded = observed.recorded_volumes.get(pod)
    member = observed.member_of(pod)
    if recorded is None or (member is not None and member.id == recorded.id):
        return False
    return recorded.volume == observed.volume_uid(pod)


def volume_state(
    record: ClusterRecord | None,
    pod: str,
    member_id: int,
    volume_uid: str,
    *,
    started: bool,
    alive: bool,
    empty: bool = False,
) -> VolumeState:
    """Return the state of a member's data. Only `empty` proves a loss; see `evidence.volume_is_empty`.

    An unstarted member has no data to lose, unless it missed a restore: it may then run on old data and never join.
    """
    recorded = record.volumes.get(pod) if record is not None else None
    if alive:
        return VolumeState.THERE
    if not started:
        late = record is not None and pod in record.recovery.leftovers
        return VolumeState.UNKNOWN if late else VolumeState.THERE
    if empty:
        return VolumeState.GONE
    if recorded is None or recorded.id != member_id:
        return VolumeState.UNKNOWN
    return VolumeState.THERE if recorded.volume == volume_uid else VolumeState.REPLACED


def _previous_replicas(observed: Observation) -> int:
    """Infer the previous replica count from the remaining objects, whose ordinals may have gaps."""
    if observed.stateful_set is not None and observed.stateful_set.replicas:  # a recovery scales it to zero
        return observed.stateful_set.replicas
    ordinals = (*(c.ordinal for c in observed.claims), *(p.ordinal for p in observed.pods))
    return max([1, *(ordinal + 1 for ordinal in ordinals), *_recorded_replicas(observed)])


def _recorded_replicas(observed: Observation) -> list[int]:
    """Return the replica count that each recorded member needs."""
    record = observed.record or ClusterRecord(())
    written = {*record.volumes, *(pod_of_url(url) for url in record.own_urls)}
    return [i + 1 for i in range(MAX_MEMBERS) if observed.pod_name(i) in written]


def _initial_cluster(observed: Observation) -> tuple[tuple[str, str], ...]:
    """Only a member that has not joined is listed under its pod's name; see `cluster.state`."""
    members = sorted(observed.members, key=lambda m: (m.ordinal, m.id))
    return tuple((_initial_name(observed, m), url) for m in members for url in m.urls)


def _initial_name(observed: Observation, member: Member) -> str:
    """A joining member compares only the peer URLs with the cluster's list, so the others' names are free."""
    if observed.importing and not member.pod:
        return f"{SOURCE_MEMBER_PREFIX}{member.id:x}"
    return member.pod if member.pod and not member.started else f"member-{member.id:x}"


def _cluster_minor(observed: Observation) -> MinorVersion | None:
    if observed.protocol.line is not None:
        return observed.protocol.line
    if all(m.alive for m in observed.members):
        return min((v.line for v in observed.versions()), default=None)
    return observed.record.line if observed.record is not None else None


def _member_volumes(observed: Observation) -> dict[str, MemberVolume]:
    before = observed.recorded_volumes
    pods = {m.pod for m in observed.own_members} | before.keys()
    volumes = ((pod, _member_volume(observed, pod, observed.member_of(pod), before.get(pod))) for pod in pods)
    return {pod: volume for pod, volume in volumes if volume is not None}


def _member_volume(
    observed: Observation, pod: str, member: Member | None, before: MemberVolume | None
) -> MemberVolume | None:
    uid = _bound_volume_uid(observed, pod, before)
    if member is not None and member.alive and uid:
        return MemberVolume(member.id, uid, not member.learner)
    if before is not None and holds_removed_member_data(observed, pod):
        # A removed member does not vote. For a volume with unknown contents, the member list decides.
        return replace(before, voter=member is not None and not member.learner, vote_uncertain=False)
    if member is None:
        return None
    if not member.started and uid:
        return MemberVolume(member.id, uid, not member.learner)
    if member.volume is VolumeState.UNKNOWN and member.unresponsive and uid:
        return MemberVolume(UNKNOWN_MEMBER_ID, uid, not member.learner)
    if before is None or before.id != member.id:
        return None
    if member.volume is VolumeState.REPLACED and uid and _is_damaged(observed, pod):
        return MemberVolume(member.id, uid, not member.learner)  # so that replacing the member clears the new PVC
    return replace(before, voter=not member.learner, vote_uncertain=False)


def _is_damaged(observed: Observation, pod: str) -> bool:
    found = observed.pod(pod)
    return found is not None and found.sign not in (DataFault.NONE, DataFault.EMPTY)


def _bound_volume_uid(observed: Observation, pod: str, before: MemberVolume | None) -> str:
    """Return the UID of the pod's volume, or "" for a terminating PVC that was not recorded before.

    A stale cache may show that PVC while the data is on its successor, which would later count as a lost volume.
    """
    uid = observed.volume_uid(pod)
    pvc = observed.pvc_of(pod)
    terminating = pvc is not None and pvc.terminating and (before is None or before.volume != uid)
    return "" if terminating else uid


def save_state_before(observed: Observation, state: MaintenanceState, plan: Plan) -> Plan:
    """Persist the state before the plan's steps, for attempts that count even if they fail."""
    return replace(plan, steps=(_save_state_step(observed, state), *plan.steps))


def save_state_after(observed: Observation, plan: Plan, state: MaintenanceState) -> Plan:
    """Persist the state after the plan's steps, for actions that count only if they succeed."""
    return replace(plan, steps=(*plan.steps, _save_state_step(observed, state)))


def save_attempt(observed: Observation, plan: Plan, pod: str) -> Plan:
    """Count a replacement of this pod's member toward its backoff, if the plan's steps succeed."""
    return save_state_after(observed, plan, observed.maintenance_state.with_attempt(pod, observed.now))


def _save_state_step(observed: Observation, state: MaintenanceState) -> Step:
    return Step(Apply(maintenance_config_map(observed, state)), "Saving maintenance state", alone=True, quiet=True)


def save_recovery_state(observed: Observation, state: RecoveryState, reason: Reason, *confirmations: Action) -> Plan:
    """Return the plan that stores the progress of a restore or rebuild after the live confirmations succeed."""
    return save_record(observed, replace(next_record(observed), recovery=state), reason, *confirmations)


def save_record(observed: Observation, record: ClusterRecord, reason: Reason, *confirmations: Action) -> Plan:
    """Return the plan that replaces the record after the live confirmations succeed."""
    checks = (Step(confirmation, reason.message, quiet=True) for confirmation in confirmations)
    steps = (*checks, Step(Apply(members_config_map(observed, record)), reason.message))
    return Plan(steps, reasons=(reason,), requeue_after=REQUEUE_SOON_SECONDS)
