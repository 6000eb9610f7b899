"""Validate the base Alertmanager configuration and merge AlertmanagerConfig fragments into it.

The base is handled as YAML nodes, not values, so that its scalars are preserved exactly: the YAML libraries of Python
and Go interpret `on`, `12:30` and `1e3` differently.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import yaml

from common.sdk import JsonMapping
from prom_operator.config.alertmanager import user_config
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import ConfigFragment
from prom_operator.config.alertmanager.integrations import check_globals
from prom_operator.config.alertmanager.validation import check_intervals, check_receivers, check_root_route, check_route
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.decode import LOADER, Format
from prom_operator.config.yaml_text import compose_yaml, dump_yaml, load_yaml

NULL_RECEIVER_CONFIG = 'route:\n  receiver: "null"\nreceivers:\n- name: "null"\n'
"""The default, as in prometheus-operator: alerts are stored and displayed, but no notifications are sent."""
MAX_LINE_CHARS = 2**31 - 1  # never fold lines


class _Loader(yaml.CSafeLoader):
    """Loads every unquoted scalar as a string."""


class _Dumper(yaml.CSafeDumper):
    """Writes unquoted scalars unchanged."""


_Loader.yaml_implicit_resolvers = {}
_Dumper.yaml_implicit_resolvers = {}


class BaseConfig(NamedTuple):
    """The parts of a base configuration that affect the fragments."""

    settings: JsonMapping
    """The global section."""
    receivers: frozenset[str] = frozenset()
    intervals: frozenset[str] = frozenset()
    error: ConfigError | None = None
    unchecked: tuple[str, ...] = ()
    """The fields that may belong to a version that is newer than any known one."""

    def check_names(self, fragment: ConfigFragment) -> None:
        """Raise ConfigError if a name in the fragment is taken, as when the base was copied from a generated file."""
        for entries, taken in ((fragment.receivers, self.receivers), (fragment.mute_time_intervals, self.intervals)):
            if name := next((entry["name"] for entry in entries if entry["name"] in taken), None):
                raise ConfigError("InvalidReceiver", f"the base configuration also defines {name!r}; remove it there")


def read_config(text: str, context: AlertmanagerContext, path: str) -> BaseConfig:
    """Return a base configuration with its first error. Raises ConfigError only if it is no YAML mapping."""
    root = compose_yaml(text, path, LOADER)
    if not isinstance(root, yaml.MappingNode):
        raise ConfigError("InvalidYAML", f"{path}: must be a YAML mapping")
    format_ = Format("alertmanager", context.version, user_config.rules(context), context.variables)
    parsed, faults, unchecked = format_.decode(root, "alertmanager.Config")
    receivers = [item or {} for item in parsed.get("receivers", ())]
    intervals = [i for name in ("mute_time_intervals", "time_intervals") for i in parsed.get(name, ()) if i is not None]
    base = BaseConfig(parsed.get("global", {}), _names(receivers), _names(intervals), unchecked=unchecked)
    try:
        for fault in faults.values():
            raise fault
        route = check_root_route(parsed.get("route"))
        check_globals(base.settings, context.version)
        check_receivers(receivers, base.settings, context.version)
        check_route(route, base.receivers, check_intervals(intervals, "time_intervals"))
    except ConfigError as problem:
        return base._replace(error=ConfigError(problem.code, f"{path}: {problem.message}"))
    return base


def _names(entries: Iterable[JsonMapping]) -> frozenset[str]:
    return frozenset(entry.get("name", "") for entry in entries)


def merge_config(text: str, fragments: Iterable[ConfigFragment]) -> str:
    """Merge the fragments into the base configuration. Their routes precede those of the base."""
    root = _compose(text)
    parts = list(fragments)
    for name in ("inhibit_rules", "receivers", "mute_time_intervals"):
        added = [entry for part in parts for entry in part.lists.get(name, ())]
        if added:
            _sequence(root, name).extend(_nodes(added))
    routes = [part.route for part in parts if part.route is not None]
    if routes:
        _sequence(_child(root, "route"), "routes")[:0] = _nodes(routes)
    return _serialize(root)


def template_patterns(text: str) -> tuple[str, ...]:
    """Return the `templates` of a configuration. `read_config` reports those that are malformed."""
    try:
        config = load_yaml(text, "configuration") if "templates" in text else None
    except ConfigError:
        return ()
    patterns = config.get("templates") if isinstance(config, dict) else None
    return tuple("" if item is None else str(item) for item in patterns) if isinstance(patterns, list) else ()


def with_template_patterns(text: str, patterns: Iterable[str]) -> str | None:
    """Return the configuration with other `templates`, or None if a YAML merge key provides them."""
    root = _compose(text)
    if all(key.value != "templates" for key, _ in _children(root)):
        return None
    others = [(key, value) for key, value in _children(root) if key.value != "templates"]
    root.value = [*others, *_children(_compose(dump_yaml({"templates": list(patterns)})))]
    return _serialize(root)


def _serialize(root: yaml.Node) -> str:
    written: str = yaml.serialize(root, Dumper=_Dumper, width=MAX_LINE_CHARS, allow_unicode=True)
    return written


def _compose(text: str) -> yaml.Node:
    root = compose_yaml(text, "configuration", _Loader)
    assert root is not None  # noqa: S101 - read_config has checked that it is a mapping
    return root


def _nodes(entries: list[dict[str, object]]) -> list[yaml.Node]:
    full = _compose(dump_yaml({"entries": entries}))
    parsed: list[yaml.Node] = full.value[0][1].value
    return parsed


def _child(mapping: yaml.Node, name: str) -> yaml.Node:
    for key, value in _children(mapping):
        if key.value == name:
            return value
    raise ConfigError("InvalidYAML", f"{name}: must be set explicitly to merge AlertmanagerConfigs into it")


def _children(mapping: yaml.Node) -> Iterator[tuple[yaml.Node, yaml.Node]]:
    if isinstance(mapping, yaml.MappingNode):
        yield from mapping.value


def _sequence(mapping: yaml.Node, name: str) -> list[yaml.Node]:
    """Return the mutable entries of the list `name`, creating the list if it is missing or null."""
    for i, (key, value) in enumerate(_children(mapping)):
        if key.value == name:
            if not isinstance(value, yaml.SequenceNode):
                value = yaml.SequenceNode("tag:yaml.org,2002:seq", [], flow_style=False)
                mapping.value[i] = (key, value)
            value.flow_style = False
            entries: list[yaml.Node] = value.value
            return entries
    generated = yaml.SequenceNode("tag:yaml.org,2002:seq", [], flow_style=False)
    mapping.value.append((yaml.ScalarNode("tag:yaml.org,2002:str", name), generated))
    return generated.value  # type: ignore[no-any-return]
