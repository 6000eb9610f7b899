"""Prove that no alert can reach a route. Where there is no proof, the route counts as reachable.

The only assumption is that label values have no line breaks, so that `.*` matches all of them.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import NamedTuple

from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.regexp.matching import Undecided
from prom_operator.diagnosis.routes.tree import Route, matches

MAX_EFFORT = 100_000
"""For one tree, in comparisons. The search is exponential, and runs in the operator."""
_REGEX_EFFORT = 500
_MAX_CASE_DEPTH = 50
_OPPOSITE = {"=": "!=", "!=": "=", "=~": "!~", "!~": "=~"}
_WORDS = re.compile(r"[\w /:|-]*+")
_WRAPPED = re.compile(r"\^?\((?:\?:)?(.*)\)\$?|\^?(.*?)\$?", re.DOTALL)

Position = tuple[int, ...]
"""The index of a route among its siblings, at each level below the root."""


class Unreachable(NamedTuple):
    """A route that gets no alert. Exactly one of the two causes is set."""

    position: Position
    route: Route
    conflict: tuple[LabelMatcher, ...] = ()
    """Matchers of the route and its parents that no value satisfies together."""
    shadowed_by: tuple[Position, ...] = ()
    """Earlier routes that together take all of its alerts."""


class _Earlier(NamedTuple):
    position: Position
    matchers: tuple[LabelMatcher, ...]


@lru_cache(maxsize=1024)
def unreachable_routes(root: Route) -> tuple[Unreachable, ...]:
    """Return the routes that provably get no alert, without the routes below them."""
    found = []
    with suppress(_Exhausted):
        for unreachable in _Prover().search(root, (), (), ()):
            found.append(unreachable)  # keeps what was proven before the limit
    return tuple(found)


class _Exhausted(Exception):
    """The search has reached MAX_EFFORT."""


class _Prover:
    def __init__(self) -> None:
        self._effort = 0
        self._results: dict[tuple[LabelMatcher, str], bool] = {}

    def search(
        self, route: Route, position: Position, inherited: Sequence[LabelMatcher], earlier: Sequence[_Earlier]
    ) -> Iterator[Unreachable]:
        """An alert gets here if it satisfies the `inherited` matchers, and matches none of the `earlier` routes."""
        required = (*inherited, *route.matchers)
        if conflict := self._conflict(required):
            yield Unreachable(position, route, conflict=self._smallest(conflict))
            return
        if (covering := self._covering(required, earlier)) is not None:
            yield Unreachable(position, route, shadowed_by=tuple(sorted(covering)))
            return
        taken = list(earlier)
        for i, child in enumerate(route.children):
            yield from self.search(child, (*position, i), required, taken)
            if not child.continues:
                taken.append(_Earlier((*position, i), child.matchers))

    def _covering(self, required: Sequence[LabelMatcher], earlier: Sequence[_Earlier]) -> set[Position] | None:
        """Return earlier routes that take every alert with the `required` labels, or None if none are found."""
        overlapping = [route for route in earlier if not self._conflict((*required, *route.matchers))]
        for route in overlapping:
            if not any(self._escapes(required, route)):
                return {route.position}
        return self._covering_together(required, overlapping[:_MAX_CASE_DEPTH])

    def _covering_together(self, required: Sequence[LabelMatcher], earlier: Sequence[_Earlier]) -> set[Position] | None:
        if not earlier:
            return None
        first, *others = earlier
        if self._conflict((*required, *first.matchers)):
            return self._covering_together(required, others)
        covering = {first.position}
        for narrowed in self._escapes(required, first):
            if (more := self._covering_together(narrowed, others)) is None:
                return None
            covering |= more
        return covering

    def _escapes(self, required: Sequence[LabelMatcher], route: _Earlier) -> Iterator[Sequence[LabelMatcher]]:
        """Yield the requirements for each way in which an alert may get past an earlier route."""
        for matcher in route.matchers:
            narrowed = (*required, _opposite(matcher))
            if not self._conflict(narrowed):
                yield narrowed

    def _conflict(self, matchers: Sequence[LabelMatcher]) -> list[LabelMatcher]:
        """Return the matchers of a label that can have no value, if there is one."""
        self._spend(len(matchers) + 1)
        by_label = defaultdict[str, list[LabelMatcher]](list)
        for matcher in matchers:
            by_label[matcher.name].append(matcher)
        return next((group for group in by_label.values() if self._has_no_value(group)), [])

    def _smallest(self, conflict: list[LabelMatcher]) -> tuple[LabelMatcher, ...]:
        for matcher in tuple(conflict):
            others = list(conflict)
            others.remove(matcher)
            conflict = self._conflict(others) or conflict
        return tuple(conflict)

    def _has_no_value(self, group: Sequence[LabelMatcher]) -> bool:
        if not set(group).isdisjoint(map(_opposite, group)):
            return True
        choices = [values for matcher in group if (values := _only_values(matcher)) is not None]
        if not choices:
            return False
        return not any(all(self._may_match(matcher, value) for matcher in group) for value in min(choices, key=len))

    def _may_match(self, matcher: LabelMatcher, value: str) -> bool:
        self._spend(1)
        if (values := _listed_values(matcher)) is not None:
            return (value in values) != matcher.is_negative
        if (matcher, value) not in self._results:
            self._spend(_REGEX_EFFORT)
            try:
                self._results[matcher, value] = matches(matcher, {matcher.name: value})
            except Undecided:
                self._results[matcher, value] = True
        return self._results[matcher, value]

    def _spend(self, effort: int) -> None:
        self._effort += effort
        if self._effort > MAX_EFFORT:
            raise _Exhausted


def _opposite(matcher: LabelMatcher) -> LabelMatcher:
    return LabelMatcher(matcher.name, _OPPOSITE[matcher.operator], matcher.value)


def _only_values(matcher: LabelMatcher) -> frozenset[str] | None:
    """Return all values that satisfy a matcher, if it is known that there are few."""
    if not matcher.is_negative:
        return _listed_values(matcher)
    return {".*": frozenset[str](), ".+": frozenset({""})}.get(matcher.value) if matcher.is_regex else None


@lru_cache(maxsize=1024)
def _listed_values(matcher: LabelMatcher) -> frozenset[str] | None:
    """Return the value of a matcher, or the alternatives of a regular expression such as `^(critical|warning)$`."""
    if not matcher.is_regex:
        return frozenset({matcher.value})
    wrapped = _WRAPPED.fullmatch(matcher.value)
    words = (wrapped[1] or wrapped[2] or "") if wrapped else matcher.value
    return frozenset(words.split("|")) if _WORDS.fullmatch(words) else None
