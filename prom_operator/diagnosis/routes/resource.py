"""What the spec of an AlertmanagerConfig proves about its effect in one Alertmanager."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from msgspec import Struct

from common.sdk.control import Diagnosis, Link
from prom_operator.api.alertmanager_config import Receiver
from prom_operator.config.alertmanager.compat import set_fields
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import (
    NAMESPACE_LABEL,
    SelectedConfig,
    generated_route,
    namespace_matcher,
)
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.diagnosis.routes.reachability import Position, Unreachable, unreachable_routes
from prom_operator.diagnosis.routes.tree import Route, describe, read_route

NAMESPACE = Link("Namespace matcher")
ROUTES = Link("Routes")
RECEIVERS = Link("Receivers")
_LIKE_REGEX = re.compile(r"\.[*+]|\w\|\w")


class Membership(Struct, frozen=True):
    """An AlertmanagerConfig in an Alertmanager that selects it."""

    config: SelectedConfig
    server_name: str
    context: AlertmanagerContext
    is_base: bool = False
    """Whether the Alertmanager names it in spec.alertmanagerConfiguration."""

    @property
    def server(self) -> str:
        """The Alertmanager, as a message names it."""
        return f"Alertmanager {self.context.namespace}/{self.server_name}"

    @property
    def restriction(self) -> LabelMatcher | None:
        """The matcher that the operator adds to its route, if any."""
        is_restricted = not self.is_base and self.context.enforces_namespace(self.config.namespace)
        return namespace_matcher(self.config.namespace) if is_restricted else None

    def own_name(self, receiver: str) -> str:
        """Return the name that a receiver of the generated configuration has in the spec."""
        return receiver.removeprefix(f"{self.config.namespace}/{self.config.name}/")

    def route(self) -> Route | None:
        """Return its route as the operator generates it. Raises ConfigError."""
        section = generated_route(self.config, self.context, is_base=self.is_base)
        return None if section is None else read_route(section, self.context)


def diagnose_spec(member: Membership) -> Iterator[Diagnosis]:
    """Follow the route to its receivers. Raises ConfigError for a route because of which the resource is skipped."""
    route = member.route()
    if route is None:
        yield _without_route(member.config)
        return
    unreachable = unreachable_routes(route)
    if unreachable and not unreachable[0].position:
        yield _unreachable(member, unreachable[0])
        return
    yield _restriction(member)
    yield from (_unreachable(member, item) for item in unreachable)
    yield from _literal_patterns(route, ())
    if not unreachable:
        yield ROUTES.ok(f"The route takes the alerts with {describe(route.matchers)}")
    yield from _receivers(member.config, route)


@lru_cache(maxsize=1024)
def spec_problems(member: Membership) -> tuple[Diagnosis, ...]:
    """Return the problems among those checks. An invalid route has none, because it is reported as skipped."""
    try:
        return tuple(check for check in diagnose_spec(member) if check.is_problem)
    except Exception:  # nor may a bug that one resource triggers stop the reconcile of the Alertmanager
        return ()


def field_of(position: Position) -> str:
    """Return the path of a route in the spec."""
    return "spec.route" + "".join(f".routes[{i}]" for i in position)


def lifting_restriction(namespace: str, context: AlertmanagerContext, wanted: str = "") -> str:
    """Return how an AlertmanagerConfig in `namespace` can get the alerts of another namespace, or of none."""
    strategy = "OnNamespaceExceptForAlertmanagerNamespace" if namespace == context.namespace else "None"
    setting = f"set the Alertmanager's spec.alertmanagerConfigMatcherStrategy.type to {strategy}"
    if wanted:
        return f"Move the AlertmanagerConfig to namespace {wanted}, or {setting}."
    return f"To route other alerts too, {setting}."


def _without_route(config: SelectedConfig) -> Diagnosis:
    if config.spec.inhibit_rules and not config.spec.receivers:
        return ROUTES.ok("It has only inhibition rules")
    problem = ROUTES.warning if config.spec.inhibit_rules else ROUTES.failed
    message = "It has no route, so it gets no alert, and its receivers are not in the configuration"
    return problem("RouteMissing", message, "Add spec.route with the name of a receiver.", "spec.route")


def _restriction(member: Membership) -> Diagnosis:
    if member.restriction is None:
        return NAMESPACE.ok(f"{member.server} offers it the alerts of all namespaces")
    return NAMESPACE.note(
        "RestrictedToNamespace",
        f"{member.server} offers it only alerts with {member.restriction}, and none that lack the namespace label",
        lifting_restriction(member.config.namespace, member.context),
    )


def _unreachable(member: Membership, item: Unreachable) -> Diagnosis:
    field = field_of(item.position)
    if item.shadowed_by:
        earlier = " and ".join(map(field_of, item.shadowed_by))
        return ROUTES.warning(
            "RouteShadowed",
            f"The route to {member.own_name(item.route.receiver)} gets no alert: all are taken first by {earlier}",
            f"Move it before {field_of(item.shadowed_by[0])}, or set continue: true on {earlier}.",
            field,
        )
    problem = ROUTES.warning if item.position else ROUTES.failed
    cause, remedy = _conflict(member, item.conflict)
    message = f"The route to {member.own_name(item.route.receiver)} can match no alert: {cause}"
    return problem("RouteNeverMatches", message, remedy, f"{field}.matchers")


def _conflict(member: Membership, conflict: Sequence[LabelMatcher]) -> tuple[str, str]:
    """Return the cause and the remedy."""
    written = [matcher for matcher in conflict if matcher != member.restriction]
    if member.restriction not in conflict:
        remedy = "An alert must satisfy all matchers of a route and its parents. For alternatives, use =~ with a|b."
        return f"no value satisfies {describe(conflict)}", remedy
    cause = f"it requires {describe(written)}, and {member.server} adds {member.restriction}"
    wanted = next((m.value for m in written if (m.name, m.operator) == (NAMESPACE_LABEL, "=")), "")
    if _LIKE_REGEX.search(wanted):
        return cause, f"Set matchType to =~. {lifting_restriction(member.config.namespace, member.context)}"
    return cause, lifting_restriction(member.config.namespace, member.context, wanted)


def _literal_patterns(route: Route, position: Position) -> Iterator[Diagnosis]:
    """A label can have such a value, so this is no proof."""
    for i, matcher in enumerate(route.matchers):
        if not matcher.is_regex and _LIKE_REGEX.search(matcher.value):
            yield ROUTES.note(
                "PatternComparedLiterally",
                f"{matcher} compares the text literally, although it looks like a regular expression",
                f"Set matchType to {'!~' if matcher.is_negative else '=~'}.",
                f"{field_of(position)}.matchers[{i}]",
            )
    for i, child in enumerate(route.children):
        yield from _literal_patterns(child, (*position, i))


def _receivers(config: SelectedConfig, route: Route) -> Iterator[Diagnosis]:
    used = route.receivers
    notifying = []
    for i, receiver in enumerate(config.spec.receivers):
        field = f"spec.receivers[{i}]"
        is_used = config.qualify(receiver.name) in used
        unknown = [path for path in config.ignored_fields if path.startswith(f"{field}.")]
        if _has_integration(receiver) and is_used:
            notifying.append(receiver.name)
        elif _has_integration(receiver):
            remedy = "Name it in the receiver field of a route, or remove it."
            yield RECEIVERS.warning("ReceiverUnused", f"No route uses the receiver {receiver.name}", remedy, field)
        elif is_used and unknown:
            message = f"The receiver {receiver.name} sends nothing, because {unknown[0]} is not a known field"
            remedy = "Use the field names of an AlertmanagerConfig, such as slackConfigs."
            yield RECEIVERS.warning("ReceiverEmpty", message, remedy, field)
    if notifying:
        yield RECEIVERS.ok(f"The routes lead to {', '.join(notifying)}")
    else:
        yield RECEIVERS.note("AlertDiscarded", "No route leads to a receiver with an integration")


def _has_integration(receiver: Receiver) -> bool:
    return any(field.name.endswith("_configs") for field, _ in set_fields(receiver))
