"""Observed state of a cluster's snapshots, snapshot Jobs and restore drills."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from msgspec import Struct

from common.control.key import Key
from common.control.plan import SpecFinding
from common.features.backups.api import Destination, PassedDrill, ScheduleStatus
from common.features.backups.formats.result import MAX_LISTED_SNAPSHOTS, BaseResult
from common.features.backups.schedules.backup_volumes import ClaimState
from common.features.backups.schedules.cron_times import CronTimes
from common.features.backups.schedules.observed_copies import ObservedCopies
from common.features.backups.schedules.observed_locations import ObservedLocations
from common.json_types import JsonDict
from common.keys import label_keys, user_keys
from common.kube.objects import ObjectMeta
from common.operations.gate import Gate
from common.text import epoch, timestamp
from common.workload.manifests import json_digest

SCHEDULE_LABEL = label_keys.SCHEDULE
ON_DEMAND_LABEL = label_keys.SNAPSHOT
"""These labels name the schedule or the on-demand resource that a Job belongs to."""
SNAPSHOTS_CONDITION = "SnapshotsSucceed"
"""Its message names the failed Jobs, which records that their events were emitted."""


class SnapshotEntry(Protocol):
    """A snapshot as listed in a status."""

    @property
    def key(self) -> str:
        """Its name in the bucket or repository."""

    @property
    def schedule(self) -> str:
        """The name of its schedule; empty for an on-demand snapshot."""

    @property
    def time(self) -> str:
        """When it was taken, as RFC 3339."""

    @property
    def size(self) -> int:
        """Bytes."""


class SnapshotOutcome[T: SnapshotEntry](Struct, frozen=True, kw_only=True):
    """The result in a snapshot Job's termination message."""

    reason: str = ""
    """Empty on success."""
    message: str = ""
    bucket: str = ""
    taken: T | None = None
    warning: str = ""
    """A failure that occurred after the snapshot was stored."""
    expiry: str = ""
    """Describes a lifecycle rule of the bucket that breaks the backups."""
    newest: tuple[T, ...] = ()
    """The schedule's complete snapshots, newest first, as many as fit in the message."""
    oldest_time: str = ""
    long_intervals: tuple[tuple[int, int], ...] = ()
    """These two summarize the snapshots that did not fit."""


class ObservedRun[T: SnapshotEntry](Struct, frozen=True, kw_only=True):
    """A snapshot Job."""

    name: str
    uid: str = ""
    schedule: str = ""
    """Empty for an on-demand snapshot."""
    location: str = ""
    """The digest of the schedule's destination when the Job was created. Release 0.4.0 did not record it."""
    by_hand: str = ""
    """The name of the on-demand resource that it belongs to."""
    started: float = 0.0
    """Seconds since the epoch."""
    ended: float = 0.0
    """0 while it runs."""
    succeeded: bool = False
    reason: str = ""
    message: str = ""
    complaint: str = ""
    """Why its pod does not start, according to the kubelet or the scheduler."""
    is_pending: bool = False
    """Whether it waits for its pod to start. A missing Secret causes no complaint, only an event."""
    outcome: SnapshotOutcome[T] | None = None
    """The result that the Job reported; None if its pod was deleted first."""
    taken: T | None = None

    @property
    def running(self) -> bool:
        """Whether the Job has not finished yet."""
        return not self.ended


class ObservedJob[R: BaseResult](Struct, frozen=True, kw_only=True):
    """A restore Job and the result that it reported."""

    name: str = ""
    ended: bool = False
    succeeded: bool = False
    result: R
    start_error: str = ""
    """Why its pod does not start."""


class ObservedCronJob(Struct, frozen=True):
    """A CronJob and the name of its schedule."""

    name: str
    uid: str
    schedule: str
    left_suspended: bool = False
    """Whether it is suspended while its cluster is paused."""
    times: CronTimes = CronTimes()


class EncryptionKeys(Struct, frozen=True):
    """The digests of the keys in a Secret."""

    current: str
    decrypting: frozenset[str]


