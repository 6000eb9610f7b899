"""Convert one AlertmanagerConfig into a fragment of the Alertmanager configuration."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cached_property

from msgspec import Struct, field
from msgspec.structs import replace

from common.sdk import JsonDict, JsonMapping, Version
from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, Receiver
from prom_operator.config.alertmanager.compat import requirement, unsupported_fields
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.file_access import file_references
from prom_operator.config.alertmanager.matcher_syntax import LabelMatcher
from prom_operator.config.alertmanager.routes import inhibit_rule, is_read_in_any_case, route, unsupported_in_children
from prom_operator.config.alertmanager.time_intervals import time_intervals
from prom_operator.config.alertmanager.validation import check_intervals, check_receivers, check_route
from prom_operator.config.alertmanager.writer import SectionWriter
from prom_operator.config.errors import ConfigError, ResourceRef, crd_name
from prom_operator.config.references import Reference, Resolver, Value, references_in
from prom_operator.config.yaml_text import dump_yaml

NAMESPACE_LABEL = "namespace"
INTEGRATIONS_SINCE = {
    "discord_configs": (0, 25), "msteams_configs": (0, 26), "msteamsv2_configs": (0, 28), "rocketchat_configs": (0, 28),
    "sns_configs": (0, 23), "telegram_configs": (0, 24), "webex_configs": (0, 25),
}  # fmt: skip
"""The Alertmanager version that introduced each integration."""


class SelectedConfig(Struct, frozen=True, eq=False, dict=True):
    """A selected AlertmanagerConfig. Compared by identity: each revision is a new object."""

    namespace: str
    name: str
    spec: AlertmanagerConfigSpec
    ignored_fields: tuple[str, ...] = ()

    @cached_property
    def references(self) -> tuple[Reference, ...]:
        """The Secret and ConfigMap keys that the resource references."""
        return tuple(sorted(set(references_in(self.spec, self.namespace))))

    def ignored_with(self, version: Version) -> tuple[str, ...]:
        """Return the fields that have no effect, including those that the version lacks."""
        if version not in self._unsupported:
            found: list[str] = []
            with suppress(Exception):  # the conversion then fails too, and skips only this resource
                found += unsupported_fields(self.spec, version, "spec")
                if self.spec.route is not None:
                    found += unsupported_in_children(self.spec.route, version, "spec.route")
            self._unsupported[version] = tuple(found)
        unknown = (path for path in self.ignored_fields if not is_read_in_any_case(path))
        return (*unknown, *self._unsupported[version])

    @cached_property
    def _unsupported(self) -> dict[Version, tuple[str, ...]]:
        return {}

    def qualify(self, name: str) -> str:
        """Prefix a receiver or interval name to make it globally unique, as prometheus-operator does."""
        return f"{self.namespace}/{self.name}/{name}" if name else ""

    @property
    def ref(self) -> ResourceRef:
        """The kind, namespace and name of the resource."""
        return ResourceRef("AlertmanagerConfig", self.namespace, self.name)


class ConfigFragment(Struct, frozen=True, kw_only=True):
    """Configuration sections and the TLS files that they reference."""

    route: JsonDict | None = None
    receivers: tuple[JsonDict, ...] = ()
    inhibit_rules: tuple[JsonDict, ...] = ()
    mute_time_intervals: tuple[JsonDict, ...] = ()
    assets: Mapping[str, str] = field(default_factory=dict)

    @property
    def lists(self) -> dict[str, list[JsonDict]]:
        """The entries to append to each top-level list of the configuration."""
        named = {n: list(getattr(self, n)) for n in ("inhibit_rules", "receivers", "mute_time_intervals")}
        return {name: entries for name, entries in named.items() if entries}


ReferenceValues = Mapping[Reference, Value]


def config_fragment(
    am_config: SelectedConfig, context: AlertmanagerContext, settings: JsonMapping, resolved: ReferenceValues
) -> ConfigFragment:
    """Return the fragment for a selected AlertmanagerConfig. `settings` is the base configuration's global section.

    Raises ConfigError for anything that Alertmanager would reject, so that other resources are not affected.
    """
    return _for_merging(convert_config(am_config, context, settings, resolved), am_config.namespace, context)


def generated_route(am_config: SelectedConfig, context: AlertmanagerContext, *, is_base: bool) -> JsonDict | None:
    """Return the resource's route as the configuration has it, or raise ConfigError. This needs no Secret."""
    if am_config.spec.route is None:
        return None
    own = route(am_config.spec.route, am_config.qualify, "spec.route", context)
    return own if is_base else _for_merging(ConfigFragment(route=own), am_config.namespace, context).route


