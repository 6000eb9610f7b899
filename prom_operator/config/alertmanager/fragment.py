"""What one AlertmanagerConfig adds to the configuration."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from msgspec import Struct, field
from msgspec.structs import replace

from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, Receiver
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.routes import equality_matcher, inhibit_rule, route
from prom_operator.config.alertmanager.time_intervals import time_intervals
from prom_operator.config.alertmanager.validation import check_intervals, check_receivers, check_route
from prom_operator.config.alertmanager.writer import SectionWriter
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.references import Reference, Resolver, Value, check_variables, references_in
from prom_operator.config.yaml_text import dump_yaml

Section = dict[str, Any]

NAMESPACE_LABEL = "namespace"
"""The label that says where an alert comes from."""
INTEGRATIONS_SINCE = {
    "discord_configs": (0, 25), "msteams_configs": (0, 26), "msteamsv2_configs": (0, 28), "rocketchat_configs": (0, 28),
    "sns_configs": (0, 23), "telegram_configs": (0, 24), "webex_configs": (0, 25),
}  # fmt: skip
"""Releases that brought an integration."""
ACTIVE_INTERVALS_SINCE = (0, 24)


class SelectedConfig(Struct, frozen=True, eq=False, dict=True):
    """A selected AlertmanagerConfig. Equal only to itself: another state of it is another object."""

    namespace: str
    name: str
    spec: AlertmanagerConfigSpec

    @cached_property
    def references(self) -> tuple[Reference, ...]:
        """Keys of Secrets and ConfigMaps that it refers to."""
        return tuple(sorted(set(references_in(self.spec, self.namespace))))

    def qualify(self, name: str) -> str:
        """A name of its own as it stands among all others'; prometheus-operator's way."""
        return f"{self.namespace}/{self.name}/{name}" if name else ""

    @property
    def ref(self) -> ResourceRef:
        """It, by name."""
        return ResourceRef("AlertmanagerConfig", self.namespace, self.name)


class ConfigFragment(Struct, frozen=True, kw_only=True):
    """Sections of the configuration, and the TLS files that they name."""

    route: Section | None = None
    receivers: tuple[Section, ...] = ()
    inhibit_rules: tuple[Section, ...] = ()
    mute_time_intervals: tuple[Section, ...] = ()
    assets: Mapping[str, str] = field(default_factory=dict)

    @property
    def lists(self) -> dict[str, list[Section]]:
        """What is added to the lists of the configuration, by their names."""
        named = {n: list(getattr(self, n)) for n in ("inhibit_rules", "receivers", "mute_time_intervals")}
        return {name: entries for name, entries in named.items() if entries}


ReferenceValues = Mapping[Reference, Value]


def config_fragment(
    am_config: SelectedConfig, context: AlertmanagerContext, settings: Section, known: ReferenceValues
) -> ConfigFragment:
    """What a selected AlertmanagerConfig adds. Raises LeftOut for anything that Alertmanager would refuse: the others
    are not to suffer from it.

    `settings` is the global section of the configuration that it becomes a part of.
    """
    config = convert_config(am_config, context, settings, known)
    if context.enforces_namespace(am_config.namespace):
        config = _enforce_namespace(config, am_config.namespace)
    if config.route is not None:
        # The next one is to see the alert too, and in the end the Alertmanager's own routes.
        config = replace(config, route={**config.route, "continue": True})
    return config


def convert_config(
    am_config: SelectedConfig, context: AlertmanagerContext, settings: Section, known: ReferenceValues
) -> ConfigFragment:
    """The resource in Alertmanager's words, checked. Raises LeftOut."""
    spec, utf8_names = am_config.spec, context.utf8_names
    rules = tuple(
        inhibit_rule(item, f"spec.inhibitRules[{i}]", utf8_names=utf8_names, utf8_equal=context.utf8_equal)
        for i, item in enumerate(spec.inhibit_rules)
    )
    if spec.route is None:
        return _check_variables(ConfigFragment(inhibit_rules=rules), context)
    values = Resolver(am_config.namespace, known)
    writer = SectionWriter(context.version, values)
    receivers = tuple(_receiver(item, am_config, writer, context, i) for i, item in enumerate(spec.receivers))
    intervals = tuple(
        {"name": am_config.qualify(item.name), "time_intervals": time_intervals(item, f"spec.{location}[{i}]")}
        for location, listed in (
            ("muteTimeIntervals", spec.mute_time_intervals),
            ("timeIntervals", spec.time_intervals),
        )
        for i, item in enumerate(listed)
    )
    own = route(spec.route, am_config.qualify, "spec.route", utf8_names=utf8_names)
    if not own.get("receiver"):
        raise ConfigError("InvalidRoute", "spec.route.receiver: Required, but missing")
    names = check_receivers(receivers, settings, "spec.receivers")
    check_route(own, names, check_intervals(intervals, "spec.muteTimeIntervals"), "spec.route")
    if context.version < ACTIVE_INTERVALS_SINCE:
        own = _without_active_intervals(own)
    config = ConfigFragment(route=own, receivers=receivers, inhibit_rules=rules, mute_time_intervals=intervals)
    return replace(_check_variables(config, context), assets=dict(values.assets))


def _receiver(
    spec: Receiver, am_config: SelectedConfig, writer: SectionWriter, context: AlertmanagerContext, i: int
) -> Section:
    path = f"spec.receivers[{i}]"
    config = writer.section(spec, path)
    for name, since in INTEGRATIONS_SINCE.items():
        if name in config and context.version < since:
            needed = ".".join(map(str, since))
            raise ConfigError(
                "UnsupportedReceiver", f"{path}.{name}: needs Alertmanager {needed}, not {context.version}"
            )
    return {**config, "name": am_config.qualify(spec.name)}


def _without_active_intervals(spec: Section) -> Section:
    config = {name: value for name, value in spec.items() if name != "active_time_intervals"}
    if "routes" in config:
        config["routes"] = [_without_active_intervals(child) for child in config["routes"]]
    return config


def _enforce_namespace(config: ConfigFragment, namespace: str) -> ConfigFragment:
    """Only alerts of its own namespace: a team can neither take nor silence those of others."""
    own = equality_matcher(NAMESPACE_LABEL, namespace)
    rules = tuple(
        {**rule, **{m: _with_matcher(rule.get(m, []), own) for m in ("target_matchers", "source_matchers")}}
        for rule in config.inhibit_rules
    )
    route_ = config.route and {**config.route, "matchers": [*config.route.get("matchers", []), own]}
    return replace(config, inhibit_rules=rules, route=route_)


def _with_matcher(matchers: list[str], item: str) -> list[str]:
    return matchers if item in matchers else [*matchers, item]


def _check_variables(config: ConfigFragment, context: AlertmanagerContext) -> ConfigFragment:
    check_variables(dump_yaml({"route": config.route or {}, **config.lists}), context.variables)
    return config
