"""Which snapshots a restore is about: from the words of users to a place in S3. Reads only."""

from __future__ import annotations

from common.control.operator import Key, World
from common.resources.kind import CustomResource
from common.snapshot.spec import Destination
from es_operator.api import v1_snapshot
from es_operator.api.v1_restore import ElasticsearchRestoreSpec
from es_operator.clusters import cluster_named
from es_operator.restore.jobs import Place
from es_operator.snapshots.of_cluster import default_destination
from es_operator.snapshots.place import repository_of


def place_of(spec: ElasticsearchRestoreSpec, namespace: str, world: World) -> Place | str:
    """Where to look, or what has to be said for that to be known.

    Without a prefix they are those of a cluster by its name, under its UID. Where that cluster is gone, its UID
    is too: then the newest repository under its name is taken.
    """
    source = spec.source
    if source.snapshot_name is not None:
        return _taken_by_hand(source.snapshot_name, namespace, world)
    name = source.cluster_name or spec.cluster_name
    found = cluster_named(world, namespace, name)
    destination = source.destination
    if destination is None and found is not None and found[1].spec is not None:
        destination = default_destination(found[1].hub.snapshots)
        if destination is not None:
            return _own_place(*found, destination, source.key or "")
    if destination is None:
        return f"say where the snapshots are: in spec.source.destination, or in the schedules of {name}"
    return _place(destination, f"{namespace}/{name}", source.key or "")


def _taken_by_hand(name: str, namespace: str, world: World) -> Place | str:
    snapshot = world.custom[v1_snapshot.KIND.key].get(namespace, name)
    status = snapshot.status if snapshot is not None else {}
    if snapshot is None or snapshot.spec is None or status.get("phase") != "Succeeded" or not status.get("key"):
        return f"there is no ElasticsearchSnapshot {name} that has succeeded"
    found = cluster_named(world, namespace, snapshot.spec.cluster_name)
    schedules = found[1].hub.snapshots if found is not None and found[1].spec is not None else ()
    destination = snapshot.spec.destination or default_destination(schedules)
    if destination is None:
        return (
            f"ElasticsearchSnapshot {name} does not say where it went, and its cluster is gone: say it in spec.source"
        )
    if found is None:
        return _place(destination, f"{namespace}/{snapshot.spec.cluster_name}", str(status["key"]))
    return _own_place(*found, destination, str(status["key"]))


def _own_place(key: Key, cluster: CustomResource, destination: Destination, snapshot: str) -> Place:
    """Only a Job that has the keys can read which cluster a path belongs to."""
    uid = cluster.metadata.uid
    path = repository_of(key, uid, destination).base_path
    earlier = path.endswith(f"/{uid}") and destination.secret_name is not None
    return Place(destination=destination, base_path=path, key=snapshot, earlier_paths=earlier)


def _place(destination: Destination, below: str, key: str) -> Place:
    if destination.prefix:
        return Place(destination=destination, base_path=destination.prefix.strip("/"), key=key)
    return Place(destination=destination, below=below, key=key)
