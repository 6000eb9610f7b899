"""The silences, inhibition rules and time intervals that mute an alert now."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

from msgspec import Struct, field

from common.sdk.control import Diagnosis, Link
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.alertmanager.time_intervals import period_contains
from prom_operator.config.errors import ConfigError
from prom_operator.config.regexp.matching import Undecided
from prom_operator.diagnosis.routes.configuration import Configuration, InhibitRule
from prom_operator.diagnosis.routes.tree import Labels, Route, describe, describe_labels, matches_all

MUTING = Link("Muting")


class Status(Struct, frozen=True):
    """The state of an alert or a silence."""

    state: str = ""


class Alert(Struct, frozen=True):
    """An entry of /api/v2/alerts, which lists the alerts that are firing."""

    labels: dict[str, str] = field(default_factory=dict)
    status: Status = Status()


class SilenceMatcher(Struct, frozen=True, rename="camel"):
    """A matcher in the format of the API."""

    name: str
    value: str
    is_regex: bool = False
    is_equal: bool = True

    @property
    def matcher(self) -> LabelMatcher:
        """The same as a route has it."""
        operators = ("=~", "!~") if self.is_regex else ("=", "!=")
        return LabelMatcher(self.name, operators[0] if self.is_equal else operators[1], self.value)


class Silence(Struct, frozen=True, rename="camel"):
    """An entry of /api/v2/silences."""

    id: str
    matchers: tuple[SilenceMatcher, ...] = ()
    ends_at: str = ""
    created_by: str = ""
    status: Status = Status()


def diagnose_muting(
    labels: Labels, config: Configuration, silences: Iterable[Silence], firing: Sequence[Alert]
) -> list[Diagnosis]:
    """Return the silences and firing alerts that mute an alert on all of its routes. Raises Undecided."""
    found = [*_silences(labels, silences), *_inhibitions(labels, config.inhibit_rules, firing)]
    return found or [MUTING.ok("No silence or inhibition rule mutes the alert now")]


def _silences(labels: Labels, silences: Iterable[Silence]) -> Iterator[Diagnosis]:
    for silence in silences:
        matchers = [item.matcher for item in silence.matchers]
        if silence.status.state == "active" and matchers and matches_all(matchers, labels):
            author = f" by {silence.created_by}" if silence.created_by else ""
            yield MUTING.failed(
                "AlertSilenced",
                f"The silence {describe(matchers)}{author} mutes the alert until {silence.ends_at}",
                f"Wait, or expire the silence {silence.id}.",
            )


def _inhibitions(labels: Labels, rules: Iterable[InhibitRule], firing: Sequence[Alert]) -> Iterator[Diagnosis]:
    for rule in (rule for rule in rules if matches_all(rule.target, labels)):
        source = next((alert.labels for alert in firing if _inhibits(rule, alert.labels, labels)), None)
        if source is None:
            continue
        message = (
            f"The firing alert {describe_labels(source)} inhibits the alert, "
            f"by the rule with source {describe(rule.source)} and target {describe(rule.target)}"
        )
        if absent := [name for name in rule.equal if not labels.get(name)]:
            message += f". Both lack {' and '.join(absent)}, which counts as equal"
        yield MUTING.failed("AlertInhibited", message, "Resolve that alert, or narrow the inhibition rule.")


def _inhibits(rule: InhibitRule, source: Labels, target: Labels) -> bool:
    """Two alerts that both match both sides of a rule do not inhibit each other."""
    return (
        all(source.get(name, "") == target.get(name, "") for name in rule.equal)
        and matches_all(rule.source, source)
        and not (matches_all(rule.source, target) and matches_all(rule.target, source))
    )


def muting_interval(route: Route, config: Configuration, now: datetime) -> str:
    """Return why a route sends nothing at this time, or "". Raises Undecided."""

    def is_current(name: str) -> bool:
        try:
            return any(period_contains(period, now) for period in config.intervals[name])
        except KeyError, ValueError, ConfigError:
            raise Undecided(f"the time interval {name} cannot be evaluated on this machine") from None

    if muting := next(filter(is_current, route.mute_intervals), None):
        return f"during the time interval {muting}"
    if route.active_intervals and not any(map(is_current, route.active_intervals)):
        return f"outside the time interval {' and '.join(route.active_intervals)}"
    return ""
