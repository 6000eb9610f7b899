"""What Elasticsearch reports about its health, nodes, shards and voting configuration."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from functools import cached_property
from typing import Literal

from msgspec import Struct, field

from es_operator.node_shutdown.observation import ShutdownRecord
from es_operator.settings import observation as setting
from es_operator.settings.restrictions import READ_ONLY_SETTINGS
from es_operator.upgrade.observation import UpgradeObservation

DATA_ROLE_LETTERS = frozenset("dcfhsw")
TIER_LETTERS = {"data_content": "s", "data_hot": "h", "data_warm": "w", "data_cold": "c", "data_frozen": "f"}
"""The `_cat/nodes` letter of each tier role. The `data` role covers every tier."""
NO_CLUSTER_UUID = "_na_"  # reported by a node that has never joined a cluster
RESTART_TIMEOUT_SECONDS = 600.0  # after this long, the replicas of a restarting node are rebuilt elsewhere
CLOSED = "CLOSED"  # a pseudo state for the shards of a closed index that Elasticsearch does not track


class Health(Struct, frozen=True):
    """The response of `_cluster/health`."""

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
        """Whether shards are still moving or recovering, so that the health may improve by itself."""
        moving = self.relocating_shards or self.initializing_shards
        return bool(moving or self.delayed_unassigned_shards or self.number_of_in_flight_fetch)

    @property
    def settled(self) -> bool:
        """Whether the health is green, or yellow with nothing left to recover.

        A cluster with too few nodes for its replicas never turns green, so waiting for green could block forever.
        Source: opensearch-k8s-operator #643, #1424, #1569.
        """
        return self.status == "green" or (self.status == "yellow" and not self.busy)


class Node(Struct, frozen=True):
    """A node that has joined, as the elected master lists it."""

    name: str
    node_id: str
    roles: str
    """The role letters from `_cat/nodes`."""
    elected: bool = False
    version: str = ""
    ip: str = ""

    @property
    def master(self) -> bool:
        """Whether the node is master-eligible, which includes voting-only nodes."""
        return "m" in self.roles

    @property
    def electable(self) -> bool:
        """Whether the node can be elected master."""
        return self.master and "v" not in self.roles

    @property
    def data(self) -> bool:
        """Whether the node has a data role."""
        return bool(DATA_ROLE_LETTERS & set(self.roles))


def nodes_for_tiers(preferred: Sequence[str], nodes: Sequence[Node]) -> Sequence[Node]:
    """Return the nodes of the first preferred tier that has any, or else all data nodes.

    Source: Elasticsearch, "Data tier allocation": index.routing.allocation.include._tier_preference.
    """
    for tier in preferred:
        found = [node for node in nodes if {"d", TIER_LETTERS.get(tier, "d")} & set(node.roles)]
        if found:
            return found
    return [node for node in nodes if node.data]


class VotingConfiguration(Struct, frozen=True):
    """The voting configuration and its exclusions."""

    excluded: tuple[tuple[str, str], ...] = ()
    """The name and ID of each excluded node."""
    voters: frozenset[str] = frozenset()
    """The IDs of the voters. An excluded node remains one while the quorum depends on it."""

    @property
    def names(self) -> list[str]:
        """The names of the excluded nodes."""
        return list(dict.fromkeys(name for name, _ in self.excluded))

    def may_vote(self, name: str, node_id: str | None) -> bool:
        """Whether a node votes or may vote. Pass None as the ID of a node that has not joined.

        A node that lost its volume has a new ID, so an exclusion under its name no longer applies.
        """
        excluded = {i for n, i in self.excluded if n == name}
        ids = excluded if node_id is None else {node_id}
        return not ids or not ids <= excluded or bool(ids & self.voters)


class ShardCopy(Struct, frozen=True):
    """A copy of a shard."""

    index: str
    shard: str
    state: str
    node: str = ""
    primary: bool = False
    target: str = ""
    """The node that it is relocating to."""
    why: str = ""
    """Elasticsearch's `unassigned.reason`; requested only if the cluster is not green."""
    since: float = 0.0
    """When it became unassigned, in seconds since the epoch."""


class FullDisks(Struct, frozen=True):
    """The disk space of the nodes, and the names of those that are short of it."""

    exhausted: tuple[str, ...] = ()
    flooded: tuple[str, ...] = ()
    """Data nodes above the flood-stage watermark."""
    space: dict[str, tuple[int, int]] = field(default_factory=dict)
    """The used and the total bytes of each node that responded."""


