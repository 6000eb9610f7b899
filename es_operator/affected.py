"""Which clusters look again at a change around them: a Secret that they name, zones, classes, drivers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from common.control.operator import Key, World
from common.control.snapshots.look import waiting
from common.control.snapshots.seen import BY_HAND
from common.kube.resource import JOB, NODE, POD, SECRET, STORAGE_CLASS, Resource
from common.resources.kind import CustomResource
from common.workload.names import MANAGED_BY
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.clusters import CLUSTERS, cluster_keys
from es_operator.kubernetes import CSI_DRIVER, zone_of
from es_operator.layout import OPERATOR
from es_operator.references import secrets_of
from es_operator.restore.jobs import BY_HAND as RESTORE_BY_HAND


def affected(resource: Resource, old: Any, new: Any, world: World) -> Iterable[Key]:
    """Their keys."""
    if resource == SECRET:
        seen = (new or old).metadata
        by_hand = waiting(world, (v1_snapshot.KIND, v1_restore.KIND), seen.namespace)
        if seen.labels.get(MANAGED_BY) == OPERATOR:  # its own cluster hears of it anyway, and no other names it
            return by_hand
        return (*by_hand, *_NAMED.naming(world, seen.namespace, seen.name))
    if resource in (JOB, POD) and (by_hand := (new or old).metadata.labels.get(BY_HAND)):
        return [Key(v1_snapshot.KIND.key, (new or old).metadata.namespace, by_hand)]
    if resource in (JOB, POD) and (by_hand := (new or old).metadata.labels.get(RESTORE_BY_HAND)):
        return [Key(v1_restore.KIND.key, (new or old).metadata.namespace, by_hand)]
    if resource == NODE:
        before, after = (zone_of(node) if node is not None else None for node in (old, new))
        return cluster_keys(world) if before != after else ()
    if resource in (CSI_DRIVER, STORAGE_CLASS) and (old is None or new is None):
        return cluster_keys(world)
    return ()


class Named:
    """Which Secrets clusters name, worked out once for each state of each: every event of every Secret asks."""

    def __init__(self) -> None:
        self._known: dict[Key, tuple[CustomResource, frozenset[str]]] = {}

    def naming(self, world: World, namespace: str, secret: str) -> Iterator[Key]:
        """Clusters that look again when this Secret comes, changes or goes."""
        if len(self._known) > 2 * sum(len(store) for store in world.custom.values()):
            self._known.clear()
        for kind in CLUSTERS:
            for resource in world.custom[kind.key].of(namespace):
                key = Key(kind.key, namespace, resource.metadata.name)
                if secret in self._of(key, resource) or _names_in_effect(key, resource, world, secret):
                    yield key

    def _of(self, key: Key, resource: CustomResource) -> frozenset[str]:
        if resource.spec is None:
            return frozenset()
        known = self._known.get(key)
        if known is None or known[0] is not resource:
            hub: ElasticsearchClusterSpec = resource.hub
            # a user of 2017 brings his certificates by this name
            known = self._known[key] = (resource, frozenset({*secrets_of(hub), f"es-certs-{key.name}"}))
        return known[1]


def _names_in_effect(key: Key, submitted: CustomResource, world: World, secret: str) -> bool:
    """While an edit is rejected, the Secrets of the last accepted spec matter too."""
    in_effect = world.resource(key)
    return in_effect is not None and in_effect is not submitted and secret in secrets_of(in_effect.hub)


_NAMED = Named()
