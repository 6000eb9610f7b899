"""Space, by example: the quota is reached, and what compaction freed is given back."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply
from etcd_operator.act.preconditions import is_done, unmet_precondition
from etcd_operator.analyze import analyze
from etcd_operator.observation.calls import Compact, Defragment, Disarm
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import CORRUPT, NOSPACE, Alarm
from etcd_operator.observation.state import (
    BACKOFF_RESET_SECONDS,
    DISARM_ATTEMPT,
    MAX_BACKOFF_SECONDS,
    RECLAIM_ATTEMPT,
    Attempts,
    MaintenanceState,
    decode_maintenance_state,
    encode_maintenance_state,
)
from tests.support.etcd.observations import cluster, next_actions, non_apply_steps, reasons

NOW = 1_000_000.0
MIB = 1 << 20
NOTHING = MaintenanceState()


def full(
    members: str = "abc", notes: MaintenanceState = NOTHING, raised: tuple[int, ...] = (0x101,), **rest: Any
) -> Observation:
    """A cluster that has reached its quota."""
    observed = cluster(members, **rest)
    alarms = tuple(Alarm(member, NOSPACE) for member in raised)
    grown = tuple(msgspec.structs.replace(m, revision=500) for m in observed.members)
    return msgspec.structs.replace(observed, alarms=alarms, notes=notes, now=NOW, members=grown)


def noted(observed: Observation) -> MaintenanceState:
    """What the plan writes down, on top of what stands there."""
    found = [s.action.object for s in analyze(observed).steps if isinstance(s.action, Apply)]
    (manifest,) = (m for m in found if m["metadata"]["name"] == "db-care")
    return decode_maintenance_state(manifest["data"])


def holey(
    size: int = 400, used: int = 100, notes: MaintenanceState = NOTHING, which: str = "abc", **rest: Any
) -> Observation:
    """A cluster whose members' databases have room in them, in MiB."""
    observed = cluster("abc", **rest)
    ids = {0x100 + ord(m) - ord("a") for m in which}
    holes = tuple(
        msgspec.structs.replace(m, db_size=size * MIB, db_size_in_use=used * MIB) if m.id in ids else m
        for m in observed.members
    )
    return msgspec.structs.replace(observed, members=holes, notes=notes, now=NOW)


def test_a_reached_quota_is_healed_by_compacting_first_and_the_beginning_is_noted() -> None:
    observed = full()
    assert [s.action for s in non_apply_steps(analyze(observed))] == [Compact(500)]
    assert noted(observed).space_since == NOW


def test_then_followers_are_defragmented_one_by_one_and_the_leader_after_it_handed_over() -> None:
    began = MaintenanceState(space_since=NOW - 10)
    assert next_actions(full(notes=began)) == ["Defragment db-1"]
    one = MaintenanceState(space_since=NOW - 10, defragmented={"db-1": NOW - 5})
    assert next_actions(full(notes=one)) == ["Defragment db-2"]
    assert noted(full(notes=one)).defragmented == {"db-1": NOW - 5, "db-2": NOW}
    two = MaintenanceState(space_since=NOW - 10, defragmented={"db-1": NOW - 5, "db-2": NOW - 4})
    assert next_actions(full(notes=two)) == ["MoveLeader db-1"]
    assert next_actions(full(notes=two, leader="b")) == ["Defragment db-0"]


def test_an_older_defragmentation_does_not_count_as_having_made_room() -> None:
    before = MaintenanceState(space_since=NOW - 10, defragmented={f"db-{i}": NOW - 100 for i in range(3)})
    assert next_actions(full(notes=before)) == ["Defragment db-1"]


def test_the_alarms_are_cleared_when_all_members_that_answer_have_room() -> None:
    notes = MaintenanceState(space_since=NOW - 10, defragmented={"db-0": NOW - 3, "db-1": NOW - 5})
    observed = full(notes=notes, raised=(0x100, 0x101), down="c")
    assert [s.action for s in non_apply_steps(analyze(observed))] == [
        Disarm(Alarm(0x100, NOSPACE)),
        Disarm(Alarm(0x101, NOSPACE)),
    ]
    assert noted(observed).space_since == 0
    assert noted(observed).tries == {RECLAIM_ATTEMPT: Attempts(1, NOW)}


def test_a_single_member_is_defragmented_though_nobody_can_take_over() -> None:
    assert next_actions(full("a", MaintenanceState(space_since=NOW - 1), raised=(0x100,))) == ["Defragment db-0"]


def test_an_alarm_that_comes_back_is_left_for_a_growing_while_and_says_what_to_do() -> None:
    observed = full(notes=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(3, NOW - 200)}))
    assert next_actions(observed) == []
    assert reasons(observed) == ["NoSpace"]
    degraded = next(c for c in analyze(observed).conditions if c.type == "Degraded")
    assert (degraded.status, degraded.reason) == ("True", "NoSpace")
    assert "spec.etcd.quotaBackend" in degraded.message
    assert next_actions(full(notes=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(3, NOW - 241)}))) == ["Compact"]


