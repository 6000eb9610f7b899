"""Executes the call of a PrometheusSnapshot. It is idempotent."""

from __future__ import annotations

from common.kube.errors import Forbidden
from common.sdk import JOB, Call, Client, Key, World
from prom_operator.controllers.snapshot.observation import DiscardJob


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Delete a Job. The role of 0.1.0 may not, so Kubernetes is then told to end and delete it."""
    if not isinstance(call, DiscardJob):
        raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")
    try:
        await client.delete(JOB, key.namespace, call.name, uid=call.uid, propagation="Background")
    except Forbidden:
        patch = {"metadata": {"uid": call.uid}, "spec": {"activeDeadlineSeconds": 1, "ttlSecondsAfterFinished": 0}}
        await client.merge_patch(JOB, key.namespace, call.name, patch)
