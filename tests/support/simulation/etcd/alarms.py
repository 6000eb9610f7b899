"""The NOSPACE and CORRUPT alarms, which stay active until they are disarmed."""

from __future__ import annotations

from dataclasses import dataclass, field

from etcd_operator.client.cluster import EtcdError
from etcd_operator.membership.observation import CORRUPT, NOSPACE, Alarm
from tests.support.simulation.etcd.raft import DataDir, Process

QUOTA = 2 << 30
IN_USE = 64 << 20


@dataclass(eq=False)
class Alarms:
    """The active alarms of the cluster."""

    raised: set[Alarm] = field(default_factory=set)

    @property
    def stop_writes(self) -> bool:
        """Whether writes are rejected because an alarm is active."""
        return bool(self.raised)

    def listed(self) -> tuple[Alarm, ...]:
        """Maintenance.Alarm."""
        return tuple(sorted(self.raised))

    def fill(self, process: Process) -> None:
        """Fill a member's database with history up to the quota, and raise NOSPACE."""
        process.data.size = QUOTA
        process.data.history = True
        self.raised.add(Alarm(process.member, NOSPACE))

    def differ(self, data: DataDir) -> None:
        """Make a member's data diverge from that of the others, and raise CORRUPT."""
        data.differs = True
        self.raised.add(Alarm(data.member, CORRUPT))

    def disarm(self, alarm: Alarm, members: list[Process]) -> None:
        """Disarm an alarm. It is raised again at once if its cause persists."""
        self.raised.discard(alarm)
        for process in members:
            if alarm.name == NOSPACE and process.data.size >= QUOTA:
                self.raised.add(Alarm(process.member, NOSPACE))
            if alarm.name == CORRUPT and process.data.differs:
                self.raised.add(Alarm(process.member, CORRUPT))


def compact(members: list[Process]) -> None:
    """Discard the history of all members. The database files do not shrink."""
    for process in members:
        process.data.history = False


def defragment(process: Process) -> None:
    """Shrink the database file to the size in use."""
    if not process.data.history:
        process.data.size = IN_USE


def hash_of(process: Process, leads: Process | None) -> tuple[int, int]:
    """Maintenance.HashKV: members with the same data return the same hash."""
    if leads is None:
        raise EtcdError(f"{process.pod}: etcdserver: no leader")
    return 0xBAD if process.data.differs else 0x600D, 0
