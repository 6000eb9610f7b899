"""Check what may follow an operand: a range, a subquery, `offset`, `@`, `anchored` and `smoothed`."""

from __future__ import annotations

from prom_operator.config.promql import durations
from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.functions import MATRIX, VECTOR
from prom_operator.config.promql.lexer import Tokens
from prom_operator.config.promql.literals import signed_number

_KEYWORDS = frozenset({"offset", "@", "anchored", "smoothed"})
_SELECTOR, _RANGE, _SUBQUERY, _OTHER = range(4)


def apply_modifiers(tokens: Tokens, ranges: durations.Ranges, type_: str, *, selector: bool) -> str:
    """Read the modifiers of an operand, if any, and return the resulting type."""
    target = _SELECTOR if selector else _OTHER
    given: set[str] = set()
    range_allowed = True
    while (word := tokens.items[tokens.at].lower()) in _KEYWORDS or word[:1] == "[":
        start = tokens.at
        if word[0] != "[":
            if target == _OTHER:
                raise tokens.error(f"{word} must follow a selector or a subquery")
            if word in given and word in ("offset", "@"):
                raise tokens.error(f"{word} must not be given twice")
            range_allowed &= _modifier(tokens, word, given, target)
            continue
        if ranges.is_subquery():
            if type_ != VECTOR:
                raise tokens.error(f"a subquery needs type {VECTOR}, got {type_}", start)
            target = _SUBQUERY
            given = set()
        elif target != _SELECTOR:
            raise tokens.error("a range must follow a selector; for a subquery, add a colon as in [5m:]", start)
        elif not range_allowed:
            raise tokens.error("the range must precede offset and @", start)
        else:
            target = _RANGE
        type_ = MATRIX
    return type_


def _modifier(tokens: Tokens, word: str, given: set[str], target: int) -> bool:
    """Read a modifier and add it to `given`. Return whether a range may still follow."""
    start = tokens.at
    tokens.at += 1
    if word == "offset":
        seconds = durations.offset(tokens)
        if seconds is not None and _is_zero(tokens, seconds):
            return True
        literal = seconds is not None
    elif word == "@":
        tokens.require(Syntax.AT, start)
        literal = _timestamp(tokens)
    else:
        tokens.require(Syntax.RANGE_MODIFIER, start)
        if target == _SUBQUERY:
            raise tokens.error(f"{word} must not follow a subquery", start)
        if given & {"anchored", "smoothed"} - {word}:
            raise tokens.error("anchored and smoothed must not be used together", start)
        given.add(word)
        return True
    given.add(word)
    return not literal and tokens.dialect.version < (3, 15)


def _is_zero(tokens: Tokens, seconds: float) -> bool:
    """Whether Prometheus stores an offset as zero, which it cannot tell from no offset."""
    if tokens.dialect.version < (3, 5):
        return not 0.001 <= abs(seconds) < 2**63 / 1000
    return abs(seconds) < 0.5e-9


def _timestamp(tokens: Tokens) -> bool:
    """Read the time after `@`. Return whether it is a literal."""
    if tokens.items[tokens.at].lower() in ("start", "end"):
        tokens.at += 1
        tokens.expect("(")
        tokens.expect(")")
        return False
    if not signed_number(tokens) < 2**63:
        raise tokens.error("the timestamp is out of range", tokens.at - 1)
    return True
