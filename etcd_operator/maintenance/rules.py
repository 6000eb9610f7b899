"""Reclaims space after a NOSPACE alarm, and defragments members."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Exemption, Operation, OperationType, Plan, Reason, proceed, timestamp, wait
from common.sdk.control import join_names
from common.sdk.kube import to_bytes
from common.sdk.operations import every_seconds, is_due, is_never_due, next_due, schedule_error
from etcd_operator.api.versions import may_lose_data
from etcd_operator.cluster.calls import Compact, Defragment, DisarmAlarm
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_state_after, save_state_before
from etcd_operator.cluster.state import DISARM_ATTEMPT, RECLAIM_ATTEMPT
from etcd_operator.maintenance.quota import ETCD_QUOTA_BYTES, MEBIBYTE
from etcd_operator.maintenance.volume_space import (
    default_quota,
    has_room_to_defragment,
    quota_in_effect,
    size_field,
    warn_quota_exceeds_volume,
)
from etcd_operator.membership.observation import CORRUPT, NOSPACE, Alarm, Member
from etcd_operator.membership.scaling import transfer_leadership
from etcd_operator.operations.gate import admits, with_admission
from etcd_operator.workload.liveness_observation import may_be_killed_by_defragmentation, must_restart_to_reclaim_space

QUOTA_MARGIN_BYTES = 16 << 20
"""This far below the quota no single request can raise the alarm: by default etcd accepts at most 1.5 MiB."""
RESPONSE_WAIT_SECONDS = 20.0
"""How long disarming waits for a member that does not respond: if it is still full, it raises the alarm again."""
DEFRAGMENT_INTERVAL_SECONDS = 3600.0
"""The minimum time between defragmentations of a member, which serves no requests during one."""


def reclaim_space(observed: Observation) -> Plan | None:
    """Clear a NOSPACE alarm, which blocks all writes: compact, defragment each responding member, then disarm.

    Disarming comes last because a full member would raise the alarm again. If it returns anyway, the data itself is too
    large, and retries back off. Progress is persisted, so an interrupted run resumes. Each defragmentation is recorded
    before it starts, so that a member that the kubelet kills during one is not asked again forever. Source: etcd,
    "Maintenance: space quota".
    """
    operation = reclaim_operation(observed)
    if operation is None or not admits(observed, operation) or must_restart_to_reclaim_space(observed):
        return None
    alarms = [a for a in observed.alarms if a.name == NOSPACE]
    state = observed.maintenance_state
    now = observed.now
    disarm = [DisarmAlarm(a) for a in alarms]
    if not state.space_since and not state.backoff_until(DISARM_ATTEMPT, now) and _is_below_quota(observed, alarms):
        tries = {what: entry for what, entry in state.tries.items() if what != RECLAIM_ATTEMPT}
        plan = proceed("MakingRoom", "Database is below the quota; disarming NOSPACE", *disarm)
        return save_state_after(observed, plan, replace(state, tries=tries).with_attempt(DISARM_ATTEMPT, now))
    if state.backoff_until(RECLAIM_ATTEMPT, now):
        return None
    if not state.space_since:
        revision = max(m.revision for m in observed.members)
        plan = proceed("MakingRoom", f"Quota exceeded; compacting to revision {revision}", Compact(revision))
        return save_state_after(observed, plan, replace(state, space_since=now))
    pending = [m for m in observed.members if state.defragmented.get(m.pod, 0.0) < state.space_since]
    if full := [m for m in pending if m.alive and has_room_to_defragment(observed, m)]:
        return _defragment_next(observed, full, "MakingRoom", "Quota exceeded")
    silent = [m.pod for m in pending if m.pod and not m.alive]
    if silent and now < max([state.space_since, *state.defragmented.values()]) + RESPONSE_WAIT_SECONDS:
        return wait("MakingRoom", f"Quota exceeded. Waiting for a response from {join_names(silent)}")
    plan = proceed("MakingRoom", "Disarming NOSPACE after defragmentation", *disarm)
    return save_state_after(observed, plan, replace(state.with_attempt(RECLAIM_ATTEMPT, now), space_since=0.0))


def reclaim_operation(observed: Observation) -> Operation | None:
    """Return the work on a NOSPACE alarm. It starts with the alarm, which no other operation can end."""
    if not observed.spec.maintenance.heal_no_space or all(alarm.name != NOSPACE for alarm in observed.alarms):
        return None
    backs_off = observed.maintenance_state.backoff_until(RECLAIM_ATTEMPT, observed.now)
    return Operation(
        OperationType.MAINTENANCE,
        "clearing the NOSPACE alarm",
        started=True,
        obstacle="its next attempt" if backs_off else "",
        exemptions=(Exemption.OUT_OF_SPACE,),
    )


def _is_below_quota(observed: Observation, alarms: list[Alarm]) -> bool:
    """Whether the alarm is stale, because the quota was raised or space was freed. etcd never clears it by itself.

    This spares the user the backoff of up to an hour. If the alarm returns, the real quota is not the one in the spec
    (`envFrom`, a webhook), and space is reclaimed as usual.
    """
    stateful_set = observed.stateful_set
    raised = {a.member for a in alarms}
    if stateful_set is None or not stateful_set.settled or any(p.outdated for p in observed.pods):
        return False  # members that have not restarted still have the old quota
    if any(m.id in raised and not m.alive for m in observed.members):
        return False
    requested = observed.spec.etcd.max_request
    slack = QUOTA_MARGIN_BYTES if requested is None else max(QUOTA_MARGIN_BYTES, 2 * to_bytes(requested))
    return 0 < max(m.db_size for m in observed.members) < quota_in_effect(observed) - slack


def warn_no_space(observed: Observation) -> Reason | None:
    """Report a NOSPACE alarm that the operator is not acting on."""
    if not any(a.name == NOSPACE for a in observed.alarms):
        return None
    what = "Raise spec.etcd.quotaBackend or delete keys"
    if (small := warn_quota_exceeds_volume(observed)) is not None:
        what = f"{small.message}. Otherwise delete keys"
    elif (
        observed.spec.etcd.quota_backend is None
        and quota_in_effect(observed) == default_quota(observed) < ETCD_QUOTA_BYTES
    ):
        what = f"Delete keys, or increase {size_field(observed)}, which the quota follows"
    if not observed.spec.maintenance.heal_no_space:
        clear = "then clear the alarm (etcdctl alarm disarm)"
        return Reason("NoSpace", f"The backend quota is exceeded and maintenance.healNoSpace is off. {what}, {clear}")
    ends = observed.maintenance_state.backoff_until(RECLAIM_ATTEMPT, observed.now)
    if not ends:
        return None
    in_use = max((m.db_size_in_use for m in observed.members), default=0) // MEBIBYTE
    return Reason(
        "NoSpace",
        f"The backend quota is exceeded again after compaction and defragmentation; {in_use} MiB are in use. "
        f"{what}. The next attempt is at {timestamp(ends)}",
    )


SPACE_METRIC_HELP = {
    "etcd_alarms_nospace": "Number of members with a NOSPACE alarm.",
    "etcd_alarms_corrupt": "Number of members with a CORRUPT alarm.",
    "etcd_database_bytes": "Size of the largest member database, in bytes.",
    "etcd_database_in_use_bytes": "Largest in-use size of a member database, in bytes.",
}


def space_metrics(observed: Observation) -> dict[str, float]:
    """Return the alarm and database size metrics, or none without a quorum."""
    if not observed.has_quorum:
        return {}
    raised = [a.name for a in observed.alarms]
    return {
        "etcd_alarms_nospace": float(raised.count(NOSPACE)),
        "etcd_alarms_corrupt": float(raised.count(CORRUPT)),
        "etcd_database_bytes": float(max(m.db_size for m in observed.members)),
        "etcd_database_in_use_bytes": float(max(m.db_size_in_use for m in observed.members)),
    }


def defragment(observed: Observation) -> Plan | None:
    """Defragment one member at a time, the leader last, and only while all are healthy.

    Compaction never shrinks the database file, which counts toward the quota and the size of snapshots. The attempt is
    recorded first, so that one that times out is not repeated in every reconcile. Source: etcd, "Maintenance".
    """
    operation = defragment_operation(observed)
    if operation is None or not admits(observed, operation):
        return None
    return with_admission(observed, operation, _defragment_next(observed, _due_members(observed), "Defragmenting", ""))


def defragment_operation(observed: Observation) -> Operation | None:
    """Return the defragmentation, if one is due and safe."""
    due = _due_members(observed)
    return Operation(OperationType.MAINTENANCE, f"defragmenting {join_names(m.pod for m in due)}") if due else None


def _due_members(observed: Observation) -> list[Member]:
    if not observed.members or not all(m.alive and not m.learner for m in observed.members) or observed.alarms:
        return []
    if not all(p.ready and not p.terminating for p in observed.pods) or observed.leader is None:
        return []
    return [m for m in _members_to_defragment(observed) if not may_be_killed_by_defragmentation(observed, m)]


def _members_to_defragment(observed: Observation) -> list[Member]:
    due = (m for m in observed.members if _is_fragmented(observed, m) or _is_scheduled(observed, m))
    return [member for member in due if has_room_to_defragment(observed, member)]


def defragmentation_risks(observed: Observation) -> list[tuple[str, str]]:
    """Return the reason and message if a defragmentation is due but is skipped because of a liveness probe."""
    pods = [m.pod for m in _members_to_defragment(observed) if may_be_killed_by_defragmentation(observed, m)]
    if not pods:
        return []
    message = (
        f"Not defragmenting {join_names(pods)}: the liveness probe from an earlier operator release could restart the "
        "member meanwhile. The next rollout replaces that probe; to start one, run `triad restart`"
    )
    return [("DefragmentationSkipped", message)]


def _is_fragmented(observed: Observation, member: Member) -> bool:
    """Whether defragmenting frees enough. Never for 3.5.0 to 3.5.5, where a crash during it corrupts (etcd #14685)."""
    policy = observed.spec.maintenance.defragmentation
    if member.version is not None and member.version.line == (3, 5) and may_lose_data(member.version):
        return False
    last = observed.maintenance_state.defragmented.get(member.pod, 0.0)
    if policy.mode != "WhenItPays" or observed.now - last < DEFRAGMENT_INTERVAL_SECONDS:
        return False
    free = member.db_size - member.db_size_in_use
    return free >= policy.min_free_mebibytes * MEBIBYTE and free * 100 >= member.db_size * policy.min_free_percent


def _is_scheduled(observed: Observation, member: Member) -> bool:
    """Whether a scheduled defragmentation is due. Without maintenance windows, one that is an hour late is skipped."""
    policy = observed.spec.maintenance.defragmentation
    last = observed.maintenance_state.defragmented.get(member.pod, observed.created_at)
    if policy.mode != "Schedule" or policy.schedule is None or schedule_error(policy.schedule):
        return False
    if observed.spec.maintenance_windows and every_seconds(policy.schedule) is None:
        return not is_never_due(policy.schedule) and next_due(policy.schedule, last) <= observed.now
    return is_due(policy.schedule, observed.now, last, DEFRAGMENT_INTERVAL_SECONDS)


def _defragment_next(observed: Observation, due: list[Member], code: str, why: str) -> Plan:
    member = min(due, key=lambda m: (m.leader, m.ordinal))
    if observed.must_transfer_leadership(member) and observed.best_successor(member) is not None:
        return transfer_leadership(observed, member, code)
    free = (member.db_size - member.db_size_in_use) // MEBIBYTE
    message = f"Defragmenting {member.pod} to free {free} MiB"
    if why:
        message = f"{why}. {message}"
    defragmented = {**observed.maintenance_state.defragmented, member.pod: observed.now}
    state = replace(observed.maintenance_state, defragmented=defragmented)
    plan = proceed(code, message, Defragment(member.pod, member.id))
    return save_state_before(observed, state, plan)
