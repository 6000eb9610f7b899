"""The backups that a cluster loses with a removed schedule resource, whose status alone says where they are."""

from collections.abc import Collection, Iterable, Iterator, Sequence

from common.cli.preview.result import Preview
from common.cli.preview.worlds import Worlds
from common.engine.forecast.result import DataLoss
from common.features.backups.locations.records import ClusterName, known_locations, schedule_of, schedules_of
from common.features.classes.observe_schedules import schedule_kinds
from common.manifests.document import Document
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind


def forgotten_locations(
    removed: Preview,
    deleted: Collection[Preview],
    present: Sequence[Document],
    namespace: str,
    worlds: Sequence[Worlds],
) -> Iterator[DataLoss]:
    """Yield a loss for each location with backups that no remaining schedule of the cluster writes to.

    `namespace` is that of the `present` documents that name none.
    """
    gone = {(one.kind, one.name) for one in deleted if one.namespace == removed.namespace}
    documents = [one for one in present if (one.kind, one.namespace or namespace) == (removed.kind, removed.namespace)]
    for world in (loaded.before for loaded in worlds):
        for kind in (one for one in schedule_kinds(world) if one.resource.kind == removed.kind):
            found = world.custom[kind.key].get(removed.namespace, removed.name)
            if found is None or found.spec is None:
                continue
            cluster = ClusterName.of(found)
            owners = (one for one in world.kinds if one.is_cluster and one.isolate_copy is not None)
            if any((owner.resource.kind, cluster.name) in gone for owner in owners):
                continue  # the preview of the cluster says what becomes of its backups
            live = world.runs(kind, cluster.namespace, cluster.name)
            remaining = {one.metadata.name: one for one in live if (removed.kind, one.metadata.name) not in gone}
            remaining |= {one.metadata.name: one for one in _decoded(kind, documents)}
            yield from _losses(found, cluster, remaining.values())


def _decoded(kind: Kind, documents: Iterable[Document]) -> Iterator[CustomResource]:
    resources = (decode(kind, document.object) for document in documents if document.name)
    return (resource for resource in resources if resource.spec is not None)


def _losses(found: CustomResource, cluster: ClusterName, remaining: Iterable[CustomResource]) -> Iterator[DataLoss]:
    own = (one for one in remaining if one.spec.cluster_name == cluster.name)
    named = {cluster.address(schedule) for one in own for schedule in schedules_of(one.spec, one.metadata.name)}
    for location in known_locations(found):
        if location.newest_time and cluster.address(schedule_of(location)) not in named:
            why = (
                f"Only its status says that {cluster.name} has backups in {location.url}. No recovery and no `triad "
                "restore` would find them. To keep them, set suspend: true instead of removing it"
            )
            yield DataLoss(found.kind.resource.kind, found.metadata.name, why)
