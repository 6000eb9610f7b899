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
"""As in `offset 0s`, which it takes as `offset 0` alone."""
_NEEDS_REWRITE = re.compile(rf"\d_|\bholt_winters\b|`|\b{_ZERO_DURATION.pattern}")
_DIGITS = r"\d+(?:_\d+)*"
_NUMBER = re.compile(
    rf"0[xX]_?[0-9a-fA-F]+(?:_[0-9a-fA-F]+)*|(?:{_DIGITS}(?:\.(?:{_DIGITS})?)?|\.{_DIGITS})(?:[eE][+-]?{_DIGITS})?"
)
_STRING = re.compile(
    r"""(["'])(?:[^\\\n]|\\(?:[abfnrtv\\]|\1|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-3][0-7]{2}))*\1"""
)


class Token(NamedTuple):
    """A piece of an expression."""

    kind: str
    text: str
    start: int
    end: int


def tokenize(expression: str) -> list[Token]:
    """All but spaces and comments, and one more at the end."""
    found = _TOKEN.finditer(expression)
    tokens = [Token(str(m.lastgroup), m[0], m.start(), m.end()) for m in found if m.lastgroup != "space"]
    return [*tokens, Token("end", "", -1, -1)]


def parse(expression: str) -> promql_parser.Expr:
    """What an expression says. Raises ValueError for one that is no PromQL."""
    result = _rewrite_for_parser(expression)
    try:
        return _parse_safely(result)
    except ValueError:
        plain = _escape_patterns(result)
        if plain is None:
            raise
        return _parse_safely(plain)


def walk(expression: promql_parser.Expr) -> Iterator[promql_parser.Expr]:
    """It and all that is within it.

    The parser's own `walk` copies at each node what is below: two hundred operators took it half a minute.
    """
    waiting: list[Any] = [expression]
    while waiting:
        node = waiting.pop()
        match node:
            case promql_parser.BinaryExpr():
                waiting += (node.rhs, node.lhs)
            case promql_parser.AggregateExpr():
                waiting += (node.expr, node.param)
            case promql_parser.Call():
                waiting += reversed(node.args)
            case promql_parser.ParenExpr() | promql_parser.UnaryExpr() | promql_parser.SubqueryExpr():
                waiting.append(node.expr)
            case promql_parser.MatrixSelector():
                waiting.append(node.vector_selector)
        if isinstance(node, promql_parser.Expr):
            yield node


def _parse_safely(expression: str) -> promql_parser.Expr:
    try:
        return promql_parser.parse(expression)
    except (KeyboardInterrupt, SystemExit):
        raise
    except BaseException as error:  # where the parser panics, as over `x[1e30]`, no `except Exception` would see it
        raise ValueError(str(error)) from None


def _rewrite_for_parser(expression: str) -> str:
    """Numbers without underscores, no time without its unit, raw strings with escapes, and the name that `holt_winters`
    has in Prometheus 3.
    """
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
    """Patterns that RE2 takes as ones that are found everywhere: the parser asks another library, which refuses some.

    None where there is none, or where one is wrong. Each stays what it is to whoever compares, and matches nothing at
    all only where it did before: a selector must not match everything.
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
    """What a string says; None for one with an escape that Prometheus does not know."""
    try:
        return str(ast.literal_eval(token.text)) if _STRING.fullmatch(token.text) else None
    except SyntaxError:  # no character has that number, or Python takes a raw one for the end of the line
        return None
