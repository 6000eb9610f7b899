"""Gives the current timeline its bases: adopts the snapshots that belong to it, and takes one when it needs one."""

from __future__ import annotations

import logging
import math
import secrets
import time
from collections.abc import Collection, Sequence

from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import MANIFEST_SUFFIX, Manifest, read_manifest_at
from common.sdk.storage import KEY_MISSING
from etcd_operator.backup.jobs.backup import SnapshotRequest, snapshot_client, store_snapshot
from etcd_operator.backup.jobs.keys import is_scheduled_key, snapshot_key
from etcd_operator.stream.jobs.format.retention import stream_series
from etcd_operator.stream.jobs.format.segment import CorruptSegment, decode_parts
from etcd_operator.stream.jobs.format.store import Base, Segment, StreamStore
from etcd_operator.stream.jobs.streamer.progress import SNAPSHOTS
from etcd_operator.stream.jobs.streamer.source import WINDOW_BYTES
from etcd_operator.stream.jobs.streamer.transfer import Session

log = logging.getLogger(__name__)
NO_BASE = "NoBase"
AUTH_CHANGED = "AuthChanged"
KEY_CHANGED = "KeyChanged"
LONG_REPLAY = "LongReplay"
MAX_REPLAY_BYTES = 1 << 30
"""Segments beyond this size, and beyond that of the snapshot, call for a new base."""
MAX_BACKOFF_FACTOR = 64
CALM_FACTOR = 8
"""In shortest pauses. It spans several surveys, so that a cause that each of them finds counts as frequent."""
PART_BYTES = 5 << 20
"""The smallest part that S3 allows, to save memory."""


def snapshot_reason(
    bases: Sequence[Base],
    tail: Sequence[Segment],
    stored: int,
    auth: str,
    max_replay: int,
    recipients: Sequence[str] = (),
) -> str:
    """Return why a timeline needs a full snapshot, if it does. `tail` has the contiguous runs after its newest base."""
    if not bases or not reaches_end(bases[-1], tail, stored):
        return NO_BASE
    if auth and all(base.auth != auth for base in bases):
        return AUTH_CHANGED
    if set(bases[-1].manifest.recipients or ()) != set(recipients):
        return KEY_CHANGED
    size = sum(run.size for run in tail)
    too_long = stored - bases[-1].revision >= max_replay or size > max(MAX_REPLAY_BYTES, bases[-1].manifest.size)
    return LONG_REPLAY if too_long else ""


def reaches_end(base: Base, tail: Sequence[Segment], stored: int) -> bool:
    """Whether no revision is missing between a base and the last stored one."""
    return base.revision >= stored or any(run.first <= base.revision + 1 and run.last >= stored for run in tail)


class Backoff:
    """Spaces out events. The pause doubles with each one, and starts over after a calm period."""

    def __init__(self, shortest: float) -> None:
        self._shortest = self._pause = shortest
        self._last = -math.inf

    def is_due(self, now: float) -> bool:
        """Whether the pause is over."""
        return now - self._last >= self._pause

    def record(self, now: float) -> None:
        """Note an event."""
        calm = now - self._last > max(2 * self._pause, CALM_FACTOR * self._shortest)
        self._pause = self._shortest if calm else min(2 * self._pause, MAX_BACKOFF_FACTOR * self._shortest)
        self._last = now


