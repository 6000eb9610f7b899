"""Elasticsearch 7.17 and later: discovery, master elections, the voting configuration and the cluster state."""

from __future__ import annotations

import random
import sys
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from es_operator.api.versions import Version
from es_operator.settings.observation import ALLOCATION_SETTING, AWARENESS_SETTING, EXCLUDE_SETTING
from tests.support.simulation.es.node import Disk, Node, startup_error
from tests.support.simulation.es.shards import ALL, Allocator, Shard
from tests.support.simulation.es.shutdown_record import Shutdown
from tests.support.simulation.trace import Trace

ABSENT = "_absent_"
"""The node ID in a voting exclusion for a node that was not in the cluster."""


@dataclass(eq=False)
class Elasticsearch:
    """The running nodes and the cluster that they form."""

    rng: random.Random
    trace: Trace
    now: Callable[[], float]
    forms: Callable[[str], None]
    """Called with the UUID of each cluster that forms."""
    running: dict[str, Node] = field(default_factory=dict)
    """The processes by pod UID."""
    members: dict[str, Node] = field(default_factory=dict)
    """The nodes in the master's cluster state, by ID. A process that has exited stays here for a moment."""
    master: Node | None = None
    uuid: str = ""
    votes: frozenset[str] = frozenset()
    """The node IDs in the voting configuration."""
    exclusions: set[tuple[str, str]] = field(default_factory=set)
    """The voting exclusions as name and ID. A node that returns on a new volume has a new ID and can vote again."""
    persistent: dict[str, Any] = field(default_factory=dict)
    transient: dict[str, Any] = field(default_factory=dict)
    shards: list[Shard] = field(default_factory=list)
    shutdown_module: bool = False
    """Whether the nodes have x-pack-shutdown, like the official images and unlike the test images."""
    shutdowns: dict[str, Shutdown] = field(default_factory=dict)
    """The shutdown records by node ID."""
    _ids: Iterator[int] = field(default_factory=lambda: iter(range(1, sys.maxsize)))

    # Processes.

    def start(
        self, name: str, uid: str, disk: Disk | None, version: Version, settings: Mapping[str, Any]
    ) -> str | Disk:
        """Start a node. Return its persistent state, or its termination message if it exits at once."""
        disk = disk or Disk(f"id-{next(self._ids)}", version)
        if message := startup_error(disk, version, settings, self.holds(disk.node_id)):
            return message
        disk.version = version
        self.running[uid] = Node(name, uid, disk, version, settings)
        return disk

    def stop(self, uid: str) -> None:
        """Stop a node. The others notice it with a delay."""
        node = self.running.pop(uid, None)
        if node is not None:
            node.ended = True

    def holds(self, node: str) -> bool:
        """Whether the volume of the node with this ID holds shards."""
        return any(node in s.started or node in s.in_sync for s in self.shards)

    # The cluster.

    def joined(self, node: Node) -> bool:
        """Whether a process is in the cluster."""
        return self.master is not None and self.members.get(node.id) is node and not node.ended

    def setting(self, name: str) -> Any:
        """Return a dynamic setting. A transient value overrides a persistent one."""
        return self.transient.get(name, self.persistent.get(name))

    @property
    def temporary_settings(self) -> dict[str, Any]:
        """The persistent settings other than awareness, which may stay set permanently."""
        return {name: value for name, value in self.persistent.items() if name != AWARENESS_SETTING}

    def round(self) -> None:
        """Advance the cluster by about a second."""
        if self.master is not None and (self.master.ended or not self.has_quorum()):
            self.trace.log("{} is no longer the master", self.master.name)
            self.master = None
        if self.master is None and not self._elect():
            return
        for node in [n for n in self.members.values() if n.ended and self.rng.random() < 0.7]:
            self.leave(node)
        for node in [n for n in self.running.values() if self.members.get(n.id) is not n]:
            if self.rng.random() < 0.6:
                self._join(node)
        self.reconfigure()
        self.allocate()

    def has_quorum(self, without: str = "") -> bool:
        """Whether a majority of the voting configuration is running, not counting the node `without` (ID)."""
        there = {n.id for n in self.running.values() if n.master and n.disk.uuid == self.uuid} - {without}
        return len(self.votes & there) * 2 > len(self.votes)

    def _elect(self) -> bool:
        if not self.has_quorum():
            self._form()
        if not self.has_quorum() or self.rng.random() < 0.3:
            return False
        voters = [n for n in self._sorted() if n.id in self.votes and n.disk.uuid == self.uuid]
        # A node that is older than the master cannot join it, so it cannot count towards its quorum.
        able = [n for n in voters if sum(v.version >= n.version for v in voters) * 2 > len(self.votes)]
        self.master = self.rng.choice(able)
        self.trace.log("{} is elected master", self.master.name)
        if self.members.get(self.master.id) is not self.master:
            self._admit(self.master)
        return True

    def _form(self) -> None:
        """Bootstrap a cluster if a majority of the initial masters is running and has never joined one."""
        new = {n.name: n for n in self._sorted() if n.master and not n.disk.uuid}
        for node in new.values():
            first = [new[name] for name in node.initial_masters if name in new]
            if node in first and len(first) * 2 > len(node.initial_masters):
                uuid = f"uuid-{next(self._ids)}"
                self.trace.log("{} form the cluster {}", [n.name for n in first], uuid)
                self.forms(uuid)
                self.uuid = uuid
                self.members = {}  # the nodes of an earlier cluster never join this one
                self.votes = frozenset(n.id for n in first)
                for one in first:
                    one.disk.uuid = uuid
                return

    def _sorted(self) -> Iterator[Node]:
        return iter(sorted(self.running.values(), key=lambda n: n.name))

    def _join(self, node: Node) -> None:
        """Admit a node, unless it belongs to another cluster or is older than every node in this one."""
        inside = [n.version for n in self.members.values() if not n.ended]
        if node.disk.uuid not in ("", self.uuid) or (inside and node.version < min(inside)):
            return
        self._admit(node)

    def _admit(self, node: Node) -> None:
        if node.id in self.members:
            self.leave(self.members[node.id])
        node.disk.uuid = self.uuid
        node.has_joined = True
        self.members[node.id] = node
        if node.id in self.shutdowns:
            self.shutdowns[node.id].seen = True
        if (node.name, ABSENT) in self.exclusions:
            self.exclusions = self.exclusions - {(node.name, ABSENT)} | {(node.name, node.id)}
        self.trace.log("{} joins", node.name)

    def leave(self, node: Node) -> None:
        """Remove a node from the cluster state."""
        self.trace.log("{} has left", node.name)
        del self.members[node.id]
        for shard in self.shards:
            shard.leave(node.id, self.now())

    def reconfigure(self) -> None:
        """Choose the largest odd voting configuration of live nodes. Source: Elasticsearch, Reconfigurator."""
        retired = {i for _, i in self.exclusions}
        live = {n.id for n in self.members.values() if n.master and not n.ended}
        leader = self.master.id if self.master is not None else ""
        able = (live | self.votes) - retired
        order = sorted(able, key=lambda i: (i not in live, i != leader, i not in self.votes, i))
        least = 3 if len(self.votes - retired) >= 3 else 1
        there = len(live - retired)
        votes = frozenset(order[: max(there - (there % 2 == 0), least)])
        if len(votes & live) * 2 > len(votes):
            self.votes = votes
        if leader not in self.votes:
            self.master = next((n for n in self.members.values() if n.id in self.votes and not n.ended), None)

    @property
    def excluded(self) -> frozenset[str]:
        """The names of the nodes that are excluded from shard allocation, by the setting or by a shutdown record."""
        removed = (n.name for i, n in self.members.items() if i in self.shutdowns and self.shutdowns[i].removes)
        return frozenset((*str(self.setting(EXCLUDE_SETTING) or "").split(","), *removed))

    @property
    def delays(self) -> dict[str, float]:
        """How long the shards of each node with a restart record wait for it."""
        return {i: record.delay for i, record in self.shutdowns.items() if not record.removes}

    @property
    def allocator(self) -> Allocator:
        return Allocator(self.rng, aware=bool(self.setting(AWARENESS_SETTING)), delays=self.delays)

    def allocate(self) -> None:
        """Run one round of shard allocation."""
        allocator = self.allocator
        enabled = str(self.setting(ALLOCATION_SETTING) or ALL)
        there = {i: n for i, n in self.members.items() if not n.ended}
        for shard in self.shards:
            if shard.nodes <= there.keys():  # otherwise the master is about to notice that a node has left
                allocator.allocate(shard, there, enabled, self.excluded, self.now())

    def write(self, shard: Shard) -> None:
        """Perform a client write."""
        shard.write({i for i, n in self.members.items() if n.ended})
