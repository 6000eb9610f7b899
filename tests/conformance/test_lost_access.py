"""`triad plan` calls it data loss when an edit or a removal takes away what stored backups need."""

import pytest

from common.kube.resource import CRD, SECRET
from common.testing.kubernetes.documents import merged
from common.workload.manifests import encode_data
from tests.conformance.test_first_snapshot import edit_schedule
from tests.conformance.test_locations import Storage, locations
from tests.conformance.test_removed_manifests import ONLY_ETCD, plan_without, scenario
from tests.conformance.verdicts.plan_command import triad_plan

__all__ = ["plan_without", "scenario"]
ENCRYPTING = pytest.mark.parametrize("scenario", ["etcd", "prometheus"], indirect=True)


def secret(name, **keys):
    data = encode_data({f"{file}.txt": f"AGE-SECRET-KEY-1{key}\n" for file, key in keys.items()})
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "data": data}


def encrypt(scenario, name, key, **destination):
    scenario.kubernetes.api.create(secret(name, key=key), SECRET)
    edit_schedule(scenario, destination={"clientEncryption": {"secretName": name}, **destination})
    scenario.wait(120)


def schedule_manifest(scenario):
    kind = scenario.adapter.application.snapshot
    spec = scenario.kubernetes.api.get(kind, "db")["spec"]
    return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": {"name": "db"}, "spec": spec}


def with_schedule(scenario, **fields):
    if scenario.application == "prometheus":
        return merged(schedule_manifest(scenario), {"spec": fields})
    (schedule,) = scenario.user.manifest["spec"]["snapshots"]
    return merged(scenario.user.manifest, {"spec": {"snapshots": [merged(schedule, fields)]}})


def losses(scenario, manifest):
    resources = triad_plan(scenario.adapter, manifest)["resources"]
    return "\n".join(loss["why"] for resource in resources for loss in resource["dataLoss"])


@ENCRYPTING
def test_another_secret_must_have_the_keys_of_the_same_location(scenario):
    def naming(name, **destination):
        keys = {"clientEncryption": {"secretName": name}}
        return losses(scenario, with_schedule(scenario, destination=keys | destination))

    encrypt(scenario, "keys", "A")
    scenario.kubernetes.api.create(secret("other", key="B"), SECRET)
    scenario.kubernetes.api.create(secret("rotated", key="B", earlier="A"), SECRET)
    assert "Secret other lacks a key" in naming("other")
    assert "Secret absent does not exist" in naming("absent")
    assert not naming("rotated")
    assert not naming("other", prefix="moved")


@ONLY_ETCD
def test_a_rename_does_not_hide_the_removal_of_the_encryption(scenario):
    encrypt(scenario, "keys", "A")
    assert not losses(scenario, with_schedule(scenario, name="renamed"))
    plain = with_schedule(scenario, name="renamed")
    del plain["spec"]["snapshots"][0]["destination"]["clientEncryption"]
    assert "need clientEncryption" in losses(scenario, plain)


@ONLY_ETCD
def test_a_rotation_must_keep_the_previous_key(scenario):
    encrypt(scenario, "keys", "A")
    assert "Secret keys lacks a key" in losses(scenario, secret("keys", key="B"))
    assert not losses(scenario, secret("keys", key="B", earlier="A"))


@ENCRYPTING
def test_the_key_of_a_former_location_is_data(scenario, plan_without):
    Storage(scenario)
    encrypt(scenario, "old", "A")
    encrypt(scenario, "new", "B", prefix="moved")
    assert [state for state, _ in locations(scenario)] == ["Current", "Former"]
    assert plan_without(secret("old"))["matchedGates"] == ["data-loss"]


@ONLY_ETCD
def test_the_crd_of_a_cluster_is_data_and_a_foreign_one_is_not(scenario, plan_without):
    names = ("etcdclusters.data.triad.dev", "widgets.example.com")
    definitions = [{"apiVersion": CRD.api_version, "kind": CRD.kind, "metadata": {"name": name}} for name in names]
    for definition in definitions:
        scenario.kubernetes.api.apply(definition, "platform")
    report = plan_without(*definitions)
    assert ([one["name"] for one in report["resources"]], report["matchedGates"]) == ([names[0]], ["data-loss"])


@pytest.mark.parametrize("scenario", ["prometheus"], indirect=True)
def test_removing_the_only_schedule_resource_is_data_loss(scenario, plan_without):
    def ends_backups(*removed):
        return "The last schedule is removed" in str(plan_without(schedule_manifest(scenario), *removed))

    scenario.wait(120)
    assert plan_without(schedule_manifest(scenario))["matchedGates"] == ["data-loss"]
    assert ends_backups()
    assert not ends_backups(scenario.user.manifest)
    scenario.kubernetes.api.apply(merged(schedule_manifest(scenario), {"metadata": {"name": "second"}}), "kubectl")
    assert not ends_backups()
