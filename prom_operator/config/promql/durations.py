"""Check the durations in ranges, subqueries and offsets, which may be arithmetic expressions."""

from __future__ import annotations

import re
from collections.abc import Container

from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.lexer import IN_BRACKETS, PromQLError, Tokens
from prom_operator.config.promql.literals import SIGNS, is_number, number

MAX_DEPTH = 32
"""The limit on nested parentheses in one duration, which bounds the recursion."""
MAX_SECONDS = 2**63 / 1e9
_OPERATORS = frozenset("+-*/%^")
_FUNCTIONS = {
    "step": Syntax.STEP, "range": Syntax.RANGE, "min": Syntax.MIN_MAX, "max": Syntax.MIN_MAX,
    "min_of": Syntax.MIN_MAX_OF, "max_of": Syntax.MIN_MAX_OF,
}  # fmt: skip
_READ_AS_COLON = re.compile(r"[a-zA-Z_]")
_EARLY_COMMENT = re.compile(r"[^0-9#]*+#")

Duration = float | None
"""The seconds of a literal, or None for an expression, which Prometheus checks only when it evaluates the rule."""


class Ranges:
    """Checks the brackets of one expression."""

    def __init__(self, tokens: Tokens) -> None:
        self._tokens = tokens
        self._known: dict[str, bool] = {}
        self._has_number = False

    def is_subquery(self) -> bool:
        """Read a token such as `[5m]` or `[1h:5m]`, and return whether it is of the second kind."""
        tokens = self._tokens
        token = tokens.items[tokens.at]
        if token not in self._known:
            try:
                self._known[token] = self._check(Tokens(token, tokens.dialect, IN_BRACKETS))
            except PromQLError as error:
                raise PromQLError(error.problem, tokens.starts[tokens.at] + error.offset) from None
        tokens.at += 1
        return self._known[token]

    def _check(self, inside: Tokens) -> bool:
        inside.expect("[")
        _positive(inside)
        colon = inside.items[inside.at]
        subquery = colon == ":" or (inside.dialect.version < (3, 6) and _READ_AS_COLON.fullmatch(colon) is not None)
        if subquery:
            inside.require(Syntax.SUBQUERY)
            inside.at += 1
            if inside.items[inside.at] != "]":
                _positive(inside)
        inside.expect("]")
        self._check_order(inside)
        return subquery

    def _check_order(self, inside: Tokens) -> None:
        """Prometheus's lexer has different rules before and after the first number in brackets."""
        if comment := _EARLY_COMMENT.match(inside.text):
            raise PromQLError("a comment in brackets must follow a number", comment.end() - 1)
        after_number = False
        for index, token in enumerate(inside.items):
            if is_number(token):
                after_number = self._has_number = True
            elif token == ":" and not self._has_number:  # noqa: S105
                inside.require(Syntax.SUBQUERY_WITHOUT_NUMBER, index)
            elif after_number and token.lower() == "range":
                inside.require(Syntax.RANGE_AFTER_NUMBER, index)


def _positive(tokens: Tokens) -> None:
    start = tokens.at
    seconds = _expression(tokens, 0)
    if seconds is not None and seconds <= 0 and tokens.dialect.has(Syntax.ZERO_DURATION):
        raise tokens.error("the duration must be greater than 0", start)


def offset(tokens: Tokens) -> Duration:
    """Read the duration after `offset`, without its sign if it is a literal.

    In `x offset 5m + 1` the sum belongs to the outer expression, but in `x offset (5m) + 1` to the duration.
    """
    version = tokens.dialect.version
    first = tokens.items[tokens.at]
    second = tokens.items[tokens.at + 1]
    if not tokens.dialect.has(Syntax.SIGNED_DURATION):
        if first == "-":
            tokens.require(Syntax.NEGATIVE_OFFSET)
            tokens.at += 1
        return _operand(tokens, 0)
    if version < (3, 5):
        return _expression(tokens, 0, "^" if first in SIGNS else ())
    if first in SIGNS and second == "(" and version >= (3, 6):
        tokens.at += 2
        seconds = _expression(tokens, 1)
        if seconds is not None:
            tokens.require(Syntax.SIGNED_PARENTHESES, tokens.at - 1)
        return _closed(tokens, seconds)
    if first == "(" or (first in SIGNS and second in ("(", *SIGNS)):
        return _expression(tokens, 0)
    return _operand(tokens, 0)


def _expression(tokens: Tokens, depth: int, operators: Container[str] = _OPERATORS) -> Duration:
    if depth > MAX_DEPTH:
        raise tokens.error(f"more than {MAX_DEPTH} nested parentheses in a duration")
    seconds = _operand(tokens, depth)
    while (operator := tokens.items[tokens.at]) and operator in operators:
        tokens.require(Syntax.DURATION_ARITHMETIC)
        tokens.at += 1
        if _operand(tokens, depth) == 0 and operator in "/%" and tokens.items[tokens.at] != "^":
            raise tokens.error("division by zero", tokens.at - 1)
        seconds = None
    return seconds


def _operand(tokens: Tokens, depth: int) -> Duration:
    sign = 1
    while tokens.items[tokens.at] in SIGNS:
        tokens.require(Syntax.SIGNED_DURATION)
        sign *= -1 if tokens.items[tokens.at] == "-" else 1
        tokens.at += 1
    word = tokens.items[tokens.at].lower()
    seconds: Duration = None
    if word in _FUNCTIONS:
        _call(tokens, word, depth)
    elif word == "(":
        tokens.require(Syntax.DURATION_ARITHMETIC)
        tokens.at += 1
        seconds = _closed(tokens, _expression(tokens, depth + 1))
    else:
        seconds = number(tokens, as_duration=True)
        if seconds > MAX_SECONDS and tokens.dialect.version >= (3, 4):
            raise tokens.error("the duration must not exceed 292y", tokens.at - 1)
    return None if seconds is None else sign * seconds


def _closed(tokens: Tokens, seconds: Duration) -> Duration:
    """Read a closing parenthesis. Since 3.15, a literal in parentheses is an expression."""
    tokens.expect(")")
    return seconds if tokens.dialect.version < (3, 15) else None


def _call(tokens: Tokens, name: str, depth: int) -> None:
    tokens.require(_FUNCTIONS[name])
    tokens.at += 1
    tokens.expect("(")
    if name not in ("step", "range"):
        _expression(tokens, depth + 1)
        tokens.expect(",")
        _expression(tokens, depth + 1)
    tokens.expect(")")
