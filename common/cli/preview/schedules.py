"""Finds the removed schedule resources that leave a cluster without backups."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from common.cli.preview.locations import LAST_SCHEDULE
from common.cli.preview.result import Preview
from common.cli.preview.worlds import Worlds
from common.control.operator import World
from common.engine.forecast.result import DataLoss
from common.features.backups.locations.records import schedules_of
from common.features.classes.observe_schedules import effective_schedules, schedule_kinds
from common.manifests.document import Document
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind

type _Subject = tuple[str, str, str]


def with_ended_backups(
    previews: Sequence[Preview], present: Sequence[Document], namespace: str, worlds: Sequence[Worlds]
) -> list[Preview]:
    """Add a loss to the last schedules of a cluster that stays. `namespace` is that of documents without one."""
    deleted = {one.subject for one in previews if one.action == "delete"}
    documents = {(one.kind, one.namespace or namespace, one.name): one for one in present}
    last = {subject for loaded in worlds for subject in _last_schedules(deleted, documents, loaded.before)}

    def with_loss(preview: Preview) -> Preview:
        losses = (*preview.forecast.data_loss, DataLoss(preview.kind, preview.name, LAST_SCHEDULE))
        return replace(preview, forecast=replace(preview.forecast, data_loss=losses))

    return [with_loss(one) if one.subject in last else one for one in previews]


def _last_schedules(
    deleted: Collection[_Subject], documents: dict[_Subject, Document], world: World
) -> Iterator[_Subject]:
    def given(kind: Kind, namespace: str) -> list[CustomResource]:
        own = (one for subject, one in documents.items() if subject[:2] == (kind.resource.kind, namespace))
        return [resource for one in own if (resource := decode(kind, one.object)).spec is not None]

    clusters = (one for kind in world.kinds if kind.is_cluster for one in world.custom[kind.key].all())
    for cluster in (one for one in clusters if _subject(one) not in deleted):
        meta = cluster.metadata
        subjects = [one.resource and _subject(one.resource) for one in effective_schedules(cluster, world)]
        if not subjects or any(subject not in deleted for subject in subjects):
            continue
        runs = (run for kind in schedule_kinds(world) for run in given(kind, meta.namespace))
        is_replaced = any(run.spec.cluster_name == meta.name and schedules_of(run.spec, "") for run in runs)
        classes = (one.class_name for one in given(cluster.kind, meta.namespace) if one.metadata.name == meta.name)
        joins_class = any(name and name != cluster.class_name for name in classes)
        if not (is_replaced or joins_class):
            yield from filter(None, subjects)


def _subject(resource: CustomResource) -> _Subject:
    return resource.kind.resource.kind, resource.metadata.namespace, resource.metadata.name
