"""Checks that the store's revision never decreases: no response is older than one received before its request.

This holds across keys and clients, so it detects what per-key checks cannot, such as a member that serves a forked
history or a restore that lost an unread key.
"""

from __future__ import annotations

from typing import NamedTuple

from tests.support.clients.history import History


class _Answer(NamedTuple):
    invoked: float
    returned: float
    revision: int
    writes: bool
    name: str


def revisions_gone_back(history: History) -> list[str]:
    """Report responses from an outdated revision, and revisions that were assigned twice."""
    answers = _answers(history)
    found = []
    ends = sorted(answers, key=lambda a: a.returned)
    known: _Answer | None = None
    next_end = 0
    for answer in sorted(answers, key=lambda a: a.invoked):
        while next_end < len(ends) and ends[next_end].returned < answer.invoked:
            if known is None or ends[next_end].revision > known.revision:
                known = ends[next_end]
            next_end += 1
        if known is not None and answer.revision < known.revision + answer.writes:
            found.append(
                f"{answer.name} was answered from revision {answer.revision}, after {known.name} had shown "
                f"{known.revision}"
            )
    return found + _given_twice(answers)


def _given_twice(answers: list[_Answer]) -> list[str]:
    owners: dict[int, _Answer] = {}
    found = []
    for answer in answers:
        if answer.writes and owners.setdefault(answer.revision, answer) is not answer:
            found.append(f"{owners[answer.revision].name} and {answer.name} both took revision {answer.revision}")
    return found


def _answers(history: History) -> list[_Answer]:
    puts = [
        _Answer(e.invoked, e.returned, e.revision, True, f"the put of {e.key.decode()}")
        for e in history.ledger
        if e.returned is not None
    ]
    return puts + [
        _Answer(o.invoked, o.returned, o.revision, o.kind == "write", f"the {o.kind} of {o.number} at {o.key.decode()}")
        for o in history.operations
        if o.returned is not None and o.revision
    ]
