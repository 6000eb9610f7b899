"""Preconditions that are checked right before a call, because the cluster may have changed since planning."""

from __future__ import annotations

import msgspec
import pytest

from common.control.plan import Call
from etcd_operator.cluster.calls import (
    AddLearner,
    AdvanceRaftLog,
    CancelDowngrade,
    EnableDowngrade,
    MoveLeader,
    PromoteMember,
    RemoveMember,
    RestartMember,
)
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import is_done, unmet_precondition
from tests.support.etcd.observations import cluster

ADD = AddLearner("db-3", "http://db-3.db.default.svc:2380")
REMOVE_C = RemoveMember("db-2", 0x102)
PROMOTE_D = PromoteMember("db-3", 0x103)
TO_B = MoveLeader(0x100, 0x101, "db-1")
DOWN = EnableDowngrade(3, 5)
CANCEL = CancelDowngrade(3, 5)
RESTART_C = RestartMember("db-2", "pod-c", 0x102)


@pytest.mark.parametrize(
    ("call", "observed"),
    [
        (ADD, cluster("abc")),
        (REMOVE_C, cluster("abc")),
        (RemoveMember("db-2", 0x102, lost=True), cluster("abc", lost="c")),
        (PROMOTE_D, cluster("abcd", learner="d")),
        (TO_B, cluster("abc")),
        (RESTART_C, cluster("abc")),
        (RestartMember("db-0", "pod-a", 0x100), cluster("a")),
        (RESTART_C, cluster("abc", down="c")),
        (RestartMember("db-2", "pod-c", 0x102, down=True), cluster("abc", down="c")),
        (DOWN, cluster()),
        (CANCEL, cluster(job="3.5")),
        (AdvanceRaftLog(12_000), cluster()),
    ],
)
def test_call_runs_when_its_preconditions_hold(call: Call, observed: Observation) -> None:
    assert not is_done(call, observed)
    assert unmet_precondition(call, observed) == ""


@pytest.mark.parametrize(
    ("call", "observed", "why"),
    [
        (ADD, cluster("abc", unstarted="c"), "another member is joining"),
        (ADD, cluster("abce", learner="e"), "another member is joining"),
        (ADD, cluster("abc", dirty="d"), "may hold stale data"),
        (REMOVE_C, cluster("abcde", down="de"), "quorum would be lost"),
        (REMOVE_C, cluster("abc", leader="c"), "is the leader"),
        (RemoveMember("db-2", 0x102, lost=True), cluster("abc"), "responding again"),
        (RemoveMember("db-2", 0x102, lost=True), cluster("abc", down="c"), "the volume of db-2 is not lost"),
        (PROMOTE_D, cluster("abcd", learner="d", behind="d"), "not caught up"),
        (PROMOTE_D, cluster("abcd", learner="d", down="d"), "not caught up"),
        (TO_B, cluster("abc", down="b"), "cannot be the leader"),
        (RestartMember("db-2", "pod-c", 0x102, down=True), cluster("abc"), "db-2 is running again"),
        (RemoveMember("db-2", 0x102, down=True), cluster("abc"), "db-2 is running again"),
        (RESTART_C, cluster("abc", leader="c"), "is the leader"),
        (RESTART_C, cluster("abc", down="b"), "quorum would be lost"),
        (RESTART_C, cluster("abcde", down="bcd"), "quorum would be lost"),
        (RESTART_C, cluster("abc", down="a"), "no quorum"),
        (RESTART_C, cluster("abcde", down="b"), "db-1 must be healthy first"),
        (RESTART_C, cluster("abc", behind="b"), "db-1 must be healthy first"),
        (RESTART_C, cluster(made="3.5.35", runs=dict.fromkeys("abc", "3.6.16")), "cluster version is newer"),
        (DOWN, cluster("abc", down="b"), "db-1 is not responding"),
        (CANCEL, cluster(job="3.6"), "downgrade target has changed"),
        (AdvanceRaftLog(12_000), cluster("abc", down="b"), "db-1 is not responding"),
    ],
)
def test_call_is_blocked_by_an_unmet_precondition(call: Call, observed: Observation, why: str) -> None:
    assert why in unmet_precondition(call, observed)


def test_unreachable_member_with_a_ready_pod_is_not_restarted_as_down() -> None:
    observed = cluster("abcde", down="bc")
    assert unmet_precondition(RESTART_C, observed) == ""
    pods = tuple(msgspec.structs.replace(p, ready=p.ready or p.name == "db-2") for p in observed.pods)
    assert "db-1 must be healthy first" in unmet_precondition(RESTART_C, msgspec.structs.replace(observed, pods=pods))


@pytest.mark.parametrize(
    ("call", "observed"),
    [
        (ADD, cluster("abcd", learner="d")),
        (REMOVE_C, cluster("ab")),
        (PROMOTE_D, cluster("abcd")),
        (TO_B, cluster("abc", leader="b")),
        (RestartMember("db-2", "pod-that-was", 0x102), cluster("abc")),
        (DOWN, cluster(job="3.5")),
        (DOWN, cluster(spoken="3.5")),
        (AdvanceRaftLog(10_000), cluster()),
        (CANCEL, cluster()),
    ],
)
def test_completed_call_is_recognized(call: Call, observed: Observation) -> None:
    assert is_done(call, observed)


def test_terminating_pvc_blocks_adding_a_learner() -> None:
    observed = cluster("ac", size=3)
    leaving = tuple(msgspec.structs.replace(c, terminating=c.ordinal == 1) for c in observed.claims)
    observed = msgspec.structs.replace(observed, claims=leaving)
    assert "being deleted" in unmet_precondition(AddLearner("db-1", "http://db-1.db.default.svc:2380"), observed)
