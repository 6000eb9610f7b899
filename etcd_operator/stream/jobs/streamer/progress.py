"""What the streamer's threads have achieved, as a report and as metrics."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Sequence
from typing import Literal

from msgspec.structs import replace
from prometheus_client import CollectorRegistry, Counter, Gauge, ProcessCollector

from common.sdk import Failure, timestamp
from common.sdk.jobs import MAX_MESSAGE_LENGTH, RecoverableWindow, shorten
from common.sdk.resources import epoch
from etcd_operator.stream.jobs.format.store import Segment, Timeline
from etcd_operator.stream.jobs.streamer.resume import GAP_REASONS, Position
from etcd_operator.stream.jobs.streamer.source import Connection
from etcd_operator.stream.report import Promotion, StreamGap, StreamReport

log = logging.getLogger(__name__)
Activity = Literal["upload", "watch", "survey", "snapshot", "retention"]
IDLE_SLACK_SECONDS = 2.0
"""A streamer that has stored everything has no lag until its last probe is this old."""
MAX_REPORTED_WINDOWS = 20

REGISTRY = CollectorRegistry()
ProcessCollector(registry=REGISTRY)
SEGMENTS = Counter("triad_etcd_stream_segments", "Number of segments uploaded from the watch.", registry=REGISTRY)
UPLOADED = Counter(
    "triad_etcd_stream_uploaded_bytes", "Size of the segments uploaded from the watch.", registry=REGISTRY
)
SNAPSHOTS = Counter("triad_etcd_stream_snapshots", "Number of full snapshots the streamer took.", registry=REGISTRY)
GAPS = Counter("triad_etcd_stream_gaps", "Number of times that the stream skipped revisions.", registry=REGISTRY)
ERRORS = Counter("triad_etcd_stream_errors", "Number of failures, by reason.", ["reason"], registry=REGISTRY)
_GAUGES: dict[Gauge, Callable[[StreamReport], float]] = {
    Gauge(f"triad_etcd_stream_{name}", text, registry=REGISTRY): value
    for name, text, value in (
        ("up", "1 if new revisions are becoming recoverable.", lambda r: r.streaming),
        ("lag_seconds", "Time since every revision was last known to be recoverable.", lambda r: r.lag_seconds),
        ("lag_revisions", "Number of revisions that are not stored yet.", lambda r: r.lag_revisions),
        ("stored_revision", "The last stored revision.", lambda r: r.stored_revision),
        (
            "window_start_timestamp_seconds",
            "Unix time at which the newest recoverable window starts; 0 without one.",
            lambda r: epoch(r.windows[-1].first_time) if r.windows else 0,
        ),
        (
            "window_end_timestamp_seconds",
            "Unix time at which the newest recoverable window ends; 0 without one.",
            lambda r: epoch(r.windows[-1].last_time) if r.windows else 0,
        ),
        (
            "last_gap_timestamp_seconds",
            "Unix time at which the stream last skipped revisions; 0 if it has not.",
            lambda r: epoch(r.last_gap.time) if r.last_gap else 0,
        ),
    )
}


class Progress:
    """The state that all threads report to."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._failures: dict[Activity, Failure] = {}
        self._etcd: Connection | None = None
        self._timeline = ""
        self.stored_revision = 0
        self._observed = 0.0
        self._started = time.time()
        self._recoverable_until = 0.0
        self._windows: Sequence[RecoverableWindow] = ()
        self._based = ""
        """The timeline whose last window grows with the stream."""
        self._gap: StreamGap | None = None
        self.promotion: Promotion | None = None

    def fail(self, activity: Activity, error: Exception) -> None:
        """Report a failure until the activity succeeds. It is logged once while it repeats."""
        failure = error if isinstance(error, Failure) else Failure("Unexpected", f"{type(error).__name__}: {error}")
        ERRORS.labels(failure.reason).inc()
        with self._lock:
            previous = self._failures.get(activity)
            self._failures[activity] = Failure(failure.reason, shorten(failure.message, MAX_MESSAGE_LENGTH))
        if previous is None or previous.reason != failure.reason:
            extra = {"activity": activity, "reason": failure.reason, "error": failure.message}
            log.error("Continuous backup failed", extra=extra, exc_info=None if failure is error else error)

    def succeed(self, activity: Activity) -> None:
        """Clear an activity's failure."""
        with self._lock:
            self._failures.pop(activity, None)

    def resumed(self, position: Position, etcd: Connection) -> None:
        """Note the start of a session."""
        with self._lock:
            self._advance()
            timeline = position.timeline
            if timeline.id != self._timeline:
                self._windows = self._current_windows()
                self._based = ""
                GAPS.inc(timeline.reason in GAP_REASONS and epoch(timeline.time) >= int(etcd.opened))
            self._etcd = etcd
            self._timeline = timeline.id
            self.stored_revision = position.revision
            self._observed = position.observed / 1000
            self._failures.pop("watch", None)

    def stored(self, segment: Segment) -> None:
        """Note an upload."""
        SEGMENTS.inc()
        UPLOADED.inc(segment.size)
        with self._lock:
            self.stored_revision = segment.last
            self._observed = segment.observed / 1000
            self._failures.pop("upload", None)
            if self._etcd is not None:
                self._etcd.clock.forget_before(segment.last + 1)
            self._advance()

    def surveyed(self, timelines: Sequence[Timeline], windows: Sequence[RecoverableWindow], based: str) -> None:
        """Note what the bucket holds. `based` is the current timeline if a base reaches its end."""
        gaps = [StreamGap(time=t.time, message=t.message) for t in timelines if t.reason in GAP_REASONS]
        with self._lock:
            self._windows = windows[-MAX_REPORTED_WINDOWS:]
            self._gap = gaps[-1] if gaps else None
            self._based = based if based == self._timeline else ""

    def report(self) -> StreamReport:
        """Return the current state, and update the gauges."""
        with self._lock:
            self._advance()
            newest = max(self._etcd.revision if self._etcd else 0, self.stored_revision)
            lag = max(0.0, time.time() - (self._recoverable_until or self._started))
            idle = self._based and newest == self.stored_revision and lag < IDLE_SLACK_SECONDS
            problem = self._problem()
            minor = [self._failures.get(activity) for activity in ("survey", "snapshot", "retention")]
            report = StreamReport(
                streaming=problem is None,
                reason=problem.reason if problem else "",
                message=problem.message if problem else "",
                warning=next((str(failure) for failure in minor if failure and failure is not problem), ""),
                timeline=self._timeline,
                stored_revision=self.stored_revision,
                cluster_revision=newest,
                lag_revisions=newest - self.stored_revision,
                lag_seconds=0.0 if idle else round(lag, 3),
                windows=self._current_windows(),
                last_gap=self._gap,
                promotion=self.promotion,
            )
        for gauge, value in _GAUGES.items():
            gauge.set(value(report))
        return report

    def _problem(self) -> Failure | None:
        if failure := self._failures.get("upload") or self._failures.get("watch"):
            return failure
        if self._based:
            return None
        if failure := self._failures.get("survey") or self._failures.get("snapshot"):
            return failure
        if not self._timeline:
            return Failure("Starting", "Connecting to etcd and S3")
        return Failure("TakingSnapshot", f"Waiting for a full snapshot from which to replay timeline {self._timeline}")

    def _advance(self) -> None:
        if self._etcd is not None and self._based:
            complete, _ = self._etcd.clock.bounds(self.stored_revision + 1, 0.0)
            self._recoverable_until = max(complete, self._observed, self._recoverable_until)

    def _current_windows(self) -> tuple[RecoverableWindow, ...]:
        if not self._based:
            return tuple(self._windows)
        *older, last = self._windows
        revision = max(last.last_revision, self.stored_revision)
        until = max(last.last_time, timestamp(self._recoverable_until))
        return (*older, replace(last, last_revision=revision, last_time=until))
