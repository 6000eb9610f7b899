"""Observe the replicas that a snapshot reads, and whether they are about to stop."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from msgspec.structs import replace

from common.sdk import (
    POD,
    PVC,
    CustomResource,
    JsonDict,
    Key,
    Manifest,
    Operation,
    OperationType,
    PersistentVolumeClaim,
    Pod,
    World,
)
from common.sdk.backups import job_image
from common.sdk.control import RECONCILE_FAILED, spec_before_edit
from common.sdk.kube import Forbidden
from common.sdk.resources import epoch
from common.sdk.volumes import observe_pvc
from common.sdk.workload import find_container
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.backup.observation import SnapshotSource
from prom_operator.backup.observe_jobs import newest_referrals, scheduled_sources
from prom_operator.backup.replicas import choose_source
from prom_operator.prometheus.replica import Replica, volume_blocker
from prom_operator.server.names import SERVER
from prom_operator.server.observe import omits_ids
from prom_operator.server.operations.observation import shard_rollout, volume_move
from prom_operator.server.volumes.observe_moves import observe_move
from prom_operator.server.workload.observation import Shard
from prom_operator.server.workload.observe import observe_shards

LOCAL_ADDRESS_FLAG = "--web.listen-address=127.0.0.1:9090"
RESTART_SECONDS = 60.0
"""How long a snapshot waits for a new pod to be ready, before it reads another replica."""


def running_spec(server: CustomResource) -> PrometheusSpec:
    """Return the spec that the pods have. An edit of their address or volume may wait for days."""
    spec: PrometheusSpec = server.spec
    before: PrometheusSpec | None = spec_before_edit(server)
    if before is None or before.listen_local:
        return spec
    usable = volume_blocker(server.metadata.name, before) is None
    return replace(before, shards=spec.shards, shard_retention_policy=spec.shard_retention_policy) if usable else spec


def observe_sources(
    key: Key, server: CustomResource, shards: int, world: World, *, removal_waits: bool
) -> Iterator[SnapshotSource]:
    """Yield the chosen replica of each shard, unless a Job cannot mount the volumes.

    If a scale-down waits for the snapshot, the replicas that it removes are candidates too.
    """
    spec = running_spec(server)
    if volume_blocker(key.name, spec) is not None:
        return
    # A securityContext replaces the default one, so on such a platform even older pods have no fixed IDs.
    replaced = world.assigns_uids and bool(spec.security_context)
    assigned = replaced or omits_ids(key, server, world)
    interruptions = _interruptions(key, server, world)
    deployed = {shard.number: shard.resumed_replicas or shard.desired for shard in observe_shards(key, world)}
    referrals = newest_referrals(key, world)
    scheduled = list(scheduled_sources(key, world))
    for shard in range(shards):
        count = deployed.get(shard, min(server.spec.replicas, len(world.owned(key, PVC))))
        if not removal_waits:
            count = min(count, server.spec.replicas)
        replicas = (Replica(key.name, spec, shard, number, assigned) for number in range(max(1, count)))
        sources = [_observe_source(replica, server, interruptions.get(replica.pod), world) for replica in replicas]
        current = {source.replica for source in scheduled if source.shard == shard}
        yield choose_source(sources, referrals.get(shard), current)


def _observe_source(
    replica: Replica, server: CustomResource, interruption: Operation | None, world: World
) -> SnapshotSource:
    pvc = world.store(PVC).get(server.metadata.namespace, replica.pvc_name)
    pod: Pod | None = world.store(POD).get(server.metadata.namespace, replica.pod)
    expects_pods = replica.spec.replicas > 0 and not (world.offline or server.condition(RECONCILE_FAILED))
    if pod is None and expects_pods:
        interruption = interruption or _start_of(replica.pod)
    return SnapshotSource(
        meta=server.metadata,
        replica=replica,
        volume_uid=pvc.metadata.uid if pvc is not None else "",
        volume_created=epoch(pvc.metadata.creation_timestamp) if pvc is not None else None,
        volume_bytes=observe_pvc(pvc).least if pvc is not None else 0,
        volume_terminating=pvc is not None and pvc.metadata.deletion_timestamp is not None,
        image=job_image(),
        interruption=interruption,
        down=_is_down(pod, pvc, interruption, world.now),
        has_node=pod is not None and bool(pod.spec.node_name),
    )


def _is_down(pod: Pod | None, pvc: PersistentVolumeClaim | None, interruption: Operation | None, now: float) -> bool:
    """A rollout, a move and a quick restart are worth waiting for."""
    if pvc is not None and pvc.metadata.deletion_timestamp is not None:  # no new pod can mount it
        return interruption is None or interruption.type is not OperationType.VOLUME_MOVE
    if pod is None or pod.metadata.deletion_timestamp is not None:
        return interruption is None
    if interruption == _start_of(pod.metadata.name):
        return now > (epoch(pod.metadata.creation_timestamp) or now) + RESTART_SECONDS
    return interruption is None and not pod.ready


def _interruptions(key: Key, server: CustomResource, world: World) -> dict[str, Operation]:
    """Return the operations that have stopped a replica or are about to, by its name."""
    found = {}
    for shard in observe_shards(key, world):
        rolling = shard.rolling and not _is_stalled(shard, server)
        pods = {pod.ordinal: pod for pod in shard.pods}
        for ordinal in range(max(1, shard.desired)):
            name = f"{shard.name}-{ordinal}"
            pod = pods.get(ordinal)
            if rolling and (pod is None or pod.outdated or pod.starting):
                found[name] = shard_rollout(shard.name, OperationType.RESTART)
            elif pod is not None and (pod.starting or pod.stopping):
                found[name] = _start_of(name)
    move = observe_move(key, world)
    if move is not None and (move.stops_pod or not move.pod_uid):
        found[move.record.pod] = volume_move(move.record.pod, started=True)
    return found


def _start_of(pod: str) -> Operation:
    return Operation(OperationType.RESTART, f"the start of {pod}", started=True)


def _is_stalled(shard: Shard, server: CustomResource) -> bool:
    """A rollout that is stuck at another pod must not stop the backups."""
    if shard.stopped_by_comparison or (shard.held_for_comparison and server.spec.paused):
        return True
    pods_rejected = bool(server.condition(RECONCILE_FAILED))
    awaited = (pod for pod in shard.pods if pod.terminating or not pod.outdated)
    stuck = any(not (pod.ready or pod.starting or pod.stopping) for pod in awaited)
    return stuck or (pods_rejected and len(shard.pods) < shard.desired)


async def is_ready(source: SnapshotSource, shard: Shard | None, world: World) -> bool:
    """Whether the pod is ready, stays so, and is reachable: the spec drops `listenLocal` before the pods do."""
    namespace = source.meta.namespace
    pod: Pod | None = world.store(POD).get(namespace, source.replica.pod)
    if shard is None or pod is None or not (pod.ready and shard.generation_observed) or source.interruption:
        return False
    if shard.deleting or not shard.desired:
        return False
    if pod.revision == shard.revision:
        return _is_reachable(shard.template)
    controlled = any(own.uid == pod.metadata.uid for own in shard.pods)
    if world.lookup is None or not controlled:
        return False
    with suppress(Forbidden):
        live = await world.lookup.live(POD, namespace, pod.metadata.name, JsonDict)
        return live is not None and _is_reachable(live)
    return False


def _is_reachable(pod: Manifest) -> bool:
    return LOCAL_ADDRESS_FLAG not in (find_container(pod, SERVER.container).get("args") or ())
