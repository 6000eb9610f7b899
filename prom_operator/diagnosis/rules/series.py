"""Whether the selectors of the loaded rules match series, and whether sharding separates those series."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.sdk.control import Diagnosis, Link
from prom_operator.config.errors import ResourceRef
from prom_operator.config.promql.selectors import Selector, vector_selectors
from prom_operator.diagnosis.rules.empty_selectors import Evidence, find_cause
from prom_operator.diagnosis.rules.loading import LoadedRule, Located
from prom_operator.diagnosis.rules.queries import Results, any_series

SERIES = Link("Series")
SHARDS = Link("Shards")
SPLIT_BY_SHARDS = "SplitByShards"
_GLOBAL_VIEW = "Evaluate it with a ThanosRuler that queries all shards."


def selectors_of(rule: LoadedRule) -> list[Selector]:
    """Return the selectors of a rule that are valid queries, which the second argument of info() need not be."""
    return [selector for selector in rule.selectors if vector_selectors(str(selector))]


def first_queries(rules: Sequence[Located]) -> Iterator[str]:
    """Yield the queries that find the empty selectors, and the recording rules without a result."""
    for _, rule in rules:
        yield from map(any_series, selectors_of(rule))
        if not rule.is_alert:
            yield any_series(Selector(rule.name))


def empty_selectors(rules: Sequence[Located], results: Results) -> list[Selector]:
    """Return the selectors that match no series on any shard."""
    return [selector for _, rule in rules for selector in selectors_of(rule) if not results.matches(selector)]


def diagnose_series(rules: Sequence[Located], server: ResourceRef, evidence: Evidence) -> Iterator[Diagnosis]:
    """Explain each empty selector once, the mistakes first. Mistakes with the same remedy are reported together."""
    mistakes: dict[str, dict[str, Diagnosis]] = {}
    notes: dict[str, Diagnosis] = {}
    for path, rule in rules:
        for subject, diagnosis in _diagnose_rule(path, rule, server, evidence):
            group = mistakes.setdefault(diagnosis.remedy, {}) if diagnosis.is_problem else notes
            group.setdefault(subject, diagnosis)
    for first, *others in (group.values() for group in mistakes.values()):
        more = f". The same edit applies to {len(others)} more of its selectors" if others else ""
        yield replace(first, message=first.message + more)
    yield from notes.values()
    if not mistakes and not notes:
        yield SERIES.ok(f"Every selector matches series on {server}")


def _diagnose_rule(
    path: str, rule: LoadedRule, server: ResourceRef, evidence: Evidence
) -> Iterator[tuple[str, Diagnosis]]:
    results = evidence.results
    selectors = selectors_of(rule)
    empty = [selector for selector in selectors if not results.matches(selector)]
    has_fallback = any(selector.role == "alternative" for selector in selectors if selector not in empty)
    for selector in empty:
        cause = find_cause(selector, evidence)
        is_expected = selector.role == "exception" or (selector.role == "alternative" and has_fallback)
        report = SERIES.warning if cause.is_mistake and not is_expected else SERIES.note
        message = f"{selector} in {rule} matches no series on {server}: {cause.text}"
        yield str(selector), report(cause.reason, message, cause.remedy, f"{path}.expr")
    if not empty and not rule.is_alert and rule.health == "ok" and not results.matches(Selector(rule.name)):
        message = f"Every selector of {rule} matches series on {server}, but it has no result"
        remedy = (
            "Unless a comparison filters all out, check that both sides of each operator have the same labels, "
            "and that each range spans at least two scrapes."
        )
        yield path, SERIES.note("NoResult", message, remedy, f"{path}.expr")


def diagnose_shards(rules: Sequence[Located], server: ResourceRef, results: Results) -> Iterator[Diagnosis]:
    """Say what it means for the rules that each of several shards has only the series of its own targets."""
    for path, rule in rules:
        found = [selector for selector in selectors_of(rule) if results.matches(selector)]
        required = [selector for selector in found if selector.role == "required"]
        if required and not any(map(all, zip(*map(results.by_shard, required), strict=True))):
            names = ", ".join(dict.fromkeys(map(str, required)))
            message = f"No shard of {server} has all the series that {rule} combines: {names}"
            yield SHARDS.warning(SPLIT_BY_SHARDS, message, _GLOBAL_VIEW, f"{path}.expr")
        for selector in found:
            if selector.role == "absent" and not all(results.by_shard(selector)):
                message = f"Only some shards of {server} have {selector}, so {rule} finds it absent on the others"
                yield SHARDS.warning(SPLIT_BY_SHARDS, message, _GLOBAL_VIEW, f"{path}.expr")
    yield SHARDS.note(SPLIT_BY_SHARDS, f"Each shard of {server} evaluates the rules on only its own targets")
