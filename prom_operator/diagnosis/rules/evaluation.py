"""The likely cause of each evaluation error. The texts are those of promql/engine.go and rules/ in Prometheus."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from common.sdk.control import Diagnosis, Link
from prom_operator.config.errors import ResourceRef
from prom_operator.config.promql.selectors import quoted, vector_selectors
from prom_operator.diagnosis.rules.loading import Located

EVALUATION = Link("Evaluation")
RULE_FAILS = "RuleEvaluationFailed"
MAX_ERROR_CHARS = 400
_DUPLICATES = re.compile(r"on the (left|right) hand-side of the operation: \[(\{.*?\}), (\{.*\})\];")
_URL = re.compile(r"\b(https?://)(?:[^\s/\"]*@)?([^\s/\"?]*)[^\s\"]*")
_SCRAPE_LABELS = frozenset({"job", "service", "endpoint"})
_CHEAPER = "Shorten its range, narrow its selectors, or compute it from a recording rule over a shorter range."
_CAUSES = (
    (
        "many-to-many matching not allowed",
        "one side of an operator has several series with the same matching labels",
        "Aggregate that side with `max by (...)` over the matching labels.",
    ),
    (
        "many-to-one matching must be explicit",
        "several series on one side of an operator match the same series on the other",
        "Add group_left or group_right to the operator, or aggregate that side.",
    ),
    (
        "grouping labels must ensure unique matches",
        "an operator gives several results the same labels",
        "Do not list a label in group_left or group_right that distinguishes the series of the larger side.",
    ),
    (
        "same labelset after applying",
        "several results have the same labels once the rule has set its own",
        "Do not overwrite a label that distinguishes the results, or aggregate them first.",
    ),
    (
        "vector cannot contain metrics with the same labelset",
        "several series have the same labels once a function has dropped the metric name or replaced a label",
        "Select one metric at a time, or keep a label that distinguishes the series.",
    ),
    ("exceeded limit of", "it has more results than its group allows", "Raise the group's limit, or aggregate more."),
    ("too many samples", "it needs more samples than the server allows one query", _CHEAPER),
    ("query timed out", "it takes longer than the server allows one query", _CHEAPER),
    (
        "no query API server reachable",
        "none of the query endpoints answered it",
        "Check spec.queryEndpoints or spec.queryConfig of the ThanosRuler. Its log has each endpoint's error.",
    ),
)


def diagnose_evaluation(rules: Iterable[Located], server: ResourceRef, *, quotes: bool = True) -> Iterator[Diagnosis]:
    """Yield a diagnosis for each rule whose last evaluation failed. A rule may be given once for each pod.

    Without `quotes`, it has no label values and no text of the server, for a reader who may not query that server.
    """
    reported: set[str] = set()
    for path, rule in rules:
        if rule.health == "err" and path not in reported:
            reported.add(path)
            cause, remedy = _explain(rule.last_error, quotes=quotes)
            yield EVALUATION.failed(RULE_FAILS, f"{server} fails to evaluate {rule}: {cause}", remedy, f"{path}.expr")


def _explain(error: str, *, quotes: bool) -> tuple[str, str]:
    if (duplicates := _explain_duplicates(error, quotes=quotes)) is not None:
        return duplicates
    for text, cause, remedy in _CAUSES:
        if text in error:
            return cause, remedy
    if not quotes:
        return "the error has no known cause", "Run `triad why` for the PrometheusRule to read it."
    # The error of a remote read or a Thanos query has its URL, which can hold credentials.
    return _URL.sub(r"\1\2", error[: MAX_ERROR_CHARS * 10])[:MAX_ERROR_CHARS], "Run the expression as a query."


def _explain_duplicates(error: str, *, quotes: bool) -> tuple[str, str] | None:
    """Name the labels in which the two series of a many-to-many error differ."""
    found = _DUPLICATES.search(error)
    pair = vector_selectors(f"{found[2]} + {found[3]}") if found else []
    if found is None or len(pair) != 2:
        return None
    first, second = ({matcher.label: matcher.value for matcher in series.matchers} for series in pair)
    labels = sorted(label for label in first | second if first.get(label) != second.get(label))
    if not labels:
        return None
    values = sorted(quoted(series.get(labels[0], "")) for series in (first, second))
    cause = (
        f"the {found[1]} side of an operator has two {pair[0].metric or 'matching'} series where it needs one; "
        f"they differ in {', '.join(labels)}"
    )
    if quotes:
        cause += f" ({labels[0]} is {' and '.join(values)})"
    if _SCRAPE_LABELS.issuperset(labels) and "instance" in first:
        return cause, "The same target is scraped twice. Delete the extra Service or monitor."
    return cause, f"Aggregate that side with `max without ({', '.join(labels)}) (...)`, or select one of them."
