"""Executes the calls of a PrometheusRestore. Each is idempotent."""

from __future__ import annotations

from contextlib import suppress

from common.sdk import Call, Client, Conflict, Key, World
from common.sdk.backups import CreateCluster, create_restored_cluster
from prom_operator.restore.observation import CreateClaim


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Create a PVC or the Prometheus."""
    match call:
        case CreateClaim(claim=pvc):
            with suppress(Conflict):
                await client.create(pvc)
        case CreateCluster():
            await create_restored_cluster(call, client)
        case _:
            raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")
