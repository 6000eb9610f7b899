"""Clusters whose kinds name their objects alike: a name stands for one of them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from common.control.operator import Key, World
from common.resources.kind import CustomResource, Kind


def keys_of(world: World, kinds: Iterable[Kind]) -> Iterator[Key]:
    """All resources of these kinds."""
    for kind in kinds:
        for resource in world.custom[kind.key].all():
            yield Key(kind.key, resource.metadata.namespace, resource.metadata.name)


def eldest(world: World, kinds: Iterable[Kind], namespace: str, name: str) -> tuple[Key, CustomResource] | None:
    """The one that has the objects of a name: the oldest, where resources of several kinds claim it."""
    found = [
        (resource.metadata.creation_timestamp, Key(kind.key, namespace, name), resource)
        for kind in kinds
        if (resource := world.resource(Key(kind.key, namespace, name))) is not None
    ]
    if not found:
        return None
    _, key, resource = min(found, key=lambda f: f[:2])
    return key, resource
