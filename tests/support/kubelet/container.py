"""One container: a process that may be started again when it ends, and what is said of it."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from msgspec import Struct

FIRST_BACKOFF = 0.3  # seconds; the real kubelet's is ten, which only makes tests wait
LONGEST_BACKOFF = 5.0
LAST_WORDS = 2000  # bytes of the log that show in the status, as with FallbackToLogsOnError
LONGEST_MESSAGE = 4096  # bytes
_WITH_HOSTS = 'mount --bind "$0" /etc/hosts && exec "$@"'


Again = Callable[[int], bool]
"""Whether a container that ended with this exit code is started again."""


def always(code: int) -> bool:
    """A member, and what runs beside it."""
    return True


def on_failure(code: int) -> bool:
    """What has to be done once."""
    return code != 0


def never(code: int) -> bool:
    """A Job's: it decides itself about another try, with another pod."""
    return False


class Command(Struct, frozen=True):
    """What a container runs."""

    arguments: Sequence[str]
    environment: Mapping[str, str]
    hosts: Path
    log: Path
    message: Path
    """Where it may leave its termination message."""
    log_on_error: bool = False
    """The end of its log stands for a message that it failed to leave."""


class Container:
    """Runs until told to end. `on_change` is called whenever `status` says something new."""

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
        """The process runs."""
        return self._process is not None and self._process.returncode is None

    @property
    def code(self) -> int | None:
        """Exit code of one that has ended for good."""
        return self._code

    def status(self) -> dict[str, Any]:
        """As it stands in the pod's status."""
        return {
            "name": self.name, "image": self._image, "imageID": self._image, "ready": self.ready,
            "restartCount": self._restarts, "state": self._state, "lastState": self._last, "started": self.running,
        }  # fmt: skip

    def wait_for(self, reason: str, message: str) -> None:
        """Say why it does not run."""
        self._becomes({"waiting": {"reason": reason, "message": message}})

    async def run(self, command: Command, again: Again = always) -> int:
        """Run it as often as is said. Returns the last exit code."""
        backoff = FIRST_BACKOFF
        while True:
            started = _now()
            code = await self._run(command)
            ended = {
                "exitCode": code, "reason": "Completed" if code == 0 else "Error",
                "message": _message(command, code), "startedAt": started, "finishedAt": _now(),
            }  # fmt: skip
            if self._ending or not again(code):
                self._code = code
                self._becomes({"terminated": ended})
                return code
            self._last = {"terminated": ended}
            self._restarts += 1
            self._becomes({"waiting": {"reason": "CrashLoopBackOff", "message": f"back-off {backoff:.1f} s"}})
            await asyncio.sleep(backoff)
            backoff = min(backoff * 2, LONGEST_BACKOFF)

    async def end(self, grace_seconds: float) -> None:
        """SIGTERM, and SIGKILL after the time that it was given."""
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
        """SIGKILL, as when memory runs out; it is started again unless it was told to end."""
        if self._process is not None and self._process.returncode is None:
            self._process.send_signal(signal.SIGKILL)

    async def _run(self, command: Command) -> int:
        command.message.unlink(missing_ok=True)
        with command.log.open("ab") as log:
            # Whatever becomes of this process, the container ends with it.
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
    left = command.message.read_bytes()[:LONGEST_MESSAGE] if command.message.exists() else b""
    if not left and code and command.log_on_error:
        left = command.log.read_bytes()[-LAST_WORDS:]
    return left.decode(errors="replace")


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
