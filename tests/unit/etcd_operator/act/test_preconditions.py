"""What is asked anew right before a call: the world may have changed since the plan was made."""

from __future__ import annotations

import msgspec
import pytest

from common.control.plan import Call
from etcd_operator.act.preconditions import is_done, unmet_precondition
from etcd_operator.observation.calls import (
    AddLearner,
    CancelDowngrade,
    EnableDowngrade,
    MoveLeader,
    PromoteMember,
    RemoveMember,
    RestartMember,
    TurnLog,
)
from etcd_operator.observation.cluster import Observation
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
        (DOWN, cluster()),
        (CANCEL, cluster(job="3.5")),
        (TurnLog(12_000), cluster()),
    ],
)
def test_calls_that_may_be_made(call: Call, observed: Observation) -> None:
    assert not is_done(call, observed)
    assert unmet_precondition(call, observed) == ""


@pytest.mark.parametrize(
    ("call", "observed", "why"),
    [
        (ADD, cluster("abc", unstarted="c"), "another member joins"),
        (ADD, cluster("abce", learner="e"), "another member joins"),
        (ADD, cluster("abc", dirty="d"), "holds data"),
        (REMOVE_C, cluster("abcde", down="de"), "no majority"),
        (REMOVE_C, cluster("abc", leader="c"), "leads"),
        (RemoveMember("db-2", 0x102, lost=True), cluster("abc"), "answers again"),
        (RemoveMember("db-2", 0x102, lost=True), cluster("abc", down="c"), "the volume of db-2 is there"),
        (PROMOTE_D, cluster("abcd", learner="d", behind="d"), "not caught up"),
        (PROMOTE_D, cluster("abcd", learner="d", down="d"), "not caught up"),
        (TO_B, cluster("abc", down="b"), "cannot lead"),
        (RESTART_C, cluster("abc", leader="c"), "leads"),
        (RESTART_C, cluster("abc", down="b"), "no majority"),
        (RESTART_C, cluster("abcde", down="bcd"), "no majority"),
        (RESTART_C, cluster("abc", down="a"), "no quorum"),
        (RESTART_C, cluster("abcde", down="b"), "db-1 must be well first"),
        (RESTART_C, cluster("abc", behind="b"), "db-1 must be well first"),
        (RESTART_C, cluster(made="3.5.35", runs=dict.fromkeys("abc", "3.6.16")), "agreed on a newer minor"),
        (DOWN, cluster("abc", down="b"), "db-1 does not answer"),
        (CANCEL, cluster(job="3.6"), "another downgrade"),
        (TurnLog(12_000), cluster("abc", down="b"), "db-1 does not answer"),
    ],
)
def test_calls_that_must_wait(call: Call, observed: Observation, why: str) -> None:
    assert why in unmet_precondition(call, observed)


def test_a_member_that_the_kubelet_finds_well_is_not_restarted_as_if_it_were_down() -> None:
    observed = cluster("abcde", down="bc")
    assert unmet_precondition(RESTART_C, observed) == ""
    pods = tuple(msgspec.structs.replace(p, ready=p.ready or p.name == "db-2") for p in observed.pods)
    assert "db-1 must be well first" in unmet_precondition(RESTART_C, msgspec.structs.replace(observed, pods=pods))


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
        (TurnLog(10_000), cluster()),
        (CANCEL, cluster()),
    ],
)
def test_calls_that_were_made_before(call: Call, observed: Observation) -> None:
    assert is_done(call, observed)


def test_a_volume_that_is_on_its_way_out_is_waited_for() -> None:
    observed = cluster("ac", size=3)
    leaving = tuple(msgspec.structs.replace(c, terminating=c.ordinal == 1) for c in observed.claims)
    observed = msgspec.structs.replace(observed, claims=leaving)
    assert "being deleted" in unmet_precondition(AddLearner("db-1", "http://db-1.db.default.svc:2380"), observed)
