"""Which Alertmanagers look again when something changes that they select or share."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from common.control.operator import Key, World
from common.kube.resource import NAMESPACE, SERVICE, Resource
from prom_operator.affected import looking_into, selecting, sharing
from prom_operator.alertmanager import names
from prom_operator.api.alertmanager import KIND, AlertmanagerSpec
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.seen import in_effect


def affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Their keys. What they refer to is known to Reads."""
    found = list(_alertmanagers(world))
    if resource == V1ALPHA1.resource:
        takers = [(k, s.alertmanager_config_selector, s.alertmanager_config_namespace_selector) for k, s in found]
        return {*selecting(old, new, world, takers), *_based_on((new or old).metadata, found)}
    if resource == NAMESPACE:
        return looking_into(old, new, [(k, [s.alertmanager_config_namespace_selector]) for k, s in found])
    if resource == SERVICE:
        return sharing(old, new, names.GOVERNING_SERVICE, [key for key, _ in found])
    return ()


def _alertmanagers(world: World) -> Iterator[tuple[Key, AlertmanagerSpec]]:
    for key, one in in_effect(KIND.key, world):
        if isinstance(one.spec, AlertmanagerSpec):
            yield key, one.spec


def _based_on(meta: Any, found: Iterable[tuple[Key, AlertmanagerSpec]]) -> Iterator[Key]:
    """Those that take it in place of a configuration of their own."""
    for key, spec in found:
        base = spec.alertmanager_configuration
        if base is not None and (key.namespace, base.name) == (meta.namespace, meta.name):
            yield key
