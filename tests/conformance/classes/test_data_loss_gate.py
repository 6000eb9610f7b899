"""The gate and the limits judge the schedules of a Prometheus as they do those in a spec."""

import json

import pytest

from common.keys import user_keys
from common.kube.resource import CRON_JOB
from common.testing.kubernetes.documents import at, name_of
from tests.conformance.classes.backed_up import is_open, offer_secrets
from tests.conformance.classes.test_backups import AZURE
from tests.conformance.verdicts.plan_command import run_plan, triad_plan

HOURLY = {"name": "hourly", "schedule": "@hourly", "retention": {"maxAge": "14d"}}
ENCRYPTED = {"destination": AZURE, "clientEncryption": {"secretName": "root"}}
ETCD_AND_PROMETHEUS = pytest.mark.parametrize("team", ["etcd", "prometheus"], indirect=True)
PROMETHEUS = pytest.mark.parametrize("team", ["prometheus"], indirect=True)


def start(team, schedules=(HOURLY,), *, keeps_own=False, **fields):
    if team.name == "prometheus" and not keeps_own:
        team.api.delete(team.scenario.adapter.application.snapshot, "db")
    offer_secrets(team)
    team.api.apply(class_with(team, *schedules, **fields), "kubectl")
    team.scenario.wait(2)
    team.api.apply(team.manifest(), "kubectl")
    assert team.scenario.wait(600, lambda: is_open(team) and team.api.all(CRON_JOB))
    team.scenario.wait(60)


def with_settings(team, **settings):
    own = [{"name": "hourly", **settings}]
    if team.name != "prometheus":
        return team.manifest(snapshots=own)
    manifest = team.manifest()
    manifest["metadata"]["annotations"][user_keys.SNAPSHOTS] = json.dumps(own)
    return manifest


def losses(team, manifest):
    resources = triad_plan(team.scenario.adapter, manifest)["resources"]
    return "\n".join(loss["why"] for resource in resources for loss in resource["dataLoss"])


def class_with(team, *schedules, backups=ENCRYPTED, **fields):
    return team.class_manifest(defaults={"snapshots": list(schedules)}, backups=backups, **fields)


@ETCD_AND_PROMETHEUS
def test_the_retention_in_effect_decides(team):
    start(team)
    assert "beyond the newest 1" in losses(team, with_settings(team, retention={"count": 1}))
    longer = with_settings(team, retention={"maxAge": "90d"})
    assert not losses(team, longer)
    shorter_class = class_with(team, HOURLY | {"retention": {"maxAge": "1d"}})
    assert "older than 1d" in losses(team, shorter_class)

    team.api.apply(longer, "kubectl")
    team.scenario.wait(30)
    assert not losses(team, shorter_class)
    assert "older than 14d" in losses(team, with_settings(team))


@ETCD_AND_PROMETHEUS
def test_ending_the_backups_of_a_class_or_their_encryption_is_data_loss(team):
    start(team)
    assert "The last schedule is removed" in losses(team, class_with(team))
    left = losses(team, team.manifest("", **team.whole_spec))
    assert "The last schedule is removed" in left
    assert "no class renews the credentials" in left
    plain = class_with(team, HOURLY, backups=ENCRYPTED | {"clientEncryption": None})
    assert "need clientEncryption" in losses(team, plain)


@PROMETHEUS
def test_a_renamed_or_moved_schedule_loses_no_location(team):
    start(team)
    moved = ENCRYPTED | {"destination": AZURE | {"prefix": "moved"}}
    renamed = HOURLY | {"name": "renamed"}
    assert not losses(team, class_with(team, HOURLY, backups=moved))
    assert not losses(team, class_with(team, renamed))
    assert not losses(team, class_with(team, renamed, backups=moved))


@PROMETHEUS
def test_a_users_own_resource_counts_as_a_remaining_schedule(team):
    start(team, keeps_own=True)
    assert not losses(team, class_with(team))
    team.api.apply(class_with(team), "kubectl")

    def locations():
        statuses = (one["status"] for one in team.api.all(team.scenario.adapter.application.snapshot))
        return [(one["state"], one["schedule"]["name"]) for status in statuses for one in status["backupLocations"]]

    assert team.scenario.wait(600, lambda: locations() == [("Current", "db"), ("Former", "db-hourly")]), locations()


def running_schedules(team):
    specs = {name_of(one): one["spec"] for one in team.api.all(team.scenario.adapter.application.snapshot)}
    return [name for name, spec in specs.items() if not spec.get("suspend")]


@PROMETHEUS
def test_an_own_resource_replaces_the_required_schedule_only_while_it_runs(team):
    start(team, limits={"backupsRequired": True})
    snapshots = team.scenario.adapter.application.snapshot
    spec = team.api.get(snapshots, "db-hourly")["spec"] | {"suspend": True}
    team.api.delete(snapshots, "db-hourly")
    team.api.create({"metadata": {"name": "db-hourly"}, "spec": spec}, snapshots)
    assert team.scenario.wait(120, lambda: running_schedules(team) == ["db-hourly-2"])
    assert team.scenario.wait(300, lambda: at(team.api.get(snapshots, "db-hourly-2"), "status", "lastSnapshotTime"))
    assert team.api.get(snapshots, "db-hourly")["spec"]["suspend"]

    team.api.patch(snapshots, "db-hourly", {"spec": {"suspend": False}})
    assert team.scenario.wait(120, lambda: running_schedules(team) == ["db-hourly"])


@PROMETHEUS
def test_the_required_schedule_is_resumed_when_someone_suspends_it(team):
    start(team, limits={"backupsRequired": True})
    team.api.patch(team.scenario.adapter.application.snapshot, "db-hourly", {"spec": {"suspend": True}})
    assert team.scenario.wait(120, lambda: running_schedules(team) == ["db-hourly"])


@PROMETHEUS
def test_the_annotation_cannot_stop_the_required_backups(team):
    start(team, limits={"backupsRequired": True})
    for settings in ({"suspend": True}, {"schedule": "0 0 30 2 *"}):
        team.api.apply(with_settings(team, **settings), "kubectl")
        team.scenario.wait(30)
        specs = [one["spec"] for one in team.api.all(team.scenario.adapter.application.snapshot)]
        assert [(spec["schedule"], bool(spec.get("suspend"))) for spec in specs] == [("@hourly", False)]
        assert team.condition("ClassApplied") == "False InvalidAnnotation"
        assert "requires backups" in team.message("ClassApplied")


@PROMETHEUS
def test_the_annotation_can_suspend_one_of_two_required_schedules(team):
    start(team, [HOURLY, {"name": "daily", "schedule": "@daily"}], limits={"backupsRequired": True})
    team.api.apply(with_settings(team, suspend=True), "kubectl")
    team.scenario.wait(30)
    assert team.api.get(team.scenario.adapter.application.snapshot, "db-hourly")["spec"]["suspend"]
    assert team.condition("ClassApplied").startswith("True")


@ETCD_AND_PROMETHEUS
def test_the_root_key_is_data(team, tmp_path):
    start(team)
    kept = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "app"}}
    root = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "root"}}
    (tmp_path / "before.yaml").write_text(json.dumps(root))
    (tmp_path / "after.yaml").write_text(json.dumps(kept))
    flags = ("-f", tmp_path / "after.yaml", "--base", tmp_path / "before.yaml", "--fail-on", "data-loss", "-o", "json")
    result = run_plan(team.scenario.adapter, *map(str, flags))
    assert result.stdout, result.exception
    report = json.loads(result.stdout)
    assert ([one["name"] for one in report["resources"]], report["matchedGates"]) == (["root"], ["data-loss"])
