"""The etcd operator as a target of faults, either in a Deployment or as a local process."""

from __future__ import annotations

from typing import Any, Protocol

from deploy.install.cluster import Cluster
from deploy.install.operators import Installation
from deploy.install.waiting import State
from tests.chaos.node import add_filter_rules, clear_filter_rules, container_process
from tests.support.operator_process import OutsideOperator
from tests.support.relay import ApiServerRelay

TO_THE_API = (("OUTPUT", "-p", "tcp", "--dport", "443"), ("OUTPUT", "-p", "tcp", "--dport", "6443"))


class Operator(Protocol):
    """The faults that an operator supports."""

    name: str

    def state(self) -> State:
        """Return whether the operator is ready."""

    def kill(self) -> str:
        """Kill the operator abruptly, let it restart, and return a description."""

    def can_be_cut_off(self) -> bool:
        """Return whether its connection to the API server can be cut."""

    def cut_off(self, *, silently: bool) -> None:
        """Cut the connection to the API server, by dropping packets or by resetting connections."""

    def reconnect(self) -> None:
        """Restore the connection. This is idempotent."""


class InstalledOperator:
    """The operator as its manifest installs it."""

    def __init__(self, installation: Installation, cluster: Cluster, *, local: bool) -> None:
        self.name = installation.deployment
        self._installation = installation
        self._cluster = cluster
        self._local = local
        self._cut: list[Any] = []

    def state(self) -> State:
        """Return whether the Deployment is available."""
        return self._installation.state(self._cluster)

    def kill(self) -> str:
        """Delete the operator's pods."""
        pods = self._installation.pods(self._cluster)
        for pod in pods:
            path = self._cluster.path("v1", "Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
            self._cluster.request("DELETE", path, {"gracePeriodSeconds": 0})
        return f"{len(pods)} pod(s) of {self.name} deleted without grace"

    def can_be_cut_off(self) -> bool:
        """Return whether the pod's network is accessible, which needs a local cluster."""
        return self._local

    def cut_off(self, *, silently: bool) -> None:
        """Add packet filter rules to the operator's pods."""
        verdict = ("-j", "DROP") if silently else ("-j", "REJECT", "--reject-with", "tcp-reset")
        for pod in self._installation.pods(self._cluster):
            for status in pod["status"].get("containerStatuses", []):
                if "running" in status["state"]:
                    pid = container_process(status["containerID"])
                    self._cut.append(add_filter_rules(pid, [(*rule, *verdict) for rule in TO_THE_API]))

    def reconnect(self) -> None:
        """Remove the packet filter rules."""
        while self._cut:
            clear_filter_rules(self._cut.pop())


class LocalOperator:
    """The operator as a process from the working tree, connected to the API server through a TCP relay."""

    def __init__(self, process: OutsideOperator, relay: ApiServerRelay) -> None:
        self.name = process.module
        self._process = process
        self._relay = relay

    def state(self) -> State:
        """Return the operator's readiness. Restart it if it has exited, as a Deployment would."""
        self._process.start()
        return self._process.state()

    def kill(self) -> str:
        """Send SIGKILL and restart the process."""
        self._process.stop(abruptly=True)
        self._process.start()
        return f"{self.name} killed and restarted"

    def can_be_cut_off(self) -> bool:
        """Return True: the relay can always be cut."""
        return True

    def cut_off(self, *, silently: bool) -> None:
        """Cut the relay."""
        self._relay.disconnect(silently=silently)

    def reconnect(self) -> None:
        """Restore the relay."""
        self._relay.reconnect()
