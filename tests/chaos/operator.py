"""The etcd operator as the chaos run sees it: in a Deployment, or as a process beside the cluster."""

from __future__ import annotations

from typing import Any, Protocol

from deploy.install.cluster import Cluster
from deploy.install.operators import Installation
from deploy.install.waiting import State
from tests.chaos.node import container_process, cut, mend
from tests.support.operator_process import OutsideOperator
from tests.support.relay import ApiServerRelay

TO_THE_API = (("OUTPUT", "-p", "tcp", "--dport", "443"), ("OUTPUT", "-p", "tcp", "--dport", "6443"))


class Operator(Protocol):
    """What can be done to an operator."""

    name: str

    def state(self) -> State:
        """Whether it is at work."""

    def kill(self) -> str:
        """End it without a word of warning; it comes back. Returns what was done."""

    def can_be_cut_off(self) -> bool:
        """Whether its way to the API server can be cut."""

    def cut_off(self, *, silently: bool) -> None:
        """Cut its way to the API server: packets vanish, or connections are reset."""

    def reconnect(self) -> None:
        """Mend it. Done twice it does nothing."""


class InstalledOperator:
    """As its manifest installs it."""

    def __init__(self, installation: Installation, cluster: Cluster, *, local: bool) -> None:
        self.name = installation.deployment
        self._installation = installation
        self._cluster = cluster
        self._local = local
        self._cut: list[Any] = []

    def state(self) -> State:
        """Available."""
        return self._installation.state(self._cluster)

    def kill(self) -> str:
        """Its pods."""
        pods = self._installation.pods(self._cluster)
        for pod in pods:
            path = self._cluster.path("v1", "Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
            self._cluster.request("DELETE", path, {"gracePeriodSeconds": 0})
        return f"{len(pods)} pod(s) of {self.name} deleted without grace"

    def can_be_cut_off(self) -> bool:
        """Only its pod's own network is touched, and that is within reach on the local cluster alone."""
        return self._local

    def cut_off(self, *, silently: bool) -> None:
        """By the packet filter of its pods."""
        verdict = ("-j", "DROP") if silently else ("-j", "REJECT", "--reject-with", "tcp-reset")
        for pod in self._installation.pods(self._cluster):
            for status in pod["status"].get("containerStatuses", []):
                if "running" in status["state"]:
                    pid = container_process(status["containerID"])
                    self._cut.append(cut(pid, [(*rule, *verdict) for rule in TO_THE_API]))

    def reconnect(self) -> None:
        """All that was cut."""
        while self._cut:
            mend(self._cut.pop())


class OperatorBeside:
    """A process of this tree, whose way to the API server leads over a line that can be cut."""

    def __init__(self, process: OutsideOperator, relay: ApiServerRelay) -> None:
        self.name = process.module
        self._process = process
        self._relay = relay

    def state(self) -> State:
        """Ready, by its own word. One that ended is started again, as a Deployment does."""
        self._process.start()
        return self._process.state()

    def kill(self) -> str:
        """SIGKILL, and start it again."""
        self._process.stop(abruptly=True)
        self._process.start()
        return f"{self.name} killed and started again"

    def can_be_cut_off(self) -> bool:
        """The line is ours."""
        return True

    def cut_off(self, *, silently: bool) -> None:
        """The line."""
        self._relay.disconnect(silently=silently)

    def reconnect(self) -> None:
        """The line."""
        self._relay.reconnect()
