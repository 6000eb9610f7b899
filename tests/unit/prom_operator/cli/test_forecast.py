"""What `triad plan` predicts for edits of the servers. tests/e2e/cli compares predictions with the operator."""

import asyncio

import pytest
from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.control.key import Key
from common.control.plan import Refused
from common.features.volumes.observation import StorageClasses
from common.kube.resource import NAMESPACE as NAMESPACES
from prom_operator.api import v1_snapshot
from prom_operator.cli.forecast import forecast
from prom_operator.cli.forecast.pvcs import predict_pvcs
from prom_operator.server.names import TEMPLATE_ANNOTATION
from tests.support.prom.deployed import CLOSED, NO_BUDGET, SPECS, Deployed
from tests.support.prom.handover import AdoptedCluster
from tests.support.prom.observations import NAMESPACE, Cluster, resource, rules, service_monitor
from tests.support.prom.operations import hold_rollout

DELETE = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete", "whenDeleted": "Delete"}}
RETAIN = {"shardRetentionPolicy": {"whenScaled": "Retain"}}
ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}
PASSWORD = {"remoteWrite": [{"url": "http://a", "authorization": {"credentials": {"name": "s", "key": "k"}}}]}


def predict(edit, *objects, kind="Prometheus", prepare=lambda cluster: None, offline=False, annotate=(), **spec):
    """Deploy the spec twice, edit one of the two, and return the forecast."""
    before = Deployed(kind, **spec)
    after = Deployed(kind, **spec)
    for cluster in (before, after):
        cluster.world.offline = offline
        prepare(cluster)
    after.annotations.update(annotate)
    after.edit(**edit)
    for manifest in objects:
        after.put(manifest)
    return asyncio.run(forecast(Edit(after.operator, after.key, before.world, after.world)))


def waves(result):
    return [(restart.wave, restart.pod.partition("-x-")[2]) for restart in result.restarts]


def losses(result):
    return [(loss.kind, loss.name, loss.replicated) for loss in result.data_loss]


def claim(size="1Gi", **metadata):
    return {"volumeClaimTemplate": {"metadata": metadata, "spec": {"resources": {"requests": {"storage": size}}}}}


@pytest.mark.parametrize("kind", SPECS)
def test_new_flag_restarts_the_highest_ordinal_first(kind):
    result = predict({"logLevel": "debug"}, kind=kind)
    assert waves(result) == [(1, "1"), (2, "0")]
    assert result.restarts[0].why == "The pod template changes (args)"
    assert not (result.data_loss or result.unknown)


@pytest.mark.parametrize("kind", SPECS)
def test_more_cpu_restarts_the_pods(kind):
    result = predict({"resources": {"requests": {"cpu": "2"}}}, kind=kind, resources={"requests": {"cpu": "1"}})
    assert waves(result) == [(1, "1"), (2, "0")]
    assert result.restarts[0].why == f"The pod template changes (resources); {kind} pods are not resized in place"


def test_a_new_disruption_budget_restarts_nothing():
    result = predict({}, annotate={"triad.dev/disruption-budget": "true"}, annotations=NO_BUDGET)
    assert (result.restarts, result.messages) == ((), ("PodDisruptionBudget prometheus-x is created.",))


@pytest.mark.parametrize("ignores_windows", [False, True])
def test_restarts_are_predicted_only_for_an_open_window(ignores_windows):
    def prepare(cluster):
        cluster.accept()
        cluster.annotate(CLOSED)
        cluster.world.ignores_windows = ignores_windows

    assert len(predict({"logLevel": "debug"}, prepare=prepare).restarts) == (2 if ignores_windows else 0)


def test_hibernation_stops_the_pods_and_deletes_no_volume():
    result = predict({"logLevel": "debug"}, annotate={"triad.dev/hibernated": "true"}, **DELETE)
    assert (result.removed, result.restarts, result.data_loss) == (("prometheus-x-0", "prometheus-x-1"), (), ())


