"""List the vector selectors of an expression, with their matchers and what it means if they match nothing."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal, NamedTuple

from common.sdk import Version
from prom_operator.config.promql.dialect import FEATURE_FLAGS, X_FUNCTIONS, Dialect
from prom_operator.config.promql.labels import LEGACY_NAME, MATCH_OPERATORS
from prom_operator.config.promql.lexer import PromQLError, Tokens
from prom_operator.config.promql.literals import QUOTES, string
from prom_operator.config.promql.parser import Parsed, parse

NAME_LABEL = "__name__"
_DIALECTS = [
    Dialect(version, frozenset({*FEATURE_FLAGS, X_FUNCTIONS, "utf8-names"}))
    for version in (Version(3, 16, 0), Version(3, 12, 0), Version(2, 55, 0))
]
"""The newest release, and the last ones before a part of the language was removed."""
_METRIC_NAME = re.compile(r"[a-zA-Z_:][a-zA-Z0-9_:]*")
_REGEX_SYNTAX = re.compile(r"[\\.+*?()\[\]{}^$]")
_UNWRITABLE = re.compile(r"[\udc80-\udcff\ufffd]")

type Role = Literal["required", "alternative", "exception", "absent"]
"""An alternative is on either side of `or`, an exception on the right of `unless`, and absent is inside absent() or
absent_over_time(). Only a required selector empties the result by matching nothing."""


class Matcher(NamedTuple):
    """A condition on one label."""

    label: str
    operator: str
    value: str

    @property
    def literals(self) -> tuple[str, ...]:
        """The values of a matcher such as `a="b"` or `a=~"b|c"`. A negative matcher or a pattern has none."""
        if self.operator == "=":
            return (self.value,)
        if self.operator == "=~" and not _REGEX_SYNTAX.search(self.value):
            return tuple(self.value.split("|"))
        return ()

    def __str__(self) -> str:
        label = self.label if LEGACY_NAME.fullmatch(self.label) else quoted(self.label)
        return f"{label}{self.operator}{quoted(self.value)}"


class Selector(NamedTuple):
    """A vector selector. Its text is valid PromQL."""

    metric: str
    """Empty if the selector does not name exactly one metric."""
    matchers: tuple[Matcher, ...] = ()
    """All but the one that gives `metric`."""
    role: Role = "required"

    def __str__(self) -> str:
        matchers = [str(matcher) for matcher in self.matchers]
        if _METRIC_NAME.fullmatch(self.metric):
            return f"{self.metric}{{{', '.join(matchers)}}}" if matchers else self.metric
        if self.metric:
            matchers.insert(0, str(Matcher(NAME_LABEL, "=", self.metric)))
        return f"{{{', '.join(matchers)}}}"


def quoted(text: str) -> str:
    """Return a PromQL string."""
    return _UNWRITABLE.sub(_escaped_bytes, json.dumps(text, ensure_ascii=False))


def _escaped_bytes(character: re.Match[str]) -> str:
    return "".join(f"\\x{byte:02x}" for byte in character[0].encode(errors="surrogateescape"))


def vector_selectors(expression: str) -> list[Selector]:
    """Return the selectors of an expression in order, or none if no version of Prometheus or Thanos accepts it."""
    for dialect in _DIALECTS:
        try:
            parsed = parse(expression, dialect)
        except PromQLError:
            continue
        places = zip(parsed.selectors, _roles(parsed), strict=True)
        return [_selector(parsed.tokens, first, last, role) for (first, last), role in places]
    return []


def _selector(tokens: Tokens, first: int, last: int, role: Role) -> Selector:
    if tokens.items[first] != "{":
        return Selector(tokens.items[first], tuple(_matchers(tokens, first + 2, last)), role)
    matchers = list(_matchers(tokens, first + 1, last))
    names = [matcher for matcher in matchers if matcher.label == NAME_LABEL]
    if len(names) != 1 or names[0].operator != "=" or not names[0].value:
        return Selector("", tuple(matchers), role)
    matchers.remove(names[0])
    return Selector(names[0].value, tuple(matchers), role)


def _matchers(tokens: Tokens, start: int, end: int) -> Iterator[Matcher]:
    tokens.at = start
    while tokens.at < end:
        label = tokens.items[tokens.at]
        if label[0] in QUOTES:
            label = string(tokens)
        else:
            tokens.at += 1
        operator = tokens.items[tokens.at]
        if operator in MATCH_OPERATORS:
            tokens.at += 1
            yield Matcher(label, operator, string(tokens))
        else:
            yield Matcher(NAME_LABEL, "=", label)
        tokens.accept(",")


@dataclass
class _Scope:
    """The whole expression, the inside of parentheses, or one argument of a call."""

    parent: _Scope | None = None
    role: Role = "required"
    """The role that its place in the parent gives to it."""
    has_or: bool = False
    after_unless: bool = False


def _roles(parsed: Parsed) -> list[Role]:
    """`or` has the lowest precedence, so it divides its whole scope. `and` and `unless` have the next one."""
    items = parsed.tokens.items
    ends = dict(parsed.selectors)
    scope = _Scope()
    places: list[_Scope] = []
    at = 0
    while at < len(items):
        word = items[at].lower()
        role: Role = "exception" if scope.after_unless else "required"
        if at in ends:
            places.append(_Scope(scope, role))
            at = ends[at]
        elif word == "(":
            scope = _Scope(scope, "absent" if items[at - 1] in ("absent", "absent_over_time") else role)
        elif word == ",":
            scope = _Scope(scope.parent, scope.role)
        elif word == ")" and scope.parent is not None:
            scope = scope.parent
        elif word in ("or", "and", "unless"):
            scope.has_or |= word == "or"
            scope.after_unless = word == "unless"
        at += 1
    return [_role(place) for place in places]


def _role(scope: _Scope | None) -> Role:
    roles: set[Role] = set()
    while scope is not None:
        roles.add(scope.role)
        if scope.has_or:
            roles.add("alternative")
        scope = scope.parent
    by_priority: tuple[Role, ...] = ("absent", "exception", "alternative", "required")
    return next(role for role in by_priority if role in roles)
