"""The live checks before a replica restarts. A check raises Conflict, which skips the steps after it."""

from __future__ import annotations

import asyncio

from common.sdk import POD, PVC, Client, Conflict, Key, Object, Pod, World
from prom_operator.server import calls
from prom_operator.server.full_disks.observation import metrics_port
from prom_operator.server.full_disks.observe import read_counters
from prom_operator.server.names import ALL_SERVERS
from prom_operator.server.reloads.observe_reloader import Unreachable, probe

NOTICE_SECONDS = 90.0
"""Kubernetes marks the pods of a dead node as unready after 40 or 50 seconds, by default."""
FORGET_SECONDS = 120.0
"""Several times the longest delay before a step is retried."""


async def confirm_restart(
    call: calls.ConfirmClaims | calls.ConfirmReplicas, key: Key, world: World, client: Client
) -> None:
    """Execute one call."""
    if isinstance(call, calls.ConfirmClaims):
        await _confirm_pvcs(call.claims, key.namespace, client)
    else:
        await _confirm_replicas(call, key.namespace, client)
        await _confirm_responses(call.responding, key, world)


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


async def _confirm_responses(names: tuple[str, ...], key: Key, world: World) -> None:
    """Wait for Kubernetes to judge a ready pod that responds less than another, because its node may have just died.

    If all respond alike, or the pod stays ready, the cause is on the way from the operator to the pods.
    """
    pods: list[Pod] = [pod for pod in world.owned(key, POD) if pod.metadata.name in names and pod.status.pod_ip]
    if len(pods) < 2:
        return
    port = metrics_port(ALL_SERVERS[key.kind])
    responses = await asyncio.gather(*(probe(pod.status.pod_ip, port) for pod in pods))
    now = world.now
    silent = {uid: times for uid, times in world.silent_pods.items() if now - times[1] < FORGET_SECONDS}
    suspects = []
    for pod, response in zip(pods, responses, strict=True):
        since, _ = silent.pop(pod.metadata.uid, (now, now))
        if response < max(responses):
            silent[pod.metadata.uid] = (since, now)
            if now - since < NOTICE_SECONDS:
                suspects.append(pod.metadata.name)
    world.silent_pods = silent
    if suspects:
        raise Conflict(409, "Changed", f"Pod {suspects[0]} does not respond, so no other replica is stopped yet")


async def _confirm_no_failure(known: calls.KnownFailures) -> None:
    try:
        counters = await read_counters(known.endpoint)
    except Unreachable:  # DisksHaveRoom reports this, and a restart may be what the pod needs
        return
    if counters.failed > known.failed:
        raise Conflict(409, "Changed", f"Writes have failed in pod {known.pod}, so it is not restarted")
