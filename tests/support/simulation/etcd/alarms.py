"""What etcd does about space and about data that differs: alarms, which stay until they are cleared."""

from __future__ import annotations

from dataclasses import dataclass, field

from etcd_operator.client.cluster import EtcdError
from etcd_operator.observation.members import CORRUPT, NOSPACE, Alarm
from tests.support.simulation.etcd.raft import DataDir, Process

QUOTA = 2 << 30
IN_USE = 64 << 20


@dataclass(eq=False)
class Alarms:
    """Alarms of the cluster, and what raises them."""

    raised: set[Alarm] = field(default_factory=set)

    @property
    def stop_writes(self) -> bool:
        """While one is raised no write is taken."""
        return bool(self.raised)

    def listed(self) -> tuple[Alarm, ...]:
        """Maintenance.Alarm."""
        return tuple(sorted(self.raised))

    def fill(self, process: Process) -> None:
        """History fills a member's database up to the quota, and the next write finds that out."""
        process.data.size = QUOTA
        process.data.history = True
        self.raised.add(Alarm(process.member, NOSPACE))

    def differ(self, data: DataDir) -> None:
        """A member's data differs from the others', and the leader's comparison finds that out."""
        data.differs = True
        self.raised.add(Alarm(data.member, CORRUPT))

    def disarm(self, alarm: Alarm, members: list[Process]) -> None:
        """Clear one. What is still so raises it again at once."""
        self.raised.discard(alarm)
        for process in members:
            if alarm.name == NOSPACE and process.data.size >= QUOTA:
                self.raised.add(Alarm(process.member, NOSPACE))
            if alarm.name == CORRUPT and process.data.differs:
                self.raised.add(Alarm(process.member, CORRUPT))


def compact(members: list[Process]) -> None:
    """History goes from all databases; their files stay as large as they are."""
    for process in members:
        process.data.history = False


def defragment(process: Process) -> None:
    """The file becomes as large as what is in it."""
    if not process.data.history:
        process.data.size = IN_USE


def hash_of(process: Process, leads: Process | None) -> tuple[int, int]:
    """HashKV: the same for all members whose data is the same."""
    if leads is None:
        raise EtcdError(f"{process.pod}: etcdserver: no leader")
    return 0xBAD if process.data.differs else 0x600D, 0
