"""Map a watch event to the keys of the resources that must be reconciled."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, TypeVar

from common.control.key import Key, owner_key
from common.control.operator import World
from common.kube.objects import Object, RawObject
from common.kube.resource import CRON_JOB, NAMESPACE, SERVICE, Resource
from common.workload.names import APPLICATION, INSTANCE
from prom_operator.api import alertmanager, thanos_ruler, v1, v1_snapshot
from prom_operator.api.alertmanager import AlertmanagerSpec
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.shared import LabelSelector
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import CommonSpec
from prom_operator.server.names import ALERTMANAGER, BY_KIND, RULER
from prom_operator.server.observation.budgets import BUDGET_ANNOTATION
from prom_operator.server.observation.selectors import SELECTABLE_KINDS, is_selectable, matches, selectors_for, selects
from prom_operator.server.observe.references import ReferenceCache
from prom_operator.server.observe.views import REFERENCE_KINDS, SelectableView, effective_resources

Spec = TypeVar("Spec")
Selectors = tuple[Key, LabelSelector | None, LabelSelector | None]
"""The key of a resource, its object selector and its namespace selector."""
_KIND_BY_APPLICATION = {names.application: names.kind.key for names in (*BY_KIND.values(), ALERTMANAGER, RULER)}


def affected_prometheuses(resource: Resource, old: Any, new: Any, world: World, cache: ReferenceCache) -> Iterable[Key]:
    """Return the affected Prometheuses and agents. Irrelevant changes affect none (prometheus-operator #7873)."""
    if is_selectable(resource):
        selectors = [(key, *selectors_for(resource, spec)) for key, spec in _specs(world, CommonSpec, *BY_KIND)]
        return keys_selecting(old, new, world, selectors)
    if resource == NAMESPACE:
        within = [
            (key, [selectors_for(item.resource, spec)[1] for item in SELECTABLE_KINDS])
            for key, spec in _specs(world, CommonSpec, *BY_KIND)
        ]
        return keys_selecting_namespaces(old, new, within)
    if resource == CRON_JOB and old is None:  # a new schedule is searched for earlier backups
        owner = owner_key(new)
        schedule = world.resource(owner) if owner is not None and owner.kind == v1_snapshot.KIND.key else None
        if schedule is not None and schedule.spec is not None:
            return [Key(v1.KIND.key, new.metadata.namespace, schedule.spec.prometheus_name)]
    if resource == SERVICE:
        keys = [key for key, _ in _specs(world, CommonSpec, *BY_KIND)]
        return [
            key
            for kind, names in BY_KIND.items()
            for key in keys_sharing_service(
                old, new, names.governing_service, [key for key in keys if key.kind == kind]
            )
        ]
    if (source := REFERENCE_KINDS.get(resource)) is not None:
        meta = (new or old).metadata
        return cache.referrers(source, meta.namespace, meta.name)
    return ()


def _specs(world: World, spec_type: type[Spec], *kinds: str) -> list[tuple[Key, Spec]]:
    found = (entry for kind in kinds for entry in effective_resources(kind, world))
    return [(key, item.spec) for key, item in found if isinstance(item.spec, spec_type)]


def keys_selecting(
    old: SelectableView | None, new: SelectableView | None, world: World, selectors: Iterable[Selectors]
) -> list[Key]:
    """Return the resources that select the old or the new state of an object."""
    if old is not None and new is not None and new.has_same_inputs(old):
        return []
    states = [state for state in (old, new) if state is not None]
    namespace = states[0].metadata.namespace
    namespace_object: Object | None = world.store(NAMESPACE).get("", namespace)
    namespace_labels = namespace_object.metadata.labels if namespace_object is not None else {}
    keys = []
    for key, selector, namespaces in selectors:
        inside = key.namespace == namespace if namespaces is None else matches(namespaces, namespace_labels)
        if inside and any(selects(selector, state.metadata.labels) for state in states):
            keys.append(key)
    return keys


def keys_selecting_namespaces(
    old: Object | None, new: Object | None, within: Iterable[tuple[Key, Sequence[LabelSelector | None]]]
) -> list[Key]:
    """Return the resources with a namespace selector when a namespace is created, deleted or relabeled."""
    if old is not None and new is not None and old.metadata.labels == new.metadata.labels:
        return []
    return [key for key, selectors_ in within if any(item is not None for item in selectors_)]


def keys_sharing_service(old: Object | None, new: Object | None, service: str, keys: Iterable[Key]) -> list[Key]:
    """Return all resources that share a deleted governing Service, or one of them if it only changed."""
    meta = (new or old).metadata  # type: ignore[union-attr]
    if meta.name != service:
        return []
    found = sorted(key for key in keys if key.namespace == meta.namespace)
    return found if new is None else found[:1]


def affected_alertmanagers(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Return the affected Alertmanagers. The ReferenceCache tracks their Secrets and ConfigMaps."""
    found = _specs(world, AlertmanagerSpec, alertmanager.KIND.key)
    if resource == V1ALPHA1.resource:
        selectors = [(k, s.alertmanager_config_selector, s.alertmanager_config_namespace_selector) for k, s in found]
        return {*keys_selecting(old, new, world, selectors), *_keys_with_base_config((new or old).metadata, found)}
    if resource == NAMESPACE:
        return keys_selecting_namespaces(old, new, [(k, [s.alertmanager_config_namespace_selector]) for k, s in found])
    if resource == SERVICE:
        return keys_sharing_service(old, new, ALERTMANAGER.governing_service, [key for key, _ in found])
    return ()


def _keys_with_base_config(meta: Any, found: Iterable[tuple[Key, AlertmanagerSpec]]) -> Iterator[Key]:
    """Yield the Alertmanagers whose spec.alertmanagerConfiguration names this AlertmanagerConfig."""
    for key, spec in found:
        base = spec.alertmanager_configuration
        if base is not None and (key.namespace, base.name) == (meta.namespace, meta.name):
            yield key


def affected_by_budget(old: RawObject | None, new: RawObject | None, world: World) -> Iterator[Key]:
    """Yield the owner of a PodDisruptionBudget, and the servers next to it that ask for one. Its status is ignored."""
    states = [state for state in (old, new) if state is not None]
    if old and new and (old.spec, old.metadata.labels) == (new.spec, new.metadata.labels):
        return
    yield from (key for key in map(owner_key, states) if key is not None and key.kind in world.custom)
    namespace = states[0].metadata.namespace
    for kind in _KIND_BY_APPLICATION.values():
        for item in world.custom[kind].unsorted(namespace):
            if BUDGET_ANNOTATION in item.metadata.annotations:
                yield Key(kind, namespace, item.metadata.name)


def workload_owner(observed: Object) -> Key | None:
    """Return the resource that a pod, PVC or StatefulSet belongs to, whichever operator created it."""
    labels = observed.metadata.labels
    kind, name = _KIND_BY_APPLICATION.get(labels.get(APPLICATION, "")), labels.get(INSTANCE)
    return owner_key(observed) or (Key(kind, observed.metadata.namespace, name) if kind and name else None)


def affected_rulers(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Return the affected ThanosRulers. The ReferenceCache tracks their Secrets and ConfigMaps."""
    found = _specs(world, ThanosRulerSpec, thanos_ruler.KIND.key)
    if resource == PROMETHEUS_RULE:
        return keys_selecting(old, new, world, [(k, s.rule_selector, s.rule_namespace_selector) for k, s in found])
    if resource == NAMESPACE:
        return keys_selecting_namespaces(old, new, [(k, [s.rule_namespace_selector]) for k, s in found])
    if resource == SERVICE:
        return keys_sharing_service(old, new, RULER.governing_service, [key for key, _ in found])
    return ()
