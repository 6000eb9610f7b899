"""Observes the search for the backups of an earlier cluster."""

from __future__ import annotations

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from common.snapshot.search import BackupSearch
from common.snapshot.search_observe import observe_search, schedule_locations
from common.workload import names
from es_operator.api import v1, v1_restore
from es_operator.objects.backup import SNAPSHOT_APPLICATION, job_pod_template, with_node_user
from es_operator.objects.names import OPERATOR


def observe_backup_search(
    key: Key, resource: CustomResource, hub: v1.ElasticsearchClusterSpec, world: World
) -> BackupSearch:
    """The prefix without a UID covers the repositories of earlier clusters. The legacy kind has no such prefix."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    labels = names.labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = job_pod_template(hub) if hub.snapshots else {}
    locations = (
        msgspec.structs.replace(at, pod_template=with_node_user(pod, at.destination))
        for at in schedule_locations(key, hub.snapshots, labels, pod, hub.jobs)
    )
    return observe_search(key, resource, world, locations)


def was_restored(cluster: ObjectMeta, world: World) -> bool:
    """Whether a restore into this cluster, and not into an earlier one of its name, has succeeded."""
    succeeded = (restore for restore in _restores(cluster, world) if restore.status.get("phase") == "Succeeded")
    return any(restore.status.get("completionTime", "") >= cluster.creation_timestamp for restore in succeeded)


def is_restoring(cluster: ObjectMeta, world: World) -> bool:
    """Whether a restore into this cluster is running."""
    return any(restore.status.get("phase") == "Restoring" for restore in _restores(cluster, world))


def _restores(cluster: ObjectMeta, world: World) -> list[CustomResource]:
    return world.runs(v1_restore.KIND, cluster.namespace, cluster.name)
