"""Why a selector matches no series, and whether that is evidently a mistake.

Most empty selectors are healthy: they select a failure that has not happened, or a component that is not installed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from prom_operator.config.promql.selectors import Matcher, Selector, quoted
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.diagnosis.rules.enforcement import exemption
from prom_operator.diagnosis.rules.queries import Results, any_series, values_instead
from prom_operator.diagnosis.rules.spelling import by_similarity, intended_metric, intended_value, nearest_metric

NAMES_LOOKBACK_HOURS = 24
MAX_VALUES_SHOWN = 5
_ALERT_METRICS = ("ALERTS", "ALERTS_FOR_STATE")
_NO_METRIC = "MetricNotFound"
_NO_LABEL = "LabelNotFound"
_NO_VALUE = "LabelValueNotFound"
_NO_SERIES = "NoSeries"


class Cause(NamedTuple):
    """Why a selector is empty."""

    reason: str
    text: str
    remedy: str = ""
    is_mistake: bool = False


@dataclass(frozen=True)
class Evidence:
    """What is known about the series that one PrometheusRule reads on one server."""

    source: SelectedRule
    enforced_label: str
    external_labels: Collection[str]
    recorded: Collection[str]
    """The metrics that the server's recording rules produce."""
    results: Results
    metric_names: Collection[str]
    """Those of the last NAMES_LOOKBACK_HOURS. They are needed only if a metric has no series."""


def follow_up_queries(selector: Selector) -> Iterator[str]:
    """Yield the queries whose results `find_cause` needs for a selector whose metric has series."""
    for matcher in selector.matchers:
        yield values_instead(selector, matcher)
        yield from (any_series(_relabeled(selector, matcher, label)) for label in _other_names(matcher))


def find_cause(selector: Selector, evidence: Evidence) -> Cause:
    """Explain a selector that is empty on every shard."""
    if not selector.metric:
        return Cause(_NO_SERIES, "the server has none with these labels")
    if selector.metric in _ALERT_METRICS:
        return Cause(_NO_SERIES, "no such alert is active")
    if not evidence.results.matches(Selector(selector.metric)):
        return _missing_metric(selector.metric, evidence)
    # The enforced matcher comes last, because it excludes something from nearly every selector.
    matchers = sorted(selector.matchers, key=lambda matcher: matcher.label == evidence.enforced_label)
    causes = [_blame(selector, matcher, evidence) for matcher in matchers if evidence.results.values(selector, matcher)]
    several = Cause(_NO_SERIES, "the metric has series, but more than one matcher excludes each of them")
    return max(causes, key=lambda cause: cause.is_mistake, default=several)


def _missing_metric(metric: str, evidence: Evidence) -> Cause:
    if metric in evidence.recorded:
        return Cause(_NO_SERIES, "the recording rule that produces it has no result")
    if metric in evidence.metric_names:
        text = f"the metric had series in the last {NAMES_LOOKBACK_HOURS} hours, but has none now"
        return Cause(_NO_SERIES, text, "Unless it exists only sometimes, check the monitor that scrapes it.")
    if intended := intended_metric(metric, evidence.metric_names):
        text = f"the server has no such metric, but has {intended}"
        return Cause(_NO_METRIC, text, f"Replace {metric} with {intended}.", is_mistake=True)
    nearest = nearest_metric(metric, evidence.metric_names)
    return Cause(_NO_METRIC, "the server has no such metric" + (f"; the nearest is {nearest}" if nearest else ""))


def _blame(selector: Selector, matcher: Matcher, evidence: Evidence) -> Cause:
    """Explain a matcher without which the selector would match."""
    values = evidence.results.values(selector, matcher) - {""}
    if matcher.label == evidence.enforced_label:
        return _enforced(matcher, values, evidence)
    for label in _other_names(matcher):
        if evidence.results.matches(_relabeled(selector, matcher, label)):
            remedy = f"Replace {matcher} with {matcher._replace(label=label)}"
            honor = ", or set honorLabels: true in the monitor." if label.startswith("exported_") else "."
            return Cause(_NO_LABEL, f"the value is in the label {label}", remedy + honor, is_mistake=True)
    if values:
        return _wrong_value(matcher, values)
    if matcher.label in evidence.external_labels:
        text = f"{matcher.label} is an external label, which the server adds only to what it sends elsewhere"
        return Cause(_NO_LABEL, text, f"Remove {matcher}.", is_mistake=True)
    text = f"the series that satisfy the other matchers have no label {matcher.label}"
    return Cause(
        _NO_LABEL, text, f"Unless it exists only sometimes, remove {matcher}, or add the label in the monitor."
    )


