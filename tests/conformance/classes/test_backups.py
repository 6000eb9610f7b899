"""The Secrets that a class grants are left alone by the rules of every application."""

import pytest
from pyrage import x25519

from common.features.classes.backups.grant import recorded_grant
from common.keys import class_keys
from common.kube.resource import SECRET
from common.workload.manifests import encode_data
from tests.conformance.verdicts.clusters import REACTION_SECONDS

# Unlike S3 keys, a token for an Azure container is checked without a request.
AZURE = {"azure": {"account": "platform", "containerPrefix": "backups-"}, "namespaceSecrets": {"name": "tokens"}}


def offer(team, name, purpose, data):
    metadata = {"name": name, "namespace": "default", "labels": {class_keys.CLASS_SECRET: purpose}}
    team.api.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": encode_data(data)}, "platform")


def start_with_backups(team):
    """Return the names of the credentials, and of the keys if the application has any."""
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    offer(team, "root", "encryption", {"key.txt": str(x25519.Identity.generate())})
    encryption = {} if team.name == "elasticsearch" else {"clientEncryption": {"secretName": "root"}}
    team.apply_class(backups={"destination": AZURE} | encryption)
    team.start()
    team.scenario.wait(REACTION_SECONDS)
    names = recorded_grant(team.resource).secret_names
    assert len(names) == 1 + len(encryption)
    return names


def test_the_granted_secrets_stay(team):
    deletions = []
    team.api.listeners.append(lambda change: change.resource == SECRET and not change.new and deletions.append(change))
    credentials, *keys = (team.api.get(SECRET, name)["metadata"] for name in start_with_backups(team))

    assert team.condition("BackupAccessGranted") == "True CredentialsIssued"
    assert "ownerReferences" in credentials
    assert not any("ownerReferences" in metadata for metadata in keys)
    assert not deletions


@pytest.mark.parametrize("state", ["pause", "close-window", "hibernate"])
def test_deleted_secrets_come_back_in_a_lasting_state(team, state):
    before = {name: team.api.get(SECRET, name)["data"] for name in start_with_backups(team)}
    team.scenario.request(state)
    team.scenario.hold()
    for name in before:
        team.api.delete(SECRET, name)
    team.scenario.wait(REACTION_SECONDS)
    assert {name: team.api.get(SECRET, name)["data"] for name in before} == before
