"""The workers of a local multi-node cluster, driven by the same commands that a user runs."""

from __future__ import annotations

import sys

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from deploy.local import kubectl, settings
from deploy.local.settings import Instance
from deploy.local.shell import run

COUNT = 3
DRAIN_TIMEOUT_SECONDS = 600
NODE_TIMEOUT_SECONDS = 120


class Workers:
    def __init__(self, instance: Instance, cluster: Cluster) -> None:
        self.instance = instance
        self.cluster = cluster

    def names(self) -> list[str]:
        return [worker.name for worker in settings.workers(self.instance)]

    def local(self, *arguments: str) -> None:
        """Run `python3 -m deploy.local` against this cluster."""
        environment = {"CLUSTER": self.instance.name, "NODES": str(COUNT), "KUBECONFIG": ""}
        run([sys.executable, "-m", "deploy.local", *arguments], env=environment, cwd=settings.TREE)

    def kubectl(self, *arguments: str) -> str:
        return run(kubectl.words(self.instance, *arguments))

    def drain(self, name: str) -> None:
        options = ("--ignore-daemonsets", "--delete-emptydir-data", f"--timeout={DRAIN_TIMEOUT_SECONDS}s")
        self.kubectl("drain", name, *options)

    def wait_for_ready_status(self, name: str, expected: str) -> None:
        """Wait until the node's Ready condition has this status."""

        def state() -> State:
            conditions = self.cluster.get("v1", "Node", None, name)["status"]["conditions"]
            status = next(condition["status"] for condition in conditions if condition["type"] == "Ready")
            return State(status == expected, f"Ready={status}")

        eventually(state, NODE_TIMEOUT_SECONDS, f"Ready={expected} on {name}")

    def repair(self) -> None:
        """Power on, reconnect and uncordon every worker."""
        for name in self.names():
            self.local("node", "power-on", name)
        self.kubectl("uncordon", *self.names())

    def replace_removed(self) -> None:
        if len(self.names()) < COUNT:
            self.local("up")
