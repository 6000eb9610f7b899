"""Elasticsearch on full volumes, and with a full disk behind the S3 server."""

from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import KIND, V1, Search
from tests.e2e.es.rest_client import RequestError
from tests.e2e.full_disks import scenario

MASTER = {"name": "a", "count": 1}
DATA = {"name": "b", "count": 1, "roles": ["data"]}


class ElasticsearchApplication(scenario.Application):
    api_version = V1
    kind = KIND
    name = "find"
    errors = (RequestError, OSError)

    def __init__(self, cluster, namespace, *node_sets):
        super().__init__(cluster, namespace)
        self.node_sets = node_sets
        self.search = Search(cluster, namespace)
        self.search.create(*self.sized("300Mi"))
        self.pvcs = {pod: pvc for pod in self.search.pods() for pvc in self.search.claims() if pvc.endswith(pod)}
        self.rest = self.search.rest()
        self.rest.ask("PUT", "/items", {"settings": {"number_of_replicas": len(node_sets) - 1}}, timeout=120)

    def sized(self, size):
        return [node_set | {"storage": {"size": size, "whenDeleted": "Delete"}} for node_set in self.node_sets]

    def write(self, number):
        self.rest.ask("PUT", f"/items/_doc/{number}?timeout=3s", {"number": number}, timeout=5)

    def stored(self):
        return self.rest.documents("items")

    def expand(self):
        self.search.edit(*self.sized(scenario.LARGER))


def test_one_elasticsearch_node(cluster, namespace):
    application = ElasticsearchApplication(cluster, namespace, MASTER, DATA)
    scenario.one_volume_fills_until_a_file_is_deleted(application, "find-es-b-0")


def test_all_elasticsearch_nodes(cluster, namespace):
    scenario.all_volumes_fill_until_they_are_expanded(ElasticsearchApplication(cluster, namespace, MASTER))


def test_snapshot_into_a_full_bucket(cluster, namespace, bucket):
    application = ElasticsearchApplication(cluster, namespace, MASTER)

    def snapshot(name):
        assert application.try_write()
        application.search.apply(
            "ElasticsearchSnapshot", name, {"clusterName": "find", "destination": bucket.destination()}
        )

        def conditions():
            found = cluster.get(V1, "ElasticsearchSnapshot", namespace, name).get("status", {})
            return [c for c in found.get("conditions", ()) if c["type"] == "Succeeded" and c["status"] != "Unknown"]

        eventually(lambda: State(bool(conditions()), "running"), 400, f"snapshot {name}")
        return conditions()[0]

    assert snapshot("before")["status"] == "True"
    disk = scenario.Volume(cluster, "kube-system", "s3")
    try:
        disk.fill()
        failed = snapshot("full")
    finally:
        disk.free()
    assert failed["reason"] == "StorageFull", failed
    assert snapshot("after")["status"] == "True"
