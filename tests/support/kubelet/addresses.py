"""Addresses of pods on the loopback network, and a hosts file with their names."""

from __future__ import annotations

import itertools
import os
import socket
from pathlib import Path

SIBLINGS = 16
"""Addresses set aside for one StatefulSet. All of its names are known from the beginning: Go keeps a hosts file in
memory for five seconds, and a name that is missing for as long is a fault that nobody asked for."""
CLAIM_PORT = 9
NETWORKS = 64 * 250
_networks = itertools.count(os.getpid())
_claimed: list[socket.socket] = []


def _network(number: int) -> str:
    return f"127.{64 + number // 250 % 64}.{1 + number % 250}"


def _claim(network: str) -> bool:
    """Whether it is this process's from here on: its first address is held as long as the process runs."""
    claim = socket.socket()
    try:
        claim.bind((f"{network}.1", CLAIM_PORT))
    except OSError:
        claim.close()
        return False
    _claimed.append(claim)
    return True


class Addresses:
    """One namespace's. A pod keeps its address for as long as its name is used."""

    def __init__(self, namespace: str, hosts: Path) -> None:
        self._network = next(filter(_claim, map(_network, itertools.islice(_networks, NETWORKS))))
        self._namespace = namespace
        self._sets: dict[str, int] = {}
        self.hosts = hosts
        self._write()

    def of(self, pod: str, subdomain: str) -> str:
        """The address of a pod."""
        owner, _, ordinal = pod.rpartition("-")
        alone = not (subdomain and ordinal.isdecimal() and int(ordinal) < SIBLINGS)
        name = pod if alone else owner
        if name not in self._sets:
            self._sets[name] = len(self._sets)
            self._write()
        return self._address(name, 0 if alone else int(ordinal))

    def _address(self, name: str, ordinal: int) -> str:
        return f"{self._network}.{10 + self._sets[name] * SIBLINGS + ordinal}"

    def _write(self) -> None:
        lines = ["127.0.0.1 localhost"]
        for name in self._sets:
            for ordinal in range(SIBLINGS):
                short = f"{name}-{ordinal}.{name}"
                names = (short, f"{short}.{self._namespace}.svc", f"{short}.{self._namespace}.svc.cluster.local")
                lines.append(f"{self._address(name, ordinal)} {' '.join(names)}")
        # In place: it is mounted into the processes that run.
        self.hosts.write_text("\n".join(lines) + "\n")
