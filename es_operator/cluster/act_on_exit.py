"""What the operator undoes before it exits, in case it is being uninstalled."""

from __future__ import annotations

import asyncio
import logging

from common.sdk import CustomResource, Key, World
from es_operator.client.cluster import connect
from es_operator.client.node_shutdown import delete_shutdown, shutdown_records
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import current_credentials
from es_operator.cluster.observe_cache import cluster_keys, observe_cached
from es_operator.node_shutdown.observation import OWNER
from es_operator.settings.observation import ALLOCATION_SETTING

log = logging.getLogger(__name__)


async def enable_allocation_on_shutdown(world: World) -> None:
    """Reset allocation in every cluster that is in a rolling restart. Left at `primaries`, no replica would recover.

    The operator's shutdown records are deleted too. If another operator follows, it restores what it still needs.
    """
    keys = list(cluster_keys(world))
    results = await asyncio.gather(*(_enable_allocation(key, world) for key in keys), return_exceptions=True)
    for key, result in zip(keys, results, strict=True):
        if isinstance(result, Exception):
            message = f"Cannot check {ALLOCATION_SETTING}. If it stays primaries without an operator, set it to null"
            message += f", and delete the records of {OWNER} in _nodes/shutdown"
            log.warning(message, extra={"key": str(key), "error": str(result)})


async def _enable_allocation(key: Key, world: World) -> None:
    resource = world.resource(key)
    if resource is None or resource.spec is None:
        return
    observed = observe_cached(key, resource, world)
    addresses = [pod.address for pod in observed.pods if pod.ready]
    if not addresses or not _may_be_restarting(resource, observed):
        return
    async with connect(addresses, await current_credentials(key, resource, world)) as client:
        if (await client.settings()).get(ALLOCATION_SETTING) == "primaries":
            await client.put_setting(ALLOCATION_SETTING, None)
            log.info("Enabled shard allocation before exiting", extra={"key": str(key)})
        for record in await shutdown_records(client, await client.nodes()) or ():
            if record.pod:
                await delete_shutdown(client, record.node_id)
                log.info("Deleted a shutdown record before exiting", extra={"key": str(key), "pod": record.pod})


def _may_be_restarting(resource: CustomResource, observed: Observation) -> bool:
    """Whether a restart or removal may be in progress, judged without a request, for a fast exit. False if paused."""
    if resource.hub.paused:
        return False
    conditions = resource.status.get("conditions") or ()
    unsettled = any(c["type"] in ("Progressing", "Degraded") and c["status"] != "False" for c in conditions)
    return unsettled or bool(observed.outdated or observed.leaving)
