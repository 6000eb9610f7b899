"""A running Prometheus is snapshotted to a real S3 server, and a second one starts from that data."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.prom.conftest import Server
from tests.e2e.prom.test_prom import ITSELF, STORAGE

V1 = "data.triad.dev/v1"
DONE_WITHIN = 90  # seconds, on a busy machine


def ask_for(server: Server, kind: str, name: str, spec: Any) -> dict[str, Any]:
    """Create a resource, wait until it has succeeded, and return its status."""
    manifest = {"apiVersion": V1, "kind": kind, "metadata": {"name": name}, "spec": spec}
    server.cluster.apply(manifest, server.namespace)

    def status() -> dict[str, Any]:
        return dict((server.cluster.get(V1, kind, server.namespace, name) or {}).get("status", {}))

    def state() -> State:
        return State(status().get("phase") == "Succeeded", f"{status().get('phase')}: {status().get('message')}")

    eventually(state, DONE_WITHIN, f"{kind} {name}")
    return status()


def samples(server: Server, until: str) -> dict[str, Any]:
    """Every sample of the targets in the ten minutes before a time, by series."""
    at = str(datetime.fromisoformat(until).timestamp())
    found = server.ask("/api/v1/query", query=f'{{job="{server.namespace}/itself"}}[10m]', time=at)["result"]
    return {str(sorted(item["metric"].items())): item["values"] for item in found}


def scraped_twice(server: Server) -> State:
    """`samplesUntil` is rounded down to seconds and excludes the last scrape, so an earlier one must exist."""
    found = server.ask("/api/v1/query", query=f'sum_over_time(up{{job="{server.namespace}/itself"}}[10m])')["result"]
    return State(any(float(item["value"][1]) >= 2 for item in found), f"scrapes: {found}")


def test_another_prometheus_starts_with_the_data_of_a_snapshot(server: Server, bucket: Bucket) -> None:
    server.create(storage=STORAGE)
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait()
    eventually(lambda: scraped_twice(server), 60)
    request = {"prometheusName": server.name, "destination": bucket.destination()}
    (taken,) = ask_for(server, "PrometheusSnapshot", "one", request)["snapshots"]
    assert bucket.objects(f"{server.namespace}/p/shard-0/2") == [taken["key"], f"{taken['key']}.json"]

    again = Server(server.cluster, server.namespace, "again")
    template = {"storage": STORAGE, "serviceAccountName": "prometheus"}
    request = {"prometheusName": again.name, "source": {"snapshotName": "one"}, "template": template}
    assert ask_for(server, "PrometheusRestore", "again", request)["keys"] == [taken["key"]]
    again.wait()
    before = samples(server, taken["samplesUntil"])
    assert len(before) > 100
    assert samples(again, taken["samplesUntil"]) == before
    assert server.restarts() == 0
