"""Annotations that the operator writes on a cluster's PVCs."""

from __future__ import annotations

import msgspec

from common.control.operator import Key, World
from common.kube.client import Client
from common.kube.objects import Claim
from common.kube.resource import CLAIM
from es_operator.calls import RecordOnClaims
from es_operator.layout import CLUSTER_RECORD, DRAINED


async def mark_drained(client: Client, key: Key, world: World, name: str, uid: str, *, drained: bool) -> None:
    """Set or remove the mark that allows a PVC to be deleted. It holds the UID, so an imported copy is unmarked."""
    await _annotate(client, key, world, name, uid, {DRAINED: uid if drained else None})


async def record(client: Client, key: Key, world: World, call: RecordOnClaims) -> None:
    """Write the cluster's UUID, version and image on PVCs."""
    for name, uid in call.claims:
        await _annotate(client, key, world, name, uid, {CLUSTER_RECORD: call.record})


async def _annotate(
    client: Client, key: Key, world: World, name: str, uid: str, annotations: dict[str, str | None]
) -> None:
    patch = {"metadata": {"uid": uid, "annotations": annotations}}
    written = await client.merge_patch(CLAIM, key.namespace, name, patch)
    world.store(CLAIM).put(msgspec.json.decode(written, type=Claim))
