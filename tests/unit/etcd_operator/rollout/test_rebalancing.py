"""A member leaves a crowded node only on request, and only when that is safe."""

import pytest
from msgspec.structs import replace

from common.features.rebalance.rules import Imbalance
from common.operations.settings import Operations
from common.operations.window import Window
from etcd_operator.analyze import analyze
from tests.support.etcd.observations import cluster, next_actions, terminating

CROWDED = Imbalance(node="one", pods=("db-0", "db-1"), targets=("two",), movable={"db-0": "pod-a", "db-1": "pod-b"})


def second_reconcile(observed, imbalance=CROWDED, **settings):
    observed = replace(observed, imbalance=imbalance, operations=Operations(**{"rebalances": True, **settings}))
    assert next_actions(observed) == []
    annotations = {name: value for name, value in analyze(observed).annotations.items() if value}
    return replace(observed, meta=replace(observed.meta, annotations=annotations))


def test_follower_is_restarted_once_the_attempt_is_recorded():
    assert next_actions(second_reconcile(cluster())) == ["RestartMember db-1"]


def test_leader_hands_over_first():
    assert next_actions(second_reconcile(cluster(), replace(CROWDED, movable={"db-0": "pod-a"}))) == ["MoveLeader db-1"]


@pytest.mark.parametrize(
    "observed",
    [
        second_reconcile(cluster(), rebalances=False),
        second_reconcile(cluster(), window=Window(is_closed=True, changes_at=1e9)),
        second_reconcile(cluster(), replace(CROWDED, movable={})),
        second_reconcile(cluster("ab")),
        second_reconcile(cluster(behind="c")),
        second_reconcile(terminating(cluster(), "b")),
    ],
)
def test_otherwise_it_is_only_reported(observed):
    assert next_actions(observed) == []
    assert [c.reason for c in analyze(observed).conditions if c.type == "Balanced"] == ["NodeCrowded"]
