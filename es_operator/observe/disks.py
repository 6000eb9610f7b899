"""Asks the nodes how much room their volumes have. This works without a master, which a full disk can depose."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import suppress

from es_operator.client.cluster import Client, RequestFailed, Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.observation.elasticsearch import ClusterState, FullDisks

MIN_FREE_BYTES = 1 << 20  # a file system can refuse writes before the last block is used
BLOCKED_ROLE_LETTERS = frozenset("dhwcs")  # the watermark does not block a node of only the frozen tier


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
