"""A schedule that is in effect for a cluster, and whether its backups would count. Pure."""

from typing import NamedTuple

from common.features.backups.api import ScheduleStatus, SnapshotSchedule
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.reclaim import VOLUME_NOT_CHECKED
from common.features.backups.schedules.risks import destination_risks
from common.features.backups.schedules.rules import schedule_finding
from common.features.recoverability.assessment import assess
from common.features.recoverability.evidence import Evidence
from common.resources.kind import CustomResource
from common.text import timestamp


class EffectiveSchedule(NamedTuple):
    """A schedule, and what the statuses say about it."""

    spec: SnapshotSchedule
    evidence: Evidence
    """It lists no other schedule."""
    is_independent: bool = False
    """Whether it is a user's own resource, which no edit of the cluster or its class changes."""
    resource: CustomResource | None = None
    """The resource that carries out a separate schedule, once it exists."""


def why_unprotected[T: SnapshotEntry](
    schedule: EffectiveSchedule, omits: str, volumes: ObservedSnapshots[T], now: float
) -> str:
    """Return why the cluster would not be backed up even if the schedule's snapshot had just succeeded, or ""."""
    spec = schedule.spec
    if (unusable := schedule_finding(volumes, spec, "")) is not None:
        return unusable.message
    url = spec.destination.url()
    risks = [risk.reason for risk in destination_risks(volumes, spec.destination, "")]
    risks += (stored.risk for stored in schedule.evidence.schedules if stored.destination == url)
    time = timestamp(now)
    assumed = ScheduleStatus(
        name=spec.name,
        suspended=spec.suspend,
        destination=url,
        oldest_time=time,
        newest_time=time,
        recovery_point=time,
        omits=omits,
        risk=next((risk for risk in risks if risk not in ("", VOLUME_NOT_CHECKED)), ""),
    )
    problems = assess(Evidence(schedules=(assumed,)), now, is_current=True).problems
    return problems[-1] if problems else ""
