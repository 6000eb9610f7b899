"""A retained shard is deleted only after it has been surplus for its whole retention period."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Delete, Plan
from prom_operator.server.calls import RetainShard
from prom_operator.server.names import RETAINED_ANNOTATION
from tests.support.prom.deployed import Deployed, actions
from tests.support.prom.observations import Cluster, find_applied, prometheus, refusal

SURPLUS = "prometheus-p-shard-1"
HOUR = 3600
POLICY = {"whenScaled": "Retain", "retain": {"retentionPeriod": "1h"}}


class ScaledDown(Cluster):
    """A Prometheus that went from two shards to one."""

    def __init__(self, policy: dict[str, Any]) -> None:
        super().__init__(prometheus(shards=2))
        self.surplus = find_applied(self.settle(), "StatefulSet", SURPLUS)
        self.policy = policy
        self.edit(2)

    def edit(self, generation: int) -> None:
        edited = prometheus(shardRetentionPolicy=self.policy)
        self.put({**edited, "metadata": {**edited["metadata"], "generation": generation}})

    def after(self, seconds: float) -> Plan:
        """Advance the clock and reconcile until the note on the StatefulSet is current."""
        self.time += seconds
        for call in (step.action for step in self.plan().steps if isinstance(step.action, RetainShard)):
            self.surplus["metadata"]["annotations"][RETAINED_ANNOTATION] = call.note
            self.put({**self.surplus, "metadata": {**self.surplus["metadata"], "uid": call.uid}})
        return self.plan()


def deleted(plan: Plan) -> list[str]:
    return [step.action.name for step in plan.steps if isinstance(step.action, Delete)]


def test_the_shard_is_deleted_when_its_period_has_passed() -> None:
    cluster = ScaledDown(POLICY)
    assert deleted(cluster.after(0)) == []
    plan = cluster.after(HOUR - 1)
    assert (deleted(plan), plan.requeue_after) == ([], 1)
    assert deleted(cluster.after(1)) == [SURPLUS]


@pytest.mark.parametrize(("generation", "expected"), [(3, [SURPLUS]), (4, [])])
def test_the_period_starts_again_if_the_shard_may_have_been_in_use(generation: int, expected: list[str]) -> None:
    cluster = ScaledDown(POLICY)
    cluster.after(0)
    cluster.edit(generation)
    assert deleted(cluster.after(HOUR)) == expected
    assert deleted(cluster.after(HOUR)) == [SURPLUS]


def test_a_longer_period_applies_to_a_shard_that_is_already_retained() -> None:
    cluster = ScaledDown(POLICY)
    cluster.after(0)
    cluster.policy = {**POLICY, "retain": {"retentionPeriod": "2h"}}
    cluster.edit(3)
    assert deleted(cluster.after(HOUR)) == []
    assert deleted(cluster.after(HOUR)) == [SURPLUS]


@pytest.mark.parametrize("retain", [None, {"retentionPeriod": "0"}])
def test_without_a_period_the_shard_stays(retain: Any) -> None:
    cluster = ScaledDown({"whenScaled": "Retain", "retain": retain})
    cluster.after(0)
    assert deleted(cluster.after(10_000 * HOUR)) == []


@pytest.mark.parametrize(("edit", "is_deleted"), [({"replicas": 2}, True), ({"replicas": "many"}, False)])
def test_the_shard_stays_while_an_edit_that_may_keep_it_is_rejected(edit: dict[str, Any], is_deleted: bool) -> None:
    world = Deployed(shards=2, shardRetentionPolicy=POLICY)
    (retain,) = actions(world.edit(shards=1), RetainShard)
    world.change_stateful_set("prometheus-x-shard-1", annotations={RETAINED_ANNOTATION: retain.note})
    world.accept()
    (retain,) = actions(world.edit(**edit), RetainShard)
    world.change_stateful_set("prometheus-x-shard-1", annotations={RETAINED_ANNOTATION: retain.note})
    world.time += HOUR
    assert ("StatefulSet" in [delete.kind for delete in actions(world.next_plan(), Delete)]) == is_deleted


def test_an_invalid_period_is_refused() -> None:
    assert "retain.retentionPeriod: '3' is not a" in refusal(shardRetentionPolicy={"retain": {"retentionPeriod": "3"}})
