"""The two loops that move revisions: from etcd to the outbox, and from there to S3."""

from __future__ import annotations

import logging
import os
import random
import threading
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass

import grpc  # type: ignore[import-untyped]
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import Manifest, Owner
from etcd_operator.backup.jobs.backup import SnapshotRequest, claim, snapshot_client
from etcd_operator.backup.jobs.source import select_member
from etcd_operator.stream.jobs.format.store import Segment, StreamStore, Timeline
from etcd_operator.stream.jobs.streamer.backlog import Backlog
from etcd_operator.stream.jobs.streamer.outbox import Assembler, Batch, Outbox, RevisionSkipped
from etcd_operator.stream.jobs.streamer.progress import Progress
from etcd_operator.stream.jobs.streamer.resume import COMPACTED, Gap, Position, fell_behind, resume, too_large
from etcd_operator.stream.jobs.streamer.source import WINDOW_BYTES, Compacted, Connection, MessageTooLarge, etcd_failure
from etcd_operator.stream.memory import MEMORY_LIMIT_VARIABLE, max_message_bytes

log = logging.getLogger(__name__)
TOO_OLD = ("3.0.", "3.1.", "3.2.", "3.3.")
"""These releases cannot fragment a watch response, which would have to fit in memory."""
BUSY_REVISIONS_PER_SECOND = 250
"""Above this rate, etcd's history is read in batches, at a tenth of the CPU time of a message per revision."""
BATCH_PAUSE_SECONDS = 0.2
RATE_WINDOW_SECONDS = 0.2
BUSY_AFTER_SECONDS = 1.0
"""A short burst stays on the watch, which a compaction of the current revision cannot overtake."""
STALL_SECONDS = 5.0
"""How long a watch stays open while S3 takes nothing. etcd keeps its unread responses in memory."""
FIRST_RETRY_SECONDS = 0.1
MAX_RETRY_SECONDS = 2.0
REMEMBERED_SESSIONS = 8


@dataclass
class Session:
    """The part of a timeline that was received over one connection."""

    timeline: Timeline
    owner: Owner
    etcd: Connection
    received: int

    def witnessed(self, manifest: Manifest) -> bool:
        """Whether a snapshot was taken while the cluster had this session's history, and has none beyond it."""
        return (
            self.may_witness(manifest) and manifest.taken <= self.etcd.confirmed and manifest.revision <= self.received
        )

    def may_witness(self, manifest: Manifest) -> bool:
        """Whether `witnessed` becomes true if the session lasts long enough."""
        return (
            manifest.owner.cluster_id == self.timeline.cluster_id
            and manifest.taken >= int(self.etcd.opened)
            and manifest.revision >= self.timeline.start_revision
        )


