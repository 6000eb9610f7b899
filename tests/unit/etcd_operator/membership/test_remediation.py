"""Replacing members with corrupt data or unusable volumes.

The termination messages come from real members (3.5.35, 3.6.16, 3.7.3) whose files were damaged deliberately.
"""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.kube.objects import ContainerState, ContainerStates, ContainerStatus, ObjectMeta, Pod, PodStatus
from etcd_operator.analyze import analyze
from etcd_operator.client.members import diverged_members, majority_members
from etcd_operator.cluster.calls import DisarmAlarm, MoveLeader, RemoveMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_precondition
from etcd_operator.cluster.record import volume_state
from etcd_operator.cluster.state import Attempts, ClusterRecord, MaintenanceState, MemberVolume
from etcd_operator.membership.observation import CORRUPT, Alarm, DataFault, VolumeState
from etcd_operator.workload.observe_pods import data_fault, required_minor
from tests.support.etcd.observations import cluster, next_actions, non_apply_steps, reasons

NOW = 1_000_000.0


def corrupt(
    *named: int, diverged_members: tuple[int, ...] | None = None, members: str = "abc", **rest: Any
) -> Observation:
    """A cluster with a CORRUPT alarm."""
    alarms = tuple(Alarm(i, CORRUPT) for i in named)
    return msgspec.structs.replace(cluster(members, **rest), alarms=alarms, diverged_members=diverged_members, now=NOW)


def ending(signs: dict[str, DataFault], members: str = "abc", **rest: Any) -> Observation:
    """A cluster with crash-looping members."""
    observed = cluster(members, down="".join(signs), **rest)
    by_pod = {f"db-{ord(m) - ord('a')}": sign for m, sign in signs.items()}
    pods = tuple(msgspec.structs.replace(p, sign=by_pod.get(p.name, DataFault.NONE)) for p in observed.pods)
    return msgspec.structs.replace(observed, pods=pods, now=NOW)


def test_member_named_by_the_alarm_is_replaced() -> None:
    (step,) = non_apply_steps(analyze(corrupt(0x101)))
    assert step.action == RemoveMember("db-1", 0x101, spoiled=True)


def test_hash_majority_overrides_the_member_named_by_the_alarm() -> None:
    assert next_actions(corrupt(0x101, diverged_members=(0x102,))) == ["RemoveMember db-2"]
    assert next_actions(corrupt(0, diverged_members=(0x102,))) == ["RemoveMember db-2"]


def test_wrongly_named_member_stays_after_the_corrupt_one_is_removed() -> None:
    """Before 3.5.5 the alarm can name a healthy member. Removing it too would leave one copy of three."""
    observed = corrupt(0x101, diverged_members=(), members="bc", leader="c")
    (step,) = non_apply_steps(analyze(msgspec.structs.replace(observed, majority_members=(0x101, 0x102))))
    assert step.action == DisarmAlarm(Alarm(0x101, CORRUPT))
    assert next_actions(
        msgspec.structs.replace(corrupt(0x101, diverged_members=()), majority_members=(0x100, 0x102))
    ) == ["RemoveMember db-1"]


def test_corrupt_leader_transfers_leadership_to_a_healthy_member() -> None:
    observed = corrupt(0x100, 0x101, members="abcde")
    assert next_actions(observed) == ["RemoveMember db-1"]
    (step,) = non_apply_steps(analyze(corrupt(0x100, members="abc", behind="b")))
    assert step.action == MoveLeader(0x100, 0x102, "db-2")


@pytest.mark.parametrize(
    "observed",
    [
        corrupt(0x101, 0x102),
        corrupt(0x101, down="c"),
        corrupt(0x100, 0x101, 0x102, members="abcde"),
        corrupt(0x100, members="a"),
    ],
)
def test_corrupt_member_is_not_removed_without_a_healthy_quorum(observed: Observation) -> None:
    assert next_actions(observed) == []
    assert reasons(observed)[0] == "QuorumAtRisk"


