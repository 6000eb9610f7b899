"""Executes the call of a PrometheusSnapshot. It is idempotent."""

from __future__ import annotations

from common.sdk import JOB, Call, Client, Key, World
from prom_operator.backup.observation import DiscardJob


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Delete a Job."""
    if not isinstance(call, DiscardJob):
        raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")
    await client.delete(JOB, key.namespace, call.name, uid=call.uid, propagation="Background")
