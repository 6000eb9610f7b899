"""Keeps the history of a server whose schedules are resources of their own, and whose status has no room for it. Pure.

Each such resource reports and expires its locations. The server records them all, so that those of a deleted resource
pass to one that remains.
"""

from collections.abc import Iterable, Iterator, Sequence

import msgspec
from msgspec import Struct

from common.features.backups.api import BackupLocation, SnapshotSchedule
from common.features.backups.location_records import (
    ClusterName,
    LocationsRecord,
    known_locations,
    recorded_locations,
    schedule_of,
    schedules_of,
)
from common.features.backups.locations.history import History
from common.keys import core_keys
from common.resources.kind import CustomResource

_UNLISTED = ""


class ServerHistory(Struct, frozen=True):
    """A server, and the snapshot resources of its namespace."""

    server: CustomResource
    resources: Sequence[CustomResource]
    now: float

    def annotations(self) -> dict[str, str]:
        """Return the server's next record. Even an empty one says which access of its class is still needed."""
        listed = self._listed()
        unlisted = self._unlisted(listed)
        if not self._scheduled:
            history = History(cluster=self._name, previous=unlisted, schedules=(), now=self.now)
            unlisted = tuple(location.status for location in history.former())
        locations = listed | ({_UNLISTED: unlisted} if unlisted else {})
        has_class_access = self.server.class_record is not None and bool(self.server.class_record.backups)
        if not (locations or has_class_access or core_keys.BACKUP_LOCATIONS in self.server.metadata.annotations):
            return {}
        record = LocationsRecord(str(self._name), locations)
        return {core_keys.BACKUP_LOCATIONS: msgspec.json.encode(record, order="sorted").decode()}

    def inherited_by(self, name: str) -> tuple[BackupLocation, ...]:
        """Return the locations that no resource lists, and for which the one with this name is responsible."""
        schedules = self.schedules()
        unlisted = self._unlisted(self._listed()) if schedules else ()
        return tuple(location for location in unlisted if self._heir(schedule_of(location), schedules).name == name)

    def schedules(self) -> list[SnapshotSchedule]:
        """Return the schedules of the server, by name."""
        return [schedule for one in self._scheduled for schedule in schedules_of(one.spec, one.metadata.name)]

    @property
    def _name(self) -> ClusterName:
        return ClusterName.of(self.server)

    @property
    def _recorded(self) -> dict[str, tuple[BackupLocation, ...]]:
        return recorded_locations(self._name, self.server.metadata.annotations)

    @property
    def _scheduled(self) -> list[CustomResource]:
        own = (one for one in self.resources if one.spec is not None and one.spec.cluster_name == self._name.name)
        return sorted((one for one in own if one.spec.schedule is not None), key=lambda one: one.metadata.name)

    def _listed(self) -> dict[str, tuple[BackupLocation, ...]]:
        """A resource with an invalid spec keeps its locations, because its CronJobs keep running."""
        recorded = self._recorded
        invalid = {one.metadata.uid for one in self.resources if one.spec is None}
        stored = [location for locations in recorded.values() for location in locations if location.newest_time]
        listed = {one.metadata.uid: tuple(self._locations_of(one, stored)) for one in self._scheduled}
        return listed | {uid: locations for uid, locations in recorded.items() if uid in invalid}

    def _locations_of(self, resource: CustomResource, stored: Sequence[BackupLocation]) -> Iterator[BackupLocation]:
        """The spec is ahead of the status, and a resource that is created again does not know its backups at once."""
        reported = known_locations(resource)
        schedules = schedules_of(resource.spec, resource.metadata.name)
        previous = (*stored, *(location for location in reported if location.newest_time))
        yield from History(cluster=self._name, previous=previous, schedules=schedules, now=self.now).current()
        in_spec = set(map(self._name.digest, schedules))
        yield from (location for location in reported if self._digest(location) not in in_spec)

    def _unlisted(self, listed: dict[str, tuple[BackupLocation, ...]]) -> tuple[BackupLocation, ...]:
        """Return the locations with backups whose resource is gone, the most recent first."""
        known = {self._digest(location) for locations in listed.values() for location in locations}
        left = (location for uid, locations in self._recorded.items() if uid not in listed for location in locations)
        return tuple(self._distinct((location for location in left if location.newest_time), known))

    def _distinct(self, locations: Iterable[BackupLocation], known: set[str]) -> Iterator[BackupLocation]:
        for location in sorted(locations, key=lambda one: one.newest_time, reverse=True):
            if (digest := self._digest(location)) not in known:
                known.add(digest)
                yield location

    def _heir(self, former: SnapshotSchedule, schedules: Sequence[SnapshotSchedule]) -> SnapshotSchedule:
        """Prefer the successor that `History` prefers among the schedules of one spec."""
        address = self._name.address
        return min(schedules, key=lambda one: (one.name != former.name, one.suspend, address(one) != address(former)))

    def _digest(self, location: BackupLocation) -> str:
        return self._name.digest(schedule_of(location))
