"""Keeps a member's copy at the end of the newest timeline, and reports how current it is."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import shorten
from common.sdk.recovery import DIVERGED, Ancestry, Fork
from common.sdk.storage import (
    KEY_MISSING,
    PROMPT_SECONDS,
    BucketConfig,
    MountedSecret,
    open_storage,
    translate_volume_errors,
)
from etcd_operator.backup.jobs.lineage import ancestry_of, may_be_test
from etcd_operator.restore.jobs.replay.target import format_time
from etcd_operator.restore.jobs.select import version_conflict
from etcd_operator.restore.jobs.volume import DATA_FOLDER
from etcd_operator.restore.result import STREAM_MISSING, Replay, SelectedSnapshot
from etcd_operator.standby.jobs.local_copy import Head, LocalCopy
from etcd_operator.standby.observation import FRESH_TIMEOUT_SECONDS, FollowerReport
from etcd_operator.stream.jobs.format.store import Base, StreamStore
from etcd_operator.stream.report import CHAIN_BROKEN

log = logging.getLogger(__name__)
IDLE_AFTER_SECONDS = 60.0
MIN_PAUSE_SECONDS = 0.5
RELOAD_BACKOFF_SECONDS = 60.0
FLOOR_AGE_SECONDS = 10.0
"""The log is compacted at a revision that is this old, so that it can still provide one that other members are at."""


class Intervals(Struct, frozen=True, kw_only=True):
    """How often a follower lists the backup. A poll and a survey take two requests each."""

    poll_seconds: int
    """For new segments."""
    survey_seconds: int
    """For a new timeline or snapshot."""


ACTIVE = Intervals(poll_seconds=1, survey_seconds=10)
IDLE = Intervals(poll_seconds=8, survey_seconds=16)


def _has_member_data(data: Path) -> bool:
    """etcd creates `member/snap` before it finds that the volume is empty, and a WAL only as a member."""
    found_empty = (data / "member/snap").exists() and not (data / "member/wal").exists()
    return data.exists() and not found_empty


def _later_writes(store: StreamStore, base: Base, revision: int) -> str:
    """Describe what the backup has beyond its stream. The schedule keeps taking snapshots while its streamer fails."""
    try:
        newest = store.newest_snapshot()
    except Failure as failure:
        return f"Cannot check whether a snapshot has later writes than the continuous backup ({failure.reason})"
    if newest is None or newest.taken < base.manifest.taken or newest.revision <= revision:
        return ""
    return (
        f"The continuous backup ends at revision {revision}, but snapshot {newest.key} of {newest.time} has "
        f"revision {newest.revision}. To get those writes, restore that snapshot"
    )


class Follower:
    """`run_forever` runs in one thread, and `report` in any."""

    def __init__(
        self, volume: Path, place: BucketConfig, prefix: str, version: str, clock: Callable[[], float] = time.monotonic
    ) -> None:
        self._clock = clock
        self._volume = volume
        self._place = place
        self._prefix = prefix
        self._version = version
        self._copy = LocalCopy(volume)
        self._store: StreamStore | None = None
        self._listed: object = None
        self._newest: tuple[Base, str] | Failure = Failure(STREAM_MISSING, "")
        """The newest base with its cluster ID, or why there is none."""
        self._left_out = ""
        """What a promotion would lack, as of the last fresh report."""
        self._ancestries: dict[str, Ancestry] = {}
        """By timeline."""
        self._failure: Failure | None = None
        self._failed_load: tuple[tuple[str, bytes], float, Failure] | None = None
        """The snapshot and the digest of the encryption keys with which a load failed, and when and why."""
        self._floor: tuple[float, Head] | None = None
        self._loading = False
        self._started = self._progressed = self._clock()
        self._changed = self._started
        """When the copy last changed."""
        self._intervals = ACTIVE
        self._surveyed = self._polled = self._complete = self._fresh = -float("inf")
        """When the last survey and the last poll began, the last poll that reached the end, and the last fresh one."""
        self._report_requested = threading.Event()
        self._answered = threading.Condition()

    def run_forever(self) -> None:
        """Follow the backup. Failures are reported and retried."""
        while True:
            self._report_requested.wait(self.run_once())

    def run_once(self) -> float:
        """Poll the backup, and return the seconds until the next poll. A request for a fresh report ends that wait."""
        requested = self._report_requested.is_set()
        if requested:
            self._report_requested.clear()
        before = self._copy.state
        self._progressed = min(self._progressed, self._clock())
        try:
            with translate_volume_errors(self._volume):
                self._follow(requested=requested)
        except Exception as error:
            self._fail(error)
        now = self._clock()
        if self._copy.state is not before:
            self._changed = now
        idle = self._failure is None and now - self._changed >= IDLE_AFTER_SECONDS
        self._intervals = IDLE if idle else ACTIVE
        pause = max(self._polled + self._intervals.poll_seconds - now, MIN_PAUSE_SECONDS)
        if idle:
            self._progressed = now + pause  # a promotion must not count the pause as an outage of the backup
        return pause

    def _follow(self, *, requested: bool) -> None:
        if _has_member_data(self._volume / DATA_FOLDER):
            remedy = "To start etcd on that data, delete the resource and create it without spec.standby"
            raise Failure("VolumeHasData", f"The volume holds the data of a member. {remedy}")
        began = self._clock()
        broken = None
        store = self._store = self._store or StreamStore(open_storage(self._place, PROMPT_SECONDS), self._prefix)
        survey = requested or began - self._surveyed >= self._intervals.survey_seconds
        if survey:
            self._survey(store)
        try:
            self._poll(store)
        except Failure as error:
            if error.reason not in (CHAIN_BROKEN, KEY_MISSING):
                raise
            broken = error  # a later snapshot gets past it
        if isinstance(self._newest, Failure):
            if survey and self._copy.state is None:
                self._load_earlier_timeline(store)
            raise Failure(self._newest.reason, self._newest.message)
        if self._needs_snapshot(self._newest[0]):
            self._load(store, *self._newest)
            return
        if broken is not None:
            raise broken
        generation, head = self._copy.current()
        self._check_version(generation.base)
        if requested:
            self._left_out = _later_writes(store, generation.base, head.revision)
        with self._answered:
            self._failure = None
            self._loading = False
            self._progressed = self._clock()
            self._complete = began
            self._fresh = began if requested else self._fresh
            self._answered.notify_all()
        self._compact(store)

    def _survey(self, store: StreamStore) -> None:
        self._surveyed = self._clock()
        store.bucket.reload_credentials()
        timeline = next(reversed(store.timeline_ids()), "")
        listed = timeline, timeline and store.base_records(timeline)
        if listed == self._listed and not isinstance(self._newest, Failure):
            return
        record, bases = (store.timeline(timeline), store.bases(timeline)) if timeline else (None, [])
        if bases and self._may_be_test(store, bases[-1]):
            problem = f"Timeline {timeline} is of a recovery in another Kubernetes cluster, which may be a test"
            remedy = "If it has replaced the primary, delete the standby and its PVCs, and create it again"
            self._newest = Failure(DIVERGED, f"{problem}. {remedy}")
        elif record is not None and bases:
            self._read_ancestry(store, bases[-1])
            self._newest = bases[-1], record.cluster_id
        elif timeline:
            self._newest = Failure(STREAM_MISSING, f"Timeline {timeline} has no full snapshot to start from yet")
        else:
            remedy = "Set continuous on the primary's schedule, or correct spec.standby.destination"
            self._newest = Failure(
                STREAM_MISSING, f"{store.bucket.name}/{store.prefix} has no continuous backup. {remedy}"
            )
        self._listed = listed

    def _may_be_test(self, store: StreamStore, newest: Base) -> bool:
        """A primary that still runs starts another timeline soon."""
        state = self._copy.state
        return state is not None and may_be_test(store, newest.manifest, state[0].base.manifest.owner)

    def _load_earlier_timeline(self, store: StreamStore) -> None:
        """The primary may have been lost before its newest timeline got a snapshot."""
        for timeline in reversed(store.timelines()):
            if bases := store.bases(timeline.id):
                self._read_ancestry(store, bases[-1])
                self._load(store, bases[-1], timeline.cluster_id)
                self._poll(store)
                return

    def _read_ancestry(self, store: StreamStore, base: Base) -> None:
        self._ancestries[base.timeline] = ancestry_of(store, base.manifest)

    def _poll(self, store: StreamStore) -> None:
        self._polled = self._clock()
        if self._copy.state is not None:
            self._copy.extend(store, on_progress=self._progress)

    def _needs_snapshot(self, newest: Base) -> bool:
        """Users, roles and the storage version are only in snapshots."""
        if self._copy.state is None:
            return True
        generation, head = self._copy.state
        own = generation.base
        same_settings = newest.auth and (newest.auth, newest.manifest.version) == (own.auth, own.manifest.version)
        known = newest.manifest.key == own.manifest.key or same_settings
        return newest.timeline != own.timeline or newest.revision > head.revision or not known

    def _load(self, store: StreamStore, base: Base, cluster_id: str) -> None:
        self._check_version(base)
        key = base.manifest.key
        failed = self._failed_load
        attempt = key, MountedSecret(self._place.encryption_keys).digest()
        if failed is not None and failed[0] == attempt and self._clock() - failed[1] < RELOAD_BACKOFF_SECONDS:
            raise Failure(failed[2].reason, failed[2].message)
        log.info("Loading a snapshot", extra={"key": key, "timeline": base.timeline, "bytes": base.manifest.size})
        self._loading = True
        self._floor = None
        continues = self._copy.state is not None and self._copy.state[0].base.timeline == base.timeline

        def tick() -> None:
            self._progress()
            self._failure = None  # not earlier, or a retry would hide a missing key from a promotion
            if continues:
                self._keep_up(store, complete=self._copy.current()[1].revision >= base.revision)

        try:
            with translate_volume_errors(self._volume):
                self._copy.load(store.bucket, base, cluster_id, tick)
        except Failure as failure:
            self._failed_load = (attempt, self._clock(), failure)
            self._listed = None
            raise

    def _compact(self, store: StreamStore) -> None:
        if self._floor is None and self._copy.needs_compaction:
            self._floor = self._clock(), self._copy.current()[1]
        if self._floor is not None and self._clock() - self._floor[0] >= FLOOR_AGE_SECONDS:
            floor = self._floor[1]
            self._floor = None
            self._copy.compact(floor, lambda: self._keep_up(store, complete=True))
            log.info("Compacted the copy", extra={"revision": floor.revision})

    def _keep_up(self, store: StreamStore, *, complete: bool) -> None:
        """Poll during long work. A failure is reported once that has ended."""
        if self._clock() - self._polled >= ACTIVE.poll_seconds:
            with suppress(Failure):
                self._poll(store)
                self._progress()
                self._complete = self._polled if complete else self._complete
            self._polled = self._clock()

    def _check_version(self, base: Base) -> None:
        if (conflict := version_conflict(base.manifest.version, self._version)) is not None:
            raise Failure(conflict[0], f"The primary runs etcd {base.manifest.version}; set spec.version to match")

    def _progress(self) -> None:
        self._progressed = self._clock()

    def _fail(self, error: Exception) -> None:
        failure = error if isinstance(error, Failure) else Failure("Unexpected", f"{type(error).__name__}: {error}")
        if self._failure is None or self._failure.reason != failure.reason:
            extra = {"reason": failure.reason, "error": failure.message}
            log.error("Following failed", extra=extra, exc_info=None if failure is error else error)
        with self._answered:
            self._failure = failure
            self._loading = False
            self._answered.notify_all()

    def report(self, *, fresh: bool = False) -> FollowerReport:
        """Describe the copy. With `fresh`, first try to read everything that the backup has by now."""
        requested_at = self._clock()
        if fresh:
            with self._answered:
                self._report_requested.set()
                self._answered.wait_for(lambda: self._fresh > requested_at, FRESH_TIMEOUT_SECONDS)
        is_fresh = self._fresh > requested_at
        now = self._clock()
        failure = self._failure
        newest = self._newest
        report = FollowerReport(
            snapshot_bytes=0 if isinstance(newest, Failure) else newest[0].manifest.size,
            lag_seconds=round(now - self._complete, 3) if self._complete >= self._started else None,
            stalled_seconds=round(max(now - self._progressed, 0.0), 3),
            poll_seconds=self._intervals.poll_seconds,
            fresh=is_fresh,
            loading=self._loading,
            reason=failure.reason if failure else "",
            message=shorten(failure.message, 500) if failure else "",
        )
        if (state := self._copy.state) is None or version_conflict(state[0].base.manifest.version, self._version):
            return report
        (generation, head) = state
        manifest = state[0].base.manifest
        replay = Replay(
            prefix=self._prefix,
            timeline=generation.base.timeline,
            revision=head.revision,
            time=format_time(head.observed),
            digest=head.digest,
            cluster_id=generation.cluster_id,
            settings_digest=generation.settings_digest,
        )
        data = SelectedSnapshot(
            bucket=self._place.bucket,
            key=manifest.key,
            size=head.pages * generation.page_bytes,
            sha256=manifest.sha256,
            revision=manifest.revision,
            version=manifest.version,
            replay=replay,
            warning=self._left_out,
            ancestry=self._ancestries.get(replay.timeline, Ancestry(forks=(Fork((manifest.owner.uid,)),))),
        )
        return replace(report, data=data, floor=generation.floor)
