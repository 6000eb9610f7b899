"""Executes the calls that change a PVC, for every operator."""

from __future__ import annotations

import msgspec

from common.control.objects.storage import AnnotateClaim, GrowClaim
from common.control.operator import World
from common.kube.client import Client
from common.kube.errors import Conflict, NotFound
from common.kube.objects import PersistentVolumeClaim
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.workload.pvc import observe_pvc
from common.workload.pvc_annotations import annotate_pvc


async def act_on_pvc(call: GrowClaim | AnnotateClaim, namespace: str, world: World, client: Client) -> None:
    """Execute one call. Raises Conflict if the PVC was deleted or recreated, so that the cluster is planned again."""
    try:
        if isinstance(call, GrowClaim):
            await _expand(call, namespace, world, client)
        else:
            await annotate_pvc(client, world.store(PVC), namespace, call.claim, call.uid, call.annotations)
    except NotFound:
        raise _replaced(call) from None


async def _expand(call: GrowClaim, namespace: str, world: World, client: Client) -> None:
    """The result is cached, or a reconcile before the watch event would pick another PVC to expand first."""
    live = await client.get_as(PVC, namespace, call.claim, PersistentVolumeClaim)
    if live is None or live.metadata.uid != call.uid or live.metadata.deletion_timestamp:
        raise _replaced(call)
    if observe_pvc(live).requested >= to_bytes(call.size):  # the patch could lower a pending request
        world.store(PVC).put(live)
        return
    patch = {"metadata": {"uid": call.uid}, "spec": {"resources": {"requests": {"storage": call.size}}}}
    response = await client.merge_patch(PVC, namespace, call.claim, patch)
    world.store(PVC).put(msgspec.json.decode(response, type=PersistentVolumeClaim))


def _replaced(call: GrowClaim | AnnotateClaim) -> Conflict:
    return Conflict(409, "Changed", f"PVC {call.claim} was deleted or recreated")
