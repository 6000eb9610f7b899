"""The parts of Raft that an operator can break: logs, terms, votes, elections, and members that lost their state.

One round represents the second or two in which etcd elects a leader and replicates its log. A round is atomic. Between
rounds, members start and stop, links break, and some members become slow.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache

from etcd_operator.api.versions import Version


@dataclass(frozen=True, slots=True)
class Peer:
    """An entry of the member list."""

    id: int
    url: str
    learner: bool = False
    started: bool = False
    """Whether the member has published its client URLs."""

    @property
    def pod(self) -> str:
        """The name of the pod in the peer URL."""
        return _pod_of(self.url)


@lru_cache(maxsize=64)
def _pod_of(url: str) -> str:
    return url.partition("://")[2].partition(".")[0]


Config = Mapping[int, Peer]
"""A member list, never modified in place."""


Line = tuple[int, int]


@dataclass(frozen=True, slots=True)
class ClusterVersion:
    """The replicated cluster version and the target of a downgrade, if any."""

    line: Line | None = None
    downgrade_to: Line | None = None


@dataclass(frozen=True, slots=True, eq=False)
class Entry:
    """A log entry: a client write, a member list, a cluster version, or a new leader's empty entry."""

    term: int
    write: int = 0
    config: Config | None = None
    agreed: ClusterVersion | None = None


@dataclass(slots=True, eq=False)
class DataDir:
    """The persistent state on a member's volume."""

    cluster: int
    member: int
    log: list[Entry] = field(default_factory=list)
    commit: int = 0
    writes: int = 0
    """The number of committed client writes."""
    term: int = 0
    vote: int = 0
    config: Config = field(default_factory=dict)
    """The committed member list."""
    agreed: ClusterVersion = ClusterVersion()
    storage: Line | None = None
    """The storage version, which exists since etcd 3.6."""
    size: int = 64 << 20
    """The size of the database file in bytes."""
    history: bool = False
    """Whether the file is full of history that a compaction would discard."""
    differs: bool = False
    """Whether the data diverges from that of the other members."""
    broken: str = ""
    """The error that etcd exits with if the data is unreadable."""

    def commit_to(self, index: int) -> None:
        """Apply the entries up to `index`. The commit index never decreases."""
        for entry in self.log[self.commit : index]:
            if entry.config is not None:
                self.config = entry.config
            if entry.agreed is not None:
                self.agreed = entry.agreed
            self.writes += bool(entry.write)
        self.commit = max(self.commit, index)

    @property
    def latest(self) -> Config:
        """The newest member list in the log, committed or not."""
        return next((e.config for e in reversed(self.log) if e.config is not None), self.config)

    @property
    def changing(self) -> bool:
        """Whether a membership change is uncommitted. Raft allows only one at a time."""
        return any(e.config is not None for e in self.log[self.commit :])

    def as_new_as(self, other: DataDir) -> bool:
        """Whether this log is at least as up to date as `other`, which Raft requires for a vote."""
        return self._last >= other._last

    @property
    def _last(self) -> tuple[int, int]:
        return (self.log[-1].term if self.log else 0), len(self.log)


@dataclass(slots=True, eq=False)
class Process:
    """A running member and its volatile state."""

    pod: str
    uid: str
    data: DataDir
    version: Version
    since: float
    """The time when it last connected to its peers."""
    leader: int = 0
    """The ID of the leader that it knows of."""
    leads: bool = False
    match: dict[int, int] = field(default_factory=dict)
    """The leader's match index for each follower."""
    slow: bool = False
    """Whether it replicates only one entry at a time."""
    fresh: bool = False
    """Whether it is slow until it has caught up for the first time."""
    ended: str = ""
    """The termination message, if it exited by itself."""
    serves: bool = False
    """Whether it answers clients, which it does only once it has had a leader."""
    muted: bool = False
    """Whether its messages are lost, although it still receives its leader's heartbeats."""

    @property
    def member(self) -> int:
        """The member ID."""
        return self.data.member


def majority(of: int) -> int:
    """Return the quorum size for a number of voters."""
    return of // 2 + 1


def voters(config: Config) -> list[Peer]:
    """Return the members that are not learners."""
    return [p for p in config.values() if not p.learner]


