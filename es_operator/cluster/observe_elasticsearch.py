"""Queries Elasticsearch for the cluster state that the rules currently need."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping
from contextlib import suppress

from msgspec.structs import replace

from common.sdk.volumes import planned_moves
from es_operator.api.versions import parse_versions
from es_operator.client.cluster import Client, RequestFailed, Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.client.node_attributes import node_attributes
from es_operator.client.node_shutdown import shutdown_records
from es_operator.cluster.elasticsearch import ClusterState, FullDisks, ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.settings.restriction_rules import effective_filters
from es_operator.upgrade.checks import pending_major_upgrade, upgrade_pending
from es_operator.upgrade.observe import observe_upgrade
from es_operator.workload.groups import groups

MIN_FREE_BYTES = 1 << 20  # a file system can refuse writes before the last block is used
BLOCKED_ROLE_LETTERS = frozenset("dhwcs")  # the watermark does not block a node of only the frozen tier


async def observe_elasticsearch(client: Client, observed: Observation) -> ClusterState | None:
    """Query the cluster state; None if no node responds. Shards are listed only when a rule needs them."""
    try:
        health = await client.health()
        # Without a master, a node holds the other requests for 30 seconds, as if it were down.
        state = None if health is None else await client.state()
        if health is None or state is None or not state.uuid:
            return ClusterState(uuid="")
        cluster = ClusterState(
            uuid=state.uuid,
            health=health,
            nodes=await client.nodes(),
            settings=await client.settings(),
            votes=state.votes,
            full=state.full,
            blocks=state.blocks,
        )
        if effective_filters(replace(observed, cluster=cluster)):
            with suppress(Unreachable, RequestFailed):  # one hung node must not fail the observation
                cluster = replace(cluster, node_attributes=await node_attributes(client))
        versions = parse_versions(n.version for n in cluster.nodes)
        if state.full and not all(v.releases_read_only_blocks for v in versions):
            cluster = replace(cluster, has_room_again=await _below_high_watermark(client))
        if observed.departing or observed.outdated or observed.taking_over or health.status == "red":
            cluster = await _with_shards(client, cluster, replace(observed, cluster=cluster).draining)
        elif health.status == "yellow" and health.settled:
            with suppress(Unreachable, RequestFailed):  # one hung node must not fail the observation
                cluster = replace(cluster, copies=await client.copies(with_reasons=True))
        return await _with_rollout_state(client, await _with_disks(client, cluster, observed), observed)
    except Unreachable, RequestFailed:
        return None


async def _with_disks(client: Client, cluster: ClusterState, observed: Observation) -> ClusterState:
    """Add the disk usage if volumes may grow or have to move. One hung node must not fail the observation."""
    grows = any(s.storage.max_size is not None for s in observed.hub.node_sets)
    if not cluster.disks and (grows or planned_moves(groups(observed))):
        with suppress(Unreachable, RequestFailed):
            return replace(cluster, disks=await client.disks(), watermark=await client.watermark())
    return cluster


async def _with_rollout_state(client: Client, cluster: ClusterState, observed: Observation) -> ClusterState:
    """Add what restarts, removals and upgrades need. Shutdown records are always read, to find those left behind."""
    current = replace(observed, cluster=cluster)
    shutdowns = await shutdown_records(client, cluster.nodes)
    disrupts = observed.outdated or upgrade_pending(current) or (observed.leaving and shutdowns is not None)
    stops = observed.operations.hibernation.requested
    snapshots = await client.running_snapshots() if disrupts or stops or current.drains_for_move else ()
    unassigned = any(copy.state == "UNASSIGNED" for copy in cluster.copies or ())
    tiers = await client.tiers() if (observed.outdated and unassigned) or current.drains_for_move else {}
    majors = pending_major_upgrade(current)
    found = await observe_upgrade(client, *majors) if majors is not None else None
    return replace(cluster, snapshots=snapshots, tiers=tiers, survey=found, shutdowns=shutdowns)


async def _with_shards(client: Client, cluster: ClusterState, leaving: tuple[str, ...]) -> ClusterState:
    copies = await client.copies(with_reasons=cluster.health is not None and cluster.health.status != "green")
    copies += await client.unallocated_closed_indices({copy.index for copy in copies}) if leaving else ()
    disks = await client.disks() if leaving else ()
    watermark = await client.watermark() if leaving else cluster.watermark
    versions = parse_versions(n.version for n in cluster.nodes)
    shrinks = leaving and all(v.auto_expand_respects_filters for v in versions)
    min_copies = await client.min_copies({copy.index for copy in copies}) if shrinks else {}
    stuck = _stuck_copy(cluster, copies, leaving)
    explanation = await client.explain_allocation(stuck) if stuck is not None else ""
    return replace(
        cluster, copies=copies, disks=disks, watermark=watermark, min_copies=min_copies, explanation=explanation
    )


async def _below_high_watermark(client: Client) -> bool:
    """Whether no disk is above the high watermark."""
    high = await client.watermark("high")
    return all(high.free_bytes(disk.used, disk.total) for disk in await client.disks())


def _stuck_copy(cluster: ClusterState, copies: Iterable[ShardCopy], leaving: tuple[str, ...]) -> ShardCopy | None:
    """Return a copy that is still on an excluded node although no shard is moving."""
    if cluster.health is None or cluster.health.busy:
        return None
    return next((c for c in copies if c.node in leaving and c.node in cluster.excluded and c.state == "STARTED"), None)


async def observe_full_disks(
    client: Client, cluster: ClusterState, addresses: Mapping[str, str], credentials: Credentials | None
) -> FullDisks:
    """Ask the cluster, and each of the ready pods at `addresses` that it does not list.

    A node that cannot write to its disk leaves the cluster. One hung node must not fail the observation.
    """
    space: dict[str, tuple[int, int]] = {}

    async def ask_alone(pod: str, address: str) -> None:
        with suppress(Unreachable, RequestFailed):
            async with connect([address], credentials) as own:
                space[pod] = await own.own_disk_space()

    if cluster.formed:
        with suppress(Unreachable, RequestFailed):
            space.update(await client.disk_space())
    await asyncio.gather(*(ask_alone(pod, at) for pod, at in addresses.items() if cluster.node(pod) is None))
    holders = [n.name for n in cluster.nodes if n.name in space and BLOCKED_ROLE_LETTERS.intersection(n.roles)]
    flooded: list[str] = []
    if holders:
        with suppress(Unreachable, RequestFailed):
            watermark = await client.watermark("flood_stage")
            flooded = [node for node in holders if not watermark.free_bytes(*space[node])]
    exhausted = (node for node, (used, total) in space.items() if total and total - used < MIN_FREE_BYTES)
    return FullDisks(tuple(sorted(exhausted)), tuple(sorted(flooded)), space)
