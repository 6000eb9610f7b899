"""Parses the matchers of a route or an inhibition rule. Source: Alertmanager, "Configuration", <matcher>."""

from __future__ import annotations

import re
from typing import NamedTuple

from prom_operator.config.alertmanager.context import UTF8_NAMES_SINCE, AlertmanagerContext
from prom_operator.config.alertmanager.templates import go_release
from prom_operator.config.syntax import regex_error

_CLASSIC_ITEM = re.compile(r'(?:\\[\\"]|"(?:\\.|[^"\\])*+(?:"|\\?\Z)|[^,"])*+', re.DOTALL)
_CLASSIC = re.compile(r"\s*+([a-zA-Z_:][a-zA-Z0-9_:]*+)\s*+(=~|=|!=|!~)(.*)", re.DOTALL | re.ASCII)
_CLASSIC_VALUE = re.compile(r'"((?:\\.|[^"\\])*+)"|((?:\\.?|[^"\\])*+)', re.DOTALL)
_ESCAPE = r'\\(?:[abfnrtv\\"]|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})'
_WORD = rf'"(?:{_ESCAPE}|[^"\\\n])*+"|[^\s{{}}!=~,\\"\'`]++'
_UTF8 = re.compile(rf"\s*+({_WORD})\s*+(=~|=|!=|!~)\s*+({_WORD})\s*+(?:,\s*+|\Z)")
_CONTROLS = dict(zip(b"abfnrtv", b"\a\b\f\n\r\t\v", strict=True))
_ESCAPED = str.maketrans({"\\": r"\\", "\n": r"\n", '"': r"\""})
_PLAIN_NAME = re.compile(r"[a-zA-Z_:][a-zA-Z0-9_:]*")
"""The names that need no quotes, with any version."""


class LabelMatcher(NamedTuple):
    """A condition on one label of an alert."""

    name: str
    operator: str
    value: str

    def __str__(self) -> str:
        name = self.name if self.has_plain_name else f'"{self.name.translate(_ESCAPED)}"'
        return f'{name}{self.operator}"{self.value.translate(_ESCAPED)}"'

    @property
    def has_plain_name(self) -> bool:
        """Whether the classic syntax can express it."""
        return _PLAIN_NAME.fullmatch(self.name) is not None

    @property
    def is_regex(self) -> bool:
        """Whether the value is a regular expression."""
        return "~" in self.operator

    @property
    def is_negative(self) -> bool:
        """Whether it matches the labels that differ from the value."""
        return self.operator.startswith("!")


Matchers = list[LabelMatcher]


def matchers_error(text: str, context: AlertmanagerContext) -> str:
    """Return why Alertmanager would reject one entry of `matchers`, or ""."""
    problems = [_regex_problem(matchers, context) for matchers in _readings(text, context)]
    return min(problems, default='must be a matcher such as severity="critical" or team=~"a|b"')


def parse_matchers(text: str, context: AlertmanagerContext) -> Matchers | None:
    """Return the matchers in one entry of `matchers`, or None if Alertmanager would reject it."""
    return next((matchers for matchers in _readings(text, context) if not _regex_problem(matchers, context)), None)


def _readings(text: str, context: AlertmanagerContext) -> list[Matchers]:
    """By default, either syntax will do, and the classic one wins if they disagree."""
    strict = context.version >= UTF8_NAMES_SINCE and "utf8-strict-mode" in context.features
    readings = [*([] if strict else [_classic(text)]), *([_utf8(text)] if context.utf8_names else [])]
    return [matchers for matchers in readings if matchers is not None]


def _regex_problem(matchers: Matchers, context: AlertmanagerContext) -> str:
    regexes = (matcher.value for matcher in matchers if matcher.is_regex)
    return next(filter(None, (regex_error(regex, go_release(context.version)) for regex in regexes)), "")


def _classic(text: str) -> Matchers | None:
    rest = text.removeprefix("{").removesuffix("}")
    items = []
    position = 0
    while position <= len(rest) and (item := _CLASSIC_ITEM.match(rest, position)):
        items.append(item[0])
        position = item.end() + 1
    matchers = []
    for entry in items if items[-1].strip() else items[:-1]:
        matcher = _CLASSIC.fullmatch(entry)
        if matcher is None or (value := _CLASSIC_VALUE.fullmatch(matcher[3].strip())) is None:
            return None
        unescaped = re.sub(r'\\([\\"n])', lambda escape: escape[1].replace("n", "\n"), value[1] or value[2] or "")
        matchers.append(LabelMatcher(matcher[1], matcher[2], unescaped))
    return matchers


def _utf8(text: str) -> Matchers | None:
    rest = text.strip()
    matchers = []
    position = 0
    if rest.startswith("{") and rest.endswith("}"):
        rest = rest[1:-1].strip()
    while position < len(rest):
        if (matcher := _UTF8.match(rest, position)) is None:
            return None
        matchers.append(LabelMatcher(_unquoted(matcher[1]), matcher[2], _unquoted(matcher[3])))
        position = matcher.end()
    return matchers


def _unquoted(word: str) -> str:
    """Read a word that may be a Go string literal."""
    if not word.startswith('"'):
        return word
    return re.sub(_ESCAPE.encode(), _unescaped, word[1:-1].encode(errors="replace")).decode(errors="replace")


def _unescaped(escape: re.Match[bytes]) -> bytes:
    kind = escape[0][1]
    if kind in b"uU":
        return chr(min(int(escape[0][2:], 16), 0x10FFFF)).encode(errors="replace")
    if kind in b"x":
        return bytes([int(escape[0][2:], 16)])
    if kind in b"0123":
        return bytes([int(escape[0][1:], 8)])
    return bytes([_CONTROLS.get(kind, kind)])
