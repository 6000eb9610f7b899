"""When a pod that lacks its PVC is deleted. tests/conformance/prom/test_new_volumes.py follows whole rollouts."""

import pytest

from common.kube.resource import POD
from tests.support.prom.deployed import STORAGE, condition
from tests.support.prom.observations import NAMESPACE
from tests.unit.prom_operator.server.rollout.test_stuck_pods import deleted, rolling

NODE_OFF = [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]


def without_pvcs(pods, *, status=None, node_off=None):
    """Build a rollout in which the pods of revision a have an emptyDir."""
    cluster = rolling(pods, status=status, storage=STORAGE)
    for ordinal in (ordinal for ordinal, state in enumerate(pods) if state in "aA"):
        meta = cluster.world.store(POD).get(NAMESPACE, f"prometheus-p-{ordinal}").metadata
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "s", "uid": "set", "controller": True}
        metadata = {"name": meta.name, "namespace": NAMESPACE, "uid": meta.uid, "labels": dict(meta.labels)}
        conditions = NODE_OFF if ordinal == node_off else [{"type": "Ready", "status": "True"}]
        pod = {"metadata": metadata | {"ownerReferences": [owner]}, "status": {"conditions": conditions}}
        cluster.put({"apiVersion": "v1", "kind": "Pod", **pod})
    return cluster.plan()


@pytest.mark.parametrize(
    ("pods", "expected"),
    [("AA", [0]), ("CA", [1]), ("CAA", [1]), ("cA", []), ("-A", []), ("xA", []), ("CA-", [1]), ("CC", [])],
)
def test_the_lowest_ordinal_goes_once_those_before_it_are_ready(pods, expected):
    assert deleted(without_pvcs(pods)) == expected


def test_the_previous_replica_must_have_been_ready_for_long_enough():
    assert deleted(without_pvcs("CA", status={"availableReplicas": 1})) == []


def test_the_last_live_replica_stays_while_the_other_node_is_off():
    plan = without_pvcs("Aa", node_off=1)
    assert deleted(plan) == []
    assert "whose node does not respond" in condition(plan, "Reconciled").message
