"""Addresses of pods on the loopback network, and a hosts file with their names."""

from __future__ import annotations

import itertools
import os
import socket
from pathlib import Path

SIBLINGS = 16
"""The number of addresses reserved per StatefulSet. All names are published up front, because Go caches the hosts file
for five seconds and a missing name would be an unintended fault.
"""
CLAIM_PORT = 29517  # unprivileged, and below the ephemeral ports
NETWORKS = 64 * 250
_networks = itertools.count(os.getpid())
_claimed: list[socket.socket] = []


def _network(number: int) -> str:
    return f"127.{64 + number // 250 % 64}.{1 + number % 250}"


def _claim(network: str) -> bool:
    """Try to reserve a network by holding a port on its first address for the lifetime of this process."""
    claim = socket.socket()
    try:
        claim.bind((f"{network}.1", CLAIM_PORT))
    except OSError:
        claim.close()
        return False
    _claimed.append(claim)
    return True


class Addresses:
    """The pod addresses of one namespace. A pod name always maps to the same address."""

    def __init__(self, namespace: str, hosts: Path) -> None:
        self._network = next(filter(_claim, map(_network, itertools.islice(_networks, NETWORKS))))
        self._namespace = namespace
        self._sets: dict[str, int] = {}
        self.hosts = hosts
        self._write()

    def of(self, pod: str, subdomain: str) -> str:
        """Return the address of a pod."""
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
        # Write in place, because running processes have the file mounted.
        self.hosts.write_text("\n".join(lines) + "\n")
