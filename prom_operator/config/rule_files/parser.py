"""Tokenize PromQL, and wrap the parser library so that it accepts what Prometheus accepts."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, NamedTuple

import promql_parser
import re2

from prom_operator.config.syntax import regex_error

_TOKEN = re.compile(
    r"""(?P<space>\s+|\#[^\n]*)
    |(?P<string>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)
    |(?P<range>\[[^\]]*\])
    |(?P<number>0[xX][0-9a-fA-F_]+|(?:\d+(?:ms|[smhdwy]))+|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][+-]?\d[\d_]*)?)
    |(?P<word>[a-zA-Z_:][a-zA-Z0-9_:]*)
    |(?P<sign>=~|!~|!=|==|<=|>=|.)""",
    re.VERBOSE | re.DOTALL,
)
_ZERO_DURATION = re.compile(r"(?:0+(?:ms|[smhdwy]))+")
"""The parser rejects `offset 0s` but accepts `offset 0`."""
_NEEDS_REWRITE = re.compile(rf"\d_|\bholt_winters\b|`|\b{_ZERO_DURATION.pattern}")
_DIGITS = r"\d+(?:_\d+)*"
_NUMBER = re.compile(
    rf"0[xX]_?[0-9a-fA-F]+(?:_[0-9a-fA-F]+)*|(?:{_DIGITS}(?:\.(?:{_DIGITS})?)?|\.{_DIGITS})(?:[eE][+-]?{_DIGITS})?"
)
_STRING = re.compile(
    r"""(["'])(?:[^\\\n]|\\(?:[abfnrtv\\]|\1|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-3][0-7]{2}))*\1"""
)


class Token(NamedTuple):
    """A token and its position in the expression."""

    kind: str
    text: str
    start: int
    end: int


def tokenize(expression: str) -> list[Token]:
    """Return the tokens without whitespace and comments, followed by an `end` token."""
    found = _TOKEN.finditer(expression)
    tokens = [Token(str(m.lastgroup), m[0], m.start(), m.end()) for m in found if m.lastgroup != "space"]
    return [*tokens, Token("end", "", -1, -1)]


def parse(expression: str) -> promql_parser.Expr:
    """Parse an expression, or raise ValueError if it is not valid PromQL."""
    result = _rewrite_for_parser(expression)
    try:
        return _parse_safely(result)
    except ValueError:
        plain = _escape_patterns(result)
        if plain is None:
            raise
        return _parse_safely(plain)


def walk(expression: promql_parser.Expr) -> Iterator[promql_parser.Expr]:
    """Yield a node and all its descendants.

    The library's `walk` copies the subtree at every node, which takes 30 seconds for 200 operators.
    """
    stack: list[Any] = [expression]
    while stack:
        node = stack.pop()
        match node:
            case promql_parser.BinaryExpr():
                stack += (node.rhs, node.lhs)
            case promql_parser.AggregateExpr():
                stack += (node.expr, node.param)
            case promql_parser.Call():
                stack += reversed(node.args)
            case promql_parser.ParenExpr() | promql_parser.UnaryExpr() | promql_parser.SubqueryExpr():
                stack.append(node.expr)
            case promql_parser.MatrixSelector():
                stack.append(node.vector_selector)
        if isinstance(node, promql_parser.Expr):
            yield node


def _parse_safely(expression: str) -> promql_parser.Expr:
    try:
        return promql_parser.parse(expression)
    except (KeyboardInterrupt, SystemExit):
        raise
    except BaseException as error:  # a Rust panic, as for `x[1e30]`, does not derive from Exception
        raise ValueError(str(error)) from None


def _rewrite_for_parser(expression: str) -> str:
    """Rewrite what the parser rejects: underscores in numbers, zero durations, raw strings and `holt_winters`."""
    if not _NEEDS_REWRITE.search(expression):
        return expression
    result, at = "", 0
    tokens = tokenize(expression)
    for token, after in pairwise(tokens):
        text = token.text
        if text == "holt_winters" and after.text == "(":
            text = "double_exponential_smoothing"
        elif token.kind == "string" and text[0] == "`":
            text = json.dumps(text[1:-1], ensure_ascii=False)
        elif token.kind == "number" and _ZERO_DURATION.fullmatch(text):
            text = "0"
        elif token.kind == "number" and _NUMBER.fullmatch(text) and (after.kind != "word" or after.start > token.end):
            text = text.replace("_", "")
        result += expression[at : token.start] + text
        at = token.end
    return result + expression[at:]


def _escape_patterns(expression: str) -> str | None:
    """Escape valid RE2 patterns, some of which the parser's regex library rejects.

    Returns None if there is no pattern or one is invalid. Distinct patterns stay distinct, and each matches the empty
    string only if the original does, because a selector needs a matcher that excludes the empty string.
    """
    result, at = "", 0
    for sign, token in pairwise(tokenize(expression)):
        if sign.text in ("=~", "!~") and token.kind == "string":
            pattern = _unquote(token)
            if pattern is None or regex_error(pattern) is not None:
                return None
            plain = re.sub(r"\W", lambda found: f"\\x{{{ord(found[0]):x}}}", pattern)
            if re2.fullmatch(f"(?s:{pattern})", "") is not None:
                plain = f"(?:{plain})?"
            result += expression[at : token.start] + json.dumps(plain, ensure_ascii=False)
            at = token.end
    return result + expression[at:] if result else None


def _unquote(token: Token) -> str | None:
    """Return the value of a string token, or None if it has an escape that Prometheus rejects."""
    try:
        return str(ast.literal_eval(token.text)) if _STRING.fullmatch(token.text) else None
    except SyntaxError:  # an invalid code point, or a raw character that Python treats as a line ending
        return None
