"""Runs an operator that is killed after each write, which shows whether every step is safe to interrupt."""

from __future__ import annotations

import dataclasses
import hashlib
import os
import pkgutil
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from common.control.commands import cli
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Call
from common.kube.client import Client
from common.kube.resource import CRD, EVENT, LEASE, Resource
from common.kube.transport import Transport
from common.replicated.application import ReplicatedApplication
from common.replicated.operator import build_operator


@contextmanager
def killed_after_each_write(
    target: str, kubeconfig: str, namespace: str, log: Path
) -> Iterator[Callable[[], list[str]]]:
    """Run an operator for one namespace, and SIGKILL and restart it after each write and each call.

    `target` names an Operator or a ReplicatedApplication, as `module:attribute`. The result returns the steps so far.
    Status, events and repeats of an earlier step do not count. Raises RuntimeError if the operator exits by itself.
    """
    stop = threading.Event()
    failures = list[int]()
    with TemporaryDirectory() as directory, log.open("ab") as output:
        journal = Path(directory, "journal")
        journal.touch()
        command = [sys.executable, "-m", __name__, target, str(journal), "run", f"--kubeconfig={kubeconfig}"]
        command += [f"--namespace={namespace}", "--metrics-bind-address=127.0.0.1:0", "--log-format=text"]

        def supervise() -> None:
            while not stop.is_set() and not failures:
                environment = {**os.environ, "POD_NAMESPACE": namespace}
                with subprocess.Popen(command, stdout=output, stderr=output, env=environment) as process:  # noqa: S603
                    while process.poll() is None and not stop.wait(0.05):
                        pass
                    process.kill()
                if process.returncode != -signal.SIGKILL:
                    failures.append(process.returncode)

        def steps() -> list[str]:
            if failures:
                raise RuntimeError(f"The operator exited with {failures[0]}; see {log}")
            return [line.partition(" ")[2] for line in journal.read_text().splitlines()]

        thread = threading.Thread(target=supervise)
        thread.start()
        try:
            yield steps
        finally:
            stop.set()
            thread.join()
        steps()


def _run(target: str, journal: Path, arguments: list[str]) -> int:
    found = pkgutil.resolve_name(target)
    operator: Operator = build_operator(found) if isinstance(found, ReplicatedApplication) else found
    lines = journal.read_text().splitlines()
    send = Transport.request
    writes = {line.partition(" ")[0] for line in lines}
    # A call counts again once something was written since. Checks that precede a write are repeated on every start.
    since_write = max((number for number, line in enumerate(lines) if not line.startswith("call ")), default=0)

    def crash(line: str) -> None:
        with journal.open("a") as file:
            file.write(f"{line}\n")
        os.kill(os.getpid(), signal.SIGKILL)

    async def request(
        self: Transport,
        method: str,
        resource: Resource,
        namespace: str | None,
        name: str | None = None,
        subresource: str | None = None,
        **options: Any,
    ) -> bytes:
        response = await send(self, method, resource, namespace, name, subresource, **options)
        routine = resource in (LEASE, EVENT, CRD) or subresource == "status" or "dryRun" in (options.get("query") or ())
        step = f"{method} {resource.kind} {name or ''}".strip()
        digest = hashlib.sha256(f"{step} {options.get('body')}".encode()).hexdigest()
        if method != "GET" and not routine and digest not in writes:
            crash(f"{digest} {step}")
        return response

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        await operator.act(call, key, world, client)
        if (line := f"call {call.printed_name}") not in lines[since_write:]:
            crash(line)

    Transport.request = request  # type: ignore[method-assign]
    return cli.main(dataclasses.replace(operator, act=act), arguments)


if __name__ == "__main__":
    sys.exit(_run(sys.argv[1], Path(sys.argv[2]), sys.argv[3:]))
