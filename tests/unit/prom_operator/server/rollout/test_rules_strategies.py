"""With OnDelete, nothing waits for pods that only the user replaces."""

from __future__ import annotations

from typing import Any

import pytest

from common.control.plan import Delete, Plan
from tests.support.prom.observations import Cluster, applied, resource
from tests.unit.prom_operator.server.rollout.test_rules import Running, sets

ON_DELETE = {"type": "OnDelete"}
SHARDS = ["prometheus-p", "prometheus-p-shard-1"]


def store(cluster: Cluster, plan: Plan, **spec: Any) -> None:
    """Store the plan's StatefulSets, with available pods that still have an older template."""
    for live in (item for item in applied(plan) if item["kind"] == "StatefulSet"):
        metadata = {**live["metadata"], "uid": f"uid-{live['metadata']['name']}", "generation": 1}
        status = {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 0, "availableReplicas": 1}
        cluster.put({**live, "metadata": metadata, "spec": {**live["spec"], **spec}, "status": status})


def recreated(plan: Plan) -> list[tuple[str, str]]:
    return [(step.action.name, step.action.propagation) for step in plan.steps if isinstance(step.action, Delete)]


@pytest.mark.parametrize(
    ("kind", "spec"), [("Prometheus", {}), ("Alertmanager", {}), ("ThanosRuler", {"queryEndpoints": ["query:9090"]})]
)
def test_every_kind_has_the_scheduling_fields(kind: str, spec: dict[str, Any]) -> None:
    fields = {"podManagementPolicy": "OrderedReady", "updateStrategy": ON_DELETE}
    plan = Cluster(resource(kind, "p", {**spec, **fields, "schedulerName": "mine"})).plan(kind=kind)
    (found,) = (item["spec"] for item in applied(plan) if item["kind"] == "StatefulSet")
    assert found.items() >= fields.items()
    assert found["template"]["spec"]["schedulerName"] == "mine"


def test_all_shards_get_a_new_template_at_once() -> None:
    plan = Running(shards=2, updateStrategy=ON_DELETE).edit(shards=2, updateStrategy=ON_DELETE, logLevel="debug")
    assert (sets(plan), plan.reasons) == (SHARDS, ())


def test_leaving_on_delete_rolls_outdated_shards_one_at_a_time() -> None:
    cluster = Running(shards=2, updateStrategy=ON_DELETE)
    store(cluster, cluster.plan())
    plan = cluster.edit(shards=2)
    assert sets(plan) == SHARDS[:1]
    store(cluster, plan)
    assert sets(cluster.plan()) == SHARDS[:1]
    cluster.reports(SHARDS[0])
    assert sets(cluster.plan()) == SHARDS


def test_outdated_pods_do_not_block_the_recreation_of_the_next_shard() -> None:
    cluster = Running(shards=2, updateStrategy=ON_DELETE)
    plan = cluster.plan()
    store(cluster, plan, serviceName="other")
    store(cluster, Plan(tuple(step for step in plan.steps if SHARDS[1] not in str(step.action))))
    assert recreated(cluster.plan()) == [(SHARDS[1], "Orphan")]


def test_a_partition_is_removed_by_recreating_the_stateful_set() -> None:
    cluster = Running()
    store(cluster, cluster.plan(), updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"partition": 0}})
    assert recreated(cluster.edit(updateStrategy=ON_DELETE)) == [(SHARDS[0], "Orphan")]