class ObservedSnapshots[T: SnapshotEntry](Struct, frozen=True, kw_only=True):
    """The snapshots, snapshot Jobs and CronJobs of one cluster."""

    catalogue: tuple[T, ...] = ()
    """Complete snapshots, newest first."""
    runs: tuple[ObservedRun[T], ...] = ()
    """Scheduled, on-demand and pre-upgrade Jobs, newest first."""
    schedules: tuple[ObservedCronJob, ...] = ()
    reported: tuple[T, ...] = ()
    """The snapshots in the previous status."""
    reported_schedules: tuple[ScheduleStatus, ...] = ()
    reported_failures: frozenset[str] = frozenset()
    """The words of the previous condition message, which include the names of the failed Jobs already reported."""
    missing_secrets: tuple[str, ...] = ()
    secret_keys: Mapping[str, frozenset[str]] = {}
    """The keys of the destinations' Secrets, as far as they are known."""
    encryption_keys: Mapping[str, EncryptionKeys] = {}
    now: float = 0.0
    volumes: Mapping[str, ClaimState] = {}
    """The destinations' PVCs by name, as far as they are known."""
    reclaim_risks: Mapping[str, SpecFinding] = {}
    """The warnings about those whose backups may be deleted with them."""
    image: str = ""
    """The image that the Jobs run."""
    copies: ObservedCopies = ObservedCopies()
    locations: ObservedLocations = ObservedLocations()
    stranded_pod: str = ""
    """Describes the pod of a snapshot Job that is stuck on a failed node, where it may hold a backup PVC."""
    resumable: frozenset[str] = frozenset()
    """The names of the CronJobs that the operator has suspended, and may resume although the cluster is paused."""
    accepted_risks: frozenset[str] = frozenset()
    """The reasons of the risks that the user has accepted with the resource's annotation."""
    required_since: float = 0.0
    """From when the cluster's class needs a snapshot of each schedule, because it has changed how they are taken."""
    data_pvcs: frozenset[str] = frozenset()
    """The names of the PVCs of the cluster that is backed up."""

    def missing_secret(self, destination: Destination) -> str:
        """Return the name of a Secret of the destination that does not exist, or an empty string."""
        return next((name for name in destination.secret_names if name in self.missing_secrets), "")

    def last_reported_time(self, schedule: str) -> str:
        """Return the time of the schedule's newest snapshot in the previous status, or an empty string.

        If other schedules fill the list, return its oldest time, because everything older was already reported.
        """
        oldest = min(s.time for s in self.reported) if len(self.reported) >= MAX_LISTED_SNAPSHOTS else ""
        return max((s.time for s in self.reported if s.schedule == schedule), default=oldest)

    @property
    def last(self) -> T | None:
        """The newest complete snapshot."""
        return next(iter(self.catalogue), None)

    @property
    def last_failure(self) -> ObservedRun[T] | None:
        """The newest finished Job, if it failed."""
        ended = next((run for run in self.runs if not run.running), None)
        return ended if ended is not None and not ended.succeeded else None

    def run(self, name: str) -> ObservedRun[T] | None:
        """Return the Job with this name."""
        return next((run for run in self.runs if run.name == name), None)

    def last_success(self, schedule: str) -> float:
        """Return when a schedule last stored a snapshot, according to the catalog and its Jobs; 0 for never."""
        listed = (epoch(taken.time) for taken in self.catalogue if taken.schedule == schedule)
        ended = (run.ended for run in self.runs if run.schedule == schedule and run.taken is not None)
        return max((*listed, *ended), default=0.0)

    def last_finished_run(self, schedule: str) -> ObservedRun[T] | None:
        """Return the newest finished Job of a schedule."""
        return next((run for run in self.runs if run.schedule == schedule and not run.running), None)


class ObservedDrill(Struct, frozen=True, kw_only=True):
    """A finished restore drill Job."""

    name: str
    started: float = 0.0
    """When the Job was created; 0 if that is unknown."""
    ended: float
    """Seconds since the epoch."""
    succeeded: bool = False
    key: str = ""
    """The snapshot that was tested."""
    reason: str = ""
    message: str = ""
    note: str = ""
    """What to report about a drill that succeeded."""
    unchecked: str = ""
    """The data that it could not compare, such as the indices that it skipped."""

    @property
    def status(self) -> JsonDict:
        """Its form in a status."""
        message = self.note if self.succeeded else f"{self.reason or 'Failed'}: {self.message}"
        status = {"time": timestamp(self.ended), "key": self.key, "succeeded": self.succeeded, "message": message}
        if self.succeeded and self.unchecked:
            status["unchecked"] = self.unchecked
        if self.succeeded and self.started:
            status["durationSeconds"] = round(self.ended - self.started)
        return status


class ObservedDrills(Struct, frozen=True, kw_only=True):
    """The restore drills of one cluster."""

    cron_jobs: tuple[ObservedCronJob, ...] = ()
    ended: tuple[ObservedDrill, ...] = ()
    reported: JsonDict | None = None
    """The last drill in the previous status."""

    @property
    def last(self) -> JsonDict:
        """The status of the last drill, which outlives its Job; empty if there was none."""
        status = self.reported or {}
        for drill in sorted(self.ended, key=lambda drill: (drill.ended, drill.name)):
            if timestamp(drill.ended) >= str(status.get("time", "")):
                passed = None if drill.succeeded else _last_success(status)
                status = drill.status | {"lastSuccess": passed} if passed else drill.status
        return status


def _last_success(status: JsonDict) -> JsonDict | None:
    if not status.get("succeeded"):
        return status.get("lastSuccess")
    return {name: status[name] for name in PassedDrill.__struct_encode_fields__ if name in status}


class OnDemandObservation(Struct, frozen=True, kw_only=True):
    """What every snapshot and restore controller observes of its own resource."""

    key: Key
    meta: ObjectMeta
    status: JsonDict = {}
    """The previous status. Once its phase is final, it never changes."""
    now: float = 0.0

    @property
    def request_id(self) -> str:
        """The `restoreFrom.id` of the cluster that a restore creates. A manifest that is applied again has the same."""
        digest = json_digest([self.meta.name, self.meta.annotations.get(user_keys.RUN, "")])
        return f"{self.meta.name[:50]}-{digest[:8]}"


class OnDemandSnapshot[T: SnapshotEntry, C](OnDemandObservation, frozen=True, kw_only=True):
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
    cluster: Key | None = None
    gate: Gate = Gate()
    """The cluster's operations."""
