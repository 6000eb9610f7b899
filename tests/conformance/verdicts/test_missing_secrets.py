"""etcd and Elasticsearch also check the Secrets that no edit has added, and name their fields in the same way."""

import pytest

from common.kube.resource import SECRET
from common.resources.validate import format_path
from common.testing.kubernetes.documents import condition_of, merged
from tests.conformance.verdicts.clusters import EXISTING_SECRET, REACTION_SECONDS, running_cluster


@pytest.mark.parametrize("name", ["etcd", "elasticsearch"])
def test_deleted_secret_is_reported_at_its_field(name):
    with running_cluster(name) as cluster:
        user = cluster.scenario.user
        user.manifest = cluster.edited("container", {"envFrom": [{"secretRef": {"name": EXISTING_SECRET}}]})
        user.submit()
        cluster.scenario.settle()
        cluster.api.delete(SECRET, EXISTING_SECRET)
        cluster.scenario.wait(REACTION_SECONDS)
        accepted = condition_of(user.cluster, "Accepted")
        field = f"{format_path(cluster.settings['container'])}.envFrom[0].secretRef"
        assert accepted["reason"] == "SecretMissing"
        assert accepted["message"].startswith(f"{field}: Secret {EXISTING_SECRET} does not exist")


def test_secret_in_a_field_of_the_application_is_reported_there():
    with running_cluster("elasticsearch") as cluster:
        (finding,) = cluster.plan(merged(cluster.scenario.user.manifest, {"spec": {"imagePullSecrets": ["absent"]}}))
        assert (finding.reason, finding.field) == ("SecretMissing", "spec.imagePullSecrets[0]")
