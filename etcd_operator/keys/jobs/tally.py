"""Counts the keys of a restore by outcome, and lists them in the log."""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterable

from common.sdk.jobs import shorten
from etcd_operator.api.v1_keys import KeyGroup, Outcome
from etcd_operator.keys.result import WORDING
from etcd_operator.keys.selection import to_text

MAX_KEY_BYTES = 100  # two for each outcome must fit in the termination message
MAX_LISTED_BYTES = 1 << 20
"""For each outcome. The kubelet rotates a log at 10 MiB."""


class Tally:
    """The outcomes so far."""

    def __init__(self, earlier: Iterable[KeyGroup] = ()) -> None:
        self._earlier = {group.outcome: group for group in earlier}
        self._counts: Counter[Outcome] = Counter()
        self._listed: Counter[Outcome] = Counter()
        self._bounds: dict[Outcome, tuple[bytes, bytes]] = {}

    def add(self, key: bytes, outcome: Outcome) -> None:
        """Count a key. The log gets its name, and never its value."""
        self._counts[outcome] += 1
        first, last = self._bounds.get(outcome, (key, key))
        self._bounds[outcome] = (min(first, key), max(last, key))
        if outcome != "Unchanged" and self._listed[outcome] < MAX_LISTED_BYTES:
            self._listed[outcome] += sys.stdout.write(f"{outcome} {to_text(key)}\n")

    def groups(self) -> tuple[KeyGroup, ...]:
        """Return the outcomes that occurred, the writes first."""
        return tuple(filter(None, map(self._group, WORDING)))

    def _group(self, outcome: Outcome) -> KeyGroup | None:
        earlier = self._earlier.get(outcome)
        if outcome not in self._bounds:
            return earlier
        names = [shorten(to_text(key), MAX_KEY_BYTES) for key in self._bounds[outcome]]
        count = self._counts[outcome]
        if earlier is not None:
            names += (earlier.first, earlier.last)
            count += earlier.count
        return KeyGroup(outcome=outcome, count=count, first=min(names), last=max(names))