def test_alarm_of_a_removed_member_is_disarmed_immediately() -> None:
    observed = corrupt(0x999)
    assert [s.action for s in non_apply_steps(analyze(observed))] == [DisarmAlarm(Alarm(0x999, CORRUPT))]


def test_alarm_without_a_member_is_disarmed_only_if_the_hashes_agree() -> None:
    assert [s.action for s in non_apply_steps(analyze(corrupt(0, diverged_members=())))] == [
        DisarmAlarm(Alarm(0, CORRUPT))
    ]
    unclear = corrupt(0, diverged_members=None)
    assert next_actions(unclear) == []
    assert reasons(unclear) == ["CorruptionUnclear"]


@pytest.mark.parametrize("sign", [DataFault.BROKEN, DataFault.UNUSABLE])
def test_member_that_crashes_on_its_data_is_replaced(sign: DataFault) -> None:
    assert next_actions(ending({"b": sign})) == ["RemoveMember db-1"]


def test_responding_member_is_not_replaced_for_an_earlier_crash() -> None:
    observed = ending({"b": DataFault.BROKEN})
    alive = tuple(msgspec.structs.replace(m, alive=True) for m in observed.members)
    assert next_actions(msgspec.structs.replace(observed, members=alive)) == []


def test_repeated_replacements_are_recorded_and_back_off() -> None:
    plan = analyze(ending({"b": DataFault.BROKEN}))
    assert '"db-1":{"count":1,"last":1000000.0}' in str(plan.steps[-1].action)
    once = msgspec.structs.replace(
        cluster("ac", size=3), maintenance_state=MaintenanceState(tries={"db-1": Attempts(1, NOW - 1)}), now=NOW
    )
    assert next_actions(once) == ["AddLearner db-1"]
    twice = msgspec.structs.replace(once, maintenance_state=MaintenanceState(tries={"db-1": Attempts(2, NOW - 59)}))
    assert next_actions(twice) == []
    assert reasons(twice) == ["LearnerStuck"]
    assert next_actions(msgspec.structs.replace(twice, now=NOW + 2)) == ["AddLearner db-1"]


def test_replacement_preconditions_are_checked_live() -> None:
    call = RemoveMember("db-1", 0x101, spoiled=True)
    assert unmet_precondition(call, corrupt(0x101)) == ""
    assert "no longer corrupt" in unmet_precondition(call, cluster("abc"))
    assert "healthy members have no quorum" in unmet_precondition(call, corrupt(0x101, down="c"))
    assert "is the leader" in unmet_precondition(call, corrupt(0x101, leader="b"))


@pytest.mark.parametrize(
    ("hashes", "voters", "odd"),
    [
        ({1: (7, 5), 2: (7, 5), 3: (8, 5)}, 3, (3,)),
        ({1: (7, 5), 2: (7, 5), 3: (7, 5)}, 3, ()),
        ({1: (7, 5), 2: (7, 5), 3: (8, 4)}, 3, ()),  # different compaction revision, so not comparable
        ({1: (7, 5), 2: (8, 5)}, 3, None),
        ({1: (7, 5), 2: (7, 5)}, 5, None),
        ({1: (7, 5)}, 1, ()),
        ({}, 3, None),
    ],
)
def test_hash_majority_identifies_the_diverged_member(
    hashes: dict[int, tuple[int, int]], voters: int, odd: tuple[int, ...] | None
) -> None:
    assert diverged_members(hashes, voters) == odd
    assert bool(majority_members(hashes, voters)) is (odd is not None)


def fault_of(message: str, exit_code: int = 1, restarts: int = 2, *, running: bool = False) -> DataFault:
    """The data fault of a pod whose container exited with this message."""
    return data_fault(ended(message, exit_code, restarts, running=running))


def ended(message: str, exit_code: int = 1, restarts: int = 2, *, running: bool = False) -> Pod:
    """A pod whose container exited with this message."""
    last = ContainerState(message=message, exit_code=exit_code)
    state = ContainerStates(running=ContainerState()) if running else ContainerStates(waiting=ContainerState())
    etcd = ContainerStatus("etcd", restart_count=restarts, state=state, last_state=ContainerStates(terminated=last))
    return Pod(metadata=ObjectMeta(name="db-1"), status=PodStatus(container_statuses=(etcd,)))