def test_a_limit_of_growth_is_noted():
    (note,) = predict({}, annotate={"triad.dev/storage-max-size": "10Gi"}).messages
    assert note.startswith("A PVC that is over 70% full is expanded, up to 10")


def test_a_smaller_size_moves_one_replica_at_a_time():
    result = predict({"storage": claim("512Mi")}, prepare=Deployed.accept)
    assert waves(result) == [(1, "1"), (2, "0")]
    assert losses(result)[:2] == [("PersistentVolumeClaim", f"prometheus-x-db-prometheus-x-{n}", True) for n in (1, 0)]
    assert [loss.why for loss in result.data_loss[2:]] == ["The retention shrinks: samples beyond 409MB are deleted"]


def test_a_larger_size_expands_the_pvcs_without_a_restart():
    result = predict({"storage": claim("2Gi")}, prepare=Deployed.accept, retentionSize="100MB")
    pvcs = "prometheus-x-db-prometheus-x-0, prometheus-x-db-prometheus-x-1"
    assert f"These PVCs are expanded to 2Gi, if their StorageClass allows it: {pvcs}." in result.messages
    assert (result.restarts, result.blocked, result.unknown) == ((), None, ())


def test_a_storage_class_without_expansion_blocks_a_larger_size():
    deployed = Deployed()
    deployed.edit(storage=claim("2Gi"))
    observed = asyncio.run(
        deployed.operator.observe(deployed.key, deployed.world.resource(deployed.key), deployed.world)
    )
    fixed = StorageClasses(fixed=frozenset(pvc.storage_class for pvc in observed.claims))
    result = predict_pvcs(replace(observed, storage_classes=fixed))
    assert (result.blocked.code, result.messages) == ("VolumesCannotGrow", ())


def test_configuration_is_reloaded():
    result = predict({"scrapeInterval": "10s"}, service_monitor("new"))
    assert not result.restarts
    assert result.messages == (
        "The configuration is reloaded without a restart.",
        "Added to the configuration: ServiceMonitor default/new.",
    )


def test_other_settings_of_the_operator_are_no_restart():
    def mirrored(cluster):
        cluster.change_stateful_set(annotations={TEMPLATE_ANNOTATION: "other"})

    assert not predict({"scrapeInterval": "10s"}, prepare=mirrored).restarts


def test_unhealthy_shard_goes_first():
    def unhealthy(cluster):
        cluster.change_stateful_set("prometheus-x-shard-1", status={"availableReplicas": 1})

    result = predict({"logLevel": "debug"}, shards=2, prepare=unhealthy)
    assert waves(result) == [(1, "shard-1-1"), (2, "shard-1-0"), (3, "1"), (4, "0")]


def test_update_strategy_holds_pods_back():
    assert waves(predict({"logLevel": "debug", **ON_DELETE})) == []
    partition = {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}
    assert waves(predict({"logLevel": "debug", "updateStrategy": partition})) == [(1, "1")]


def test_leaving_on_delete_restarts_outdated_pods():
    def outdated(cluster):
        cluster.change_stateful_set(status={"updateRevision": "newer"})

    assert waves(predict({"updateStrategy": None}, prepare=outdated, **ON_DELETE)) == [(1, "1"), (2, "0")]


def test_scale_down_deletes_pvcs_only_by_policy():
    kept = predict({"replicas": 1})
    deleted = predict({"replicas": 1, **DELETE})
    assert (kept.removed, kept.data_loss) == (("prometheus-x-1",), ())
    assert kept.messages == (
        "These PVCs are kept: prometheus-x-db-prometheus-x-1.",
        "PodDisruptionBudget prometheus-x is deleted.",
    )
    assert losses(deleted) == [("PersistentVolumeClaim", "prometheus-x-db-prometheus-x-1", False)]


