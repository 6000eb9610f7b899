"""The parts of a whole alertmanager.yaml that decide where an alert goes. They hold no credentials."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import msgspec
import yaml

from common.sdk import JsonMapping
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.alertmanager.validation import check_root_route, integrations
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.decode import LOADER, Format
from prom_operator.config.yaml_text import compose_yaml
from prom_operator.diagnosis.routes.tree import Route, read_matchers, read_route

STATUS_PATH = "/api/v2/status"


class InhibitRule(NamedTuple):
    """Mutes the targets while a source fires that has the same values of the `equal` labels."""

    source: tuple[LabelMatcher, ...]
    target: tuple[LabelMatcher, ...]
    equal: tuple[str, ...]


class Configuration(NamedTuple):
    """The routes of an Alertmanager, and what they refer to."""

    route: Route
    integrations: Mapping[str, Sequence[str]]
    """The types of each receiver's integrations, such as `slack`."""
    inhibit_rules: Sequence[InhibitRule]
    intervals: Mapping[str, Sequence[JsonMapping]]
    """The periods of each time interval."""

    def users_of(self, integration: str) -> list[str]:
        """Return the receivers that have this type of integration, and to which a route leads."""
        return [name for name in self.route.receivers if integration in self.integrations.get(name, ())]


class _LoadedConfig(msgspec.Struct):
    original: str


class _Status(msgspec.Struct):
    config: _LoadedConfig


def loaded_text(status: bytes) -> str:
    """Return the configuration in a response of STATUS_PATH. It is empty if the response is something else."""
    try:
        return msgspec.json.decode(status, type=_Status).config.original
    except msgspec.DecodeError:
        return ""


def read_configuration(text: str, context: AlertmanagerContext) -> Configuration:
    """Read a configuration, or raise ConfigError. The API masks its secrets, so invalid values are ignored."""
    root = compose_yaml(text, "configuration", LOADER)
    if not isinstance(root, yaml.MappingNode):
        raise ConfigError("InvalidYAML", "configuration: must be a YAML mapping")
    config = Format("alertmanager", context.version, {}).decode(root, "alertmanager.Config").value

    def entries(name: str) -> list[JsonMapping]:
        return [entry for entry in config.get(name, ()) if entry]

    return Configuration(
        read_route(check_root_route(config.get("route")), context),
        {receiver.get("name", ""): _integration_types(receiver) for receiver in entries("receivers")},
        [_inhibit_rule(rule, context) for rule in entries("inhibit_rules")],
        {
            interval.get("name", ""): [period or {} for period in interval.get("time_intervals", ())]
            for interval in (*entries("mute_time_intervals"), *entries("time_intervals"))
        },
    )


def _integration_types(receiver: JsonMapping) -> list[str]:
    return sorted({field.removesuffix("_configs") for field, _, _ in integrations(receiver)})


def _inhibit_rule(rule: JsonMapping, context: AlertmanagerContext) -> InhibitRule:
    source = read_matchers(rule, context, "source_")
    target = read_matchers(rule, context, "target_")
    return InhibitRule(source, target, tuple(rule.get("equal", ())))
