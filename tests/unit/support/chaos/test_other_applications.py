"""A chaos run fails unless it wrote documents to Elasticsearch."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from elastic_transport import ConnectionTimeout

from tests.chaos import other_applications as module
from tests.chaos.other_applications import OtherApplications


class Writer:
    """A writer whose first attempts to create the index fail."""

    def __init__(self, failures: int) -> None:
        self.failures = failures
        self.began = False

    async def open(self) -> None:
        self.failures -= 1
        if self.failures >= 0:
            raise ConnectionTimeout("the storm came first")
        self.began = True

    async def run(self, stop: asyncio.Event) -> None:
        await stop.wait()

    async def result(self) -> dict[str, Any]:
        return {"missing": 0}

    async def close(self) -> None:
        pass


def others(writer: Writer, monkeypatch: pytest.MonkeyPatch) -> OtherApplications:
    monkeypatch.setattr(module, "RETRY_SECONDS", 0.001)
    made: Any = OtherApplications(SimpleNamespace(elasticsearch=None, prometheus=None), 1, 0, print)
    made._writer = writer
    made._monkey = SimpleNamespace(kills={}, run=lambda seconds: None)
    found: OtherApplications = made
    return found


def test_index_creation_is_retried(monkeypatch: pytest.MonkeyPatch) -> None:
    writer = Writer(failures=3)
    storm = others(writer, monkeypatch)
    storm.start()
    while not writer.began:
        pass
    storm.stop()
    assert storm.result["elasticsearch"] == {"missing": 0}


def test_run_without_writes_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    storm = others(Writer(failures=10**9), monkeypatch)
    storm.start()
    with pytest.raises(ConnectionTimeout):
        storm.stop()
