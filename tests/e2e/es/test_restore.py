"""Drills and restores of a real cluster that has custom settings and files, and indices that its nodes created."""

from __future__ import annotations

from typing import Any

import pytest

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.es.conftest import SETTLED_WITHIN, Search
from tests.e2e.es.test_snapshots import await_phase
from tests.e2e.es.test_upgrade import images

VERSION = "7.17.29"  # the last one in which `*` matches system indices
MOUNT = {"name": "words", "mountPath": "/usr/share/elasticsearch/config/words"}
NODES = {
    "name": "all",
    "count": 1,
    "config": {"node.attr.box": "fast"},
    "podTemplate": {
        "spec": {
            "volumes": [{"name": "words", "configMap": {"name": "words"}}],
            "containers": [{"name": "elasticsearch", "volumeMounts": [MOUNT]}],
        }
    },
}
BOOKS = {
    "number_of_replicas": 0,
    "routing.allocation.require.box": "fast",
    "analysis": {"analyzer": {"default": {"type": "standard", "stopwords_path": "words/stop.txt"}}},
}
WIDE = {"number_of_replicas": 1000, "routing.allocation.require.k8s_node": "*"}
"""More shards than a node takes by default, and a filter on an attribute that only the cluster's nodes have."""
OWN_STREAMS = {"ilm-history-5", ".logs-deprecation.elasticsearch-default"}


def uuids(search: Search) -> dict[str, str]:
    """Return the UUID of every index, including hidden and system indices."""
    state = search.rest().ask("GET", "/_cluster/state/metadata?filter_path=metadata.indices.*.settings.index.uuid")
    return {name: index["settings"]["index"]["uuid"] for name, index in state["metadata"]["indices"].items()}


def await_drill(search: Search) -> dict[str, Any]:
    def state() -> State:
        return State("drill" in search.read()["status"], search.condition("DrillFailed").get("message", ""))

    eventually(state, SETTLED_WITHIN, "the first drill")
    return dict(search.read()["status"]["drill"])


@pytest.mark.long
def test_snapshot_passes_its_drill_and_seeds_a_cluster_that_has_indices_of_its_own(
    search: Search, bucket: Bucket, kubeconfig: str
) -> None:
    images(kubeconfig, VERSION)
    words = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "words"}, "data": {"stop.txt": "whale\n"}}
    search.cluster.apply(words, search.namespace)
    schedule = {"name": "yearly", "schedule": "@yearly", "destination": bucket.destination()}
    search.create(NODES, version=VERSION, config={"cluster.max_shards_per_node": 3000}, snapshots=[schedule])
    rest = search.rest()
    rest.ask("PUT", "/books", {"settings": BOOKS}, timeout=60)
    rest.ask("PUT", "/wide", {"settings": WIDE}, timeout=60)
    rest.ask("PUT", "/books/_doc/1", {"title": "white whale"})
    rest.ask("PUT", "/.tasks/_doc/1", {"completed": True}, timeout=60)  # a system index that a new node lacks
    search.apply("ElasticsearchSnapshot", "one", {"clusterName": search.name})
    await_phase(search, "ElasticsearchSnapshot", "one", "Succeeded")

    search.edit(snapshots=[schedule | {"drill": "@every 1m"}])
    drill = await_drill(search)
    assert drill["succeeded"], drill
    assert "ilm-history-5" in drill["message"]
    search.edit(snapshots=[schedule])

    second = Search(search.cluster, search.namespace, "again")
    second.create(NODES, version=VERSION, restoreFrom={"snapshotName": "one", "indices": ["-wide"]})
    restored = await_phase(search, "ElasticsearchRestore", f"again-{second.read()['metadata']['uid'][:8]}", "Succeeded")
    assert {line.partition(":")[0] for line in restored["skipped"]} == {".geoip_databases", *OWN_STREAMS}
    assert (restored["featureStates"], restored["indices"]) == (["tasks"], 2)
    found = {word: second.rest().ask("GET", f"/books/_count?q={word}")["count"] for word in ("white", "whale")}
    assert found == {"white": 1, "whale": 0}
    before = uuids(second)
    assert "wide" not in before

    rename = {"pattern": "(.+)", "replacement": "old-$1"}
    desired = {"clusterName": "again", "source": {"snapshotName": "one"}, "indices": ["books"], "rename": rename}
    search.apply("ElasticsearchRestore", "look-back", desired | {"includeGlobalState": True})
    await_phase(search, "ElasticsearchRestore", "look-back", "Succeeded")
    after = uuids(second)
    assert after.pop("old-books")
    assert after == before, "global state must not replace the system indices"
