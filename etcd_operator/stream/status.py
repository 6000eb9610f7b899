"""Builds the condition, status and events of continuous backups."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal

import msgspec
from msgspec.structs import replace

from common.sdk import Condition, Event, Plan, TimeSpan
from common.sdk.backups import STUCK_SECONDS, stream_name
from common.sdk.kube import RESPONSE_TOO_LARGE
from common.sdk.resources import epoch
from common.sdk.storage import PERMANENT_REASONS
from etcd_operator.api.v1_stream import BackupGap, ContinuousBackupStatus, EtcdSchedule, streaming_schedules
from etcd_operator.cluster.observation import Observation
from etcd_operator.stream.observation import STREAM_CONDITION
from etcd_operator.stream.report import StreamReport
from etcd_operator.stream.rules import is_due

STALLED_SECONDS = 30
"""A shorter lag is normal during an election or the restart of a member."""
STATUS_INTERVAL_SECONDS = 20.0
"""The minimum time between status writes that only move the end of a window."""
STARTING_POLL_SECONDS = 5.0
MAX_EARLIER_WINDOWS = 10
_DOES_NOT_START = "StreamerDoesNotStart"
_NOT_RESPONDING = "StreamerNotResponding"
_WARNING = "StreamCleanupFailed"


def report_streams(observed: Observation, *, idle: bool) -> Plan | None:
    """Return what the streamers report. None runs for a cluster that is `idle`."""
    schedules = [schedule for schedule in observed.spec.snapshots if schedule.continuous]
    if not schedules:
        return None
    entries = [_status(observed, schedule, is_stopping=idle) for schedule in schedules]
    fields = ({name: value for name, value in msgspec.to_builtins(e).items() if value is not None} for e in entries)
    status = {"continuousBackup": list(fields)}
    if idle or (condition := _condition(observed)) is None:
        return Plan(status=status)
    return Plan(
        conditions=(condition,),
        status=status,
        events=tuple(_events(observed, entries, condition)),
        requeue_after=STARTING_POLL_SECONDS if condition.status == "Unknown" else None,
    )


def _condition(observed: Observation) -> Condition | None:
    """Return the condition of the schedules that are worst off, or None if no streamer should run."""
    schedules = streaming_schedules(observed.spec.snapshots)
    due = [s for s in schedules if is_due(observed, s)]
    states = [(schedule.name, _state(observed, schedule)) for schedule in due]
    if not states:
        return None
    worst = min((s for _, s in states), key=lambda s: (s.status != "False", s.status == "True", s.reason != _WARNING))
    message = "; ".join(f"Schedule {name}: {state.message}" for name, state in states if state.status == worst.status)
    return replace(worst, message=message[:1500])


def _state(observed: Observation, schedule: EtcdSchedule) -> Condition:
    streams = observed.streams
    secret = observed.snapshots.missing_secret(schedule.destination)
    if secret:
        return _is("False", "SecretMissing", f"Secret {secret} does not exist; create it")
    name = stream_name(observed.key.name, schedule.name)
    streamer = streams.streamer(schedule.name)
    if streamer is not None and streamer.report is not None:
        return _reported_state(streamer.report)
    if streamer is not None and streamer.size_error:
        return _is("False", RESPONSE_TOO_LARGE, f"{streamer.size_error}; check the image of Deployment {name}")
    waited = bool(streams.unknown_since) and observed.now - streams.unknown_since > STUCK_SECONDS
    if not waited and streams.previous_reason not in (_DOES_NOT_START, _NOT_RESPONDING):
        return _is("Unknown", "StreamerStarting", f"waiting for a report from Deployment {name}")
    if streamer is None:
        return _is("False", _DOES_NOT_START, f"Deployment {name} cannot be created; see the events of the cluster")
    if streamer.start_error:
        return _is("False", _DOES_NOT_START, f"the pod of Deployment {name} cannot start: {streamer.start_error}")
    return _is("False", _NOT_RESPONDING, f"Deployment {name} does not respond; check its pod and NetworkPolicies")


def _reported_state(report: StreamReport) -> Condition:
    """Messages have no figures that keep changing, because each change is a status write."""
    gap = report.last_gap
    stalled = report.lag_seconds >= STALLED_SECONDS
    if report.reason in ("Starting", "TakingSnapshot"):
        unrepaired = gap is not None and all(epoch(w.last_time) <= epoch(gap.time) for w in report.windows)
        if gap is not None and unrepaired and report.reason == "TakingSnapshot":
            return _is("False", "StreamOvertaken", f"taking a full snapshot after a gap: {gap.message}")
        doing = "starting" if report.reason == "Starting" else "taking the full snapshot that the stream builds on"
        return _is("Unknown", "StreamerStarting", f"the streamer is {doing}")
    if not report.streaming and (stalled or report.reason in PERMANENT_REASONS):
        return _is("False", report.reason or "Failed", report.message)
    if not report.timeline or not report.windows:
        return _is("Unknown", "StreamerStarting", f"the streamer is retrying: {report.message}")
    if stalled:
        return _is("False", "StreamStalled", f"the backup is more than {STALLED_SECONDS} seconds behind")
    if report.warning:
        return _is("True", _WARNING, report.warning)
    return _is("True", "Streaming", f"streaming on timeline {report.timeline}")


def _is(status: Literal["True", "False", "Unknown"], reason: str, message: str) -> Condition:
    return Condition(STREAM_CONDITION, status, reason, message)


def _status(observed: Observation, schedule: EtcdSchedule, *, is_stopping: bool) -> ContinuousBackupStatus:
    """Keep the last known window while there is no report: it is needed most when everything is down."""
    previous = observed.streams.previous_status(schedule.name)
    streamer = observed.streams.streamer(schedule.name)
    report = None if streamer is None else streamer.report
    if _is_moving(observed, schedule) and not (report and report.windows):
        previous = ContinuousBackupStatus(schedule=schedule.name)
    if report is None:
        return replace(previous, lag_seconds=None)
    entry = replace(previous, lag_seconds=_round_lag(report.lag_seconds))
    if not report.windows:
        return entry
    *earlier, window = report.windows
    gap = report.last_gap
    entry = replace(
        entry,
        timeline=window.timeline,
        first_revision=window.first_revision,
        first_time=window.first_time,
        last_gap=BackupGap(time=gap.time, message=gap.message) if gap is not None else None,
        earlier_windows=[TimeSpan(w.first_time, w.last_time) for w in earlier[-MAX_EARLIER_WINDOWS:]] or None,
    )
    # When the stream stops or falls behind, the status must say up to when it has everything, even without writes.
    if is_stopping or entry.lag_seconds not in (0, previous.lag_seconds):
        return replace(entry, last_revision=window.last_revision, last_time=window.last_time)
    idle = (window.timeline, window.last_revision) == (previous.timeline, previous.last_revision)
    recent = entry == previous and 0 <= observed.now - epoch(previous.last_time) < STATUS_INTERVAL_SECONDS
    if (idle and entry.first_time == previous.first_time) or recent:
        return entry
    return replace(entry, last_revision=window.last_revision, last_time=window.last_time)


def _is_moving(observed: Observation, schedule: EtcdSchedule) -> bool:
    """Whether the last known window may be that of the schedule's former location."""
    return any(location.schedule.name == schedule.name for location in observed.snapshots.locations.outgoing)


def _round_lag(seconds: float) -> int:
    """Round down to one significant digit, and to 0 below 10."""
    whole = max(0, min(int(seconds), 10**9))
    step: int = 10 ** max(1, len(str(whole)) - 1)
    return whole // step * step


def _events(observed: Observation, entries: list[ContinuousBackupStatus], condition: Condition) -> Iterator[Event]:
    """Report what the previous status does not show yet. The controller reports changes of the condition."""
    for entry in entries:
        if entry.last_gap is not None and entry.last_gap != observed.streams.previous_status(entry.schedule).last_gap:
            yield Event("Warning", "BackupGap", f"Schedule {entry.schedule}: {entry.last_gap.message}")
    if condition.reason == _WARNING != observed.streams.previous_reason:
        yield Event("Warning", _WARNING, condition.message)
