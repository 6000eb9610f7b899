"""Credentials follow the volumes when the resource is deleted, with a real garbage collector."""

from tests.integration.es.test_security import KEYSTORE, NODE_SETS, SECRETS, secrets
from tests.support.waiting import eventually

DELETED = [{**NODE_SETS[0], "storage": {"whenDeleted": "Delete"}}]


def owned(clusters):
    found = clusters.core.list_namespaced_secret(clusters.namespace).items
    return {secret.metadata.name for secret in found if secret.metadata.owner_references}


def test_credentials_outlive_the_resource_while_its_volumes_are_retained(clusters):
    clusters.create("c", version="8.19.0", nodeSets=DELETED)
    eventually(lambda: "c-es-all" in clusters.stateful_sets())
    assert owned(clusters) == SECRETS, "as 0.1.0 left them"
    before = secrets(clusters)

    clusters.edit("c", nodeSets=NODE_SETS)
    eventually(lambda: owned(clusters) == {KEYSTORE}, lambda: owned(clusters))
    clusters.delete("c")
    eventually(
        lambda: not clusters.owned("c") and KEYSTORE not in secrets(clusters), lambda: secrets(clusters).keys(), 90
    )

    clusters.create("c", version="8.19.0", nodeSets=DELETED)
    eventually(lambda: owned(clusters) == SECRETS, lambda: owned(clusters))
    for name in ("c-es-ca", "c-es-elastic-user", "c-es-operator-user"):
        assert secrets(clusters)[name] == before[name]
