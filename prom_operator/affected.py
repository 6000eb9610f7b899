"""Which Prometheuses look again when something changes that they select, refer to, or share."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from common.control.operator import Key, World
from common.kube.objects import Object
from common.kube.resource import NAMESPACE, SERVICE, Resource
from prom_operator.api.shared import LabelSelector
from prom_operator.api.v1 import Servers
from prom_operator.names import OF
from prom_operator.reads import Reads
from prom_operator.seen import SOURCE_OF, Dependent, in_effect
from prom_operator.selection import SELECTED, selectors, selects
from prom_operator.selector import matches


def affected(resource: Resource, old: Any, new: Any, world: World, reads: Reads) -> Iterable[Key]:
    """Their keys. A change of no consequence affects none (prometheus-operator #7873: any ConfigMap woke it up)."""
    if selects(resource):
        takers = [(key, *selectors(resource, spec)) for key, spec in _prometheuses(world)]
        return selecting(old, new, world, takers)
    if resource == NAMESPACE:
        within = [(key, [selectors(one.resource, spec)[1] for one in SELECTED]) for key, spec in _prometheuses(world)]
        return looking_into(old, new, within)
    if resource == SERVICE:
        keys = [key for key, _ in _prometheuses(world)]
        return [
            key
            for kind, names in OF.items()
            for key in sharing(old, new, names.governing_service, [key for key in keys if key.kind == kind])
        ]
    if (source := SOURCE_OF.get(resource)) is not None:
        meta = (new or old).metadata
        return reads.referring(source, meta.namespace, meta.name)
    return ()


def _prometheuses(world: World) -> Iterator[tuple[Key, Servers]]:
    for kind in OF:
        for key, one in in_effect(kind, world):
            if isinstance(one.spec, Servers):
                yield key, one.spec


Taker = tuple[Key, LabelSelector | None, LabelSelector | None]
"""A resource that selects others: by their labels, and by those of their namespaces."""


def selecting(old: Dependent | None, new: Dependent | None, world: World, takers: Iterable[Taker]) -> list[Key]:
    """Those that took it before or take it now."""
    if old is not None and new is not None and new.same_as(old):
        return []
    states = [state for state in (old, new) if state is not None]
    namespace = states[0].metadata.namespace
    place: Object | None = world.store(NAMESPACE).get("", namespace)
    place_labels = place.metadata.labels if place is not None else {}
    keys = []
    for key, selector, namespaces in takers:
        if selector is None:
            continue
        inside = key.namespace == namespace if namespaces is None else matches(namespaces, place_labels)
        if inside and any(matches(selector, state.metadata.labels) for state in states):
            keys.append(key)
    return keys


def looking_into(
    old: Object | None, new: Object | None, within: Iterable[tuple[Key, Sequence[LabelSelector | None]]]
) -> list[Key]:
    """Those that select namespaces by labels, when labels change or a namespace comes or goes."""
    if old is not None and new is not None and old.metadata.labels == new.metadata.labels:
        return []
    return [key for key, selectors_ in within if any(one is not None for one in selectors_)]


def sharing(old: Object | None, new: Object | None, service: str, keys: Iterable[Key]) -> list[Key]:
    """The Service of a namespace: all that share it when it is gone, one of them when it was changed."""
    meta = (new or old).metadata  # type: ignore[union-attr]
    if meta.name != service:
        return []
    found = sorted(key for key in keys if key.namespace == meta.namespace)
    return found if new is None else found[:1]
