"""Which shutdown records a cluster should have. tests/world/es/test_node_shutdown.py has the whole operations."""

from __future__ import annotations

import pytest

from es_operator.analyze import analyze
from es_operator.cluster.calls import DeleteShutdown, EnableAllocation, Flush, RegisterShutdown, RestartNode
from es_operator.cluster.observation import Observation
from es_operator.node_shutdown.observation import ShutdownRecord, shutdown_reason
from tests.support.es.observations import (
    NOW,
    asks_for,
    copies,
    emptying,
    next_calls,
    node_set,
    running,
    spec_of,
    waits_for,
    with_cluster,
)
from tests.unit.es_operator.rollout.test_overrides import D0, D1, D2, SETS, down, rolling, skipping, with_pod


def record(pod: str, type_: str = "restart", status: str = "COMPLETE", uid: str = "") -> ShutdownRecord:
    return ShutdownRecord(f"id-{pod}", type_, shutdown_reason(pod, uid or f"uid-{pod}"), status)


def register(pod: str, type_: str = "restart") -> RegisterShutdown:
    return RegisterShutdown(pod, f"uid-{pod}", f"id-{pod}", type_)


def scaling_down(**cluster: object) -> Observation:
    observed = asks_for(running(spec_of(*SETS)), spec_of(SETS[0], node_set("d", 2, roles=["data"])))
    return with_cluster(observed, settings=emptying(D2), **cluster)


def test_a_restart_is_announced_first_and_does_not_limit_allocation() -> None:
    assert next_calls(rolling(shutdowns=())) == [register(D0)]
    assert next_calls(rolling(shutdowns=(record(D0, uid="of-an-earlier-pod"),))) == [register(D0)]
    assert next_calls(rolling(shutdowns=(record(D0),))) == [Flush(), RestartNode(D0, f"uid-{D0}")]


def test_every_node_of_a_batch_is_announced_and_waited_for() -> None:
    observed = asks_for(rolling(D1, D2, shutdowns=()), spec_of(*SETS, maxUnavailable=2))
    assert next_calls(observed) == [register(D2), register(D1)]
    busy = with_cluster(observed, shutdowns=(record(D2), record(D1, status="IN_PROGRESS")))
    assert waits_for(busy) == "PreparingShutdown"


def test_the_wait_for_a_record_holds_the_turn_and_can_be_skipped() -> None:
    observed = rolling(D1, D2, shutdowns=(record(D2, status="IN_PROGRESS"),))
    assert [node["heldBy"] for node in analyze(observed).status["pendingNodes"]] == ["PreparingShutdown", "OneAtATime"]
    assert next_calls(skipping(observed, "PreparingShutdown"))[-1] == RestartNode(D2, f"uid-{D2}")


def test_the_record_of_a_restart_that_became_blocked_is_deleted() -> None:
    assert next_calls(rolling(shutdowns=(record(D0),), snapshots=("nightly",))) == [DeleteShutdown(D0, f"id-{D0}")]


@pytest.mark.parametrize("spec", [{}, {"config": {"cluster.name": "invalid"}}])
def test_a_restart_record_stays_for_ten_minutes_while_its_node_is_away(spec: dict[str, object]) -> None:
    back = with_cluster(asks_for(running(spec_of(*SETS)), spec_of(*SETS, **spec)), shutdowns=(record(D0),))
    away = down(back, D0, failure_reason="")
    assert next_calls(away) == []
    assert next_calls(back) == next_calls(with_pod(away, D0, created=NOW - 601)) == [DeleteShutdown(D0, f"id-{D0}")]


def test_a_node_that_someone_else_removes_restarts_only_once_it_is_empty() -> None:
    observed = rolling(shutdowns=(ShutdownRecord(f"id-{D0}", "replace", "maintenance", "IN_PROGRESS"),))
    assert waits_for(with_cluster(observed, copies=copies("logs", D0, D1))) == "ExcludedByHand"
    assert next_calls(observed) == [EnableAllocation("primaries"), Flush(), RestartNode(D0, f"uid-{D0}")]


def test_a_removal_record_gives_way_to_a_snapshot_that_it_would_pause() -> None:
    observed = scaling_down(shutdowns=(), copies=copies("logs", D2))
    assert next_calls(observed) == [register(D2, "remove")]
    snapshot = with_cluster(observed, snapshots=("nightly",))
    assert waits_for(snapshot) == "Draining"
    assert next_calls(with_cluster(snapshot, shutdowns=(record(D2, "remove"),))) == [DeleteShutdown(D2, f"id-{D2}")]


def test_a_stuck_drain_has_both_explanations() -> None:
    stalled = ShutdownRecord(f"id-{D2}", "remove", shutdown_reason(D2, "u"), "STALLED", "shard [0] cannot move")
    observed = scaling_down(shutdowns=(stalled,), copies=copies("logs", D2), explanation="a filter forbids it")
    (reason,) = analyze(observed).reasons
    assert reason.code == "DrainStuck"
    assert reason.message.endswith(f"a filter forbids it. The shutdown of {D2} has stalled: shard [0] cannot move")


def test_a_pause_names_the_records_that_it_leaves() -> None:
    observed = asks_for(rolling(shutdowns=(record(D0),)), spec_of(*SETS, paused=True))
    assert next_calls(observed) == []
    assert f"record of {D0} stays" in next(c.message for c in analyze(observed).conditions if c.type == "Paused")
