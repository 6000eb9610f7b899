"""Finds cluster resources and their stateful objects in the caches."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    SECRET,
    STATEFUL_SET,
    CustomResource,
    Key,
    Object,
    Resource,
    World,
)
from common.sdk.control import oldest_resource, resource_keys
from common.sdk.workload import uses_assigned_uids, without_fixed_ids
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, v1
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.observation import auth_config_map_name
from etcd_operator.workload.secrets import credential_secrets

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


def effective_spec(key: Key, cluster: CustomResource, spec: EtcdClusterSpec, world: World) -> EtcdClusterSpec:
    """Return the spec, with a pod template that omits the default IDs if the platform assigns them."""
    found = world.store(STATEFUL_SET).get(key.namespace, key.name)
    stateful_sets = [] if found is None else [found]
    if not uses_assigned_uids(cluster.metadata, stateful_sets, world.owned(key, POD), platform=world.assigns_uids):
        return spec
    return replace(spec, pod_template=without_fixed_ids(spec.pod_template))
