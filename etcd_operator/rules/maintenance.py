"""Space: the alarm that it has run out, and giving back what compaction freed."""

from __future__ import annotations

import msgspec

from common.control.condition import timestamp
from common.control.outcome import proceed
from common.control.plan import Plan, Reason
from common.kube.quantity import to_bytes
from common.snapshot.schedule import is_due, schedule_error
from etcd_operator.api.versions import may_lose_data
from etcd_operator.objects.flags import etcd_env
from etcd_operator.observation.calls import Compact, Defragment, Disarm
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import CORRUPT, NOSPACE, Alarm, Member
from etcd_operator.observation.state import DISARM_ATTEMPT, RECLAIM_ATTEMPT
from etcd_operator.rules.scaling import transfer_leadership
from etcd_operator.rules.state import save_state_after, save_state_before

DEFAULT_QUOTA_BYTES = 2 << 30
"""Bytes, as etcd has it."""
QUOTA_MARGIN_BYTES = 16 << 20
"""Bytes below the quota at which no single request raises the alarm: etcd takes none of more than 1.5 MiB by itself."""
DEFRAGMENT_INTERVAL_SECONDS = 3600.0
"""Seconds until a member is defragmented again, whatever it could give back: it serves nobody meanwhile."""
_MEBIBYTE = 1 << 20


def reclaim_space(observed: Observation) -> Plan | None:
    """The database has reached its quota, and etcd takes no writes until a person, or this rule, has made room.

    Compact to the present revision, defragment every member that answers, followers first and the leader last, and
    clear the alarm only then: a member that is still full would raise it again with the next write. Where it comes
    back all the same, the data itself is too much, and the pauses between tries grow: then only a larger quota, or
    fewer keys, help. Each step is noted, so that it goes on where it was cut off; that a member is told to defragment
    beforehand, since one that the kubelet ends over it would be told again and again, and the alarm never be cleared.
    Source: etcd, "Maintenance: space quota".
    """
    alarms = [a for a in observed.alarms if a.name == NOSPACE]
    if not alarms or not observed.spec.maintenance.heal_no_space:
        return None
    if (
        not observed.notes.space_since
        and not observed.notes.backoff_until(DISARM_ATTEMPT, observed.now)
        and _is_below_quota(observed, alarms)
    ):
        tries = {what: entry for what, entry in observed.notes.tries.items() if what != RECLAIM_ATTEMPT}
        plan = proceed("MakingRoom", "the databases are smaller than the quota by now", *(Disarm(a) for a in alarms))
        return save_state_after(
            observed,
            plan,
            msgspec.structs.replace(observed.notes, tries=tries).with_attempt(DISARM_ATTEMPT, observed.now),
        )
    if observed.notes.backoff_until(RECLAIM_ATTEMPT, observed.now):
        return None
    if not observed.notes.space_since:
        state = msgspec.structs.replace(observed.notes, space_since=observed.now)
        revision = max(m.revision for m in observed.members)
        plan = proceed(
            "MakingRoom", f"the quota is reached; history before revision {revision} goes", Compact(revision)
        )
        return save_state_after(observed, plan, state)
    full = [
        m
        for m in observed.members
        if m.alive and observed.notes.defragmented.get(m.pod, 0.0) < observed.notes.space_since
    ]
    if full:
        return _defragment_next(observed, full, "MakingRoom", "the quota is reached")
    state = msgspec.structs.replace(observed.notes.with_attempt(RECLAIM_ATTEMPT, observed.now), space_since=0.0)
    plan = proceed("MakingRoom", "all members were defragmented", *(Disarm(a) for a in alarms))
    return save_state_after(observed, plan, state)


def _is_below_quota(observed: Observation, alarms: list[Alarm]) -> bool:
    """The quota was raised since, or somebody else made room: the alarm is an old one, which etcd keeps for ever.

    Nobody who did what he was told should wait for the next try, which may be an hour away. Where the alarm comes back
    the quota is another one than we know (`envFrom`, a webhook), and room is made in the usual way.
    """
    stateful_set, raised = observed.stateful_set, {a.member for a in alarms}
    if stateful_set is None or not stateful_set.settled or any(p.outdated for p in observed.pods):
        return False  # members that have yet to restart have the quota from before
    if any(m.id in raised and not m.alive for m in observed.members):
        return False
    requested = observed.spec.etcd.max_request
    slack = QUOTA_MARGIN_BYTES if requested is None else max(QUOTA_MARGIN_BYTES, 2 * to_bytes(requested))
    return 0 < max(m.db_size for m in observed.members) < _quota_bytes(observed) - slack


