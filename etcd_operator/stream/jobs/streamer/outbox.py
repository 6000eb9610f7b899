"""Assembles the events of a watch into whole revisions, and buffers them for the uploader."""

from __future__ import annotations

import threading
import time
from typing import NamedTuple

from aetcd import rpc

from etcd_operator.stream.jobs.format.segment import Event, Revision, encode_block, next_digest
from etcd_operator.stream.jobs.streamer.source import Connection, to_event

BLOCK_BYTES = 256 << 10
"""Events are compressed when they reach this size."""
EVENT_OVERHEAD_BYTES = 100  # Python's objects
MAX_BUFFERED_BYTES = 1 << 20
"""Beyond this, the streamer stops reading, and later continues from etcd's history."""


class Batch(NamedTuple):
    """An encoded segment."""

    body: bytes
    first: int
    last: int
    observed: int


class Outbox:
    """Consecutive revisions that wait for their upload. One thread adds them, and another takes them."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._blocks: list[bytes] = []
        self._block_bytes = 0
        self._open: list[Revision] = []
        self._open_bytes = 0
        self._first = self._last = self._observed = 0
        self._uploading = False

    def add(self, revision: Revision, size: int, earlier_parts: list[bytes]) -> None:
        """Add a revision, of which the blocks `earlier_parts` hold the first events."""
        with self._changed:
            if earlier_parts:
                self._compress()
                self._blocks += earlier_parts
                self._block_bytes += sum(map(len, earlier_parts))
            self._open.append(revision)
            self._open_bytes += size
            self._last = revision.number
            self._observed = revision.observed
            if self._open_bytes >= BLOCK_BYTES:
                self._compress()
            if not self._first or self._is_full():
                self._first = self._first or revision.number
                self._changed.notify_all()

    def take(self, delay: float) -> Batch:
        """Wait for a revision, and for more until the delay is over. Call `done` when the result is stored."""
        with self._changed:
            self._changed.wait_for(self._is_full, delay)
            self._changed.wait_for(lambda: self._first)
            self._compress()
            batch = Batch(b"".join(self._blocks), self._first, self._last, self._observed)
            self._blocks = []
            self._block_bytes = 0
            self._first = 0
            self._uploading = True
            self._changed.notify_all()
            return batch

    def done(self) -> None:
        """Note that the last batch is stored."""
        with self._changed:
            self._uploading = False
            self._changed.notify_all()

    def wait_for_room(self, timeout: float | None = None) -> bool:
        """Wait until more may be added. Return False on timeout."""
        with self._changed:
            return self._changed.wait_for(lambda: not self._is_full(), timeout)

    def wait_until_stored(self, timeout: float | None = None) -> bool:
        """Wait until everything is stored. Return False on timeout."""
        with self._changed:
            return self._changed.wait_for(lambda: not self._first and not self._uploading, timeout)

    def _is_full(self) -> bool:
        return self._block_bytes >= MAX_BUFFERED_BYTES

    def _compress(self) -> None:
        if self._open:
            self._blocks.append(encode_block(self._open))
            self._block_bytes += len(self._blocks[-1])
            self._open = []
            self._open_bytes = 0


class RevisionSkipped(Exception):
    """A watch did not deliver the next revision."""


class Assembler:
    """Passes the revisions of one watch to the outbox. A revision that the watch leaves unfinished is never passed."""

    def __init__(self, connection: Connection, outbox: Outbox, revision: int, digest: int) -> None:
        self.revision = revision
        """The last whole revision."""
        self.digest = digest
        self._connection = connection
        self._outbox = outbox
        self._running_digest = digest
        self._events: list[Event] = []
        self._size = 0
        self._parts: list[bytes] = []

    def add(self, response: rpc.WatchResponse) -> None:
        """Add a response. Only what follows a fragment shows whether its last revision is whole."""
        now = time.time()
        events = [(event.kv.mod_revision, to_event(event)) for event in response.events]
        if leased := [event for _, event in events if event.lease]:
            self._connection.add_lease_ttls(leased)
        for number, event in events:
            if self._events and number != self.revision + 1:
                self._finish(now)
            if number != self.revision + 1:
                raise RevisionSkipped(f"etcd sent revision {number} after revision {self.revision}")
            if self._size >= BLOCK_BYTES:
                self._parts.append(encode_block([self._part(now, partial=True)]))
            self._events.append(event)
            self._size += len(event.kv) + EVENT_OVERHEAD_BYTES
        if not response.fragment:
            self._finish(now)

    def _finish(self, now: float) -> None:
        size = self._size
        self._outbox.add(self._part(now, partial=False), size, self._parts)
        self.revision += 1
        self.digest = self._running_digest
        self._parts = []

    def _part(self, now: float, *, partial: bool) -> Revision:
        events = self._events
        self._events = []
        self._size = 0
        self._running_digest = next_digest(self._running_digest, events)
        before, after = self._connection.clock.bounds(self.revision + 1, now)
        return Revision(
            self.revision + 1, events, self._running_digest, int(after * 1000) + 1, int(before * 1000), partial
        )
