"""Which faults happen to a request: rules, and how often each has been met."""

from __future__ import annotations

import random
from collections.abc import Iterable

from tests.support.faults.asked import Asked
from tests.support.faults.vocabulary import Fault, Rule


class Faults:
    """Rules with their counts. The dice are thrown from a seed."""

    def __init__(self, rules: Iterable[Rule] = (), seed: int = 0) -> None:
        self.dice = random.Random(seed)
        self.happened: list[tuple[Asked, Fault]] = []
        """What was done to whom, in order."""
        self._rules: list[Rule] = []
        self._met: list[int] = []
        self._hit: list[int] = []
        self.set(rules)

    def set(self, rules: Iterable[Rule] = ()) -> None:
        """Other rules from now on, counted anew; none: faults are over."""
        self._rules = list(rules)
        self._met = [0] * len(self._rules)
        self._hit = [0] * len(self._rules)

    def of(self, asked: Asked) -> list[Fault]:
        """What happens to this request."""
        found = [rule.fault for number, rule in enumerate(self._rules) if self._hits(number, asked)]
        self.happened += [(asked, fault) for fault in found]
        return found

    def _hits(self, number: int, asked: Asked) -> bool:
        on = self._rules[number].on
        if not on.matches(asked):
            return False
        self._met[number] += 1
        if self._met[number] <= on.skip or (on.times is not None and self._hit[number] >= on.times):
            return False
        if (self._met[number] - on.skip - 1) % on.every:
            return False
        if on.share < 1.0 and self.dice.random() >= on.share:
            return False
        self._hit[number] += 1
        return True
