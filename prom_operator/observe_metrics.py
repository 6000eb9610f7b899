"""The metrics behind the PrometheusOperator* alerts, under prometheus-operator's names and labels."""

from __future__ import annotations

import collections
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from prometheus_client import Counter, Gauge
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.sdk import Conflict, Instrumentation, Key, Plan, Resource
from common.sdk.control import REGISTRY
from common.sdk.kube import Gone, NotFound
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.server import names
from prom_operator.server.observe_managed_pods import MANAGED_PODS

_BY_KIND = {
    names.SERVER.kind.key: "prometheus",
    names.AGENT.kind.key: "prometheus-agent",
    names.ALERTMANAGER.kind.key: "alertmanager",
    names.RULER.kind.key: "thanos",
}
"""The `controller` label of each kind. prometheus-operator has no snapshots or restores, so they are not counted."""
_BY_RESOURCE = {
    names.AGENT.kind.resource: "prometheus-agent",
    names.ALERTMANAGER.kind.resource: "alertmanager",
    V1ALPHA1.resource: "alertmanager",
    names.RULER.kind.resource: "thanos",
}
"""The controllers share all other watches, which count for `prometheus`."""


class _Operations:
    """The counters of one type of operation and of its failures."""

    def __init__(self, total: str, failed: str, what: str) -> None:
        self._total = Counter(f"prometheus_operator_{total}", f"Number of {what}.", ["controller"], registry=REGISTRY)
        self._failed = Counter(
            f"prometheus_operator_{failed}", f"Number of failed {what}.", ["controller"], registry=REGISTRY
        )
        for controller in _BY_KIND.values():  # rate() misses the first increase of a series that does not start at 0
            self._total.labels(controller)
            self._failed.labels(controller)

    @contextmanager
    def count(self, *controllers: str, expected: type[Exception]) -> Iterator[None]:
        """Count an operation, and a failure unless it raises the exception that occurs in normal operation."""
        for controller in controllers:
            self._total.labels(controller).inc()
        try:
            yield
        except expected:
            raise
        except Exception:
            for controller in controllers:
                self._failed.labels(controller).inc()
            raise


_REQUESTS = {
    verb: _Operations(f"{verb}_operations", f"{verb}_operations_failed", f"{verb} operations")
    for verb in ("list", "watch")
}
_RECONCILES = _Operations("reconcile_operations", "reconcile_errors", "reconciles")
_STATUS_UPDATES = _Operations("status_update_operations", "status_update_errors", "status updates")
_READY = Gauge(
    "prometheus_operator_ready", "1 once the caches are filled, also on a standby.", ["controller"], registry=REGISTRY
)


class OperatorMetrics(Instrumentation, Collector):
    """Counts the core's operations, and remembers the last result for each resource until the next scrape."""

    def __init__(self) -> None:
        self._accepted: dict[Key, bool] = {}
        self._failing: set[Key] = set()
        self._selections: dict[Key, Mapping[str, float]] = {}
        for controller in _BY_KIND.values():
            _READY.labels(controller)

    @contextmanager
    def request(self, verb: str, *resources: Resource) -> Iterator[None]:
        """Count a list or a watch. An expired watch is not a failure."""
        with _REQUESTS[verb].count(*(_BY_RESOURCE.get(item, "prometheus") for item in resources), expected=Gone):
            yield

    @contextmanager
    def reconcile(self, key: Key) -> Iterator[None]:
        """Count a reconcile. A conflict is retried, and leaves the last result in place."""
        try:
            with _RECONCILES.count(*_controllers(key), expected=Conflict):
                yield
        except Conflict:
            raise
        except Exception:
            self._failing.add(key)
            raise
        self._failing.discard(key)

    @contextmanager
    def status_update(self, key: Key) -> Iterator[None]:
        """Count a status update. One that races with the deletion of its resource is not a failure."""
        with _STATUS_UPDATES.count(*_controllers(key), expected=NotFound):
            yield

    def planned(self, key: Key, plan: Plan | None) -> None:
        """Remember the result. A plan that generates no configuration leaves the selected resources as they are."""
        if plan is None:
            self._accepted.pop(key, None)
            self._selections.pop(key, None)
            MANAGED_PODS.forget(key)
        elif key.kind in _BY_KIND:
            self._accepted[key] = not plan.rejects_spec
            if selections := {name: count for name, count in plan.metrics.items() if "/" in name}:
                self._selections[key] = selections

    def synced(self) -> None:
        """Report every controller as ready."""
        for controller in _BY_KIND.values():
            _READY.labels(controller).set(1)

    def collect(self) -> Iterator[GaugeMetricFamily]:
        """Yield the gauges that sum up the resources."""
        yield self._syncs()
        yield self._managed_resources()

    def _syncs(self) -> GaugeMetricFamily:
        help_ = "Number of resources by the result of their last reconcile: ok, or failed (also for a rejected spec)."
        family = GaugeMetricFamily("prometheus_operator_syncs", help_, labels=["controller", "status"])
        results = self._accepted | dict.fromkeys(self._failing, False)
        counts = collections.Counter((key.kind, ok) for key, ok in results.items())
        for kind, controller in _BY_KIND.items():
            family.add_metric([controller, "ok"], counts[kind, True])
            family.add_metric([controller, "failed"], counts[kind, False])
        return family

    def _managed_resources(self) -> GaugeMetricFamily:
        help_ = "Number of monitors, rules and AlertmanagerConfigs that are selected, and of those that are rejected."
        labels = ["controller", "resource", "state"]
        family = GaugeMetricFamily("prometheus_operator_managed_resources", help_, labels=labels)
        totals: dict[tuple[str, ...], float] = collections.defaultdict(float)
        for key, counts in self._selections.items():
            for name, count in counts.items():
                totals[_BY_KIND[key.kind], *name.split("/")] += count
        for values, total in totals.items():
            family.add_metric(values, total)
        return family


def _controllers(key: Key) -> tuple[str, ...]:
    return (_BY_KIND[key.kind],) if key.kind in _BY_KIND else ()


OPERATOR_METRICS = OperatorMetrics()
REGISTRY.register(OPERATOR_METRICS)
