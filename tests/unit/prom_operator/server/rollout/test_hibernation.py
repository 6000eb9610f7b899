"""Hibernation stops every pod and keeps every volume."""

import pytest

from common.kube.objects import HIBERNATED_REPLICAS
from prom_operator.server.calls import ConfirmClaims, ScaleShard
from tests.support.prom.deployed import CLOSED, SPECS, STORAGE, Deployed, actions, condition
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import applied, find_applied, resource

ANNOTATION = "triad.dev/hibernated"
DELETE = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}


def desired(world, plan):
    return find_applied(plan, "StatefulSet", world.name)["spec"]


def hibernated(kind="Prometheus", **spec):
    world = Deployed(kind, **spec)
    world.annotate({ANNOTATION: "true"})
    for name in world.stateful_sets:
        counts = dict.fromkeys(("replicas", "updatedReplicas", "availableReplicas"), 0)
        world.change_stateful_set(name, annotations={HIBERNATED_REPLICAS: "2"}, spec={"replicas": 0}, status=counts)
    for pod in world.pods:
        world.remove_pod(pod)
    return world


@pytest.mark.parametrize("kind", SPECS)
def test_the_pods_stop_and_their_pvcs_are_retained(kind):
    world = Deployed(kind, **({} if kind == "ThanosRuler" else DELETE))
    plan = world.annotate({ANNOTATION: "true", **CLOSED})
    spec = desired(world, plan)
    assert (spec["replicas"], spec["persistentVolumeClaimRetentionPolicy"]["whenScaled"]) == (0, "Retain")
    assert actions(plan, ConfirmClaims)
    assert condition(plan, "Hibernated").reason == "Hibernating"


@pytest.mark.parametrize("kind", SPECS)
def test_a_hibernated_server_says_so_and_resumes_with_its_template(kind):
    world = hibernated(kind)
    plan = world.next_plan()
    assert (condition(plan, "Hibernated").status, condition(plan, "Available").reason) == ("True", "Hibernated")
    assert plan.metrics == {"cluster_hibernated": 1}
    plan = world.annotate({ANNOTATION: None})
    assert desired(world, plan)["replicas"] == 2
    assert desired(world, plan)["template"] == world.stateful_sets[world.name]["spec"]["template"]
    assert (condition(plan, "Hibernated").status, condition(plan, "Hibernated").reason) == ("False", "Resuming")


def test_an_invalid_value_neither_stops_nor_starts_a_server():
    for world, replicas in ((Deployed(), 2), (hibernated(), 0)):
        plan = world.annotate({ANNOTATION: "yes"})
        assert (desired(world, plan)["replicas"], condition(plan, "AnnotationsValid").status) == (replicas, "False")


def test_a_server_without_pvcs_keeps_running():
    world = Deployed()
    world.orphan_pods()
    world.edit(storage=None)
    plan = world.annotate({ANNOTATION: "true"})
    assert (desired(world, plan)["replicas"], condition(plan, "Hibernated").reason) == (2, "HibernationRefused")


def test_no_pod_stops_while_a_pvc_is_being_deleted():
    world = Deployed(shards=2)
    pvc = world.delete_pvc()
    plan = world.annotate({ANNOTATION: "true"})
    assert [m["spec"]["replicas"] for m in applied(plan) if m["kind"] == "StatefulSet"] == [2]
    assert pvc in condition(plan, "Hibernated").message


def test_a_retained_shard_stops_and_starts_too():
    spec = {"shards": 2, "shardRetentionPolicy": {"whenScaled": "Retain"}}
    name = "prometheus-x-shard-1"
    world = Deployed(**spec)
    world.edit(shards=1)
    assert actions(world.annotate({ANNOTATION: "true"}), ScaleShard) == [ScaleShard(name, name, 0, 2)]
    world = hibernated(**spec)
    assert not actions(world.edit(shards=1), ScaleShard)
    assert actions(world.annotate({ANNOTATION: None}), ScaleShard) == [ScaleShard(name, name, 2)]


def snapshot_plan(world, **spec):
    spec = {"prometheusName": "x", "destination": {"bucket": "backups"}, **spec}
    world.put(resource("PrometheusSnapshot", "s", spec) | {"apiVersion": "data.triad.dev/v1"})
    return world.plan("s", kind="PrometheusSnapshot")


def test_schedules_are_suspended_and_snapshots_wait():
    (running,) = applied(snapshot_plan(Deployed(enableAdminAPI=True), schedule="@daily"))
    (stopped,) = applied(snapshot_plan(hibernated(enableAdminAPI=True), schedule="@daily"))
    assert (running["spec"]["suspend"], stopped["spec"]["suspend"]) == (False, True)
    plan = snapshot_plan(hibernated(enableAdminAPI=True))
    assert (applied(plan), plan.reasons[0].code) == ([], "ClusterHibernated")


def test_an_adopted_server_is_stopped_under_our_template():
    world = AdoptedCluster("Prometheus", {**SPECS["Prometheus"], "storage": STORAGE})
    world.reconcile()
    world.annotations[ANNOTATION] = "true"
    world.edit()
    world.reconcile()
    assert world.adopted() == []
    assert [live["spec"]["replicas"] for at, live in world.live.items() if at[0] == "StatefulSet"] == [0]
