"""The checks detect lost entries, decreasing revisions and incomplete watches in handwritten histories."""

from __future__ import annotations

import pytest

from tests.support.clients.checks import broken_streams, lost_entries, revisions_gone_back
from tests.support.clients.history import Entry, Event, History, Operation, Stream


def entry(number: int, revision: int | None, *, tries: int = 1) -> Entry:
    return Entry(
        b"e%d" % number, b"%d" % number, float(number), None if revision is None else number + 0.5, revision or 0, tries
    )  # fmt: skip


def event(number: int, revision: int) -> Event:
    return Event(revision, b"e%d" % number, b"%d" % number)


LEDGER = [entry(1, 11), entry(2, 12), entry(3, None), entry(4, 14)]
STORED = {b"e1": (b"1", 11), b"e2": (b"2", 12), b"e4": (b"4", 14)}


def test_acknowledged_entries_must_exist_and_others_may() -> None:
    assert lost_entries(LEDGER, STORED) == []
    assert lost_entries(LEDGER, STORED | {b"e3": (b"3", 13)}) == []


def test_missing_or_altered_acknowledged_entry_is_reported() -> None:
    assert lost_entries(LEDGER, {k: v for k, v in STORED.items() if k != b"e2"}) == [
        "e2 was acknowledged in revision 12 and is gone"
    ]
    assert "another value" in lost_entries(LEDGER, STORED | {b"e2": (b"9", 12)})[0]
    assert "stored at revision 99" in lost_entries(LEDGER, STORED | {b"e2": (b"2", 99)})[0]


def test_both_attempts_of_a_put_may_take_effect() -> None:
    assert lost_entries([entry(1, 11, tries=2)], {b"e1": (b"1", 12)}) == []


def operation(kind: str, invoked: float, returned: float, revision: int) -> Operation:
    return Operation(kind, b"k", 1, "w", invoked, returned, revision)


@pytest.mark.parametrize(
    ("operations", "said"),
    [
        ([operation("read", 5, 6, 14)], ""),
        ([operation("read", 5, 6, 13)], "answered from revision 13"),
        ([operation("write", 5, 6, 14)], "both took revision 14"),
        ([operation("read", 4.2, 6, 13)], ""),  # it started before the put of e4 ended
        ([operation("write", 5, 6, 15)], ""),
    ],
)
def test_response_from_an_outdated_revision_is_reported(operations: list[Operation], said: str) -> None:
    found = " ".join(revisions_gone_back(History(operations=operations, ledger=LEDGER)))
    assert said in found
    assert bool(found) == bool(said)


@pytest.mark.parametrize(
    ("events", "compacted", "said"),
    [
        ([event(1, 11), event(2, 12), event(4, 14)], [], ""),
        ([event(1, 11), event(2, 12), event(3, 13), event(4, 14)], [], ""),
        ([event(1, 11), event(4, 14)], [], "never received e2"),
        ([event(1, 11), event(4, 14)], [(12, 12)], ""),
        ([event(1, 11), event(2, 12)], [], "never received e4"),
        ([event(2, 12), event(1, 11), event(4, 14)], [], "received revision 11 after 12"),
        ([event(1, 11), event(2, 12), event(2, 12), event(4, 14)], [], "received revision 12 after 12"),
        ([event(1, 11), event(2, 12), event(4, 14), event(9, 19)], [], "no client sent"),
    ],
)
def test_stream_must_be_complete_ordered_and_without_spurious_events(
    events: list[Event], compacted: list[tuple[int, int]], said: str
) -> None:
    stream = Stream(begun_at=11, events=events, compacted=compacted)
    found = " ".join(broken_streams("w", stream, History(ledger=LEDGER)))
    assert said in found
    assert bool(found) == bool(said)


def test_events_before_the_watch_started_are_not_required() -> None:
    stream = Stream(begun_at=12, events=[event(2, 12), event(4, 14)])
    assert broken_streams("w", stream, History(ledger=LEDGER)) == []
