"""Forecasts for what the simulated world lacks. tests/world/es/test_forecast.py compares the rest with the operator."""

import pytest
from msgspec.structs import replace

from common.engine.forecast.templates import Templates
from es_operator.cli.forecast import predict
from es_operator.cli.forecast.model import joined_node
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.templates import desired_templates
from es_operator.cluster.environment import AuxiliaryObject
from es_operator.upgrade.observation import UpgradeObservation
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    UUID,
    asks_for,
    copies,
    disk,
    health,
    new,
    node_set,
    pod,
    running,
    spec_of,
    with_cluster,
)

GIB = 1 << 30
MASTER = node_set("m", 1, roles=["master"])
DATA = node_set("d", 2, roles=["data"])
SPEC = spec_of(MASTER, DATA)
SETTING = {"config": {"indices.fielddata.cache.size": "20%"}}
SCHEDULE = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "backups"}}
LEGACY = {
    "elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:7.17.29",
    "client-node-replicas": 1,
    "master-node-replicas": 1,
    "data-node-replicas": 2,
    "data-volume-size": "10Gi",
}


def cluster(spec=SPEC, kind="v1"):
    """Return a settled cluster with its PVCs, client pods and companions."""
    observed = running(spec, kind)
    clients = [pod(f"{g.name}-x7", g.name) for g in observed.layout.groups if g.workload == "Deployment"]
    claims = tuple(
        Pvc(name=f"data-{p.name}", uid=p.name, group=p.group, node=p.name, requested=10 * GIB, capacity=10 * GIB)
        for p in observed.pods
    )
    companions = (
        AuxiliaryObject("apps/v1", "Deployment", c.name, "u", observed.version) for c in observed.layout.companions
    )
    observed = replace(observed, pods=(*observed.pods, *clients), claims=claims, auxiliary_objects=tuple(companions))
    elected = observed.layout.masters[0]
    nodes = (replace(joined_node(observed, p), elected=p.name == elected) for p in observed.pods)
    return with_cluster(observed, nodes=tuple(nodes))


def after(before, spec, kind="v1", **more):
    templates = desired_templates(before)
    edited = asks_for(before, spec, kind)
    schedules = tuple(before.hub.snapshots)
    templates = Templates(desired=templates, live=templates)
    predicted = predict(Start(observed=edited, templates=templates, schedules=schedules, **more))
    assert not predicted.unknown
    return predicted


def order(predicted):
    return [restart.pod for restart in predicted.restarts]


def noted(predicted, text):
    return any(text in message for message in predicted.messages)


def test_tiers_restart_from_cold_to_hot_and_the_elected_master_last():
    tiers = [node_set(tier, 1, roles=[f"data_{tier}"]) for tier in ("hot", "cold", "warm")]
    spec = spec_of(node_set("m", 3, roles=["master"]), *tiers)
    expected = ["cold-0", "warm-0", "hot-0", "m-2", "m-1", "m-0"]
    assert order(after(cluster(spec), spec | SETTING)) == [f"c-es-{name}" for name in expected]


@pytest.mark.parametrize(
    "edit",
    [
        {"maxUnavailable": 2},
        {"service": {"type": "NodePort"}},
        {"nodeSets": [MASTER, DATA | {"resources": {"limits": {"memory": "2048Mi"}}}]},
    ],
)
def test_edit_that_leaves_the_stored_template_restarts_nothing(edit):
    spec = spec_of(MASTER, DATA | {"resources": {"limits": {"memory": "2Gi"}}})
    assert order(after(cluster(spec), spec | edit)) == []


def test_downtime_and_indices_without_replicas_are_noted():
    before = with_cluster(cluster(), copies=(*copies("lone", "c-es-d-0"), *copies("safe", "c-es-d-0", "c-es-d-1")))
    predicted = after(before, SPEC | SETTING)
    assert noted(predicted, "unavailable while c-es-m-0 restarts")
    assert noted(predicted, "while their node restarts: lone.")


def test_red_cluster_blocks_the_restarts_that_follow_once_it_is_repaired():
    before = with_cluster(cluster(), health=health("red"), copies=copies("lost", ""))
    predicted = after(before, spec_of(MASTER, DATA | {"count": 3}) | SETTING)
    assert (predicted.blocked.code, len(predicted.restarts), predicted.added) == ("Red", 3, ("c-es-d-2",))


