"""Reads the locations and the schedules of a resource. Pure."""

from collections.abc import Iterable, Sequence

import msgspec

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
from common.resources.kind import CustomResource, Kind
from common.workload.manifests import json_digest, to_unstructured


class ClusterName(msgspec.Struct, frozen=True):
    """The cluster whose namespace and name make the default prefix."""

    namespace: str
    name: str

    @classmethod
    def of(cls, resource: CustomResource) -> ClusterName:
        """Return the cluster that the schedules of a resource back up."""
        meta = resource.metadata
        return cls(meta.namespace, resource.spec.cluster_name if resource.kind.one_shot else meta.name)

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
    return msgspec.convert(location.schedule, SnapshotSchedule)


def reported_locations(status: JsonMapping) -> tuple[BackupLocation, ...]:
    """Return the locations in a status."""
    try:
        found = msgspec.convert(status.get(LOCATIONS_FIELD) or (), tuple[BackupLocation, ...])
        for location in found:
            schedule_of(location)
    except msgspec.ValidationError:
        return ()  # not written by this operator
    return found


def former_locations(status: JsonMapping) -> list[BackupLocation]:
    """Return the locations in a status that the spec no longer names, the most recent first."""
    return [location for location in reported_locations(status) if location.state != "Current"]


def location_secrets(resources: Iterable[CustomResource]) -> set[str]:
    """Return the Secrets that the locations of these resources need."""
    locations = (location for resource in resources for location in reported_locations(resource.status))
    return {name for location in locations for name in schedule_of(location).destination.secret_names}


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
