"""Compares a CPU edit of Elasticsearch with a rolling restart of the same cluster, both under client load."""

import time

from tests.bench.applications import on_cluster
from tests.e2e.es.conftest import Search
from tests.e2e.es.rest_client import BulkWriter
from tests.e2e.es.searcher import Searcher
from tests.e2e.resize.pods import Limits, container_ids, enforced_limits

IMAGES = "operators elasticsearch-8.19.0"
NODES = 3
BEFORE = Limits(millicores=1500, mebibytes=1024)
AFTER = BEFORE._replace(millicores=2000)
INDEX = "busy"
DOCUMENTS_PER_REQUEST = 100
DOCUMENTS_PER_SECOND = 500
WARM_UP_SECONDS = 10
RESTARTED = {"metadata": {"annotations": {"example.org/restarted": "yes"}}}


async def measure():
    return await on_cluster(_compare, Search, "es-operator", IMAGES)


def _compare(search):
    search.create(_nodes(BEFORE))
    containers = container_ids(search)
    writer = BulkWriter(search.rest(), INDEX, DOCUMENTS_PER_REQUEST, DOCUMENTS_PER_SECOND)
    with search.watched(INDEX, writer), search.client() as client, Searcher(client, INDEX) as searcher:
        time.sleep(WARM_UP_SECONDS)
        resize_seconds = _seconds_of(search, _nodes(AFTER), lambda: enforced_limits(search) == [AFTER] * NODES)
        restarts = len(containers - container_ids(search))
        failed = writer.record.failed + searcher.metrics.failures.total()
        restarted = {**_nodes(AFTER), "podTemplate": RESTARTED}
        restart_seconds = _seconds_of(search, restarted, lambda: not containers & container_ids(search))
    return {
        "resize_s": round(resize_seconds, 1),
        "restart_s": round(restart_seconds, 1),
        "ratio": round(resize_seconds / restart_seconds, 3),
        "restarts": restarts,
        "failed_requests": failed,
    }


def _nodes(limits):
    return {"name": "all", "count": NODES, "resources": limits.resources(memory="512Mi")}


def _seconds_of(search, nodes, is_done):
    began = time.monotonic()
    search.edit(nodes)
    search.settle(is_done)
    return time.monotonic() - began
