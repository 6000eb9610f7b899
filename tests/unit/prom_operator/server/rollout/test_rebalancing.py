"""Replicas that share a node are reported, and one is restarted on request."""

import asyncio

import msgspec
import pytest

from common.cli.features.forecast import Edit
from common.control.plan import Delete
from common.features.rebalance.rules import REBALANCED_ANNOTATION
from common.kube.resource import POD
from prom_operator.cli.forecast import forecast
from tests.support.prom.deployed import CLOSED, SPECS, Deployed, actions, condition

MOVE = {"triad.dev/rebalancing": "Move"}


class Nodes:
    """A lookup in a cluster whose volumes can be attached to every node."""

    def __init__(self, *names):
        self._names = names

    async def all(self, resource, type_):
        return [msgspec.convert({"metadata": {"name": name}}, type_) for name in self._names]

    async def get(self, resource, namespace, name, type_):
        if name == "version":
            return type_("v1.34.3")
        claim = f"{name[:-2]}-{'data' if name.startswith('thanos') else 'db'}-{name}"
        spec = {"volumes": [{"persistentVolumeClaim": {"claimName": claim}}]} if resource == POD else {}
        return msgspec.convert({"metadata": {"name": name, "namespace": namespace or ""}, "spec": spec}, type_)

    async def serves_group(self, group):
        return False


def placed(nodes="aa", kind="Prometheus", free="b", **spec):
    world = Deployed(kind, **spec)
    world.world.lookup = Nodes("a", *free)
    for pod, node in zip(world.pods.values(), nodes, strict=True):
        pod["spec"] = {**pod["spec"], "nodeName": node}
        world.put(pod)
    return world


def deleted(plan):
    return [item.name for item in actions(plan, Delete)]


def test_by_default_a_crowded_node_is_only_reported():
    plan = placed().next_plan()
    assert (condition(plan, "Balanced").reason, plan.annotations.get(REBALANCED_ANNOTATION)) == ("NodeCrowded", None)


@pytest.mark.parametrize("world", [{"nodes": "ab"}, {"free": ""}, {"nodes": "abab", "shards": 2}])
def test_nothing_is_reported_if_each_shard_is_spread_or_no_node_is_free(world):
    assert "Balanced" not in [c.type for c in placed(**world).annotate(MOVE).conditions]


@pytest.mark.parametrize("kind", SPECS)
def test_one_pod_is_restarted_once_after_the_attempt_is_recorded(kind):
    world = placed(kind=kind)
    plan = world.annotate(MOVE)
    assert deleted(plan) == []
    assert deleted(world.annotate({REBALANCED_ANNOTATION: plan.annotations[REBALANCED_ANNOTATION]})) == [
        f"{world.name}-1"
    ]
    pod = world.pods[f"{world.name}-1"]
    world.put({**pod, "metadata": {**pod["metadata"], "uid": "on-the-same-node"}})
    assert deleted(world.next_plan()) == []


def test_the_restart_waits_for_the_window():
    plan = placed().annotate(MOVE | CLOSED)
    assert "off node a" in condition(plan, "MaintenancePending").message
    assert (plan.annotations.get(REBALANCED_ANNOTATION), condition(plan, "Reconciled").status) == (None, "True")


@pytest.mark.parametrize(
    "disturb",
    [
        lambda world: world.edit(logLevel="debug"),
        lambda world: world.delete_pvc("prometheus-x-0"),
        lambda world: world.crash("prometheus-x-shard-1-0"),
    ],
)
def test_no_pod_is_restarted_while_anything_else_happens(disturb):
    world = placed("aaab", shards=2)
    world.annotate(dict(world.annotate(MOVE).annotations))
    disturb(world)
    assert deleted(world.next_plan()) == []


def test_the_restart_is_predicted():
    before = placed()
    after = placed()
    edit = Edit(after.operator, after.key, before.world, after.world, after.annotate(MOVE))
    assert [restart.pod for restart in asyncio.run(forecast(edit)).restarts] == ["prometheus-x-1"]
