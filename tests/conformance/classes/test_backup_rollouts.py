"""An edit of the backups of a class reaches the next cluster only after a backup has worked with it."""

import json

import pytest

from common.features.backups.formats import listing
from common.keys import class_keys
from common.kube.resource import CRON_JOB, JOB
from common.resources.class_record import stored_record
from common.testing.kubernetes.documents import at, condition_of
from common.testing.kubernetes.pods import ProcessExit
from common.workload.manifests import encode_data
from tests.conformance.classes.fleet import SOAK_SECONDS, open_fleet
from tests.conformance.verdicts.plan_command import plan_output, triad_plan

WAVES = {"dev": "first", "remaining": "second"}
YEARLY = {"name": "yearly", "schedule": "@yearly"}
TYPO = "platfrom"
ALL = pytest.mark.parametrize("fleet", ["etcd", "elasticsearch", "prometheus", "postgres"], indirect=True)
BOTH_KINDS_OF_SCHEDULE = pytest.mark.parametrize("fleet", ["etcd", "prometheus"], indirect=True)


@pytest.fixture
def fleet(request, monkeypatch):
    """The storage refuses the account with the typo, and the tokens `reader`."""
    monkeypatch.setenv("POD_NAMESPACE", "default")
    with open_fleet(request.param) as opened:
        for name in ("writer", "reader"):
            metadata = {"name": f"{name}.default", "namespace": "default"}
            metadata["labels"] = {class_keys.CLASS_SECRET: "namespace"}
            data = encode_data({"sas-token": f"sr=c&sig={name}"})
            opened.api.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}, "platform")
        run_job = opened.adapter.run_job

        def run_with_storage(pod):
            if pod.container["name"] == listing.PROGRAM:
                return "{}"
            cluster = next(name for name in WAVES.values() if name in pod.name)
            if TYPO in json.dumps(pod.manifest["spec"]) or "reader" in json.dumps(access(opened, cluster)):
                raise ProcessExit(json.dumps({"reason": "AccessDenied", "message": "Access denied"}), code=2)
            return (yield from run_job(pod))

        opened.adapter.run_job = run_with_storage
        yield opened


def access(fleet, name):
    return stored_record(fleet.cluster(name)["status"]).backups["destination"]


def class_with(fleet, account="platform", tokens="writer", **schedule):
    manifest = fleet.class_manifest(fleet.old, {"snapshots": [YEARLY | schedule]})
    azure = {"account": account, "containerPrefix": "backups-"}
    manifest["spec"]["backups"] = {"destination": {"azure": azure, "namespaceSecrets": {"name": tokens}}}
    return manifest


def edit(fleet, **settings):
    fleet.api.apply(class_with(fleet, **settings), "platform")


def newest_time(fleet, name):
    owner = fleet.api.get(fleet.adapter.application.snapshot, f"{name}-yearly") or fleet.cluster(name)
    return at(owner, "status", "backupSchedules", 0, "newestTime")


def start(fleet):
    edit(fleet)
    for stage, name in WAVES.items():
        fleet.create(name, stage)
    fleet.wait(lambda: all(newest_time(fleet, name) for name in WAVES.values()), 900)
    fleet.wait(lambda: fleet.rollout["progress"] == "2/2")


def backed_up_to(fleet, account):
    cron_jobs = [one for one in fleet.api.all(CRON_JOB) if account in json.dumps(one["spec"])]
    return {name for name in WAVES.values() if any(name in one["metadata"]["name"] for one in cron_jobs)}


@ALL
def test_a_mistyped_destination_halts_at_the_first_cluster_until_it_is_fixed(fleet):
    start(fleet)
    edit(fleet, account=TYPO)
    fleet.reach("RolloutHalted")
    fleet.idle(2 * SOAK_SECONDS)
    assert "(AccessDenied)" in fleet.rolled_out["message"]
    assert backed_up_to(fleet, TYPO) == {"first"}

    edit(fleet, account="archive")
    fleet.reach("Soaking")
    fleet.writes.clear()
    fleet.reach("RolloutComplete")
    assert not [write for write in fleet.writes if "RolloutHalted" in json.dumps(write.new)]
    assert backed_up_to(fleet, "archive") == {"first", "second"}
    assert "" < newest_time(fleet, "first") < newest_time(fleet, "second")


