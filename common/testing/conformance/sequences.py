"""Names and draws sequences of actions. `c.with.b.during.a` requests a, then b, then c."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from random import Random
from typing import NamedTuple

from common.testing.conformance.user import UserAction

TIMINGS = ("during", "with", "after")
ENDINGS = {"unpause": "pause", "open-window": "close-window"}
"""Steps that lift the state of an action before the sequence ends."""
_DELAY = re.compile(r"\d+s")
_DRAWN_TIMINGS = (*TIMINGS, "during", "2s", "14s", "30s")
_DRAWN_LENGTHS = (4, 8)
_CREATION_SHARE = 0.15
_ENDING_SHARE = 0.35


class TimedAction(NamedTuple):
    """One step of a sequence."""

    name: str
    timing: str
    """When it is requested, relative to the previous one: one of TIMINGS, or a delay such as `30s`."""


def parse_sequence(text: str, actions: Collection[str]) -> list[TimedAction]:
    """Return the steps in the order of their requests. Raises ValueError."""
    words = ["with", *reversed(text.split("."))]
    timings = words[::2]
    names = words[1::2]
    has_timings = len(timings) == len(names) > 1 and all(one in TIMINGS or _DELAY.fullmatch(one) for one in timings)
    if not has_timings or any(ENDINGS.get(name, name) not in actions for name in names):
        raise ValueError(f"{text} is not a sequence of the adapter's actions, such as hibernate.during.upgrade")
    return list(map(TimedAction, names, timings, strict=True))


def format_sequence(steps: Sequence[TimedAction]) -> str:
    """Return the name of a sequence."""
    words = [word for step in reversed(steps) for word in step]
    return ".".join(words[:-1])


def draw_sequence(actions: Mapping[str, UserAction], seed: int) -> str:
    """Name a random sequence. Only its first action may create the cluster, and lasting states tend to end early."""
    random = Random(seed)  # noqa: S311 - repeatable on purpose
    creations = [name for name, action in actions.items() if action.creates]
    others = [name for name in actions if name not in creations]
    ending_of = {state: ending for ending, state in ENDINGS.items()} | {"hibernate": "resume"}
    names = [random.choice(creations if random.random() < _CREATION_SHARE else others)]
    endings = []
    for _ in range(random.randint(*_DRAWN_LENGTHS) - 1):
        if names[-1] in ending_of:
            endings.append(ending_of[names[-1]])
        names.append(endings.pop(0) if endings and random.random() < _ENDING_SHARE else random.choice(others))
    return format_sequence([TimedAction(name, random.choice(_DRAWN_TIMINGS)) for name in names])
