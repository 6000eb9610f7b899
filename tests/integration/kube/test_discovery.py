"""What an observation asks a real API server about itself and its nodes."""

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.discovery import OPENSHIFT_GROUP, kubernetes_version, serves_group
from common.kube.lookup import Lookup
from common.kube.objects import Object
from common.kube.resource import NODE


async def test_version_groups_and_cluster_scoped_lists(kubeconfig):
    async with Client(load_client_config(kubeconfig)) as client:
        lookup = Lookup(client)
        assert (1, 30) <= await kubernetes_version(lookup) < (2, 0)
        assert await serves_group(lookup, "apps")
        assert not await serves_group(lookup, OPENSHIFT_GROUP)
        assert await lookup.live_list(NODE, "", Object, "example.com/absent") == []
