"""Parses the matchers of a route or an inhibition rule. Source: Alertmanager, "Configuration", <matcher>."""

from __future__ import annotations

import re

from prom_operator.config.alertmanager.context import UTF8_NAMES_SINCE, AlertmanagerContext
from prom_operator.config.alertmanager.templates import go_release
from prom_operator.config.syntax import regex_error

_CLASSIC_ITEM = re.compile(r'(?:\\[\\"]|"(?:\\.|[^"\\])*+(?:"|\\?\Z)|[^,"])*+', re.DOTALL)
_CLASSIC = re.compile(r"\s*+[a-zA-Z_:][a-zA-Z0-9_:]*+\s*+(=~|=|!=|!~)(.*)", re.DOTALL | re.ASCII)
_CLASSIC_VALUE = re.compile(r'"((?:\\.|[^"\\])*+)"|((?:\\.?|[^"\\])*+)', re.DOTALL)
_ESCAPE = r'\\(?:[abfnrtv\\"]|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})'
_WORD = rf'"(?:{_ESCAPE}|[^"\\\n])*+"|[^\s{{}}!=~,\\"\'`]++'
_UTF8 = re.compile(rf"\s*+(?:{_WORD})\s*+(=~|=|!=|!~)\s*+({_WORD})\s*+(?:,\s*+|\Z)")

Matchers = list[tuple[str, str]]
"""The operator and the value of each."""


def matchers_error(text: str, context: AlertmanagerContext) -> str:
    """Return why Alertmanager would reject one entry of `matchers`, or "". By default, either syntax will do."""
    strict = context.version >= UTF8_NAMES_SINCE and "utf8-strict-mode" in context.features
    readings = [*([] if strict else [_classic(text)]), *([_utf8(text)] if context.utf8_names else [])]
    problems = [_regex_problem(matchers, context) for matchers in readings if matchers is not None]
    return min(problems, default='must be a matcher such as severity="critical" or team=~"a|b"')


def _regex_problem(matchers: Matchers, context: AlertmanagerContext) -> str:
    regexes = (value for operator, value in matchers if "~" in operator)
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
        if matcher is None or (value := _CLASSIC_VALUE.fullmatch(matcher[2].strip())) is None:
            return None
        matchers.append((matcher[1], re.sub(r'\\([\\"])', r"\1", value[1] or value[2] or "")))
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
        value = matcher[2][1:-1] if matcher[2].startswith('"') else matcher[2]
        matchers.append((matcher[1], re.sub(_ESCAPE, lambda e: e[0][1] if e[0][1] in '\\"' else "x", value)))
        position = matcher.end()
    return matchers
