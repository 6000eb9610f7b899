"""Edits of Elasticsearch's CPU and memory, on a Kubernetes that resizes pods in place."""

from tests.e2e.es.conftest import NODE, Search
from tests.e2e.es.rest_client import PlainWriter
from tests.e2e.es.searcher import Searcher
from tests.e2e.resize.edits import await_deferred_restart, await_memory_refusal, planned_edit, restarted_pods
from tests.e2e.resize.pods import CLOSED_WINDOWS, Limits, container_ids, enforced_limits


def nodes(limits, **fields):
    return {**NODE, "name": "all", "count": 2, "resources": limits.resources(memory="320Mi"), **fields}


def test_only_a_new_heap_size_needs_a_restart(cluster, namespace):
    search = Search(cluster, namespace)
    search.create(nodes(Limits(1500, 768)))
    containers = container_ids(search)
    writer = PlainWriter(search.rest(), "busy")
    with search.watched("busy", writer), search.client() as client, Searcher(client, "busy") as searcher:
        for limits in (Limits(2000, 768), Limits(1200, 1024)):
            plan = planned_edit(search, nodeSets=[nodes(limits)])
            search.settle()
            assert restarted_pods(plan) == set()
            assert enforced_limits(search) == [limits] * 2
    searches = searcher.metrics.summary()
    print(searches)
    assert searches["requests"] > 0
    assert (searches["failed_tries"], writer.record.failed) == (0, 0)

    search.edit(nodes(Limits(1200, 340)))
    await_memory_refusal(search)
    assert enforced_limits(search) == [limits] * 2

    search.edit(nodes(limits), maintenanceWindows=CLOSED_WINDOWS)
    plan = planned_edit(search, nodeSets=[nodes(Limits(1200, 1280), heap="384m")])
    assert restarted_pods(plan) == set(search.pods())
    await_deferred_restart(search)
    assert container_ids(search) == containers
