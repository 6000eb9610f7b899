"""Evaluates a Kubernetes label selector. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.json_types import JsonMapping
from common.workload.pod_template import as_mapping, as_mappings


def selects(selector: JsonMapping, labels: Mapping[str, str]) -> bool:
    """Whether a selector matches these labels. An empty one matches all."""
    return all(_holds(term, labels) for term in selector_terms(selector))


def selector_terms(selector: JsonMapping) -> Iterator[JsonMapping]:
    """Yield the requirements of a selector, in the form of `matchExpressions`."""
    for key, value in as_mapping(selector.get("matchLabels")).items():
        yield {"key": key, "operator": "In", "values": [value]}
    yield from as_mappings(selector.get("matchExpressions"))


def _holds(term: JsonMapping, labels: Mapping[str, str]) -> bool:
    value = labels.get(str(term.get("key")))
    match term.get("operator"):
        case "In":
            return value in (term.get("values") or ())
        case "NotIn":
            return value not in (term.get("values") or ())
        case "Exists":
            return value is not None
    return value is None
