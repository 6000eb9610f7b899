"""A real etcd cluster of loopback processes, each with its own address and the same client port, like pods."""

from __future__ import annotations

import signal
import subprocess
from pathlib import Path

from deploy.install.waiting import State, eventually
from tests.support.ports import free_port
from tests.support.servers import READY_TIMEOUT_SECONDS, Process, program


class Ensemble:
    """Starts with one member. `password` is what `ctl` logs in with."""

    def __init__(self, folder: Path, module: str) -> None:
        self.port = free_port()
        self.peer_port = free_port()
        self.metrics_port = free_port()
        self.members: dict[str, Process] = {}
        self.password = ""
        self.folder = folder
        self._module = module

    def url(self, address: str) -> str:
        """Return a member's client URL."""
        return f"http://{address}:{self.port}"

    def peer_url(self, address: str) -> str:
        """Return the URL at which the others reach a member."""
        return f"http://{address}:{self.peer_port}"

    def member_id(self, address: str) -> str:
        """Return a member's ID in hexadecimal."""
        listed = self.ctl("member", "list").splitlines()
        return next(line for line in listed if f"{self.peer_url(address)}," in line).partition(",")[0]

    def start(self, module: str = "") -> str:
        """Start the first member, or add and start a learner, by default of the same release. Return its address."""
        address = f"127.0.0.{len(self.members) + 1}"
        state = "existing" if self.members else "new"
        peers = {a: self.peer_url(a) for a in (*self.members, address)}
        if self.members:
            self.ctl("member", "add", address, "--learner", f"--peer-urls={peers[address]}")
        flags = {
            "name": address,
            "data-dir": self.folder / address,
            "listen-client-urls": self.url(address),
            "advertise-client-urls": self.url(address),
            "listen-peer-urls": f"http://{address}:{self.peer_port}",
            "initial-advertise-peer-urls": peers[address],
            "listen-metrics-urls": f"http://{address}:{self.metrics_port}",
            "initial-cluster": ",".join(f"{name}={url}" for name, url in peers.items()),
            "initial-cluster-state": state,
            "election-timeout": 500,
            "bcrypt-cost": 4,
        }
        words = [
            str(program(module or self._module, "server")),
            *(f"--{name}={value}" for name, value in flags.items()),
        ]
        self.members[address] = Process(words, self.port, self.folder / f"{address}.log", address=address)
        self.members[address].start()
        return address

    def start_voter(self, module: str = "") -> str:
        """Add, start and promote a member. Return its address."""
        address = self.start(module)
        self.ctl("member", "promote", self.member_id(address))
        return address

    def upgrade(self, address: str, module: str) -> None:
        """Restart a member with another release."""
        member = self.members[address]
        member.stop(signal.SIGTERM)
        member._words[0] = str(program(module, "server"))
        member.start()

    def stop(self) -> None:
        """Kill all members."""
        for member in self.members.values():
            member.stop()

    def enable_auth(self, password: str) -> None:
        """Create root and enable authentication."""
        self.ctl("user", "add", "root", f"--new-user-password={password}")
        self.ctl("user", "grant-role", "root", "root")
        self.ctl("auth", "enable")
        self.password = password

    def ctl(self, *words: str) -> str:
        """Run etcdctl against the first member until it succeeds, and return its output."""
        login = ["--user=root", f"--password={self.password}"] if self.password else []
        command = [str(program(self._module, "etcdctl")), f"--endpoints={self.url('127.0.0.1')}", *login, *words]
        output: list[str] = []

        def run() -> State:
            done = subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
            output.append(done.stdout)
            return State(done.returncode == 0, done.stderr)

        eventually(run, READY_TIMEOUT_SECONDS, f"etcdctl {words[0]}")
        return output[-1]
