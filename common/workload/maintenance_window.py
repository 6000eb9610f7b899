"""A maintenance window, as a spec or an annotation declares it."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.resources.fields import CronSchedule, Period, TimeZone, doc, duration_seconds, go_duration
from common.workload.schedule import is_never_due, schedule_error, time_zone_error

MIN_WINDOW_SECONDS = 60.0
MAX_WINDOW_SECONDS = 31 * 86400.0


class MaintenanceWindow(Struct, rename="camel", frozen=True, kw_only=True):
    """A recurring period in which the operator may start disruptive steps."""

    schedule: Annotated[CronSchedule, doc("When the window opens, as a cron expression such as 0 2 * * sat.")]
    duration: Annotated[Period, doc("How long the window stays open, such as 4h. From 1m to 31d.")]
    time_zone: TimeZone = None

    def __post_init__(self) -> None:
        if self.schedule.startswith("@every"):
            raise ValueError("schedule: @every has no fixed start; use a cron expression such as '0 2 * * sat'")
        if problem := time_zone_error(self.time_zone):
            raise ValueError(problem)
        if problem := schedule_error(self.schedule):
            raise ValueError(f"schedule: {problem}")
        if is_never_due(self.schedule):
            raise ValueError("schedule names a day that does not exist, so the window would never open; correct it")
        if not MIN_WINDOW_SECONDS <= self.seconds <= MAX_WINDOW_SECONDS:
            raise ValueError("duration must be from 1m to 31d, such as 4h")

    @property
    def seconds(self) -> float:
        """The duration."""
        return duration_seconds(go_duration(self.duration)) or 0.0
