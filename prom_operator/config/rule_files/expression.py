"""Validate PromQL expressions for a Prometheus version. One invalid expression fails the whole reload.

Source: Prometheus, CHANGELOG.md and promql/parser.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from itertools import pairwise

import promql_parser

from common.workload.version import Version
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.rule_files.enforcement import EnforcementError, enforce_label
from prom_operator.config.rule_files.parser import parse, tokenize, walk
from prom_operator.config.syntax import regex_error

MAX_ERROR_CHARS = 160  # how much of a parser error is included in a message
MAX_DEPTH = 500
"""Limit on operators plus nested parentheses. The parser takes seconds at 1,000 and crashes the process at 100,000."""
_OPERATORS = frozenset({
    "+", "-", "*", "/", "%", "^", "<", ">", "==", "!=", "<=", ">=", "and", "or", "unless", "atan2",
})  # fmt: skip
_REGEX_OPERATORS = (promql_parser.MatchOp.Re, promql_parser.MatchOp.NotRe)
_SUSPICIOUS = re.compile(r"[=!]~|\bor\b|\bfill|[{,]\s*[\"'`]")
"""Matches syntax that the parser may accept although Prometheus does not."""
EXPERIMENTAL_FEATURE = "promql-experimental-functions"
_SINCE: dict[str, tuple[int, int]] = {
    "absent_over_time": (2, 16), "group": (2, 20), "last_over_time": (2, 26), "sgn": (2, 26), "clamp": (2, 26),
    "present_over_time": (2, 29), "histogram_count": (2, 40), "histogram_sum": (2, 40), "histogram_fraction": (2, 40),
    "histogram_stddev": (2, 47), "histogram_stdvar": (2, 47), "histogram_avg": (2, 51), "first_over_time": (3, 6),
    **dict.fromkeys(("acos", "acosh", "asin", "asinh", "atan", "atanh", "cos", "cosh", "sin", "sinh", "tan", "tanh",
                     "deg", "rad", "pi"), (2, 31)),
}  # fmt: skip
_EXPERIMENTAL: dict[str, tuple[int, int]] = {
    "mad_over_time": (2, 49), "sort_by_label": (2, 49), "sort_by_label_desc": (2, 49), "limitk": (2, 54),
    "limit_ratio": (2, 54), "info": (2, 55), "double_exponential_smoothing": (3, 0),
    **dict.fromkeys(("ts_of_max_over_time", "ts_of_min_over_time", "ts_of_last_over_time"), (3, 5)),
    **dict.fromkeys(("ts_of_first_over_time", "histogram_quantiles", "start", "end", "range", "step"), (3, 6)),
}  # fmt: skip
_RENAMED, _RENAMED_SINCE = "holt_winters", (3, 0)
_UNDERSCORES_SINCE = (2, 54)
_VERSION_DEPENDENT = re.compile(rf"(?i)\d_|\b(?:{'|'.join([*_SINCE, *_EXPERIMENTAL, _RENAMED])})\b")


@lru_cache(maxsize=8192)
def expression_error(expression: str, utf8_names: bool = True) -> str | None:
    """Return why Prometheus would reject an expression, or None."""
    if not expression.strip():
        return "must not be empty"
    if len(expression) > MAX_DEPTH and _depth(expression) > MAX_DEPTH:
        return f"more than {MAX_DEPTH} operators and nested parentheses; split it with recording rules"
    try:
        parsed = parse(expression)
    except ValueError as error:
        return " ".join(str(error).split())[:MAX_ERROR_CHARS]
    return _extension_error(parsed, expression, utf8_names) if _SUSPICIOUS.search(expression) else None


def _depth(expression: str) -> int:
    """Return an upper bound for the depth of the syntax tree."""
    opened = deepest = operators = 0
    for token in tokenize(expression):
        opened += (token.text == "(") - (token.text == ")")
        deepest = max(deepest, opened)
        operators += token.text.lower() in _OPERATORS
    return deepest + operators


def _extension_error(parsed: promql_parser.Expr, expression: str, utf8_names: bool) -> str | None:
    """Detect syntax that only the parser accepts: non-RE2 patterns, `or` between matchers and fill modifiers."""
    found: list[str] = []
    for node in walk(parsed):
        if isinstance(node, promql_parser.VectorSelector):
            patterns = (m.value for m in node.matchers.matchers if m.op in _REGEX_OPERATORS)
            found.extend(problem for pattern in patterns if (problem := regex_error(pattern)) is not None)
            if node.matchers.or_matchers:
                found.append("`or` between label matchers is not valid PromQL")
        if isinstance(node, promql_parser.BinaryExpr) and node.modifier is not None:
            fill = node.modifier.fill_values
            if fill.lhs is not None or fill.rhs is not None:
                found.append("fill modifiers are experimental and not supported")
    if not utf8_names and _has_quoted_names(expression):
        found.append("quoted names require Prometheus 3.0 or later")
    return found[0] if found else None


def _has_quoted_names(expression: str) -> bool:
    """Whether a selector contains a quoted metric or label name."""
    tokens, depth = tokenize(expression), 0
    for before, token in pairwise(tokens):
        depth += (before.text == "{") - (before.text == "}")
        if depth and token.kind == "string" and before.text in ("{", ","):
            return True
    return False


def check_expression(expression: str, path: str, utf8_names: bool = True) -> None:
    """Raise ConfigError if Prometheus would reject the expression."""
    problem = expression_error(expression, utf8_names)
    if problem is not None:
        raise ConfigError("InvalidExpression", f"{path}.expr: {problem}")


def unsupported_syntax(expression: str, version: Version, features: frozenset[str]) -> str | None:
    """Return an error if the expression uses syntax that this version and its features do not support."""
    if not _VERSION_DEPENDENT.search(expression):
        return None
    tokens = tokenize(expression)
    for i, token in enumerate(tokens[:-1]):
        if token.kind == "number" and "_" in token.text and version < _UNDERSCORES_SINCE:
            return f"{token.text} requires Prometheus 2.54 or later; remove the underscores"
        called = tokens[i + 1].text == "(" or tokens[i + 1].text.lower() in ("by", "without")
        if token.kind == "word" and called and not (i and tokens[i - 1].text == "@"):  # as in `x @ start()`
            problem = _unsupported_function(token.text.lower(), version, features)
            if problem is not None:
                return problem
    return None


def _unsupported_function(name: str, version: Version, features: frozenset[str]) -> str | None:
    since = _SINCE.get(name) or _EXPERIMENTAL.get(name, (0, 0))
    if version < since:
        return f"function {name} is not available in Prometheus {version}; it requires at least {since[0]}.{since[1]}"
    if name == _RENAMED and version >= _RENAMED_SINCE:
        return f"function {name} was renamed to double_exponential_smoothing in Prometheus 3.0"
    if name in _EXPERIMENTAL and EXPERIMENTAL_FEATURE not in features:
        return f"function {name} is experimental; add {EXPERIMENTAL_FEATURE} to enableFeatures"
    return None


def enabled_features(context: PrometheusContext) -> frozenset[str]:
    """Return the feature flags that the server runs with."""
    return frozenset(",".join(context.spec.enable_features).split(","))


def checked_expression(
    text: str, path: str, version: Version, features: frozenset[str], enforced: Mapping[str, str]
) -> str:
    """Return the expression of the rule at `path`, restricted to the `enforced` labels, or raise ConfigError."""
    problem = expression_error(text, version >= (3, 0)) or unsupported_syntax(text, version, features)
    if problem is not None:
        raise ConfigError("InvalidExpression", f"{path}.expr: {problem}")
    for label, value in enforced.items():
        try:
            text = enforce_label(text, label, value)
        except EnforcementError:
            raise ConfigError(
                "NotConfined", f"{path}.expr: cannot enforce the namespace label; simplify the expression"
            ) from None
    return text
