"""Annotates PVCs and deletes those of drained nodes."""

from __future__ import annotations

from common.sdk import PVC, STATEFUL_SET, Key, PersistentVolumeClaim, StatefulSet, World
from common.sdk import Client as Kubernetes
from common.sdk.volumes import annotate_pvc
from es_operator.client.cluster import Client
from es_operator.cluster.act_preconditions import (
    PreconditionFailed,
    read_cluster_state,
    read_pods_and_pvcs,
    refresh_cache,
)
from es_operator.cluster.calls import DeleteDrainedClaim, RecordInitialRestore, RecordOnClaims
from es_operator.cluster.state import INITIAL_RESTORE_ANNOTATION, encode_initial_restore
from es_operator.volumes.rules import terminating_pvc_blocker
from es_operator.workload.names import CLUSTER_RECORD_ANNOTATION, DRAINED_ANNOTATION


async def mark_drained(kubernetes: Kubernetes, key: Key, world: World, name: str, uid: str, *, drained: bool) -> None:
    """Set or remove the mark that allows a PVC to be deleted. It holds the UID, so an imported copy is unmarked."""
    annotations = {DRAINED_ANNOTATION: uid if drained else None}
    await annotate_pvc(kubernetes, world.store(PVC), key.namespace, name, uid, annotations)


async def write_cluster_record(kubernetes: Kubernetes, key: Key, world: World, call: RecordOnClaims) -> None:
    """Write the cluster's UUID, version and image on PVCs."""
    annotations = {CLUSTER_RECORD_ANNOTATION: call.record}
    for name, uid in call.claims:
        await annotate_pvc(kubernetes, world.store(PVC), key.namespace, name, uid, annotations)


async def write_initial_restore(kubernetes: Kubernetes, key: Key, world: World, call: RecordInitialRestore) -> None:
    """Write the end of the initial restore on PVCs."""
    annotations = encode_initial_restore(call.record, INITIAL_RESTORE_ANNOTATION)
    for name, uid in call.claims:
        await annotate_pvc(kubernetes, world.store(PVC), key.namespace, name, uid, annotations)


async def delete_drained_pvc(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: DeleteDrainedClaim
) -> None:
    """Delete a drained PVC after rechecking live state, which may have changed since the PVC was marked."""
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    pvc = next((c for c in observed.claims if c.uid == call.uid and c.drained), None)
    if pvc is not None:
        owner = await kubernetes.get_as(STATEFUL_SET, key.namespace, pvc.group, StatefulSet)
        scaled_up = owner is not None and int(call.node.rpartition("-")[2]) < owner.resumed_replicas
        if observed.pod(call.node) is not None or scaled_up:
            raise PreconditionFailed(f"Cannot delete PVC {call.claim}: {call.node} is running again")
        blocked = terminating_pvc_blocker(observed) is not None
        if blocked or not (await read_cluster_state(client)).is_complete_without(call.node):
            raise PreconditionFailed(f"Cannot delete PVC {call.claim}: the cluster may still need its data")
        await kubernetes.delete(PVC, key.namespace, call.claim, uid=call.uid, resource_version=pvc.resource_version)
    await refresh_cache(PVC, PersistentVolumeClaim, kubernetes, key, world, call.claim)
