"""A scale-down does not wait for a window, so it follows the policies of the spec that asks for it."""

import asyncio

import pytest

from common.cli.applications import applications
from common.cli.features.forecast import Edit
from common.cli.preview.effects import predict
from common.control.plan import Delete
from prom_operator.server.names import RETAINED_ANNOTATION
from tests.support.prom.deployed import CLOSED, NO_BUDGET, STORAGE, Deployed, actions, condition
from tests.support.prom.observations import find_applied

POLICY = "persistentVolumeClaimRetentionPolicy"
DELETE = {"whenScaled": "Delete", "whenDeleted": "Delete"}
RETAIN = {"whenScaled": "Retain", "whenDeleted": "Retain"}
RESTART = {"logLevel": "debug"}
SURPLUS = "prometheus-x-shard-1"


def outside_window(kind="Prometheus", policy=DELETE, **spec):
    cluster = Deployed(kind, annotations=NO_BUDGET, **{POLICY: policy}, **spec)
    cluster.annotate(CLOSED)
    cluster.accept()
    return cluster


def retained_for(period):
    return {"shardRetentionPolicy": {"whenScaled": "Retain", "retain": {"retentionPeriod": period}}}


def predicted_losses(edit, annotations=(), **spec):
    before = outside_window(**spec)
    after = outside_window(**spec)
    after.annotations.update(annotations)
    after.edit(**edit)
    application = next(found for found in applications() if found.operator().name == after.operator.name)
    forecast = asyncio.run(predict(application, Edit(after.operator, after.key, before.world, after.world), None))
    return [loss.name for loss in forecast.data_loss]


def test_shard_that_the_waiting_edit_retains_is_not_deleted():
    plan = outside_window(shards=2).edit(shards=1, shardRetentionPolicy={"whenScaled": "Retain"}, **RESTART)
    assert condition(plan, "MaintenancePending").status == "True"
    assert actions(plan, Delete) == []


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent", "Alertmanager"])
@pytest.mark.parametrize(("before", "after"), [(DELETE, RETAIN), (RETAIN, DELETE)], ids=["retain", "delete"])
def test_replicas_and_policy_change_in_one_write(kind, before, after):
    cluster = outside_window(kind, before, replicas=3)
    plan = cluster.edit(replicas=2, **{POLICY: after}, **RESTART)
    spec = find_applied(plan, "StatefulSet", cluster.name)["spec"]
    assert (spec["replicas"], spec[POLICY]) == (2, after)
    assert spec["template"] == cluster.stateful_sets[cluster.name]["spec"]["template"]


@pytest.mark.parametrize("more", [RESTART, {"retention": "forever"}], ids=["waiting", "rejected"])
def test_shard_does_not_expire_under_the_previous_period(more):
    cluster = outside_window(shards=2)
    cluster.edit(shards=1, **retained_for("1h"))
    cluster.accept()
    cluster.edit(**retained_for("30d"), **more)
    record = f"{cluster.world.resource(cluster.key).metadata.uid} {cluster.generation} {int(cluster.time) - 7200}"
    cluster.change_stateful_set(SURPLUS, annotations={RETAINED_ANNOTATION: record})
    assert actions(cluster.next_plan(), Delete) == []


def test_unreadable_edit_does_not_undo_the_policy_of_a_waiting_one():
    cluster = outside_window()
    cluster.edit(**{POLICY: RETAIN}, **RESTART)
    cluster.change_stateful_set(spec={POLICY: RETAIN})
    plan = cluster.edit(replicas="many")
    assert plan.rejects_spec
    assert find_applied(plan, "StatefulSet", cluster.name)["spec"][POLICY] == RETAIN


def test_invalid_edit_that_removes_the_window_does_not_undo_a_scale_up():
    cluster = outside_window()
    cluster.edit(replicas=3, **RESTART)
    cluster.change_stateful_set(spec={"replicas": 3})
    cluster.edit(retention="forever")
    plan = cluster.annotate(dict.fromkeys(CLOSED))
    assert find_applied(plan, "StatefulSet", cluster.name)["spec"]["replicas"] == 3


def test_plan_knows_that_the_policy_reaches_a_surplus_shard():
    assert len(predicted_losses({"shards": 1, **RESTART}, shards=2)) == 2
    assert predicted_losses({"shards": 1, POLICY: RETAIN, **RESTART}, shards=2) == []


def test_plan_reports_a_pvc_that_only_the_immediate_scale_down_deletes():
    renamed = {"volumeClaimTemplate": {**STORAGE["volumeClaimTemplate"], "metadata": {"name": "new"}}}
    consent = {"triad.dev/accept-risks": "AbandonedVolumes"}
    losses = predicted_losses({"replicas": 1, "storage": renamed}, consent, policy={"whenScaled": "Delete"})
    assert losses == ["prometheus-x-db-prometheus-x-1"]


@pytest.mark.parametrize(
    ("version", "edit", "reported"),
    [
        ("v3.5.0", {"retention": "30d"}, True),
        ("v3.5.0", {"retentionSize": ""}, True),
        ("v3.5.0", {}, False),
        ("v3.14.0", {"retention": "30d"}, False),  # the configuration file has the retention
    ],
)
def test_retention_that_does_not_reach_a_retained_shard_is_reported(version, edit, reported):
    cluster = Deployed(version=version, shards=2, retention="7d", retentionSize="500MB")
    plan = cluster.edit(shards=1, shardRetentionPolicy={"whenScaled": "Retain"}, **edit)
    messages = [found.message for found in plan.conditions if found.type == "RetentionApplied"]
    assert [SURPLUS in message and "time=7d" in message for message in messages] == ([True] if reported else [])
