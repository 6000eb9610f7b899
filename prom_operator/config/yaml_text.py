"""Write YAML quickly, and load untrusted YAML safely.

PyYAML's C emitter takes 3 to 5 ms per scrape job; this one takes about 60 µs. It supports only mappings, lists and
scalars. Ambiguous strings are written as JSON strings, which are valid in YAML 1.2.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from common.workload.yaml_loader import Loader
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


class PlainScalar(str):
    """A scalar that was unquoted and must stay unquoted: `007` can be a number or a password,
    depending on the field.
    """


def quote(text: str) -> str:
    """Return the string in double quotes, with unprintable characters escaped."""
    return _UNPRINTABLE.sub(lambda found: f"\\u{ord(found[0]):04x}", _quoted_by_json(text))


def scalar(value: str | int | float | bool | None) -> str:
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


def dump_yaml(value: Mapping[str, Any]) -> str:
    """Format a mapping as a YAML document."""
    lines: list[str] = []
    _mapping(lines, value, "", "")
    return "\n".join(lines) + "\n"


def dump_items(values: Sequence[Any]) -> str:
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


def _mapping(lines: list[str], value: Mapping[str, Any], indent: str, first: str) -> None:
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


def _list(lines: list[str], values: Sequence[Any], indent: str) -> None:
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


def load_yaml(text: str, path: str, loader: type[Loader] = Loader) -> Any:
    """Parse YAML text, or raise ConfigError if it is invalid."""
    try:
        if _is_alias_bomb(text):
            raise ConfigError("InvalidYAML", f"{path}: YAML aliases expand to more than {MAX_YAML_VALUES} values")
        return yaml.load(text, loader)  # noqa: S506 - derives from CSafeLoader
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        at = f" in line {mark.line + 1}" if mark is not None else ""
        raise ConfigError("InvalidYAML", f"{path}: invalid YAML{at}") from None  # the cause may quote a secret


def _is_alias_bomb(text: str) -> bool:
    """Whether the document has too many values once aliases are expanded. A recursive alias counts as too many."""
    sizes: dict[str | None, int] = {}
    opened: list[tuple[str | None, int]] = []
    values = 0
    for event in yaml.parse(text, yaml.CSafeLoader):
        if isinstance(event, yaml.AliasEvent):
            values += sizes.get(event.anchor, MAX_YAML_VALUES)
        elif isinstance(event, yaml.CollectionStartEvent):
            opened.append((event.anchor, values))
            sizes.pop(event.anchor, None)
            values += 1
        elif isinstance(event, yaml.CollectionEndEvent):
            anchor, before = opened.pop()
            sizes[anchor] = values - before
        elif isinstance(event, yaml.ScalarEvent):
            values += 1
            sizes[event.anchor] = 1
        if values >= MAX_YAML_VALUES:
            return True
    return False
