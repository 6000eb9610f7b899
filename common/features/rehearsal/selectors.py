"""The label selectors that could take the pods of a copy for those of the original. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.json_types import JsonMapping
from common.kube.resource import DISRUPTION_BUDGET, NETWORK_POLICY, POD_MONITOR, SERVICE, SERVICE_MONITOR, Resource
from common.resources.validate import format_path
from common.workload.label_selector import selector_terms, selects
from common.workload.mounts import walk
from common.workload.pod_template import as_mapping

HARMFUL_KINDS = (SERVICE, DISRUPTION_BUDGET)
"""These would send clients to the copy, or allow more evictions of the original."""
SELECTING_KINDS = (*HARMFUL_KINDS, POD_MONITOR, SERVICE_MONITOR, NETWORK_POLICY)
_REPELLING_FIELDS = frozenset({"podAntiAffinity", "topologySpreadConstraints"})


class Selector(Struct, frozen=True):
    """The selector of an object, or without a `kind`, of a field of the original."""

    kind: Resource | None
    subject: str
    selector: JsonMapping

    @property
    def required_keys(self) -> set[str]:
        """The labels without which a pod is not selected."""
        terms = selector_terms(self.selector)
        return {str(term.get("key")) for term in terms if term.get("operator") in ("In", "Exists")}

    def selects(self, labels: Mapping[str, str]) -> bool:
        """Whether it matches these labels."""
        return selects(self.selector, labels)


def selector_of(kind: Resource, name: str, spec: JsonMapping) -> Selector | None:
    """Return the selector of an object. An empty one selects every pod, except in a Service."""
    selector = spec.get("podSelector" if kind == NETWORK_POLICY else "selector")
    if kind == SERVICE:
        selector = {"matchLabels": selector} if selector else None
    return None if selector is None else Selector(kind, f"{kind.kind} {name}", as_mapping(selector))


def placement_selectors(spec: JsonMapping) -> Iterator[Selector]:
    """Yield the selectors of the pods that the original's pods avoid."""
    for path, value in walk(spec, ("spec",)):
        if path[-1] == "labelSelector" and not _REPELLING_FIELDS.isdisjoint(path):
            yield Selector(None, f"The original's {format_path(path)}", as_mapping(value))
