"""The operations of a server that its snapshots, its restores and the executor need, from the caches alone."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.sdk import JOB, STATEFUL_SET, CustomResource, Gate, Key, Kind, Operation, OperationType, Window, World
from common.sdk.backups import (
    FINAL_PHASES,
    SnapshotJobFormat,
    observe_runs,
    reported_obstacle,
    run_operation,
    snapshot_operations,
)
from common.sdk.operations import hibernation_operation, is_reported_running, observe_operations, resume_operation
from prom_operator.api import v1, v1_restore, v1_snapshot
from prom_operator.server.names import SNAPSHOT_APPLICATION
from prom_operator.server.observe import running_pods
from prom_operator.server.operations.observation import creation, is_serving
from prom_operator.server.workload.observe import observe_shards

_JOBS = SnapshotJobFormat(SNAPSHOT_APPLICATION, v1_snapshot.SnapshotInfo, lambda message, schedule: None)
"""The results do not matter here."""


def cached_gate(key: Key, world: World) -> Gate:
    """Return a part of `Workload.gate`, so it blocks nothing that the rules admit. The server need not exist."""
    runs = observe_run_operations(key, world)
    resource = world.resource(key)
    if resource is None or resource.spec is None:
        return Gate(runs)
    shards = list(observe_shards(key, world))
    hibernation = observe_operations(resource, world.owned(key, STATEFUL_SET), world).hibernation
    serving = is_serving(shards, resource.spec.replicas)
    new = is_reported_running(resource, OperationType.CREATE) and not serving
    lifecycle = (
        creation(shards, hibernation) if new else None,
        resume_operation(hibernation, serving=serving),
        hibernation_operation(hibernation, (), persistent=True),
    )
    started = (operation for operation in lifecycle if operation is not None and operation.started)
    return Gate.of((*started, *runs), paused=resource.spec.paused, window=Window())


def observe_run_operations(key: Key, world: World) -> tuple[Operation, ...]:
    """Return the unfinished snapshots and restores of a server."""
    if key.kind != v1.KIND.key:
        return ()
    return (*_snapshots(key, world), *_restores(key, world))


def _snapshots(server: Key, world: World) -> Iterable[Operation]:
    """An on-demand snapshot has a Job for each shard, and is listed once."""
    found: list[Operation] = []
    for key, resource in _unfinished(v1_snapshot.KIND, server, world):
        requests = [resource] if resource.spec.schedule is None else []
        found += snapshot_operations(observe_runs(key, world, _JOBS), requests, world.now)
    if found and not running_pods(server, world):
        found = [replace(operation, started=False, obstacle="a running pod") for operation in found]
    return {operation.description: operation for operation in sorted(found, key=lambda one: one.started)}.values()


def _restores(server: Key, world: World) -> Iterator[Operation]:
    """Except for a backfill, a restore fills the volumes before there is a StatefulSet, and fails if there is one."""
    for key, resource in _unfinished(v1_restore.KIND, server, world):
        if world.owned(server, STATEFUL_SET) and not resource.spec.is_backfill:
            continue
        started = bool(world.owned(key, JOB)) or resource.status.get("phase") == "Restoring"
        obstacle = "" if started else reported_obstacle(resource, world.now)
        yield run_operation(OperationType.RESTORE, resource.metadata, started=started, obstacle=obstacle)


def _unfinished(kind: Kind, server: Key, world: World) -> Iterator[tuple[Key, CustomResource]]:
    for resource in world.runs(kind, server.namespace, server.name):
        if resource.status.get("phase") not in FINAL_PHASES:
            yield Key(kind.key, server.namespace, resource.metadata.name), resource
