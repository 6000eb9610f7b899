"""Write YAML quickly, and load untrusted YAML safely.

PyYAML's C emitter takes 3 to 5 ms per scrape job; this one takes about 60 µs. It supports only mappings, lists and
scalars. Ambiguous strings are written as JSON strings, which are valid in YAML 1.2.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, cast

import yaml

from common.sdk.workload import Loader
from prom_operator.config.errors import ConfigError

MAX_KEY_CHARS = 1024  # Source: YAML 1.2, "implicit keys"
# Safe without quotes in both YAML 1.1 and 1.2: words, label names, paths, job names and durations.
_PLAIN = re.compile(r"[A-Za-z_/][A-Za-z0-9_/.\-]*|(?:\d+(?:ms|[smhdwy]))+")
_KEYWORDS = frozenset(
    spelled
    for word in ("true", "false", "yes", "no", "on", "off", "null", "y", "n")
    for spelled in (word, word.upper(), word.capitalize())
)
# Characters that YAML does not allow and JSON does not escape.
_UNPRINTABLE = re.compile("[\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")
_quoted_by_json = json.JSONEncoder(ensure_ascii=False).encode
MAX_YAML_VALUES = 500_000  # nested aliases can expand a few lines to gigabytes
MAX_YAML_CHARS = 64 * 1024 * 1024
MAX_YAML_DEPTH = 100  # the code that reads and writes the values is recursive
_UNSUPPORTED_TAGS = frozenset(f"tag:yaml.org,2002:{name}" for name in ("binary", "set", "omap", "pairs"))
"""PyYAML constructs types for them that no configuration has, and that could not be written again."""


class PlainScalar(str):
    """A scalar that was unquoted and must stay unquoted: `007` can be a number or a password,
    depending on the field.
    """


def quote(text: str) -> str:
    """Return the string in double quotes, with unprintable characters escaped."""
    return _UNPRINTABLE.sub(lambda found: f"\\u{ord(found[0]):04x}", _quoted_by_json(text))


def scalar(value: object) -> str:
    """Format a value as a single-line YAML scalar."""
    if isinstance(value, str):
        if (_PLAIN.fullmatch(value) and value not in _KEYWORDS) or isinstance(value, PlainScalar):
            return value
        # Even in quotes, Go's YAML library takes these two for null in a regular expression, a URL or a secret.
        return f'!!str "{value}"' if value in ("null", "~") else quote(value)
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    return repr(value)


def dump_yaml(value: Mapping[str, object]) -> str:
    """Format a mapping as a YAML document."""
    lines: list[str] = []
    _mapping(lines, value, "", "")
    return "\n".join(lines) + "\n"


def dump_items(values: Sequence[object]) -> str:
    """Format the entries of a top-level list. The results of several calls can be concatenated."""
    lines: list[str] = []
    _list(lines, values, "")
    return "\n".join(lines) + "\n" if lines else ""


def _key(name: str) -> str:
    """Format a mapping key. An overlong key would make the whole file unparsable."""
    written = scalar(name)
    if len(written) > MAX_KEY_CHARS:
        raise ConfigError("NameTooLong", f"a name of {len(name)} characters is too long for YAML: {name[:40]!r}…")
    return written


def _mapping(lines: list[str], value: Mapping[str, object], indent: str, first: str) -> None:
    """Append a mapping. `first` is the prefix of the first line if the mapping is a list entry."""
    lead = first or indent
    for name, member in value.items():
        if isinstance(member, Mapping):
            if member:
                lines.append(f"{lead}{_key(name)}:")
                _mapping(lines, member, indent + "  ", "")
            else:
                lines.append(f"{lead}{_key(name)}: {{}}")
        elif isinstance(member, (list, tuple)):
            if member:
                lines.append(f"{lead}{_key(name)}:")
                _list(lines, member, indent)
            else:
                lines.append(f"{lead}{_key(name)}: []")
        else:
            lines.append(f"{lead}{_key(name)}: {scalar(member)}")
        lead = indent


def _list(lines: list[str], values: Sequence[object], indent: str) -> None:
    for value in values:
        if isinstance(value, Mapping) and value:
            _mapping(lines, value, indent + "  ", indent + "- ")
        elif isinstance(value, (list, tuple)) and value:
            lines.append(f"{indent}-")
            _list(lines, value, indent + "  ")
        elif isinstance(value, (Mapping, list, tuple)):
            lines.append(f"{indent}- {'{}' if isinstance(value, Mapping) else '[]'}")
        else:
            lines.append(f"{indent}- {scalar(value)}")


def load_yaml(text: str, path: str, loader: type[yaml.CSafeLoader] = Loader) -> Any:
    """Return the value of the first document, or raise ConfigError if it is invalid."""
    root = compose_yaml(text, path, loader)
    try:
        return None if root is None else loader("").construct_document(root)
    except (yaml.YAMLError, ValueError, LookupError, AttributeError) as error:  # the last three: `!!int x` and the like
        raise _invalid(path, getattr(error, "problem_mark", None)) from None


def compose_yaml(text: str, path: str, loader: type[yaml.CSafeLoader] = Loader) -> yaml.Node | None:
    """Return the nodes of the first document, or raise ConfigError if it is invalid or exceeds a limit.

    PyYAML's own composer cannot apply the limits. Unlike Go, it also rejects an anchor that is defined again, and
    anything after the first document, even a lone `---`.
    """
    try:
        return _compose(loader(text), path)
    except (yaml.YAMLError, UnicodeError) as error:
        raise _invalid(path, getattr(error, "problem_mark", None)) from None


def _invalid(path: str, mark: Any, problem: str = "invalid YAML") -> ConfigError:
    """Describe an error without the parser's message, which may quote a secret."""
    return ConfigError("InvalidYAML", f"{path}: {problem}{f' in line {mark.line + 1}' if mark is not None else ''}")


