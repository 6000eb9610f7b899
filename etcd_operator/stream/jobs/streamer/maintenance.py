"""The streamer's periodic work on the bucket: bases, merging, retention and the recoverable windows."""

from __future__ import annotations

import argparse
import time
from collections.abc import Iterator
from contextlib import contextmanager

from common.sdk import Failure
from common.sdk.jobs import Catalog
from common.sdk.storage import PREFIX_TAKEN
from etcd_operator.backup.jobs.backup import SnapshotRequest, claim
from etcd_operator.backup.jobs.lineage import PromotionWatch
from etcd_operator.stream.jobs.format.retention import prune_segments, prune_stream_snapshots
from etcd_operator.stream.jobs.format.store import Base, StreamStore, contiguous_runs
from etcd_operator.stream.jobs.streamer.bases import NO_BASE, BaseKeeper, snapshot_reason
from etcd_operator.stream.jobs.streamer.merge import merge_segments
from etcd_operator.stream.jobs.streamer.progress import Activity, Progress
from etcd_operator.stream.jobs.streamer.resume import TIMELINE_CONFLICT
from etcd_operator.stream.jobs.streamer.transfer import Session, Streamer

URGENT_SECONDS = 1.0
"""The pause between surveys while the timeline has no base."""
PENDING_SECONDS = 0.1


class Maintenance:
    """Runs in one thread, so that a snapshot and a merge never need memory at the same time."""

    def __init__(
        self,
        request: SnapshotRequest,
        store: StreamStore,
        streamer: Streamer,
        progress: Progress,
        options: argparse.Namespace,
    ) -> None:
        self._request = request
        self._store = store
        self._streamer = streamer
        self._progress = progress
        self._options = options
        self._keeper = BaseKeeper(request, store, options.snapshot_backoff)
        self._promotions = PromotionWatch(store)
        self._bases: list[Base] = []
        self._surveyed: object = None
        """What the bucket and the timeline looked like when the windows were last computed."""
        self._pruned: object = None
        self._merged_until: dict[str, int] = {}
        self._next_merge = time.monotonic() + options.merge_interval

    def run_forever(self) -> None:
        """Survey the bucket at each interval, and at once after a connect."""
        while True:
            self._streamer.connected.clear()
            pause = self._options.survey_interval
            with self._reporting("survey"):
                self._store.bucket.reload_credentials()
                pause = min(pause, self._survey())
                self._report_promotion()  # last, so that an unreadable record delays no snapshot
            self._streamer.connected.wait(pause)

    def _report_promotion(self) -> None:
        """A promotion is most likely while etcd is down, and must then keep the cluster from being recovered."""
        session = self._streamer.session
        owner = self._request.owner if session is None else session.owner
        self._progress.promotion = self._promotions.superseding(owner)

    def _survey(self) -> float:
        """Return the seconds until the next survey is needed."""
        session = self._streamer.session
        timelines = self._store.timeline_ids()
        snapshots = self._store.snapshot_sizes()
        if session is None:
            if self._surveyed is None:  # what can be restored matters most while etcd is down
                self._publish_windows("")
                self._surveyed = timelines
            return float(self._options.survey_interval)
        timeline = session.timeline.id
        if timelines[-1:] != [timeline]:
            session.etcd.close(Failure(TIMELINE_CONFLICT, f"Timeline {timeline} is no longer the newest"))
            return float(self._options.survey_interval)
        auth = session.etcd.auth_state()
        self._keeper.record_auth(auth)
        self._keeper.find(snapshots, self._streamer.sessions[0].etcd.opened)
        self._adopt(session)
        contents = (timelines, snapshots, self._store.base_records(timeline))
        reason = self._assess(timeline, contents, auth)
        if reason and not self._keeper.waiting and self._keeper.is_due(reason):
            with self._reporting("snapshot"):
                self._keeper.take(reason)
            return 0.0
        if not reason:
            self._progress.succeed("snapshot")
        self._tidy(session, contents)
        return URGENT_SECONDS if reason == NO_BASE or self._keeper.waiting else float(self._options.survey_interval)

    def _adopt(self, session: Session) -> None:
        """Give the stream a moment to reach a new snapshot, which spares another survey."""
        known = {base.manifest.key for base in self._bases}
        deadline = time.monotonic() + URGENT_SECONDS
        while self._keeper.waiting and time.monotonic() < deadline:
            stored = self._progress.stored_revision
            sessions = list(self._streamer.sessions)
            if sessions[-1] is not session:
                return
            self._keeper.adopt(sessions, stored, known)
            if self._keeper.waiting:
                time.sleep(PENDING_SECONDS)

    def _assess(self, timeline: str, contents: object, auth: str) -> str:
        """Return why a snapshot is needed. Only the segments after the newest base are listed, unless much changed."""
        if self._surveyed not in ((contents, True), (contents, False)):
            self._bases = self._store.bases(timeline)
        stored = self._progress.stored_revision
        tail = contiguous_runs(self._store.segments(timeline, self._bases[-1].revision)) if self._bases else []
        reason = snapshot_reason(
            self._bases, tail, stored, auth, self._options.max_replay, self._store.bucket.keyring.recipients()
        )
        based = reason != NO_BASE
        if self._surveyed != (contents, based):
            self._publish_windows(timeline if based else "")
            self._surveyed = contents, based
        return reason

    def _publish_windows(self, based: str) -> None:
        timelines = self._store.timelines()
        windows = [window for timeline in timelines for window in self._store.windows(timeline.id)]
        self._progress.surveyed(timelines, windows, based if windows and windows[-1].timeline == based else "")

    def _tidy(self, session: Session, contents: object) -> None:
        merge = time.monotonic() >= self._next_merge
        if not merge and contents == self._pruned:
            return
        store = self._store
        now = time.time()
        with self._reporting("retention"):
            try:
                claim(store.bucket, self._request, session.owner)
            except Failure as failure:
                if failure.reason == PREFIX_TAKEN:
                    session.etcd.close(failure)
                raise
            if contents != self._pruned:  # first, because a merge needs room in the bucket
                catalog = Catalog.directly_under(store.bucket, store.prefix)
                prune_stream_snapshots(store, catalog, self._request, session.owner, now, continuous=True)
                prune_segments(store, now)
                self._pruned = contents
            if merge:
                self._next_merge = time.monotonic() + self._options.merge_interval
                timeline = session.timeline.id
                self._merged_until = {
                    timeline: merge_segments(store, timeline, self._merged_until.get(timeline, 0), now)
                }

    @contextmanager
    def _reporting(self, activity: Activity) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            self._progress.fail(activity, error)
        else:
            self._progress.succeed(activity)
