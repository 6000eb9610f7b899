"""Reads the locations and the schedules of a resource. Pure."""

from collections.abc import Mapping, Sequence

import msgspec
from msgspec.structs import replace

from common.control.spec.accepted_spec import spec_before_edit
from common.features.backups.api import (
    LOCATIONS_FIELD,
    SCHEDULES_FIELD,
    BackupLocation,
    ScheduleStatus,
    SnapshotSchedule,
)
from common.features.backups.one_time.restore import without_nulls
from common.features.backups.schedules.observed_locations import ObservedLocations
from common.features.backups.workloads.arguments import key_prefix
from common.json_types import JsonMapping
from common.keys import core_keys
from common.resources.fields import ObjectName
from common.resources.kind import CustomResource, Kind
from common.workload.manifests import decode_or_none, json_digest, to_unstructured


class ClusterName(msgspec.Struct, frozen=True):
    """The cluster whose namespace and name make the default prefix."""

    namespace: str
    name: str

    @classmethod
    def of(cls, resource: CustomResource) -> ClusterName:
        """Return the cluster that the schedules of a resource back up."""
        meta = resource.metadata
        return cls(meta.namespace, resource.spec.cluster_name if resource.kind.one_shot else meta.name)

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"

    def prefix(self, schedule: SnapshotSchedule) -> str:
        """Return the key prefix that a schedule writes to."""
        return key_prefix(schedule.destination, self.namespace, self.name)

    def address(self, schedule: SnapshotSchedule) -> tuple[str, str]:
        """Return a value that is equal for two schedules that write to the same prefix, however they access it."""
        return schedule.destination.address(self.prefix(schedule))

    def digest(self, schedule: SnapshotSchedule) -> str:
        """Identify the backups that a schedule stores."""
        return json_digest([schedule.name, self.address(schedule)])

    def current(self, schedule: SnapshotSchedule, oldest_time: str = "", newest_time: str = "") -> BackupLocation:
        """Return the entry of a schedule in the spec."""
        return BackupLocation(
            url=schedule.destination.url(self.prefix(schedule)),
            state="Current",
            schedule=without_nulls(to_unstructured(schedule)),
            oldest_time=oldest_time,
            newest_time=newest_time,
        )


class LocationsRecord(msgspec.Struct, frozen=True):
    """The annotation with the history of a server whose schedules are resources of their own."""

    server: str
    """Its namespace and name, so that a copy of its manifest does not get the history."""
    locations: dict[str, tuple[BackupLocation, ...]]
    """By the UID of the resource that lists them. Those that none lists have an empty key."""


def has_locations(kind: Kind) -> bool:
    """Whether the status of a kind has room for them. That of the legacy kinds does not."""
    return LOCATIONS_FIELD in getattr(kind.status, "__struct_encode_fields__", ())


def schedules_of(spec: object, name: str) -> Sequence[SnapshotSchedule]:
    """Return the schedules in the spec of a cluster, or of a snapshot resource with this name."""
    as_schedules = getattr(spec, "as_schedules", None)
    schedules: Sequence[SnapshotSchedule] = as_schedules(name) if as_schedules else getattr(spec, "snapshots", ())
    return schedules


def schedule_of(location: BackupLocation) -> SnapshotSchedule:
    """Return the fields of a recorded schedule that all applications have."""
    return schedule_as(location, SnapshotSchedule)


def schedule_as[S: SnapshotSchedule](location: BackupLocation, type_: type[S]) -> S:
    """Return a recorded schedule. That of a resource has its name, which may be longer than a spec allows."""
    name = msgspec.convert(location.schedule.get("name"), ObjectName)
    return replace(msgspec.convert(location.schedule | {"name": "unnamed"}, type_), name=name)


def reported_locations(status: JsonMapping) -> tuple[BackupLocation, ...]:
    """Return the locations in a status."""
    try:
        return _valid(msgspec.convert(status.get(LOCATIONS_FIELD) or (), tuple[BackupLocation, ...]))
    except msgspec.ValidationError:
        return ()  # not written by this operator


def recorded_locations(cluster: ClusterName, annotations: Mapping[str, str]) -> dict[str, tuple[BackupLocation, ...]]:
    """Return the locations in the annotation of a server, as in `LocationsRecord`."""
    record = decode_or_none(annotations.get(core_keys.BACKUP_LOCATIONS, ""), LocationsRecord)
    if record is None or record.server != str(cluster):
        return {}
    try:
        return {uid: _valid(locations) for uid, locations in record.locations.items()}
    except msgspec.ValidationError:
        return {}


def _valid(locations: tuple[BackupLocation, ...]) -> tuple[BackupLocation, ...]:
    for location in locations:
        schedule_of(location)
    return locations


def cluster_locations(
    cluster: ClusterName, annotations: Mapping[str, str], status: JsonMapping
) -> tuple[BackupLocation, ...]:
    """Return all locations of a cluster, whether its status or its annotation has them."""
    recorded = recorded_locations(cluster, annotations).values()
    return reported_locations(status) or tuple(location for locations in recorded for location in locations)


def locations_of(cluster: CustomResource) -> tuple[BackupLocation, ...]:
    """Return the same for a decoded resource."""
    meta = cluster.metadata
    return cluster_locations(ClusterName(meta.namespace, meta.name), meta.annotations, cluster.status)


def location_secrets(cluster: CustomResource) -> set[str] | None:
    """Return the Secrets that the locations of a cluster need, or None for a server that has yet to record them."""
    if not (has_locations(cluster.kind) or core_keys.BACKUP_LOCATIONS in cluster.metadata.annotations):
        return None
    return {name for location in locations_of(cluster) for name in schedule_of(location).destination.secret_names}


def known_locations(resource: CustomResource) -> tuple[BackupLocation, ...]:
    """Return the reported locations. Release 0.4.0 reported none, so its last accepted spec stands in for them."""
    if (reported := reported_locations(resource.status)) or not resource.status.get(SCHEDULES_FIELD):
        return reported
    return locations_of_spec(resource, spec_before_edit(resource))


def locations_of_spec(resource: CustomResource, spec: object) -> tuple[BackupLocation, ...]:
    """Return the locations of the spec that the status of a resource describes."""
    try:
        stored = msgspec.convert(resource.status.get(SCHEDULES_FIELD) or (), tuple[ScheduleStatus, ...])
    except msgspec.ValidationError:
        stored = ()
    locations = []
    for schedule in schedules_of(spec, resource.metadata.name):
        own = [one for one in stored if one.newest_time and (one.name == schedule.name or resource.kind.one_shot)]
        oldest = min((one.oldest_time for one in own), default="")
        newest = max((one.newest_time for one in own), default="")
        locations.append(ClusterName.of(resource).current(schedule, oldest, newest))
    return tuple(locations)


def locations_status(locations: ObservedLocations) -> dict[str, object]:
    """Return the entry of an untyped status, if there are locations."""
    return {LOCATIONS_FIELD: to_unstructured(locations.statuses)} if locations.statuses else {}