class Streamer:
    """Streams revisions for as long as the process lives. Each failure is reported and retried."""

    def __init__(self, request: SnapshotRequest, store: StreamStore, progress: Progress, interval: float) -> None:
        self._request = request
        self._store = store
        self._progress = progress
        self._interval = interval
        self.outbox = Outbox()
        self.session: Session | None = None
        """None while it is not connected."""
        self.sessions: deque[Session] = deque(maxlen=REMEMBERED_SESSIONS)
        self.connected = threading.Event()
        """Set at the start of each session."""
        self._uploaded: Segment | None = None
        self._gap: Gap | None = None
        self._max_message_bytes = max_message_bytes(os.environ.get(MEMORY_LIMIT_VARIABLE, ""))
        self._stopping = False

    def receive_forever(self) -> None:
        """Connect, resume and watch."""
        delay = FIRST_RETRY_SECONDS
        while not self._stopping:
            began = time.monotonic()
            try:
                self._run_session()
            except Compacted as compacted:
                log.warning("Reconnecting after a compaction", extra={"revision": compacted.revision})
            except Exception as error:
                if not self._stopping:
                    self._progress.fail("watch", error)
            self.session = None
            self.outbox.wait_until_stored()  # the next session resumes from what is stored
            delay = FIRST_RETRY_SECONDS if time.monotonic() - began > MAX_RETRY_SECONDS else delay
            delay = _back_off(delay)

    def upload_forever(self) -> None:
        """Store the outbox's contents once per interval. A write after a pause is stored at once."""
        began = 0.0
        while True:
            batch = self.outbox.take(max(0.0, began + self._interval - time.monotonic()))
            began = time.monotonic()
            self._uploaded = self._upload(batch)
            self._progress.stored(self._uploaded)
            del batch
            self.outbox.done()

    def flush(self, timeout: float) -> bool:
        """Store what the cluster has by now if it is reachable, or else what was received. Return False on timeout."""
        began = time.time()
        deadline = time.monotonic() + timeout

        def wait_while(behind: Callable[[Session], bool]) -> None:
            while (session := self.session) and behind(session) and time.monotonic() < deadline - timeout / 2:
                time.sleep(FIRST_RETRY_SECONDS)

        wait_while(lambda session: session.etcd.confirmed < began)
        newest = self.session.etcd.revision if self.session else 0
        wait_while(lambda session: session.received < newest)
        self._stopping = True
        if session := self.session:
            session.etcd.close()
        return self.outbox.wait_until_stored(deadline - time.monotonic())

    def _upload(self, batch: Batch) -> Segment:
        delay = FIRST_RETRY_SECONDS
        while True:
            try:
                return self._store.write_segment(
                    self.sessions[-1].timeline.id,
                    batch.body,
                    first=batch.first,
                    last=batch.last,
                    observed=batch.observed,
                )
            except Exception as error:
                self._progress.fail("upload", error)
            delay = _back_off(delay)

    def _run_session(self) -> None:
        client = snapshot_client(self._request, WINDOW_BYTES)  # reads the TLS files again
        member = select_member(client.candidates())
        if member.version.startswith(TOO_OLD):
            raise Failure(
                "UnsupportedVersion", f"Continuous backup needs etcd 3.4 or later; upgrade from {member.version}"
            )
        owner = replace(self._request.owner, cluster_id=f"{member.cluster_id:x}")
        self._store.bucket.keyring.recipients()  # an unusable key must not end the timeline
        claim(self._store.bucket, self._request, owner)
        try:
            with client.channel(member.url, self._max_message_bytes) as channel:
                etcd = Connection(channel, member)
                try:
                    etcd.confirm()
                    backlog = Backlog(etcd, self._interval)
                    position = self._resume(etcd, backlog)
                    self._gap = self._follow(self._begin_session(etcd, owner, position), backlog, position.digest)
                finally:
                    etcd.close()
        except grpc.RpcError as error:
            raise etcd_failure(member.url, error) from None

    def _resume(self, etcd: Connection, backlog: Backlog) -> Position:
        threading.Thread(target=etcd.keep_probing, args=(self._interval,), daemon=True).start()
        position = resume(self._store, etcd, backlog, self._uploaded, self._gap)
        self._gap = None
        return position

    def _begin_session(self, etcd: Connection, owner: Owner, position: Position) -> Session:
        session = Session(position.timeline, owner, etcd, position.revision)
        self.sessions.append(session)
        self._progress.resumed(position, etcd)
        self.session = session
        self.connected.set()
        extra = {"member": etcd.member.url, "timeline": position.timeline.id, "revision": position.revision}
        log.info("Streaming", extra=extra)
        return session

    def _follow(self, session: Session, backlog: Backlog, digest: int) -> Gap:
        """Watch until the session fails or has to skip revisions."""
        try:
            self._watch_while_affordable(session, backlog, digest)
        except MessageTooLarge:
            return too_large(session.received)
        return fell_behind(session.received, session.etcd.revision)

    def _watch_while_affordable(self, session: Session, backlog: Backlog, digest: int) -> None:
        rate = WriteRate(session.received, time.monotonic())
        while not backlog.needs_measuring(session.received) or backlog.is_affordable(session.received):
            assembler = Assembler(session.etcd, self.outbox, session.received, digest)
            with session.etcd.watch(session.received + 1) as responses:
                for response in responses:
                    try:
                        assembler.add(response)
                    except RevisionSkipped as skipped:
                        missing = f"etcd's history lacks revision {assembler.revision + 1}"
                        self._gap = Gap(assembler.revision, COMPACTED, missing)
                        raise Failure("RevisionSkipped", str(skipped)) from None
                    advanced = assembler.revision > session.received  # a slow, large revision must not start over
                    session.received = assembler.revision
                    digest = assembler.digest
                    caught_up = session.received >= response.header.revision
                    busy = caught_up and rate.is_busy(session.received, time.monotonic())
                    if busy or not self.outbox.wait_for_room(STALL_SECONDS):
                        break
                    if advanced and backlog.needs_measuring(session.received):
                        break
            time.sleep(BATCH_PAUSE_SECONDS)
            self.outbox.wait_for_room()


class WriteRate:
    """Measures the rate of revisions in short windows."""

    def __init__(self, revision: int, now: float) -> None:
        self._revision = revision
        self._window_start = self._last_calm = now

    def is_busy(self, revision: int, now: float) -> bool:
        """Whether a window has just ended, and the rate has been high for some time."""
        elapsed = now - self._window_start
        if elapsed < RATE_WINDOW_SECONDS:
            return False
        if revision - self._revision <= elapsed * BUSY_REVISIONS_PER_SECOND:
            self._last_calm = now
        self._window_start = now
        self._revision = revision
        return now - self._last_calm >= BUSY_AFTER_SECONDS


def _back_off(delay: float) -> float:
    """Sleep, and return the next delay. The jitter separates two streamers."""
    time.sleep(delay * random.uniform(0.5, 1))  # noqa: S311
    return min(2 * delay, MAX_RETRY_SECONDS)
