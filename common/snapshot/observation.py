"""Observed state of a cluster's snapshots, snapshot Jobs and restore drills."""

from __future__ import annotations

from typing import Any, Generic, Protocol, TypeVar

from msgspec import Struct

from common.control.condition import timestamp
from common.control.key import Key
from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
from common.snapshot.result import MAX_LISTED_SNAPSHOTS, BaseResult

SCHEDULE_LABEL = "triad.dev/schedule"
ON_DEMAND_LABEL = "triad.dev/snapshot"
"""Labels: the schedule, or the resource by hand, that a run belongs to."""
SNAPSHOTS_CONDITION = "SnapshotsSucceed"
"""The condition that tells how schedules fare, and names the runs that failed."""


class SnapshotEntry(Protocol):
    """One snapshot, as a status shows it."""

    @property
    def key(self) -> str:
        """Names it in its bucket or repository."""

    @property
    def schedule(self) -> str:
        """The schedule that it belongs to; empty for one by hand."""

    @property
    def time(self) -> str:
        """When it was taken, as RFC 3339."""

    @property
    def size(self) -> int:
        """Bytes."""


T = TypeVar("T", bound=SnapshotEntry)


class SnapshotOutcome(Struct, Generic[T], frozen=True, kw_only=True):
    """What a Job said at its end."""

    reason: str = ""
    """Why it failed; empty where it succeeded."""
    message: str = ""
    bucket: str = ""
    taken: T | None = None
    warning: str = ""
    """What went wrong after the snapshot was safe."""
    newest: tuple[T, ...] = ()
    """Good ones of the same schedule that are there, newest first, as many as had room."""


class ObservedRun(Struct, Generic[T], frozen=True, kw_only=True):
    """One Job that takes a snapshot."""

    name: str
    uid: str = ""
    schedule: str = ""
    """The schedule that it belongs to; empty for one by hand."""
    by_hand: str = ""
    """The resource by hand that it belongs to."""
    started: float = 0.0
    """Seconds since the epoch."""
    ended: float = 0.0
    """0 while it runs."""
    succeeded: bool = False
    reason: str = ""
    """Why it failed, as one word."""
    message: str = ""
    complaint: str = ""
    """Why its pod does not run, in the kubelet's words."""
    said: SnapshotOutcome[T] | None = None
    """None where its pod was taken away before that was read."""
    taken: T | None = None

    @property
    def running(self) -> bool:
        """It has not ended."""
        return not self.ended


R = TypeVar("R", bound=BaseResult)


class ObservedJob(Struct, Generic[R], frozen=True, kw_only=True):
    """A restore Job and the result that it reported."""

    name: str = ""
    ended: bool = False
    succeeded: bool = False
    result: R
    start_error: str = ""
    """Why its pod does not start."""


class ObservedCronJob(Struct, frozen=True):
    """A CronJob."""

    name: str
    uid: str
    schedule: str
    """Name of the schedule that it was made for."""


class ObservedSnapshots(Struct, Generic[T], frozen=True, kw_only=True):
    """All that is known of one cluster's snapshots."""

    catalogue: tuple[T, ...] = ()
    """Good ones, newest first."""
    runs: tuple[ObservedRun[T], ...] = ()
    """Jobs that are there, newest first: of schedules, by hand, and before an upgrade."""
    schedules: tuple[ObservedCronJob, ...] = ()
    told: tuple[T, ...] = ()
    """What the status said before this look."""
    told_failures: frozenset[str] = frozenset()
    """Jobs whose failure it told."""
    missing_secrets: tuple[str, ...] = ()
    """Secrets of destinations that are not there."""
    image: str = ""
    """What the Jobs run."""

    def last_reported_time(self, schedule: str) -> str:
        """The time of the newest snapshot of a schedule that the status told of; empty for none.

        Where others have pushed them all out of a full status, that of its oldest: what is older was told.
        """
        oldest = min(s.time for s in self.told) if len(self.told) >= MAX_LISTED_SNAPSHOTS else ""
        return max((s.time for s in self.told if s.schedule == schedule), default=oldest)

    @property
    def last(self) -> T | None:
        """The newest good one."""
        return next(iter(self.catalogue), None)

    @property
    def last_failure(self) -> ObservedRun[T] | None:
        """The newest run that has ended, where it failed."""
        ended = next((run for run in self.runs if not run.running), None)
        return ended if ended is not None and not ended.succeeded else None

    def run(self, name: str) -> ObservedRun[T] | None:
        """A Job by its name."""
        return next((run for run in self.runs if run.name == name), None)

    def last_finished_run(self, schedule: str) -> ObservedRun[T] | None:
        """The newest run of a schedule that has ended."""
        return next((run for run in self.runs if run.schedule == schedule and not run.running), None)


class ObservedDrill(Struct, frozen=True, kw_only=True):
    """One drill that has ended."""

    name: str
    """Its Job's."""
    ended: float
    """Seconds since the epoch."""
    succeeded: bool = False
    key: str = ""
    """The snapshot that was tried."""
    reason: str = ""
    """Why it failed, as one word."""
    message: str = ""


class ObservedDrills(Struct, frozen=True, kw_only=True):
    """All that is known of one cluster's drills."""

    cron_jobs: tuple[ObservedCronJob, ...] = ()
    ended: tuple[ObservedDrill, ...] = ()
    told: dict[str, Any] | None = None
    """What the status said of the last one."""

    @property
    def last(self) -> dict[str, Any]:
        """The last drill, as a status has it; it stays there when its Job is gone. Empty where there was none."""
        reported = self.told or {}
        if not self.ended:
            return reported
        last = max(self.ended, key=lambda drill: (drill.ended, drill.name))
        return reported if timestamp(last.ended) < str(reported.get("time", "")) else _drill_status(last)


def _drill_status(drill: ObservedDrill) -> dict[str, Any]:
    message = "" if drill.succeeded else f"{drill.reason or 'Failed'}: {drill.message}"
    return {
        "time": timestamp(drill.ended),
        "key": drill.key,
        "succeeded": drill.succeeded,
        "message": message,
    }


class OnDemandObservation(Struct, frozen=True, kw_only=True):
    """What every snapshot and restore controller observes of its own resource."""

    key: Key
    meta: ObjectMeta
    status: dict[str, Any] = {}
    """The previous status. Once its phase is final, it never changes."""
    now: float = 0.0


C = TypeVar("C")


class OnDemandSnapshot(OnDemandObservation, Generic[T, C], frozen=True, kw_only=True):
    """A resource that requests one snapshot of a cluster, with that cluster and the Job."""

    spec: Any
    """The operator's own spec type, which has `cluster_name` and `destination`."""
    job_name: str
    cluster_invalid: bool = False
    source: C | None = None
    """How a Job reaches the cluster; None if the cluster is missing or invalid."""
    destination: Destination | None = None
    run: ObservedRun[T] | None = None
    missing_secrets: tuple[str, ...] = ()
