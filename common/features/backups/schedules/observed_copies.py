"""Observed state of the scheduled copies of one resource. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.control.key import Key
from common.features.backups.api import CopySchedule, CopyStatus, Destination, SnapshotSchedule
from common.features.backups.job_settings import JobSettings
from common.features.backups.schedules.cron_times import CronTimes
from common.json_types import JsonMapping


class CopyPod(Struct, frozen=True):
    """How an application's Jobs run that copy or search its backups."""

    package: str
    labels: Mapping[str, str]
    """Those of its snapshot Jobs."""
    pod_template: JsonMapping
    """The application's, from which the Jobs inherit."""
    settings: JobSettings


class DesiredCopy(Struct, frozen=True, kw_only=True):
    """The copy that a schedule asks for."""

    name: str
    """The name of the schedule."""
    field: str
    spec: CopySchedule
    time_zone: str | None
    source: Destination
    prefix: str
    target_prefix: str
    pod: CopyPod
    source_schedule: SnapshotSchedule

    @property
    def url(self) -> str:
        """The location of the copy, for the status."""
        return self.spec.destination.url(self.target_prefix)


class CopyCronJob(Struct, frozen=True, kw_only=True):
    """An existing CronJob."""

    name: str
    uid: str
    schedule: str
    suspended: bool = False
    times: CronTimes = CronTimes()


class CopyRun(Struct, frozen=True, kw_only=True):
    """A copy Job."""

    name: str
    schedule: str
    url: str
    """Where it copies to, which an edit may have changed since."""
    started: float
    ended: float = 0.0
    """Seconds since the epoch; 0 while it runs."""
    start_error: str = ""
    reason: str = ""
    """Why it failed; empty if it succeeded."""
    message: str = ""
    """The failure, or the warning of a run that succeeded."""
    newest: str | None = None
    """The time of the newest snapshot in the copy; None if the Job's result is not known."""


class ObservedCopies(Struct, frozen=True, kw_only=True):
    """The default is the state of a resource without copies."""

    key: Key = Key("", "", "")
    owner: Mapping[str, object] = {}
    """The owner reference of the CronJobs."""
    annotations: Mapping[str, str] = {}
    now: float = 0.0
    desired: tuple[DesiredCopy, ...] = ()
    originals: tuple[tuple[str, str], ...] = ()
    """The address of every schedule's own destination."""
    cron_jobs: tuple[CopyCronJob, ...] = ()
    runs: tuple[CopyRun, ...] = ()
    """Oldest first."""
    reported: tuple[CopyStatus, ...] = ()
    """The previous status, which outlives the Jobs."""