def test_cluster_that_does_not_answer_blocks_the_restarts():
    predicted = after(replace(cluster(), cluster=None), SPEC | SETTING)
    assert (predicted.blocked.code, len(predicted.restarts)) == ("NotAnswering", 3)


@pytest.mark.parametrize(("size", "blocked"), [("10Gi", "DrainImpossible"), ("20Gi", None)])
def test_renamed_node_set_needs_room_for_the_shards(size, blocked):
    disks = tuple(disk(f"c-es-d-{i}", 9 * GIB, 9 * GIB, 10 * GIB) for i in range(2))
    before = with_cluster(cluster(), copies=copies("logs", "c-es-d-0", "c-es-d-1"), disks=disks)
    fast = DATA | {"name": "fast", "storage": {"size": size, "storageClassName": "ssd"}}
    predicted = after(before, spec_of(MASTER, fast))
    assert (predicted.blocked and predicted.blocked.code) == blocked
    assert (predicted.added, predicted.removed) == (("c-es-fast-0", "c-es-fast-1"), ("c-es-d-1", "c-es-d-0"))
    assert [loss.replicated for loss in predicted.data_loss] == [True, True]


def test_storage_class_that_an_earlier_release_refused_has_no_effect_without_an_edit():
    predicted = after(cluster(), spec_of(MASTER, DATA | {"storage": {"storageClassName": "ssd"}}))
    assert (predicted.restarts, predicted.data_loss) == ((), ())


@pytest.mark.parametrize(("owners", "deleted"), [((), []), (("uid-c-es-old",), ["data-c-es-old-0"])])
def test_retained_pvc_still_goes_with_a_stateful_set_that_owns_it(owners, deleted):
    before = cluster(spec_of(MASTER, DATA, node_set("old", 1, roles=["data"])))
    before = replace(before, workloads=tuple(replace(w, deletes_drained_pvcs=False) for w in before.workloads))
    predicted = after(before, SPEC, pvc_owners={"data-c-es-old-0": owners})
    assert [loss.name for loss in predicted.data_loss] == deleted
    assert noted(predicted, "kept: data-c-es-old-0") == (not deleted)


@pytest.mark.parametrize(("holders", "replicated"), [(["c-es-d-0"], False), (["c-es-d-0", "c-es-d-1"], True)])
def test_restart_loses_data_in_an_empty_dir(holders, replicated):
    mount = {"name": "scratch", "mountPath": "/usr/share/elasticsearch/data"}
    container = {"name": "elasticsearch", "volumeMounts": [mount]}
    template = {"spec": {"containers": [container], "volumes": [{"name": "scratch", "emptyDir": {}}]}}
    spec = spec_of(MASTER, DATA | {"podTemplate": template})
    predicted = after(with_cluster(cluster(spec), copies=copies("logs", *holders)), spec | SETTING)
    losses = {loss.name: (loss.kind, loss.replicated) for loss in predicted.data_loss}
    assert losses == {"c-es-d-1": ("Pod", True), "c-es-d-0": ("Pod", replicated)}


def test_other_edits_roll_out_together_with_an_upgrade_that_waits_for_its_snapshot():
    spec = spec_of(MASTER, DATA, version="8.18.8", snapshots=[SCHEDULE])
    predicted = after(cluster(spec), spec | SETTING | {"version": "8.19.5"})
    assert [r.why for r in predicted.restarts] == ["The version changes from 8.18.8 to 8.19.5"] * 3
    assert predicted.blocked is None


def test_old_indices_block_a_major_upgrade():
    before = with_cluster(cluster(), survey=UpgradeObservation(incompatible_indices=("old",)))
    predicted = after(before, SPEC | {"version": "9.2.4"})
    assert (predicted.blocked.code, len(predicted.restarts)) == ("IndicesTooOld", 3)


def test_tighter_retention_deletes_snapshots():
    spec = SPEC | {"snapshots": [SCHEDULE]}
    (loss,) = after(cluster(spec), SPEC | {"snapshots": [SCHEDULE | {"retention": {"count": 2}}]}).data_loss
    assert (loss.kind, loss.replicated) == ("ElasticsearchCluster", False)


