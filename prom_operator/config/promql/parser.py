"""Parse and type-check a PromQL expression in one pass.

There is no tree: an operand is reduced to its type as soon as it is read. Open parentheses and operators wait on
explicit stacks, so the length of an expression is not limited and its depth does not use the call stack.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple

from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.durations import Ranges
from prom_operator.config.promql.functions import AGGREGATIONS, FUNCTIONS, SCALAR, STRING, VECTOR, Signature
from prom_operator.config.promql.labels import is_reserved, label_list, matchers
from prom_operator.config.promql.lexer import END, Tokens, shown
from prom_operator.config.promql.literals import QUOTES, SIGNS, is_number, number, string
from prom_operator.config.promql.modifiers import apply_modifiers
from prom_operator.config.promql.operators import PRECEDENCE, Operation, read_operator, result_type

MAX_DEPTH = 1000
"""The limit on nested parentheses, including those of calls."""
_GROUPINGS = ("by", "without")
_NOT_METRICS = frozenset({"atan2", "bool", "group_left", "group_right", "ignoring", "on"})
_INFO = FUNCTIONS["info"]


class Parsed(NamedTuple):
    """A valid expression, and where it reads series. Positions are indexes of tokens."""

    tokens: Tokens
    selectors: list[tuple[int, int]]
    """The first and last token of each selector, in order."""
    implicit_selectors: list[int]
    """The calls of info() without a second argument, which select target_info."""


@dataclass(slots=True)
class _Group:
    """The whole expression, or the part inside an open parenthesis."""

    start: int
    signed: bool = False
    """Whether a unary operator precedes it."""
    callee: Signature | None = None
    grouping_may_follow: bool = False
    arguments: int = 0
    operations: list[Operation] = field(default_factory=list)


def parse(expression: str, dialect: Dialect) -> Parsed:
    """Check an expression, or raise PromQLError if a server with that dialect would reject it."""
    parser = _Parser(Tokens(expression, dialect))
    parser.run()
    return parser.parsed


class _Parser:
    def __init__(self, tokens: Tokens) -> None:
        self.tokens = tokens
        self.parsed = Parsed(tokens, [], [])
        self.ranges = Ranges(tokens)
        self.groups = [_Group(0)]

    def run(self) -> None:
        tokens = self.tokens
        groups = self.groups
        type_: str | None = None  # of the operand that was just read
        while True:
            if type_ is None:
                type_ = self._operand()
                continue
            word = tokens.items[tokens.at].lower()
            operations = groups[-1].operations
            precedence = PRECEDENCE.get(word, -1)
            while operations and operations[-1].precedence >= precedence + (word == "^"):  # ^ groups to the right
                type_ = result_type(tokens, operations.pop(), type_)
            if precedence >= 0:
                operations.append(read_operator(tokens, word, type_))
                type_ = None
            elif len(groups) > 1:
                type_ = self._after_group_member(type_)
            elif word == END:
                return
            else:
                raise tokens.unexpected("an operator")

    def _operand(self) -> str | None:
        """Read an operand and return its type, or open a group and return None."""
        tokens = self.tokens
        items = self.tokens.items
        signed = items[tokens.at] in SIGNS
        while items[tokens.at] in SIGNS:
            tokens.at += 1
        start = tokens.at
        token = items[tokens.at]
        if is_number(token):
            number(tokens)
            return self._finish(SCALAR, signed)
        if tokens.is_name(token):
            return self._named(token, signed)
        if token[:1] in QUOTES:
            string(tokens)
            return self._finish(STRING, signed)
        if items[start] == "(":
            return self._open(_Group(start, signed))
        if items[start] != "{":
            raise tokens.unexpected("an expression")
        if not matchers(tokens, named=False):
            raise tokens.error("a selector needs a metric name or a matcher that excludes the empty string", start)
        return self._selector(start, signed)

    def _named(self, name: str, signed: bool) -> str | None:
        """Read an operand that starts with a name: an aggregation, a call or a selector."""
        tokens = self.tokens
        start = self.tokens.at
        word = name.lower() if name.isascii() else name
        following = tokens.items[start + 1].lower()
        if word in _NOT_METRICS or is_reserved(tokens, word):
            raise tokens.unexpected("an expression")
        tokens.at += 1
        if word in AGGREGATIONS and following in ("(", *_GROUPINGS):
            grouped = self._grouping()
            return self._open(_Group(start, signed, AGGREGATIONS[word], grouping_may_follow=not grouped))
        if following == "(":
            if name not in FUNCTIONS:
                raise tokens.error(f"unknown function {shown(name)}", start)
            return self._open(_Group(start, signed, FUNCTIONS[name]))
        if following == "{":
            matchers(tokens, named=True)
        return self._selector(start, signed)

    def _selector(self, start: int, signed: bool) -> str:
        self.parsed.selectors.append((start, self.tokens.at - 1))
        return self._finish(VECTOR, signed, selector=True)

    def _finish(self, type_: str, signed: bool, *, selector: bool = False) -> str:
        """Apply the modifiers and the sign of an operand. A sign affects neither types nor how operands group."""
        type_ = apply_modifiers(self.tokens, self.ranges, type_, selector=selector)
        if signed and type_ not in (SCALAR, VECTOR):
            raise self.tokens.error(f"a sign needs type {SCALAR} or {VECTOR}, got {type_}", self.tokens.at - 1)
        return type_

    def _grouping(self) -> bool:
        """Read `by` or `without` and its labels, if it is next."""
        if self.tokens.items[self.tokens.at].lower() not in _GROUPINGS:
            return False
        self.tokens.at += 1
        label_list(self.tokens)
        return True

    def _open(self, group: _Group) -> str | None:
        tokens = self.tokens
        if len(self.groups) > MAX_DEPTH:
            raise tokens.error(f"more than {MAX_DEPTH} nested parentheses; split the expression with recording rules")
        self.groups.append(group)
        tokens.expect("(")
        if group.callee is None:
            return None
        tokens.require(group.callee.feature, group.start)
        return self._close_call(group.callee) if tokens.accept(")") else None

    def _after_group_member(self, type_: str) -> str | None:
        """Read a comma or a closing parenthesis. Return the type of the next operand, if it has been read."""
        tokens = self.tokens
        group = self.groups[-1]
        callee = group.callee
        if callee is None:
            tokens.expect(")")
            return self._finish(type_, self.groups.pop().signed)
        if tokens.items[tokens.at] not in (",", ")"):
            raise tokens.unexpected('an operator, "," or ")"')
        group.arguments += 1
        if group.arguments <= callee.max_arguments:
            expected = callee.parameters[min(group.arguments, len(callee.parameters)) - 1]
            if type_ != expected:
                problem = f"argument {group.arguments} of {callee.feature.name} needs type {expected}, got {type_}"
                raise tokens.error(problem, group.start)
        if tokens.accept(")"):
            return self._close_call(callee)
        tokens.at += 1
        return self._info_matchers() if callee is _INFO and group.arguments == 1 else None

    def _info_matchers(self) -> str:
        """Read the second argument of info(): just a selector, which has no name and may match the empty string."""
        start = self.tokens.at
        matchers(self.tokens, named=False)
        type_ = self._selector(start, signed=False)
        if self.tokens.items[self.tokens.at] != ")":
            raise self.tokens.unexpected('")"')
        return type_

    def _close_call(self, callee: Signature) -> str:
        group = self.groups.pop()
        if not callee.min_arguments <= group.arguments <= callee.max_arguments:
            bound = (
                f"least {callee.min_arguments}"
                if group.arguments < callee.min_arguments
                else f"most {callee.max_arguments}"
            )
            count = callee.max_arguments if callee.min_arguments == callee.max_arguments else f"at {bound}"
            problem = f"{callee.feature.name} takes {count} argument(s), got {group.arguments}"
            raise self.tokens.error(problem, group.start)
        if callee is _INFO and group.arguments == 1:
            self.parsed.implicit_selectors.append(group.start)
        if group.grouping_may_follow:
            self._grouping()
        return self._finish(callee.result, group.signed)
