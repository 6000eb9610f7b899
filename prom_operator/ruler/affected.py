"""Which ThanosRulers look again when something changes that they select or share."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from common.control.operator import Key, World
from common.kube.resource import NAMESPACE, SERVICE, Resource
from prom_operator.affected import looking_into, selecting, sharing
from prom_operator.api.rules import PROMETHEUS_RULE
from prom_operator.api.thanos_ruler import KIND, ThanosRulerSpec
from prom_operator.ruler import names
from prom_operator.seen import in_effect


def affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Their keys. What they refer to is known to Reads."""
    found = [(key, one.spec) for key, one in in_effect(KIND.key, world) if isinstance(one.spec, ThanosRulerSpec)]
    if resource == PROMETHEUS_RULE:
        return selecting(old, new, world, [(k, s.rule_selector, s.rule_namespace_selector) for k, s in found])
    if resource == NAMESPACE:
        return looking_into(old, new, [(k, [s.rule_namespace_selector]) for k, s in found])
    if resource == SERVICE:
        return sharing(old, new, names.GOVERNING_SERVICE, [key for key, _ in found])
    return ()
