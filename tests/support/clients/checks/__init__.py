"""Consistency checks of a history. Each returns one message per violation."""

from __future__ import annotations

from tests.support.clients.checks.ledger import lost_entries
from tests.support.clients.checks.registers import not_linearizable
from tests.support.clients.checks.revisions import revisions_gone_back
from tests.support.clients.checks.streams import broken_streams
from tests.support.clients.history import History

__all__ = ["broken_streams", "lost_entries", "not_linearizable", "revisions_gone_back", "violations"]


def violations(history: History) -> list[str]:
    """Run all checks on a history."""
    found = lost_entries(history.ledger, history.stored)
    for _, operations in history.by_key():
        found += not_linearizable(operations)
    found += revisions_gone_back(history)
    for name, stream in sorted(history.streams.items()):
        found += broken_streams(name, stream, history)
    return found
