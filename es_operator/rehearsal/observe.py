"""Observes the original of a rehearsal, and the restore of its copy."""

from __future__ import annotations

from contextlib import suppress

from msgspec import Raw, Struct
from msgspec.structs import replace

from common.sdk import CONFIG_MAP, CustomResource, Destination, JsonDict, Key, Reason, World
from common.sdk.backups import default_destination, initial_restore_name
from common.sdk.control import resource_key
from common.sdk.kube import LookupForbidden
from common.sdk.rehearsal import NO_BACKUP, RestoredBackup
from common.sdk.workload import as_mappings, find_container
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.plain_spec import plain_spec
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.backup.objects import repository_for
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import current_tls_config
from es_operator.cluster.observe_cache import find_cluster, observe_cached
from es_operator.rehearsal.observation import Original
from es_operator.rehearsal.settings import env_source
from es_operator.restore.initial_rules import RESTORE_FAILED
from es_operator.restore.selection import NOT_IN_SNAPSHOT
from es_operator.volumes.objects import grown_volumes
from es_operator.workload.memory import is_memory_bounded
from es_operator.workload.names import CONTAINER
from es_operator.workload.objects import image_for_version


class _ConfigMap(Struct):
    data: dict[str, Raw] = {}


def running_spec(cluster: CustomResource, world: World) -> JsonDict:
    """Return the spec with the version that the nodes run, because its own may wait for a window or a check."""
    spec: ElasticsearchClusterSpec = cluster.hub
    observed = observe_cached(resource_key(cluster), cluster, world)
    running = observed.newest_started_version
    if running is None or running == observed.version:
        return plain_spec(spec)
    return plain_spec(replace(spec, version=str(running), image=image_for_version(observed, running)))


async def observe_original(cluster: CustomResource, world: World) -> Original | Reason:
    """Return what a copy needs to know besides the spec, or that there is no snapshot."""
    observed = observe_cached(resource_key(cluster), cluster, world)
    snapshot_name = "" if _has_default_snapshots(observed) else _newest_on_demand(observed, world)
    if snapshot_name is None:
        problem = f"Cluster {observed.key.name} reports no successful snapshot since its resource was created"
        remedy = "Create an ElasticsearchSnapshot, or wait for a schedule in spec.snapshots"
        return Reason(NO_BACKUP, f"{problem}. {remedy}.")
    return Original(
        snapshot_name=snapshot_name,
        tls=current_tls_config(observed, world),
        grown_bytes=grown_volumes(observed),
        variables=await _variables(observed, world),
        unbounded_memory=not all(map(is_memory_bounded, observed.hub.node_sets)),
    )


def destinations(cluster: CustomResource, original: Original, world: World) -> list[Destination]:
    """Return the destination that the copy restores from."""
    snapshot = world.custom[v1_snapshot.KIND.key].get(cluster.metadata.namespace, original.snapshot_name)
    requested = None if snapshot is None else snapshot.spec.destination
    destination = requested or default_destination(cluster.hub.snapshots)
    return [] if destination is None else [destination]


def _has_default_snapshots(observed: Observation) -> bool:
    """The status lists only the newest snapshots, which may all be those of a more frequent schedule."""
    destination = default_destination(observed.hub.snapshots)
    if destination is None:
        return False
    repository = repository_for(observed.key, observed.meta.uid, destination).name
    return any(one.schedule or one.repository == repository for one in observed.snapshots.catalogue)


def _newest_on_demand(observed: Observation, world: World) -> str | None:
    snapshots = world.runs(v1_snapshot.KIND, observed.key.namespace, observed.key.name)
    times = {
        one.metadata.name: one.status.get("completionTime", "")
        for one in snapshots
        if one.status.get("phase") == "Succeeded"
    }
    own = (name for name, time in times.items() if time >= observed.meta.creation_timestamp)
    return max(own, key=times.__getitem__, default=None)


async def _variables(observed: Observation, world: World) -> dict[tuple[str, str], tuple[str, ...]]:
    containers = (find_container(node_set.pod_template, CONTAINER) for node_set in observed.hub.node_sets)
    sources = {env_source(source) for container in containers for source in as_mappings(container.get("envFrom"))}
    namespace = observed.key.namespace
    variables = {}
    for field, name in sources:
        if field == "secretRef":
            if (secret := await world.secret(namespace, name)) is not None:
                variables[field, name] = tuple(secret.data)
        elif world.lookup is not None:
            with suppress(LookupForbidden):
                if (config_map := await world.lookup.get(CONFIG_MAP, namespace, name, _ConfigMap)) is not None:
                    variables[field, name] = tuple(config_map.data)
    return variables


def restored_backup(copy: CustomResource, world: World) -> RestoredBackup | Reason | None:
    """Return the result of the copy's ElasticsearchRestore, once it has one."""
    restore = world.resource(Key(v1_restore.KIND.key, copy.metadata.namespace, initial_restore_name(copy.metadata)))
    status = restore.status if restore is not None else {}
    if status.get("phase") == "Failed":
        return Reason(RESTORE_FAILED, status.get("message", ""))
    if status.get("phase") != "Succeeded":
        return None
    unchecked = [f"Not restored: {line}" for line in status.get("skipped", ()) if not line.endswith(NOT_IN_SNAPSHOT)]
    if len(parts := status.get("parts", ())) > 1:
        unchecked.append(f"The data is from several snapshots: {'; '.join(parts)}")
    key = status.get("key", "")
    original = _original_of(copy, world)
    listed = original.status.get("snapshots", ()) if original is not None else ()
    return RestoredBackup(key, next((one["time"] for one in listed if one["key"] == key), ""), tuple(unchecked))


def has_fewer_nodes(copy: CustomResource, world: World) -> bool:
    """Whether a copy has fewer nodes than its original."""
    original = _original_of(copy, world)
    return original is None or _node_count(copy) < _node_count(original)


def _node_count(cluster: CustomResource) -> int:
    return sum(node_set.count for node_set in cluster.hub.node_sets)


def _original_of(copy: CustomResource, world: World) -> CustomResource | None:
    source = copy.hub.restore_from
    found = find_cluster(world, copy.metadata.namespace, source.cluster_name or "") if source is not None else None
    return found[1] if found is not None and found[1].spec is not None else None
