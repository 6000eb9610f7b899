"""Runs an operator from the working tree as a local process that watches one namespace.

Use `OPERATORS=outside` on a shared cluster, where nothing may be installed cluster-wide.
"""

from __future__ import annotations

import os
import subprocess
import sys
import urllib.request
from pathlib import Path
from urllib.error import URLError

from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from tests.support.ports import free_port

READY_TIMEOUT_SECONDS = 60
STOP_TIMEOUT_SECONDS = 20


def outside_requested() -> bool:
    """Return whether the operators should run outside the cluster."""
    return os.environ.get("OPERATORS") == "outside"


class OutsideOperator:
    """Runs `python -m <module> run --namespace <namespace>`. A test can start and stop it repeatedly."""

    def __init__(
        self, module: str, kubeconfig: str, namespace: str, python: Path | str = sys.executable, folder: Path = ROOT
    ) -> None:
        self.module = module
        self._folder = folder
        self.log = ROOT / ".out" / "outside" / f"{namespace}.{module}.log"
        self._address = f"127.0.0.1:{free_port()}"
        self._command = [
            python, "-m", module, "run", "--kubeconfig", kubeconfig, "--namespace", namespace,
            "--metrics-bind-address", self._address,
        ]  # fmt: skip
        self.environment: dict[str, str] = {}
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def pid(self) -> int | None:
        """The PID, while the process is running."""
        return self._process.pid if self._process is not None and self._process.poll() is None else None

    def start(self) -> None:
        """Start the operator unless it is running."""
        if self.pid is None:
            self.log.parent.mkdir(parents=True, exist_ok=True)
            with self.log.open("ab") as log:
                self._process = subprocess.Popen(
                    self._command,
                    cwd=self._folder,
                    env=os.environ | self.environment,
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                )

    def state(self) -> State:
        """Return the result of the readiness endpoint."""
        if self.pid is None:
            return State(False, f"{self.module} is not running; see {self.log}")
        try:
            with urllib.request.urlopen(f"http://{self._address}/readyz", timeout=2) as answer:
                return State(answer.status == 200, f"ready: {answer.status}")
        except (URLError, OSError) as error:
            return State(False, str(error))

    def wait(self) -> None:
        """Wait until the operator is ready. Raises WaitTimeout."""
        eventually(self.state, READY_TIMEOUT_SECONDS, f"{self.module} being ready (see {self.log})")

    def stop(self, *, abruptly: bool = False) -> None:
        """Stop the operator and wait until it has exited."""
        if self._process is None:
            return
        if abruptly:
            self._process.kill()
        else:
            self._process.terminate()
        try:
            self._process.wait(STOP_TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
