"""The etcd invariants, checked against the actual state at the moment of each write by the operator."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from common.control.plan import Plan
from common.kube.objects import PersistentVolumeClaim, Pod
from common.kube.resource import CONFIG_MAP, POD, PVC, STATEFUL_SET, Resource
from etcd_operator.api.versions import MOVE_LEADER_SINCE, Version
from etcd_operator.cluster import calls
from etcd_operator.cluster.state import ClusterRecord, decode_record
from etcd_operator.membership.scaling import MAX_LAG_ENTRIES
from tests.support.simulation import invariants
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.etcd.etcd import ENTRIES, HEALTH_INTERVAL, Etcd, initial_member_id
from tests.support.simulation.etcd.raft import Config, DataDir, Process, majority, voters
from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.objects import NAME, Objects, number, set_of
from tests.support.simulation.trace import Trace
from tests.support.simulation.volumes import is_expanding


class EtcdChecker(invariants.InvariantChecker):
    """Checks the etcd invariants with full knowledge of the world."""

    def __init__(self, api: Objects, kubernetes: Kubernetes, etcd: Etcd, ephemeral: bool, trace: Trace) -> None:
        self._api = api
        self._kubernetes = kubernetes
        self._etcd = etcd
        self._ephemeral = ephemeral
        self._trace = trace
        self.destroyed = False
        """Whether a fault has destroyed a majority, which excuses missing writes."""
        self.ever_destroyed = False
        self.interrupted = 0
        """The member that the operator disrupted last, until it is back."""
        self.noticed: set[int] = set()
        """The members that the operator observed as reachable in a completed reconcile."""
        self.may_hibernate = False
        self.known_spec = lambda: None
        self._newest: tuple[tuple[int, int], Config] = ((0, 0), {})
        self._cluster = 0
        self._thought_down = None
        """The restart that the current plan exempts from a closed maintenance window."""
        self._had_data: set[int] = set()

    # The actual state.

    def leader(self) -> Process | None:
        """Return the leader that has a quorum, if any."""
        leaders = [p for p in self._etcd.ensemble if p.leads and self._etcd.ensemble.has_quorum(p)]
        return max(leaders, key=lambda p: p.data.term, default=None)

    def config(self) -> Config:
        """Return the newest committed member list, even if every member that stored it is lost."""
        for volume in self._kubernetes.volumes.values():
            if volume.data is not None and volume.data.commit:
                at = (volume.data.log[volume.data.commit - 1].term, volume.data.commit)
                self._newest = max(self._newest, (at, volume.data.config), key=lambda pair: pair[0])
        return self._newest[1]

    def alive(self, leader: Process) -> dict[int, Process]:
        """Return the members that the leader can reach."""
        reach = self._etcd.ensemble.reach
        return {p.id: q for p in leader.data.config.values() if (q := reach(leader, p)) is not None}

    def record(self) -> ClusterRecord:
        """Return the operator's stored record of the cluster."""
        found = self._api.get(CONFIG_MAP, f"{NAME}-members")
        return (
            ClusterRecord(()) if found is None else decode_record(msgspec.json.decode(found.data, type=dict[str, str]))
        )

    def known(self, pvcs: Iterable[PersistentVolumeClaim]) -> bool:
        """Whether the operator has recorded that these PVCs hold member data."""
        record = {h.volume for h in self.record().volumes.values() if h.id}
        return all(c.metadata.uid in record for c in pvcs)

    def unnoticed(self, volume: str) -> bool:
        """Whether the volume holds an initial member that no completed reconcile has observed yet."""
        data = self._kubernetes.volumes[volume].data
        peer = None if data is None else self.config().get(data.member)
        return peer is not None and peer.id == initial_member_id(peer.url) and peer.id not in self.noticed

    def intact(self, without: str = "") -> bool:
        """Whether a majority of the voters keeps its data, not counting the volume `without`."""
        going = {without} | {
            o.metadata.uid for kind in (PVC, POD) for o in self._api.of(kind).values() if o.metadata.deletion_timestamp
        }
        kept = {
            v.data.member: v.data
            for uid, v in self._kubernetes.volumes.items()
            if v.data and uid not in going and is_sound(v.data)
        }
        lists = {id(d.latest): d.latest for d in kept.values()} | {0: self.config()}
        for config in lists.values():
            peers = voters(config)
            if sum(p.id in kept for p in peers) < majority(len(peers)):
                return False
        return True

    # Events in etcd.

    def joins(self, data: DataDir, config: Config) -> None:
        """Check a member that starts without data."""
        if not config:
            if self._cluster and (self._cluster != data.cluster or self._etcd.acknowledged):
                raise InvariantViolation("a second cluster was formed")
            self._cluster = data.cluster
        elif data.member in self._had_data and not config[data.member].learner:
            raise InvariantViolation(f"voter {data.member:x} restarted under its old ID without its data")
        self._had_data.add(data.member)

    def starts(self, version: Version) -> None:
        """Check that a starting member is at most one minor version away from the running members."""
        for process in self._etcd.ensemble if self.converged_once else ():
            if abs(process.version.minor - version.minor) > 1:
                raise InvariantViolation(f"{version} is started while {process.pod} runs {process.version}")

    def forces(self, data: DataDir) -> None:
        """Check that a new cluster is forced only after a majority has lost its data."""
        if not self.destroyed or self.intact():
            raise InvariantViolation(f"a new cluster is forced from {data.member:x}, but a majority has its data")
        self.destroyed = False

    def elected(self, leader: Process) -> None:
        """Check a newly elected leader."""
        self._trace.log("{} is elected leader in term {}", leader.pod, leader.data.term)
        self.check_writes(leader)

    def check_writes(self, leader: Process) -> None:
        """Check that the leader has every acknowledged write."""
        if self.destroyed:
            return
        has = {e.write for e in leader.data.log}
        lost = [w for w in self._etcd.acknowledged if w not in has]
        if lost:
            raise InvariantViolation(f"leader {leader.pod} lacks the acknowledged writes {lost}")

    # Writes by the operator.

    def deletes_pod(self, pod: Pod) -> None:
        """Check that deleting a pod loses neither a voter's data nor the quorum."""
        leader = self.leader()
        volume_id = self._kubernetes.volume_id(pod)
        volume = self._kubernetes.volumes.get(volume_id)
        data = volume.data if volume is not None else None
        if data is not None and volume_id == pod.metadata.uid and self.record().existing:
            peer = self.config().get(data.member)
            if peer is not None and not peer.learner:
                raise InvariantViolation(
                    f"the data of voter {data.member:x} is lost with the emptyDir of {pod.metadata.name}"
                )
        if data is not None and volume_id == pod.metadata.uid and data.term == 1:
            self._had_data.discard(data.member)  # it never took part in an election, so it has no vote to forget
        self._releases_pvc(pod, data)
        if leader is None or data is None or data.member not in leader.data.config:
            return
        if self._thought_down is not None and self._thought_down.uid == pod.metadata.uid:
            self._check_outside_window(leader, data.member)
        alive = self.alive(leader)
        if data.member in alive and not leader.data.config[data.member].learner:
            self._interrupts(leader, alive, data.member, pod.metadata.name)

    def _releases_pvc(self, pod, data):
        pvc = self._api.get(PVC, f"data-{pod.metadata.name}")
        if pvc is None or data is None or not pvc.metadata.deletion_timestamp:
            return
        if data.member in {peer.id for peer in voters(self.config())} and not self._durable():
            raise InvariantViolation(f"{pod.metadata.name} is deleted, but the data on its terminating PVC is needed")

    def _durable(self):
        """Whether a majority of the voters has its data on PVCs that are not terminating."""
        staying = [c.metadata.uid for c in self._api.of(PVC).values() if not c.metadata.deletion_timestamp]
        kept = {data.member for uid in staying if (data := self._kubernetes.volumes[uid].data) is not None}
        peers = voters(self.config())
        return sum(peer.id in kept for peer in peers) >= majority(len(peers))

    def _interrupts(self, leader: Process, alive: Mapping[int, Process], member: int, pod: str) -> None:
        peers = voters(leader.data.config)
        others = sum(p.id in alive for p in peers if p.id != member)
        if len(peers) > 2 and others < majority(len(peers)):
            raise InvariantViolation(f"restarting {pod} loses the quorum")
        self._leads(leader, alive, member, pod)
        steady = alive[member].since < self._api.now - HEALTH_INTERVAL
        if steady and self.interrupted not in (0, member) and self.interrupted in leader.data.config:
            raise InvariantViolation(f"{pod} is disrupted before {self.interrupted:x} is back")
        self.interrupted = member

    def _leads(self, leader: Process, alive: Mapping[int, Process], member: int, pod: str) -> None:
        others = [p for p in voters(leader.data.config) if p.id in alive and p.id != member]
        if leader.member == member and others and leader.version >= MOVE_LEADER_SINCE:
            raise InvariantViolation(f"{pod} is disrupted without transferring its leadership first")

    def tick(self) -> None:
        """Notice that the disrupted member is back."""
        leader = self.leader() if self.interrupted else None
        if leader is not None and self.interrupted in self.alive(leader):
            self.interrupted = 0

    def deletes_pvc(self, pvc: PersistentVolumeClaim) -> None:
        """Check that a deleted PVC holds no data of a listed member."""
        volume = self._kubernetes.volumes.get(pvc.metadata.uid)
        if volume is not None and volume.data is not None and volume.data.member in self.config():
            raise InvariantViolation(
                f"{pvc.metadata.name} is deleted, but holds the data of member {volume.data.member:x}"
            )

    def grows(self, name: str, size: str) -> None:
        """Check that only one PVC expands at a time, or a minority of them."""
        growing = [
            c.metadata.name
            for c in self._api.of(PVC).values()
            if c.metadata.name != name and is_expanding(c) and c.metadata.deletion_timestamp is None
        ]
        if growing and 2 * (len(growing) + 1) >= len(self._api.of(PVC)):
            raise InvariantViolation(f"{name} is expanded before {growing} has finished expanding")

    def deletes(self, resource: Resource, live: Any, propagation: str) -> None:
        """Check that deleting the StatefulSet orphans its pods."""
        if resource == STATEFUL_SET and propagation != "Orphan":
            raise InvariantViolation("the StatefulSet is deleted together with its pods")

    def removes(self, member: int) -> None:
        """Check that removing a member keeps the quorum."""
        leader = self.leader()
        if leader is None or member not in leader.data.config or leader.data.config[member].learner:
            return
        alive = self.alive(leader)
        rest = [p for p in voters(leader.data.config) if p.id != member]
        pod = leader.data.config[member].pod
        if sum(p.id in alive for p in rest) < majority(len(rest)):
            raise InvariantViolation(f"removing {pod} loses the quorum")
        self._leads(leader, alive, member, pod)

    def defragments(self, process: Process) -> None:
        """Check a defragmentation, which makes the member unavailable for a while."""
        leader = self.leader()
        if leader is None or self._etcd.alarms.stop_writes or process.member not in leader.data.config:
            return  # the cluster is unavailable anyway
        alive = self.alive(leader)
        peers = voters(leader.data.config)
        if len(peers) > 2 and sum(p.id in alive for p in peers if p.id != process.member) < majority(len(peers)):
            raise InvariantViolation(f"defragmenting {process.pod} loses the quorum")
        self._leads(leader, alive, process.member, process.pod)

    def adds(self, url: str) -> None:
        """Check that a new member's volume holds no data of an earlier member."""
        pod = url.partition("://")[2].partition(".")[0]
        pvc = self._api.get(PVC, f"data-{pod}")
        running = self._api.get(POD, pod)
        holder = pvc or running if not self._ephemeral else running
        volume = self._kubernetes.volumes.get(holder.metadata.uid) if holder is not None else None
        record = self.record().volumes.get(pod)
        if (
            volume is not None
            and volume.data is not None
            and record is not None
            and record.volume == holder.metadata.uid
        ):
            raise InvariantViolation(f"{pod} is added, but its volume holds the data of {volume.data.member:x}")

    def promotes(self, member: int) -> None:
        """Check that a promoted learner has caught up."""
        leader = self.leader()
        if leader is None or member not in leader.data.config:
            return
        has = max((len(p.data.log) for p in self._etcd.ensemble if p.data.member == member), default=0)
        lag = len(leader.data.log) - has
        if lag * ENTRIES > MAX_LAG_ENTRIES:
            raise InvariantViolation(
                f"{leader.data.config[member].pod} is promoted while {lag * ENTRIES} entries behind"
            )

    def scales(self, replicas: int) -> None:
        """Check that a replica count removes no pod of a listed member."""
        if self.destroyed and self.leader() is None:
            return  # a rebuild stops all members first
        for peer in self.config().values():
            if not peer.started or set_of(peer.pod) != NAME:
                continue  # it has no data yet, and the next reconcile that lists the members restores its pod
            if number(peer.pod) >= replicas and self._api.get(POD, peer.pod) is not None:
                raise InvariantViolation(f"{peer.pod} is scaled away while it is still in the member list")

    def sets_replicas(self, stateful_set: str, replicas: int, hibernated_replicas: int | None) -> None:
        """Check the replica count of the StatefulSet."""
        self.scales(hibernated_replicas if self.may_hibernate and hibernated_replicas is not None else replicas)

    def reports(self, plan):
        """Check that the status overstates neither health nor data loss."""
        self._thought_down = None
        conditions = {c.type: (c.status, c.reason) for c in plan.conditions}
        running = {process.member for process in self._etcd.ensemble}
        if plan.status.get("readyMembers", 0) > len(running):
            raise InvariantViolation(
                f"{plan.status['readyMembers']} members are reported as ready, but {len(running)} are running"
            )
        if conditions.get("Available", ("",))[0] == "True" and self.leader() is None:
            raise InvariantViolation("the cluster is reported as available, but has no leader")
        working = {process.member for process in self._etcd.ensemble if process.leads or not process.muted}
        down = [peer.pod for peer in voters(self.config()) if peer.id not in working]
        if conditions.get("Degraded") == ("False", "Healthy") and down:
            raise InvariantViolation(f"the cluster is reported as healthy, but {down} is down")
        if {"QuorumLost", "DataLost"} & conditions.keys() and not self.ever_destroyed:
            raise InvariantViolation("data is reported as lost, but a majority has always had it")
        if (spec := self.known_spec()) is not None and (leader := self.leader()) is not None:
            for step in plan.steps:
                self._plans(step.action, spec, leader)

    def _plans(self, action, spec, leader):
        """Check that routine work neither reduces the number of copies nor starts outside the window."""
        peers = voters(leader.data.config)
        removal = isinstance(action, calls.RemoveMember) and not (action.lost or action.spoiled or action.unstarted)
        if removal and not self._ephemeral and action.id in {p.id for p in peers} and len(peers) <= spec["size"]:
            raise InvariantViolation(f"{action.pod} is removed, which leaves fewer than {spec['size']} copies")
        closed = spec.get("maintenanceWindows") and self._api.now % 600 >= 120
        if not closed or self._etcd.alarms.raised or not isinstance(action, calls.RestartMember | calls.VerifyCopies):
            return
        if isinstance(action, calls.RestartMember) and action.down:
            self._thought_down = action  # the cache may be stale, so the deletion is checked instead
        else:
            self._check_outside_window(leader, action.id)

    def _check_outside_window(self, leader, member_id):
        member = self.alive(leader).get(member_id)
        if member is not None and self._api.get(POD, member.pod).ready and member.since < self._api.now - 60:
            raise InvariantViolation(f"{member.pod} is disrupted outside the maintenance window")

    def reconciled(self, plan: Plan) -> None:
        """Record which members a completed reconcile observed."""
        if plan.status.get("phase") != "Paused":
            self.noticed.update(int(m["id"], 16) for m in plan.status.get("members", ()) if m["role"] != "Unreachable")


def is_sound(data: DataDir) -> bool:
    """Whether the data is readable and matches that of the other members."""
    return not data.differs and not data.broken
