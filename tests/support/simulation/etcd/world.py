"""The simulated world of an etcd cluster."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import AbstractContextManager
from typing import Any

from common.kube.resource import POD, STATEFUL_SET
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.pods import FakePod, ProcessExit, Program
from etcd_operator.api import v1
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.operator import OPERATOR
from etcd_operator.workload.names import VERSION_ANNOTATION
from tests.support.simulation.cluster import Node
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import EtcdChecker, is_sound
from tests.support.simulation.etcd.jobs import Jobs
from tests.support.simulation.etcd.raft import Config, DataDir, Ensemble, Process
from tests.support.simulation.etcd.session import Network
from tests.support.simulation.objects import NAME
from tests.support.simulation.operator import OperatorDefinition
from tests.support.simulation.world import World

VERSIONS = ("3.5.26", "3.5.35", "3.6.11", "3.6.16", "3.6.16", "3.7.3")
WINDOW = {"schedule": "*/10 * * * *", "duration": "2m"}


class EtcdWorld(World[EtcdChecker]):
    """One etcd cluster and its environment, derived from a seed."""

    invalid_edits = (
        {"podTemplate": {"spec": {"containers": [{"name": "etcd", "env": [{"name": "ETCD_NAME", "value": "x"}]}]}}},
        {"version": "2.3.7"},
        {"size": "three"},
        {"maintenance": {"defragmentation": {"mode": "Schedule"}}},
    )

    def __init__(self, seed: int, tracing: bool = False) -> None:
        super().__init__(seed, tracing)
        self.ephemeral = self.rng.random() < 0.25
        self.etcd = Etcd(
            self.rng, self.trace, Ensemble(self.rng, self._linked, self._elected), self.api.clock,
            self._joins, self._crashed,
        )  # fmt: skip
        self.checker = EtcdChecker(self.api, self.kubernetes, self.etcd, self.ephemeral, self.trace)
        self.checker.known_spec = self._known_spec
        self.previous_storage = {"storageClassName": "standard"}
        self.may_stay_larger: set[str] = set()
        """The UIDs of the PVCs that were expanding when the size was edited."""
        self.jobs = Jobs(self.api, self.etcd, self.checker, self.trace)
        self.network = Network(self.api, self.kubernetes, self.etcd, self.checker, self.gate)
        spec: dict[str, Any] = {"size": self.rng.choice((1, 3, 3, 3, 5)), "version": self.rng.choice(VERSIONS)}
        self.may_lose_majority = self.rng.random() < 0.15 and not self.ephemeral
        """Whether this seed may still destroy a majority of the volumes at once."""
        if self.rng.random() < 0.5:
            spec["recovery"] = {"quorumLoss": "Rebuild"}
        if self.ephemeral:
            spec["storage"] = {"ephemeral": True}
        self.begin({**spec, "tls": {"mode": "Off"}})
        self.trace.log(
            "a cluster of {} members {}", self.spec["size"], "on emptyDirs" if self.ephemeral else
            "on local volumes" if self.kubernetes.local_volumes else "on network volumes",
        )  # fmt: skip

    @property
    def definition(self) -> OperatorDefinition:
        return OperatorDefinition(OPERATOR, v1.KIND)

    def connected(self) -> AbstractContextManager[None]:
        return self.network.connected()

    def write(self) -> None:
        self.etcd.write()

    def work(self) -> None:
        self.etcd.round()
        self.checker.tick()

    def may_lose(self, volume: str) -> bool:
        """Whether a majority keeps its data and the member has been observed (docs/etcd/failure-modes.md)."""
        checker = self.checker
        if self.kubernetes.volumes[volume].data is None:
            return True
        sound = not any(v.data is not None and not is_sound(v.data) for v in self.kubernetes.volumes.values())
        return sound and self.formed and not checker.unnoticed(volume) and checker.intact(without=volume)

    @property
    def storage(self) -> str:
        """The volume size in the spec."""
        return str(self.spec.get("storage", {}).get("size", "8Gi"))

    def _known_spec(self):
        """Return the spec if it is valid and the operator's cache has it, or else None."""
        cached = self.operator.world.custom[v1.KIND.key].get(NAMESPACE, NAME)
        live = self.resource.metadata
        is_current = cached is not None and (cached.metadata.uid, cached.metadata.generation) == (
            live.uid,
            live.generation,
        )
        return self.spec if is_current and not self.invalid else None

    # Members.

    def start(self, pod: FakePod) -> None:
        version = parse_version(pod.container["image"].rpartition(":")[2])
        assert version is not None
        self.checker.starts(version)
        self.start_member(pod, f"http://{pod.name}.{NAME}.{NAMESPACE}.svc:2380", pod.env, version)

    def start_member(self, pod: FakePod, url: str, env: Mapping[str, str], version: Version) -> None:
        """Start etcd on the volume of a pod. Raises ProcessExit."""
        outcome = self.etcd.start(pod.name, pod.uid, url, pod.volume.data, env, version)
        if isinstance(outcome, str):
            self.trace.log("{} ends: {}", pod.name, outcome)
            raise ProcessExit(outcome)
        pod.volume.data = outcome.data

    def stop(self, pod: FakePod) -> None:
        self.etcd.stop(pod.uid)

    def is_ready(self, pod: FakePod) -> bool:
        process = self.etcd.ensemble.by_pod.get(pod.name)
        return process is not None and self.etcd.ensemble.leader_of(process) is not None

    def run_job(self, pod: FakePod) -> Program:
        return self.jobs.run(pod)

    def _crashed(self, process: Process) -> None:
        self.trace.log("{} ends: {}", process.pod, process.ended)
        pod = self.api.get(POD, process.pod)
        if pod is not None and pod.metadata.uid == process.uid and pod.metadata.deletion_timestamp is None:
            self.kubernetes.crashed(pod, process.ended)

    def _joins(self, data: DataDir, config: Config) -> None:
        self.checker.joins(data, config)

    def _elected(self, leader: Process) -> None:
        self.checker.elected(leader)

    def _linked(self, one: Process, other: Process) -> bool:
        here = self.node_of(one)
        there = self.node_of(other)
        if here is there:
            return True
        return here is not None and there is not None and not here.isolated and not there.isolated

    def node_of(self, process: Process) -> Node | None:
        """Return the Kubernetes node that a member runs on."""
        return self.kubernetes.node_of(process.pod)

    # Observable state.

    @property
    def formed(self) -> bool:
        """Whether the operator has recorded that the cluster is bootstrapped."""
        return self.checker.record().existing

    @property
    def version(self) -> Version:
        """The version in the spec."""
        desired = parse_version(self.spec["version"])
        assert desired is not None
        return desired

    def runs_spec_version(self) -> bool:
        """Whether the StatefulSet has the spec's version, so that recreating it would not change the version."""
        found = self.api.get(STATEFUL_SET, NAME)
        return found is not None and bool(found.metadata.annotations[VERSION_ANNOTATION] == str(self.version))
