"""Faults in a stream of watch events, tested without a connection."""

import random

from tests.support.faults.rules import End, Fault, Lag, Lose, Repeat, Shuffle
from tests.support.faults.stream import Stream


def stream(*faults: Fault, seed: int = 0) -> Stream:
    return Stream(faults, random.Random(seed), 0.0)


def fed(made: Stream, count: int = 20, now: float = 0.0) -> Stream:
    for number in range(count):
        made.take(b"%02d" % number, now)
    return made


ALL = [b"%02d" % number for number in range(20)]


def test_events_pass_immediately_without_faults() -> None:
    assert list(fed(stream()).due(0.0)) == ALL


def test_delayed_events_keep_their_order() -> None:
    made = stream(Lag(2.0))
    for number, event in enumerate(ALL):
        made.take(event, now=number * 0.1)
    early = list(made.due(1.9))
    assert 0 < len(early) < 20
    assert early + list(made.due(3.9)) == ALL


def test_shuffled_events_are_reordered_and_complete() -> None:
    told = list(fed(stream(Shuffle(1.0))).due(1.0))
    assert told != ALL
    assert sorted(told) == ALL


def test_shuffled_events_are_flushed_before_the_end() -> None:
    made = fed(stream(Shuffle(10.0), End("cut", seconds=5.0)))
    told = [*made.due(5.0 - 1e-9), *made.rest()]
    assert made.ending(5.0) == "cut"
    assert sorted(told) == ALL


def test_delayed_events_are_not_flushed_before_the_end() -> None:
    made = fed(stream(Lag(10.0), End("cut", seconds=1.0)))
    told = [*made.due(0.5)]
    assert [*made.rest()] == []
    assert told == ALL[: len(told)]


def test_watch_that_ends_normally_delivers_everything() -> None:
    assert list(fed(stream(Lag(10.0))).rest()) == ALL


def test_repeated_events_arrive_twice() -> None:
    told = list(fed(stream(Repeat(seconds=1.0))).due(1.0))
    assert sorted(told) == sorted(ALL * 2)


def test_lost_events_end_the_watch_with_an_error() -> None:
    made = fed(stream(Lose(share=0.5, seconds=2.0, by="error")), now=1.0)
    told = list(made.due(1.0))
    assert 0 < len(told) < 20
    assert made.wakes() == 3.0
    assert (made.ending(2.9), made.ending(3.0)) == (None, "error")


def test_nothing_is_delivered_after_the_end() -> None:
    made = fed(stream(End("gone", events=3)))
    assert list(made.due(0.0)) == ALL[:3]
    assert made.ending(0.0) == "gone"
    assert list(made.rest()) == []
