"""Checks that acknowledged writes are durable."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from tests.support.clients.history import Entry


def lost_entries(ledger: Iterable[Entry], stored: Mapping[bytes, tuple[bytes, int]]) -> list[str]:
    """Report acknowledged puts whose key is missing or has another value or revision."""
    found = []
    for entry in ledger:
        if not entry.acknowledged:
            continue
        value, revision = stored.get(entry.key, (None, 0))
        key = entry.key.decode()
        if value is None:
            found.append(f"{key} was acknowledged in revision {entry.revision} and is gone")
        elif value != entry.value:
            found.append(f"{key} was acknowledged and holds another value")
        elif revision != entry.revision and not (entry.tries > 1 and revision > 0):
            # Both attempts of a retried put may have taken effect, with only one acknowledged.
            found.append(f"{key} was acknowledged in revision {entry.revision} but is stored at revision {revision}")
    return found