def namespace_matcher(namespace: str) -> LabelMatcher:
    """Return the matcher that restricts a resource to the alerts of its namespace."""
    return LabelMatcher(NAMESPACE_LABEL, "=", namespace)


def _for_merging(config: ConfigFragment, namespace: str, context: AlertmanagerContext) -> ConfigFragment:
    if context.enforces_namespace(namespace):
        config = _enforce_namespace(config, namespace)
    if config.route is not None:
        # Later fragments and the routes of the base configuration must also receive the alert.
        config = replace(config, route={**config.route, "continue": True})
    return config


def convert_config(
    am_config: SelectedConfig,
    context: AlertmanagerContext,
    settings: JsonMapping,
    resolved: ReferenceValues,
    *,
    is_base: bool = False,
) -> ConfigFragment:
    """Convert the resource to Alertmanager's format, or raise ConfigError if it is invalid."""
    spec = am_config.spec
    version = context.version
    rules = tuple(inhibit_rule(item, f"spec.inhibitRules[{i}]", context) for i, item in enumerate(spec.inhibit_rules))
    if spec.route is None:
        return ConfigFragment(inhibit_rules=rules)
    values = Resolver(am_config.namespace, resolved)
    writer = SectionWriter(version, values)
    receivers = tuple(_receiver(item, am_config, writer, context, i) for i, item in enumerate(spec.receivers))
    intervals = tuple(
        {"name": am_config.qualify(item.name), "time_intervals": time_intervals(item, version, f"spec.{location}[{i}]")}
        for location, listed in (
            ("muteTimeIntervals", spec.mute_time_intervals),
            ("timeIntervals", spec.time_intervals),
        )
        for i, item in enumerate(listed)
    )
    own = route(spec.route, am_config.qualify, "spec.route", context)
    if not own.get("receiver"):
        raise ConfigError.at("InvalidRoute", "spec.route.receiver", "Required, but missing")
    names = check_receivers(receivers, settings, version, "spec.receivers")
    check_route(own, names, check_intervals(intervals, "spec.muteTimeIntervals"), "spec.route")
    _check_files(receivers, context, am_config.namespace, is_base=is_base)
    config = ConfigFragment(route=own, receivers=receivers, inhibit_rules=rules, mute_time_intervals=intervals)
    dump_yaml({"route": own, **config.lists})  # a name that is too long for YAML must fail only this resource
    return replace(config, assets=dict(values.assets))


def _receiver(
    spec: Receiver, am_config: SelectedConfig, writer: SectionWriter, context: AlertmanagerContext, i: int
) -> JsonDict:
    path = f"spec.receivers[{i}]"
    config = writer.section(spec, path)
    for name, since in INTEGRATIONS_SINCE.items():
        if name in config and context.version < since:
            problem = f"{requirement(since)}, not {context.version}"
            raise ConfigError.at("UnsupportedReceiver", f"{path}.{crd_name(spec, name)}", problem)
    return {**config, "name": am_config.qualify(spec.name)}


def _check_files(receivers: Iterable[JsonDict], context: AlertmanagerContext, namespace: str, *, is_base: bool) -> None:
    for path, reference in file_references(receivers):
        if not context.allows_file(reference, namespace, is_base=is_base):
            problem = "the Alertmanager's alertmanagerConfigFileSystemMode forbids files; use a Secret"
            raise ConfigError.at("FileAccessDenied", f"spec.{path}", problem)


def _enforce_namespace(config: ConfigFragment, namespace: str) -> ConfigFragment:
    """Add a namespace matcher, so that a team cannot receive or inhibit the alerts of other namespaces."""
    own = str(namespace_matcher(namespace))
    rules = tuple(
        {**rule, **{m: _with_matcher(rule.get(m, []), own) for m in ("target_matchers", "source_matchers")}}
        for rule in config.inhibit_rules
    )
    route_ = config.route and {**config.route, "matchers": [*config.route.get("matchers", []), own]}
    return replace(config, inhibit_rules=rules, route=route_)


def _with_matcher(matchers: list[str], item: str) -> list[str]:
    return matchers if item in matchers else [*matchers, item]
