"""Control of an installed operator, for tests that stop it temporarily."""

from __future__ import annotations

from deploy.install.cluster import Cluster
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually


class Installed:
    """An operator installed from its manifest, which a test can remove and reinstall."""

    def __init__(self, installation: Installation, cluster: Cluster) -> None:
        self._installation = installation
        self._cluster = cluster

    def uninstall(self) -> None:
        """Delete the Deployment and wait until its pods are gone."""
        self._installation.delete_deployment(self._cluster)
        eventually(lambda: State(not self._installation.pods(self._cluster), "the operator is still running"), 120)

    def reinstall(self) -> None:
        """Install the operator and wait until it is available."""
        self._installation.apply(self._cluster)
        self._installation.wait(self._cluster)

    def kill(self) -> None:
        """Kill the operator's pods abruptly. The Deployment replaces them."""
        for pod in self._installation.pods(self._cluster):
            path = self._cluster.path("v1", "Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
            self._cluster.request("DELETE", path, {"gracePeriodSeconds": 0})
