"""The sample check detects lost samples and gaps in scraping."""

from __future__ import annotations

import threading
from typing import Any, cast

import pytest

from deploy.demo.applications import Prometheus
from tests.chaos import samples as module
from tests.chaos.samples import Samples

TARGET = {"job": "itself"}


class Replicas:
    """Two replicas that scrape in turn. The second is killed after its first sample and loses it."""

    name = "p"

    def __init__(self, *, forgetful: bool) -> None:
        self.forgetful = forgetful
        self.stop = threading.Event()
        self.polls = 0

    def query(self, expression: str, pod: str) -> list[dict[str, Any]]:
        second = pod.endswith("-1")
        if expression != "timestamp(up)":
            assert int(expression.removeprefix("up[").removesuffix("s]")) >= 300, (
                "the first poll also returns older samples"
            )
            values = [[20.5, "1"]] if second else [[10.001, "1"], [11.001, "1"]]
            kept = [] if second and self.forgetful else [[12.0, "1"]] if second else []
            return [{"metric": {"__name__": "up", **TARGET}, "values": [*kept, *values]}]
        self.polls += 1
        if self.polls > 2:
            self.stop.set()
            raise ConnectionError("killed")
        return [{"metric": TARGET, "value": [99, "12" if second else "10.001"]}]


def result_of(replicas: Replicas, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    monkeypatch.setattr(module, "POLL_SECONDS", 0.0)
    samples = Samples(cast(Prometheus, replicas))
    samples.watch(replicas.stop)
    return samples.result()


def test_retained_samples_are_not_missing(monkeypatch: pytest.MonkeyPatch) -> None:
    found = result_of(Replicas(forgetful=False), monkeypatch)
    assert found == {"seen": 2, "unanswered": 2, "missing": 0, "longest_gap_s": 8.5}


def test_lost_sample_is_missing(monkeypatch: pytest.MonkeyPatch) -> None:
    found = result_of(Replicas(forgetful=True), monkeypatch)
    assert (found["missing"], found["longest_gap_s"]) == (1, 9.5)
