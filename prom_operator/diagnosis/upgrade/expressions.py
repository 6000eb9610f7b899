"""The rules whose expressions mean something else in Prometheus 3."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from functools import lru_cache
from itertools import pairwise

from msgspec.structs import replace

from common.sdk import Version, format_names
from common.sdk.control import Diagnosis
from prom_operator.config.promql.dialect import Dialect
from prom_operator.config.promql.lexer import Tokens
from prom_operator.config.promql.selectors import Matcher, vector_selectors
from prom_operator.config.regexp.matching import Undecided
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.config.syntax import duration_ms
from prom_operator.diagnosis.upgrade.bounds import BOUND_LABELS, both_forms, lost_bound, normalized
from prom_operator.diagnosis.upgrade.changes import BREAKING_CHANGES, UPGRADE, Change

_NAMES_BOUND = re.compile(r"\b(?:le|quantile)\b")
_HAS_SUBQUERY = re.compile(r"\[[^\[\]:]*+:")
"""Both spare most expressions the parser, because a held upgrade is checked in every reconcile."""
_NEED_TWO_SAMPLES = frozenset({
    "rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear", "changes", "resets",
    "double_exponential_smoothing",
})  # fmt: skip


def changed_rules(rule_sets: Sequence[SelectedRule], evaluation_ms: int) -> Iterator[Change]:
    """Yield one change for all rules of a PrometheusRule that need the same edit."""
    rules = (rule for item in rule_sets for group in item.spec.groups for rule in group.rules)
    assigned = {(rule.record, label) for rule in rules for label in BOUND_LABELS if label in rule.labels}
    for item in rule_sets:
        affected: dict[Diagnosis, list[tuple[str, str]]] = defaultdict(list)
        for i, group in enumerate(item.spec.groups):
            for j, rule in enumerate(group.rules):
                expression = str(rule.expr)
                for found in dict.fromkeys((*_matchers(expression, assigned), *_subqueries(expression, evaluation_ms))):
                    affected[found].append((rule.record or rule.alert, f"spec.groups[{i}].rules[{j}].expr"))
        for found, places in affected.items():
            message = f"in rule {format_names([name for name, _ in places], 3)}, {found.message}"
            yield Change(item.ref, replace(found, message=message, field=places[0][1]))


def _matchers(expression: str, assigned: Container[tuple[str, str]]) -> Iterator[Diagnosis]:
    """A label that a recording rule has `assigned` to its metric is not rewritten."""
    if not _NAMES_BOUND.search(expression):
        return
    for selector in vector_selectors(expression):
        for matcher in selector.matchers:
            is_rewritten = matcher.label in BOUND_LABELS and (selector.metric, matcher.label) not in assigned
            if is_rewritten and (found := _matcher(matcher)) is not None:
                yield found


@lru_cache(maxsize=1024)
def _matcher(matcher: Matcher) -> Diagnosis | None:
    is_pattern = matcher.operator.endswith("~")
    try:
        old = lost_bound(matcher.value) if is_pattern else matcher.value
    except Undecided as error:
        return UPGRADE.not_checked(f"the matcher of {matcher.label} was not checked, because {error}")
    if old is None or normalized(old) == old:
        return None
    message = f'{matcher} misses "{normalized(old)}", which Prometheus 3 stores instead of "{old}"'
    operator = "!~" if matcher.operator.startswith("!") else "=~"
    example = Matcher(matcher.label, operator, both_forms(old))
    return UPGRADE.failed(
        BREAKING_CHANGES, message, f"Match both forms, as in {example}." if is_pattern else f"Write {example}."
    )


def _subqueries(expression: str, evaluation_ms: int) -> Iterator[Diagnosis]:
    """A range no longer includes its start, so one that is as long as its step never has two samples."""
    words = Tokens(expression, Dialect(Version(3, 0, 0), frozenset())).items if _HAS_SUBQUERY.search(expression) else []
    callees: list[str] = []
    for previous, word in pairwise(["", *words]):
        if word == "(":
            callees.append(previous)
        elif word == ")" and callees:
            callees.pop()
        elif word.startswith("[") and ":" in word and callees and callees[-1] in _NEED_TWO_SAMPLES:
            length, _, step = (part.strip() for part in word[1:-1].partition(":"))
            step_ms = duration_ms(step) if step else evaluation_ms
            if step_ms and duration_ms(length) == step_ms:
                doubled = f"{2 * step_ms // 1000}s" if step_ms % 500 == 0 else f"{2 * step_ms}ms"
                message = f"{callees[-1]}() gets only one sample from the subquery [{length}:{step}] in Prometheus 3"
                yield UPGRADE.failed(BREAKING_CHANGES, message, f"Write [{doubled}:{step}].")
