"""Decides what becomes of each location when the schedules change. Pure.

A location that the spec no longer names is outgoing until its successors hold a backup. It is then a former one, until
a Job has found it empty.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.api import BackupLocation, Retention, SnapshotSchedule, TimeSpan
from common.features.backups.location_records import ClusterName, schedule_of
from common.features.backups.schedules.cron_times import next_run
from common.features.backups.schedules.observation import SnapshotEntry
from common.features.backups.schedules.observed_locations import FormerLocation
from common.text import epoch, timestamp
from common.workload.schedule import is_never_due, schedule_error


class History(Struct, frozen=True, kw_only=True):
    """The previous locations of a cluster, and what its schedules are now."""

    cluster: ClusterName
    previous: Sequence[BackupLocation]
    schedules: Sequence[SnapshotSchedule]
    now: float
    siblings: Sequence[SnapshotSchedule] = ()
    """The cluster's schedules that other resources carry out. Their backups are not former ones."""
    stored: Mapping[str, TimeSpan] = {}
    """By the name of a schedule, the snapshots that were read back from its current destination."""
    unlocated: Mapping[str, TimeSpan] = {}
    """By the name of a schedule, backups whose status does not say where they are, such as a continuous one."""
    snapshots: Sequence[SnapshotEntry] = ()

    def current(self) -> Iterator[BackupLocation]:
        """Yield the location of each schedule. Other credentials for the same place do not empty it."""
        previous = {self.cluster.digest(schedule_of(one)): one for one in self.previous}
        for schedule in self.schedules:
            location = self.cluster.current(schedule)
            before = previous.get(self.cluster.digest(schedule), location)
            span = self.stored.get(schedule.name) or TimeSpan(before.oldest_time, before.newest_time)
            yield replace(location, oldest_time=span.start, newest_time=span.end, checked_time=before.checked_time)

    def former(self) -> Iterator[FormerLocation]:
        """Yield the locations with backups that the schedules do not name, the most recent first."""
        current = set(map(self.cluster.digest, self._all_schedules))
        for status in self.previous:
            schedule = schedule_of(status)
            if self.cluster.digest(schedule) in current:
                continue
            if (left := self._left(status, schedule.name) if status.state == "Current" else status) is None:
                continue
            location = self._with_end(self._describe(left, schedule))
            if location.status.state == "Outgoing" or not self._is_copy_destination(schedule):
                yield _with_newer_snapshots(location)

    @property
    def _all_schedules(self) -> tuple[SnapshotSchedule, ...]:
        return *self.schedules, *self.siblings

    def _is_copy_destination(self, schedule: SnapshotSchedule) -> bool:
        """The spec names such a place, and the retention of the copy applies to it."""
        return self.cluster.address(schedule) in map(self.cluster.address, copies_of(self._all_schedules))

    def _left(self, status: BackupLocation, name: str) -> BackupLocation | None:
        """Return None for a location without backups, such as a mistyped bucket."""
        if status.newest_time:
            return replace(status, state="Outgoing", checked_time="")
        has_taken_over = all(one.state != "Outgoing" for one in self.previous)
        if has_taken_over and (span := self.unlocated.get(name)) is not None:
            return replace(status, state="Outgoing", oldest_time=span.start, newest_time=span.end)
        return None

    def _describe(self, status: BackupLocation, schedule: SnapshotSchedule) -> FormerLocation:
        cluster = self.cluster
        sharers = tuple(one for one in self._all_schedules if cluster.address(one) == cluster.address(schedule))
        if sharers:  # the spec has the access that works today, but perhaps not the keys of the earlier backups
            access = sharers[0].destination
            keys = schedule.destination.client_encryption or access.client_encryption
            schedule = replace(schedule, destination=replace(access, client_encryption=keys))
            destination = cluster.current(schedule).schedule["destination"]
            status = replace(status, schedule=status.schedule | {"destination": destination})
        namesakes = [one for one in self.schedules if one.name == schedule.name]
        if schedule.suspend and not namesakes:  # it deleted nothing, and removing it does not ask for that either
            schedule = replace(schedule, retention=Retention())
            status = replace(status, schedule=status.schedule | {"retention": {}})
        active = [one for one in self.schedules if not one.suspend]
        successors = sorted(namesakes or active or self.schedules, key=lambda one: one not in sharers)
        ends = (self.stored[one.name].end if one.name in self.stored else "" for one in successors)
        return FormerLocation(
            status=status,
            schedule=schedule,
            digest=cluster.digest(schedule),
            successors=tuple(successors),
            successor_prefix=cluster.prefix(successors[0]) if successors else "",
            replaced_until=min(ends, default=""),
            sharers=sharers,
        )

    def _with_end(self, location: FormerLocation) -> FormerLocation:
        """It gets no more backups once it is replaced, is still written under another name, or has no successor."""
        status = location.status
        if status.state != "Outgoing":
            return location
        taken = (one.time for one in self.snapshots if one.schedule.endswith(location.suffix))
        status = replace(status, newest_time=max((status.newest_time, *taken)))
        is_renamed = any(one in location.sharers for one in location.successors)
        if location.replaced_until or is_renamed or not location.successors:
            status = replace(status, state="Former", end_time=timestamp(self.now))
        return replace(location, status=status)


def copies_of(schedules: Iterable[SnapshotSchedule]) -> list[SnapshotSchedule]:
    """Return the schedules that have a second copy, with the destination of that copy."""
    return [replace(one, destination=one.copy.destination) for one in schedules if one.copy is not None]


def _with_newer_snapshots(location: FormerLocation) -> FormerLocation:
    """Count the successors' snapshots at the pace of the former schedule, so that hourly ones displace no monthly."""
    status = location.status
    schedule = location.schedule
    limit = schedule.retention.count or 0
    last = status.counted_time or status.end_time
    if status.state != "Former" or status.newer_snapshots >= limit or location.replaced_until <= last:
        return location
    if schedule_error(schedule.schedule, schedule.time_zone) or is_never_due(schedule.schedule):
        return location
    if epoch(location.replaced_until) < next_run(schedule.schedule, schedule.time_zone, epoch(last)):
        return location
    counted = replace(status, newer_snapshots=status.newer_snapshots + 1, counted_time=location.replaced_until)
    return replace(location, status=counted)
