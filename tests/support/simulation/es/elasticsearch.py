"""Elasticsearch from 7.17 on: nodes that find each other, masters and their votes, and the state that they agree on."""

from __future__ import annotations

import itertools
import random
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from es_operator.api.versions import Version
from es_operator.observation.settings import ALLOCATION_SETTING, AWARENESS_SETTING, EXCLUDE_SETTING
from tests.support.simulation.es.node import Disk, Node, refuses_to_start
from tests.support.simulation.es.shards import ALL, Allocator, Shard
from tests.support.simulation.trace import Trace

ABSENT = "_absent_"
"""The ID in an exclusion from voting of a node that was not there."""


@dataclass(eq=False)
class Elasticsearch:
    """All nodes that run, and the cluster that they form."""

    rng: random.Random
    story: Trace
    now: Callable[[], float]
    forms: Callable[[str], None]
    """Told of each cluster that is formed."""
    running: dict[str, Node] = field(default_factory=dict)
    """Processes by their pods' UIDs."""
    members: dict[str, Node] = field(default_factory=dict)
    """Who is in the cluster as the master has it, by ID: for a moment that may be a process which has ended."""
    master: Node | None = None
    uuid: str = ""
    votes: frozenset[str] = frozenset()
    """The voting configuration: IDs of the nodes of which a majority decides."""
    exclusions: set[tuple[str, str]] = field(default_factory=set)
    """Nodes that shall not vote, by name and ID. One that comes back on a new volume has another ID, and votes."""
    persistent: dict[str, Any] = field(default_factory=dict)
    transient: dict[str, Any] = field(default_factory=dict)
    shards: list[Shard] = field(default_factory=list)
    _ids: itertools.count[int] = field(default_factory=lambda: itertools.count(1))

    # Processes.

    def start(
        self, name: str, uid: str, disk: Disk | None, version: Version, settings: Mapping[str, Any]
    ) -> str | Disk:
        """Start a node. Its last words where it ends at once, else what it keeps on its volume."""
        disk = disk or Disk(f"id-{next(self._ids)}", version)
        if words := refuses_to_start(disk, version, settings, self.holds(disk.node_id)):
            return words
        disk.version = version
        self.running[uid] = Node(name, uid, disk, version, settings)
        return disk

    def stop(self, uid: str) -> None:
        """End a node. The others find out by and by."""
        node = self.running.pop(uid, None)
        if node is not None:
            node.ended = True

    def holds(self, node: str) -> bool:
        """Whether the volume of a node (ID) has shards."""
        return any(node in s.started or node in s.in_sync for s in self.shards)

    # The cluster.

    def joined(self, node: Node) -> bool:
        """Whether a process is in the cluster."""
        return self.master is not None and self.members.get(node.id) is node and not node.ended

    def setting(self, name: str) -> Any:
        """A dynamic setting; transient ones win."""
        return self.transient.get(name, self.persistent.get(name))

    @property
    def temporary_settings(self) -> dict[str, Any]:
        """Persistent settings other than awareness, which may stay for as long as the cluster lives."""
        return {name: value for name, value in self.persistent.items() if name != AWARENESS_SETTING}

    def round(self) -> None:
        """What the nodes do every second or so."""
        if self.master is not None and (self.master.ended or not self.decides()):
            self.story.say("{} is master no more", self.master.name)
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

    def decides(self, without: str = "") -> bool:
        """Whether a majority of those who vote runs; without one of them (ID)."""
        there = {n.id for n in self.running.values() if n.master and n.disk.uuid == self.uuid} - {without}
        return len(self.votes & there) * 2 > len(self.votes)

    def _elect(self) -> bool:
        if not self.decides():
            self._form()
        if not self.decides() or self.rng.random() < 0.3:
            return False
        voters = [n for n in self._sorted() if n.id in self.votes and n.disk.uuid == self.uuid]
        # whoever is older than the master is not let in, and could not vote for what it says
        able = [n for n in voters if sum(v.version >= n.version for v in voters) * 2 > len(self.votes)]
        self.master = self.rng.choice(able)
        self.story.say("{} is elected master", self.master.name)
        if self.members.get(self.master.id) is not self.master:
            self._admit(self.master)
        return True

    def _form(self) -> None:
        """Nodes that never were in a cluster form one where they are a majority of those who may."""
        new = {n.name: n for n in self._sorted() if n.master and not n.disk.uuid}
        for node in new.values():
            first = [new[name] for name in node.first_masters if name in new]
            if node in first and len(first) * 2 > len(node.first_masters):
                uuid = f"uuid-{next(self._ids)}"
                self.story.say("{} form the cluster {}", [n.name for n in first], uuid)
                self.forms(uuid)
                self.uuid, self.votes = uuid, frozenset(n.id for n in first)
                for one in first:
                    one.disk.uuid = uuid
                return

    def _sorted(self) -> Iterator[Node]:
        return iter(sorted(self.running.values(), key=lambda n: n.name))

    def _join(self, node: Node) -> None:
        """A node that is older than all who are there is not let in, nor one of another cluster."""
        inside = [n.version for n in self.members.values() if not n.ended]
        if node.disk.uuid not in ("", self.uuid) or (inside and node.version < min(inside)):
            return
        self._admit(node)

    def _admit(self, node: Node) -> None:
        if node.id in self.members:
            self.leave(self.members[node.id])
        node.disk.uuid = self.uuid
        self.members[node.id] = node
        if (node.name, ABSENT) in self.exclusions:
            self.exclusions = self.exclusions - {(node.name, ABSENT)} | {(node.name, node.id)}
        self.story.say("{} joins", node.name)

    def leave(self, node: Node) -> None:
        """The master notices that a node is gone."""
        self.story.say("{} has left", node.name)
        del self.members[node.id]
        for shard in self.shards:
            shard.leave(node.id, self.now())

    def reconfigure(self) -> None:
        """Who votes from now on: as many as are there, but an odd number. Source: Elasticsearch, Reconfigurator."""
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
        """Names of the nodes that no shard may be on."""
        return frozenset(str(self.setting(EXCLUDE_SETTING) or "").split(","))

    @property
    def allocator(self) -> Allocator:
        return Allocator(self.rng, aware=bool(self.setting(AWARENESS_SETTING)))

    def allocate(self) -> None:
        """Copies go where they belong."""
        allocator, enabled = self.allocator, str(self.setting(ALLOCATION_SETTING) or ALL)
        there = {i: n for i, n in self.members.items() if not n.ended}
        for shard in self.shards:
            if shard.nodes <= there.keys():  # else the master is about to notice that somebody has left
                allocator.tend(shard, there, enabled, self.excluded, self.now())

    def write(self, shard: Shard) -> None:
        """A client writes."""
        shard.write({i for i, n in self.members.items() if n.ended})
