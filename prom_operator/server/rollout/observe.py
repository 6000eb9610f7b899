"""Read the outdated pods that no rollout replaces. The cache has neither their mounts nor their flags."""

from __future__ import annotations

from contextlib import suppress

from msgspec.structs import replace

from common.sdk import POD, JsonDict, Key, Pod, World
from common.sdk.kube import Forbidden
from prom_operator.server.observation import pod_version
from prom_operator.server.workload.observation import PodVariant, Shard


async def with_pinned_pods(key: Key, shard: Shard, world: World) -> Shard:
    """Add one pod of each earlier revision. Until the controller has seen a write, any pod may be outdated."""
    if not shard.pinned:
        return shard
    kept = (pod for pod in shard.pods if pod.ordinal < shard.desired)
    outdated = {pod.uid for pod in kept if pod.outdated or not shard.generation_observed}
    by_revision = {pod.revision: pod for pod in world.owned(key, POD) if pod.metadata.uid in outdated}
    variants = [await _read(by_revision[revision], world) for revision in sorted(by_revision)]
    return replace(shard, pinned_pods=tuple(variants))


async def _read(pod: Pod, world: World) -> PodVariant:
    meta = pod.metadata
    manifest = None
    if world.lookup is not None:
        with suppress(Forbidden):
            manifest = await world.lookup.live(POD, meta.namespace, meta.name, JsonDict)
    return PodVariant(pod_version(meta.labels), manifest)