def with_size(observed: Observation, mebibytes: int) -> Observation:
    """Each member's database is so large."""
    members = tuple(msgspec.structs.replace(m, db_size=mebibytes * MIB) for m in observed.members)
    return msgspec.structs.replace(observed, members=members)


def test_once_the_quota_was_raised_writes_do_not_wait_for_the_next_try() -> None:
    """etcd keeps the alarm, and the next try may be an hour away."""
    tried = MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(9, NOW - 60)})
    at_the_old_one = with_size(full(notes=tried), 2048)
    assert next_actions(at_the_old_one) == []
    raised: dict[str, Any] = {"etcd": {"quotaBackend": "4Gi"}}
    assert next_actions(with_size(full(notes=tried, outdated="c", **raised), 2048)) == ["RestartMember db-2"]
    observed = with_size(full(notes=tried, **raised), 2048)
    assert [s.action for s in non_apply_steps(analyze(observed))] == [Disarm(Alarm(0x101, NOSPACE))]
    assert noted(observed).tries == {DISARM_ATTEMPT: Attempts(1, NOW)}


def test_an_alarm_that_comes_back_at_once_is_not_cleared_again_and_again() -> None:
    """Its quota came from where we do not look, a ConfigMap by `envFrom`, and is smaller than etcd's own."""
    observed = with_size(full(), 1024)
    assert next_actions(observed) == ["Disarm"]
    assert next_actions(msgspec.structs.replace(observed, notes=noted(observed))) == ["Compact"]


def test_the_quota_of_the_older_types_is_a_variable() -> None:
    given = [{"name": "etcd", "env": [{"name": "ETCD_QUOTA_BACKEND_BYTES", "value": str(4 << 30)}]}]
    observed = full(
        notes=MaintenanceState(tries={RECLAIM_ATTEMPT: Attempts(9, NOW - 60)}),
        podTemplate={"spec": {"containers": given}},
    )
    assert next_actions(with_size(observed, 2048)) == ["Disarm"]
    assert next_actions(with_size(observed, 4090)) == []  # the next request may be too much


def test_a_member_that_ends_over_its_defragmentation_is_not_told_again_and_again() -> None:
    """The kubelet ends one that serves nobody for a minute; the others and the alarm would wait for it for ever."""
    *_, note, call = (s.action for s in analyze(full(notes=MaintenanceState(space_since=NOW - 10))).steps)
    assert isinstance(note, Apply)
    assert call == Defragment("db-1", 0x101)


def test_with_healing_off_a_reached_quota_is_only_reported() -> None:
    observed = full(maintenance={"healNoSpace": False})
    assert next_actions(observed) == []
    (reason,) = analyze(observed).reasons
    assert reason.code == "NoSpace"
    assert "etcdctl alarm disarm" in reason.message  # a larger quota alone brings no writes back


def test_alarms_stand_in_the_status_by_name() -> None:
    assert analyze(full(raised=(0x100, 0x101))).status["alarms"] == [NOSPACE]


def test_alarms_and_sizes_are_figures_for_the_metrics() -> None:
    metrics = analyze(msgspec.structs.replace(holey(size=9, used=3), alarms=(Alarm(0x101, CORRUPT),))).metrics
    assert metrics["etcd_alarms_corrupt"] == 1
    assert metrics["etcd_alarms_nospace"] == 0
    assert (metrics["etcd_database_bytes"], metrics["etcd_database_in_use_bytes"]) == (9 * MIB, 3 * MIB)
    assert not [f for f in analyze(full(known=False, raised=())).metrics if f.startswith("etcd_")]


def test_pauses_double_up_to_an_hour_and_are_forgotten_after_a_while() -> None:
    notes = MaintenanceState()
    ends = []
    for _ in range(9):
        notes = notes.with_attempt("db-1", NOW)
        ends.append(notes.backoff_until("db-1", NOW) - NOW)
    assert ends[:4] == [60, 120, 240, 480]
    assert ends[-1] == MAX_BACKOFF_SECONDS
    assert notes.with_attempt("db-1", NOW + BACKOFF_RESET_SECONDS + 1).tries["db-1"].count == 1
    assert notes.backoff_until("db-1", NOW + MAX_BACKOFF_SECONDS + 1) == 0


def test_notes_come_back_as_they_were_written_and_broken_ones_are_none() -> None:
    notes = MaintenanceState(
        defragmented={"db-0": 5.0}, space_since=7.0, tries={"db-1": Attempts(2, 3.0)}, unstarted={"1f": 1.0}
    )
    assert decode_maintenance_state(encode_maintenance_state(notes)) == notes
    assert (
        decode_maintenance_state({"notes": '{"spaceSince": "soon"}'})
        == decode_maintenance_state({"notes": "{"})
        == decode_maintenance_state({})
        == MaintenanceState()
    )


