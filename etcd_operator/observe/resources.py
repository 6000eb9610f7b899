"""Finds cluster resources and their stateful objects in the caches."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.key import Key
from common.control.operator import World, oldest_resource, resource_keys
from common.kube.objects import Object
from common.kube.resource import CONFIG_MAP, PVC, SECRET, Resource
from common.resources.kind import CustomResource
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, v1
from etcd_operator.objects.secrets import credential_secrets
from etcd_operator.observation.auth import auth_config_map_name

CLUSTER_KINDS = (v1.KIND, coreos_v1beta2.KIND, coreos_v1beta1.KIND)


def cluster_keys(world: World) -> Iterator[Key]:
    """Return the keys of all clusters."""
    return resource_keys(world, CLUSTER_KINDS)


def find_cluster(world: World, namespace: str, name: str) -> tuple[Key, CustomResource] | None:
    """Return the oldest cluster with this name, in any API version."""
    return oldest_resource(world, CLUSTER_KINDS, namespace, name)


def stateful_objects(key: Key, world: World) -> list[tuple[Resource, Object]]:
    """Return the objects that an imported cluster waits for and that are protected from pruning."""
    names = {SECRET: credential_secrets(key.name), CONFIG_MAP: (f"{key.name}-members", auth_config_map_name(key.name))}
    return [
        (resource, found)
        for resource in (PVC, SECRET, CONFIG_MAP)
        for found in world.owned(key, resource)
        if resource == PVC or found.metadata.name in names[resource]
    ]
