"""Find the monitors and rules that a resource selects, and the bindings that it has reported."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from common.sdk import Key, Kind, World
from common.sdk.kube import NAMESPACE
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.server.observation import ServerSpec
from prom_operator.server.observe_views import SelectableView
from prom_operator.server.selection.bindings import BindingState, binding_state
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.server.selection.selectors import (
    SELECTABLE_KINDS,
    Labels,
    matches,
    select_namespaces,
    selectors_for,
    selects_namespaces,
)
from prom_operator.settings import settings_of


class Selection:
    """Finds the resources that one server selects."""

    def __init__(self, key: Key, spec: ServerSpec, world: World, kinds: Iterable[Kind] = SELECTABLE_KINDS) -> None:
        self._key = key
        self._spec = spec
        self._world = world
        self._namespaces = _namespace_labels(world, kinds) if selects_namespaces(spec) else {}
        self.unreadable: list[tuple[ResourceRef, ConfigError]] = []
        """The resources that `decoded` has skipped."""

    def matching[Decoded](self, *views: type[SelectableView[Decoded]]) -> Iterator[SelectableView[Decoded]]:
        """Yield the selected objects of each kind in turn, sorted by namespace and name."""
        settings = settings_of(self._world)
        for resource in (view.KIND.resource for view in views):
            selector, namespace_selector = selectors_for(resource, self._spec)
            if selector is None:
                continue
            own = settings.alertmanager_config_namespaces if resource == V1ALPHA1.resource else frozenset()
            within = select_namespaces(namespace_selector, self._key.namespace, self._namespaces)
            store = self._world.store(resource)
            for namespace in sorted(name for name in within if settings.includes(name, own)):
                live = (item for item in store.unsorted(namespace) if item.metadata.deletion_timestamp is None)
                found = (item for item in live if matches(selector, item.metadata.labels))
                yield from sorted(found, key=lambda item: item.metadata.name)

    def decoded[Decoded](self, items: Iterable[SelectableView[Decoded]]) -> tuple[Decoded, ...]:
        """Return the decoded objects, and add the others to `unreadable`."""
        found = []
        for item in items:
            if isinstance(item.decoded, ConfigError):
                self.unreadable.append((item.ref, item.decoded))
            else:
                found.append(item.decoded)
        return tuple(found)


def _namespace_labels(world: World, kinds: Iterable[Kind]) -> Mapping[str, Labels]:
    """Offline, a namespace also exists if a resource of these kinds is in it."""
    known = {n.metadata.name: n.metadata.labels for n in world.store(NAMESPACE).all()}
    if world.offline:
        for name in (item.metadata.namespace for kind in kinds for item in world.store(kind.resource)):
            known.setdefault(name, {"kubernetes.io/metadata.name": name})
    return known


def reported_bindings(key: Key, world: World, cache: ReferenceCache) -> dict[ResourceRef, BindingState]:
    """Return the bindings that a server has reported, from the statuses and from the cache."""
    result = dict(cache.bindings.get(key, {}))
    for kind in SELECTABLE_KINDS:
        for item in world.store(kind.resource).all():
            if item.bindings and (state := binding_state(key, item.bindings)) is not None:
                result[item.ref] = state
    return result