@pytest.mark.parametrize(
    ("message", "exit_code", "sign"),
    [
        ('"msg":"discovery failed","error":"c2156da2df8eef18 found data inconsistency with peers"', 1,
         DataFault.BROKEN),
        ('"error":"walpb: crc mismatch: expected: fd3b4d86 computed: d955eba8: in file', 1, DataFault.BROKEN),
        ("panic: tocommit(38) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?", 2,
         DataFault.BROKEN),
        ('"msg":"failed to open database","error":"invalid database"}\npanic: failed to open database', 2,
         DataFault.BROKEN),
        ("14, but self identifies as 15365826056672773284\n\ngoroutine 129 [running]:", 2, DataFault.BROKEN),
        ("created by go.etcd.io/bbolt.(*DB).freepages in goroutine 138\n\tgo.etcd.io/bbolt@v1.3.12/db.go:1202", 2,
         DataFault.BROKEN),
        ("go.etcd.io/bbolt.(*Tx).Commit(0xc0001)\n\tgo.etcd.io/bbolt@v1.3.12/tx.go:200", 2, DataFault.NONE),
        ("go.etcd.io/bbolt.Open({0x77b9d295bc0, 0x29}, 0x180)", 137, DataFault.NONE),
        ('"msg":"failed to open database","error":"permission denied"}\npanic: failed to open database', 2,
         DataFault.NONE),
        ('"error":"write /var/etcd/data/member/wal/0.tmp: no space left on device"', 1, DataFault.FULL),
        ('"error":"open /var/etcd/data/member/snap/db: read-only file system"', 1, DataFault.UNUSABLE),
        ('"error":"couldn\'t find local name \\"db-1\\" in the initial cluster configuration","stacktrace"', 1,
         DataFault.EMPTY),
        ("", 0, DataFault.NONE),
    ],
)  # fmt: skip
def test_termination_message_is_classified(message: str, exit_code: int, sign: DataFault) -> None:
    assert fault_of(message, exit_code) is sign


@pytest.mark.parametrize(
    ("message", "line"),
    [
        ('{"level":"fatal","caller":"membership/downgrade.go:69","msg":"invalid downgrade; server version is lower '
         'than determined cluster version","current-server-version":"3.5.35","determined-cluster-version":"3.6"}',
         (3, 6)),
        ('"msg":"discovery failed","error":"version \\"3.7.0\\" is not supported","stacktrace":"go.etcd.io', (3, 7)),
        ("cluster cannot be downgraded (current version: 3.3.27 is lower than determined cluster version: 3.4).",
         (3, 4)),
        ('"msg":"set initial cluster version","cluster-version":"3.6"', None),
    ],
)  # fmt: skip
def test_member_older_than_its_data_reports_the_required_minor(message: str, line: tuple[int, int] | None) -> None:
    assert required_minor(ended(message)) == line
    assert required_minor(ended(message, running=True)) is None


def test_member_that_finds_no_data_is_lost_regardless_of_the_record() -> None:
    kept = ClusterRecord((), True, 7, {"db-1": MemberVolume(0x101, "claim-b")})
    assert volume_state(kept, "db-1", 0x101, "claim-b", started=True, alive=False) is VolumeState.THERE
    assert volume_state(kept, "db-1", 0x101, "claim-b", started=True, alive=False, empty=True) is VolumeState.GONE
    assert volume_state(None, "db-1", 0x101, "claim-b", started=True, alive=False, empty=True) is VolumeState.GONE
    assert volume_state(None, "db-1", 0x101, "claim-b", started=False, alive=False, empty=True) is VolumeState.THERE


def test_single_or_old_crash_is_not_a_data_fault() -> None:
    assert fault_of("walpb: crc mismatch", restarts=1) is DataFault.NONE
    assert fault_of("walpb: crc mismatch", running=True) is DataFault.NONE
