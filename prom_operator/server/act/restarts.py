"""The live checks before a replica restarts. A check raises Conflict, which skips the steps after it."""

from __future__ import annotations

import asyncio

from common.sdk import POD, PVC, Client, Conflict, Object, Pod
from prom_operator.server.observation import calls
from prom_operator.server.observe.reloader import Unreachable
from prom_operator.server.observe.writes import read_counters


async def confirm_restart(call: calls.ConfirmClaims | calls.ConfirmReplicas, namespace: str, client: Client) -> None:
    """Execute one call."""
    if isinstance(call, calls.ConfirmClaims):
        await _confirm_pvcs(call.claims, namespace, client)
    else:
        await _confirm_replicas(call, namespace, client)


async def _confirm_pvcs(pvcs: tuple[str, ...], namespace: str, client: Client) -> None:
    for live in await asyncio.gather(*(client.get_as(PVC, namespace, name, Object) for name in pvcs)):
        if live is not None and live.metadata.deletion_timestamp is not None:
            raise Conflict(409, "Changed", f"PVC {live.metadata.name} is being deleted, so its pod is not restarted")


async def _confirm_replicas(call: calls.ConfirmReplicas, namespace: str, client: Client) -> None:
    await asyncio.gather(*map(_confirm_no_failure, call.writes))
    for name in call.ready:
        pod = await client.get_as(POD, namespace, name, Pod)
        if pod is None or not pod.ready:
            raise Conflict(409, "Changed", f"Pod {name} is not ready, so no other replica is restarted")


async def _confirm_no_failure(known: calls.KnownFailures) -> None:
    try:
        counters = await read_counters(known.endpoint)
    except Unreachable:  # DisksHaveRoom reports this, and a restart may be what the pod needs
        return
    if counters.failed > known.failed:
        raise Conflict(409, "Changed", f"Writes have failed in pod {known.pod}, so it is not restarted")
