"""Writes shutdown records. The API has no preconditions, so each write follows a live read."""

from __future__ import annotations

from es_operator.client.cluster import Client
from es_operator.client.node_shutdown import delete_shutdown, put_shutdown, shutdown_records
from es_operator.cluster.act_preconditions import PreconditionFailed
from es_operator.cluster.calls import RegisterShutdown
from es_operator.node_shutdown.observation import ShutdownRecord, shutdown_reason


async def register_shutdown(client: Client, call: RegisterShutdown) -> None:
    """Create a record, unless it would replace someone else's or turn a removal into a restart (ECK #9732)."""
    existing = await _live_record(client, call.node_id)
    if existing is not None and (not existing.pod or (existing.removes and call.type == "restart")):
        raise PreconditionFailed(f"{call.pod} already has a shutdown record of type {existing.type}")
    await put_shutdown(client, call.node_id, call.type, shutdown_reason(call.pod, call.uid))


async def delete_own_record(client: Client, node_id: str) -> None:
    """Delete a record, unless someone else has replaced it."""
    existing = await _live_record(client, node_id)
    if existing is not None and existing.pod:
        await delete_shutdown(client, node_id)


async def _live_record(client: Client, node_id: str) -> ShutdownRecord | None:
    records = await shutdown_records(client, await client.nodes())
    if records is None:
        raise PreconditionFailed("The node shutdown API is not available")
    return next((record for record in records if record.node_id == node_id), None)
