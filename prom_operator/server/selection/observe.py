"""Find the monitors and rules that a resource selects, and the bindings that it has reported."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from common.sdk import Key, Kind, Resource, World
from common.sdk.kube import NAMESPACE
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.server.observation import ServerSpec
from prom_operator.server.observe_views import SelectableView
from prom_operator.server.selection.bindings import BindingState, binding_state
from prom_operator.server.selection.observe_references import ReferenceCache
from prom_operator.server.selection.selectors import (
    SELECTABLE_KINDS,
    matches,
    matches_namespace,
    select_namespaces,
    selectors_for,
    selects_namespaces,
)
from prom_operator.settings import settings_of


class Selection:
    """Finds the resources that one server selects."""

    def __init__(self, key: Key, spec: ServerSpec, world: World) -> None:
        self._key = key
        self._spec = spec
        self._world = world
        namespaces = world.store(NAMESPACE).all() if selects_namespaces(spec) else ()
        self._namespaces = {namespace.metadata.name: namespace.metadata.labels for namespace in namespaces}
        self.unreadable: list[tuple[ResourceRef, ConfigError]] = []
        """The resources that `decoded` has skipped."""

    def matching[Decoded](self, *views: type[SelectableView[Decoded]]) -> Iterator[SelectableView[Decoded]]:
        """Yield the selected objects of each kind in turn, sorted by namespace and name."""
        for resource in (view.KIND.resource for view in views):
            _, selector = selectors_for(resource, self._spec)
            known = {**dict.fromkeys(self._unknown_namespaces(resource)), **self._namespaces}
            yield from self._matching_in(resource, select_namespaces(selector, self._key.namespace, known))

    def undecided(self, resource: Resource) -> Iterator[SelectableView[object]]:
        """Yield the objects whose selection depends on the labels of a Namespace that a plan does not have."""
        _, selector = selectors_for(resource, self._spec)
        if selector is not None:
            unknown = self._unknown_namespaces(resource)
            yield from self._matching_in(resource, (n for n in unknown if matches_namespace(selector, n, None) is None))

    def _matching_in(self, resource: Resource, namespaces: Iterable[str]) -> Iterator[SelectableView[Any]]:
        selector, _ = selectors_for(resource, self._spec)
        if selector is None:
            return
        settings = settings_of(self._world)
        own = settings.alertmanager_config_namespaces if resource == V1ALPHA1.resource else frozenset()
        store = self._world.store(resource)
        for namespace in sorted(name for name in namespaces if settings.includes(name, own)):
            live = (item for item in store.unsorted(namespace) if item.metadata.deletion_timestamp is None)
            found = (item for item in live if matches(selector, item.metadata.labels))
            yield from sorted(found, key=lambda item: item.metadata.name)

    def _unknown_namespaces(self, resource: Resource) -> set[str]:
        """A plan can have a resource without its Namespace, which is not in the files or may not be read."""
        if not (self._world.offline or self._world.is_preview):
            return set()
        return {item.metadata.namespace for item in self._world.store(resource)} - self._namespaces.keys()

    def decoded[Decoded](self, items: Iterable[SelectableView[Decoded]]) -> tuple[Decoded, ...]:
        """Return the decoded objects, and add the others to `unreadable`."""
        found = []
        for item in items:
            if isinstance(item.decoded, ConfigError):
                self.unreadable.append((item.ref, item.decoded))
            else:
                found.append(item.decoded)
        return tuple(found)


def reported_bindings(
    key: Key, world: World, cache: ReferenceCache, kinds: Iterable[Kind] = SELECTABLE_KINDS
) -> dict[ResourceRef, BindingState]:
    """Return the bindings that a server has reported, from the statuses and from the cache."""
    result = dict(cache.bindings.get(key, {}))
    for kind in kinds:
        for item in world.store(kind.resource).all():
            if item.bindings and (state := binding_state(key, item.bindings)) is not None:
                result[item.ref] = state
    return result
