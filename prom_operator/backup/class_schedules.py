"""Gives a Prometheus a PrometheusSnapshot for each schedule of its class. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import msgspec
from msgspec import Struct

from common.sdk import Apply, BackupLocation, CustomResource, Delete, JsonDict, ObjectMeta, Step, owned_object
from common.sdk.backups import known_locations
from common.sdk.classes import separate_schedules
from common.sdk.rehearsal import is_copy
from common.sdk.resources import core_keys
from common.sdk.workload import standard_labels
from prom_operator.api import v1_snapshot
from prom_operator.api.v1_snapshot import ClassSchedules as ScheduleList
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec
from prom_operator.server.names import OPERATOR


class ClassSchedules(Struct, frozen=True):
    """The PrometheusSnapshots that a server gets from its class."""

    desired: tuple[JsonDict, ...] = ()
    """Their manifests. A user's own resource of the same name takes the place of one."""
    missing: frozenset[str] = frozenset()
    obsolete: tuple[ObjectMeta, ...] = ()
    inherited: tuple[BackupLocation, ...] = ()
    """The locations of schedules that the class no longer has. Their resources stay until the first one lists them."""
    is_scheduled: bool = False
    """Whether the class has any schedule."""

    def pending(self) -> Iterator[tuple[str, PrometheusSnapshotSpec]]:
        """Yield those that do not exist yet. The search for earlier backups must not decide without them."""
        for manifest in self.desired:
            if (name := manifest["metadata"]["name"]) in self.missing:
                yield name, msgspec.convert(manifest["spec"], PrometheusSnapshotSpec)


def class_schedules(server: CustomResource, snapshots: Sequence[CustomResource]) -> ClassSchedules:
    """Compare the schedules that a Prometheus has recorded with the PrometheusSnapshots of its namespace."""
    schedules = [] if is_copy(server.metadata) else separate_schedules(server, ScheduleList).schedules
    manifests = {one["metadata"]["name"]: one for one in (_manifest(server, schedule) for schedule in schedules)}
    own = {one.metadata.name: one for one in snapshots if _is_of_server(one.metadata, server)}
    foreign = {one.metadata.name for one in snapshots} - own.keys()
    desired = [name for name in manifests if name not in foreign]
    removed = [one for name, one in own.items() if name not in manifests]
    successor = own.get(desired[0]) if desired else None
    unlisted = {one.metadata.name: _unlisted_locations(one, successor) if desired else [] for one in removed}
    return ClassSchedules(
        desired=tuple(manifests[name] for name in desired),
        missing=frozenset(manifests.keys() - own.keys() - foreign),
        obsolete=tuple(one.metadata for one in removed if not unlisted[one.metadata.name]),
        inherited=tuple(location for locations in unlisted.values() for location in locations),
        is_scheduled=bool(schedules),
    )


def _unlisted_locations(removed: CustomResource, successor: CustomResource | None) -> list[BackupLocation]:
    listed = {(one.url, one.schedule["name"]) for one in (known_locations(successor) if successor else ())}
    stored = (one for one in known_locations(removed) if one.newest_time)
    return [one for one in stored if (one.url, one.schedule["name"]) not in listed]


def class_schedule_steps(schedules: ClassSchedules) -> Iterator[Step]:
    """Yield the steps that create, update and delete the resources. Deleting one deletes no backup."""
    for manifest in schedules.desired:
        name = manifest["metadata"]["name"]
        yield Step(Apply(manifest, recheck=name in schedules.missing), f"Applying schedule {name} of the class")
    resource = v1_snapshot.KIND.resource
    for meta in schedules.obsolete:
        delete = Delete(resource.api_version, resource.kind, meta.namespace, meta.name, meta.uid)
        yield Step(delete, f"The class no longer has schedule {meta.name}")


def _manifest(server: CustomResource, schedule: JsonDict) -> JsonDict:
    spec = {**schedule, "prometheusName": server.metadata.name}
    name = f"{server.metadata.name}-{spec.pop('name')}"
    return owned_object(OPERATOR, server, v1_snapshot.KIND.resource, name, {"spec": spec})


def _is_of_server(snapshot: ObjectMeta, server: CustomResource) -> bool:
    """Labels decide, as for other generated objects, because an import or an orphaning deletion removes the owner."""
    generated = standard_labels(OPERATOR, server.kind.singular, server.kind.key, server.metadata.name)
    return core_keys.APPLIED_HASH in snapshot.annotations and generated.items() <= snapshot.labels.items()
