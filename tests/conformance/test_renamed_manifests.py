"""`triad plan --base` knows what a new cluster gets from the deleted one that it names as its predecessor."""

import json

import pytest

from common.keys import user_keys
from common.kube.resource import NAMESPACE, PVC
from common.testing.kubernetes.documents import merged, name_of
from tests.conformance.classes.conftest import operator_namespace, team
from tests.conformance.classes.test_data_loss_gate import ETCD_AND_PROMETHEUS, start
from tests.conformance.test_first_snapshot import newest_time
from tests.conformance.test_removed_manifests import deleting_volumes, plan_without, scenario
from tests.conformance.verdicts.plan_command import run_plan

__all__ = ["operator_namespace", "plan_without", "scenario", "team"]


def successor(manifest, predecessor, **metadata):
    renamed = merged(manifest, {"metadata": metadata})
    if manifest["kind"] == "Prometheus":
        annotations = {user_keys.RESTORE_FROM: f"{{predecessor: {predecessor}}}"}
        return merged(renamed, {"metadata": {"annotations": annotations}})
    return merged(renamed, {"spec": {"restoreFrom": {"predecessor": predecessor}}})


def notes(report):
    return "\n".join(note for one in report["resources"] if one["action"] == "create" for note in one["notes"])


def test_a_rename_that_names_its_predecessor_loses_only_the_last_writes(scenario, plan_without):
    keeps_volumes = scenario.application == "postgres"
    if not keeps_volumes:
        scenario.user.edit({"spec": deleting_volumes(scenario)})
        scenario.settle()
    assert scenario.wait(600, lambda: newest_time(scenario))
    old = scenario.user.manifest
    unnamed = plan_without(old, added=[merged(old, {"metadata": {"name": "orders"}})])
    assert "to {predecessor: db}" in notes(unnamed)
    assert unnamed["matchedGates"] == ([] if keeps_volumes else ["data-loss"])

    added = [successor(old, "db", name="orders")]
    if scenario.application == "prometheus":
        schedule = scenario.kubernetes.api.require(scenario.adapter.application.snapshot, "db")
        spec = schedule["spec"] | {"prometheusName": "orders"}
        added.append(
            {"apiVersion": schedule["apiVersion"], "kind": schedule["kind"], "metadata": {"name": "db"}, "spec": spec}
        )
    named = plan_without(old, added=added)
    assert ("lacks later writes" in notes(named), named["matchedGates"]) == (True, [])
    assert plan_without(old, added=[successor(old, "other", name="orders")])["matchedGates"] == unnamed["matchedGates"]


@pytest.mark.parametrize("scenario", ["etcd"], indirect=True)
def test_a_predecessor_without_a_backup_is_still_data_loss(scenario, plan_without):
    old = scenario.user.manifest
    scenario.user.edit({"spec": deleting_volumes(scenario) | {"snapshots": []}})
    scenario.settle()
    report = plan_without(old, added=[successor(old, "db", name="orders")])
    assert (report["matchedGates"], "none is known" in notes(report)) == (["data-loss"], True)
    scenario.user.edit({"spec": {"storage": {"whenDeleted": "Retain"}}})
    scenario.settle()
    assert plan_without(old, added=[successor(old, "db", name="orders")])["matchedGates"] == ["data-loss"]


@ETCD_AND_PROMETHEUS
def test_a_move_out_of_the_folder_of_a_class_needs_the_consent_that_is_applied(team, tmp_path):
    start(team)
    team.api.create({"metadata": {"name": "shop"}}, NAMESPACE)
    consent = {"metadata": {"annotations": {user_keys.SHARE_BACKUPS_WITH: "staging, shop"}}}
    old = merged(team.manifest(), {"metadata": {"namespace": "default"}})
    (tmp_path / "after.yaml").write_text(json.dumps(successor(old, "default/db", namespace="shop")))

    def errors(base, *flags):
        (tmp_path / "before.yaml").write_text(json.dumps(base))
        files = ("-f", str(tmp_path / "after.yaml"), "--base", str(tmp_path / "before.yaml"))
        result = run_plan(team.scenario.adapter, *files, *flags, "-o", "json", namespace=None)
        assert result.stdout, result.exception
        report = json.loads(result.stdout)
        assert not report["findings"]
        found = [finding for one in report["resources"] for finding in one["findings"] if finding["error"]]
        assert bool(found) == (report["verdict"] == "failed"), report
        return "\n".join(finding["message"] for finding in found)

    remedy = f"{user_keys.SHARE_BACKUPS_WITH}=shop to that cluster first"
    assert remedy in errors(old, "--offline")
    assert not errors(merged(old, consent), "--offline")
    assert remedy in errors(merged(old, consent))
    team.api.apply(merged(old, consent), "kubectl")
    team.scenario.wait(10)
    assert not errors(merged(old, consent))


@ETCD_AND_PROMETHEUS
def test_a_move_may_delete_the_namespace_but_not_the_other_clusters_in_it(team, tmp_path):
    start(team)
    team.api.create({"metadata": {"name": "shop"}}, NAMESPACE)
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default"}}
    old = merged(team.manifest(), {"metadata": {"namespace": "default"}})
    volumes = sorted(map(name_of, team.api.all(PVC)))
    (tmp_path / "before.yaml").write_text("\n---\n".join(map(json.dumps, (namespace, old))))
    (tmp_path / "after.yaml").write_text(json.dumps(successor(old, "default/db", namespace="shop")))

    def lost():
        files = ("-f", str(tmp_path / "after.yaml"), "--base", str(tmp_path / "before.yaml"))
        result = run_plan(team.scenario.adapter, *files, "-o", "json", namespace=None)
        assert result.stdout, result.exception
        (deleted,) = (one for one in json.loads(result.stdout)["resources"] if one["kind"] == "Namespace")
        return sorted(loss["name"] for loss in deleted["dataLoss"] if not loss.get("replicated"))

    assert lost() == volumes != []
    team.api.apply(merged(old, {"metadata": {"annotations": {user_keys.SHARE_BACKUPS_WITH: "shop"}}}), "kubectl")
    team.scenario.wait(120)
    assert not lost()

    team.api.apply(merged(old, {"metadata": {"name": "other"}}), "kubectl")
    assert team.scenario.wait(300, lambda: len(team.api.all(PVC)) == 2 * len(volumes))
    assert lost() == sorted({*map(name_of, team.api.all(PVC))} - {*volumes})
