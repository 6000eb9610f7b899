"""The fake kubelet's container processes. Their mount namespaces need root."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from tests.support.kube.api_server import until
from tests.support.kubelet import container as module
from tests.support.kubelet.container import Command, Container, never, on_failure


def command(folder: Path, script: str, environment: Mapping[str, str]) -> Command:
    hosts = folder / "hosts"
    hosts.write_text("127.9.9.9 x-0.x.n.svc\n")
    return Command(["sh", "-c", script], environment, hosts, folder / "log", folder / "message", log_on_error=True)


@asynccontextmanager
async def running(tmp_path: Path, script: str, **environment: str) -> AsyncIterator[Container]:
    container = Container("c", "image", lambda: None)
    task = asyncio.create_task(container.run(command(tmp_path, script, environment)))
    try:
        yield container
    finally:
        await container.end(1.0)
        await task


def log_of(folder: Path) -> str:
    return (folder / "log").read_text() if (folder / "log").exists() else ""


def ours() -> str:
    return Path("/etc/hosts").read_text()


async def test_container_has_its_own_hosts_file_and_environment(tmp_path: Path) -> None:
    async with running(tmp_path, 'cat /etc/hosts; echo "$A $HOME"; exec sleep 60', A="b") as container:
        await until(lambda: log_of(tmp_path).endswith("b \n"))
        assert log_of(tmp_path) == "127.9.9.9 x-0.x.n.svc\nb \n"
        assert container.running
        assert container.status()["state"] == {"running": {}}
    assert "127.9.9.9" not in ours()
    assert container.status()["state"]["terminated"]["exitCode"] != 0


async def test_container_restarts_and_reports_its_log_tail(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "INITIAL_BACKOFF_SECONDS", 0.01)
    async with running(tmp_path, "echo failed; exit 3") as container:
        await until(lambda: container.status()["restartCount"] >= 2)
        status = container.status()
        assert status["lastState"]["terminated"]["exitCode"] == 3
        assert status["lastState"]["terminated"]["message"].startswith("failed")


async def test_process_that_ignores_sigterm_is_killed(tmp_path: Path) -> None:
    async with running(tmp_path, "trap '' TERM; echo up; while :; do sleep 0.05; done") as container:
        await until(lambda: "up" in log_of(tmp_path))
        await container.end(0.2)
        assert not container.running


async def test_on_failure_restarts_until_success(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "INITIAL_BACKOFF_SECONDS", 0.01)
    container = Container("c", "image", lambda: None)
    script = f"mkdir {tmp_path}/tried || exit 0; exit 1"
    assert await container.run(command(tmp_path, script, {}), on_failure) == 0
    assert container.status()["restartCount"] == 1


async def test_termination_message_is_reported_with_the_exit_code(tmp_path: Path) -> None:
    container = Container("c", "image", lambda: None)
    script = f"echo log; echo message > {tmp_path}/message; kill -9 $$"
    assert await container.run(command(tmp_path, script, {}), never) == 137
    ended = container.status()["state"]["terminated"]
    assert (container.code, ended["exitCode"], ended["message"]) == (137, 137, "message\n")
