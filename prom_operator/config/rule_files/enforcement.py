"""Restrict PromQL expressions to one namespace by adding a label matcher to every selector.

The text is edited in place because the parser's formatter loses escapes and comments. The parser then verifies that the
result equals the original expression with the matcher in each selector.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import promql_parser

from prom_operator.config.rule_files.parser import Token, parse, tokenize, walk

_OPERATORS = frozenset({"and", "or", "unless", "atan2"})
_GROUP_MODIFIERS = frozenset({"group_left", "group_right"})
_LABEL_LIST_KEYWORDS = _GROUP_MODIFIERS | {"by", "without", "on", "ignoring"}
"""Keywords followed by a label list, which is optional for the group modifiers."""
_NUMBERS = frozenset({"inf", "nan"})


class EnforcementError(Exception):
    """The selectors of an expression could not be located reliably."""


@lru_cache(maxsize=8192)
def enforce_label(expression: str, label: str, value: str) -> str:
    """Restrict a valid expression to series whose `label` equals `value`, or raise EnforcementError."""
    matcher = f'{label}="{value}"'
    new, at = [], 0
    for start, end, text in sorted(_edits(tokenize(expression), label, matcher)):
        new += [expression[at:start], text]
        at = end
    rewritten = "".join([*new, expression[at:]])
    if not _is_equivalent(rewritten, expression, label, value):
        raise EnforcementError
    return rewritten


def _edits(tokens: list[Token], label: str, matcher: str) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, replacement) edits. A selector can appear only where an operand is expected."""
    at, operand = 0, True
    while tokens[at].kind != "end":
        token, after = tokens[at], tokens[at + 1]
        word = token.text.lower() if token.kind == "word" else ""
        at += 1
        if word in _LABEL_LIST_KEYWORDS and after.text == "(":
            while tokens[at].text != ")":
                at += 1
            at += 1
        elif word in _GROUP_MODIFIERS:
            continue
        elif token.text == "{" or (after.text == "{" and word and operand):
            opened = at if token.text == "{" else at + 1
            closed = next(i for i in range(opened, len(tokens)) if tokens[i].text == "}")
            yield from _matcher_edits(tokens[opened : closed + 1], label, matcher)
            at, operand = closed + 1, False
        elif word and operand:
            called = after.text == "(" or after.text.lower() in ("by", "without")
            if not called and word not in _NUMBERS and word != "bool":
                yield token.end, token.end, f"{{{matcher}}}"
            operand = called or word == "bool"
        elif word:
            operand = word in _OPERATORS
            at += word == "offset" and after.text in "+-"
        elif token.text == "@":
            at += 3 if after.kind == "word" else 1 + (after.text in "+-")  # start(), end() or a timestamp
            operand = False
        else:
            operand = token.kind == "sign" and token.text != ")"


def _matcher_edits(tokens: list[Token], label: str, matcher: str) -> Iterator[tuple[int, int, str]]:
    """Add the matcher inside braces, replacing any matcher for `label`. `tokens` ends with the closing brace."""
    existing = False
    for name, sign, value in zip(tokens, tokens[1:], tokens[2:], strict=False):
        if name.text == label and sign.text in ("=", "!=", "=~", "!~"):
            existing = True
            yield name.start, value.end, matcher
    if not existing:
        comma = "," if len(tokens) > 1 and tokens[-2].text != "," else ""
        yield tokens[-1].start, tokens[-1].start, comma + matcher


def _is_equivalent(rewritten: str, original: str, label: str, value: str) -> bool:
    """Whether both expressions parse identically, except that every new selector has the matcher."""
    try:
        new, old = parse(rewritten), parse(original)
    except ValueError:
        return False
    desired = (str(promql_parser.MatchOp.Equal), label, value)
    before = [_without_label(_signature(node), label) for node in walk(old)]
    after = [_signature(node) for node in walk(new)]
    return before == [_without_label(node, label) for node in after] and all(
        node[0] != "VectorSelector" or desired in node[2] for node in after
    )


def _signature(node: promql_parser.Expr) -> Any:
    """Return the node type and, for a selector, its name and matchers."""
    if isinstance(node, promql_parser.VectorSelector):
        return ("VectorSelector", node.name, [(str(m.op), m.name, m.value) for m in node.matchers.matchers])
    return (type(node).__name__,)


def _without_label(node: Any, label: str) -> Any:
    return (*node[:2], [m for m in node[2] if m[1] != label]) if len(node) == 3 else node
