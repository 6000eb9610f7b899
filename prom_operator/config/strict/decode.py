"""Decodes YAML as a release of Prometheus or Alertmanager does: an unknown field or a wrong type is an error.

`fields/` has the Go types of some releases, from `python -m tests.reference.config_fields`. A version between two of
them may use what either has. A version after the last may also use fields that none has.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterator, Mapping
from functools import cache
from importlib.resources import files
from typing import Any, NamedTuple

import yaml

from common.sdk import JsonDict, JsonMapping, Version
from common.sdk.resources import nearest
from common.sdk.workload import NOT_READ
from prom_operator.config.errors import ConfigError
from prom_operator.config.strict.scalars import TYPES, Scalar

INVALID = "InvalidConfiguration"
NOT_CHECKED = "FieldsNotChecked"
RELEASES = {
    "alertmanager": ((0, 25), (0, 28), (0, 34), (0, 35)),
    "prometheus": ((2, 42), (2, 53), (2, 55), (3, 5), (3, 14), (3, 16)),
}
MAX_FAULTS = 20
_INVALID_YAML = "InvalidYAML"
_UNTAGGED = {
    "targetgroup.Group": {"targets": "[]string", "labels": "map[string]string"},
    "timeinterval.TimeRange": {"start_time": "string", "end_time": "string"},
}
"""Structs that decode themselves, so that reflection does not show their fields."""
_ALIASES = {"Matchers": "[]string", "MatchRegexps": "map[string]string"}
_ANY_URL_FIELDS = frozenset({"proxy_url", "api_server"})
_SCALAR_FORMS = {"JiraFieldConfig": "template"}
_ZERO = {"string": "", "relabel.Action": "", "bool": False}
_NULLS = frozenset({"", "~", "null", "Null", "NULL"})
_STRING_TAG = "tag:yaml.org,2002:str"
_NAME = re.compile(r"[A-Za-z_][\w.-]{0,39}", re.ASCII)
_VARIABLE = re.compile(r"\$\((\w+)\)")

Rule = Callable[[JsonMapping, str], None]
"""Raises ConfigError for a decoded struct, given its path."""


class Struct(JsonDict):
    """The fields of a struct that are set."""

    unchecked = False
    """Whether it has fields of a newer version, which may lift any of the known rules."""


class Decoded(NamedTuple):
    """The result. The value has only what could be decoded."""

    value: Any
    faults: Mapping[str, ConfigError]
    """By path, in the order of the text. No message quotes a value, which may be secret."""
    unchecked: tuple[str, ...]
    """The paths of the fields that a newer version than any known one may have."""


class Format(NamedTuple):
    """What one server accepts."""

    application: str
    version: Version
    rules: Mapping[str, Rule]
    """By the name of a field whose value or items are structs, or by the name of an inlined struct."""
    variables: Collection[str] = ()
    """The variables that the config reloader replaces. A value that has one cannot be checked."""

    def decode(self, node: yaml.Node, type_: str, name: str = "") -> Decoded:
        """Decode a node that is the value of the field `name`."""
        known = RELEASES[self.application]
        release = self.version[:2]
        older = max((r for r in known if r <= release), default=known[0])
        newer = min((r for r in known if r >= release), default=known[-1])
        results = [_Decoder(self, r, newer=release > known[-1]).run(node, type_, name) for r in {newer: 0, older: 0}]
        best = min(results, key=lambda result: len(result.faults))
        faults = {path: fault for path, fault in best.faults.items() if all(path in r.faults for r in results)}
        return best._replace(faults=faults)


class _LiteralLoader(yaml.CSafeLoader):
    """Leaves the tag of an untagged scalar empty."""

    def resolve(self, kind: object, value: object, implicit: object) -> str:
        return ""


LOADER: type[yaml.CSafeLoader] = _LiteralLoader


@cache
def _structs(application: str, release: tuple[int, int]) -> dict[str, dict[str, str]]:
    text = files(__package__).joinpath(f"fields/{application}-{release[0]}.{release[1]}.json").read_text("utf-8")
    return {**json.loads(text), **_UNTAGGED}


@cache
def struct_fields(application: str, release: tuple[int, int], struct: str) -> tuple[dict[str, str], tuple[str, ...]]:
    """Return the type of each field, including those of inlined structs, and the types that are inlined."""
    fields = dict(_structs(application, release)[struct])
    inlined = fields.pop("<<", "").split()
    for name in (name for name in tuple(inlined) if name in _structs(application, release)):
        more, deeper = struct_fields(application, release, name)
        fields = more | fields
        inlined = [*inlined, *deeper]
    return fields, tuple(inlined)


class _Decoder:
    def __init__(self, format_: Format, release: tuple[int, int], *, newer: bool) -> None:
        self._format = format_
        self._release = release
        self._newer = newer
        self._faults: dict[str, ConfigError] = {}
        self._unchecked: list[str] = []

    def run(self, node: yaml.Node, type_: str, name: str) -> Decoded:
        return Decoded(self._value(node, type_, "", name), self._faults, tuple(self._unchecked))

    def _fail(self, path: str, problem: str, reason: str = INVALID) -> None:
        if len(self._faults) < MAX_FAULTS:
            self._faults.setdefault(path, ConfigError.at(reason, path, problem))

    def _value(self, node: yaml.Node, type_: str, path: str, name: str) -> object:
        short = type_.rpartition(".")[2]
        type_ = _ALIASES.get(short, type_)
        if _is_null(node):
            return None
        if type_ == "interface":
            return NOT_READ
        if node.value == NOT_READ and type_.startswith(("[]", "map[")):
            return None
        if type_.startswith("[]"):
            return self._list(node, type_[2:], path, name)
        if type_.startswith("map["):
            inner = type_.partition("]")[2]
            return {key: self._value(item, inner, _child(path, key), "") for key, item in self._entries(node, path)}
        if type_ not in _structs(self._format.application, self._release):
            return self._scalar(node, "AnyURL" if name in _ANY_URL_FIELDS else type_, path)
        if short in _SCALAR_FORMS and isinstance(node, yaml.ScalarNode):
            return Struct({_SCALAR_FORMS[short]: node.value})
        return self._struct(node, type_, path, name)

    def _list(self, node: yaml.Node, type_: str, path: str, name: str) -> list[object]:
        if not isinstance(node, yaml.SequenceNode):
            self._fail(path, "must be a list; start each item with a dash", _INVALID_YAML)
            return []
        return [self._value(item, type_, f"{path}[{index}]", name) for index, item in enumerate(node.value)]

    def _scalar(self, node: yaml.Node, type_: str, path: str) -> object:
        if not isinstance(node, yaml.ScalarNode):
            hint = "; put a template in quotes" if isinstance(node, yaml.MappingNode) and node.flow_style else ""
            self._fail(path, f"must be a single value{hint}")
            return None
        convert = TYPES.get(type_) or TYPES.get(type_.rpartition(".")[2])
        if NOT_READ in node.value or any(name in self._format.variables for name in _VARIABLE.findall(node.value)):
            return 1 if type_.startswith(("int", "uint", "float", "bool")) else NOT_READ
        try:
            return node.value if convert is None else convert(Scalar(node.value, _is_plain(node)))
        except ValueError as expected:
            self._fail(path, f"must be {expected}", "InvalidURL" if type_.endswith("URL") else INVALID)
            return None

    def _struct(self, node: yaml.Node, type_: str, path: str, name: str) -> Struct:
        fields, inlined = struct_fields(self._format.application, self._release, type_)
        others = next((inner.partition("]")[2] for inner in inlined if inner.startswith("map[")), "")
        struct = Struct()
        before = len(self._faults)
        for key, item in self._entries(node, path, overrides=True):
            if inner := fields.get(key, others):
                if (value := self._value(item, inner, _child(path, key), key)) is not None:
                    struct[key] = value
                elif inner in _ZERO or inner.endswith(".Role"):  # null also overwrites a default
                    struct[key] = _ZERO.get(inner, "")
                elif (name, key) == ("global", "http_config"):  # Alertmanager crashes without the default
                    self._fail(_child(path, key), "must not be empty; remove it")
            elif self._newer:
                struct.unchecked = True
                self._unchecked.append(_child(path, key))
            else:
                self._fail(_child(path, key), self._unknown(key, item, node, fields))
        if len(self._faults) == before < MAX_FAULTS and not struct.unchecked:
            self._check(struct, path, (name, type_, *inlined))
        return struct

    def _check(self, struct: Struct, path: str, names: tuple[str, ...]) -> None:
        try:
            for rule in filter(None, map(self._format.rules.get, names)):
                rule(struct, path)
        except ConfigError as error:
            self._faults.setdefault(path, error.without_traceback())

    def _unknown(self, key: str, item: yaml.Node, parent: yaml.Node, fields: Mapping[str, str]) -> str:
        def fits(name: str) -> bool:
            if any(sibling.value == name for sibling, _ in parent.value):
                return False
            return not _Decoder(self._format, self._release, newer=False).run(item, fields[name], name).faults

        application = self._format.application
        version = self._format.version
        if len(self._faults) < MAX_FAULTS and (meant := nearest(key, fields, fits)) is not None:
            return f"unknown field in {application.capitalize()} {version}. Did you mean {meant}?"
        return f"unknown field in {application.capitalize()} {version}; check its spelling, indentation and version"

    def _entries(self, node: yaml.Node, path: str, *, overrides: bool = False) -> Iterator[tuple[str, yaml.Node]]:
        """Yield the entries with those of merge keys. Only in a struct may one of those be overridden."""
        if not isinstance(node, yaml.MappingNode):
            self._fail(path, "must be a mapping", _INVALID_YAML)
            return
        keys: set[str] = set()
        for key, item in node.value:
            if not isinstance(key, yaml.ScalarNode):
                self._fail(path, "a key must be a single value; put a template in quotes")
            elif key.value == "<<" and _is_plain(key):
                for merged in reversed(item.value) if isinstance(item, yaml.SequenceNode) else [item]:
                    for name, value in self._entries(merged, path, overrides=overrides):
                        yield from self._once(name, value, path, set() if overrides else keys)
            else:
                yield from self._once(key.value, item, path, keys)

    def _once(self, key: str, node: yaml.Node, path: str, keys: set[str]) -> Iterator[tuple[str, yaml.Node]]:
        if key in keys:
            self._fail(_child(path, key), "duplicate key; remove one of them")
        keys.add(key)
        yield key, node


def _is_plain(node: yaml.ScalarNode) -> bool:
    return not node.style and node.tag != _STRING_TAG


def _is_null(node: yaml.Node) -> bool:
    return isinstance(node, yaml.ScalarNode) and node.value in _NULLS and _is_plain(node)


def _child(path: str, key: str) -> str:
    """A key that is no name may be a secret that lacks the space after its colon."""
    return f"{path}.{key if _NAME.fullmatch(key) else '(key)'}".removeprefix(".")