def _quota_bytes(observed: Observation) -> int:
    """Bytes that a database may have; 0 where nobody can say."""
    given = etcd_env(observed.spec.pod_template).get("ETCD_QUOTA_BACKEND_BYTES")
    if given is not None:
        return int(given) if given.isdecimal() and given.isascii() else 0
    requested = observed.spec.etcd.quota_backend
    return DEFAULT_QUOTA_BYTES if requested is None else to_bytes(requested)


def warn_no_space(observed: Observation) -> Reason | None:
    """Why nothing is done (yet) about a reached quota."""
    if not any(a.name == NOSPACE for a in observed.alarms):
        return None
    what = "raise spec.etcd.quotaBackend, or delete keys"
    if not observed.spec.maintenance.heal_no_space:
        clear = "then clear the alarm, which stays until somebody does (etcdctl alarm disarm)"
        return Reason("NoSpace", f"the quota is reached and maintenance.healNoSpace is off; {what}, {clear}")
    ends = observed.notes.backoff_until(RECLAIM_ATTEMPT, observed.now)
    if not ends:
        return None
    recorded = max((m.db_size_in_use for m in observed.members), default=0) // _MEBIBYTE
    return Reason(
        "NoSpace",
        f"the quota is reached again although room was made; {recorded} MiB hold data: {what}. "
        f"Room is made once more at {timestamp(ends)}",
    )


SPACE_METRIC_HELP = {
    "etcd_alarms_nospace": "Members that raised the alarm NOSPACE.",
    "etcd_alarms_corrupt": "Members that raised the alarm CORRUPT.",
    "etcd_database_bytes": "Size of the largest member's database.",
    "etcd_database_in_use_bytes": "Part of it that holds something.",
}


def space_metrics(observed: Observation) -> dict[str, float]:
    """For the metrics; none while nobody can be asked."""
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
    """Give back what compaction freed: etcd reuses it, and the file, its backups and the quota never shrink by itself.

    One member at a time, only while all are well, since each serves nobody while it rewrites its database; followers
    first, the leader last after it handed over. The note comes first, so that one whose defragmentation never ends in
    time is not told again at every look.
    Source: etcd, "Maintenance: defragmentation".
    """
    if not observed.members or not all(m.alive and not m.learner for m in observed.members) or observed.alarms:
        return None
    if not all(p.ready and not p.terminating for p in observed.pods) or observed.leader is None:
        return None
    due = [m for m in observed.members if _is_fragmented(observed, m) or _is_scheduled(observed, m)]
    return _defragment_next(observed, due, "Defragmenting", "") if due else None


def _is_fragmented(observed: Observation, member: Member) -> bool:
    """Not for releases whose members differ from the others after a crash in the middle of it, unless it is asked for.

    Source: etcd-io/etcd #14685, 3.5.0 to 3.5.5.
    """
    policy = observed.spec.maintenance.defragmentation
    if member.version is not None and member.version.line == (3, 5) and may_lose_data(member.version):
        return False
    if (
        policy.mode != "WhenItPays"
        or observed.now - observed.notes.defragmented.get(member.pod, 0.0) < DEFRAGMENT_INTERVAL_SECONDS
    ):
        return False
    free = member.db_size - member.db_size_in_use
    return free >= policy.min_free_mebibytes * _MEBIBYTE and free * 100 >= member.db_size * policy.min_free_percent


def _is_scheduled(observed: Observation, member: Member) -> bool:
    """At set times every member is, whatever it gives back. A time that passed an hour ago is left out."""
    policy = observed.spec.maintenance.defragmentation
    last = observed.notes.defragmented.get(member.pod, observed.created_at)
    if policy.mode != "Schedule" or policy.schedule is None or schedule_error(policy.schedule):
        return False
    return is_due(policy.schedule, observed.now, last, DEFRAGMENT_INTERVAL_SECONDS)


def _defragment_next(observed: Observation, due: list[Member], code: str, why: str) -> Plan:
    member = min(due, key=lambda m: (m.leader, m.ordinal))
    if observed.must_transfer_leadership(member) and observed.best_successor(member) is not None:
        return transfer_leadership(observed, member, code)
    free = (member.db_size - member.db_size_in_use) // _MEBIBYTE
    message = f"{why}; " * bool(why) + f"{member.pod} gives back {free} MiB"
    defragmented = {**observed.notes.defragmented, member.pod: observed.now}
    state = msgspec.structs.replace(observed.notes, defragmented=defragmented)
    plan = proceed(code, message, Defragment(member.pod, member.id))
    return save_state_before(observed, state, plan)