def test_alertmanagers_replicate_their_state():
    assert [loss.replicated for loss in predict({"replicas": 1}, kind="Alertmanager", **DELETE).data_loss] == [True]
    assert not any(loss.replicated for loss in predict({"replicas": 0}, kind="Alertmanager", **DELETE).data_loss)


def test_removed_shard_follows_its_own_policy_and_not_the_edited_one():
    assert not predict({"shards": 1, **DELETE}, shards=2).data_loss
    assert len(predict({"shards": 1, "persistentVolumeClaimRetentionPolicy": None}, shards=2, **DELETE).data_loss) == 2


def test_retained_shard_loses_its_data_only_after_a_period():
    forever = predict({"shards": 1}, shards=2, **RETAIN, **DELETE)
    assert (forever.removed, forever.data_loss) == ((), ())
    policy = {"shardRetentionPolicy": {"whenScaled": "Retain", "retain": {"retentionPeriod": "3d"}}}
    assert "after 3d" in predict({"shards": 1, **policy}, shards=2, **DELETE).data_loss[0].why


@pytest.mark.parametrize(
    ("before", "after", "lost"),
    [
        ({"retention": "30d"}, {"retention": None}, "older than 24h"),
        ({"retention": "30d"}, {"retentionSize": "10MB"}, "beyond 10MB"),
        ({"retention": "30d"}, {"retentionSize": "10GB"}, None),
        ({"retentionSize": "10GB", "retention": "1d"}, {"retentionSize": None}, "beyond 819MB"),
        ({"retentionSize": "10GB"}, {"retention": "30d"}, "older than 30d"),
        ({"retention": "30d"}, {"retention": "0"}, "older than 15d"),
        ({"retention": "1d"}, {"retention": "24h"}, None),
        ({"retention": "1d"}, {"retention": "1w"}, None),
        ({"retention": "1d", "retentionSize": "1GB"}, {"retention": None}, None),
    ],
)
def test_lower_retention_is_data_loss(before, after, lost):
    whys = [loss.why for loss in predict(after, **before).data_loss]
    assert whys == ([f"The retention shrinks: samples {lost} are deleted"] if lost else [])


def test_new_volume_name_restarts_the_lowest_ordinal_first():
    result = predict({"storage": claim(name="other")})
    assert (waves(result), result.data_loss) == ([(1, "0"), (2, "1")], ())
    assert "The PVCs prometheus-x-db-* are kept, but no longer used." in result.messages[-1]


def test_immutable_field_recreates_the_stateful_set_without_a_restart():
    result = predict({"podManagementPolicy": "OrderedReady"})
    assert not result.restarts
    assert result.messages == ("Recreating StatefulSet prometheus-x; its pods keep running.",)


def test_restart_loses_an_empty_dir():
    def without_pvcs(cluster):
        cluster.edit(storage=None)
        template = cluster.stateful_sets[cluster.name]["spec"]["template"]
        template["spec"]["volumes"].append({"name": "prometheus-x-db", "emptyDir": {}})
        cluster.change_stateful_set(spec={"volumeClaimTemplates": []})

    result = predict({"logLevel": "debug"}, prepare=without_pvcs)
    assert losses(result) == [("Pod", "prometheus-x-1", False), ("Pod", "prometheus-x-0", False)]


def test_edits_during_a_pause_take_effect_at_its_end():
    def paused(cluster):
        cluster.accept()
        cluster.edit(paused=True, retention="1h")

    assert predict({"paused": True}).blocked is None
    assert predict({"replicas": 1}, prepare=paused).blocked.code == "Paused"
    resumed = predict({"paused": False}, prepare=paused)
    assert (waves(resumed), losses(resumed)) == ([(1, "1"), (2, "0")], [("Prometheus", "x", False)])


def test_retention_is_unknown_without_the_spec_that_was_applied():
    assert predict({"paused": False}, prepare=lambda cluster: cluster.edit(paused=True)).unknown


