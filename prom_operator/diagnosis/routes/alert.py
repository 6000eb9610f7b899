"""Which receivers get an alert with given labels, and what keeps it from the others. All of it may raise Undecided."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk.control import Diagnosis, Link
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import namespace_matcher
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.regexp.matching import full_match
from prom_operator.config.syntax import regex_error
from prom_operator.diagnosis.routes.configuration import Configuration
from prom_operator.diagnosis.routes.muting import Alert, muting_interval
from prom_operator.diagnosis.routes.reachability import Position
from prom_operator.diagnosis.routes.resource import Membership, field_of, lifting_restriction
from prom_operator.diagnosis.routes.tree import Labels, Route, describe, describe_labels, matches

ALERT = Link("Alert")
MAX_NEAR_MISSES = 3


class _Obstacle(NamedTuple):
    """Why an alert does not enter a route, although it has reached the parent."""

    position: Position
    route: Route
    unmet: Sequence[LabelMatcher]
    taken_by: Route | None
    """An earlier sibling that ends the search."""


def diagnose_alert(
    labels: Labels, config: Configuration, context: AlertmanagerContext, now: datetime
) -> Iterator[Diagnosis]:
    """Route an alert through a whole configuration. If nobody is notified, show the routes that it nearly takes."""
    yield from _destinations(config.route.destinations(labels), config, now)
    for obstacle in _near_misses(labels, config.route, config):
        namespace = obstacle.route.receiver.partition("/")[0]
        is_restricted = len(obstacle.position) == 1 and context.enforces_namespace(namespace)
        if is_restricted and list(obstacle.unmet) == [namespace_matcher(namespace)]:
            yield _other_namespace(obstacle.route, labels, namespace, context)
        else:
            yield _explain(obstacle, labels)


def diagnose_alert_in(
    member: Membership, route: Route, labels: Labels, config: Configuration, now: datetime
) -> Iterator[Diagnosis]:
    """Route an alert through the `route` of one AlertmanagerConfig, and name its other receivers."""
    if reached := route.destinations(labels):
        yield from _destinations(reached, config, now)
        for obstacle in _near_misses(labels, route, config):
            yield replace(_explain(obstacle, labels), field=field_of(obstacle.position))
    for i, matcher in enumerate(route.matchers):
        if matches(matcher, labels):
            continue
        if matcher == member.restriction:
            yield replace(_other_namespace(route, labels, member.config.namespace, member.context), result="failed")
        else:
            yield replace(_unmet(route, matcher, labels), result="failed", field=f"spec.route.matchers[{i}]")
    if others := sorted({item.receiver for item in config.route.destinations(labels)} - route.receivers):
        yield ALERT.note("OtherReceivers", f"Other routes of {member.server} lead the alert to {', '.join(others)}")


def diagnose_firing(labels: Labels, config: Configuration, firing: Sequence[Alert]) -> Diagnosis:
    """Compare the given labels with the real alerts, whose other labels can change the result."""
    similar = [alert for alert in firing if all(alert.labels.get(name, "") == labels[name] for name in labels)]
    if not similar:
        return ALERT.note("AlertNotFiring", "The Alertmanager has no firing alert with these labels")
    expected = config.route.destinations(labels)
    for alert in (alert for alert in similar if alert.labels.keys() - labels.keys()):
        is_muted = alert.status.state == "suppressed"
        if is_muted or config.route.destinations(alert.labels) != expected:
            outcome = "is muted" if is_muted else "takes other routes"
            message = f"The firing alert {describe_labels(alert.labels)} has more labels, and {outcome}"
            return ALERT.warning("AlertHasMoreLabels", message, "Ask again with all of its labels.")
    return ALERT.ok(f"Firing alerts with these labels in the Alertmanager: {len(similar)}")


def _destinations(reached: Sequence[Route], config: Configuration, now: datetime) -> Iterator[Diagnosis]:
    """A route that sends nothing is a failure only if no other route sends the alert."""
    intervals = {route: muting_interval(route, config, now) for route in reached}
    is_sent = any(config.integrations.get(route.receiver) and not intervals[route] for route in reached)
    unsent = ALERT.note if is_sent else ALERT.failed
    for route, interval in intervals.items():
        message = f"The alert goes to the receiver {route.receiver}"
        if not (types := config.integrations.get(route.receiver)):
            remedy = "" if is_sent else "Route the alert to a receiver with an integration."
            yield unsent("AlertDiscarded", f"{message}, which has no integration and discards it", remedy)
        elif interval:
            remedy = "Wait, or correct the time interval. Its times are in UTC unless it has a location."
            yield unsent("AlertMutedByTime", f"{message}, but its route is muted now, {interval}", remedy)
        else:
            yield ALERT.ok(f"{message} ({', '.join(types)})")


def _near_misses(labels: Labels, root: Route, config: Configuration) -> list[_Obstacle]:
    """If nobody is notified, return the routes to an integration that one edit would open, the closest first."""
    if any(config.integrations.get(route.receiver) for route in root.destinations(labels)):
        return []
    misses = [
        obstacle
        for obstacle in _obstacles(root, labels, ())
        if len(obstacle.unmet) + (obstacle.taken_by is not None) == 1
        and any(config.integrations.get(receiver) for receiver in obstacle.route.receivers)
    ]
    misses.sort(key=lambda miss: (len(miss.unmet), -len(miss.position), -len(miss.route.matchers)))
    return misses[:MAX_NEAR_MISSES]


def _obstacles(parent: Route, labels: Labels, position: Position) -> Iterator[_Obstacle]:
    taken_by = None
    for i, route in enumerate(parent.children):
        unmet = [matcher for matcher in route.matchers if not matches(matcher, labels)]
        if unmet or taken_by is not None:
            yield _Obstacle((*position, i), route, unmet, taken_by)
        else:
            yield from _obstacles(route, labels, (*position, i))
            taken_by = None if route.continues else route


def _explain(obstacle: _Obstacle, labels: Labels) -> Diagnosis:
    if obstacle.taken_by is None:
        return _unmet(obstacle.route, obstacle.unmet[0], labels)
    earlier = f"the earlier route {describe(obstacle.taken_by.matchers)} to {obstacle.taken_by.receiver}"
    message = f"The route to {obstacle.route.receiver} matches the alert, but {earlier} takes it first"
    return ALERT.note("AlertTakenEarlier", message, "Swap the two routes, or set continue: true on the earlier one.")


def _unmet(route: Route, matcher: LabelMatcher, labels: Labels) -> Diagnosis:
    message = f"The route to {route.receiver} requires {matcher}, but {_actual(matcher.name, labels)}"
    value = labels.get(matcher.name, "")
    if matcher.operator == "=" and not regex_error(matcher.value) and full_match(matcher.value, value):
        return ALERT.note("PatternComparedLiterally", message, "The value is a regular expression, so use =~.")
    return ALERT.note("MatcherNotSatisfied", message, "Change the matcher, or the labels of the alerting rule.")


def _other_namespace(route: Route, labels: Labels, namespace: str, context: AlertmanagerContext) -> Diagnosis:
    matcher = namespace_matcher(namespace)
    message = f"The operator adds {matcher} to the route to {route.receiver}, but {_actual(matcher.name, labels)}"
    remedy = lifting_restriction(namespace, context, labels.get(matcher.name, ""))
    return ALERT.note("RestrictedToNamespace", message, remedy)


def _actual(name: str, labels: Labels) -> str:
    return f"the alert has {LabelMatcher(name, '=', labels[name])}" if labels.get(name) else f"the alert has no {name}"