class ClusterState(Struct, frozen=True, kw_only=True, dict=True):
    """The state that Elasticsearch reports."""

    uuid: str
    health: Health | None = None
    """None while no master is elected."""
    nodes: tuple[Node, ...] = ()
    settings: dict[str, str] = field(default_factory=dict)
    """The flattened dynamic settings; transient values override persistent ones."""
    votes: VotingConfiguration = VotingConfiguration()
    copies: tuple[ShardCopy, ...] | None = None
    """Requested only for a restart or removal, or if shards are unassigned."""
    disks: tuple[setting.Disk, ...] = ()
    watermark: setting.Watermark = setting.Watermark()
    """Requested together with the disks."""
    min_copies: dict[str, int] = field(default_factory=dict)
    """The minimum copies of each index with auto-expanding replicas; requested only for a drain."""
    tiers: dict[str, tuple[str, ...]] = field(default_factory=dict)
    """The tier preference of each index; requested only for a restart with unassigned shards."""
    explanation: str = ""
    """Why a shard cannot leave a draining node, as Elasticsearch explains it."""
    snapshots: tuple[str, ...] = ()
    """The snapshots in progress; requested only for a restart, removal or upgrade."""
    survey: UpgradeObservation | None = None
    """The upgrade checks; requested only for a major upgrade."""
    full: tuple[str, ...] = ()
    """Indices that the flood-stage watermark has made read-only."""
    has_room_again: bool = False
    """Whether all disks are below the high watermark; requested only if the version does not lift the block itself."""
    s3_plugin: dict[str, bool] = field(default_factory=dict)
    """Whether each node has repository-s3. Requested only where S3 keys are needed and the version lacks it."""
    cloud_plugins: dict[str, dict[str, bool]] = field(default_factory=dict)
    """The same for each other cloud that a destination is in, by provider."""
    shutdowns: tuple[ShutdownRecord, ...] | None = None
    """The records of the node shutdown API; None if the cluster does not have it."""
    unbootstrapped: tuple[str, ...] = ()
    """The initial masters that report no cluster UUID; requested only if the first election is overdue."""
    blocks: tuple[str, ...] = ()
    """The settings whose cluster-wide blocks are in effect."""
    node_attributes: dict[str, dict[str, str]] = field(default_factory=dict)
    """The attributes of each responding node; requested only if there is an allocation filter."""

    @property
    def read_only(self) -> str:
        """The setting that makes the whole cluster read-only, if any."""
        return next((name for name in self.blocks if name in READ_ONLY_SETTINGS), "")

    @property
    def formed(self) -> bool:
        """Whether there is an elected master."""
        return self.uuid not in ("", NO_CLUSTER_UUID) and self.health is not None

    def node(self, name: str) -> Node | None:
        """The joined node of this name."""
        return next((n for n in self.nodes if n.name == name), None)

    def shutdown(self, name: str) -> ShutdownRecord | None:
        """The shutdown record of the joined node of this name."""
        node = self.node(name) if self.shutdowns else None
        return next((r for r in self.shutdowns or () if node is not None and r.node_id == node.node_id), None)

    @property
    def own_shutdowns(self) -> tuple[ShutdownRecord, ...]:
        """The shutdown records that the operator made."""
        return tuple(record for record in self.shutdowns or () if record.pod)

    def is_removed_manually(self, name: str) -> bool:
        """Whether someone else has registered the node for removal."""
        record = self.shutdown(name)
        return record is not None and record.removes and not record.pod

    @property
    def awaits_restart(self) -> bool:
        """Whether replicas are kept from being rebuilt elsewhere because the operator restarts a node."""
        return self.allocation == "primaries" or any(not record.removes for record in self.own_shutdowns)

    def eligible_nodes(self, index: str) -> Sequence[Node]:
        """Return the nodes in the index's tier that are not draining. Manual exclusions count, as
        they can be lifted.
        """
        return [n for n in nodes_for_tiers(self.tiers.get(index, ()), self.nodes) if n.name not in self.excluded]

    def may_hold_missing_shard(self, name: str) -> bool:
        """Whether the cluster is red and this node may hold a shard copy that the master has not found yet."""
        node = self.node(name)
        healthy = self.health is not None and self.health.status != "red"
        return not healthy and (node is None or node.data)

    def is_complete_without(self, name: str) -> bool:
        """Whether a master is elected and every shard has a started copy, although this node is not in the cluster."""
        return self.health is not None and self.health.status != "red" and self.node(name) is None

    @cached_property
    def exclusions(self) -> setting.Exclusions:
        """The nodes that are excluded from shard allocation."""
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
        found = defaultdict(list)
        for copy in self.copies or ():
            found[copy.node].append(copy)
        for copy in (c for c in self.copies or () if c.target):
            found[copy.target].append(copy)
        return found

    @cached_property
    def _by_shard(self) -> dict[tuple[str, str], list[ShardCopy]]:
        found = defaultdict(list)
        for copy in self.copies or ():
            found[copy.index, copy.shard].append(copy)
        return found

    def copies_on(self, node: str) -> Sequence[ShardCopy]:
        """Return the copies on a node, including those that are relocating to it."""
        return self._by_node.get(node, ())

    def copies_of(self, one: ShardCopy) -> Sequence[ShardCopy]:
        """Return all copies of the same shard, including unassigned ones."""
        return self._by_shard.get((one.index, one.shard), ())
