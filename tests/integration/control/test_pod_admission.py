"""The dry run of a replacement pod against the admission plugins of a real API server."""

import pytest

from common.control.reconcile.pod_admission import rejection_of
from common.kube.client import Client
from common.kube.config import load_client_config
from common.workload.successor import successor_of
from tests.support.waiting import eventually

OWNER_UID = "00000000-0000-0000-0000-000000000001"


def pod(namespace, cpu="100m", **spec):
    container = {"name": "main", "image": "example.com/main", "resources": {"requests": {"cpu": cpu}}}
    stateful_set = {
        "metadata": {"name": "db", "namespace": namespace},
        "spec": {
            "serviceName": "db",
            "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [container], **spec}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
        },
    }
    return successor_of("db-0", stateful_set, OWNER_UID)


@pytest.fixture
async def client(kubeconfig, cluster, namespace):
    """A namespace with the pod db-0, whose owner would get it collected."""
    eventually(lambda: cluster.get("v1", "ServiceAccount", namespace, "default"))
    running = pod(namespace)
    del running["metadata"]["ownerReferences"]
    cluster.apply(running, namespace)
    async with Client(load_client_config(kubeconfig)) as connected:
        yield connected


def limit(cluster, namespace, hard):
    cluster.apply(
        {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "team"}, "spec": {"hard": hard}}, namespace
    )
    eventually(lambda: cluster.get("v1", "ResourceQuota", namespace, "team").get("status", {}).get("used"))


async def test_pod_security_judges_a_pod_whose_name_is_taken(client, cluster, namespace):
    labels = {"pod-security.kubernetes.io/enforce": "baseline"}
    cluster.patch("v1", "Namespace", None, namespace, {"metadata": {"labels": labels}})
    assert await rejection_of(client, pod(namespace)) == ""
    assert "violates PodSecurity" in await rejection_of(client, pod(namespace, hostNetwork=True))


async def test_a_missing_service_account_is_found(client, namespace):
    assert "error looking up service account" in await rejection_of(client, pod(namespace, serviceAccountName="typo"))


@pytest.mark.parametrize(
    ("hard", "cpu", "fits"),
    [
        ({"pods": "1", "requests.cpu": "100m"}, "100m", True),
        ({"cpu": "150m"}, "150m", True),
        ({"cpu": "150m"}, "151m", False),
        ({"requests.cpu": "50m"}, "50m", True),
        ({"count/pods": "0"}, "100m", False),
    ],
)
async def test_the_quota_is_credited_with_the_pod_that_is_replaced(client, cluster, namespace, hard, cpu, fits):
    limit(cluster, namespace, hard)
    rejection = await rejection_of(client, pod(namespace, cpu))
    assert ("exceeded quota" not in rejection, not rejection) == (fits, fits)
