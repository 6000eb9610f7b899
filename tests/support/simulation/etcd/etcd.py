"""The simulated etcd server: member startup, the checks before a member joins, and the API."""

from __future__ import annotations

import random
import sys
import zlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace

from etcd_operator.api.versions import Version
from etcd_operator.client.cluster import EtcdError, MemberListEntry, MemberStatus, UnhealthyClusterError
from etcd_operator.cluster.state import INITIAL_CLUSTER, INITIAL_STATE
from tests.support.simulation.etcd.alarms import IN_USE, Alarms
from tests.support.simulation.etcd.cluster_version import STORAGE_VERSION_SINCE, startup_error, update_versions
from tests.support.simulation.etcd.raft import (
    ClusterVersion,
    Config,
    DataDir,
    Ensemble,
    Entry,
    Line,
    Peer,
    Process,
    majority,
    voters,
)
from tests.support.simulation.trace import Trace

ENTRIES = 700  # raft entries that one simulated write represents
HEALTH_INTERVAL = 5.0  # seconds that members must be connected before etcd accepts a membership change
READY = 0.9  # the fraction of the leader's log that a learner needs for promotion


@dataclass(eq=False)
class Etcd:
    """The running members of one cluster."""

    rng: random.Random
    trace: Trace
    ensemble: Ensemble
    now: Callable[[], float]
    joins: Callable[[DataDir, Config], None]
    """Called when a member starts without data, with the member list that it joins (empty if it bootstraps)."""
    crashed: Callable[[Process], None]
    writes: int = 0
    alarms: Alarms = field(default_factory=Alarms)
    acknowledged: list[int] = field(default_factory=list)
    _ids: Iterator[int] = field(default_factory=lambda: iter(range(0xA1, sys.maxsize)))

    # Startup.

    def start(
        self, pod: str, uid: str, url: str, data: DataDir | None, env: Mapping[str, str], version: Version
    ) -> str | Process:
        """Start a member. Return its termination message if it exits at once."""
        listed = dict(p.partition("=")[::2] for p in env.get(INITIAL_CLUSTER, "").split(",") if "=" in p)
        if data is None and pod not in listed:  # VerifyJoinExisting runs before any peer is asked
            return "couldn't find local name in the initial cluster configuration"
        if why_not := startup_error(data, self._agreed() if data is None else None, version):
            return why_not
        if data is not None and data.broken:
            return data.broken
        if data is not None and self._removed(data):
            return "the member has been permanently removed from the cluster"
        kept = self._first_start(listed, url, env) if data is None else data
        if isinstance(kept, str):
            return kept
        process = Process(pod, uid, kept, version, self.now())
        process.fresh = not kept.log and self.rng.random() < 0.5
        self.ensemble.by_pod[pod] = process
        self.trace.log("{} runs as member {:x}, {} entries", pod, kept.member, len(kept.log))
        return process

    def _first_start(self, listed: Mapping[str, str], url: str, env: Mapping[str, str]) -> DataDir | str:
        remote = self._remote(set(listed.values()), url)
        if env.get(INITIAL_STATE) != "new":
            return self._join(listed, url, remote)
        if remote is not None and any(p.url == url and p.started for p in remote.data.config.values()):
            return "member has already been bootstrapped"
        peers = {initial_member_id(u): Peer(initial_member_id(u), u) for u in listed.values()}
        data = DataDir(initial_member_id(",".join(sorted(listed.values()))), initial_member_id(url), config=peers)
        entry = _INITIAL_ENTRIES.setdefault((data.cluster, tuple(listed.values())), Entry(1, config=peers))
        data.log.append(entry)
        data.term = data.commit = 1
        self.joins(data, {})
        return data

    def _join(self, listed: Mapping[str, str], url: str, remote: Process | None) -> DataDir | str:
        if remote is None:
            return "cannot fetch cluster info from peer urls"
        config = remote.data.config
        if len(config) != len(listed) or {p.url for p in config.values()} != set(listed.values()):
            return "error validating peerURLs: member count is unequal"
        me = next(p for p in config.values() if p.url == url)
        data = DataDir(remote.data.cluster, me.id)
        self.joins(data, config)
        return data

    def _remote(self, urls: set[str], mine: str) -> Process | None:
        """Return a peer that can serve the member list, which needs no quorum."""
        found = [
            p for p in self.ensemble
            if any(q.url in urls and q.url != mine and q.pod == p.pod for q in p.data.config.values())
        ]  # fmt: skip
        return max(found, key=lambda p: p.data.commit, default=None)

    def _agreed(self) -> ClusterVersion | None:
        leader = next((p for p in self.ensemble if p.leads), None)
        return leader.data.agreed if leader is not None else None

    def _removed(self, data: DataDir) -> bool:
        return any(
            p.data.cluster == data.cluster and data.member not in p.data.config and p.data.commit > data.commit
            and data.config
            for p in self.ensemble
        )  # fmt: skip

    def stop(self, uid: str) -> None:
        """Stop the member in the pod with this UID."""
        for pod, process in list(self.ensemble.by_pod.items()):
            if process.uid == uid:
                del self.ensemble.by_pod[pod]

    # Running.

    def round(self) -> None:
        """Run elections and replication, let new members publish themselves, and stop removed members."""
        self.ensemble.round()
        update_versions(self.ensemble)
        for process in self.ensemble:
            me = process.data.config.get(process.member)
            if me is not None and not me.started:
                self._publish(process, me)
            if not process.ended and self._removed(process.data):
                process.ended = "the member has been permanently removed from the cluster"
            if process.ended:
                self.stop(process.uid)
                self.crashed(process)

    def _publish(self, process: Process, me: Peer) -> None:
        """Mark a member as started. This has no effect if the member was just removed and does not know it yet.

        Source: etcd, RaftCluster.UpdateAttributes: "skipped attributes update of removed member".
        """
        leader = self.ensemble.leader_of(process)
        if leader is not None and me.id in leader.data.config and not leader.data.changing:
            config = leader.data.config
            self.ensemble.propose(leader, Entry(leader.data.term, config={**config, me.id: replace(me, started=True)}))

    def write(self) -> None:
        """Perform a client write, which is acknowledged if it is committed."""
        leaders = [p for p in self.ensemble if p.leads]
        if leaders and not self.alarms.stop_writes:
            leader = self.rng.choice(leaders)
            self.writes += 1
            if self.ensemble.propose(leader, Entry(leader.data.term, write=self.writes)):
                self.acknowledged.append(self.writes)

    def advance_log(self, leader: Process, entries: int) -> None:
        """Append entries that change no data."""
        for _ in range(-(-entries // ENTRIES)):
            self.ensemble.propose(leader, Entry(leader.data.term))

    # The API of one member.

    def status(self, process: Process, address: str) -> MemberStatus:
        """Maintenance.Status."""
        me = process.data.config.get(process.member)
        data = process.data
        states = process.version.line >= STORAGE_VERSION_SINCE
        target = data.agreed.downgrade_to
        return MemberStatus(
            address=address,
            member_id=process.member,
            cluster_id=process.data.cluster,
            leader_id=process.leader,
            version=str(process.version),
            raft_index=len(process.data.log) * ENTRIES,
            learner=me is not None and me.learner,
            revision=data.writes,
            db_size=data.size,
            db_size_in_use=data.size if data.history else IN_USE,
            errors=tuple(f"alarm:{a.name}" for a in self.alarms.listed()),
            storage_version=_format_version(data.storage) if states else "",
            downgrade_to=_format_version(target) if states else "",
        )

    def members(self, process: Process) -> tuple[MemberListEntry, ...]:
        """Cluster.MemberList, linearizable."""
        return self.local_members(self.leader(process))

    def local_members(self, process: Process) -> tuple[MemberListEntry, ...]:
        """Cluster.MemberList, served from this member's local state."""
        return tuple(map(_list_entry, process.data.config.values()))

    def leader(self, process: Process) -> Process:
        """Return a member's leader. Raises EtcdError if it has none with a quorum."""
        found = self.ensemble.leader_of(process)
        if found is None:
            raise EtcdError(f"{process.pod}: etcdserver: no leader")
        return found

    def add_learner(self, process: Process, url: str) -> int:
        """Cluster.MemberAdd."""
        leader = self.leader(process)
        config = leader.data.config
        if any(p.url == url for p in config.values()):
            raise EtcdError("etcdserver: Peer URLs already exists")
        if any(p.learner for p in config.values()):
            raise EtcdError("etcdserver: too many learner members in cluster")
        if any(self._connected(leader, p) is None for p in voters(config)) and len(config) > 1:
            raise UnhealthyClusterError("etcdserver: unhealthy cluster")
        new = next(self._ids)
        self._change(leader, {**config, new: Peer(new, url, learner=True)})
        return new

    def add_voter(self, process: Process, url: str) -> None:
        """Cluster.MemberAdd without isLearner, which only the source of an import uses."""
        leader = self.leader(process)
        peers = voters(leader.data.config)
        if len(peers) > 1 and sum(p.started for p in peers) < majority(len(peers) + 1):
            raise EtcdError("etcdserver: re-configuration failed due to not enough started members")
        if any(self._connected(leader, p) is None for p in peers):
            raise UnhealthyClusterError("etcdserver: unhealthy cluster")
        new = next(self._ids)
        self._change(leader, {**leader.data.config, new: Peer(new, url)})

    def promote(self, process: Process, member: int) -> None:
        """Cluster.MemberPromote."""
        leader = self.leader(process)
        config = leader.data.config
        learner = config.get(member)
        if learner is None or not learner.learner:
            raise EtcdError("etcdserver: can only promote a learner member")
        if leader.match.get(member, 0) < READY * len(leader.data.log):
            raise EtcdError("etcdserver: can only promote a learner member which is in sync with leader")
        self._change(leader, {**config, member: replace(learner, learner=False)})

    def remove(self, process: Process, member: int) -> None:
        """Cluster.MemberRemove, including etcd's own safety checks."""
        leader = self.leader(process)
        config = leader.data.config
        if member not in config:
            raise EtcdError("etcdserver: member not found")
        peers = voters(config)
        if not config[member].learner:
            started = sum(p.started for p in peers if p.id != member)
            if len(peers) > 1 and started < majority(len(peers) - 1):
                raise EtcdError("etcdserver: re-configuration failed due to not enough started members")
            active = sum(self._connected(leader, p) is not None for p in peers)
            if self.ensemble.reach(leader, config[member]) is not None and active - 1 < 1 + (len(peers) - 1) // 2:
                raise UnhealthyClusterError("etcdserver: unhealthy cluster")
        self._change(leader, {i: p for i, p in config.items() if i != member})

    def move_leader(self, process: Process, member: int) -> None:
        """Maintenance.MoveLeader."""
        if not process.leads:
            raise EtcdError("etcdserver: not leader")
        peer = process.data.config.get(member)
        target = None if peer is None or peer.learner else self.ensemble.reach(process, peer)
        if target is None:
            raise EtcdError("etcdserver: bad leader transferee")
        self.ensemble.replicate(process)
        if not target.data.as_new_as(process.data):
            raise EtcdError("etcdserver: request timed out, leader transfer took too long")
        process.leads = False
        process.match = {}
        self.ensemble.make_leader(target, process.data.term + 1, [process, target])

    def _change(self, leader: Process, config: Config) -> None:
        if leader.data.changing:
            raise EtcdError("etcdserver: request timed out")
        if not self.ensemble.propose(leader, Entry(leader.data.term, config=config)):
            raise EtcdError("etcdserver: request timed out")

    def _connected(self, leader: Process, peer: Peer) -> Process | None:
        found = self.ensemble.reach(leader, peer)
        return found if found is not None and (found is leader or self.now() - found.since >= HEALTH_INTERVAL) else None


_INITIAL_ENTRIES: dict[tuple[int, tuple[str, ...]], Entry] = {}
"""The first log entry, which all initial members share because they derive it from the same member list."""


def initial_member_id(url: str) -> int:
    """Return the ID of an initial member, which every member can compute from the peer URL."""
    return zlib.crc32(url.encode())


def _list_entry(peer: Peer) -> MemberListEntry:
    published = (peer.pod, (peer.url.replace(":2380", ":2379"),)) if peer.started else ()
    return MemberListEntry(peer.id, (peer.url,), peer.learner, peer.started, *published)


def _format_version(line: Line | None) -> str:
    return "" if line is None else f"{line[0]}.{line[1]}.0"
