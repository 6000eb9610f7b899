"""Benchmarks of real Elasticsearch clusters. `python -m tests.bench.table` publishes the results.

Only properties that do not depend on machine load are asserted.
"""

from __future__ import annotations

import base64
import os
import time
from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from tests.bench import table
from tests.e2e.es.conftest import SETTLED_WITHIN, Search
from tests.e2e.es.rest_client import BulkWriter
from tests.e2e.es.searcher import Searcher

ALL = {"name": "all", "count": 3}
EDITED = {"metadata": {"annotations": {"example.org/edited": "yes"}}}
PER_SECOND, PER_REQUEST = 500, 100  # documents

ROOMY = {**ALL, "storage": {"size": "3Gi", "whenDeleted": "Delete"}}
LEAVING = "find-es-all-2"
LARGE = "large"
SHARDS = 4
DOCUMENTS, AT_ONCE = 10_000, 20  # of 100 KB: 1 GB in all
TEXT = 75_000  # random bytes, which are 100,000 characters
EXCLUDED = "cluster.routing.allocation.exclude._name"

RECONCILES = 3
REQUEUE_SECONDS = 40  # between two reconciles of a healthy cluster
LARGEST = 20_000  # bytes


@pytest.mark.long
@pytest.mark.timeout(1500)
def test_a_rolling_restart_under_load(search: Search) -> None:
    search.create(ALL)
    writer = BulkWriter(search.rest(), "busy", PER_REQUEST, PER_SECOND)
    with search.watched("busy", writer) as watch, search.client() as client, Searcher(client, "busy") as searcher:
        time.sleep(3)
        recovered = recoveries(search)
        written = len(writer.record.acknowledged)
        began = time.monotonic()
        away = downtimes(search, lambda: search.edit({**ALL, "podTemplate": EDITED}))
        search.settle()
        took = time.monotonic() - began
        written = len(writer.record.acknowledged) - written
        recovering = seconds_of(recoveries(search) - recovered)
        time.sleep(3)
    # Leaving the block verified that the cluster was never red and lost no acknowledged document.
    assert watch.fewest_nodes == 2, "one at a time"
    searches = searcher.metrics.summary()
    own = sum(away.values()) + recovering
    figures = {
        **searches, "took_s": round(took, 1), "own_s": round(own, 1), "times": round(took / own, 2),
        "documents_per_s": round(written * PER_REQUEST / took, 1), "lost": 0,
        "longest_gap_s": round(writer.record.longest_gap, 1),
        "away_s": {name: round(seconds, 1) for name, seconds in away.items()}, "recovering_s": round(recovering, 1),
    }  # fmt: skip
    table.keep("elasticsearch-restart", figures)
    assert searches["failed_after_retry"] == 0, figures


def downtimes(search: Search, begin: Callable[[], None]) -> dict[str, float]:
    """Return each node's downtime in seconds, from termination until its replacement is ready."""
    before = {name: pod["metadata"]["uid"] for name, pod in search.pods().items()}
    left: dict[str, float] = {}
    away: dict[str, float] = {}

    def back() -> State:
        now = time.monotonic()
        pods = search.pods()
        for name, uid in before.items():
            pod = pods.get(name)
            replaced = pod is not None and pod["metadata"]["uid"] != uid
            if pod is None or replaced or "deletionTimestamp" in pod["metadata"]:
                left.setdefault(name, now)
            if pod is not None and replaced and pod_is_ready(pod):
                away.setdefault(name, now - left[name])
        return State(away.keys() == before.keys(), f"{sorted(away)} are back")

    begin()
    eventually(back, 2 * SETTLED_WITHIN, "a restart of every node")
    return away


def recoveries(search: Search) -> set[tuple[int, int]]:
    """Return the start and stop times of each shard recovery in milliseconds, as Elasticsearch reports them."""
    times = "start_time_in_millis", "stop_time_in_millis"
    found = search.rest().ask("GET", f"/_recovery?filter_path={','.join(f'*.shards.{name}' for name in times)}")
    return {(shard[times[0]], shard[times[1]]) for index in found.values() for shard in index["shards"]}


def seconds_of(spans: set[tuple[int, int]]) -> float:
    """Return the seconds during which at least one span was active."""
    total = until = 0
    for begin, end in sorted(spans):
        total += max(0, end - max(begin, until))
        until = max(until, end)
    return total / 1000


