"""Observe a PrometheusSnapshot from the caches: its Prometheus, its Jobs and their results."""

from __future__ import annotations

import msgspec
from msgspec import Raw

from common.operations.observe import observe_operations
from common.sdk import POD, PVC, STATEFUL_SET, CustomResource, Destination, Key, Pod, StatefulSet, World, timestamp
from common.snapshot.observation import SnapshotOutcome
from common.snapshot.observe import (
    SnapshotJobFormat,
    job_image,
    observe_snapshot_jobs,
    snapshot_outcome,
    with_destinations,
)
from common.snapshot.result import decode_result
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, SnapshotInfo
from prom_operator.controllers.prometheus.objects.replica import Replica, volume_blocker
from prom_operator.controllers.snapshot.observation import SnapshotObservation, SnapshotSource
from prom_operator.server import names
from prom_operator.server.names import SNAPSHOT_APPLICATION
from prom_operator.server.observation.job_results import SnapshotResult, SnapshotSummary
from prom_operator.server.observe.views import find_referenced
from prom_operator.server.observe.workload import omits_ids

ADMIN_API_FLAG = b"--web.enable-admin-api"


async def observe(key: Key, resource: CustomResource, world: World) -> SnapshotObservation:
    """Return the observed state of a PrometheusSnapshot."""
    spec: PrometheusSnapshotSpec = resource.spec
    snapshots = observe_snapshot_jobs(key, resource, world, (), RESULT_FORMAT)
    request = SnapshotObservation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        now=world.now,
        snapshots=await with_destinations(snapshots, key.namespace, [spec.destination], world),
        missing_secret=missing_secret(key.namespace, spec.destination, world),
    )
    server = Key(PROMETHEUS.key, key.namespace, spec.prometheus_name)
    found = world.resource(server)
    if found is None or found.spec is None:
        return request
    sources = _sources(found, world)
    not_ready = () if world.offline else tuple(s.replica.pod for s in sources if not _is_ready(s, world))
    hibernated = observe_operations(found, world.owned(server, STATEFUL_SET), world).hibernation.stopped
    return msgspec.structs.replace(
        request, prometheus=found.spec, sources=sources, hibernated=hibernated, not_ready=not_ready
    )


def _sources(found: CustomResource, world: World) -> tuple[SnapshotSource, ...]:
    meta = found.metadata
    if volume_blocker(meta.name, found.spec) is not None:
        return ()
    # A securityContext replaces the default one, so on such a platform even older pods have no fixed IDs.
    replaced = world.assigns_uids and bool(found.spec.security_context)
    assigned = replaced or omits_ids(Key(PROMETHEUS.key, meta.namespace, meta.name), found, world)
    sources = []
    for shard in range(max(1, found.spec.shards)):
        replica = Replica(meta.name, found.spec, shard, assigned_uids=assigned)
        pvc = world.store(PVC).get(meta.namespace, replica.pvc_name)
        uid = pvc.metadata.uid if pvc is not None else ""
        sources.append(SnapshotSource(meta=meta, replica=replica, volume_uid=uid, image=job_image()))
    return tuple(sources)


def _is_ready(source: SnapshotSource, world: World) -> bool:
    """Whether the pod is ready and has the admin API, which the spec enables before the pods restart."""
    namespace, replica = source.meta.namespace, source.replica
    name = names.SERVER.stateful_set(replica.name, replica.shard)
    sts: StatefulSet | None = world.store(STATEFUL_SET).get(namespace, name)
    pod: Pod | None = world.store(POD).get(namespace, replica.pod)
    if sts is None or pod is None or not isinstance(sts.spec, Raw):
        return False
    current = sts.status.observed_generation >= sts.metadata.generation and ADMIN_API_FLAG in bytes(sts.spec)
    return current and pod.ready and pod.revision == sts.status.update_revision


def missing_secret(namespace: str, destination: Destination, world: World) -> str:
    """Return the name of a Secret of the destination that does not exist, or an empty string."""
    named = () if world.offline else destination.secret_names
    return next((name for name in named if find_referenced("Secret", namespace, name, world) is None), "")


def _parse_message(message: str, _: str) -> SnapshotOutcome[SnapshotInfo] | None:
    result = decode_result(message, SnapshotResult)
    if result is None:
        return None

    def to_status(item: SnapshotSummary) -> SnapshotInfo:
        return SnapshotInfo(
            key=item.key, shard=result.shard, time=item.time, size=item.size, version=item.version,
            samples_from=timestamp(item.min_time / 1000), samples_until=timestamp((item.max_time - 1) / 1000),
        )  # fmt: skip

    return snapshot_outcome(result, to_status)


RESULT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotInfo, _parse_message)
