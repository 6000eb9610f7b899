"""Locates the snapshot that a restore refers to, and reads the progress of the restore."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec
from msgspec.structs import replace

from common.sdk import CustomResource, Destination, Key, World
from common.sdk.backups import default_destination
from common.sdk.resources import epoch
from es_operator.api import v1_snapshot
from es_operator.api.snapshots import IndexSchedule
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.backup.objects import repository_for
from es_operator.client.cluster import RequestFailed, Unreachable, connect
from es_operator.cluster.observe import current_credentials, ready_addresses
from es_operator.cluster.observe_cache import find_cluster, observe_cached
from es_operator.restore.observation import Recoveries, SnapshotLocation, SourceRepository
from es_operator.restore.recovery_sources import RecoverySources, destination_id

_RECOVERY_FIELDS = ("source.repository", "index.size.total_in_bytes", "index.size.recovered_in_bytes")


def locate_snapshot(spec: ElasticsearchRestoreSpec, namespace: str, world: World) -> SnapshotLocation | str:
    """Return the location of the snapshots, or a message that says what is missing from the spec.

    Without a prefix, the path consists of the cluster's name and UID. If that cluster no longer exists, the newest
    repository under its name is used.
    """
    source = spec.source
    if source.snapshot_name is not None:
        return _locate_on_demand_snapshot(source.snapshot_name, namespace, world)
    name = source.cluster_name or spec.cluster_name
    found = find_cluster(world, namespace, name)
    destination = source.destination
    if destination is None and found is not None and found[1].spec is not None:
        destination = default_destination(found[1].hub.snapshots)
        if destination is not None:
            if name == spec.cluster_name and not (source.key or source.before):
                destination = _most_recent_destination(*found, destination)
            return _cluster_location(*found, destination, source.key or "")
    if destination is None:
        return f"The snapshot location is unknown. Set spec.source.destination or add a schedule to {name}."
    schedules = found[1].hub.snapshots if found is not None and found[1].spec is not None else ()
    own = tuple(schedules) if _is_scheduled(destination, schedules) else ()
    return replace(_destination_location(destination, f"{namespace}/{name}", source.key or ""), schedules=own)


def _most_recent_destination(key: Key, cluster: CustomResource, first: Destination) -> Destination:
    """Return the schedule's destination in which the cluster has stored its newest snapshot.

    A restore takes one snapshot, so a destination counts only if its schedules save what the first one does.
    """
    schedules: Sequence[IndexSchedule] = cluster.hub.snapshots

    def repository(destination: Destination) -> str:
        return repository_for(key, cluster.metadata.uid, destination).name

    narrower = {repository(one.destination) for one in schedules if one.indices not in ([], schedules[0].indices)}
    eligible = {repository(one.destination): one.destination for one in schedules}
    eligible = {name: place for name, place in eligible.items() if name not in narrower} | {repository(first): first}
    stored = (one for one in cluster.status.get("snapshots", ()) if one.get("repository") in eligible)
    newest = max(stored, key=lambda one: (bool(one.get("indices")), epoch(one.get("time", ""))), default=None)
    return first if newest is None else eligible[newest["repository"]]


def _is_scheduled(destination: Destination, schedules: Sequence[IndexSchedule]) -> bool:
    """Another cluster's schedules may have the same names and other indices."""
    return destination_id(destination) in {destination_id(schedule.destination) for schedule in schedules}


def locate_sources(
    recorded: RecoverySources, schedules: Sequence[IndexSchedule], granted: Sequence[Destination] = ()
) -> tuple[SourceRepository, ...] | str:
    """Return the repositories that the search has selected, or a message if the cluster no longer names one.

    `granted` are further destinations that the cluster may read.
    """
    copies = [schedule.copy.readable(schedule.destination) for schedule in schedules if schedule.copy is not None]
    destinations = [*(schedule.destination for schedule in schedules), *copies, *granted]
    known = {destination_id(destination): destination for destination in reversed(destinations)}
    for source in recorded.sources:
        if source.destination not in known:
            return f"No schedule has the destination of {source.path} any more. Delete this restore to search again."
    return tuple(SourceRepository(one.path, one.until, known[one.destination]) for one in recorded.sources)


def _locate_on_demand_snapshot(name: str, namespace: str, world: World) -> SnapshotLocation | str:
    snapshot = world.custom[v1_snapshot.KIND.key].get(namespace, name)
    status = snapshot.status if snapshot is not None else {}
    if snapshot is None or snapshot.spec is None or status.get("phase") != "Succeeded" or not status.get("key"):
        return f"ElasticsearchSnapshot {name} does not exist or has not succeeded"
    found = find_cluster(world, namespace, snapshot.spec.cluster_name)
    schedules = found[1].hub.snapshots if found is not None and found[1].spec is not None else ()
    destination = snapshot.spec.destination or default_destination(schedules)
    if destination is None:
        return f"The destination of ElasticsearchSnapshot {name} is unknown. Use spec.source.destination instead."
    if found is None:
        return _destination_location(destination, f"{namespace}/{snapshot.spec.cluster_name}", str(status["key"]))
    return _cluster_location(*found, destination, str(status["key"]))


def _cluster_location(key: Key, cluster: CustomResource, destination: Destination, snapshot: str) -> SnapshotLocation:
    """Locate a cluster's repository. Searching earlier paths needs access to their owner markers."""
    uid = cluster.metadata.uid
    path = repository_for(key, uid, destination).base_path
    access = (destination.secret_name, destination.service_account_name, destination.web_identity, destination.volume)
    earlier = path.endswith(f"/{uid}") and any(access)
    return SnapshotLocation(
        destination=destination,
        base_path=path,
        key=snapshot,
        earlier_paths=earlier,
        cluster_id=str(cluster.status.get("clusterUUID", "")),
        schedules=tuple(cluster.hub.snapshots) if cluster.spec is not None else (),
    )


def _destination_location(destination: Destination, below: str, key: str) -> SnapshotLocation:
    if destination.prefix:
        return SnapshotLocation(destination=destination, base_path=destination.prefix.strip("/"), key=key)
    return SnapshotLocation(destination=destination, below=below, key=key)


async def restore_progress(cluster: Key, resource: CustomResource, restore_uid: str, world: World) -> str:
    """Return the progress of the started shards; empty before the first starts, or if no node responds."""
    addresses = ready_addresses(observe_cached(cluster, resource, world), world)
    if world.offline or not addresses:
        return ""
    fields = ",".join(f"*.shards.{field}" for field in _RECOVERY_FIELDS)
    try:
        async with connect(addresses, await current_credentials(cluster, resource, world)) as client:
            status, response = await client.send("GET", f"/_recovery?filter_path={fields}")
    except Unreachable, RequestFailed:
        return ""
    return recovered_percent(response, f"restore-{restore_uid}") if status < 400 else ""


def recovered_percent(response: object, repository: str) -> str:
    """Compute the percentage of recovered bytes from a `_recovery` response."""
    found = msgspec.convert(response, dict[str, Recoveries])
    sizes = [s.index.size for i in found.values() for s in i.shards if s.source.repository.startswith(repository)]
    total = sum(s.total_in_bytes for s in sizes)
    return f"{100 * sum(s.recovered_in_bytes for s in sizes) // total}%" if total else ""
