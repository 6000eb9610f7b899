"""Faults of the members that neither time nor the kubelet repairs, but only a restart or an edit."""

from __future__ import annotations

from common.cli.features.application import RESTARTED_AT
from common.testing.conformance.user import ANNOTATIONS, User
from common.testing.kubernetes.documents import at
from common.testing.kubernetes.pods import FakePod, Processes, ProcessExit, Program
from common.workload.names import INSTANCE_LABEL

BAD_SETTING = "1970-01-01T00:00:00Z"
"""As the time of the last restart, it stands for any part of a pod template with which a member cannot start."""


class FaultyProcesses(Processes):
    """Wraps the model of an application."""

    def __init__(self, model: Processes, cluster: str) -> None:
        self._model = model
        self._cluster = cluster
        self._hung: set[str] = set()

    @classmethod
    def install(cls, user: User) -> FaultyProcesses:
        """Return the wrapper of a cluster's processes, which is added on first use."""
        kubelet = user.kubernetes.kubelet
        faulty = kubelet.processes if isinstance(kubelet.processes, cls) else cls(kubelet.processes, user.name)
        kubelet.processes = faulty
        return faulty

    def hang(self, pod: FakePod) -> None:
        """Make a running member stop serving without exiting."""
        self.stop(pod)
        self._hung.add(pod.uid)

    def start(self, pod: FakePod) -> None:
        """Start a member, unless it has the bad setting. The copies of the cluster have no faults."""
        if (
            pod.labels.get(INSTANCE_LABEL) == self._cluster
            and at(pod.manifest, *ANNOTATIONS, RESTARTED_AT) == BAD_SETTING
        ):
            raise ProcessExit("invalid setting")
        self._model.start(pod)

    def stop(self, pod: FakePod) -> None:
        """Stop a member. To the model, a hung one has stopped already."""
        if pod.uid not in self._hung:
            self._model.stop(pod)

    def is_ready(self, pod: FakePod) -> bool:
        """A hung member fails its readiness probe."""
        return pod.uid not in self._hung and self._model.is_ready(pod)

    def run_job(self, pod: FakePod) -> Program:
        """Jobs have no faults."""
        return self._model.run_job(pod)

    def start_seconds(self, pod: FakePod) -> float:
        """The faults delay no start."""
        return self._model.start_seconds(pod)
