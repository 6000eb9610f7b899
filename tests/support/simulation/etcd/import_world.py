"""A world in which the cluster imports a running one, whose StatefulSet `src` behaves like the Bitnami chart's."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from common.kube.resource import POD
from common.testing.kubernetes.api import NAMESPACE
from common.testing.kubernetes.pods import ProcessExit
from etcd_operator.client.cluster import EtcdError
from etcd_operator.cluster.state import INITIAL_CLUSTER, INITIAL_STATE
from etcd_operator.membership.observe_metrics import MemberMetrics
from tests.support.simulation.etcd.etcd import ENTRIES
from tests.support.simulation.etcd.invariants import EtcdChecker
from tests.support.simulation.etcd.jobs import Jobs
from tests.support.simulation.etcd.raft import voters
from tests.support.simulation.etcd.session import Network
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.objects import NAME, set_of

SOURCE = "src"
DESTINATION = {"bucket": "backups"}


def is_source(pod):
    return set_of(pod) == SOURCE


def source_url(pod):
    return f"http://{pod}.{SOURCE}.{NAMESPACE}.svc:2380"


class ImportChecker(EtcdChecker):
    """Adds the promises of an import to the invariants of any cluster."""

    cutover_requested = False
    has_snapshot = False
    firewalled = ""
    """A pod of the source that no new pod can reach."""

    def sources(self):
        """Return the source's members in the member list."""
        return [peer for peer in self.config().values() if is_source(peer.pod)]

    def adds(self, url):
        super().adds(url)
        if not self.has_snapshot:
            raise InvariantViolation("the source is changed before a snapshot was taken")

    def promotes(self, member):
        super().promotes(member)
        sides = [is_source(peer.pod) for peer in voters(self.config())]
        if not self.cutover_requested and sides.count(False) + 1 >= sides.count(True):
            raise InvariantViolation("a promotion before the cutover costs the source its majority")
        if any(peer.pod == self.firewalled for peer in self.sources()):
            raise InvariantViolation(f"a member that cannot reach {self.firewalled} is promoted")

    def removes(self, member):
        super().removes(member)
        if not self.cutover_requested and any(peer.id == member for peer in self.sources()):
            raise InvariantViolation("a member of the source is removed without a cutover")

    def writes(self, name):
        if SOURCE in name.split("-"):
            raise InvariantViolation(f"{name} belongs to the source, and is changed")


class SnapshotJobs(Jobs):
    """Also runs the Job that takes a snapshot of the source."""

    def run(self, pod):
        if "-import-" not in pod.name:
            return (yield from super().run(pod))
        while self._checker.leader() is None:
            yield 1.0
        self._checker.has_snapshot = True
        return "{}"


class SourceNetwork(Network):
    """Also resolves the names of the source's pods, and its Service to any ready pod."""

    service_moved = False
    """Whether the source's Service has stopped selecting its pods."""

    async def resolve(self, name):
        """Replace etcd_operator.live_import.observe_source.resolve."""
        pods = [pod for pod in self._kubernetes.pods_of(SOURCE) if pod.status.pod_ip]
        if name == f"{SOURCE}.{NAMESPACE}.svc":
            ready = [pod.status.pod_ip for pod in pods if pod.ready and not self.service_moved]
            return self._etcd.rng.sample(ready, min(1, len(ready)))
        return [pod.status.pod_ip for pod in pods if name == f"{pod.metadata.name}.{SOURCE}.{NAMESPACE}.svc"]

    async def read_metrics(self, address, *_):
        """Replace etcd_operator.membership.observe_metrics.read_metrics."""
        process = self.process(address)
        if process is None:
            return None
        peers = frozenset(p.id for p in process.data.config.values() if self._etcd.ensemble.reach(process, p))
        return MemberMetrics(
            id=process.member, version=str(process.version), has_leader=bool(process.leader),
            applied_index=process.data.commit * ENTRIES, reached=peers, sent_to=peers,
        )  # fmt: skip

    async def fails_health_check(self, address, *_):
        """Replace etcd_operator.client.http.fails_health_check."""
        process = self.process(address)
        return process is not None and self._etcd.ensemble.leader_of(process) is None

    @contextmanager
    def connected(self) -> Iterator[None]:
        with (
            super().connected(),
            patch("etcd_operator.live_import.observe.read_metrics", self.read_metrics),
            patch("etcd_operator.live_import.observe.fails_health_check", self.fails_health_check),
            patch("etcd_operator.live_import.observe_source.resolve", self.resolve),
        ):
            yield


