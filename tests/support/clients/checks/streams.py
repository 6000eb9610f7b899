"""A watch, over all its connections: in the order of revisions, nothing twice, nothing left out, nothing made up."""

from __future__ import annotations

from itertools import pairwise

from tests.support.clients.history import History, Stream


def broken_streams(name: str, stream: Stream, history: History) -> list[str]:
    """What is wrong with one watcher's stream over the ledger, up to the last event that it was told."""
    found = [
        f"{name} was told of revision {later.revision} after {earlier.revision}"
        for earlier, later in pairwise(stream.events)
        if later.revision <= earlier.revision
    ]
    issued = {entry.key: entry.value for entry in history.ledger}
    found += [
        f"{name} was told of a put of {event.key.decode()} that nobody made"
        for event in stream.events
        if issued.get(event.key) != event.value
    ]
    told = {event.revision for event in stream.events}
    found += [
        f"{name} was never told of {entry.key.decode()} in revision {entry.revision}"
        for entry in history.ledger
        # Both tries of a retried put may have taken effect in a revision each: then one of the two is acknowledged.
        if entry.acknowledged and entry.revision >= stream.begun_at
        and entry.revision not in told and not stream.has_compacted(entry.revision)
    ]  # fmt: skip
    return found