@BOTH_KINDS_OF_SCHEDULE
def test_credentials_that_cannot_write_halt_at_the_first_cluster_until_they_are_reverted(fleet):
    start(fleet)
    edit(fleet, tokens="reader")
    fleet.reach("RolloutHalted")
    assert [access(fleet, name)["namespaceSecrets"]["name"] for name in WAVES.values()] == ["reader", "writer"]

    before = newest_time(fleet, "first")
    edit(fleet)
    fleet.reach("RolloutComplete")
    assert newest_time(fleet, "first") > before


@BOTH_KINDS_OF_SCHEDULE
def test_a_suspended_schedule_and_a_new_retention_wait_for_no_snapshot(fleet):
    start(fleet)
    jobs = fleet.api.all(JOB)
    for settings in ({"retention": {"count": 9}}, {"account": TYPO, "suspend": True}):
        edit(fleet, **settings)
        fleet.reach("RolloutComplete")
        assert fleet.rollout["verifiedFields"] == ["snapshots"]
    assert fleet.api.all(JOB) == jobs

    edit(fleet, account=TYPO)
    fleet.reach("RolloutHalted")


@BOTH_KINDS_OF_SCHEDULE
def test_plan_shows_what_changes_in_each_cluster_and_which_snapshots_expire(fleet):
    start(fleet)
    manifest = class_with(fleet, account=TYPO, tokens="reader")
    cluster_class, *clusters = triad_plan(fleet.adapter, manifest)["resources"]
    assert not [note for note in cluster_class["notes"] if "Not changed" in note]
    assert [one["name"] for one in clusters] == ["first", "second"]
    changed = {change["field"]: change["after"] for change in clusters[0]["changes"]}
    assert changed["spec.snapshots[yearly].destination.azure.account"] == TYPO
    assert changed["backups.destination.namespaceSecrets.name"] == "reader"

    shorter = triad_plan(fleet.adapter, class_with(fleet, retention={"count": 1}))
    assert shorter["summary"]["dataLoss"] == 2


@BOTH_KINDS_OF_SCHEDULE
def test_plan_prints_clusters_that_are_alike_once(fleet):
    edit(fleet, suspend=True)
    for name in ("first", "second", "second-too"):
        fleet.create(name, "dev")
    fleet.wait(lambda: fleet.rollout.get("progress") == "3/3")
    manifest = class_with(fleet, account="archive", suspend=True)
    for flags in ((), ("-o", "markdown")):
        output = plan_output(fleet.adapter, manifest, *flags)
        assert output.count("spec.snapshots[yearly].destination.azure.account: platform -> archive") == 1
        assert "Alike      2 more: default/second, default/second-too" in output
        assert "(from the class)" not in output


@BOTH_KINDS_OF_SCHEDULE
def test_a_cluster_says_when_its_recovery_would_search_the_destination_of_another_revision(fleet):
    def reasons():
        return [condition_of(fleet.cluster(name), "ClassApplied")["reason"] for name in WAVES.values()]

    start(fleet)
    edit(fleet, retention={"count": 9})
    fleet.reach("Soaking")
    assert reasons() == ["RevisionCurrent", "RevisionPending"]
    fleet.reach("RolloutComplete")

    manifest = class_with(fleet, account="archive")
    manifest["spec"]["rollout"]["skip"] = ["default/second"]
    fleet.api.apply(manifest, "platform")
    fleet.reach("Soaking")
    assert reasons() == ["RevisionCurrent", "DestinationDiffers"]
    fleet.wait(lambda: reasons() == ["RevisionCurrent", "DestinationDiffers"], 2 * SOAK_SECONDS)
