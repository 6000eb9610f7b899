"""Two Kubernetes clusters apply the same class. The other one appears only in the storage."""

import base64
import json

import pytest
from msgspec.structs import replace

from common.control.reporting.class_status import record_patch
from common.features.classes.backups.keeper import CHECK_SECONDS
from common.kube.resource import SECRET
from common.workload.manifests import encode_data
from tests.conformance.classes.backed_up import (
    FOLDER,
    apply_class,
    granted,
    is_open,
    kubernetes_id,
    offer_secrets,
    prefix,
    stored,
)
from tests.conformance.classes.test_backups import AZURE

OTHER = "00000000-0000-4000-8000-000000000001"
RECORD = f"{FOLDER}/.folder-owner.json"
NEXT_CHECK_SECONDS = 2 * CHECK_SECONDS
TOKEN = encode_data({"sas-token": "sr=c&sig=signature"})


def owner(team):
    return json.loads(stored(team).get(RECORD, "{}")).get("kubernetesCluster")


def give_to_other(team, **fields):
    record = json.loads(stored(team).get(RECORD, "{}")) | {"kubernetesCluster": OTHER} | fields
    stored(team)[RECORD] = json.dumps(record).encode()


def store_backups_of(team, uid, site):
    record = {"owner": {"namespace": "default", "name": team.user.name, "uid": uid}, "site": site}
    stored(team)[f"{prefix(team)}/.lineage/{site}.branch"] = json.dumps(record).encode()


def start(team, **fields):
    offer_secrets(team)
    apply_class(team, **fields)
    team.apply()
    assert team.scenario.wait(600, lambda: is_open(team))


def as_in_release_0_4(team):
    """Leave the folder without a record, and the cluster with the record of its class that 0.4.0 wrote."""
    backups = {name: value for name, value in team.record.backups.items() if name != "usedBeforeOwners"}
    shape = team.scenario.adapter.application.operator().shape_status
    patch = record_patch(team.resource, replace(team.record, backups=backups), shape)
    team.api.patch(team.kind.resource, team.user.name, {"status": patch}, "status")
    del stored(team)[RECORD]


def test_staging_gets_nothing_of_a_folder_until_the_class_names_it(team):
    give_to_other(team)
    offer_secrets(team)
    apply_class(team)
    team.apply()
    team.scenario.wait(300)
    assert team.condition("BackupAccessGranted") == "False FolderTaken"
    assert f"backupOwner: {kubernetes_id(team)}" in team.message("BackupAccessGranted")
    assert (granted(team), is_open(team), owner(team)) == ([], False, OTHER)

    apply_class(team, backupOwner=OTHER)
    assert (granted(team), is_open(team), owner(team)) == ([], False, OTHER)

    apply_class(team, backupOwner=kubernetes_id(team))
    assert (granted(team)[0], owner(team)) == (TOKEN, kubernetes_id(team))
    assert team.scenario.wait(900, lambda: is_open(team))


def test_a_cluster_that_is_created_again_in_the_same_kubernetes_cluster_gets_its_folder(team):
    start(team)
    assert owner(team) == kubernetes_id(team)
    store_backups_of(team, team.resource.metadata.uid, "before-a-new-ca")
    team.api.delete(team.kind.resource, team.user.name)
    team.scenario.wait(60)
    team.apply()
    assert (team.condition("BackupAccessGranted"), granted(team)[0]) == ("True CredentialsIssued", TOKEN)


def test_the_former_owner_stops_writing_although_its_own_class_still_names_it(team):
    start(team, backupOwner=kubernetes_id(team))
    pods = team.pod_uids
    give_to_other(team, decided=True)
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert team.condition("BackupAccessGranted") == "False FolderTaken"
    assert b"signature" not in base64.b64decode(granted(team)[0]["sas-token"])
    assert (owner(team), team.pod_uids, is_open(team)) == (OTHER, pods, True)

    apply_class(team, backupOwner=OTHER)
    apply_class(team, backupOwner=kubernetes_id(team))
    assert (granted(team)[0], owner(team)) == (TOKEN, kubernetes_id(team))


@pytest.mark.parametrize("problem", ["FolderTaken", "EndpointUnreachable"])
def test_a_new_cluster_gets_no_folder_that_may_be_in_use(team, problem):
    if problem == "FolderTaken":
        store_backups_of(team, "uid-of-production", "production")
    else:
        team.scenario.kubernetes.buckets.unreachable.add("backups-default")
    offer_secrets(team)
    apply_class(team)
    team.apply()
    assert (team.condition("BackupAccessGranted"), granted(team), owner(team)) == (f"False {problem}", [], None)


def test_an_upgrade_records_the_owner_of_a_folder_with_only_its_own_backups(team):
    start(team)
    as_in_release_0_4(team)
    store_backups_of(team, team.resource.metadata.uid, "here")
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert (team.condition("BackupAccessGranted"), owner(team)) == ("True CredentialsIssued", kubernetes_id(team))


def test_an_upgrade_takes_no_access_away_until_a_class_decides(team):
    start(team)
    as_in_release_0_4(team)
    store_backups_of(team, "uid-of-production", "production")
    team.api.delete(SECRET, team.message("BackupAccessGranted").split()[1])
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert (team.condition("BackupAccessGranted"), granted(team)[0], owner(team)) == ("False FolderTaken", TOKEN, None)

    give_to_other(team)
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert granted(team)[0] == TOKEN

    give_to_other(team, decided=True)
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert granted(team)[0] != TOKEN


def test_staging_opens_once_its_class_has_another_destination(team):
    give_to_other(team)
    offer_secrets(team)
    apply_class(team)
    team.apply()
    assert team.condition("BackupAccessGranted") == "False FolderTaken"

    apply_class(team, destination=AZURE | {"prefix": "staging"})
    assert team.scenario.wait(1800, lambda: is_open(team))
    team.scenario.wait(NEXT_CHECK_SECONDS)
    assert (team.condition("BackupAccessGranted"), owner(team)) == ("True CredentialsIssued", OTHER)
