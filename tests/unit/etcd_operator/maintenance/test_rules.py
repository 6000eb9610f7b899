"""NOSPACE remediation and defragmentation."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply
from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import Compact, Defragment, DisarmAlarm
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import is_done, unmet_precondition
from etcd_operator.cluster.state import (
    BACKOFF_RESET_SECONDS,
    DISARM_ATTEMPT,
    MAX_BACKOFF_SECONDS,
    RECLAIM_ATTEMPT,
    Attempts,
    MaintenanceState,
    decode_maintenance_state,
    encode_maintenance_state,
)
from etcd_operator.membership.observation import CORRUPT, NOSPACE, Alarm
from tests.support.etcd.observations import applied, cluster, next_actions, non_apply_steps, reasons
from tests.support.etcd.operations import outside_window

NOW = 1_000_000.0
MIB = 1 << 20
NOTHING = MaintenanceState()


def full(
    members: str = "abc", state: MaintenanceState = NOTHING, raised: tuple[int, ...] = (0x101,), **rest: Any
) -> Observation:
    """A cluster that has reached its quota."""
    observed = cluster(members, **rest)
    alarms = tuple(Alarm(member, NOSPACE) for member in raised)
    grown = tuple(msgspec.structs.replace(m, revision=500) for m in observed.members)
    return msgspec.structs.replace(observed, alarms=alarms, maintenance_state=state, now=NOW, members=grown)


def saved_state(observed: Observation) -> MaintenanceState:
    """The maintenance state after the plan has run."""
    found = [s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)]
    (manifest,) = (m for m in found if m["metadata"]["name"] == "db-care")
    return decode_maintenance_state(manifest["data"])


def fragmented(
    size: int = 400, used: int = 100, state: MaintenanceState = NOTHING, which: str = "abc", **rest: Any
) -> Observation:
    """A cluster with fragmented databases. Sizes are in MiB."""
    observed = cluster("abc", **rest)
    ids = {0x100 + ord(m) - ord("a") for m in which}
    holes = tuple(
        msgspec.structs.replace(m, db_size=size * MIB, db_size_in_use=used * MIB) if m.id in ids else m
        for m in observed.members
    )
    return msgspec.structs.replace(observed, members=holes, maintenance_state=state, now=NOW)


def test_nospace_remediation_compacts_first_and_records_its_start() -> None:
    observed = full()
    assert [s.action for s in non_apply_steps(analyze(observed))] == [Compact(500)]
    assert saved_state(observed).space_since == NOW


def test_nospace_remediation_defragments_followers_before_the_leader() -> None:
    began = MaintenanceState(space_since=NOW - 10)
    assert next_actions(full(state=began)) == ["Defragment db-1"]
    one = MaintenanceState(space_since=NOW - 10, defragmented={"db-1": NOW - 5})
    assert next_actions(full(state=one)) == ["Defragment db-2"]
    assert saved_state(full(state=one)).defragmented == {"db-1": NOW - 5, "db-2": NOW}
    two = MaintenanceState(space_since=NOW - 10, defragmented={"db-1": NOW - 5, "db-2": NOW - 4})
    assert next_actions(full(state=two)) == ["MoveLeader db-1"]
    assert next_actions(full(state=two, leader="b")) == ["Defragment db-0"]


def test_earlier_defragmentation_does_not_count_for_nospace() -> None:
    before = MaintenanceState(space_since=NOW - 10, defragmented={f"db-{i}": NOW - 100 for i in range(3)})
    assert next_actions(full(state=before)) == ["Defragment db-1"]


def test_alarm_is_not_disarmed_while_a_member_that_missed_a_probe_may_return() -> None:
    """The member is still full and would raise the alarm again, which starts the backoff."""
    state = MaintenanceState(space_since=NOW - 100, defragmented={"db-0": NOW - 3, "db-1": NOW - 50})
    observed = full(state=state, down="c")
    assert (next_actions(observed), reasons(observed)) == ([], ["MakingRoom"])


def test_alarms_are_disarmed_once_all_responding_members_are_defragmented() -> None:
    state = MaintenanceState(space_since=NOW - 30, defragmented={"db-0": NOW - 20, "db-1": NOW - 25})
    observed = full(state=state, raised=(0x100, 0x101), down="c")
    assert [s.action for s in non_apply_steps(analyze(observed))] == [
        DisarmAlarm(Alarm(0x100, NOSPACE)),
        DisarmAlarm(Alarm(0x101, NOSPACE)),
    ]
    assert saved_state(observed).space_since == 0
    assert saved_state(observed).tries == {RECLAIM_ATTEMPT: Attempts(1, NOW)}


def test_single_member_is_defragmented_without_a_leadership_transfer() -> None:
    assert next_actions(full("a", MaintenanceState(space_since=NOW - 1), raised=(0x100,))) == ["Defragment db-0"]


def test_recurring_alarm_backs_off_and_gives_advice() -> None:
    observed = full(state=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(3, NOW - 200)}))
    assert next_actions(observed) == []
    assert reasons(observed) == ["NoSpace"]
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "NoSpace")
    assert "spec.etcd.quotaBackend" in degraded.message
    assert next_actions(full(state=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(3, NOW - 241)}))) == ["Compact"]


def with_size(observed: Observation, mebibytes: int) -> Observation:
    """Set the database size of every member."""
    members = tuple(msgspec.structs.replace(m, db_size=mebibytes * MIB) for m in observed.members)
    return msgspec.structs.replace(observed, members=members)


def test_raised_quota_disarms_without_waiting_for_the_backoff() -> None:
    """etcd keeps the alarm, and the next attempt may be an hour away."""
    tried = MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(9, NOW - 60)})
    at_the_old_one = with_size(full(state=tried), 2048)
    assert next_actions(at_the_old_one) == []
    raised: dict[str, Any] = {"etcd": {"quotaBackend": "4Gi"}}
    assert next_actions(with_size(full(state=tried, outdated="c", **raised), 2048)) == ["RestartMember db-2"]
    observed = with_size(full(state=tried, **raised), 2048)
    assert [s.action for s in non_apply_steps(analyze(observed))] == [DisarmAlarm(Alarm(0x101, NOSPACE))]
    assert saved_state(observed).tries == {DISARM_ATTEMPT: Attempts(1, NOW)}


def test_alarm_that_returns_immediately_is_not_disarmed_in_a_loop() -> None:
    """The real quota comes from `envFrom`, which the operator does not read, and is below the default."""
    observed = with_size(full(), 1024)
    assert next_actions(observed) == ["Disarm"]
    assert next_actions(msgspec.structs.replace(observed, maintenance_state=saved_state(observed))) == ["Compact"]


def test_quota_of_legacy_types_comes_from_the_environment() -> None:
    given = [{"name": "etcd", "env": [{"name": "ETCD_QUOTA_BACKEND_BYTES", "value": str(4 << 30)}]}]
    observed = full(
        state=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(9, NOW - 60)}),
        podTemplate={"spec": {"containers": given}},
    )
    assert next_actions(with_size(observed, 2048)) == ["Disarm"]
    assert next_actions(with_size(observed, 4090)) == []  # the next request could exceed it


def test_member_killed_during_defragmentation_is_not_retried_in_a_loop() -> None:
    """The kubelet kills a member that is unresponsive for a minute. Retrying would block the others and the alarm."""
    *_, saved, call = (s.action for s in analyze(full(state=MaintenanceState(space_since=NOW - 10))).steps)
    assert isinstance(saved, Apply)
    assert call == Defragment("db-1", 0x101)


def test_nospace_is_only_reported_if_remediation_is_off() -> None:
    observed = full(maintenance={"healNoSpace": False})
    assert next_actions(observed) == []
    (reason,) = analyze(observed).reasons
    assert reason.code == "NoSpace"
    assert "etcdctl alarm disarm" in reason.message  # a larger quota alone does not clear the alarm


def test_status_lists_alarms_by_name() -> None:
    assert analyze(full(raised=(0x100, 0x101))).status["alarms"] == [NOSPACE]


def test_alarms_and_sizes_are_exported_as_metrics() -> None:
    metrics = analyze(msgspec.structs.replace(fragmented(size=9, used=3), alarms=(Alarm(0x101, CORRUPT),))).metrics
    assert metrics["etcd_alarms_corrupt"] == 1
    assert metrics["etcd_alarms_nospace"] == 0
    assert (metrics["etcd_database_bytes"], metrics["etcd_database_in_use_bytes"]) == (9 * MIB, 3 * MIB)
    assert not [f for f in analyze(full(known=False, raised=())).metrics if f.startswith("etcd_")]


def test_backoff_doubles_up_to_an_hour_and_resets() -> None:
    state = MaintenanceState()
    ends = []
    for _ in range(9):
        state = state.with_attempt("db-1", NOW)
        ends.append(state.backoff_until("db-1", NOW) - NOW)
    assert ends[:4] == [60, 120, 240, 480]
    assert ends[-1] == MAX_BACKOFF_SECONDS
    assert state.with_attempt("db-1", NOW + BACKOFF_RESET_SECONDS + 1).tries["db-1"].count == 1
    assert state.backoff_until("db-1", NOW + MAX_BACKOFF_SECONDS + 1) == 0


def test_maintenance_state_round_trips_and_ignores_corrupt_data() -> None:
    state = MaintenanceState(
        defragmented={"db-0": 5.0}, space_since=7.0, tries={"db-1": Attempts(2, 3.0)}, unstarted={"1f": 1.0}
    )
    assert decode_maintenance_state(encode_maintenance_state(state)) == state
    assert (
        decode_maintenance_state({"notes": '{"spaceSince": "soon"}'})
        == decode_maintenance_state({"notes": "{"})
        == decode_maintenance_state({})
        == MaintenanceState()
    )


def test_members_are_defragmented_one_at_a_time_with_the_leader_last() -> None:
    assert next_actions(fragmented()) == ["Defragment db-1"]
    assert next_actions(fragmented(which="a")) == ["MoveLeader db-1"]
    assert next_actions(fragmented(which="a", leader="b")) == ["Defragment db-0"]


def test_defragmentation_is_recorded_before_the_call() -> None:
    steps = [s.action for s in analyze(fragmented()).steps]
    *_, saved, call = steps
    assert isinstance(saved, Apply)
    assert saved.object["metadata"]["name"] == "db-care"
    assert call == Defragment("db-1", 0x101)


@pytest.mark.parametrize(
    "observed",
    [
        fragmented(size=400, used=201),  # less than half is free
        fragmented(size=190, used=91),  # less than 100 MiB are free
        fragmented(maintenance={"defragmentation": {"mode": "Never"}}),
        fragmented(which="b", state=MaintenanceState(defragmented={"db-1": NOW - 3599})),
        fragmented(made="3.5.5", version="3.5.5"),  # a crash during defragmentation would make members diverge
    ],
)
def test_defragmentation_is_skipped_when_not_worthwhile(observed: Observation) -> None:
    assert next_actions(observed) == []
    assert reasons(observed) == []


def test_defragmentation_thresholds_come_from_the_spec() -> None:
    policy = {"defragmentation": {"minFreePercent": 20, "minFreeMebibytes": 10}}
    assert next_actions(fragmented(size=50, used=40, maintenance=policy)) == ["Defragment db-1"]


@pytest.mark.parametrize("unwell", [{"down": "c"}, {"unready": "c"}, {"learner": "c"}])
def test_nothing_is_defragmented_while_a_member_is_unhealthy(unwell: dict[str, str]) -> None:
    assert "Defragment" not in str(next_actions(fragmented(**unwell)))


def test_maintenance_preconditions_are_checked_live() -> None:
    assert unmet_precondition(Compact(500), full()) == ""
    assert "alarm was cleared" in unmet_precondition(Compact(500), cluster("abc"))
    assert unmet_precondition(Defragment("db-1", 0x101), fragmented()) == ""
    assert "quorum would be lost" in unmet_precondition(Defragment("db-1", 0x101), fragmented(down="c"))
    assert unmet_precondition(Defragment("db-1", 0x101), full(down="c")) == ""  # writes are blocked anyway
    assert "is the leader" in unmet_precondition(Defragment("db-0", 0x100), fragmented())
    assert "is not responding" in unmet_precondition(Defragment("db-1", 0x101), full(down="b"))
    assert "member 999 not found" in unmet_precondition(Defragment("db-9", 0x999), fragmented())
    assert is_done(DisarmAlarm(Alarm(1, CORRUPT)), full())
    assert not is_done(DisarmAlarm(Alarm(0x101, NOSPACE)), full())


def test_sizes_in_the_status_are_rounded() -> None:
    members = analyze(fragmented(size=123, used=45)).status["members"]
    assert members[0]["dbSize"] == 120_000_000
    assert members[0]["dbSizeInUse"] == 47_000_000


def scheduled(schedule: str, now: float, state: MaintenanceState = NOTHING) -> Observation:
    """A cluster with a defragmentation schedule."""
    policy = {"defragmentation": {"mode": "Schedule", "schedule": schedule}}
    return msgspec.structs.replace(cluster("abc", maintenance=policy), now=now, maintenance_state=state)


def test_schedule_defragments_every_member_once_regardless_of_free_space() -> None:
    midnight = 86_400.0 * 20_000
    assert next_actions(scheduled("@daily", midnight + 5)) == ["Defragment db-1"]
    done = MaintenanceState(defragmented={f"db-{i}": midnight + i for i in range(3)})
    assert next_actions(scheduled("@daily", midnight + 5, done)) == []
    assert next_actions(scheduled("@daily", midnight + 3601)) == []  # missed for an hour
    assert next_actions(scheduled("@every 2h", midnight, MaintenanceState(defragmented={"db-1": midnight - 7200}))) == [
        "Defragment db-1"
    ]


def test_schedule_starts_at_the_creation_of_the_resource() -> None:
    observed = scheduled("@daily", 86_400.0 * 20_000 + 5)
    meta = msgspec.structs.replace(observed.meta, creation_timestamp="2024-10-04T00:00:03Z")
    assert observed.created_at == 0
    fresh = msgspec.structs.replace(observed, meta=meta)
    assert fresh.created_at > 86_400.0 * 20_000
    assert next_actions(fresh) == []


def with_new_probes(observed: Observation) -> Observation:
    pods = tuple(msgspec.structs.replace(pod, tolerates_defragmentation=True) for pod in observed.pods)
    return msgspec.structs.replace(observed, pods=pods)


def test_large_member_is_not_defragmented_while_its_probe_would_kill_it() -> None:
    observed = fragmented(size=1900, used=900)
    assert next_actions(observed) == []
    (risk,) = (condition for condition in analyze(observed).conditions if condition.type == "AtRisk")
    assert (risk.reason, "triad restart" in risk.message) == ("DefragmentationSkipped", True)
    assert next_actions(with_new_probes(observed)) == ["Defragment db-1"]


def test_large_member_with_the_users_own_probe_is_defragmented() -> None:
    template = {"spec": {"containers": [{"name": "etcd", "livenessProbe": {"failureThreshold": 60}}]}}
    assert next_actions(fragmented(size=1900, used=900, podTemplate=template)) == ["Defragment db-1"]


def large_and_full(**symptoms: Any) -> Observation:
    observed = fragmented(size=2048, used=900, state=MaintenanceState(space_since=NOW - 10), **symptoms)
    return msgspec.structs.replace(observed, alarms=(Alarm(0x101, NOSPACE),))


def test_nospace_gives_large_members_the_new_probe_before_it_defragments_them() -> None:
    (etcd,) = applied(large_and_full(), "StatefulSet")["spec"]["template"]["spec"]["containers"]
    assert "exclude" in etcd["livenessProbe"]["httpGet"]["path"]
    assert next_actions(large_and_full()) == []
    assert next_actions(outside_window(large_and_full(outdated="abc"))) == ["RestartMember db-2"]
    assert next_actions(with_new_probes(large_and_full())) == ["Defragment db-1"]


def test_nospace_does_not_wait_for_a_rollout_that_would_stall() -> None:
    assert next_actions(large_and_full(down="c", complaints={"c": "Unschedulable"})) == ["Defragment db-1"]
