"""PrometheusSnapshot: what a look sees of it, of its Prometheus, and of its Jobs. Reads caches only."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Raw, Struct

from common.control.operator import Key, World
from common.control.snapshots.look import snapshots_of
from common.kube.objects import Meta, Pod, StatefulSet
from common.kube.resource import CLAIM, POD, STATEFUL_SET
from common.resources.kind import CustomResource
from common.snapshot.spec import Destination
from common.workload.image import operators_image
from prom_operator import names
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec
from prom_operator.seen import referred
from prom_operator.snapshots.jobs import Source
from prom_operator.snapshots.look import WORDS, Snapshots
from prom_operator.snapshots.replica import Replica, no_volume

ADMIN_API = b"--web.enable-admin-api"


class Wish(Struct, frozen=True, kw_only=True):
    """A PrometheusSnapshot at one moment."""

    key: Key
    meta: Meta
    spec: PrometheusSnapshotSpec
    status: dict[str, Any] = {}
    """What was said of it before: once a single one is over, that stands for ever."""
    now: float = 0.0
    prometheus: PrometheusSpec | None = None
    """None where there is none of that name, or where it cannot be read."""
    sources: tuple[Source, ...] = ()
    """One for each shard, where its data can be reached."""
    snapshots: Snapshots = Snapshots()
    secret_missing: bool = False
    not_ready: tuple[str, ...] = ()
    """Pods that would be asked and cannot answer yet, or not with the admin API that was just turned on."""


async def observe(key: Key, resource: CustomResource, world: World) -> Wish:
    """See the Prometheus, and the Jobs where there are any."""
    spec: PrometheusSnapshotSpec = resource.spec
    wish = Wish(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        now=world.now,
        snapshots=snapshots_of(key, resource, world, (), WORDS),
        secret_missing=secret_missing(key.namespace, spec.destination, world),
    )
    found = world.resource(Key(PROMETHEUS.key, key.namespace, spec.prometheus_name))
    if found is None or found.spec is None:
        return wish
    sources = _sources(found, world)
    not_ready = () if world.offline else tuple(s.replica.pod for s in sources if not _is_ready(s, world))
    return msgspec.structs.replace(wish, prometheus=found.spec, sources=sources, not_ready=not_ready)


def _sources(found: CustomResource, world: World) -> tuple[Source, ...]:
    meta = found.metadata
    if no_volume(meta.name, found.spec) is not None:
        return ()
    sources = []
    for shard in range(max(1, found.spec.shards)):
        replica = Replica(meta.name, found.spec, shard)
        claim = world.store(CLAIM).get(meta.namespace, replica.claim)
        uid = claim.metadata.uid if claim is not None else ""
        sources.append(Source(meta=meta, replica=replica, volume_uid=uid, image=operators_image()))
    return tuple(sources)


def _is_ready(source: Source, world: World) -> bool:
    """The pod is ready, and of a template with the admin API: a resource says so before its pods have restarted."""
    namespace, replica = source.meta.namespace, source.replica
    made: StatefulSet | None = world.store(STATEFUL_SET).get(
        namespace, names.SERVER.stateful_set(replica.name, replica.shard)
    )
    pod: Pod | None = world.store(POD).get(namespace, replica.pod)
    if made is None or pod is None or not isinstance(made.spec, Raw):
        return False
    current = made.status.observed_generation >= made.metadata.generation and ADMIN_API in bytes(made.spec)
    return current and pod.ready and pod.revision == made.status.update_revision


def secret_missing(namespace: str, destination: Destination, world: World) -> bool:
    """Whether the Secret with a bucket's keys is not there."""
    name = destination.secret_name
    if name is None or world.offline:
        return False
    return referred("Secret", namespace, name, world) is None
