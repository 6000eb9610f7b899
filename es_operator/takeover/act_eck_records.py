"""Deletes the records that ECK keeps inside Elasticsearch, and that nothing maintains after a takeover."""

from __future__ import annotations

from es_operator.client.cluster import Client, RequestFailed
from es_operator.client.node_shutdown import delete_shutdown, shutdown_records

_DESIRED_NODES = "/_internal/desired_nodes"
_NO_DESIRED_NODES = (400, 403, 404, 405)  # there are none, or the API does not exist or needs operator privileges
_PRE_STOP_REASON = "pre-stop hook"


async def delete_eck_records(client: Client) -> None:
    """Delete the desired nodes, and the restart records of ECK's preStop hook.

    Elasticsearch chooses an index's data tier by the desired nodes, so it would ignore a tier that is added later. The
    hook registers a restart if a pod is evicted during the takeover, which keeps persistent tasks off that node.
    """
    latest = f"{_DESIRED_NODES}/_latest"
    status, body = await client.send("GET", latest)
    if status < 400:
        await client.request("DELETE", _DESIRED_NODES)
    elif status not in _NO_DESIRED_NODES:
        raise RequestFailed(latest, status, body)
    for record in await shutdown_records(client, await client.nodes()) or ():
        if record.reason == _PRE_STOP_REASON and not record.removes:
            await delete_shutdown(client, record.node_id)