class ImportWorld(EtcdWorld):
    """A running source with a few writes, and a new resource that names it."""

    def begin(self, spec):
        self.may_lose_majority = False
        self.source_size = self.rng.choice((1, 2, 3, 3, 3, 5))
        self.checker = ImportChecker(self.api, self.kubernetes, self.etcd, self.ephemeral, self.trace)
        self.jobs = SnapshotJobs(self.api, self.etcd, self.checker, self.trace)
        self.network = SourceNetwork(self.api, self.kubernetes, self.etcd, self.checker, self.gate)
        super().begin({**spec, "importFrom": {"endpoints": [f"http://{SOURCE}:2379"], "destination": DESTINATION}})
        self._source_version = self.version
        self._source_formed = False
        self.api.server.create(self._source_manifest())
        while not self.source_is_healthy():
            self.pass_time(2.0)
        for _ in range(3):
            self.write()
        self._source_formed = True

    @contextmanager
    def connected(self):
        """The pods have loopback addresses, which the operator refuses from a real source."""
        with super().connected(), patch("etcd_operator.live_import.observe_source.may_dial", lambda *_, **__: True):
            yield

    def request(self, **changes):
        """Edit `spec.importFrom`."""
        self.trace.log("** spec.importFrom: {}", changes)
        self.checker.cutover_requested |= bool(changes.get("cutover"))
        self.edit_spec(importFrom={**self.spec["importFrom"], **changes})

    def source_is_healthy(self):
        """Whether every pod of the source runs a started voter that the leader reaches."""
        leader = self.checker.leader()
        alive = self.checker.alive(leader) if leader is not None else {}
        return sum(peer.id in alive and peer.started for peer in self.checker.sources()) == self.source_size

    def may_lose(self, volume):
        data = self.kubernetes.volumes[volume].data
        if data is not None and any(peer.id == data.member for peer in self.checker.sources()):
            return self.source_size > 2 and self.source_is_healthy() and super().may_lose(volume)
        return super().may_lose(volume)

    def _source_manifest(self):
        labels = {"app": "etcd"}
        pod = {
            "containers": [{"name": "etcd", "image": f"bitnami/etcd:{self._source_version}"}],
            "volumes": [{"name": "data", "emptyDir": {}}] if self.ephemeral else [],
        }
        claim = {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "8Gi"}}}}
        return {
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": {"name": SOURCE},
            "spec": {
                "replicas": self.source_size,
                "podManagementPolicy": "Parallel",
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": pod},
                "volumeClaimTemplates": [] if self.ephemeral else [claim],
            },
        }

    def start(self, pod):
        if not is_source(pod.name):
            super().start(pod)
            return
        volume = pod.volume
        listed = any(peer.id == volume.data.member for peer in self.checker.sources()) if volume.data else False
        env = {}
        if not self._source_formed:
            pods = (f"{SOURCE}-{i}" for i in range(self.source_size))
            env = {INITIAL_STATE: "new", INITIAL_CLUSTER: ",".join(f"{p}={source_url(p)}" for p in pods)}
        elif not listed:
            try:
                env = self._add_itself(pod.name)
            except EtcdError as error:
                raise ProcessExit(str(error)) from None
            volume.data = None
        self.start_member(pod, source_url(pod.name), env, self._source_version)

    def _add_itself(self, name):
        """Join as a voter under a new ID, provided that enough of the source's pods are healthy."""
        healthy = [p for p in self.etcd.ensemble if is_source(p.pod) and self.etcd.ensemble.leader_of(p)]
        if len(healthy) < (self.source_size + 1) // 2:
            raise EtcdError("too few healthy endpoints")
        old = next((peer for peer in self.checker.sources() if peer.pod == name), None)
        if old is not None:
            self.etcd.remove(healthy[0], old.id)
        self.etcd.add_voter(healthy[0], source_url(name))
        self.trace.log("!! {} adds itself", name)
        return {INITIAL_CLUSTER: ",".join(f"{peer.pod}={peer.url}" for peer in self.checker.config().values())}

    def _linked(self, one, other):
        pods = {one.pod, other.pod}
        blocked = self.checker.firewalled in pods and any(set_of(pod) == NAME for pod in pods)
        return not blocked and super()._linked(one, other)

    @property
    def own_pods(self):
        return [pod for name, pod in self.api.of(POD).items() if not is_source(name)]
