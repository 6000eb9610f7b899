"""Finds the schedules that a change ends, and the clusters that it leaves without backups."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.cli.preview.locations import LAST_SCHEDULE
from common.cli.preview.result import Preview
from common.cli.preview.worlds import Worlds
from common.control.operator import World
from common.engine.forecast.result import DataLoss
from common.features.backups.api import SnapshotSchedule
from common.features.backups.location_records import ClusterName, schedules_of
from common.features.classes.observe_schedules import effective_schedules, schedule_kinds
from common.manifests.document import Document
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind

type _Subject = tuple[str, str, str]


class Change(NamedTuple):
    """The objects that are deleted, and the manifests that remain."""

    deleted: Collection[_Subject]
    documents: Mapping[_Subject, Document]

    @classmethod
    def of(cls, deleted: Iterable[Preview], present: Iterable[Document], namespace: str) -> Change:
        """`namespace` is that of documents without one."""
        documents = {(one.kind, one.namespace or namespace, one.name): one for one in present}
        return cls({one.subject for one in deleted}, documents)

    def given(self, kind: Kind, namespace: str) -> list[CustomResource]:
        """Return the valid manifests of a kind."""
        own = (one for subject, one in self.documents.items() if subject[:2] == (kind.resource.kind, namespace))
        return [resource for one in own if (resource := decode(kind, one.object)).spec is not None]

    def given_schedules(self, cluster: CustomResource, world: World) -> list[SnapshotSchedule]:
        """Return the schedules that the manifests have for a cluster."""
        name = ClusterName.of(cluster)
        given = (one for kind in schedule_kinds(world) or [cluster.kind] for one in self.given(kind, name.namespace))
        own = (one for one in given if (one.spec.cluster_name if one.kind.one_shot else one.metadata.name) == name.name)
        return [schedule for one in own for schedule in schedules_of(one.spec, one.metadata.name)]

    def left_schedules(self, cluster: CustomResource, world: World) -> list[SnapshotSchedule]:
        """Return the live schedules of a cluster that stays, whose location the manifests no longer have."""
        if _subject(cluster) in self.deleted:
            return []
        address = ClusterName.of(cluster).address
        kept = set(map(address, self.given_schedules(cluster, world)))
        changed = (one.spec for one in effective_schedules(cluster, world) if self._has(one.resource or cluster))
        return [schedule for schedule in changed if address(schedule) not in kept]

    def _has(self, resource: CustomResource) -> bool:
        return _subject(resource) in self.deleted or _subject(resource) in self.documents


def with_ended_backups(previews: Sequence[Preview], change: Change, worlds: Sequence[Worlds]) -> list[Preview]:
    """Add a loss to the last schedules of a cluster that stays."""
    last = {subject for loaded in worlds for subject in _last_schedules(change, loaded.before)}

    def with_loss(preview: Preview) -> Preview:
        losses = (*preview.forecast.data_loss, DataLoss(preview.kind, preview.name, LAST_SCHEDULE))
        return replace(preview, forecast=replace(preview.forecast, data_loss=losses))

    return [with_loss(one) if one.subject in last else one for one in previews]


def _last_schedules(change: Change, world: World) -> Iterator[_Subject]:
    clusters = (one for kind in world.kinds if kind.is_cluster for one in world.custom[kind.key].all())
    for cluster in (one for one in clusters if _subject(one) not in change.deleted):
        meta = cluster.metadata
        subjects = [one.resource and _subject(one.resource) for one in effective_schedules(cluster, world)]
        if not subjects or any(subject not in change.deleted for subject in subjects):
            continue
        given = change.given(cluster.kind, meta.namespace)
        classes = (one.class_name for one in given if one.metadata.name == meta.name)
        joins_class = any(name and name != cluster.class_name for name in classes)
        if not (change.given_schedules(cluster, world) or joins_class):
            yield from filter(None, subjects)


def _subject(resource: CustomResource) -> _Subject:
    return resource.kind.resource.kind, resource.metadata.namespace, resource.metadata.name
