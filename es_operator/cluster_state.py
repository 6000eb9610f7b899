"""What Elasticsearch reports about its nodes, shards and settings."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import cached_property
from typing import TypeVar

from msgspec import Struct, field

from es_operator.exclusions import Exclusions, exclusions
from es_operator.health import Health
from es_operator.nodes import Node, may_hold
from es_operator.upgrade.seen import Survey
from es_operator.votes import Votes
from es_operator.watermark import Disk, Watermark

K = TypeVar("K", bound=Hashable)
NO_CLUSTER = "_na_"  # the UUID that a node gives before it has ever been in a cluster
ALLOCATION = "cluster.routing.allocation.enable"
EXCLUDED = "cluster.routing.allocation.exclude._name"
AWARENESS = "cluster.routing.allocation.awareness.attributes"
MINIMUM_MASTERS = "discovery.zen.minimum_master_nodes"
CLOSED = "CLOSED"  # state of copies of a closed index that Elasticsearch does not look after


class Copy(Struct, frozen=True):
    """A copy of a shard."""

    index: str
    shard: str
    state: str
    node: str = ""
    primary: bool = False
    target: str = ""
    """The node that it moves to."""
    why: str = ""
    """For what reason it has no place, in Elasticsearch's word; told only where the cluster is not green."""
    since: float = 0.0
    """When it lost that, in seconds since the epoch."""


class Cluster(Struct, frozen=True, kw_only=True, dict=True):
    """What Elasticsearch itself answers."""

    uuid: str
    health: Health | None = None
    """None while no master is elected."""
    nodes: tuple[Node, ...] = ()
    settings: dict[str, str] = field(default_factory=dict)
    """Dynamic settings, flat; transient ones win."""
    votes: Votes = Votes()
    copies: tuple[Copy, ...] | None = None
    """Asked for only when a node is to go."""
    disks: tuple[Disk, ...] = ()
    watermark: Watermark = Watermark()
    """Asked for with the disks."""
    least_copies: dict[str, int] = field(default_factory=dict)
    """Of indices that have as many as there are nodes for them. Asked for with the disks."""
    tiers: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """Which data tiers indices prefer. Asked for only when a node is to restart and a copy has no place."""
    explanation: str = ""
    """Why a shard cannot leave a draining node, as Elasticsearch explains it."""
    snapshots: tuple[str, ...] = ()
    """Snapshots that are being taken. Asked for only when a node is to restart."""
    survey: Survey | None = None
    """Asked for only when another major version is wanted."""
    full: tuple[str, ...] = ()
    """Indices that take no writes, because a disk with a copy of them was nearly full."""
    has_room_again: bool = False
    """Whether no disk is any more. Asked for only where nobody but the operator lets such indices take writes again."""
    s3_plugin: dict[str, bool] = field(default_factory=dict)
    """Whether each node has repository-s3. Requested only where S3 keys are needed and the version lacks it."""

    @property
    def formed(self) -> bool:
        """Whether there is an elected master."""
        return self.uuid not in ("", NO_CLUSTER) and self.health is not None

    def node(self, name: str) -> Node | None:
        """The joined node of this name."""
        return next((n for n in self.nodes if n.name == name), None)

    def homes(self, index: str) -> Sequence[Node]:
        """The nodes on which an index may get copies: those of its tier that are not to go.

        One that a person excluded is among them: he can let it have some again.
        """
        return [n for n in may_hold(self.tiers.get(index, ()), self.nodes) if n.name not in self.excluded]

    def may_hold_what_is_missing(self, name: str) -> bool:
        """On red a node that just came back may have the only copy of a shard, which the master has yet to find."""
        node, healthy = self.node(name), self.health is not None and self.health.status != "red"
        return not healthy and (node is None or node.data)

    def is_complete_without(self, name: str) -> bool:
        """Whether a master is elected and every shard has a started copy, although this node is not in the cluster."""
        return self.health is not None and self.health.status != "red" and self.node(name) is None

    @cached_property
    def exclusions(self) -> Exclusions:
        """Which nodes get no shard."""
        return exclusions(self.settings.get(EXCLUDED, ""))

    @property
    def excluded(self) -> frozenset[str]:
        """The nodes that the operator moves shards away from."""
        return self.exclusions.ours

    @property
    def allocation(self) -> str:
        """Which shards may be allocated: all, primaries, new_primaries or none."""
        return self.settings.get(ALLOCATION, "all")

    @cached_property
    def _by_node(self) -> dict[str, list[Copy]]:
        found = _grouped(self.copies or (), lambda copy: copy.node)
        for copy in (c for c in self.copies or () if c.target):
            found.setdefault(copy.target, []).append(copy)
        return found

    @cached_property
    def _by_shard(self) -> dict[tuple[str, str], list[Copy]]:
        return _grouped(self.copies or (), lambda copy: (copy.index, copy.shard))

    def copies_on(self, node: str) -> Sequence[Copy]:
        """The copies that a node holds, and those that move to it: it may have all of them a moment later."""
        return self._by_node.get(node, ())

    def copies_of(self, one: Copy) -> Sequence[Copy]:
        """All copies of a shard, this one and unassigned ones too."""
        return self._by_shard.get((one.index, one.shard), ())


def _grouped(copies: Iterable[Copy], by: Callable[[Copy], K]) -> dict[K, list[Copy]]:
    groups: dict[K, list[Copy]] = defaultdict(list)
    for copy in copies:
        groups[by(copy)].append(copy)
    return groups
