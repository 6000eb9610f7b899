"""Observed state of the places that hold the backups of one resource. Pure."""

from collections.abc import Mapping

from msgspec import Struct

from common.control.key import Key
from common.features.backups.api import BackupLocation, SnapshotSchedule
from common.features.backups.formats.report import LocationsResult
from common.features.backups.schedules.observed_copies import CopyPod
from common.kube.objects import ObjectMeta


class FormerLocation(Struct, frozen=True, kw_only=True):
    """A location that the spec no longer names."""

    status: BackupLocation
    schedule: SnapshotSchedule
    digest: str
    """Identifies the name of the schedule together with the place."""
    successors: tuple[SnapshotSchedule, ...] = ()
    """The schedules of the spec that replace it. The first is the one with which its backups are compared."""
    successor_prefix: str = ""
    replaced_until: str = ""
    """The time up to which all successors have a backup. It is empty until each has one."""
    sharers: tuple[SnapshotSchedule, ...] = ()
    """The schedules of the spec that write to the same prefix."""
    missing_secrets: tuple[str, ...] = ()

    @property
    def suffix(self) -> str:
        """What tells its workloads from those of a schedule with the same name."""
        return f"-former-{self.digest[:4]}"

    @property
    def alias(self) -> str:
        """The schedule name of its workloads. In the storage, the snapshots keep the original name."""
        return self.schedule.name + self.suffix


class LocationRun(Struct, frozen=True, kw_only=True):
    """A Job that applies the retention of a former location, or reads a current one."""

    name: str
    uid: str
    ended: float = 0.0
    """Seconds since the epoch; 0 while it runs."""
    result: LocationsResult = LocationsResult()


class ObservedLocations(Struct, frozen=True, kw_only=True):
    """The default is the state of a resource that has never had a schedule."""

    key: Key = Key("", "", "")
    owner: Mapping[str, object] = {}
    """The owner reference of the Jobs."""
    cluster: ObjectMeta = ObjectMeta(name="")
    annotations: Mapping[str, str] = {}
    now: float = 0.0
    pod: CopyPod | None = None
    statuses: tuple[BackupLocation, ...] = ()
    """The next status."""
    former: tuple[FormerLocation, ...] = ()
    """Those of its entries that are not current."""
    reported: tuple[BackupLocation, ...] = ()
    """The previous status."""
    runs: tuple[LocationRun, ...] = ()

    @property
    def outgoing(self) -> tuple[FormerLocation, ...]:
        """The former locations that still get backups."""
        return tuple(location for location in self.former if location.status.state == "Outgoing")
