"""One container: a process with a restart policy and a container status."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from msgspec import Struct

INITIAL_BACKOFF_SECONDS = 0.3  # a real kubelet starts at 10 s, which would only slow the tests down
MAX_BACKOFF_SECONDS = 5.0
LOG_TAIL_BYTES = 2000  # the part of the log that FallbackToLogsOnError reports
MAX_MESSAGE_BYTES = 4096
_WITH_HOSTS = 'mount --bind "$0" /etc/hosts && exec "$@"'


RestartPolicy = Callable[[int], bool]
"""Returns whether a container that exited with this code is restarted."""


def always(code: int) -> bool:
    """Always restart, as for members and sidecars."""
    return True


def on_failure(code: int) -> bool:
    """Restart until the container succeeds."""
    return code != 0


def never(code: int) -> bool:
    """Never restart. The Job controller retries with a new pod."""
    return False


class Command(Struct, frozen=True):
    """What a container runs."""

    arguments: Sequence[str]
    environment: Mapping[str, str]
    hosts: Path
    log: Path
    message: Path
    """The path of the termination message."""
    log_on_error: bool = False
    """Whether the end of the log replaces a missing termination message after a failure."""


class Container:
    """Runs a process until it is stopped, and calls `on_change` whenever `status` changes."""

    def __init__(self, name: str, image: str, on_change: Callable[[], None]) -> None:
        self.name = name
        self.ready = False
        self._image = image
        self._on_change = on_change
        self._state: dict[str, Any] = {"waiting": {"reason": "ContainerCreating"}}
        self._last: dict[str, Any] = {}
        self._code: int | None = None
        self._restarts = 0
        self._process: asyncio.subprocess.Process | None = None
        self._ending = False

    @property
    def running(self) -> bool:
        """Whether the process is running."""
        return self._process is not None and self._process.returncode is None

    @property
    def code(self) -> int | None:
        """The exit code, once the container has terminated and will not restart."""
        return self._code

    def status(self) -> dict[str, Any]:
        """The entry for the pod's container statuses."""
        return {
            "name": self.name, "image": self._image, "imageID": self._image, "ready": self.ready,
            "restartCount": self._restarts, "state": self._state, "lastState": self._last, "started": self.running,
        }  # fmt: skip

    def wait_for(self, reason: str, message: str) -> None:
        """Set the waiting state."""
        self._becomes({"waiting": {"reason": reason, "message": message}})

    async def run(self, command: Command, restart_policy: RestartPolicy = always) -> int:
        """Run the command under the restart policy, and return the last exit code."""
        backoff = INITIAL_BACKOFF_SECONDS
        while True:
            started = _now()
            code = await self._run(command)
            ended = {
                "exitCode": code, "reason": "Completed" if code == 0 else "Error",
                "message": _message(command, code), "startedAt": started, "finishedAt": _now(),
            }  # fmt: skip
            if self._ending or not restart_policy(code):
                self._code = code
                self._becomes({"terminated": ended})
                return code
            self._last = {"terminated": ended}
            self._restarts += 1
            self._becomes({"waiting": {"reason": "CrashLoopBackOff", "message": f"back-off {backoff:.1f} s"}})
            await asyncio.sleep(backoff)
            backoff = min(backoff * 2, MAX_BACKOFF_SECONDS)

    async def end(self, grace_seconds: float) -> None:
        """Send SIGTERM, then SIGKILL after the grace period."""
        self._ending = True
        process = self._process
        if process is None or process.returncode is not None:
            return
        process.terminate()
        try:
            async with asyncio.timeout(grace_seconds):
                await process.wait()
        except TimeoutError:
            self.kill()
            await process.wait()

    def kill(self) -> None:
        """Send SIGKILL, as the OOM killer does. The container restarts unless it is being stopped."""
        if self._process is not None and self._process.returncode is None:
            self._process.send_signal(signal.SIGKILL)

    async def _run(self, command: Command) -> int:
        command.message.unlink(missing_ok=True)
        with command.log.open("ab") as log:
            # The container must not outlive the test process.
            self._process = await asyncio.create_subprocess_exec(
                "setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "sh", "-c", _WITH_HOSTS, str(command.hosts),
                *command.arguments,
                env={"PATH": os.environ["PATH"], **command.environment},
                stdin=asyncio.subprocess.DEVNULL, stdout=log, stderr=log,
            )  # fmt: skip
        self._becomes({"running": {}})
        if self._ending:
            self.kill()
        try:
            code = await self._process.wait()
            return code if code >= 0 else 128 - code
        finally:
            self.ready = False
            self.kill()
            await self._process.wait()

    def _becomes(self, state: dict[str, Any]) -> None:
        self._state = state
        self._on_change()


def _message(command: Command, code: int) -> str:
    left = command.message.read_bytes()[:MAX_MESSAGE_BYTES] if command.message.exists() else b""
    if not left and code and command.log_on_error:
        left = command.log.read_bytes()[-LOG_TAIL_BYTES:]
    return left.decode(errors="replace")


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
