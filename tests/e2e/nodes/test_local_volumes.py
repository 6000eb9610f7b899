"""A worker is destroyed together with the local volume of an Elasticsearch node."""

from __future__ import annotations

import re

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import Search
from tests.e2e.nodes.scenarios import TIMEOUT_SECONDS, Scenarios, installed
from tests.e2e.nodes.test_elasticsearch import ElasticsearchNodes
from tests.e2e.nodes.workers import Workers


def test_the_remedy_for_a_lost_local_volume_works(cluster: Cluster, workers: Workers, namespace: str) -> None:
    search = Search(cluster, namespace)

    def reported() -> State:
        condition = search.condition("VolumesReachable")
        return State(condition.get("reason") == "VolumeNodeLost", str(condition))

    def apply_the_remedy() -> None:
        eventually(reported, TIMEOUT_SECONDS, "the remedy in the status")
        (command,) = re.findall(r"`kubectl ([^`]+)`", search.condition("VolumesReachable")["message"])
        workers.kubectl(*command.split())

    with installed(cluster, "elasticsearch") as operator:
        search.create({"name": "all", "count": 3, "javaOptions": "-XX:TieredStopAtLevel=1"})
        scenarios = Scenarios(workers, operator, ElasticsearchNodes(search))
        assert set(scenarios.members_by_worker()) == set(workers.names())
        scenarios.remove(apply_the_remedy)
        assert not search.condition("VolumesReachable")
