"""The objects of a resource that the operator cannot regenerate."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.operator import Key, World
from common.kube.objects import Object
from common.kube.resource import CLAIM, SECRET, Resource
from prom_operator.api.v1 import Servers
from prom_operator.names import OF
from prom_operator.selection import unmanaged


def state(key: Key, world: World) -> Iterator[tuple[Resource, Object]]:
    """Its PVCs, and the configuration Secret if the user writes it."""
    for claim in world.owned(key, CLAIM):
        yield CLAIM, claim
    resource = world.resource(key)
    if resource is not None and isinstance(resource.spec, Servers) and unmanaged(resource.spec):
        secret = world.store(SECRET).get(key.namespace, OF[key.kind].config_secret(key.name))
        if secret is not None:
            yield SECRET, secret
