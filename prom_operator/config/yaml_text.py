"""Write YAML quickly, and load untrusted YAML safely.

PyYAML's C emitter needs 3 to 5 ms for a scrape job with its twenty relabelings, which is most of a second for five
hundred monitors; this one needs some 60 µs. It knows mappings, lists and scalars, nothing else. A string that could
be read as anything but itself is written in double quotes, as JSON writes it (YAML 1.2 contains JSON's strings).
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from common.workload.yaml_loader import Loader
from prom_operator.config.errors import ConfigError

MAX_KEY_CHARS = 1024  # characters. Source: YAML 1.2, "implicit keys"
# Read as itself by YAML 1.1 and 1.2 parsers alike: a word, a label name, a path, a job name, or a duration.
_PLAIN = re.compile(r"[A-Za-z_/][A-Za-z0-9_/.\-]*|(?:\d+(?:ms|[smhdwy]))+")
_KEYWORDS = frozenset(
    spelled
    for word in ("true", "false", "yes", "no", "on", "off", "null", "y", "n")
    for spelled in (word, word.upper(), word.capitalize())
)
# Not printable in YAML, and left alone by JSON.
_UNPRINTABLE = re.compile("[\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")
_quoted_by_json = json.JSONEncoder(ensure_ascii=False).encode
MAX_YAML_VALUES = 500_000  # a YAML file of a few lines can stand for gigabytes by aliases of aliases


class PlainScalar(str):
    """A word that stood without quotes, and stays so: `007` is a number in one place and a password in another."""


def quote(text: str) -> str:
    """A string in double quotes."""
    return _UNPRINTABLE.sub(lambda found: f"\\u{ord(found[0]):04x}", _quoted_by_json(text))


def scalar(value: str | int | float | bool | None) -> str:
    """A value as it stands on one line."""
    if isinstance(value, str):
        if (_PLAIN.fullmatch(value) and value not in _KEYWORDS) or isinstance(value, PlainScalar):
            return value
        return quote(value)
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    return repr(value)


def dump_yaml(value: Mapping[str, Any]) -> str:
    """A mapping as a whole YAML text."""
    lines: list[str] = []
    _mapping(lines, value, "", "")
    return "\n".join(lines) + "\n"


def dump_items(values: Sequence[Any]) -> str:
    """The entries of a list as they stand below a top-level key; the pieces of several lists can be joined."""
    lines: list[str] = []
    _list(lines, values, "")
    return "\n".join(lines) + "\n" if lines else ""


def _key(name: str) -> str:
    """A name in a mapping. A longer one would make the whole file unreadable."""
    written = scalar(name)
    if len(written) > MAX_KEY_CHARS:
        raise ConfigError("NameTooLong", f"a name of {len(name)} characters cannot be written: {name[:40]!r}…")
    return written


def _mapping(lines: list[str], value: Mapping[str, Any], indent: str, first: str) -> None:
    """`first` opens the first line, where the mapping is an entry of a list."""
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
    """What a YAML text says. Raises LeftOut for what is none."""
    try:
        if _is_alias_bomb(text):
            raise ConfigError("InvalidYAML", f"{path}: its YAML aliases stand for more than {MAX_YAML_VALUES} values")
        return yaml.load(text, loader)  # noqa: S506 - derives from CSafeLoader
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        at = f" in line {mark.line + 1}" if mark is not None else ""
        raise ConfigError("InvalidYAML", f"{path}: not YAML{at}") from None  # the text itself may be secret


def _is_alias_bomb(text: str) -> bool:
    """Whether it stands for too many values, once each alias is written out. One within itself has no end."""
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
