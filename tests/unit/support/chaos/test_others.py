"""What is said of Elasticsearch after a storm rests on documents that were written, or the run fails."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest
from elastic_transport import ConnectionTimeout

from tests.chaos import others as module
from tests.chaos.others import Others


class Writer:
    """Whose index cannot be made at first."""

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


def others(writer: Writer, monkeypatch: pytest.MonkeyPatch) -> Others:
    monkeypatch.setattr(module, "PAUSE", 0.001)
    made: Any = Others(SimpleNamespace(elasticsearch=None, prometheus=None), 1, 0, print)
    made._writer, made._monkey = writer, SimpleNamespace(kills={}, run=lambda seconds: None)
    found: Others = made
    return found


def test_an_index_that_could_not_be_made_at_once_is_made_later(monkeypatch: pytest.MonkeyPatch) -> None:
    writer = Writer(failures=3)
    storm = others(writer, monkeypatch)
    storm.start()
    while not writer.began:
        pass
    storm.stop()
    assert storm.result["elasticsearch"] == {"missing": 0}


def test_a_run_that_wrote_nothing_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    storm = others(Writer(failures=10**9), monkeypatch)
    storm.start()
    with pytest.raises(ConnectionTimeout):
        storm.stop()
