"""Alertmanager's routing tree, and the routes that an alert takes. Source: Alertmanager, dispatch/route.go."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct

from common.sdk import JsonMapping
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher, parse_matchers
from prom_operator.config.alertmanager.templates import go_release
from prom_operator.config.errors import ConfigError
from prom_operator.config.regexp.matching import full_match
from prom_operator.config.regexp.parser import RegexError, matches_empty
from prom_operator.config.syntax import regex_error

Labels = Mapping[str, str]


class Route(Struct, frozen=True, kw_only=True):
    """A route with its children."""

    receiver: str
    """Its own, or the one that it inherits."""
    matchers: tuple[LabelMatcher, ...] = ()
    continues: bool = False
    mute_intervals: tuple[str, ...] = ()
    active_intervals: tuple[str, ...] = ()
    children: tuple[Route, ...] = ()

    def destinations(self, labels: Labels) -> list[Route]:
        """Return the routes whose receivers get an alert. Raises Undecided."""
        if not matches_all(self.matchers, labels):
            return []
        found: list[Route] = []
        for child in self.children:
            reached = child.destinations(labels)
            found += reached
            if reached and not child.continues:
                break
        return found or [self]

    def walk(self) -> Iterator[Route]:
        """Yield the route and all routes below it."""
        yield self
        for child in self.children:
            yield from child.walk()

    @property
    def receivers(self) -> set[str]:
        """The receivers of the route and of all routes below it."""
        return {route.receiver for route in self.walk()}


def read_route(section: JsonMapping, context: AlertmanagerContext, inherited: str = "") -> Route:
    """Read a route in Alertmanager's format, or raise ConfigError. Time intervals are not inherited."""
    receiver = section.get("receiver") or inherited
    return Route(
        receiver=receiver,
        matchers=read_matchers(section, context),
        continues=bool(section.get("continue")),
        mute_intervals=tuple(section.get("mute_time_intervals", ())),
        active_intervals=tuple(section.get("active_time_intervals", ())),
        children=tuple(read_route(child or {}, context, receiver) for child in section.get("routes", ())),
    )


def read_matchers(section: JsonMapping, context: AlertmanagerContext, prefix: str = "") -> tuple[LabelMatcher, ...]:
    """Return the matchers of all three syntaxes in their order, or raise ConfigError."""
    found = [LabelMatcher(name, "=", value or "") for name, value in section.get(f"{prefix}match", {}).items()]
    for name, regex in section.get(f"{prefix}match_re", {}).items():
        found.append(LabelMatcher(name, "=~", _legacy_regex(regex or "", context)))
    for text in section.get(f"{prefix}matchers", ()):
        if (parsed := parse_matchers(text or "", context)) is None:
            raise ConfigError("InvalidMatcher", "the configuration has a matcher that cannot be read")
        found += parsed
    return tuple(found)


def _legacy_regex(regex: str, context: AlertmanagerContext) -> str:
    """Alertmanager anchors `match_re` twice, which matters only for one that leaves its group, such as `a)|(b`."""
    if regex_error(regex, go_release(context.version)) is not None:
        raise ConfigError("InvalidRegex", "the configuration has a regular expression that cannot be read")
    try:
        matches_empty(regex, go_release(context.version))
    except RegexError:
        return f"^(?:{regex})$"
    return regex


def matches(matcher: LabelMatcher, labels: Labels) -> bool:
    """Whether the labels satisfy a matcher. A missing label counts as empty. Raises Undecided."""
    value = labels.get(matcher.name, "")
    is_same = full_match(matcher.value, value) if matcher.is_regex else matcher.value == value
    return is_same != matcher.is_negative


def matches_all(matchers: Iterable[LabelMatcher], labels: Labels) -> bool:
    """Whether the labels satisfy every matcher. Raises Undecided."""
    return all(matches(matcher, labels) for matcher in matchers)


def describe(matchers: Iterable[LabelMatcher]) -> str:
    """Return matchers as a message shows them."""
    return "{" + ", ".join(map(str, matchers)) + "}"


def describe_labels(labels: Labels) -> str:
    """Return the labels of an alert as a message shows them."""
    return describe(LabelMatcher(name, "=", value) for name, value in labels.items())
