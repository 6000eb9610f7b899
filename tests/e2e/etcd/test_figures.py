"""Benchmarks of real etcd clusters. `python -m tests.bench.table` publishes the results next to their targets.

Only properties that do not depend on machine load are asserted.
"""

from __future__ import annotations

import statistics
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.bench import table
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.etcd.unmanaged_cluster import unmanaged_manifests
from tests.support.clients.load import Load, Mix

OLD, NEW = "3.5.35", "3.6.16"
STORAGE = {"size": "1Gi"}
ROUNDS = 3
READY_WITHIN = 120  # seconds
FAILED = 0.001
"""The share of requests that may fail after a retry. None fail on an idle machine, but on a busy one a retry may come
too late. The benchmarks page reports the actual number.
"""
BUSY = Mix(writes_per_second=200, writers=8)


@contextmanager
def measured(etcd: Etcd, name: str) -> Iterator[Load]:
    """Run clients at full rate, and record their metrics under a name."""
    began = time.monotonic()
    with etcd.clients(BUSY) as load:
        began = time.monotonic()
        yield load
        took = time.monotonic() - began
    # Leaving the block verified that no acknowledged write was lost.
    table.keep(name, {"took_s": round(took, 1), "lost": 0, **load.figures.summary()})


@pytest.mark.long
def test_an_upgrade_under_load(etcd: Etcd) -> None:
    etcd.create(size=3, version=OLD, storage=STORAGE)
    with measured(etcd, "etcd-upgrade") as load:
        time.sleep(3)
        etcd.edit(version=NEW)
        etcd.settle(3, lambda: etcd.read()["status"]["currentVersion"] == NEW)
        time.sleep(3)
    figures = load.figures.summary()
    assert figures["failed_after_retry"] <= FAILED * figures["requests"], figures


@pytest.mark.long
def test_a_resize_under_load(etcd: Etcd) -> None:
    etcd.create(size=3, version=NEW, storage=STORAGE)
    with measured(etcd, "etcd-resize") as load:
        etcd.edit(size=5)
        etcd.settle(5)
        etcd.edit(size=3)
        etcd.settle(3)
    figures = load.figures.summary()
    assert figures["failed_after_retry"] <= FAILED * figures["requests"], figures


@pytest.mark.long
def test_creation_time_against_a_plain_stateful_set(etcd: Etcd) -> None:
    hand, operator = [], []
    for round_ in range(ROUNDS):
        hand.append(_seconds(etcd.cluster, etcd.namespace, unmanaged_manifests(f"hand{round_}", NEW, STORAGE["size"])))
        manifest = {
            "apiVersion": etcd.api_version, "kind": etcd.kind, "metadata": {"name": f"by{round_}"},
            "spec": {"size": 3, "version": NEW, "storage": STORAGE, "tls": {"mode": "Off"}},  # as in the baseline
        }  # fmt: skip
        operator.append(_seconds(etcd.cluster, etcd.namespace, [manifest]))
    figures: dict[str, Any] = {
        "by_hand_s": round(statistics.median(hand), 1),
        "by_operator_s": round(statistics.median(operator), 1),
        "times": round(statistics.median(operator) / statistics.median(hand), 2),
        "all_by_hand_s": [round(s, 1) for s in hand],
        "all_by_operator_s": [round(s, 1) for s in operator],
    }
    table.keep("etcd-ready", figures)


def _seconds(cluster: Cluster, namespace: str, manifests: list[dict[str, Any]]) -> float:
    """Return the seconds from the first apply until three pods are ready, then delete everything."""
    name = manifests[-1]["metadata"]["name"]
    began = time.monotonic()
    for manifest in manifests:
        cluster.apply(manifest, namespace)
    eventually(_ready(cluster, namespace, name), READY_WITHIN, f"3 pods of {name}")
    took = time.monotonic() - began
    for manifest in reversed(manifests):
        cluster.delete_manifest(manifest, namespace)
    eventually(lambda: State(not cluster.pods(namespace, f"etcd_cluster={name}"), "pods still exist"), READY_WITHIN)
    return took


def _ready(cluster: Cluster, namespace: str, name: str) -> Callable[[], State]:
    def question() -> State:
        found = cluster.get("apps/v1", "StatefulSet", namespace, name)
        ready = (found or {}).get("status", {}).get("readyReplicas", 0)
        return State(ready == 3, f"{ready} ready")

    return question
