"""Finds out whether the cluster that a restore creates is a copy, and what would select its pods."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.control.metadata.sources import cluster_name
from common.control.operator import World
from common.control.reporting.one_shot import is_final
from common.features.backups.api import Destination
from common.features.backups.one_time.restore import NewCopy
from common.features.backups.workloads.arguments import key_prefix
from common.features.copies.creation import new_copy, with_class
from common.features.rehearsal.selectors import HARMFUL_KINDS, Selector, selector_of
from common.json_types import JsonDict
from common.kube.objects import RawObject
from common.resources.kind import CustomResource
from common.workload.manifests import to_unstructured
from common.workload.payload import decode_spec


async def observe_new_copy(restore: CustomResource, world: World, pod_labels: Mapping[str, str]) -> NewCopy | None:
    """Return the copy that a restore has yet to create, or None if it creates none.

    `pod_labels` are those that the operator would generate for the copy.
    """
    template = getattr(restore.spec, "template", None)
    if template is None or is_final(restore.kind, restore.status) or not (original := _original(restore, world)):
        return None
    selectors = await _selectors(restore.metadata.namespace, world)
    fields = to_unstructured(template)
    copy = new_copy(original, fields, pod_labels, selectors)
    return with_class(copy, fields, _cluster(restore.metadata.namespace, original, world))


def _cluster(namespace: str, name: str, world: World) -> CustomResource | None:
    found = (store.get(namespace, name) for store in world.custom.values())
    return next((one for one in found if one is not None and one.kind.isolate_copy is not None), None)


def _original(restore: CustomResource, world: World) -> str:
    """Return whose backup is restored, or an empty string if the new cluster recovers its own."""
    if restore.spec.copy_of is not None:
        return str(restore.spec.copy_of)
    source = restore.spec.source
    namespace = restore.metadata.namespace
    neighbors = [found for store in world.custom.values() for found in store.of(namespace) if found.spec is not None]
    if snapshot := getattr(source, "snapshot_name", None):
        named = (one for one in neighbors if one.kind.family == "snapshot" and one.metadata.name == snapshot)
        owner = next(map(cluster_name, named), "") or snapshot  # it may be created after the restore
    elif source.destination is not None and source.destination.prefix:
        owner = _owner_of_prefix(source.destination, restore, neighbors, world)
    else:
        owner = getattr(source, "cluster_name", None) or ""
    return "" if owner == cluster_name(restore) else owner


def _owner_of_prefix(
    source: Destination, restore: CustomResource, neighbors: list[CustomResource], world: World
) -> str:
    """Return the name of the cluster that has written below a prefix, or else the prefix."""
    namespace = restore.metadata.namespace
    target = cluster_name(restore)
    prefix = key_prefix(source, namespace, target)
    for neighbor in neighbors:
        name = cluster_name(neighbor) or neighbor.metadata.name
        if any(_contains(to, namespace, name, source) for to in _destinations(neighbor.spec)):
            return name
    first, *rest = prefix.split("/")
    if rest and first == namespace:
        return rest[0]
    if rest and any(found.kind.is_cluster for store in world.custom.values() if (found := store.get(first, rest[0]))):
        return f"{first}/{rest[0]}"
    continues = any(_contains(to, namespace, target, source) for to in _destinations(restore.spec.template))
    return target if continues or target in (first, *rest) else prefix


def _destinations(spec: object) -> Iterator[Destination]:
    """Yield where a cluster's schedules or a snapshot resource write to."""
    for writer in (spec, *getattr(spec, "snapshots", ())):
        if isinstance(destination := getattr(writer, "destination", None), Destination):
            yield destination


def _contains(destination: Destination, namespace: str, name: str, source: Destination) -> bool:
    own = destination.url(key_prefix(destination, namespace, name))
    return f"{source.url(key_prefix(source, namespace, name))}/".startswith(f"{own}/")


async def _selectors(namespace: str, world: World) -> list[Selector]:
    """The caches have only the operator's own objects."""
    selectors: list[Selector | None] = []
    if world.lookup is not None:
        for kind in HARMFUL_KINDS:
            objects = await world.lookup.live_list(kind, namespace, RawObject)
            selectors += (selector_of(kind, found.metadata.name, decode_spec(found, JsonDict)) for found in objects)
    return list(filter(None, selectors))
