"""Observes the original and the copy of a rehearsal from the caches."""

from __future__ import annotations

import msgspec

from common.sdk import CustomResource, Destination, JsonDict, Reason, World, format_names
from common.sdk.backups import initial_restore_name
from common.sdk.control import fields_in_effect, own_entries, resource_key
from common.sdk.rehearsal import NO_BACKUP, RestoredBackup
from common.sdk.workload import to_unstructured
from prom_operator.api import v1_restore, v1_snapshot
from prom_operator.api.v1_restore import PrometheusRestoreStatus
from prom_operator.prometheus.replica import volume_blocker
from prom_operator.rehearsal.observation import Source
from prom_operator.server.defaults.observe_versions import kept_version
from prom_operator.server.names import SERVER
from prom_operator.settings import settings_of


def current_spec(original: CustomResource, world: World) -> JsonDict:
    """Return the spec in effect with its version, because a new server would get the default one."""
    version = original.spec.version or kept_version(SERVER.container, resource_key(original), original, world)
    return {**fields_in_effect(original), "version": version}


async def find_source(original: CustomResource, world: World) -> Source | Reason:
    """Choose the PrometheusSnapshot that reports the newest snapshot. The restore searches its destination."""
    meta = original.metadata
    if (blocker := volume_blocker(meta.name, original.spec)) is not None:
        return Reason(NO_BACKUP, blocker.message)
    taken = [
        (snapshot.get("time", ""), resource.metadata.name)
        for resource in world.runs(v1_snapshot.KIND, meta.namespace, meta.name)
        if resource.spec.schedule is not None or resource.status.get("phase") == "Succeeded"
        for snapshot in resource.status.get("snapshots") or ()
    ]
    if not taken:
        message = f"No PrometheusSnapshot reports a snapshot of Prometheus {meta.name}. Take one, and rehearse again"
        return Reason(NO_BACKUP, message)
    settings = settings_of(world)
    return Source(
        snapshot_name=max(taken)[1],
        controller_id=settings.controller_id,
        labels=settings.prometheus.selected_labels(meta.labels),
        common_metadata=to_unstructured(own_entries(original) or {}),
        always_generate_config=settings.always_generate_config,
    )


def destinations(original: CustomResource, source: Source, world: World) -> list[Destination]:
    """Return the destination of the PrometheusSnapshot that the copy restores."""
    snapshot = world.custom[v1_snapshot.KIND.key].get(original.metadata.namespace, source.snapshot_name)
    return [] if snapshot is None else [snapshot.spec.destination]


def restore_status(copy: CustomResource, world: World) -> PrometheusRestoreStatus:
    """Return the status of the restore that fills a copy; an empty one if it does not exist."""
    restore = world.custom[v1_restore.KIND.key].get(copy.metadata.namespace, initial_restore_name(copy.metadata))
    return msgspec.convert({} if restore is None else restore.status, PrometheusRestoreStatus)


def restored(copy: CustomResource, world: World) -> RestoredBackup | Reason | None:
    """Return the snapshots on the copy's volumes, or why it has none. None until its restore has ended."""
    status = restore_status(copy, world)
    if status.phase == "Failed":
        return Reason("RestoreFailed", status.message)
    if status.phase != "Succeeded":
        return None
    if not status.parts:
        return Reason(NO_BACKUP, f"No shard of the copy has a snapshot. {status.message}")
    filled = {part.shard for part in status.parts}
    empty = [f"Shard {n} has no snapshot, and starts empty" for n in range(copy.spec.shards) if n not in filled]
    unchecked = tuple(dict.fromkeys((*status.left_out, *empty)))
    return RestoredBackup(format_names(status.keys), max(part.time for part in status.parts), unchecked)


def unsettled(copy: CustomResource, world: World) -> Reason | None:
    """Return why a copy is not reconciled and available with its current spec."""
    for condition in map(copy.condition, ("Reconciled", "Available")):
        if condition.get("observedGeneration") != copy.metadata.generation:
            return Reason("Pending", "Waiting for the operator to reconcile the copy")
        if condition["status"] != "True":
            return Reason(condition["reason"], condition["message"])
    return None
