"""Random fault schedules, generated from a seed."""

from __future__ import annotations

import random

from tests.support.faults.request_info import WRITES
from tests.support.faults.rules import (
    Cut,
    End,
    Hang,
    Lag,
    Lose,
    Match,
    Refuse,
    Repeat,
    Rule,
    Shuffle,
    Slow,
    Stale,
    Stop,
)

ENDINGS = ("gone", "error", "half", "cut", "close")
_WATCH = frozenset({"watch"})
_LIST = frozenset({"list"})
_GET = frozenset({"get"})


def random_rules(seed: int, most_stops: int = 3) -> list[Rule]:
    """Return three watch faults, three write faults, one read fault and up to `most_stops` operator stops."""
    rng = random.Random(seed)
    rules = [
        *rng.sample(_watches(rng), 3),
        *rng.sample(_writes(rng), 3),
        *rng.sample(_reads(rng), 1),
        Rule(Match(verbs=_LIST, times=None, share=rng.uniform(0.2, 1)), Stale()),
    ]
    skip = 0
    for _ in range(rng.randint(0, most_stops)):
        skip += rng.randrange(1, 8)
        rules.append(Rule(Match(verbs=WRITES, skip=skip), Stop()))
    return rules


def _watches(rng: random.Random) -> list[Rule]:
    often = Match(verbs=_WATCH, times=None, share=rng.uniform(0.2, 0.7))
    return [
        Rule(often, Lag(rng.uniform(0.1, 2))),
        Rule(often, Repeat(rng.uniform(0.1, 1), rng.uniform(0, 1))),
        Rule(often, Shuffle(rng.uniform(0.05, 1))),
        Rule(often, Lose(rng.uniform(0.1, 0.9), rng.uniform(0.1, 2), rng.choice(("gone", "error")))),
        Rule(often, End(rng.choice(ENDINGS), events=rng.randint(1, 6))),
        Rule(often, End(rng.choice(ENDINGS), seconds=rng.uniform(0.2, 3))),
        Rule(Match(verbs=_WATCH, times=5, share=0.5), Refuse(rng.choice((410, 429, 500, 503)))),
    ]


def _writes(rng: random.Random) -> list[Rule]:
    some = Match(verbs=WRITES, times=rng.randint(1, 6), share=rng.uniform(0.1, 0.5))
    after = rng.random() < 0.5
    return [
        Rule(some, Refuse(rng.choice((500, 503, 504)), after=after)),
        Rule(some, Refuse(409)),
        Rule(some, Refuse(429, retry_after=1)),
        Rule(some, Cut(after=after)),
        Rule(some, Cut(half=True)),
        Rule(some, Hang(rng.uniform(0.1, 1), after=after)),
        Rule(some, Slow(rng.uniform(0.05, 0.5))),
    ]


def _reads(rng: random.Random) -> list[Rule]:
    some = Match(verbs=_LIST | _GET, times=rng.randint(1, 6), share=rng.uniform(0.1, 0.5))
    return [
        Rule(some, Refuse(rng.choice((429, 500, 503)), retry_after=rng.choice((None, 1)))),
        Rule(some, Cut(half=rng.random() < 0.5)),
        Rule(some, Slow(rng.uniform(0.05, 1))),
    ]
