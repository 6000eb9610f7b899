"""A fake etcd client for the operator. Any write can fail before or after it takes effect."""

from __future__ import annotations

import sys
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager
from functools import partial
from typing import Any
from unittest.mock import patch

from msgspec.structs import replace

from common.kube.errors import ApiError
from common.kube.resource import POD
from etcd_operator.client import cluster as etcd_client
from etcd_operator.client.cluster import EtcdError, MemberStatus
from etcd_operator.membership.observation import Alarm
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.etcd import alarms, cluster_version
from tests.support.simulation.etcd.etcd import Etcd
from tests.support.simulation.etcd.invariants import EtcdChecker
from tests.support.simulation.etcd.raft import Line, Process
from tests.support.simulation.gate import Gate
from tests.support.simulation.objects import Objects


class FakeSession:
    """Replaces etcd_operator.client.cluster.Session for one simulated member."""

    def __init__(self, etcd: Etcd, checker: EtcdChecker, gate: Gate, process: Process, address: str) -> None:
        self._etcd = etcd
        self._checker = checker
        self._gate = gate
        self._process = process
        self._address = address

    async def status(self) -> MemberStatus:
        return self._etcd.status(self._process, self._address)

    async def members(self) -> Any:
        return self._etcd.members(self._process)

    async def local_members(self) -> Any:
        return self._etcd.local_members(self._process)

    async def alarms(self) -> tuple[Alarm, ...]:
        self._etcd.leader(self._process)
        return self._etcd.alarms.listed()

    async def disarm(self, alarm: Alarm) -> None:
        self._etcd.leader(self._process)
        self._change(f"disarm {alarm.name}", lambda: self._etcd.alarms.disarm(alarm, list(self._etcd.ensemble)))

    async def hash_kv(self, revision: int) -> tuple[int, int]:
        return alarms.hash_of(self._process, self._etcd.ensemble.leader_of(self._process))

    async def advance_log(self, entries: int) -> None:
        leader = self._etcd.leader(self._process)
        self._change(f"advance the log by {entries} entries", lambda: self._etcd.advance_log(leader, entries))

    async def compact(self, revision: int) -> None:
        self._etcd.leader(self._process)
        self._change(f"compact to {revision}", lambda: alarms.compact(list(self._etcd.ensemble)))

    async def defragment(self) -> None:
        self._checker.defragments(self._process)
        self._change(f"defragment {self._process.pod}", lambda: alarms.defragment(self._process))

    async def probe_cluster_version(self, line: Line) -> tuple[bool, bool]:
        return cluster_version.probe_cluster_version(self._etcd.leader(self._process).data.agreed, line)

    async def auth_enabled(self) -> bool:
        return False

    async def enable_downgrade(self, version: str) -> None:
        ensemble = self._etcd.ensemble
        leader = self._etcd.leader(self._process)
        self._change(f"Downgrade to {version}", lambda: cluster_version.enable_downgrade(ensemble, leader, version))

    async def cancel_downgrade(self) -> None:
        ensemble = self._etcd.ensemble
        leader = self._etcd.leader(self._process)
        self._change("cancel the downgrade", lambda: cluster_version.cancel_downgrade(ensemble, leader))

    async def add_learner(self, url: str) -> int:
        self._checker.adds(url)
        added: int = self._change(f"MemberAdd {url}", lambda: self._etcd.add_learner(self._process, url))
        return added

    async def promote(self, member_id: int) -> None:
        self._checker.promotes(member_id)
        self._change(f"MemberPromote {member_id:x}", lambda: self._etcd.promote(self._process, member_id))

    async def remove(self, member_id: int) -> None:
        self._checker.removes(member_id)
        self._change(f"MemberRemove {member_id:x}", lambda: self._etcd.remove(self._process, member_id))

    async def move_leader(self, member_id: int) -> None:
        self._change(f"MoveLeader to {member_id:x}", lambda: self._etcd.move_leader(self._process, member_id))

    def _change(self, what: str, call: Callable[[], Any]) -> Any:
        try:
            self._gate.before(what)
            result = call()
            self._gate.after(what)
        except ApiError as error:
            raise EtcdError(str(error)) from None
        return result


class Network:
    """The network between the operator and the members."""

    def __init__(self, api: Objects, kubernetes: Kubernetes, etcd: Etcd, checker: EtcdChecker, gate: Gate) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._session = partial(FakeSession, etcd, checker, gate)
        self._etcd = etcd

    def process(self, address: str) -> Process | None:
        """Return the member that is reachable at an address."""
        for pod in self._api.of(POD).values():
            if pod.status.pod_ip == address:
                process = self._etcd.ensemble.by_pod.get(pod.metadata.name)
                node = self._kubernetes.nodes.get(pod.spec.node_name)
                reached = process is not None and process.uid == pod.metadata.uid and node and not node.unreachable
                return process if reached else None
        return None

    def etcd_at(self, address: str) -> Etcd:
        """Return the cluster of the member at an address."""
        return self._etcd

    async def fetch_statuses(self, addresses: Iterable[str], *_: Any) -> dict[str, MemberStatus]:
        """Replace etcd_operator.client.cluster.fetch_statuses."""
        found = {a: self.process(a) for a in addresses}
        return {a: self._checked_status(p, a) for a, p in found.items() if p is not None and p.serves}

    def _checked_status(self, process: Process, address: str) -> MemberStatus:
        etcd = self.etcd_at(address)
        cut_off = bool(process.leader) and etcd.ensemble.leader_of(process) is None
        return replace(etcd.status(process, address), cut_off=cut_off)

    async def read_leaderless(self, address: str, *_: Any) -> tuple[MemberStatus, Any] | None:
        """Replace etcd_operator.membership.observe_leaderless.read_leaderless."""
        process = self.process(address)
        if process is None or process.leader or not process.data.commit:
            return None
        etcd = self.etcd_at(address)
        return etcd.status(process, address), etcd.local_members(process)

    @asynccontextmanager
    async def session(self, address: str, *_: Any, **__: Any) -> AsyncIterator[FakeSession]:
        """Replace etcd_operator.client.cluster.session."""
        process = self.process(address)
        if process is None or not process.serves:
            raise EtcdError(f"{address}: UNAVAILABLE")
        yield self._session(process, address)

    @contextmanager
    def connected(self) -> Iterator[None]:
        """Route the operator's etcd calls to the simulated members."""
        new = {"fetch_statuses": self.fetch_statuses, "session": self.session}
        old = {name: getattr(etcd_client, name) for name in new}
        places = [
            (module, name)
            for key, module in list(sys.modules.items())
            if key.startswith("etcd_operator.")
            for name in new
            if getattr(module, name, None) is old[name]
        ]
        for module, name in places:
            setattr(module, name, new[name])
        try:
            with patch("etcd_operator.membership.observe_leaderless.read_leaderless", self.read_leaderless):
                yield
        finally:
            for module, name in places:
                setattr(module, name, old[name])
