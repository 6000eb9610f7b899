"""Makes a cluster's PodDisruptionBudget give way to those of others.

The API server refuses to evict a pod that two budgets select.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from msgspec.structs import replace

from common.control.key import Key, owner_key
from common.control.operator import Operator, World
from common.control.plan import Apply, Delete, Manifest, Plan, Step
from common.json_types import JsonDict, JsonMapping
from common.kube.compare import APPLIED_HASH
from common.kube.informer import Watch
from common.kube.objects import RawObject
from common.kube.ownership import may_delete
from common.kube.resource import DISRUPTION_BUDGET, POD, STATEFUL_SET, Resource
from common.workload.label_selector import selects
from common.workload.payload import decode_spec

_POD_NAME = "statefulset.kubernetes.io/pod-name"


class _Group(NamedTuple):
    """The pods of one StatefulSet."""

    pods: set[str]
    labels: list[Mapping[str, str]]
    """Those of the template and of each pod."""

    def is_selected_by(self, selector: JsonMapping | None) -> bool:
        """A budget without a selector selects no pod."""
        return selector is not None and any(selects(selector, labels) for labels in self.labels)


def with_budget_watch(operator: Operator) -> Operator:
    """Return an operator that watches all budgets, and reconciles the clusters next to a foreign one that changes."""

    def affected(resource: Resource, old: Any, new: Any, world: World) -> list[Key]:
        keys = list(operator.affected(resource, old, new, world))
        if resource == DISRUPTION_BUDGET and _foreign_spec(old) != _foreign_spec(new):
            namespace = (new or old).metadata.namespace
            for kind in (kind for kind in operator.kinds if kind.is_cluster):
                keys += (Key(kind.key, namespace, c.metadata.name) for c in world.custom[kind.key].of(namespace))
        return keys

    others = (watch for watch in operator.watches if watch.resource != DISRUPTION_BUDGET)
    watches = (*others, Watch(DISRUPTION_BUDGET, RawObject, key_of=_index_key))
    return dataclasses.replace(operator, watches=watches, affected=affected)


def with_one_budget_per_pod(plan: Plan, key: Key, world: World) -> Plan:
    """Take each StatefulSet that a foreign budget selects out of the cluster's own, and delete one with none left.

    The deletion also happens while the cluster is paused or its spec is rejected.
    """
    if DISRUPTION_BUDGET not in world.stores:
        return plan
    store = world.store(DISRUPTION_BUDGET)
    actions = (step.action for step in plan.steps)
    deleted = {item.name for item in actions if isinstance(item, Delete) and item.kind == DISRUPTION_BUDGET.kind}
    budgets = [found for found in (*store.of(key), *store.of(key.namespace)) if found.metadata.name not in deleted]
    foreign = {found.metadata.name: _selector(found) for found in budgets if _is_foreign(found)}
    if not foreign:
        return plan
    groups = list(_groups(key, world))
    taken = [group for group in groups if any(map(group.is_selected_by, foreign.values()))]
    if not taken:
        return plan
    others = ", ".join(name for name, selector in foreign.items() if any(g.is_selected_by(selector) for g in taken))

    def is_needless(selector: JsonMapping | None) -> bool:
        selected = [group for group in groups if group.is_selected_by(selector)]
        return bool(selected) and all(group in taken for group in selected)

    steps = [
        _deletion(found, others)
        for found in budgets
        if _index_key(found) == key and may_delete(found.metadata) and is_needless(_selector(found))
    ]
    for step in plan.steps:
        match step.action:
            case Apply(object={"kind": DISRUPTION_BUDGET.kind, "spec": {"selector": selector}}) as apply:
                if not is_needless(selector):
                    steps.append(replace(step, action=replace(apply, object=_without(apply.object, taken))))
            case _:
                steps.append(step)
    return replace(plan, steps=tuple(steps))


def _index_key(budget: RawObject) -> Key | str:
    """Index a foreign budget by its namespace. Users and tools copy a cluster's labels to their own objects."""
    meta = budget.metadata
    owner = owner_key(budget) if APPLIED_HASH in meta.annotations or may_delete(meta) else None
    return owner or meta.namespace


def _is_foreign(budget: RawObject) -> bool:
    return not isinstance(_index_key(budget), Key)


def _foreign_spec(budget: RawObject | None) -> object:
    return budget.spec if budget is not None and _is_foreign(budget) else None


def _selector(budget: RawObject) -> JsonMapping | None:
    return decode_spec(budget, JsonDict).get("selector")


def _groups(key: Key, world: World) -> Iterator[_Group]:
    pods = [pod.metadata for pod in world.owned(key, POD)]
    for stateful_set in world.owned(key, STATEFUL_SET):
        name = stateful_set.metadata.name
        spec = decode_spec(stateful_set, JsonDict)
        existing = {pod.name: pod.labels for pod in pods if pod.name.rpartition("-")[0] == name}
        desired = {f"{name}-{ordinal}" for ordinal in range(spec.get("replicas", 1))}
        yield _Group(desired | existing.keys(), [spec["template"]["metadata"]["labels"], *existing.values()])


def _without(budget: Manifest, taken: Sequence[_Group]) -> Manifest:
    selector = budget["spec"]["selector"]
    pods = sorted(pod for group in taken if group.is_selected_by(selector) for pod in group.pods)
    if not pods:
        return budget
    terms = [*selector.get("matchExpressions", ()), {"key": _POD_NAME, "operator": "NotIn", "values": pods}]
    return {**budget, "spec": {**budget["spec"], "selector": {**selector, "matchExpressions": terms}}}


def _deletion(budget: RawObject, others: str) -> Step:
    meta = budget.metadata
    delete = Delete(DISRUPTION_BUDGET.api_version, DISRUPTION_BUDGET.kind, meta.namespace, meta.name, meta.uid)
    return Step(delete, f"Deleting PodDisruptionBudget {meta.name}: PodDisruptionBudget {others} selects its pods too")
