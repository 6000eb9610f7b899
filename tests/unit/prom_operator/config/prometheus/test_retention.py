"""Migrating from prometheus-operator or upgrading the operator never shortens the retention."""

import base64
import gzip

import pytest
import yaml

from common.control.plan import Delete
from common.kube.resource import STATEFUL_SET
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    configured,
    find_applied,
    parsed_config,
    prometheus,
    refusal,
)
from tests.unit.prom_operator.server.rollout.test_rules import Running, sets

NEW = "v3.14.0"
OLD = "v3.5.0"
LIMIT = {"size": "8192MB"}
"""That of the default volume."""
VERSION_LABEL = "app.kubernetes.io/version"
RETAIN = {"shardRetentionPolicy": {"whenScaled": "Retain"}}


def retention(configuration):
    return configuration.get("storage", {}).get("tsdb", {}).get("retention")


def adopted(**spec):
    """Return a cluster with a StatefulSet from prometheus-operator 0.92: Prometheus 3.14 without retention flags."""
    world = AdoptedCluster("Prometheus", {**EVERYTHING, **spec})
    live = world.live["StatefulSet", "prometheus-x"]
    template = live["spec"]["template"]
    template["metadata"]["labels"][VERSION_LABEL] = "3.14.0"
    server = template["spec"]["containers"][0]
    server["args"] = [arg for arg in server["args"] if "retention" not in arg]
    world.write(live)
    return world


def stored_retention(world):
    data = world.live["Secret", "prometheus-x"]["data"]["prometheus.yaml.gz"]
    return retention(yaml.safe_load(gzip.decompress(base64.b64decode(data))))


@pytest.mark.parametrize("version", [{"version": NEW}, {}], ids=["version set", "version not set"])
def test_adopted_pods_keep_their_retention(version):
    world = adopted(retention="1y", retentionSize="400GB", **version)
    world.reconcile()
    assert world.adopted() == ["prometheus-x"]
    assert stored_retention(world) == {"time": "1y", "size": "400GB"}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({}, {"time": "24h", **LIMIT}),
        ({"retentionSize": "1GB"}, {"size": "1GB"}),
        ({"retentionPercentage": 80}, {"percentage": 80}),
        ({"retentionPercentage": "80500m", "retention": "1y"}, {"time": "1y", "percentage": 80.5}),
        ({"retentionPercentage": "0"}, {"time": "24h"}),
        ({"version": "v3.11.0", "retention": "1y"}, {"time": "1y", **LIMIT}),
        ({"version": "v3.10.0", "retention": "1y", "retentionPercentage": 80}, None),
    ],
)
def test_the_file_sets_the_retention_from_3_11_on(spec, expected):
    assert retention(configured(**{"version": NEW, **spec})) == expected


def test_other_tsdb_settings_stay():
    tsdb = configured(version=NEW, tsdb={"outOfOrderTimeWindow": "1h"})["storage"]["tsdb"]
    assert tsdb == {"out_of_order_time_window": "1h", "retention": {"time": "24h", **LIMIT}}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"additionalArgs": [{"name": "storage.tsdb.retention.size", "value": "9GB"}]}, {"time": "24h", "size": "9GB"}),
        (
            {"retention": "1d", "containers": [{"name": "prometheus", "args": ["--storage.tsdb.retention.time=5y"]}]},
            None,
        ),
        ({"containers": [{"name": "prometheus", "args": ["--config.file=/mine.yaml"]}]}, None),
    ],
)
def test_the_file_does_not_override_the_users_command_line(spec, expected):
    assert retention(configured(version=NEW, **spec)) == expected


@pytest.mark.parametrize("value", [101, -1, "most"])
def test_an_invalid_percentage_is_refused(value):
    assert refusal(version=NEW, retentionPercentage=value).startswith("InvalidSpec: spec.retentionPercentage")


def test_pods_keep_retention_flags_for_older_prometheus_operators():
    stateful_set = find_applied(Cluster(prometheus(version=NEW, retention="1y")).plan(), "StatefulSet", "prometheus-p")
    assert "--storage.tsdb.retention.time=1y" in stateful_set["spec"]["template"]["spec"]["containers"][0]["args"]


def test_retention_section_waits_until_older_pods_are_gone():
    world = Running(version=OLD, **EVERYTHING)
    plan = world.edit(version=NEW, **EVERYTHING)
    assert retention(parsed_config(plan)) is None
    world.reports("prometheus-p", plan=plan)
    assert retention(parsed_config(world.plan())) == {"time": "24h", **LIMIT}


def test_retention_percentage_is_written_immediately():
    plan = Running(version=OLD, retention="1y", **EVERYTHING).edit(version=NEW, retentionPercentage=80, **EVERYTHING)
    assert retention(parsed_config(plan)) == {"percentage": 80}


@pytest.mark.parametrize("edit", [{"logLevel": "debug"}, {"shards": 2}], ids=str)
def test_an_edit_without_a_version_keeps_the_retention(edit):
    world = adopted(retention="1y")
    world.reconcile()
    world.edit(**edit)
    assert not world.reconcile().refused
    assert stored_retention(world) == {"time": "1y"}


@pytest.mark.parametrize("spec", [{"version": NEW}, {}], ids=["version set", "version not set"])
def test_older_version_is_rejected_while_pods_have_no_flags(spec):
    world = adopted(retention="1y", **spec)
    world.reconcile()
    world.edit(version=OLD)
    plan = world.plan("x")
    assert plan.refused
    assert "Set spec.version to v3.14.0" in plan.reasons[0].message


def test_a_pod_without_flags_counts_after_its_stateful_set_was_replaced():
    world = adopted(version=NEW, retention="1y")
    labels = world.live["StatefulSet", "prometheus-x"]["spec"]["template"]["metadata"]["labels"]
    metadata = {"name": "prometheus-x-0", "namespace": "default", "uid": "u", "labels": labels}
    world.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Pending"}})
    world.world.store(STATEFUL_SET).discard("default", "prometheus-x")
    world.edit(version=OLD)
    assert world.plan("x").reasons[0].code == "DowngradeNotPossible"


def test_retained_shards_are_not_deleted():
    plan = Running(shards=2, **RETAIN).edit(shards=1, **RETAIN)
    assert not [step for step in plan.steps if isinstance(step.action, Delete)]


def test_a_retained_shard_that_is_down_does_not_block_a_rollout():
    world = Running(shards=2, **RETAIN)
    world.reports("prometheus-p-shard-1", ready=0)
    assert sets(world.edit(shards=1, logLevel="debug", **RETAIN)) == ["prometheus-p"]