def test_unbound_pvc_and_its_pending_pod_are_replaced():
    before = cluster(spec_of(node_set("all", 1)))
    pending = replace(before.pods[0], ready=False, started=False, failure_reason="Unschedulable")
    before = replace(before, pods=(pending,), claims=(replace(before.claims[0], waits=True, capacity=0),), cluster=None)
    predicted = after(replace(before, edited=True), spec_of(node_set("all", 1, storage={"storageClassName": "ssd"})))
    assert [loss.name for loss in predicted.data_loss] == ["data-c-es-all-0"]
    assert (predicted.added, predicted.blocked) == ((), None)


def test_kibana_is_added_upgraded_last_and_removed():
    spec = SPEC | {"kibana": {}}
    assert after(cluster(), spec).added == ("c-es-kibana-*",)
    assert order(after(cluster(spec), spec | {"version": "8.19.4"}))[-2:] == ["c-es-m-0", "c-es-kibana-*"]
    assert order(after(cluster(spec), spec | {"kibana": {"config": {"a": 1}}})) == ["c-es-kibana-*"]
    assert after(cluster(spec), SPEC).removed == ("c-es-kibana-*",)


def test_opensearch_is_upgraded():
    spec = spec_of(MASTER, DATA, version="2.19.1", distribution="opensearch")
    assert order(after(cluster(spec), spec | {"version": "2.19.2"})) == ["c-es-d-1", "c-es-d-0", "c-es-m-0"]


def test_masters_are_added_before_7_and_then_upgraded():
    spec = spec_of(MASTER, DATA, version="6.8.23")
    predicted = after(cluster(spec), spec_of(MASTER | {"count": 3}, DATA, version="7.17.29"))
    assert (predicted.added, predicted.blocked) == (("c-es-m-1", "c-es-m-2"), None)
    assert order(predicted) == ["c-es-d-1", "c-es-d-0", "c-es-m-0"]


def test_legacy_clients_are_upgraded_after_the_data_nodes():
    spec = LEGACY | {"elastic-search-image": "docker.elastic.co/elasticsearch/elasticsearch:7.17.30"}
    expected = ["es-data-c-default-1", "es-data-c-default-0", "es-client-c-x7", "es-master-c-default-0"]
    assert order(after(cluster(LEGACY, "2017"), spec, "2017")) == expected


def test_legacy_cluster_is_scaled():
    predicted = after(cluster(LEGACY, "2017"), LEGACY | {"client-node-replicas": 2, "data-node-replicas": 1}, "2017")
    assert (predicted.added, predicted.removed, predicted.restarts) == (
        ("es-client-c-*",),
        ("es-data-c-default-1",),
        (),
    )


@pytest.mark.parametrize(("version", "blocked"), [("8.19.0", None), ("8.18.8", "DowngradeRefused")])
def test_new_cluster_starts_on_retained_pvcs(version, blocked):
    pvc = Pvc(name="data-c-es-m-0", uid="1", group="c-es-m", node="c-es-m-0", record=f"{UUID} 8.19.0 es:8.19.0")
    predicted = predict(Start(observed=new(SPEC | {"version": version}, claims=(pvc,)), templates=Templates()))
    assert (len(predicted.added), predicted.blocked and predicted.blocked.code) == (3, blocked)
    assert noted(predicted, "existing PVCs: data-c-es-m-0")


def test_large_cluster():
    spec = spec_of(MASTER, DATA | {"count": 200})
    assert len(after(cluster(spec), spec | SETTING).restarts) == 201


@pytest.mark.parametrize(
    "edit",
    [
        {"version": "latest"},
        {"nodeSets": [DATA]},
        {"nodeSets": [MASTER, DATA | {"storage": {"size": "0"}}]},
        {"nodeSets": [MASTER, DATA, DATA]},
    ],
    ids=["version", "no master", "size", "duplicate"],
)
def test_invalid_edit_of_a_paused_cluster_is_reported_for_the_resume(edit):
    predicted = after(cluster(), SPEC | edit | {"paused": True})
    assert (predicted.blocked.code, predicted.restarts) == ("SpecPaused", ())
    assert noted(predicted, "After it is resumed: ")
