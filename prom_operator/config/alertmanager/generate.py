"""The whole configuration file: the Alertmanager's own, with what AlertmanagerConfigs add.

The own one stays as its author wrote it, letter by letter: it is taken apart into YAML nodes, not into values, since
`on`, `12:30` or `1e3` mean one thing to Python's YAML and another to Go's.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import yaml

from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import ConfigFragment
from prom_operator.config.alertmanager.integrations import check_globals
from prom_operator.config.alertmanager.validation import check_intervals, check_receivers, check_root_route, check_route
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import check_variables
from prom_operator.config.yaml_text import dump_yaml, load_yaml

Section = Mapping[str, Any]

NULL_RECEIVER_CONFIG = 'route:\n  receiver: "null"\nreceivers:\n- name: "null"\n'
"""Where nothing is configured: alerts are kept and shown, and nobody is told. prometheus-operator's, too."""
_NAME_FIELDS = frozenset({"name", "receiver", "mute_time_intervals", "active_time_intervals"})
MAX_LINE_CHARS = 2**31 - 1  # characters; lines are never folded


class _Loader(yaml.CSafeLoader):
    """Sees in a word without quotes nothing but the word."""


class _Dumper(yaml.CSafeDumper):
    """Writes such a word as it was."""


_Loader.yaml_implicit_resolvers = {}
_Dumper.yaml_implicit_resolvers = {}


def validate_config(text: str, context: AlertmanagerContext, path: str) -> Section:
    """The global section of a configuration that Alertmanager would take. Raises LeftOut for another."""
    found = load_yaml(text, path)
    if not isinstance(found, dict):
        raise ConfigError("InvalidYAML", f"{path}: not a mapping")
    try:
        _check(_with_literal_names(found, yaml.load(text, _Loader)))  # noqa: S506 - derives from CSafeLoader
    except ConfigError as problem:
        raise ConfigError(problem.code, f"{path}: {problem.message}") from None
    except (AttributeError, TypeError):
        raise ConfigError("InvalidYAML", f"{path}: a list or a mapping stands where none can be") from None
    check_variables(text, context.variables)
    settings: Section = found.get("global") or {}
    return settings


def _with_literal_names(found: Any, words: Any, *, is_name: bool = False) -> Any:
    """The same with names as they are written: `off` and `1` are names to Alertmanager, as any other word."""
    if isinstance(found, dict) and isinstance(words, dict):
        return {k: _with_literal_names(v, words.get(k), is_name=k in _NAME_FIELDS) for k, v in found.items()}
    if isinstance(found, list) and isinstance(words, list):
        return [_with_literal_names(item, word, is_name=is_name) for item, word in zip(found, words, strict=True)]
    return words if is_name and isinstance(found, bool | int | float) else found


def _check(found: Section) -> None:
    root, settings = check_root_route(found.get("route")), found.get("global") or {}
    check_globals(settings)
    receivers = check_receivers(found.get("receivers") or (), settings)
    intervals = [*(found.get("mute_time_intervals") or ()), *(found.get("time_intervals") or ())]
    check_route(root, receivers, check_intervals(intervals, "time_intervals"))


def merge_config(text: str, fragments: Iterable[ConfigFragment]) -> str:
    """The own configuration with the contributions: their routes come before its own, which get what is left."""
    root = _compose(text)
    parts = list(fragments)
    for name in ("inhibit_rules", "receivers", "mute_time_intervals"):
        added = [entry for part in parts for entry in part.lists.get(name, ())]
        if added:
            _sequence(root, name).extend(_nodes(added))
    routes = [part.route for part in parts if part.route is not None]
    if routes:
        _sequence(_child(root, "route"), "routes")[:0] = _nodes(routes)
    written: str = yaml.serialize(root, Dumper=_Dumper, width=MAX_LINE_CHARS, allow_unicode=True)
    return written


def _compose(text: str) -> yaml.Node:
    root = yaml.compose(text, _Loader)
    assert root is not None  # noqa: S101 - it was checked to be a mapping
    return root


def _nodes(entries: list[dict[str, Any]]) -> list[yaml.Node]:
    full = _compose(dump_yaml({"entries": entries}))
    found: list[yaml.Node] = full.value[0][1].value
    return found


def _child(mapping: yaml.Node, name: str) -> yaml.Node:
    for key, value in _children(mapping):
        if key.value == name:
            return value
    raise ConfigError("InvalidYAML", f"{name}: write it out, for AlertmanagerConfigs are to be added to it")


def _children(mapping: yaml.Node) -> Iterator[tuple[yaml.Node, yaml.Node]]:
    if isinstance(mapping, yaml.MappingNode):
        yield from mapping.value


def _sequence(mapping: yaml.Node, name: str) -> list[yaml.Node]:
    """The entries of a list, to be added to. Where there is none, or nothing in its place, one is made."""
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
