"""Check label matchers and lists of label names."""

from __future__ import annotations

import re

from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.lexer import Tokens, shown
from prom_operator.config.promql.literals import QUOTES, is_utf8, string
from prom_operator.config.regexp.parser import RegexError, matches_empty
from prom_operator.config.syntax import prometheus_go

MATCH_OPERATORS = frozenset({"=", "!=", "=~", "!~"})
LEGACY_NAME = re.compile(r"[a-zA-Z_][a-zA-Z0-9_]*")
_NOT_LABELS = frozenset({"without", "inf", "nan"})
_ALTERNATIVES = re.compile(r"[^\\.+*?()\[\]{}^$]*")
"""Prometheus does not parse a pattern such as `a|b` as a regular expression."""


def matchers(tokens: Tokens, *, named: bool) -> bool:
    """Read matchers in braces, which follow a metric name if `named`. Return whether one excludes the empty string."""
    items = tokens.items
    selective = False
    tokens.expect("{")
    while items[tokens.at] != "}":
        start = tokens.at
        name = items[tokens.at]
        quoted = name[:1] in QUOTES
        if quoted:
            tokens.require(Syntax.QUOTED_NAME)
            name = string(tokens)
        elif ":" not in name and tokens.is_name(name):
            tokens.at += 1
        else:
            raise tokens.unexpected('a label name or "}"')
        operator = items[tokens.at]
        if operator in MATCH_OPERATORS:
            tokens.at += 1
            value = string(tokens)
            empty = _regex_matches_empty(tokens, value) if operator[-1] == "~" else not value
            selective |= empty == (operator[0] == "!")
        elif quoted:
            selective |= bool(name)
            name = "__name__"
        else:
            raise tokens.unexpected("=, !=, =~ or !~")
        if named and name == "__name__":
            raise tokens.error("the metric name must not be set twice", start)
        if items[tokens.at] == ",":
            tokens.at += 1
        elif items[tokens.at] != "}":
            raise tokens.unexpected('"," or "}"')
    tokens.at += 1
    return selective


def _regex_matches_empty(tokens: Tokens, pattern: str) -> bool:
    """Check the pattern that was just read."""
    dialect = tokens.dialect
    index = tokens.at - 1
    if _ALTERNATIVES.fullmatch(pattern):
        if not is_utf8(pattern):
            tokens.require(Syntax.REGEX_BYTES, index)
        return "" in pattern.split("|")
    # Matchers use a copy of Go's package, which Prometheus last updated to that of Go 1.22.
    go = min(prometheus_go(dialect.version), (1, 22) if dialect.has(Syntax.REGEX_SHORT_NAMED_GROUP) else (1, 21))
    try:
        if not is_utf8(pattern):
            raise RegexError("invalid UTF-8")
        if r"\Q" in pattern and not dialect.has(Syntax.REGEX_OPEN_QUOTE):
            matches_empty(f"(?:{pattern})", go)
        return matches_empty(pattern, go)
    except RegexError as error:
        raise tokens.error(f"regex {shown(pattern)}: {error}", index) from None


def label_list(tokens: Tokens) -> set[str]:
    """Read the names in parentheses after a keyword such as `by` or `on`."""
    names: set[str] = set()
    tokens.expect("(")
    while not tokens.accept(")"):
        names.add(_label(tokens))
        if not tokens.accept(",") and tokens.items[tokens.at] != ")":
            raise tokens.unexpected('"," or ")"')
    return names


def _label(tokens: Tokens) -> str:
    start = tokens.at
    name = tokens.items[tokens.at]
    if name[:1] in QUOTES:
        tokens.require(Syntax.QUOTED_GROUPING)
        name = string(tokens)
        if not name or not is_utf8(name):
            raise tokens.error(f"{shown(name)} is not a valid label name", start)
    elif tokens.is_name(name) and name.lower() not in _NOT_LABELS and not is_reserved(tokens, name):
        if ":" in name and tokens.dialect.has(Syntax.UNQUOTED_UTF8):
            raise tokens.error(f"the label name {shown(name)} must be quoted")
        tokens.at += 1
    else:
        raise tokens.unexpected('a label name or ")"')
    if not LEGACY_NAME.fullmatch(name):
        tokens.require(Syntax.UTF8_GROUPING, start)
    return name


def is_reserved(tokens: Tokens, name: str) -> bool:
    """Whether a name is one of those that two releases reserved by mistake."""
    return (3, 7) <= tokens.dialect.version < (3, 7, 2) and name.lower() in ("anchored", "smoothed")