def test_terminating_pvc_blocks_the_edit():
    assert predict({"logLevel": "debug"}, prepare=Deployed.delete_pvc).blocked.code == "PVCTerminating"


def test_invalid_rule_is_skipped():
    result = predict({}, rules("bad", {"record": "a", "expr": "("}), ruleSelector={})
    assert result.messages[0].startswith("Skipped: PrometheusRule default/bad")


def test_selection_in_hidden_namespaces_is_unknown_only_if_it_changes():
    def hidden(cluster):
        cluster.world.store(NAMESPACES).unknown = True

    assert predict({"ruleSelector": {}, "ruleNamespaceSelector": {}}, prepare=hidden).unknown
    assert not predict({"replicas": 3}, prepare=hidden, serviceMonitorNamespaceSelector={}).unknown


def test_unreadable_secrets_matter_only_if_other_ones_are_referenced():
    assert predict(PASSWORD, offline=True).unknown
    assert not predict({"replicas": 3}, offline=True).unknown


def test_missing_secret_is_refused():
    with pytest.raises(Refused):
        predict(PASSWORD)


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("edit", [{"replicas": 1}, {"logLevel": "debug"}, {"minReadySeconds": 5}], ids=str)
def test_adopted_pods_restart_when_the_operator_replaces_their_template(kind, edit):
    before, after = (AdoptedCluster(kind, {**SPECS[kind], "replicas": 2}) for _ in range(2))
    for cluster in (before, after):
        cluster.reconcile()
        (name,) = cluster.adopted()
        labels = cluster.live["StatefulSet", name]["spec"]["template"]["metadata"]["labels"]
        metadata = {"name": f"{name}-0", "namespace": NAMESPACE, "labels": labels}
        cluster.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata})
    after.edit(**edit)
    key = Key(f"{kind}.monitoring.coreos.com", NAMESPACE, "x")
    result = asyncio.run(forecast(Edit(after.operator, key, before.world, after.world)))
    after.reconcile()
    assert bool(result.restarts) == (not after.adopted())


@pytest.mark.parametrize(
    ("own", "copied", "subjects"), [(2, 3, ["schedule s"]), (3, 2, ["the copy of schedule s"]), (4, 4, [])]
)
def test_a_lower_retention_of_snapshots_or_their_copy_is_a_loss(own, copied, subjects):
    def schedule(bucket, count):
        return {"schedule": "@daily", "destination": {"bucket": bucket}, "retention": {"count": count}}

    def keeping(own, copied):
        spec = {"prometheusName": "x", **schedule("first", own), "copy": schedule("second", copied)}
        return Cluster(resource("PrometheusSnapshot", "s", spec))

    after = keeping(own, copied)
    edit = Edit(after.operator, Key(v1_snapshot.KIND.key, NAMESPACE, "s"), keeping(3, 3).world, after.world)
    for loss, subject in zip(asyncio.run(forecast(edit)).data_loss, subjects, strict=True):
        assert f"The next run of {subject} deletes" in str(loss)


def test_an_upgrade_to_3_lists_what_it_changes():
    silent = rules("slo", {"record": "fast", "expr": 'x{le="1"}'})
    accept = {"triad.dev/accept-risks": "BreakingChanges"}
    messages = "\n".join(
        predict({"version": "v3.14.0"}, silent, annotate=accept, version="v2.53.3", ruleSelector={}).messages
    )
    assert 'PrometheusRule default/slo: in rule fast, le="1" misses "1.0"' in messages
    assert "dashboards" in messages and "keep-v2-defaults" in messages


def test_accepting_a_loss_restarts_the_pods_that_were_held():
    def stop(world):
        world.accept()
        hold_rollout(world, "Stopped")

    assert not predict({}, prepare=stop).restarts
    assert waves(predict({}, prepare=stop, annotate={"triad.dev/accept-risks": "MonitoringLost"})) == [(1, "0")]
