"""Executes the calls that change a PVC, for every operator."""

from __future__ import annotations

import msgspec

from common.control.objects.storage import AnnotateClaim, ChangeClaim
from common.control.operator import World
from common.kube.client import Client
from common.kube.errors import Conflict, Invalid, NotFound
from common.kube.objects import PersistentVolumeClaim
from common.kube.resource import PVC
from common.workload.pvc import observe_pvc
from common.workload.pvc_annotations import annotate_pvc


async def act_on_pvc(call: ChangeClaim | AnnotateClaim, namespace: str, world: World, client: Client) -> None:
    """Execute one call. Raises Conflict if the PVC was deleted or recreated, so that the cluster is planned again."""
    try:
        if isinstance(call, ChangeClaim):
            await _change(call, namespace, world, client)
        else:
            await annotate_pvc(client, world.store(PVC), namespace, call.claim, call.uid, call.annotations)
    except NotFound:
        raise _replaced(call) from None


async def _change(call: ChangeClaim, namespace: str, world: World, client: Client) -> None:
    """The result is cached, or a reconcile before the watch event would pick another PVC to change first."""
    pvc = await client.get_as(PVC, namespace, call.claim, PersistentVolumeClaim)
    if pvc is None or pvc.metadata.uid != call.uid or pvc.metadata.deletion_timestamp:
        raise _replaced(call)
    if not call.is_done(observe_pvc(pvc)):
        patch = {"metadata": {"uid": call.uid}, "spec": call.spec_patch()}
        pvc = msgspec.json.decode(
            await client.merge_patch(PVC, namespace, call.claim, patch), type=PersistentVolumeClaim
        )
    world.store(PVC).put(pvc)
    if not call.is_done(observe_pvc(pvc)):
        fields = ", ".join(f"spec.{name}" for name in call.spec_patch())
        message = f"PVC {call.claim} did not keep {fields}: the API server lacks the feature, or a policy reverts it"
        raise Invalid(422, "Invalid", message)


def _replaced(call: ChangeClaim | AnnotateClaim) -> Conflict:
    return Conflict(409, "Changed", f"PVC {call.claim} was deleted or recreated")
