"""What the operator undoes before it exits, in case it is being uninstalled."""

from __future__ import annotations

import asyncio
import logging

from common.control.operator import Key, World
from common.resources.kind import CustomResource
from es_operator.caches import from_caches
from es_operator.client import connected
from es_operator.clusters import CLUSTERS
from es_operator.observation import ALLOCATION, Observation
from es_operator.observe import credentials_now

log = logging.getLogger(__name__)


async def enable_allocation(world: World) -> None:
    """Reset allocation in every cluster that is in a rolling restart. Left at `primaries`, no replica would recover.

    If another operator follows, it restricts allocation again before the next restart.
    """
    keys = [
        Key(kind.key, found.metadata.namespace, found.metadata.name)
        for kind in CLUSTERS
        for found in world.custom[kind.key].all()
    ]
    results = await asyncio.gather(*(_enable_allocation(key, world) for key in keys), return_exceptions=True)
    for key, result in zip(keys, results, strict=True):
        if isinstance(result, Exception):
            message = f"Cannot check {ALLOCATION}. If it stays primaries without an operator, set it to null"
            log.warning(message, extra={"key": str(key), "error": str(result)})


async def _enable_allocation(key: Key, world: World) -> None:
    resource = world.resource(key)
    if resource is None or resource.spec is None:
        return
    seen = from_caches(key, resource, world)
    addresses = [pod.ip for pod in seen.pods if pod.ready]
    if not addresses or not _may_be_restarting(resource, seen):
        return
    async with connected(addresses, await credentials_now(key, resource, world)) as client:
        if (await client.settings()).get(ALLOCATION) == "primaries":
            await client.put_setting(ALLOCATION, None)
            log.info("Enabled shard allocation before exiting", extra={"key": str(key)})


def _may_be_restarting(resource: CustomResource, seen: Observation) -> bool:
    """Judged without a request, so that settled clusters do not delay the exit. A paused cluster is never changed."""
    if resource.hub.paused:
        return False
    conditions = resource.status.get("conditions") or ()
    unsettled = any(c["type"] in ("Progressing", "Degraded") and c["status"] != "False" for c in conditions)
    return unsettled or bool(seen.outdated)
