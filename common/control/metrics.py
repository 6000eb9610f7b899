"""The operator's metrics. Generic ones use controller-runtime's names, so that its dashboards work."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, nullcontext
from functools import partial

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, ProcessCollector
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.control.admission import OperationType
from common.control.key import Key
from common.control.plan import Plan
from common.control.verdict import STANDBY
from common.kube.resource import Resource

REGISTRY = CollectorRegistry()
ProcessCollector(registry=REGISTRY)
_counter = partial(Counter, registry=REGISTRY)
_gauge = partial(Gauge, registry=REGISTRY)

RECONCILES = _counter("controller_runtime_reconcile", "Number of reconciles, by result.", ["controller", "result"])
RECONCILE_ERRORS = _counter("controller_runtime_reconcile_errors", "Number of failed reconciles.", ["controller"])
RECONCILE_SECONDS = Histogram(
    "controller_runtime_reconcile_time_seconds", "Reconcile duration in seconds.", ["controller"], registry=REGISTRY
)
QUEUE_DEPTH = _gauge("workqueue_depth", "Number of resources waiting in the work queue.", ["name"])
QUEUE_ADDS = _counter("workqueue_adds", "Number of additions to the work queue.", ["name"])
QUEUE_RETRIES = _counter("workqueue_retries", "Number of requeues with backoff.", ["name"])
REQUESTS = _counter("rest_client_requests", "Number of API server requests.", ["method", "code"])
IS_LEADER = _gauge("leader_election_master_status", "1 if this replica is the leader.", ["name"])
RESOURCES = _gauge("triad_resources", "Number of custom resources, by kind.", ["kind"])
NAMESPACE_ACCESSIBLE = _gauge(
    "triad_namespace_accessible",
    "0 while a watched namespace is skipped because it was deleted or RBAC hides it, else 1.",
    ["watched_namespace"],
)
BLOCKED = _gauge(
    "triad_cluster_held",
    "1 for each reason why a resource is waiting or blocked.",
    ["kind", "namespace", "name", "reason"],
)

_CLUSTER_METRIC_HELP = {
    "snapshot_last_success_timestamp_seconds": "Unix time of the last successful snapshot.",
    "snapshot_age_seconds": "Age of the last successful snapshot in seconds.",
    "snapshot_size_bytes": "Size of the last successful snapshot in bytes.",
    "snapshot_coverage_shrank": "1 while the newest snapshot of a schedule lacks data that an earlier one has.",
    "copy_last_success_timestamp_seconds": "Unix time of the last successful run of the least recent scheduled copy.",
    "copy_age_seconds": "Seconds since the last successful run of the least recent scheduled copy.",
    "copy_failing": "1 while a scheduled copy is invalid or its last run has failed, and otherwise 0.",
    "recovery_objectives_missed": "Number of recovery objectives that are missed. Absent if none is stated.",
    "recovery_objectives_unknown": "Number of recovery objectives that are neither confirmed nor known to be missed.",
    "cluster_hibernated": "1 while a cluster is hibernated. Of its other metrics, only the conditions remain.",
    "cluster_starting": "1 from the creation or the resume of a cluster until it serves.",
    "volume_usage_ratio": "Usage of the fullest data volume, as a share of the size that it can grow to.",
    "earlier_backups_ignored": "1 if a new cluster lacks data that an earlier one left in backups or on ECK's PVCs.",
    "certificate_expiry_timestamp_seconds": "Unix time at which the certificate that most needs renewal expires.",
    "certificate_warning_timestamp_seconds": "Unix time from which the renewal of that certificate is overdue.",
    "client_restart_deadline_timestamp_seconds": "Unix time by which clients must have loaded the new CA.",
}
SCHEDULE_METRIC_HELP = {
    "schedule_failing": "1 while the `task` (snapshot, copy or drill) of a schedule cannot run or has failed.",
    "schedule_last_success_timestamp_seconds": "Unix time of the last success of a task, or 0 if there was none.",
    "schedule_deadline_timestamp_seconds": "Unix time at which a task is overdue, according to its cron expression.",
}
"""Their entries in `Plan.metrics` are named `<gauge>/<task>/<schedule>`."""
_AGE_OF = {
    "snapshot_age_seconds": "snapshot_last_success_timestamp_seconds",
    "copy_age_seconds": "copy_last_success_timestamp_seconds",
}
"""Ages change without a reconcile, so they are computed from these timestamps at scrape time."""


def _is_starting(plan: Plan, *, has_not_served: bool) -> bool:
    """The operations outlast a restart of the operator, but they can end before the cluster serves."""
    available = next((condition for condition in plan.conditions if condition.type == "Available"), None)
    if available is None or available.status == "True" or available.reason == STANDBY:
        return False
    if "cluster_hibernated" in plan.metrics:
        return False
    return has_not_served or any(one.type in (OperationType.CREATE, OperationType.RESUME) for one in plan.operations)


class ClusterMetrics(Collector):
    """Exports the per-cluster gauges that plans report."""

    def __init__(self) -> None:
        self._known: dict[tuple[str, str, str], Mapping[str, float]] = {}
        self._help = dict(_CLUSTER_METRIC_HELP)

    def add_gauges(self, help_by_name: Mapping[str, str]) -> None:
        """Also export these entries of `Plan.metrics`, with the prefix `triad_`."""
        self._help.update(help_by_name)

    def update(self, key: tuple[str, str, str], metrics: Mapping[str, float]) -> None:
        """Replace the metrics of a cluster. An empty mapping removes them."""
        if metrics:
            self._known[key] = metrics
        else:
            self._known.pop(key, None)

    def report(self, key: Key, plan: Plan, *, is_new: bool = False) -> None:
        """Export the gauges of a plan. A refusal keeps the previous values of those that it has not observed."""
        previous = self._known.get(key, {})
        has_not_served = is_new or "cluster_starting" in previous or "cluster_hibernated" in previous
        if plan.refused:
            self.update(key, {**previous, **plan.metrics})
        elif _is_starting(plan, has_not_served=has_not_served):
            self.update(key, {**plan.metrics, "cluster_starting": 1.0})
        else:
            self.update(key, plan.metrics)

    def collect(self) -> Iterator[GaugeMetricFamily]:
        """Yield each gauge that has a value for at least one cluster."""
        now = time.time()
        for name, help_ in self._help.items():
            family = GaugeMetricFamily(f"triad_{name}", help_, labels=["kind", "namespace", "name"])
            for key, metrics in list(self._known.items()):
                value = metrics.get(_AGE_OF.get(name, name))
                if value is not None:
                    family.add_metric(key, now - value if name in _AGE_OF else value)
            if family.samples:
                yield family
        yield from self._schedule_gauges()

    def _schedule_gauges(self) -> Iterator[GaugeMetricFamily]:
        labels = ["kind", "namespace", "name", "task", "schedule"]
        families = {
            name: GaugeMetricFamily(f"triad_{name}", help_, labels=labels)
            for name, help_ in SCHEDULE_METRIC_HELP.items()
        }
        for key, metrics in list(self._known.items()):
            for entry, value in metrics.items():
                name, *task_and_schedule = entry.split("/", 2)
                if name in families:
                    families[name].add_metric((*key, *task_and_schedule), value)
        return (family for family in families.values() if family.samples)


CLUSTER_METRICS = ClusterMetrics()
REGISTRY.register(CLUSTER_METRICS)


class Instrumentation:
    """Hooks for an operator that exports metrics of its own about the core. These defaults do nothing.

    Each context manager surrounds one operation, and sees the exception with which it fails.
    """

    def request(self, verb: str, *resources: Resource) -> AbstractContextManager[None]:
        """Surround a `list` or a `watch` of these resources."""
        return nullcontext()

    def reconcile(self, key: Key) -> AbstractContextManager[None]:
        """Surround a reconcile."""
        return nullcontext()

    def status_update(self, key: Key) -> AbstractContextManager[None]:
        """Surround a write of a resource's status."""
        return nullcontext()

    def planned(self, key: Key, plan: Plan | None) -> None:
        """Receive the plan of a reconcile, or None if the resource is gone."""

    def synced(self) -> None:
        """Note that the caches are filled. A standby replica fills them too."""