class BaseKeeper:
    """Adopts and takes the snapshots of one schedule. On-demand ones never expire, so they would pin every segment."""

    def __init__(self, request: SnapshotRequest, store: StreamStore, backoff: float) -> None:
        self._request = request
        self._store = store
        self._series = stream_series(request.schedule)
        self._backoffs = {reason: Backoff(backoff) for reason in (NO_BASE, AUTH_CHANGED, KEY_CHANGED, LONG_REPLAY)}
        self._examined: set[str] = set()
        self._pending: dict[str, tuple[Manifest, str]] = {}
        """The snapshots that the stream has not reached yet, each with the auth state that it has at least."""
        self._auth = ""
        self._auth_since = math.inf

    @property
    def waiting(self) -> bool:
        """Whether a snapshot may become a base soon."""
        return bool(self._pending)

    def record_auth(self, auth: str) -> None:
        """Note the cluster's current auth state."""
        if auth != self._auth:
            self._auth = auth
            self._auth_since = time.time()

    def find(self, keys: Collection[str], since: float) -> None:
        """Consider the snapshots among the prefix's objects that were started after a time."""
        prefix = self._store.prefix
        oldest = snapshot_key("plain", prefix, since, 0, "")
        self._examined &= set(keys)
        for key in keys:
            ours = any(is_scheduled_key(prefix, name, key) for name in (self._request.schedule, self._series))
            if ours and key >= oldest and key not in self._examined and key + MANIFEST_SUFFIX in keys:
                manifest = read_manifest_at(self._store.bucket, key + MANIFEST_SUFFIX)
                if manifest is not None and manifest.key == key:
                    self._pending[key] = manifest, self._auth if manifest.taken > self._auth_since else ""
                self._examined.add(key)

    def adopt(self, sessions: Sequence[Session], stored: int, known: Collection[str]) -> None:
        """Record the pending snapshots that belong to the last session's timeline, and forget those that cannot."""
        current = sessions[-1]
        for key, (manifest, auth) in list(self._pending.items()):
            witnessed = any(s.timeline.id == current.timeline.id and s.witnessed(manifest) for s in sessions)
            ahead = manifest.revision > stored or manifest.taken > current.etcd.confirmed
            if ahead and (witnessed or current.may_witness(manifest)):
                continue
            try:
                if witnessed and key not in known:
                    self._store.write_base(self._base(current, manifest, auth))
                    log.info("Adopted a snapshot as a base", extra={"key": key, "timeline": current.timeline.id})
            except CorruptSegment as corrupt:
                log.warning("Cannot adopt a snapshot", extra={"key": key, "error": f"a segment {corrupt}"})
            except Failure as failure:
                if failure.reason != KEY_MISSING:
                    raise
                current.etcd.close(failure)  # the next session starts a timeline if it cannot read this one's end
            del self._pending[key]

    def is_due(self, reason: str) -> bool:
        """Whether a snapshot may be taken for this reason now."""
        return self._backoffs[reason].is_due(time.monotonic())

    def take(self, reason: str) -> None:
        """Take a full snapshot. It is throttled, because it can start at peak load. Raises Failure."""
        log.info("Taking a full snapshot", extra={"reason": reason})
        request = replace(self._request, schedule=self._series, style="plain")
        try:
            etcd = snapshot_client(request, WINDOW_BYTES)
            tag = secrets.token_hex(3)  # two streamers may start in the same second, and must not write the same key
            manifest = store_snapshot(
                request, etcd, self._store.bucket, part_bytes=PART_BYTES, tag=tag, low_impact=True
            )
        finally:
            self._backoffs[reason].record(time.monotonic())
        SNAPSHOTS.inc()
        self._pending[manifest.key] = manifest, self._auth
        self._examined.add(manifest.key)

    def _base(self, session: Session, manifest: Manifest, auth: str) -> Base:
        timeline = session.timeline
        digest = 0
        observed = int(session.etcd.clock.bounds(manifest.revision, time.time())[1] * 1000) + 1
        if manifest.revision > timeline.start_revision:
            digest, observed = self._stored_revision(timeline.id, manifest.revision)
        observed = max(observed, int(manifest.taken * 1000))
        return Base(timeline=timeline.id, manifest=manifest, digest=digest, observed=observed, auth=auth)

    def _stored_revision(self, timeline: str, number: int) -> tuple[int, int]:
        for segment in self._store.segments(timeline, number - 1):
            if segment.first <= number:
                for part in decode_parts(self._store.read_segment(segment.key)):
                    if part.number == number and not part.partial:
                        return part.digest, part.observed
        raise CorruptSegment(f"with revision {number} is missing")
