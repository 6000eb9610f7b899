"""Check binary operators and their modifiers."""

from __future__ import annotations

from typing import NamedTuple

from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.functions import SCALAR, VECTOR
from prom_operator.config.promql.labels import label_list
from prom_operator.config.promql.lexer import Tokens
from prom_operator.config.promql.literals import signed_number

_SET_OPERATORS = ("or", "and", "unless")
_COMPARISONS = ("==", "!=", "<", "<=", ">", ">=")
_LEVELS = (("or",), ("and", "unless"), (*_COMPARISONS, "</", ">/"), ("+", "-"), ("*", "/", "%", "atan2"), ("^",))
PRECEDENCE = {operator: level for level, operators in enumerate(_LEVELS) for operator in operators}
_FEATURES = {"atan2": Syntax.ATAN2, "</": Syntax.TRIM, ">/": Syntax.TRIM}
_FILLS = {"fill": "", "fill_left": "fill_right", "fill_right": "fill_left"}
"""The fill modifiers, each with the one that may follow it."""


class Operation(NamedTuple):
    """An operator that waits for its right operand."""

    precedence: int
    left: str
    position: int
    needs_bool: bool
    vectors_only: str
    """The operator or modifier, if any, that does not allow a scalar operand."""


def read_operator(tokens: Tokens, operator: str, left: str) -> Operation:
    """Read an operator and its modifiers."""
    start = tokens.at
    if operator in _FEATURES:
        tokens.require(_FEATURES[operator])
    tokens.at += 1
    is_set = operator in _SET_OPERATORS
    needs_bool = operator in _COMPARISONS
    vectors_only = operator if is_set else ""
    word = tokens.items[tokens.at].lower()
    if word == "bool":
        if not needs_bool:
            raise tokens.error("bool must follow a comparison operator")
        needs_bool = False
        tokens.at += 1
        word = tokens.items[tokens.at].lower()
    if word in ("on", "ignoring"):
        vectors_only = word if _matching(tokens, word, is_set) else vectors_only
        word = tokens.items[tokens.at].lower()
    if word in _FILLS and _fill(tokens, word):
        if is_set:
            raise tokens.error(f"{operator} does not allow {word}", start)
        if _FILLS[word]:
            _fill(tokens, _FILLS[word])
        vectors_only = word
    return Operation(PRECEDENCE[operator], left, start, needs_bool, vectors_only)


def _matching(tokens: Tokens, keyword: str, is_set: bool) -> bool:
    """Read `on` or `ignoring` and any group modifier. Return whether it lists a label."""
    tokens.at += 1
    labels = label_list(tokens)
    start = tokens.at
    group = tokens.items[tokens.at].lower()
    if group in ("group_left", "group_right"):
        if is_set:
            raise tokens.error(f"and, or and unless do not allow {group}")
        tokens.at += 1
        if tokens.items[tokens.at] == "(" and label_list(tokens) & labels and keyword == "on":
            raise tokens.error(f"a label must not be in both on and {group}", start)
    return bool(labels)


def _fill(tokens: Tokens, word: str) -> bool:
    """Read a fill modifier if it is next. Without a parenthesis, the word is a metric name."""
    at = tokens.at
    if tokens.items[at].lower() != word or tokens.items[at + 1] != "(":
        return False
    tokens.require(Syntax.FILL)
    if "#" in tokens.text[tokens.end_of(at) : tokens.starts[at + 1]]:
        raise tokens.error(f"a comment must not follow {word}")
    tokens.at += 2
    signed_number(tokens)
    tokens.expect(")")
    return True


def result_type(tokens: Tokens, operation: Operation, right: str) -> str:
    """Check the operands of an operation, and return its type."""
    _, left, index, needs_bool, vectors_only = operation
    if left == right == VECTOR:
        return VECTOR
    for type_ in (left, right):
        if type_ not in (SCALAR, VECTOR):
            raise tokens.error(f"{tokens.items[index]} needs type {SCALAR} or {VECTOR}, got {type_}", index)
    if vectors_only:
        raise tokens.error(f"{vectors_only} needs type {VECTOR} on both sides, got {SCALAR}", index)
    if left != right:
        return VECTOR
    if needs_bool:
        raise tokens.error("a comparison of two scalars needs the bool modifier", index)
    return SCALAR