def _enforced(matcher: Matcher, namespaces: set[str], evidence: Evidence) -> Cause:
    """Series of other namespaces are no evidence: those of this one may be yet to come."""
    where = f"have {_shown(matcher, namespaces)}" if namespaces else "lack that label"
    text = f"enforcedNamespaceLabel adds {matcher}, and the series {where}"
    return Cause("NamespaceEnforced", text, exemption(evidence.source), is_mistake=not namespaces)


def _wrong_value(matcher: Matcher, values: set[str]) -> Cause:
    for wanted in matcher.literals:
        if matcher.label in ("le", "quantile") and (number := _same_number(wanted, values)):
            both = Matcher(matcher.label, "=~", f"{wanted}|{number}")
            text = f"the server stores {matcher.label}={quoted(wanted)} as {quoted(number)}"
            remedy = f"Match both spellings, as in {both}. Prometheus 3 normalizes these numbers."
            return Cause(_NO_VALUE, text, remedy, is_mistake=True)
        if intended := _intended(matcher.label, wanted, values):
            text = f"the series have {matcher.label}={quoted(intended)}"
            return Cause(_NO_VALUE, text, f"Replace {quoted(wanted)} with {quoted(intended)}.", is_mistake=True)
    text = f"the series that satisfy the other matchers have {_shown(matcher, values)}"
    if matcher.label == "le" and matcher.literals:  # the buckets of a histogram all exist from the start
        return Cause(_NO_VALUE, text, f"Replace {matcher} with a bucket that exists.", is_mistake=True)
    return Cause(_NO_VALUE, text)


def _intended(label: str, wanted: str, values: set[str]) -> str | None:
    """A PodMonitor puts its namespace before the job, and a Helm chart the name of the release.

    A prefix before a single word more likely names another application: `admin-api` is not `api`.
    """
    if label == "job":
        if in_namespace := [value for value in values if value.endswith(f"/{wanted}")]:
            return min(in_namespace)
        if "-" in wanted and all(value.endswith(f"-{wanted}") for value in values):
            return min(values)
    return None if _number(wanted) is not None else intended_value(wanted, values)


def _same_number(wanted: str, values: set[str]) -> str | None:
    number = _number(wanted)
    return min((value for value in values if number is not None and _number(value) == number), default=None)


def _number(text: str) -> float | None:
    try:
        return float(text)
    except ValueError:
        return None


def _shown(matcher: Matcher, values: set[str]) -> str:
    shown = ", ".join(map(quoted, by_similarity(matcher.value, values)[:MAX_VALUES_SHOWN]))
    return f"{matcher.label} {shown}{' and others' if len(values) > MAX_VALUES_SHOWN else ''}"


def _other_names(matcher: Matcher) -> list[str]:
    """Return the names under which a wanted value often turns up.

    A scrape renames a label that the target also has. Before Kubernetes 1.16, pod was pod_name, and configurations
    without an operator call namespace kubernetes_namespace.
    """
    needs_label = not matcher.value if matcher.operator.startswith("!") else bool(matcher.value)
    if not needs_label:
        return []
    plain = matcher.label.removeprefix("kubernetes_").removesuffix("_name")
    is_former_name = plain != matcher.label and plain in ("namespace", "pod", "container", "node")
    return [f"exported_{matcher.label}", *([plain] if is_former_name else [])]


def _relabeled(selector: Selector, matcher: Matcher, label: str) -> Selector:
    others = (other for other in selector.matchers if other != matcher)
    return Selector(selector.metric, (*others, matcher._replace(label=label), Matcher(label, "!=", "")))
