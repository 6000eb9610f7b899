"""Faults at random, from a seed."""

from __future__ import annotations

import random

from tests.support.faults.asked import WRITES
from tests.support.faults.vocabulary import (
    Cut,
    End,
    Hang,
    Lag,
    Lose,
    On,
    Refuse,
    Repeat,
    Rule,
    Shuffle,
    Slow,
    Stale,
    Stop,
)

ENDINGS = ("gone", "error", "half", "cut", "close")
_WATCH, _LIST, _GET = frozenset({"watch"}), frozenset({"list"}), frozenset({"get"})


def at_random(seed: int, most_stops: int = 3) -> list[Rule]:
    """Three troubles with watches, three with writes, one with reads; and the operator is cut off some times."""
    dice = random.Random(seed)
    rules = [
        *dice.sample(_watches(dice), 3),
        *dice.sample(_writes(dice), 3),
        *dice.sample(_reads(dice), 1),
        Rule(On(verbs=_LIST, times=None, share=dice.uniform(0.2, 1)), Stale()),
    ]
    skip = 0
    for _ in range(dice.randint(0, most_stops)):
        skip += dice.randrange(1, 8)
        rules.append(Rule(On(verbs=WRITES, skip=skip), Stop()))
    return rules


def _watches(dice: random.Random) -> list[Rule]:
    often = On(verbs=_WATCH, times=None, share=dice.uniform(0.2, 0.7))
    return [
        Rule(often, Lag(dice.uniform(0.1, 2))),
        Rule(often, Repeat(dice.uniform(0.1, 1), dice.uniform(0, 1))),
        Rule(often, Shuffle(dice.uniform(0.05, 1))),
        Rule(often, Lose(dice.uniform(0.1, 0.9), dice.uniform(0.1, 2), dice.choice(("gone", "error")))),
        Rule(often, End(dice.choice(ENDINGS), events=dice.randint(1, 6))),
        Rule(often, End(dice.choice(ENDINGS), seconds=dice.uniform(0.2, 3))),
        Rule(On(verbs=_WATCH, times=5, share=0.5), Refuse(dice.choice((410, 429, 500, 503)))),
    ]


def _writes(dice: random.Random) -> list[Rule]:
    some = On(verbs=WRITES, times=dice.randint(1, 6), share=dice.uniform(0.1, 0.5))
    after = dice.random() < 0.5
    return [
        Rule(some, Refuse(dice.choice((500, 503, 504)), after=after)),
        Rule(some, Refuse(409)),
        Rule(some, Refuse(429, retry_after=1)),
        Rule(some, Cut(after=after)),
        Rule(some, Cut(half=True)),
        Rule(some, Hang(dice.uniform(0.1, 1), after=after)),
        Rule(some, Slow(dice.uniform(0.05, 0.5))),
    ]


def _reads(dice: random.Random) -> list[Rule]:
    some = On(verbs=_LIST | _GET, times=dice.randint(1, 6), share=dice.uniform(0.1, 0.5))
    return [
        Rule(some, Refuse(dice.choice((429, 500, 503)), retry_after=dice.choice((None, 1)))),
        Rule(some, Cut(half=dice.random() < 0.5)),
        Rule(some, Slow(dice.uniform(0.05, 1))),
    ]