class Ensemble:
    """All running members, and the links between them."""

    def __init__(
        self, rng: random.Random, linked: Callable[[Process, Process], bool], elected: Callable[[Process], None]
    ) -> None:
        self._rng = rng
        self._linked = linked
        self._elected = elected
        self.by_pod: dict[str, Process] = {}

    def __iter__(self) -> Iterator[Process]:
        return iter(list(self.by_pod.values()))

    def round(self) -> None:
        """Detect lost leaders, hold elections and replicate."""
        self.notice()
        self._elect()
        for process in self:
            if process.leads:
                self.replicate(process)

    def reach(self, one: Process, peer: Peer) -> Process | None:
        """Return a peer's process if `one` can reach it. A different member in the peer's pod does not count."""
        other = self.by_pod.get(peer.pod)
        if other is None or other.data.member != peer.id or other.data.cluster != one.data.cluster:
            return None
        return other if other is one or (self._linked(one, other) and not (one.muted or other.muted)) else None

    def has_quorum(self, leader: Process) -> bool:
        """Whether a leader reaches a majority of the voters, including itself."""
        peers = voters(leader.data.config)
        return sum(self.reach(leader, p) is not None for p in peers) >= majority(len(peers))

    def leader_of(self, process: Process) -> Process | None:
        """Return the leader that a member follows, if that leader has a quorum."""
        found = self._followed(process)
        return found if found is not None and self.has_quorum(found) else None

    def _followed(self, process: Process) -> Process | None:
        if process.leads:
            return process
        peer = process.data.config.get(process.leader)
        found = self.reach(process, peer) if peer is not None else self._by_id(process.leader)
        return found if found is not None and found.leads else None

    def notice(self) -> None:
        """Make leaders without a quorum step down, and followers forget unreachable leaders (CheckQuorum, leases)."""
        for process in self:
            if process.leads and not self.has_quorum(process):
                process.leads = False
                process.leader = 0
                process.match = {}
        for process in self:
            if process.leader and not process.leads and not self._hears_leader(process):
                process.leader = 0

    def _hears_leader(self, process: Process) -> bool:
        if not process.muted:
            return self._followed(process) is not None
        leader = self._by_id(process.leader)
        return leader is not None and leader.leads and self._linked(leader, process)

    def _elect(self) -> None:
        candidates = [p for p in self if not p.leader]
        self._rng.shuffle(candidates)
        for process in candidates:
            if not process.leader and self._rng.random() > 0.1:
                self._campaign(process)

    def _campaign(self, candidate: Process) -> None:
        mine = candidate.data
        me = mine.config.get(mine.member)
        if me is None or me.learner:
            return
        peers = voters(mine.config)
        reached = [q for p in peers if (q := self.reach(candidate, p)) is not None]
        granting = [q for q in reached if q is candidate or (not q.leader and mine.as_new_as(q.data))]
        if len(granting) < majority(len(peers)):
            return
        self.make_leader(candidate, max(q.data.term for q in reached) + 1, granting)

    def make_leader(self, leader: Process, term: int, granting: list[Process]) -> None:
        """Install a leader with these votes."""
        for process in granting:
            process.data.term = term
            process.data.vote = leader.member
        leader.leads, leader.leader, leader.match, leader.serves = True, leader.member, {}, True
        leader.data.log.append(Entry(term))
        self._elected(leader)
        self.replicate(leader)

    def propose(self, leader: Process, entry: Entry) -> bool:
        """Append and replicate an entry. Return whether it is committed; if not, it may still be committed later."""
        leader.data.log.append(entry)
        index = len(leader.data.log)
        self.replicate(leader)
        return leader.data.commit >= index

    def replicate(self, leader: Process) -> None:
        """Replicate the log and advance the commit index. The second pass tells the followers the new index."""
        for _ in range(2):
            for peer in leader.data.config.values():
                if peer.id != leader.member and leader.leads:
                    other = self.reach(leader, peer)
                    if other is not None and not other.ended:
                        self._append(leader, other)
            if leader.leads:
                self._count(leader)
        if leader.member not in leader.data.config:
            leader.leads = False
            leader.leader = 0

    def _append(self, leader: Process, other: Process) -> None:
        theirs = other.data
        mine = leader.data
        if theirs.term > mine.term:
            leader.leads = False
            leader.leader = 0
            leader.match = {}
            return
        if theirs.term < mine.term:
            theirs.term = mine.term
            theirs.vote = 0
            other.leads = False
        other.leader = leader.member
        other.serves = True
        known = leader.match.get(other.member, 0)
        if len(theirs.log) < min(known, mine.commit):
            other.ended = f"tocommit({known}) is out of range [lastIndex({len(theirs.log)})]"
            return
        shared = _shared(mine.log, theirs.log)
        if shared < len(theirs.log):
            if shared < theirs.commit:
                raise LogDiverged(f"{other.pod} would have to discard committed entries")
            del theirs.log[shared:]
        until = shared + 1 if other.slow or other.fresh else len(mine.log)
        theirs.log += mine.log[shared:until]
        other.fresh = other.fresh and len(theirs.log) < len(mine.log)
        leader.match[other.member] = len(theirs.log)
        theirs.commit_to(min(len(theirs.log), mine.commit))

    def _count(self, leader: Process) -> None:
        data = leader.data
        peers = voters(data.config)
        have = sorted(
            (len(data.log) if p.id == data.member else leader.match.get(p.id, 0) for p in peers), reverse=True
        )
        index = have[majority(len(peers)) - 1] if have else 0
        if index > data.commit and data.log[index - 1].term == data.term:
            data.commit_to(index)

    def _by_id(self, member: int) -> Process | None:
        return next((p for p in self.by_pod.values() if p.data.member == member), None) if member else None


class LogDiverged(AssertionError):
    """Committed histories diverge, which Raft rules out unless a member loses its persistent state."""


def _shared(one: list[Entry], other: list[Entry]) -> int:
    """Return the length of the common prefix of two logs."""
    index = min(len(one), len(other))
    while index and one[index - 1] is not other[index - 1]:
        index -= 1
    return index
