"""Observe a PrometheusRestore from the caches: its source snapshot, its Jobs and the new Prometheus."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import PVC, CustomResource, Key, ObjectMeta, World
from common.sdk.backups import CREATED_BY_RESTORE, job_image, jobs_with_pods, key_prefix, observe_job
from common.sdk.recovery import BackupSearch
from common.sdk.rehearsal import is_rehearsal_copy, observe_new_copy
from common.sdk.resources import decode, user_keys
from common.sdk.workload import find_container
from prom_operator.api import v1_snapshot
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.api.v1_restore import PrometheusRestoreSpec
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec
from prom_operator.backup.job_results import RestoreResult
from prom_operator.backup.observe import missing_secret
from prom_operator.prometheus.replica import Replica, volume_blocker
from prom_operator.restore.objects import APPLICATION
from prom_operator.restore.observation import MAX_VOLUMES, RestoreObservation, SnapshotLocation
from prom_operator.restore.observe_own_history import observe_own_history
from prom_operator.server.names import RESTORED_COPY, SERVER
from prom_operator.server.operations.observe_gate import cached_gate
from prom_operator.server.workload.observe import observe_shards
from prom_operator.settings import CONTROLLER_ID, Settings, settings_of


async def observe(key: Key, resource: CustomResource, world: World) -> RestoreObservation:
    """Return the observed state of a PrometheusRestore."""
    spec: PrometheusRestoreSpec = resource.spec
    name = spec.prometheus_name
    namespace = key.namespace
    found = world.custom[PROMETHEUS.key].get(namespace, name)
    decoded = decode(PROMETHEUS, {"metadata": {"name": name, "namespace": namespace}, "spec": spec.template})
    owner = resource.metadata.controller
    initial = False
    if found is not None and owner is not None and owner.uid == found.metadata.uid:
        decoded = found
        initial = True
    copy = decoded.metadata if initial and is_rehearsal_copy(decoded.metadata) else None
    location = resolve_location(spec, namespace, world)
    if copy is not None and isinstance(location, SnapshotLocation):
        location = replace(location, keys={}, schedule="", owner_uid=_original_uid(spec, namespace, world))
    replicas = _replicas(name, decoded.spec, world) if decoded.spec is not None else ()
    server = Key(PROMETHEUS.key, namespace, name)
    claims = frozenset(r.pvc_name for r in replicas if world.store(PVC).get(namespace, r.pvc_name) is not None)
    containers = {}
    if initial and spec.is_backfill:
        shards = {shard.number: shard for shard in observe_shards(server, world)}
        containers = {number: find_container(shard.template, SERVER.container) for number, shard in shards.items()}
        # A replica that an edit adds has to wait for this restore.
        replicas = tuple(r for r in replicas if r.shard in shards and r.number < shards[r.shard].desired)
    pod_labels = RESTORED_COPY.owned_labels(name) | RESTORED_COPY.pod_selector(name, 0)
    own_history = BackupSearch()
    is_creator = found is None or found.metadata.annotations.get(CREATED_BY_RESTORE) == resource.metadata.uid
    if is_creator and decoded.spec is not None:
        own_history = observe_own_history(key, resource, decoded.spec, location, world)
    return RestoreObservation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        now=world.now,
        created_by=None if found is None else found.metadata.annotations.get(CREATED_BY_RESTORE, ""),
        initial=initial,
        copy=copy,
        new_copy=await observe_new_copy(resource, world, pod_labels) if found is None else None,
        template=decoded.problem.message if decoded.problem is not None else decoded.spec,
        location=location,
        missing_secret="" if isinstance(location, str) else missing_secret(namespace, location.destination, world),
        replicas=replicas,
        claims=claims,
        containers=containers,
        runs=tuple(observe_job(job, pods, RestoreResult) for job, pods in jobs_with_pods(key, world, APPLICATION)),
        image=job_image(),
        assignment=_assignment(resource.metadata, settings_of(world)),
        gate=cached_gate(server, world),
        own_history=own_history,
    )


def _original_uid(spec: PrometheusRestoreSpec, namespace: str, world: World) -> str:
    """A copy gets the newest snapshots of its original in the destination, whichever resource has taken them."""
    snapshot = world.custom[v1_snapshot.KIND.key].get(namespace, spec.source.snapshot_name or "")
    original = world.custom[PROMETHEUS.key].get(namespace, snapshot.spec.prometheus_name) if snapshot else None
    return "" if original is None else original.metadata.uid


def _assignment(restore: ObjectMeta, settings: Settings) -> dict[str, dict[str, str]]:
    metadata = {
        "labels": settings.prometheus.selected_labels(restore.labels),
        "annotations": {CONTROLLER_ID: settings.controller_id} if settings.controller_id else {},
    }
    if user_keys.COMMON_METADATA in restore.annotations:
        metadata["annotations"][user_keys.COMMON_METADATA] = restore.annotations[user_keys.COMMON_METADATA]
    return {field: values for field, values in metadata.items() if values}


def _replicas(name: str, spec: PrometheusSpec, world: World) -> tuple[Replica, ...]:
    if volume_blocker(name, spec) is not None or spec.shards * spec.replicas > MAX_VOLUMES:
        return ()
    ordinals = range(max(1, spec.replicas))
    return tuple(
        Replica(name, spec, shard, number, world.assigns_uids)
        for shard in range(max(1, spec.shards))
        for number in ordinals
    )


def resolve_location(spec: PrometheusRestoreSpec, namespace: str, world: World) -> SnapshotLocation | str:
    """Return the location of the snapshots, or a message that says why it is unknown."""
    source = spec.source
    if source.snapshot_name is not None:
        return _location_of_snapshot(source.snapshot_name, namespace, world)
    if source.destination is None:
        return "Set spec.source.snapshotName or spec.source.destination"
    prefix = key_prefix(source.destination, namespace, spec.prometheus_name)
    return SnapshotLocation(destination=source.destination, prefix=prefix, keys=dict(enumerate(source.keys)))


def _location_of_snapshot(name: str, namespace: str, world: World) -> SnapshotLocation | str:
    found = world.custom[v1_snapshot.KIND.key].get(namespace, name)
    if found is None or found.spec is None:
        return f"PrometheusSnapshot {name} does not exist in this namespace"
    spec: PrometheusSnapshotSpec = found.spec
    prefix = key_prefix(spec.destination, namespace, spec.prometheus_name)
    if spec.schedule is not None:
        return SnapshotLocation(destination=spec.destination, prefix=prefix, schedule=name)
    snapshots = found.status.get("snapshots") or ()
    if found.status.get("phase") != "Succeeded" or not snapshots:
        return f"PrometheusSnapshot {name} has not succeeded"
    keys = {int(item.get("shard", 0)): str(item["key"]) for item in snapshots}
    return SnapshotLocation(destination=spec.destination, prefix=prefix, keys=keys)
