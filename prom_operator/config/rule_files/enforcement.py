"""Restrict PromQL expressions to one namespace by adding a label matcher to every selector.

The text is edited in place, which keeps its layout, escapes and comments.
"""

from __future__ import annotations

import json
from collections.abc import Iterator

from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.labels import LEGACY_NAME, MATCH_OPERATORS
from prom_operator.config.promql.lexer import PromQLError, Tokens
from prom_operator.config.promql.parser import Parsed


class EnforcementError(PromQLError):
    """A valid expression cannot be restricted."""


def enforce_label(parsed: Parsed, label: str, value: str) -> str:
    """Restrict an expression to series whose `label` equals `value`, or raise EnforcementError."""
    tokens = parsed.tokens
    if parsed.implicit_selectors:
        # Adding the argument would change the result: info() copies only the labels that it names.
        raise EnforcementError(
            'info() would read target_info of all namespaces; name the labels to add, as in info(up, {zone=~".+"})',
            tokens.starts[parsed.implicit_selectors[0]],
        )
    plain = LEGACY_NAME.fullmatch(label) is not None
    if label == "__name__" or not (plain or tokens.dialect.has(Syntax.QUOTED_NAME)):
        raise EnforcementError(f"{label!r} is not allowed in a matcher; change enforcedNamespaceLabel", 0)
    matcher = f"{label if plain else _quoted(label)}={_quoted(value)}"
    parts = []
    at = 0
    for first, last in parsed.selectors:
        for start, end, text in _edits(tokens, first, last, label, matcher):
            parts += [tokens.text[at:start], text]
            at = end
    return "".join([*parts, tokens.text[at:]])


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _edits(tokens: Tokens, first: int, last: int, label: str, matcher: str) -> Iterator[tuple[int, int, str]]:
    """Yield the (start, end, replacement) edits of one selector, in order.

    The matcher replaces each one with the unquoted name `label`. One with a quoted name stays, and can only narrow
    the selection.
    """
    items = tokens.items
    if first == last:
        yield tokens.end_of(last), tokens.end_of(last), f"{{{matcher}}}"
        return
    existing = [i for i in range(first + 1, last) if items[i] == label and items[i + 1] in MATCH_OPERATORS]
    for index in existing:
        yield tokens.starts[index], tokens.end_of(index + 2), matcher
    if not existing:
        comma = "" if items[last - 1] in ("{", ",") else ","
        yield tokens.starts[last], tokens.starts[last], comma + matcher
