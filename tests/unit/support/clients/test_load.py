"""The clients against a correct, an unavailable and an inconsistent store. Only inconsistency is a violation."""

from __future__ import annotations

import time

import pytest

from tests.support.clients.connection import Dial
from tests.support.clients.fake_store import FAULT_COUNT, Store
from tests.support.clients.load import ConsistencyViolation, Load, Mix

REVISIONS = 250  # enough for the clients to detect a fault
TIMEOUT_SECONDS = 120.0
MIX = Mix(writes_per_second=120, others_per_second=40, counters=3)


def run(fault: str) -> Load:
    with Store(fault) as store:
        with Load(Dial((f"127.0.0.1:{store.port}",)), MIX) as load:
            end = time.monotonic() + TIMEOUT_SECONDS
            while (store.revision < REVISIONS or store.injected < FAULT_COUNT * bool(fault)) and time.monotonic() < end:
                time.sleep(0.05)
        return load


def test_correct_store_passes_and_metrics_are_reported() -> None:
    load = run("")
    summary = load.metrics.summary()
    assert summary["acknowledged_writes"] > 50
    assert (summary["retried"], summary["failed_after_retry"]) == (0, 0)
    assert 0 < summary["p50_ms"] <= summary["p99_ms"]
    assert 0 < summary["longest_gap_s"] < TIMEOUT_SECONDS
    assert any(o.kind == "read" and o.number > 0 for o in load.history.operations)
    assert all(stream.events for stream in load.history.streams.values())


@pytest.mark.parametrize("trouble", ["refuses", "drops proposals", "answers too late"])
def test_failed_requests_are_retried_once_and_counted(trouble: str) -> None:
    load = run(trouble)
    assert load.metrics.summary()["retried"] > 0
    assert len(load.metrics.failures) == 1


def test_broken_watches_resume_without_a_gap() -> None:
    load = run("breaks watches")
    assert sum(stream.connections for stream in load.history.streams.values()) > 2


def test_compacted_history_is_not_a_gap() -> None:
    load = run("compacts")
    assert any(stream.compacted for stream in load.history.streams.values())


@pytest.mark.parametrize(
    ("lie", "said"),
    [
        ("forgets", "is gone"),
        ("reads old values", "shows an older state"),
        ("answers from a fork", "was answered from revision"),
        ("compares with nothing", "both took effect"),
        ("swallows events", "never received"),
        ("repeats events", "received revision"),
    ],
)
def test_inconsistency_is_detected(lie: str, said: str) -> None:
    with pytest.raises(ConsistencyViolation) as broken:
        run(lie)
    assert any(said in sentence for sentence in broken.value.found)


def test_unresponsive_cluster_fails() -> None:
    load = Load(Dial(("127.0.0.1:1",)), Mix(), run="none")
    load.timeout_seconds = 0.5
    with pytest.raises(ConsistencyViolation, match="not every client was answered"), load:
        pass
