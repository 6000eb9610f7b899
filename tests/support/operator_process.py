"""An operator from the working tree, as a process beside the cluster, that serves one namespace alone.

For a cluster that others use too, where nothing may be installed for everybody: `OPERATORS=outside`.
"""

from __future__ import annotations

import os
import subprocess
import sys
import urllib.request
from urllib.error import URLError

from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from tests.support.ports import free_port

READY_WITHIN = 60  # seconds
ENDED_WITHIN = 20  # seconds


def asked_for() -> bool:
    """Whether the operators are to run beside the cluster."""
    return os.environ.get("OPERATORS") == "outside"


class OutsideOperator:
    """`python -m <module> run --namespace <namespace>`, started and ended as often as a test likes."""

    def __init__(self, module: str, kubeconfig: str, namespace: str) -> None:
        self.module = module
        self.log = ROOT / ".out" / "outside" / f"{namespace}.{module}.log"
        self._address = f"127.0.0.1:{free_port()}"
        self._command = [
            sys.executable, "-m", module, "run", "--kubeconfig", kubeconfig, "--namespace", namespace,
            "--metrics-bind-address", self._address,
        ]  # fmt: skip
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def pid(self) -> int | None:
        """Of the process, while it runs."""
        return self._process.pid if self._process is not None and self._process.poll() is None else None

    def start(self) -> None:
        """Start it, if it does not run."""
        if self.pid is None:
            self.log.parent.mkdir(parents=True, exist_ok=True)
            with self.log.open("ab") as log:
                self._process = subprocess.Popen(
                    self._command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=log, stderr=log
                )

    def state(self) -> State:
        """Whether it says that it is ready."""
        if self.pid is None:
            return State(False, f"{self.module} does not run; see {self.log}")
        try:
            with urllib.request.urlopen(f"http://{self._address}/readyz", timeout=2) as answer:
                return State(answer.status == 200, f"ready: {answer.status}")
        except (URLError, OSError) as error:
            return State(False, str(error))

    def wait(self) -> None:
        """Until it is ready. Raises NotInTime."""
        eventually(self.state, READY_WITHIN, f"{self.module} being ready (see {self.log})")

    def stop(self, *, abruptly: bool = False) -> None:
        """End it, and wait until it has ended."""
        if self._process is None:
            return
        if abruptly:
            self._process.kill()
        else:
            self._process.terminate()
        try:
            self._process.wait(ENDED_WITHIN)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