@pytest.mark.long
@pytest.mark.timeout(1500)
def test_scale_down_compared_with_a_manual_drain(search: Search) -> None:
    search.create(ROOMY)
    fill(search)
    search.edit(paused=True)
    eventually(lambda: State(search.condition("Paused").get("status") == "True", "not yet paused"), 60)
    move_large_index(search)
    manually = until_empty(search, lambda: exclude(search, LEAVING))
    exclude(search, None)
    move_large_index(search)
    began = time.monotonic()
    by_operator = until_empty(search, lambda: search.edit({**ROOMY, "count": 2}, paused=False))
    search.settle()
    gone = time.monotonic() - began
    with search.client() as client:
        assert client.count(index=LARGE)["count"] == DOCUMENTS
    figures = {
        "by_hand_s": round(manually, 1), "by_operator_s": round(by_operator, 1),
        "times": round(by_operator / manually, 2), "gone_s": round(gone, 1),
    }  # fmt: skip
    table.keep("elasticsearch-shrink", figures)


def fill(search: Search) -> None:
    """Create an incompressible 1 GB index, with rebalancing disabled."""
    copies = {"number_of_shards": SHARDS, "number_of_replicas": 0, "routing.rebalance.enable": "none"}
    with search.client() as client:
        patient = client.options(request_timeout=120)
        patient.indices.create(index=LARGE, settings=copies, mappings={"dynamic": False})
        for _ in range(DOCUMENTS // AT_ONCE):
            lines: list[dict[str, Any]] = []
            for _ in range(AT_ONCE):
                lines += [{"index": {}}, {"text": base64.b64encode(os.urandom(TEXT)).decode()}]
            assert not patient.bulk(index=LARGE, operations=lines)["errors"]
        patient.indices.flush(index=LARGE)
        patient.indices.refresh(index=LARGE)


def shard_nodes(search: Search, index: str = "") -> set[str]:
    """Return the nodes that hold shards. A relocating shard counts for its source node."""
    rows = search.rest().ask("GET", f"/_cat/shards/{index}?format=json&h=node")
    return {str(row["node"]).partition(" ")[0] for row in rows}


def move_large_index(search: Search) -> None:
    """Move the whole large index to the node that will be removed."""
    rest = search.rest()
    name = "index.routing.allocation.require._name"
    rest.ask("PUT", f"/{LARGE}/_settings", {name: LEAVING})
    eventually(lambda: State(shard_nodes(search, LARGE) == {LEAVING}, f"{shard_nodes(search, LARGE)}"), SETTLED_WITHIN)
    rest.ask("PUT", f"/{LARGE}/_settings", {name: None})


def exclude(search: Search, node: str | None) -> None:
    """Exclude a node from allocation manually."""
    search.rest().ask("PUT", "/_cluster/settings", {"persistent": {EXCLUDED: node}})


def until_empty(search: Search, begin: Callable[[], None]) -> float:
    """Return the seconds until the node that will be removed holds no shard."""
    began = time.monotonic()
    begin()
    eventually(
        lambda: State(LEAVING not in shard_nodes(search), f"shards are on {shard_nodes(search)}"), SETTLED_WITHIN
    )
    return time.monotonic() - began


@pytest.mark.long
def test_requests_to_a_healthy_cluster(search: Search) -> None:
    search.create(ALL)

    def health_checks() -> int:
        return response_totals(search)[0]["/_cluster/health"]

    first = health_checks()
    eventually(lambda: State(health_checks() != first, "no new requests"), 2 * REQUEUE_SECONDS, "a reconcile")
    time.sleep(REQUEUE_SECONDS / 6)  # until that reconcile has finished
    count, size = response_totals(search)
    time.sleep(RECONCILES * REQUEUE_SECONDS)
    later, larger = response_totals(search)
    asked = later - count  # includes one request for these statistics
    small = [route for route in asked if not route.startswith("/_nodes/stats")]  # it shares the disk check's route
    figures: dict[str, Any] = {
        "requests_per_minute": round((asked.total() - 1) * 60 / (RECONCILES * REQUEUE_SECONDS), 1),
        "largest_kb": round(max((larger[route] - size[route]) / asked[route] for route in small) / 1000, 1),
        "asked": dict(asked),
    }  # fmt: skip
    table.keep("elasticsearch-asked", figures)
    assert figures["largest_kb"] * 1000 < LARGEST, figures


def response_totals(search: Search) -> tuple[Counter[str], Counter[str]]:
    """Return the response count and bytes per path, as the nodes report them."""
    nodes = search.rest().ask("GET", "/_nodes/stats/http?filter_path=nodes.*.http.routes")["nodes"]
    count: Counter[str] = Counter()
    size: Counter[str] = Counter()
    for node in nodes.values():
        for route, stats in node["http"]["routes"].items():
            count[route] += stats["responses"]["count"]
            size[route] += stats["responses"]["total_size_in_bytes"]
    return count, size
