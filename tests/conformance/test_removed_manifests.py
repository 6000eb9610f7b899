"""`triad plan --base` says what becomes of the data and the backups when a manifest leaves Git."""

import json

import pytest

from common.kube.resource import NAMESPACE, PVC, SECRET
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import merged, name_of
from common.workload.manifests import encode_data
from tests.conformance.es.adapter import KEYS
from tests.conformance.verdicts.clusters import APPLICATIONS
from tests.conformance.verdicts.plan_command import run_plan

UNRELATED = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "app"}}
ONLY_ETCD = pytest.mark.parametrize("scenario", ["etcd"], indirect=True)


@pytest.fixture(params=APPLICATIONS)
def scenario(request):
    with open_scenario(APPLICATIONS[request.param][0]) as opened:
        opened.application = request.param
        opened.user.submit()
        opened.settle()
        yield opened


@pytest.fixture
def plan_without(scenario, tmp_path):
    def plan(*removed, added=()):
        (tmp_path / "before.yaml").write_text("\n---\n".join(map(json.dumps, (UNRELATED, *removed))))
        (tmp_path / "after.yaml").write_text("\n---\n".join(map(json.dumps, (UNRELATED, *added))))
        flags = ("-f", tmp_path / "after.yaml", "--base", tmp_path / "before.yaml", "--fail-on", "data-loss")
        result = run_plan(scenario.adapter, *map(str, flags), "--allow-empty", "-o", "json")
        assert result.stdout, result.exception
        return json.loads(result.stdout)

    return plan


def deleting_volumes(scenario):
    if scenario.application == "prometheus":
        return {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}
    storage = {"storage": {"whenDeleted": "Delete"}}
    if scenario.application == "elasticsearch":
        return {"nodeSets": [merged(one, storage) for one in scenario.user.manifest["spec"]["nodeSets"]]}
    return storage


def pvc_names(scenario):
    return sorted(map(name_of, scenario.kubernetes.api.all(PVC)))


def test_the_gate_fails_only_if_the_volumes_go_with_the_cluster(scenario, plan_without):
    scenario.wait(400)
    report = plan_without(scenario.user.manifest)
    (cluster,) = report["resources"]
    assert (cluster["action"], cluster["dataLoss"], report["verdict"]) == ("delete", [], "passed")
    assert sorted(cluster["removed"]) == sorted(pod.name for pod in scenario.adapter.members())
    assert "These PVCs stay" in cluster["notes"][0]
    assert "stops. Its backups up to" in cluster["notes"][1]

    if scenario.application == "postgres":
        return  # an application of the SDK always keeps its volumes
    scenario.user.edit({"spec": deleting_volumes(scenario)})
    scenario.settle()
    report = plan_without(scenario.user.manifest)
    assert report["matchedGates"] == ["data-loss"]
    assert sorted(loss["name"] for loss in report["resources"][0]["dataLoss"]) == pvc_names(scenario)


@ONLY_ETCD
def test_a_removed_namespace_takes_every_volume_unless_its_tool_keeps_it(scenario, plan_without):
    api = scenario.kubernetes.api
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}
    keep = {"annotations": {"kustomize.toolkit.fluxcd.io/prune": "disabled"}}
    api.apply(merged(namespace, {"metadata": keep}), "platform")
    (previewed,) = plan_without(namespace)["resources"]
    assert sorted(loss["name"] for loss in previewed["dataLoss"]) == pvc_names(scenario)

    api.patch(NAMESPACE, "default", {"metadata": {"labels": {"kustomize.toolkit.fluxcd.io/name": "databases"}}})
    report = plan_without(namespace)
    assert (report["resources"][0]["action"], report["verdict"]) == ("unchanged", "passed")


@ONLY_ETCD
def test_the_key_of_the_backups_is_data_and_another_secret_is_not(scenario, plan_without):
    secrets = [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}} for name in ("keys", "other")]
    for secret in secrets:
        scenario.kubernetes.api.create(secret, SECRET)
    (schedule,) = scenario.user.manifest["spec"]["snapshots"]
    encrypted = merged(schedule, {"destination": {"clientEncryption": {"secretName": "keys"}}})
    scenario.user.edit({"spec": {"snapshots": [encrypted]}})
    scenario.wait(10)
    report = plan_without(*secrets)
    assert ([one["name"] for one in report["resources"]], report["matchedGates"]) == (["keys"], ["data-loss"])


@pytest.mark.parametrize("scenario", ["prometheus"], indirect=True)
def test_a_removed_schedule_is_data_loss_only_if_it_is_the_last(scenario, plan_without):
    scenario.wait(400)
    live = scenario.kubernetes.api.require(scenario.adapter.application.snapshot, "db")
    schedule = {name: live[name] for name in ("apiVersion", "kind", "spec")} | {"metadata": {"name": "db"}}
    renamed = merged(schedule, {"metadata": {"name": "renamed"}})
    moved = merged(renamed, {"spec": {"destination": {"prefix": "moved"}}})

    def losses(report):
        return [loss["why"] for one in report["resources"] for loss in one["dataLoss"]]

    (loss,) = losses(plan_without(schedule))
    assert "The last schedule is removed" in loss
    scenario.kubernetes.api.apply(moved, "kubectl")
    assert not losses(plan_without(schedule, added=[moved]))
    report = plan_without(schedule)
    assert not losses(report)
    assert "stay restorable" in report["resources"][0]["notes"][0]
    assert not losses(plan_without(schedule, scenario.user.manifest))


@pytest.mark.parametrize("scenario", ["etcd", "prometheus"], indirect=True)
def test_the_secret_of_a_location_that_the_same_change_leaves_is_data_loss(scenario, plan_without):
    api = scenario.kubernetes.api
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "old"}, "data": encode_data(KEYS)}
    api.create(secret, SECRET)
    api.create(merged(secret, {"metadata": {"name": "new"}}), SECRET)

    def manifests(**secrets):
        """Each keyword names a schedule and its bucket."""
        schedules = {
            name: {"schedule": "@daily", "destination": {"bucket": name, "secretName": secret_name}}
            for name, secret_name in secrets.items()
        }
        if scenario.application == "etcd":
            listed = [{"name": name, **schedule} for name, schedule in schedules.items()]
            return [merged(scenario.user.manifest, {"spec": {"snapshots": listed}})]
        kind = {"apiVersion": "data.triad.dev/v1", "kind": "PrometheusSnapshot"}
        specs = {name: {"prometheusName": "db", **schedule} for name, schedule in schedules.items()}
        return [kind | {"metadata": {"name": name}, "spec": spec} for name, spec in specs.items()]

    before = manifests(first="old", second="new")
    for manifest in before:
        api.apply(manifest, "kubectl")
    scenario.wait(60)

    def losses(*removed, **secrets):
        report = plan_without(*before, *removed, added=manifests(**secrets))
        assert report["resources"], report
        return [loss["name"] for one in report["resources"] for loss in one["dataLoss"]]

    assert losses(secret, second="new") == ["old"]
    assert losses(second="new") == []
    assert losses(secret, first="new", second="new") == []