@dataclass(slots=True)
class _Measured:
    """A node, with its size and depth once aliases are expanded."""

    node: Any
    values: int = 1
    chars: int = 0
    depth: int = 0
    complete: bool = False


def _compose(parser: Any, path: str) -> yaml.Node | None:
    anchors: dict[str | None, _Measured] = {}
    opened: list[_Measured] = []
    while not isinstance(event := parser.get_event(), yaml.StreamEndEvent):
        if isinstance(event, yaml.AliasEvent):
            done = anchors.get(event.anchor)
            if done is None or not done.complete:
                raise _invalid(path, event.start_mark, "undefined or recursive YAML alias")
        elif isinstance(event, yaml.CollectionEndEvent):
            done = opened.pop()
            if isinstance(done.node, yaml.MappingNode):
                done.node.value = list(zip(done.node.value[::2], done.node.value[1::2], strict=True))
        elif isinstance(event, yaml.NodeEvent):
            done = anchors[event.anchor] = _Measured(_node(parser, event, path))
            if isinstance(event, yaml.CollectionStartEvent) and len(opened) <= MAX_YAML_DEPTH:
                opened.append(done)
                continue
            done.chars = len(done.node.value)
        else:
            continue
        done.complete = True
        if not opened:
            return cast(yaml.Node, done.node)
        _append(opened, done, path)
    return None


def _node(parser: Any, event: Any, path: str) -> yaml.Node:
    if event.tag in _UNSUPPORTED_TAGS:
        raise _invalid(path, event.start_mark, "unsupported YAML tag")
    tag = None if event.tag == "!" else event.tag
    mark = event.start_mark
    if isinstance(event, yaml.ScalarEvent):
        tag = tag or parser.resolve(yaml.ScalarNode, event.value, event.implicit)
        return yaml.ScalarNode(tag, event.value, mark, None, event.style)
    kind = yaml.MappingNode if isinstance(event, yaml.MappingStartEvent) else yaml.SequenceNode
    return kind(tag or parser.resolve(kind, None, event.implicit), [], mark, None, event.flow_style)


def _append(opened: list[_Measured], child: _Measured, path: str) -> None:
    parent = opened[-1]
    parent.node.value.append(child.node)
    parent.values += child.values
    parent.chars += child.chars
    parent.depth = max(parent.depth, child.depth + 1)
    if len(opened) + child.depth > MAX_YAML_DEPTH:
        raise _invalid(path, child.node.start_mark, f"YAML is nested more than {MAX_YAML_DEPTH} levels deep")
    if parent.values >= MAX_YAML_VALUES:
        raise _invalid(path, None, f"YAML aliases expand to more than {MAX_YAML_VALUES} values")
    if parent.chars > MAX_YAML_CHARS:
        raise _invalid(path, None, f"YAML aliases expand to more than {MAX_YAML_CHARS} characters")
