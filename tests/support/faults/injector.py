"""Decides which faults apply to a request."""

from __future__ import annotations

import random
from collections.abc import Iterable

from tests.support.faults.request_info import RequestInfo
from tests.support.faults.rules import Fault, Rule


class FaultInjector:
    """The active rules and their match counts. Random choices come from a seed."""

    def __init__(self, rules: Iterable[Rule] = (), seed: int = 0) -> None:
        self.rng = random.Random(seed)
        self.happened: list[tuple[RequestInfo, Fault]] = []
        """The injected faults with their requests, in order."""
        self._rules: list[Rule] = []
        self._met: list[int] = []
        self._hit: list[int] = []
        self.set(rules)

    def set(self, rules: Iterable[Rule] = ()) -> None:
        """Replace the rules and reset their counts. No rules means no faults."""
        self._rules = list(rules)
        self._met = [0] * len(self._rules)
        self._hit = [0] * len(self._rules)

    def of(self, info: RequestInfo) -> list[Fault]:
        """Return the faults for this request."""
        found = [rule.fault for number, rule in enumerate(self._rules) if self._hits(number, info)]
        self.happened += [(info, fault) for fault in found]
        return found

    def _hits(self, number: int, info: RequestInfo) -> bool:
        on = self._rules[number].on
        if not on.matches(info):
            return False
        self._met[number] += 1
        if self._met[number] <= on.skip or (on.times is not None and self._hit[number] >= on.times):
            return False
        if (self._met[number] - on.skip - 1) % on.every:
            return False
        if on.share < 1.0 and self.rng.random() >= on.share:
            return False
        self._hit[number] += 1
        return True
