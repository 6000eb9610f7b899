"""An operator that is killed and started again."""

from __future__ import annotations

import asyncio
from pathlib import Path

from tests.support.faults.process import OperatorProcess


async def test_its_end_is_noticed_and_it_can_be_started_again(tmp_path: Path) -> None:
    """There is no API server: it says so and ends."""
    kubeconfig, log = tmp_path / "kubeconfig", tmp_path / "log"
    kubeconfig.write_text("{}")
    for _ in range(3):
        process = OperatorProcess("tests.toy.operator", kubeconfig, "a", log, "http://127.0.0.1:9")
        async with asyncio.timeout(60):
            await process.ended()
        assert not process.alive
        assert not process.ready
    assert log.read_text().count("Cannot start") == 3


async def test_a_killed_one_is_gone(tmp_path: Path) -> None:
    process = OperatorProcess("tests.toy.operator", tmp_path / "none", "a", tmp_path / "log", "http://127.0.0.1:9")
    process.kill()
    async with asyncio.timeout(60):
        await process.ended()
    process.close()
    assert not process.alive
