"""Observe a PrometheusSnapshot from the caches: its Prometheus, its Jobs and their results."""

from __future__ import annotations

from collections.abc import Collection

import msgspec

from common.sdk import (
    PVC,
    Admission,
    CustomResource,
    Destination,
    Key,
    Operation,
    OperationType,
    SnapshotOutcome,
    World,
    timestamp,
)
from common.sdk.backups import (
    FINAL_PHASES,
    SnapshotJobFormat,
    data_pvcs,
    observe_snapshot_jobs,
    snapshot_outcome,
    with_destinations,
)
from common.sdk.jobs import decode_result
from common.sdk.operations import OPERATION_WAITS
from common.sdk.recovery import decode_ancestry
from common.sdk.workload import find_container
from prom_operator.api import v1_snapshot
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, SnapshotInfo
from prom_operator.backup.job_results import SnapshotResult, SnapshotSummary
from prom_operator.backup.observation import SnapshotObservation
from prom_operator.backup.observe_copies import with_copy, with_former_locations
from prom_operator.backup.observe_drills import observe_drills
from prom_operator.backup.observe_jobs import observe_cron_job_sources, observe_job_sources
from prom_operator.backup.observe_sources import (
    is_ready,
    observe_sources,
    running_spec,
)
from prom_operator.backup.replicas import counted_runs
from prom_operator.restore.restored_volumes import stored_ancestry
from prom_operator.server.names import SERVER, SNAPSHOT_APPLICATION
from prom_operator.server.observe_views import find_referenced
from prom_operator.server.operations.admission import CONFIGURATION_WAITS
from prom_operator.server.operations.observation import shard_rollout
from prom_operator.server.operations.observe_gate import cached_gate
from prom_operator.server.workload.observe import observe_shards


async def observe(key: Key, resource: CustomResource, world: World) -> SnapshotObservation:
    """Return the observed state of a PrometheusSnapshot."""
    return with_former_locations(await _observe_runs(key, resource, world), resource, world)


async def _observe_runs(key: Key, resource: CustomResource, world: World) -> SnapshotObservation:
    spec: PrometheusSnapshotSpec = resource.spec
    snapshots = observe_snapshot_jobs(key, resource, world, spec.destination.secret_names, RESULT_FORMAT)
    snapshots = with_copy(snapshots, key, resource, world)
    jobs = observe_job_sources(key, world)
    server = Key(PROMETHEUS.key, key.namespace, spec.prometheus_name)
    runs = counted_runs(snapshots.runs, jobs)
    counted = msgspec.structs.replace(snapshots, runs=runs, data_pvcs=data_pvcs(server, world))
    request = SnapshotObservation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        now=world.now,
        snapshots=await with_destinations(counted, key.namespace, [spec.destination], world),
        all_runs=snapshots.runs,
        jobs=jobs,
        cron_jobs=observe_cron_job_sources(key, world),
        drills=observe_drills(key, resource, world),
        missing_secret=missing_secret(key.namespace, spec.destination, world),
    )
    found = world.resource(server)
    if found is None or found.spec is None:
        return request
    prometheus = running_spec(found)
    shards = {shard.number: shard for shard in observe_shards(server, world)}
    removal_waits = spec.schedule is None or prometheus.paused
    count = _shard_count(prometheus, shards, removal_waits=removal_waits)
    sources = tuple(observe_sources(server, found, count, world, removal_waits=removal_waits))
    pending = resource.status.get("phase") not in FINAL_PHASES and not world.offline
    not_ready = [
        s.replica.pod for s in sources if pending and not await is_ready(s, shards.get(s.replica.shard), world)
    ]
    return msgspec.structs.replace(
        request,
        prometheus=prometheus,
        sources=sources,
        shard_count=max(count, len(shards)) if _retains_shards(prometheus) else count,
        containers={number: find_container(shard.template, SERVER.container) for number, shard in shards.items()},
        ancestry=decode_ancestry(stored_ancestry(pvc.metadata for pvc in world.owned(server, PVC))),
        deployed=bool(shards) or world.offline,
        not_ready=tuple(not_ready),
        gate=cached_gate(server, world),
        edit_waits=found.condition("Reconciled").get("reason") in (OPERATION_WAITS, CONFIGURATION_WAITS),
    )


def _shard_count(prometheus: PrometheusSpec, shards: Collection[int], *, removal_waits: bool) -> int:
    """Include the shards whose removal waits for this snapshot, or for the end of a pause."""
    desired = max(1, prometheus.shards)
    return max(desired, len(shards)) if removal_waits and not _retains_shards(prometheus) else desired


def _retains_shards(prometheus: PrometheusSpec) -> bool:
    return (prometheus.shard_retention_policy or {}).get("whenScaled") == "Retain"


def live_blocker(admission: Admission, world: World) -> Operation | None:
    """Return what an operation of any server waits for. A snapshot also needs its replicas to keep running."""
    server = admission.cluster
    blocker = cached_gate(server, world).blocker(admission.operation)
    resource = world.resource(server)
    if blocker is not None or resource is None or admission.operation.type is not OperationType.SNAPSHOT:
        return blocker
    count = max(1, resource.spec.shards)
    for shard in observe_shards(server, world):
        if shard.number < count and (shard.deleting or not shard.generation_observed):
            return shard_rollout(shard.name, OperationType.RESTART)
    sources = observe_sources(server, resource, count, world, removal_waits=True)
    return next(filter(None, (source.interruption for source in sources)), None)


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
            key=item.key,
            shard=result.shard,
            time=item.time,
            size=item.size,
            version=item.version,
            samples_from=timestamp(item.min_time / 1000),
            samples_until=timestamp((item.max_time - 1) / 1000),
        )

    return snapshot_outcome(result, to_status)


RESULT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotInfo, _parse_message)


def has_schedule(server: CustomResource, world: World) -> bool:
    """Whether a Prometheus has a schedule of snapshots, or its class gives it one."""
    meta = server.metadata
    snapshots = world.custom[v1_snapshot.KIND.key].of(meta.namespace)
    schedules = (one.spec for one in snapshots if one.spec is not None and one.spec.schedule)
    inherits = server.class_record is not None and bool(server.class_record.schedules)
    return inherits or any(spec.prometheus_name == meta.name for spec in schedules)
