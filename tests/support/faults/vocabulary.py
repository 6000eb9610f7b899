"""The words for faults: a `Rule` says which requests, and what happens to them.

A fault is something that a real API server, or the way to it, does: an event is lost only where the watch then ends in
a way that says so; a list is older than what was seen before only at a start, and its watch then tells what it missed.
"""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from tests.support.faults.asked import WRITES, Asked

ALL = frozenset[str]()
Ending = Literal["gone", "error", "half", "cut", "close"]
"""How a watch ends: an ERROR event of 410 or of 500, in the middle of a chunk, between two of them, or as it should."""


class On(Struct, frozen=True, kw_only=True):
    """Which requests a rule is for. What is left empty says nothing."""

    verbs: frozenset[str] = ALL
    resources: frozenset[str] = ALL
    but: frozenset[str] = frozenset({"leases"})
    """Resources that it is never for; who leads is a subject of its own."""
    skip: int = 0
    """So many of them pass before the first one is hit."""
    times: int | None = 1
    """So many are hit; None: all."""
    every: int = 1
    """Of those that could be hit, each of this number."""
    share: float = 1.0
    """And of these, how many are; at random."""

    def matches(self, asked: Asked) -> bool:
        """The request is one of them."""
        wanted = (not self.verbs or asked.verb in self.verbs) and (
            not self.resources or asked.resource in self.resources
        )
        return wanted and asked.resource not in self.but


class Refuse(Struct, frozen=True, tag=True):
    """Answered with a failure; `after`: although it was carried out."""

    status: int = 500
    retry_after: int | None = None
    after: bool = False


class Hang(Struct, frozen=True, tag=True):
    """No answer for so long, then the connection is cut; `after`: it was carried out."""

    seconds: float
    after: bool = False


class Slow(Struct, frozen=True, tag=True):
    """Passed on that much later."""

    seconds: float


class Cut(Struct, frozen=True, tag=True):
    """The connection is cut without an answer, or (`half`) within it; `after`: the request was carried out."""

    after: bool = False
    half: bool = False


class Stop(Struct, frozen=True, tag=True):
    """The client is cut off right after it: this was carried out, and nothing more that it says gets through."""


class Stale(Struct, frozen=True, tag=True):
    """The first list after a start is answered as the same list once was at first: from a cache that fell behind."""


class Lag(Struct, frozen=True, tag=True):
    """Each event of a watch comes late, by up to so many seconds; the order stays."""

    seconds: float


class Repeat(Struct, frozen=True, tag=True):
    """Some events of a watch come twice, the second one up to so many seconds later."""

    share: float = 1.0
    seconds: float = 0.0


class Shuffle(Struct, frozen=True, tag=True):
    """Each event of a watch is held for a random time, so that they come in another order."""

    seconds: float


class End(Struct, frozen=True, tag=True):
    """A watch ends after so many events or seconds, whichever is first; what is held by then is told before."""

    by: Ending = "gone"
    events: int | None = None
    seconds: float | None = None


class Lose(Struct, frozen=True, tag=True):
    """Some events of a watch are lost, until it ends so many seconds after the first of them, and says so."""

    share: float = 1.0
    seconds: float = 1.0
    by: Literal["gone", "error"] = "gone"


WatchFault = Lag | Repeat | Shuffle | End | Lose
Fault = Refuse | Hang | Slow | Cut | Stop | Stale | WatchFault


class Rule(Struct, frozen=True):
    """What happens to which requests."""

    on: On
    fault: Fault


def stop_after(number: int, every: int | None = None) -> Rule:
    """Cut the client off right after its write of this number, counted from 1; and again after each `every`-th."""
    if every is None:
        return Rule(On(verbs=WRITES, skip=number - 1), Stop())
    return Rule(On(verbs=WRITES, skip=number - 1, every=every, times=None), Stop())
