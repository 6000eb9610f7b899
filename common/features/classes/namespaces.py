"""Reads the labels of a namespace, by which a class and its waves select."""

from __future__ import annotations

from contextlib import suppress

from common.control.operator import World
from common.kube.lookup import LookupForbidden
from common.kube.objects import Object
from common.kube.resource import NAMESPACE


async def namespace_labels(name: str, world: World) -> dict[str, str] | None:
    """Return the labels of a namespace, or None if it cannot be read."""
    found: Object | None = None
    if NAMESPACE in world.stores:
        found = world.store(NAMESPACE).get("", name)
    if found is None and world.lookup is not None:
        with suppress(LookupForbidden):
            found = await world.lookup.get(NAMESPACE, None, name, Object)
    return world.file_namespace_labels.get(name) if found is None else found.metadata.labels
