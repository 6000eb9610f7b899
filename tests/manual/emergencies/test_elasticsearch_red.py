import re

import pytest

from tests.manual.emergencies.applications import Elasticsearch, await_output, lose_disk, node_of, schedules

PAGE = "emergencies/elasticsearch-red.md"
POD = "search-es-data-0"
NODE_SETS = ({"name": "data", "roles": ["data"]}, {"name": "all"})
OPENSEARCH = {
    "distribution": "opensearch",
    "version": "2.19.4",
    "image": "docker.io/opensearchproject/opensearch:2.19.4-reindex",
}
"""The local Elasticsearch images lack the reindex API."""
SAVED = set(range(30))
LATER = set(range(30, 60))

pytestmark = pytest.mark.timeout(1800)


@pytest.fixture
def search(cluster, namespace):
    return Elasticsearch(cluster, namespace)


def prepare(reader, search):
    """Put shard 0 of `orders` alone on the page's pod, and write before and after a snapshot."""
    search.ask("PUT", "/_cluster/settings", {"persistent": {"cluster.routing.rebalance.enable": "none"}})
    search.create_index(shards=2)
    search.create_index("replicated", replicas=1)
    for shard in search.ask("GET", "/_cat/shards/orders?format=json"):
        target = POD if shard["shard"] == "0" else "search-es-all-0"
        if shard["node"] != target:
            move = {"index": "orders", "shard": int(shard["shard"]), "from_node": shard["node"], "to_node": target}
            search.ask("POST", "/_cluster/reroute", {"commands": [{"move": move}]})
    search.ask("GET", "/_cluster/health?wait_for_no_relocating_shards=true&timeout=120s")
    search.write(SAVED)
    reader.run("triad backup search")
    search.write(LATER)
    search.write(LATER, "replicated")
    search.ask("POST", "/_refresh")


def confirm(reader):
    await_output(reader, "triad why es/search", POD)
    await_output(reader, "kubectl get es search", " red ")
    output = reader.follow("Confirm it")
    assert "docs/emergencies/elasticsearch-red.md" in output
    assert re.search(r"^orders +0 +p +UNASSIGNED", output, re.M)
    assert "no_valid_shard_copy" in output
    assert re.search(r"(?s)^orders$.* Complete ", reader.follow("Repair it", 1), re.M)


def replace_volume_and_inspect_snapshot(reader):
    reader.follow("Repair it", 3)
    assert f'"count":{len(SAVED)},' in reader.follow("Repair it", 4)


def check_result(reader, search, expected):
    assert re.search(rf"^green +open +orders +\S+ +2 +0 +{len(expected)} ", reader.follow("Check the result"), re.M)
    assert search.stored() == expected
    assert search.stored("replicated") == LATER


def test_the_index_is_replaced_after_its_machine_is_gone(reader, search, workers, bucket):
    search.start(*NODE_SETS, snapshots=schedules(bucket))
    prepare(reader, search)
    node = node_of(reader, POD)
    workers.local("node", "power-off", node)

    confirm(reader)
    reader.follow("Repair it", 2, names={"NODE": node})
    replace_volume_and_inspect_snapshot(reader)
    reader.follow("Repair it", 5)
    check_result(reader, search, SAVED)


def test_the_surviving_shards_are_kept_after_a_disk_has_failed(reader, search, instance, bucket):
    search.start(*NODE_SETS, snapshots=schedules(bucket), **OPENSEARCH)
    prepare(reader, search)
    hits = search.ask("GET", "/orders/_search?preference=_shards:1&size=100")["hits"]["hits"]
    surviving = {int(hit["_id"]) for hit in hits}
    assert SAVED - surviving and LATER & surviving
    lose_disk(reader, instance, POD, f"data-{POD}")

    confirm(reader)
    replace_volume_and_inspect_snapshot(reader)
    assert re.search(r"^0 +p +UNASSIGNED", reader.follow("Keep the surviving shards", block=0), re.M)
    assert '"failures" : [ ]' in reader.follow("Keep the surviving shards", block=1)
    check_result(reader, search, SAVED | surviving)


def test_every_command_of_the_page_has_run(skipped):
    assert skipped == []
