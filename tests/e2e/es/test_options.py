"""Plain HTTP with passwords, a recovery with users, and a scale-down past a hidden system index, on real nodes."""

from dataclasses import dataclass

import pytest

from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import Search
from tests.e2e.es.rest_client import RequestError, RestClient
from tests.e2e.es.test_config import IMAGE
from tests.e2e.es.test_opensearch import NODES, UserLogin
from tests.e2e.es.test_snapshots import await_phase


@dataclass(frozen=True)
class PlainClient(RestClient):
    trusted = None

    @property
    def url(self):
        return f"http://{self.address}:9200"


class PlainSearch(Search):
    def rest(self):
        return PlainClient(self.address(), self.login())


def test_a_cluster_with_plain_http_is_recovered_with_its_users_before_kibana_starts(
    cluster, namespace, bucket, kubeconfig
):
    make_images(kubeconfig, "elasticsearch-8.19.0-modules")
    spec = {"image": IMAGE.format("8.19.0"), "tls": {"plainHTTP": True}}
    first = PlainSearch(cluster, namespace)
    second = PlainSearch(cluster, namespace, "again")
    schedule = {"name": "yearly", "schedule": "@yearly", "destination": bucket.destination()}
    first.create(NODES | {"count": 2}, snapshots=[schedule], **spec)
    with pytest.raises(RequestError, match="401"):
        PlainClient(first.address(), None).ask("GET", "/_cluster/health")
    for node in first.rest().ask("GET", "/_nodes")["nodes"].values():
        assert {"transform", "remote_cluster_client"} <= set(node["roles"])
        assert node["settings"]["xpack"]["security"]["transport"]["ssl"]["enabled"] == "true"
    first.rest().ask("PUT", "/_security/user/ann", {"password": "made-by-api", "roles": ["viewer"]}, timeout=60)
    first.apply("ElasticsearchSnapshot", "one", {"clusterName": first.name})
    await_phase(first, "ElasticsearchSnapshot", "one", "Succeeded")

    second.create(NODES | {"count": 1}, restoreFrom={"snapshotName": "one"}, kibana={"replicas": 0}, **spec)
    restored = await_phase(second, "ElasticsearchRestore", f"again-{second.read()['metadata']['uid'][:8]}", "Succeeded")
    ann = PlainClient(second.address(), UserLogin("", "made-by-api", "", "ann"))
    assert ann.ask("GET", "/_security/_authenticate")["roles"] == ["viewer"]
    kibana = cluster.get("apps/v1", "Deployment", namespace, "again-es-kibana")
    assert kibana["metadata"]["creationTimestamp"] >= restored["completionTime"]
    assert len(cluster.get("v1", "Secret", namespace, "again-es-kibana-keys")["data"]) == 3


def test_a_cluster_shrinks_to_one_data_node_although_a_system_index_has_a_replica(search, kubeconfig):
    make_images(kubeconfig, "elasticsearch-7.17.29")
    search.create(NODES | {"count": 2}, version="7.17.29")

    def copies():
        return [
            row["state"]
            for row in search.rest().ask("GET", "/_cat/shards?format=json")
            if row["index"] == ".geoip_databases"
        ]

    eventually(lambda: State(copies() == ["STARTED"] * 2, str(copies())), 120, "the replica of the system index")
    assert ".geoip_databases" not in search.rest().ask("GET", "/_all/_settings?expand_wildcards=all")
    search.edit(NODES | {"count": 1})
    search.settle()
    assert copies() == ["STARTED"]
