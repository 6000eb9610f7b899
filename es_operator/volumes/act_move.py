"""Empties a node and replaces its volume, each after a live read."""

from __future__ import annotations

from common.sdk import POD, PVC, Key, PersistentVolumeClaim, Pod, World
from common.sdk import Client as Kubernetes
from es_operator.client.cluster import Client
from es_operator.cluster.act_preconditions import PreconditionFailed, observe_live, refresh_cache
from es_operator.cluster.calls import DropSurplusCopies, ReplaceVolume
from es_operator.volumes.act import mark_drained
from es_operator.volumes.move import await_replacement, surplus_copies


async def drop_surplus_copies(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: DropSurplusCopies
) -> None:
    """Unassign the copies that are still surplus. Elasticsearch keeps the last in-sync copy of a shard in any case.

    Source: Elasticsearch, CancelAllocationCommand and IndexMetadataUpdater.
    """
    if copies := surplus_copies(await observe_live(client, kubernetes, key, world), call.node):
        await client.cancel_copies(copies)


async def replace_volume(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: ReplaceVolume) -> None:
    """Delete the PVC and then the pod, which would otherwise come back on the same volume.

    The mark tells a later reconcile that the PVC is terminating on purpose.
    """
    observed = await observe_live(client, kubernetes, key, world)
    pvc = next((pvc for pvc in observed.replacing if pvc.uid == call.uid), None)
    if pvc is None or await_replacement(observed, pvc) is not None:
        raise PreconditionFailed(f"Cannot replace PVC {call.claim}: the cluster may still need it")
    if not pvc.drained:
        await mark_drained(kubernetes, key, world, pvc.name, pvc.uid, drained=True)
    if not pvc.terminating:
        await kubernetes.delete(PVC, key.namespace, pvc.name, uid=pvc.uid)
    if (pod := observed.pod(call.node)) is not None:
        await kubernetes.delete(POD, key.namespace, pod.name, uid=pod.uid)
    await refresh_cache(POD, Pod, kubernetes, key, world, call.node)
    await refresh_cache(PVC, PersistentVolumeClaim, kubernetes, key, world, pvc.name)
