"""What Elasticsearch reports about its health, nodes, shards and voting configuration."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import cached_property
from typing import Literal, TypeVar

from msgspec import Struct, field

from es_operator.observation import settings as setting
from es_operator.observation.upgrade import UpgradeObservation

DATA_ROLE_LETTERS = frozenset("dcfhsw")
TIER_LETTERS = {"data_content": "s", "data_hot": "h", "data_warm": "w", "data_cold": "c", "data_frozen": "f"}
"""Roles and their letters. A node with the role `data` is of every tier."""
K = TypeVar("K", bound=Hashable)
NO_CLUSTER_UUID = "_na_"  # the UUID that a node gives before it has ever been in a cluster
CLOSED = "CLOSED"  # state of copies of a closed index that Elasticsearch does not look after


class Health(Struct, frozen=True):
    """The cluster's health, as `_cluster/health` answers."""

    status: Literal["green", "yellow", "red"]
    number_of_nodes: int = 0
    number_of_data_nodes: int = 0
    active_shards: int = 0
    relocating_shards: int = 0
    initializing_shards: int = 0
    unassigned_shards: int = 0
    delayed_unassigned_shards: int = 0
    number_of_in_flight_fetch: int = 0

    @property
    def busy(self) -> bool:
        """Whether waiting can still make it better by itself."""
        return bool(
            self.relocating_shards
            or self.initializing_shards
            or self.delayed_unassigned_shards
            or self.number_of_in_flight_fetch
        )

    @property
    def settled(self) -> bool:
        """Green, or a yellow that waiting does not make better.

        A one-node cluster, or one with more replicas than nodes, never turns green; who waits for green waits for ever.
        Source: opensearch-k8s-operator #643, #1424, #1569.
        """
        return self.status == "green" or (self.status == "yellow" and not self.busy)


class Node(Struct, frozen=True):
    """A node that has joined, as the elected master lists it."""

    name: str
    node_id: str
    roles: str
    """Letters, as _cat/nodes writes them."""
    elected: bool = False
    version: str = ""
    ip: str = ""

    @property
    def master(self) -> bool:
        """Whether it votes on who is elected; all but voting-only ones may be elected themselves."""
        return "m" in self.roles

    @property
    def electable(self) -> bool:
        """Whether it may be elected."""
        return self.master and "v" not in self.roles

    @property
    def data(self) -> bool:
        """Whether it holds shards."""
        return bool(DATA_ROLE_LETTERS & set(self.roles))


def nodes_for_tiers(preferred: Sequence[str], nodes: Sequence[Node]) -> Sequence[Node]:
    """The nodes of the first of the preferred tiers that has any; all with data where an index prefers none.

    Source: Elasticsearch, "Data tier allocation": index.routing.allocation.include._tier_preference.
    """
    for tier in preferred:
        found = [node for node in nodes if {"d", TIER_LETTERS.get(tier, "d")} & set(node.roles)]
        if found:
            return found
    return [node for node in nodes if node.data]


class VotingConfiguration(Struct, frozen=True):
    """The voting configuration, and who is to be left out of it."""

    excluded: tuple[tuple[str, str], ...] = ()
    """Nodes that shall not vote, by name and ID."""
    voters: frozenset[str] = frozenset()
    """IDs of the nodes that do. One that shall not still does while the others could not decide without it."""

    @property
    def names(self) -> list[str]:
        """The nodes that shall not vote."""
        return list(dict.fromkeys(name for name, _ in self.excluded))

    def may_vote(self, name: str, node_id: str | None) -> bool:
        """Whether a node votes, or may; without an ID where it is not there.

        After the loss of its volume a node has another ID: it is not excluded, whatever is written beside its name.
        """
        excluded = {i for n, i in self.excluded if n == name}
        mine = excluded if node_id is None else {node_id}
        return not mine or not mine <= excluded or bool(mine & self.voters)


