"""Exports the conditions of every resource that the leader manages.

They are read from the cache at each scrape. So they equal the stored status whichever way it was written, exist before
the first reconcile, and disappear with the resource.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from itertools import islice

from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.control.key import Key
from common.control.metrics import REGISTRY
from common.control.operator import Operator, World
from common.control.verdict import reports_problem
from common.resources.kind import CustomResource

MAX_CONDITIONS = 50
"""For each resource. The status of a legacy kind has no schema, so it can hold anything."""
_IDENTIFIER = re.compile(r"[A-Za-z][A-Za-z0-9_./-]{0,99}")
_STATUSES = ("True", "False", "Unknown")


class ResourceMetrics(Collector):
    """Has samples only while a controller runs, so a replica without the Lease exports none."""

    def __init__(self) -> None:
        self._operators: dict[World, Operator] = {}

    @contextmanager
    def exporting(self, operator: Operator, world: World) -> Iterator[None]:
        """Export the resources of these caches until the context ends."""
        self._operators[world] = operator
        try:
            yield
        finally:
            self._operators.pop(world, None)

    def collect(self) -> Iterator[GaugeMetricFamily]:
        """Yield the conditions, and the gauges with which the alerts check that they can see them."""
        conditions = GaugeMetricFamily(
            "triad_resource_condition",
            "1 for each condition in the status of a resource. `problem` is true if `triad status` warns of it.",
            labels=("kind", "namespace", "name", "type", "status", "reason", "problem"),
        )
        counts = GaugeMetricFamily(
            "triad_managed_resources", "Number of resources that this leader manages.", labels=("controller",)
        )
        namespaces = GaugeMetricFamily(
            "triad_managed_namespace",
            "1 for each namespace with managed resources. Its two labels differ if the scrape overwrites `namespace`.",
            labels=("controller", "namespace", "managed_namespace"),
        )
        for world, operator in self._operators.items():
            managed = list(_managed_resources(operator, world))
            counts.add_metric((operator.name,), len(managed))
            for namespace in {resource.metadata.namespace for resource in managed} - {""}:
                namespaces.add_metric((operator.name, namespace, namespace), 1)
            for resource in managed:
                key = Key(resource.kind.key, resource.metadata.namespace, resource.metadata.name)
                if world.is_disposable(key):
                    continue
                for labels in islice(_condition_labels(resource), MAX_CONDITIONS):
                    conditions.add_metric((*key, *labels), 1)
        yield from (conditions, counts, namespaces)


def _managed_resources(operator: Operator, world: World) -> Iterator[CustomResource]:
    for kind in operator.kinds:
        for resource in world.custom[kind.key].all():
            if resource.metadata.deletion_timestamp is None and not operator.why_unmanaged(resource, world):
                yield resource


def _condition_labels(resource: CustomResource) -> Iterator[tuple[str, str, str, str]]:
    """The legacy operators repeat types, and write sentences as reasons."""
    stored = resource.status.get("conditions")
    if not isinstance(stored, list):
        return
    by_type = {_identifier(entry.get("type")): entry for entry in stored if isinstance(entry, Mapping)}
    for type_, condition in by_type.items():
        status = condition.get("status")
        if type_ and status in _STATUSES:
            reason = _identifier(condition.get("reason"))
            yield type_, status, reason, "true" if reports_problem(type_, status, reason) else "false"


def _identifier(value: object) -> str:
    return value if isinstance(value, str) and _IDENTIFIER.fullmatch(value) else ""


RESOURCE_METRICS = ResourceMetrics()
REGISTRY.register(RESOURCE_METRICS)
