"""Exports the pods of the servers that this operator manages, so that the alerts can ignore all others.

Their labels do not tell: they equal prometheus-operator's, and adopted pods are never changed.
"""

from __future__ import annotations

from collections.abc import Iterator

from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.sdk import POD, Key, World
from common.sdk.control import REGISTRY

LABELS = ("pod_namespace", "pod_name")
"""A scrape without honorLabels would overwrite `namespace` and `pod` with those of the operator."""


class ManagedPods(Collector):
    """Collects the pods that each server had at its last reconcile."""

    def __init__(self) -> None:
        self._names: dict[Key, list[str]] = {}

    def record(self, key: Key, world: World) -> None:
        """Record the pods of a server that is being reconciled."""
        self._names[key] = [pod.metadata.name for pod in world.owned(key, POD)]

    def forget(self, key: Key) -> None:
        """Forget a server that was deleted, or is left to another operator."""
        self._names.pop(key, None)

    def collect(self) -> Iterator[GaugeMetricFamily]:
        """Yield one sample for each pod."""
        help_ = "1 for each pod of a server that this operator manages. The shipped alerts fire only for these."
        family = GaugeMetricFamily("triad_managed_pod", help_, labels=LABELS)
        for key, names in list(self._names.items()):
            for name in names:
                family.add_metric((key.namespace, name), 1)
        yield family


MANAGED_PODS = ManagedPods()
REGISTRY.register(MANAGED_PODS)
