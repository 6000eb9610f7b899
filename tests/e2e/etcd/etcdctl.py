"""The real etcdctl, run from the test's host against a Service."""

from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass

from deploy.install.waiting import State, eventually
from tests.support.servers import program

SUCCEEDS_WITHIN = 90  # seconds
_TIMEOUTS = ("--dial-timeout=15s", "--command-timeout=30s")
"""Long, because a command that timed out may have taken effect, and then fails when it is repeated."""


@dataclass(frozen=True)
class Etcdctl:
    """`user` is `name:password`, and `flags` are passed with every command."""

    url: str
    user: str = ""
    flags: tuple[str, ...] = ()

    def attempt(self, *words: str, stdin: str = "") -> State:
        """Run a command once. The state describes its output, or its error."""
        login = [f"--user={self.user}"] if self.user else []
        command = [str(program("etcd-3.6.16", "etcdctl")), f"--endpoints={self.url}", *_TIMEOUTS, *login]
        done = subprocess.run(
            [*command, *self.flags, *words],
            input=stdin,
            capture_output=True,
            text=True,
            timeout=180,
            check=False,
            env={},
        )
        return State(done.returncode == 0, done.stderr if done.returncode else done.stdout)

    def __call__(self, *words: str, stdin: str = "") -> str:
        """Run a command until it succeeds, and return its output."""
        attempts: list[State] = []

        def succeeded() -> State:
            attempts.append(self.attempt(*words, stdin=stdin))
            return attempts[-1]

        eventually(succeeded, SUCCEEDS_WITHIN, f"etcdctl {words[0]}")
        return attempts[-1].text.strip()

    def members(self) -> dict[str, int]:
        """Return the member IDs by peer URL."""
        return {m["peerURLs"][0]: m["ID"] for m in json.loads(self("member", "list", "-w", "json"))["members"]}
