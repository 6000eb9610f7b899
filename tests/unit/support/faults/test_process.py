"""Killing and restarting an operator process."""

from __future__ import annotations

import asyncio
from pathlib import Path

from tests.support.faults.process import OperatorProcess


async def test_exit_is_detected_and_process_can_restart(tmp_path: Path) -> None:
    """Without an API server, the operator logs an error and exits."""
    kubeconfig = tmp_path / "kubeconfig"
    log = tmp_path / "log"
    kubeconfig.write_text("{}")
    for _ in range(3):
        process = OperatorProcess("tests.toy.operator", kubeconfig, "a", log, "http://127.0.0.1:9")
        async with asyncio.timeout(60):
            await process.ended()
        assert not process.alive
        assert not process.ready
    assert log.read_text().count("Cannot start") == 3


async def test_killed_process_exits(tmp_path: Path) -> None:
    process = OperatorProcess("tests.toy.operator", tmp_path / "none", "a", tmp_path / "log", "http://127.0.0.1:9")
    process.kill()
    async with asyncio.timeout(60):
        await process.ended()
    process.close()
    assert not process.alive