def test_what_compaction_freed_is_given_back_one_member_at_a_time_the_leader_last() -> None:
    assert next_actions(holey()) == ["Defragment db-1"]
    assert next_actions(holey(which="a")) == ["MoveLeader db-1"]
    assert next_actions(holey(which="a", leader="b")) == ["Defragment db-0"]


def test_the_note_that_a_member_was_told_to_defragment_comes_before_the_call() -> None:
    steps = [s.action for s in analyze(holey()).steps]
    *_, note, call = steps
    assert isinstance(note, Apply)
    assert note.object["metadata"]["name"] == "db-care"
    assert call == Defragment("db-1", 0x101)


@pytest.mark.parametrize(
    "observed",
    [
        holey(size=400, used=201),  # less than half is free
        holey(size=190, used=91),  # less than 100 MiB are free
        holey(maintenance={"defragmentation": {"mode": "Never"}}),
        holey(which="b", notes=MaintenanceState(defragmented={"db-1": NOW - 3599})),
        holey(made="3.5.5", version="3.5.5"),  # a crash in the middle of it would leave members that differ
    ],
)
def test_a_defragmentation_that_does_not_pay_is_not_made(observed: Observation) -> None:
    assert next_actions(observed) == []
    assert reasons(observed) == []


def test_limits_of_the_resource_count() -> None:
    wish = {"defragmentation": {"minFreePercent": 20, "minFreeMebibytes": 10}}
    assert next_actions(holey(size=50, used=40, maintenance=wish)) == ["Defragment db-1"]


@pytest.mark.parametrize("unwell", [{"down": "c"}, {"unready": "c"}, {"learner": "c"}])
def test_nothing_is_defragmented_while_a_member_is_not_well(unwell: dict[str, str]) -> None:
    assert "Defragment" not in str(next_actions(holey(**unwell)))


def test_what_the_calls_rest_on_is_looked_at_again() -> None:
    assert unmet_precondition(Compact(500), full()) == ""
    assert "room" in unmet_precondition(Compact(500), cluster("abc"))
    assert unmet_precondition(Defragment("db-1", 0x101), holey()) == ""
    assert "no majority" in unmet_precondition(Defragment("db-1", 0x101), holey(down="c"))
    assert unmet_precondition(Defragment("db-1", 0x101), full(down="c")) == ""  # nothing is written anyway
    assert "leads" in unmet_precondition(Defragment("db-0", 0x100), holey())
    assert "does not answer" in unmet_precondition(Defragment("db-1", 0x101), full(down="b"))
    assert "no member" in unmet_precondition(Defragment("db-9", 0x999), holey())
    assert is_done(Disarm(Alarm(1, CORRUPT)), full())
    assert not is_done(Disarm(Alarm(0x101, NOSPACE)), full())


def test_sizes_in_the_status_are_rough_so_that_not_every_write_changes_it() -> None:
    members = analyze(holey(size=123, used=45)).status["members"]
    assert members[0]["dbSize"] == 120_000_000
    assert members[0]["dbSizeInUse"] == 47_000_000


def scheduled(schedule: str, now: float, notes: MaintenanceState = NOTHING) -> Observation:
    """A cluster whose members are defragmented at set times."""
    wish = {"defragmentation": {"mode": "Schedule", "schedule": schedule}}
    return msgspec.structs.replace(cluster("abc", maintenance=wish), now=now, notes=notes)


def test_by_schedule_every_member_is_defragmented_once_whatever_it_gives_back() -> None:
    midnight = 86_400.0 * 20_000
    assert next_actions(scheduled("@daily", midnight + 5)) == ["Defragment db-1"]
    done = MaintenanceState(defragmented={f"db-{i}": midnight + i for i in range(3)})
    assert next_actions(scheduled("@daily", midnight + 5, done)) == []
    assert next_actions(scheduled("@daily", midnight + 3601)) == []  # missed for an hour
    assert next_actions(scheduled("@every 2h", midnight, MaintenanceState(defragmented={"db-1": midnight - 7200}))) == [
        "Defragment db-1"
    ]


def test_a_schedule_counts_from_when_the_resource_was_made() -> None:
    observed = scheduled("@daily", 86_400.0 * 20_000 + 5)
    meta = msgspec.structs.replace(observed.meta, creation_timestamp="2024-10-04T00:00:03Z")
    assert observed.created_at == 0
    fresh = msgspec.structs.replace(observed, meta=meta)
    assert fresh.created_at > 86_400.0 * 20_000
    assert next_actions(fresh) == []
