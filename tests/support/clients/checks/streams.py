"""Checks that a watch is ordered and has no duplicate, missing or spurious events across reconnects."""

from __future__ import annotations

from itertools import pairwise

from tests.support.clients.history import History, Stream


def broken_streams(name: str, stream: Stream, history: History) -> list[str]:
    """Report the violations in one watcher's stream of the ledger, up to its last event."""
    found = [
        f"{name} received revision {later.revision} after {earlier.revision}"
        for earlier, later in pairwise(stream.events)
        if later.revision <= earlier.revision
    ]
    issued = {entry.key: entry.value for entry in history.ledger}
    found += [
        f"{name} received a put of {event.key.decode()} that no client sent"
        for event in stream.events
        if issued.get(event.key) != event.value
    ]
    told = {event.revision for event in stream.events}
    found += [
        f"{name} never received {entry.key.decode()} in revision {entry.revision}"
        for entry in history.ledger
        # Both attempts of a retried put may have created a revision, and only one of them is acknowledged.
        if entry.acknowledged and entry.revision >= stream.begun_at
        and entry.revision not in told and not stream.has_compacted(entry.revision)
    ]  # fmt: skip
    return found
