"""Observe the PodDisruptionBudgets in a server's namespace."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import Struct

from common.sdk import POD, RawObject, World
from common.sdk.control import owner_key
from common.sdk.kube import DISRUPTION_BUDGET, may_delete
from common.sdk.workload import decode_spec
from prom_operator.api.shared import LabelSelector
from prom_operator.server.budgets.observation import BUDGET_ANNOTATION, Budgets
from prom_operator.server.observation import Workload
from prom_operator.server.selection.selectors import selects


class _BudgetSpec(Struct):
    selector: LabelSelector | None = None


def observe_budgets(observed: Workload, world: World) -> Budgets:
    """Return the budgets of a server. Those of others are compared with its pods only if it may get its own."""
    found: list[RawObject] = world.store(DISRUPTION_BUDGET).of(observed.key.namespace)
    own = {b.metadata.name: b.metadata.uid for b in found if owner_key(b) == observed.key and may_delete(b.metadata)}
    foreign = {}
    if observed.defaults.availability or BUDGET_ANNOTATION in observed.meta.annotations:
        others = {b.metadata.name: decode_spec(b, _BudgetSpec).selector for b in found if b.metadata.name not in own}
        for stateful_set, labels in _pod_labels(observed, world):
            for name, selector in others.items():
                if name == stateful_set or selects(selector, labels):
                    foreign[stateful_set] = name
    return Budgets(own=own, foreign=foreign)


def _pod_labels(observed: Workload, world: World) -> Iterator[tuple[str, Mapping[str, str]]]:
    """Yield each StatefulSet with the labels that its pods will have, and with those that they have now."""
    for number, name in enumerate(observed.stateful_sets):
        yield name, {**observed.spec.pod_metadata.labels, **observed.names.pod_selector(observed.name, number)}
    for pod in world.owned(observed.key, POD):
        yield pod.metadata.name.rpartition("-")[0], pod.metadata.labels
