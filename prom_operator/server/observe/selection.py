"""Find the monitors and rules that a resource selects, and the bindings that it has reported."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from common.control.key import Key
from common.control.operator import World
from common.kube.resource import NAMESPACE, Resource
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.shared import LabelSelector
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.server.observation.bindings import BindingState, binding_state
from prom_operator.server.observation.selectors import (
    MONITOR_KINDS,
    SELECTABLE_KINDS,
    Labels,
    matches,
    select_namespaces,
    selectors_for,
)
from prom_operator.server.observe.references import ReferenceCache
from prom_operator.server.observe.views import SelectableView
from prom_operator.settings import settings_of


def namespace_labels(spec: Any, world: World) -> Mapping[str, Labels]:
    """Return the labels of each namespace, or nothing if the spec has no namespace selector."""
    if all(selectors_for(kind.resource, spec)[1] is None for kind in SELECTABLE_KINDS):
        return {}
    return all_namespace_labels(world, *(kind.resource for kind in SELECTABLE_KINDS))


def all_namespace_labels(world: World, *selectable: Resource) -> Mapping[str, Labels]:
    """Return the labels of each namespace. Offline, a namespace also exists if a `selectable` resource is in it."""
    known = {n.metadata.name: n.metadata.labels for n in world.store(NAMESPACE).all()}
    if world.offline:
        for name in (item.metadata.namespace for resource in selectable for item in world.store(resource)):
            known.setdefault(name, {"kubernetes.io/metadata.name": name})
    return known


def select(resource: Resource, selector: LabelSelector | None, within: Iterable[str], world: World) -> Iterator[Any]:
    """Yield the matching objects, sorted by namespace and name."""
    if selector is None:
        return
    store, settings = world.store(resource), settings_of(world)
    own = settings.alertmanager_config_namespaces if resource == V1ALPHA1.resource else frozenset()
    for namespace in sorted(name for name in within if settings.includes(name, own)):
        found = [item for item in store.unsorted(namespace) if matches(selector, item.metadata.labels)]
        yield from sorted((i for i in found if i.metadata.deletion_timestamp is None), key=lambda i: i.metadata.name)


def selected_monitors(
    key: Key, spec: Any, world: World, known: Mapping[str, Labels], unreadable: list[tuple[ResourceRef, ConfigError]]
) -> tuple[Monitor, ...]:
    """Return the selected monitors in job order. Those that cannot be decoded are added to `unreadable`."""
    found: list[Monitor] = []
    for kind in MONITOR_KINDS:
        selector, namespace_selector = selectors_for(kind.resource, spec)
        within = select_namespaces(namespace_selector, key.namespace, known)
        for item in select(kind.resource, selector, within, world):
            monitor: Monitor | ConfigError = item.monitor
            if isinstance(monitor, ConfigError):
                unreadable.append((_ref(kind.resource, item), monitor))
            else:
                found.append(monitor)
    return tuple(found)


def selected_rules(
    key: Key, spec: Any, world: World, known: Mapping[str, Labels], unreadable: list[tuple[ResourceRef, ConfigError]]
) -> tuple[SelectedRule, ...]:
    """Return the selected PrometheusRules. Those that cannot be decoded are added to `unreadable`."""
    found: list[SelectedRule] = []
    within = select_namespaces(spec.rule_namespace_selector, key.namespace, known)
    for item in select(PROMETHEUS_RULE, spec.rule_selector, within, world):
        rules: SelectedRule | ConfigError = item.rules
        if isinstance(rules, ConfigError):
            unreadable.append((_ref(PROMETHEUS_RULE, item), rules))
        else:
            found.append(rules)
    return tuple(found)


def _ref(resource: Resource, item: SelectableView) -> ResourceRef:
    return ResourceRef(resource.kind, item.metadata.namespace, item.metadata.name)


def reported_bindings(key: Key, world: World, cache: ReferenceCache) -> dict[ResourceRef, BindingState]:
    """Return the bindings that a server has reported, from the statuses and from the cache."""
    result = dict(cache.bindings.get(key, {}))
    for kind in SELECTABLE_KINDS:
        for item in world.store(kind.resource).all():
            if item.bindings and (state := binding_state(key, item.bindings)) is not None:
                result[_ref(kind.resource, item)] = state
    return result
