"""Shards and their allocation, as far as they matter to an operator.

A copy is identified by its node's ID, which is stored on the volume. Every started copy takes part in each write. A
copy that misses a write becomes stale, and only an in-sync copy can become the primary.
"""

from __future__ import annotations

import math
import random
from collections.abc import Mapping
from dataclasses import dataclass, field

from es_operator.api.versions import Version
from tests.support.simulation.es.node import Node

DELAYED = 60.0  # seconds that Elasticsearch waits for a departed node before it rebuilds its replicas elsewhere
ALL = "all"
PRIMARIES = "primaries"
NONE = "none"

Members = Mapping[str, Node]
"""The nodes in the cluster, by ID."""


@dataclass(eq=False)
class Shard:
    """One shard of an index."""

    index: str
    number: int
    replicas: int
    created: Version
    primary: str = ""
    started: set[str] = field(default_factory=set)
    building: dict[str, float] = field(default_factory=dict)
    """The completion time of each initializing replica, by node."""
    moving: dict[str, tuple[str, float]] = field(default_factory=dict)
    """The target and completion time of each relocation, by source. The source keeps a full copy until then."""
    in_sync: set[str] = field(default_factory=set)
    """The nodes whose volumes hold every write."""
    left: dict[str, float] = field(default_factory=dict)
    """The time at which each node with a copy left the cluster."""

    @property
    def missing(self) -> int:
        """The number of unassigned copies."""
        return max(0, self.replicas + 1 - len(self.started) - len(self.building))

    @property
    def settled(self) -> bool:
        """Whether no copy is initializing or relocating."""
        return not self.building and not self.moving

    @property
    def nodes(self) -> set[str]:
        """The nodes that hold or are receiving a copy."""
        return self.started | self.building.keys() | {target for target, _ in self.moving.values()}

    def delayed(self, now: float, delays: Mapping[str, float]) -> int:
        """Return the number of unassigned copies that wait for their node to return, which `delays` may prolong."""
        waits = (now - since < max(DELAYED, delays.get(node, 0.0)) for node, since in self.left.items())
        return min(self.missing, sum(waits))

    def write(self, ended: set[str]) -> None:
        """Perform a client write. A node that has exited misses it, even if the master has not noticed yet."""
        if self.primary and self.primary not in ended:
            self.in_sync = self.started - ended

    def leave(self, node: str, now: float) -> None:
        """Handle a node that has left the cluster."""
        self.building.pop(node, None)
        self.moving = {a: (b, due) for a, (b, due) in self.moving.items() if node not in (a, b)}
        if node in self.started:
            self.started.discard(node)
            self.left[node] = now
        if self.primary == node:
            self.primary = min(self.started, default="")
        if not self.started:
            self.building.clear()  # there is no source left to recover from

    def resize(self, replicas: int) -> None:
        """Change the number of replicas, and drop surplus copies at once."""
        self.replicas = replicas
        self.building.clear()
        for node in sorted(self.started - {self.primary})[replicas:]:
            self.started.discard(node)
            self.in_sync.discard(node)
            self.moving.pop(node, None)


@dataclass(eq=False)
class Allocator:
    """Assigns copies to nodes. Sources: Elasticsearch, "Cluster-level shard allocation" and its AllocationDeciders."""

    rng: random.Random
    aware: bool = False
    """Whether allocation awareness by Kubernetes node is enabled."""
    delays: Mapping[str, float] = field(default_factory=dict)
    """The allocation delay of each node that has a restart record."""

    def allocate(self, shard: Shard, members: Members, enabled: str, excluded: frozenset[str], now: float) -> None:
        """Run one round of allocation for one shard."""
        self._finish(shard, now)
        if not shard.started:
            self._start_primary(shard, members, enabled, excluded)
            return
        room = [i for i in sorted(members) if self.takes(shard, members, i, excluded)]
        if shard.missing and enabled == ALL:
            self._build(shard, [i for i in room if self.spreads(shard, members, i)], now)
        leaving = [i for i in sorted(shard.started) if members[i].name in excluded and i not in shard.moving]
        if leaving and room and (enabled == ALL or (enabled == PRIMARIES and leaving[0] == shard.primary)):
            self._move(shard, leaving[0], [i for i in room if self.spreads(shard, members, i, leaving[0])], now)

    def spreads(self, shard: Shard, members: Members, node: str, source: str = "") -> bool:
        """Whether awareness lets a node take a copy: a new one, or the one that leaves `source`."""
        if not self.aware:
            return True
        machine = members[node].machine
        machines = {n.machine for n in members.values() if n.data and n.machine}
        there = sum(members[i].machine == machine for i in shard.nodes - {source})
        return bool(machine) and there < math.ceil((shard.replicas + 1) / len(machines))

    def _finish(self, shard: Shard, now: float) -> None:
        for node in [n for n, due in shard.building.items() if now >= due]:
            del shard.building[node]
            shard.started.add(node)
            shard.in_sync.add(node)
        for source, (target, due) in list(shard.moving.items()):
            if now >= due:
                del shard.moving[source]
                for copies in (shard.started, shard.in_sync):
                    copies.discard(source)
                    copies.add(target)
                shard.primary = target if shard.primary == source else shard.primary

    def _start_primary(self, shard: Shard, members: Members, enabled: str, excluded: frozenset[str]) -> None:
        """Start the primary from an in-sync copy. A new index starts on any data node that is not excluded."""
        has = [i for i in sorted(members) if i in shard.in_sync and members[i].data]
        if not shard.in_sync and enabled != NONE:
            has = [i for i, node in sorted(members.items()) if node.data and node.name not in excluded]
        if has and (enabled != NONE or not shard.in_sync) and self.rng.random() < 0.7:
            shard.primary = self.rng.choice(has)
            shard.started.add(shard.primary)
            shard.in_sync.add(shard.primary)
            shard.left.pop(shard.primary, None)

    def _build(self, shard: Shard, room: list[str], now: float) -> None:
        back = [i for i in room if i in shard.left]
        if back:
            shard.building[back[0]] = now + self.rng.uniform(1.0, 8.0)  # the node already has most of the data
            del shard.left[back[0]]
        elif room and not shard.delayed(now, self.delays):
            shard.building[self.rng.choice(room)] = now + self.rng.uniform(4.0, 40.0)
            shard.left.clear()

    def _move(self, shard: Shard, source: str, room: list[str], now: float) -> None:
        free = [i for i in room if i not in shard.building]
        if free:
            shard.moving[source] = (self.rng.choice(free), now + self.rng.uniform(4.0, 40.0))

    def takes(self, shard: Shard, members: Members, node: str, excluded: frozenset[str]) -> bool:
        """Whether a data node can take a copy: it has none, is not excluded, and is not older than the primary."""
        here = members[node]
        newest = members[shard.primary].version
        return here.data and here.name not in excluded and node not in shard.nodes and here.version >= newest
