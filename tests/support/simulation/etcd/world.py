"""The simulated world of an etcd cluster."""

from __future__ import annotations

from contextlib import AbstractContextManager
from typing import Any

import msgspec

from common.kube.objects import Pod
from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, JOB, POD, PVC, SERVICE, STATEFUL_SET
from etcd_operator.api import v1
from etcd_operator.api.versions import Version, parse_version
from etcd_operator.objects.names import VERSION_ANNOTATION
from etcd_operator.operator import OPERATOR
from tests.support.simulation.api import NAMESPACE
from tests.support.simulation.cluster import NAME, Kubernetes
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import EtcdChecker, is_sound
from tests.support.simulation.etcd.jobs import Jobs
from tests.support.simulation.etcd.raft import Ensemble, Process
from tests.support.simulation.etcd.session import Network
from tests.support.simulation.machines import CannotRun, Node, Volume
from tests.support.simulation.operator import OperatorDefinition
from tests.support.simulation.world import World

WATCHED = (POD, STATEFUL_SET, PVC, CONFIG_MAP, SERVICE, DISRUPTION_BUDGET, JOB, v1.KIND.resource)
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
            self.rng, self.trace, Ensemble(self.rng, self._linked, self._elected), lambda: self.api.now,
            lambda data, config: self.checker.joins(data, config), self._crashed,
        )  # fmt: skip
        self.kubernetes = Kubernetes(
            self.api, self.rng, self.trace, self._start, self.etcd.stop, self._ready, lambda: self.jobs.run(),
            local_volumes=self.rng.random() < 0.2,
        )  # fmt: skip
        self.checker = EtcdChecker(self.api, self.kubernetes, self.etcd, self.ephemeral, self.trace)
        self.checker.known_spec = self._known_spec
        self.previous_storage = {"storageClassName": "standard"}
        self.may_stay_larger: set[str] = set()
        """The UIDs of the PVCs that were expanding when the size was edited."""
        self.jobs = Jobs(self.api, self.kubernetes, self.etcd, self.checker, self.trace)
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
        return OperatorDefinition(OPERATOR, v1.KIND, WATCHED)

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
        return self.spec if cached.metadata.generation == self.edits and not self.invalid else None

    # Members.

    def _start(self, pod: Pod, volume: Volume) -> str:
        name = pod.metadata.name
        found = self.api.get(CONFIG_MAP, f"{NAME}-members")
        if found is None:
            raise CannotRun("CreateContainerConfigError", f'configmap "{NAME}-members" not found')
        env = msgspec.json.decode(found.data, type=dict[str, str])
        url = f"http://{name}.{NAME}.{NAMESPACE}.svc:2380"
        image = pod.spec.containers[0].image
        version = parse_version(image.rpartition(":")[2])
        assert version is not None
        self.checker.starts(version)
        outcome = self.etcd.start(name, pod.metadata.uid, url, volume.data, env, version)
        if isinstance(outcome, str):
            self.trace.log("{} ends: {}", name, outcome)
            return outcome
        volume.data = outcome.data
        return ""

    def _ready(self, uid: str) -> bool:
        process = next((p for p in self.etcd.ensemble if p.uid == uid), None)
        return process is not None and self.etcd.ensemble.leader_of(process) is not None

    def _crashed(self, process: Process) -> None:
        self.trace.log("{} ends: {}", process.pod, process.ended)
        pod = self.api.get(POD, process.pod)
        if pod is not None and pod.metadata.uid == process.uid and pod.metadata.deletion_timestamp is None:
            self.kubernetes.crashed(pod, process.ended)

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
        run = self.kubernetes.running.get(process.uid)
        return None if run is None else self.kubernetes.nodes.get(run.node)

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