class ShardCopy(Struct, frozen=True):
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


class ClusterState(Struct, frozen=True, kw_only=True, dict=True):
    """What Elasticsearch itself answers."""

    uuid: str
    health: Health | None = None
    """None while no master is elected."""
    nodes: tuple[Node, ...] = ()
    settings: dict[str, str] = field(default_factory=dict)
    """Dynamic settings, flat; transient ones win."""
    votes: VotingConfiguration = VotingConfiguration()
    copies: tuple[ShardCopy, ...] | None = None
    """Asked for only when a node is to go."""
    disks: tuple[setting.Disk, ...] = ()
    watermark: setting.Watermark = setting.Watermark()
    """Asked for with the disks."""
    least_copies: dict[str, int] = field(default_factory=dict)
    """Of indices that have as many as there are nodes for them. Asked for with the disks."""
    tiers: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """Which data tiers indices prefer. Asked for only when a node is to restart and a copy has no place."""
    explanation: str = ""
    """Why a shard cannot leave a draining node, as Elasticsearch explains it."""
    snapshots: tuple[str, ...] = ()
    """Snapshots that are being taken. Asked for only when a node is to restart."""
    survey: UpgradeObservation | None = None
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
        return self.uuid not in ("", NO_CLUSTER_UUID) and self.health is not None

    def node(self, name: str) -> Node | None:
        """The joined node of this name."""
        return next((n for n in self.nodes if n.name == name), None)

    def eligible_nodes(self, index: str) -> Sequence[Node]:
        """The nodes on which an index may get copies: those of its tier that are not to go.

        One that a person excluded is among them: he can let it have some again.
        """
        return [n for n in nodes_for_tiers(self.tiers.get(index, ()), self.nodes) if n.name not in self.excluded]

    def may_hold_missing_shard(self, name: str) -> bool:
        """On red a node that just came back may have the only copy of a shard, which the master has yet to find."""
        node, healthy = self.node(name), self.health is not None and self.health.status != "red"
        return not healthy and (node is None or node.data)

    def is_complete_without(self, name: str) -> bool:
        """Whether a master is elected and every shard has a started copy, although this node is not in the cluster."""
        return self.health is not None and self.health.status != "red" and self.node(name) is None

    @cached_property
    def exclusions(self) -> setting.Exclusions:
        """Which nodes get no shard."""
        return setting.parse_exclusions(self.settings.get(setting.EXCLUDE_SETTING, ""))

    @property
    def excluded(self) -> frozenset[str]:
        """The nodes that the operator moves shards away from."""
        return self.exclusions.managed

    @property
    def allocation(self) -> str:
        """Which shards may be allocated: all, primaries, new_primaries or none."""
        return self.settings.get(setting.ALLOCATION_SETTING, "all")

    @cached_property
    def _by_node(self) -> dict[str, list[ShardCopy]]:
        found = _group_by(self.copies or (), lambda copy: copy.node)
        for copy in (c for c in self.copies or () if c.target):
            found.setdefault(copy.target, []).append(copy)
        return found

    @cached_property
    def _by_shard(self) -> dict[tuple[str, str], list[ShardCopy]]:
        return _group_by(self.copies or (), lambda copy: (copy.index, copy.shard))

    def copies_on(self, node: str) -> Sequence[ShardCopy]:
        """The copies that a node holds, and those that move to it: it may have all of them a moment later."""
        return self._by_node.get(node, ())

    def copies_of(self, one: ShardCopy) -> Sequence[ShardCopy]:
        """All copies of a shard, this one and unassigned ones too."""
        return self._by_shard.get((one.index, one.shard), ())


def _group_by(copies: Iterable[ShardCopy], by: Callable[[ShardCopy], K]) -> dict[K, list[ShardCopy]]:
    groups: dict[K, list[ShardCopy]] = defaultdict(list)
    for copy in copies:
        groups[by(copy)].append(copy)
    return groups
