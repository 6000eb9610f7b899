"""The Secrets that a class grants are left alone by the rules of every application."""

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


def test_the_granted_secrets_stay(team, monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", "default")
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    offer(team, "root", "encryption", {"key.txt": str(x25519.Identity.generate())})
    encryption = {} if team.name == "elasticsearch" else {"clientEncryption": {"secretName": "root"}}
    deletions = []
    team.api.listeners.append(lambda change: change.resource == SECRET and not change.new and deletions.append(change))

    team.apply_class(backups={"destination": AZURE} | encryption)
    team.start()
    team.scenario.wait(REACTION_SECONDS)

    assert team.condition("BackupAccessGranted") == "True CredentialsIssued"
    granted = [team.api.get(SECRET, name) for name in recorded_grant(team.resource).secret_names]
    assert ["ownerReferences" in secret["metadata"] for secret in granted] == [True] + [False] * len(encryption)
    assert not deletions
