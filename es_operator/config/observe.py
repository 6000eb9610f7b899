"""Observes an ElasticsearchConfig: its cluster, the other resources for that cluster, and the stored items."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from msgspec.structs import replace

from common.sdk import CustomResource, Key, Reason, World
from es_operator.api.v1_config import ElasticsearchConfigSpec
from es_operator.client.cluster import RequestFailed, Unauthorized, Unreachable, connect
from es_operator.client.config import ConfigClient
from es_operator.cluster.observe import current_credentials, ready_addresses
from es_operator.cluster.observe_cache import find_cluster, observe_cached
from es_operator.config.observation import (
    MAX_ITEMS,
    ConfigObservation,
    Item,
    desired_items,
    read_ledger,
    read_record_error,
)
from es_operator.config.ownership import recovered_ledger
from es_operator.restore.initial_observation import is_closed

CLUSTER_NOT_READY = "ClusterNotReady"
CLUSTER_UNREACHABLE = "ClusterUnreachable"


class _NotReady(Exception):
    """The cluster is not running, or must not be changed."""


async def observe(key: Key, resource: CustomResource[ElasticsearchConfigSpec], world: World) -> ConfigObservation:
    """Observe one ElasticsearchConfig."""
    observed = ConfigObservation(key=key, desired=desired_items(resource.spec), adopt=resource.spec.adopt_existing)
    if len(observed.desired) > MAX_ITEMS:
        return observed
    name = resource.spec.cluster_name
    try:
        async with config_client(resource, world) as (client, cluster_uuid):
            owner = f"{key.name} {cluster_uuid}"
            ledger = read_ledger(resource.metadata.annotations, owner)
            record = await client.read_record(key.name)
            stored = await client.read([item for item in {**observed.desired, **ledger, **record} if not item.problem])
    except _NotReady as state:
        return replace(observed, unavailable=Reason(CLUSTER_NOT_READY, f"Cluster {name} {state}"))
    except (Unreachable, Unauthorized, RequestFailed) as error:
        return replace(observed, unavailable=Reason(CLUSTER_UNREACHABLE, f"Cluster {name} cannot be read: {error}"))
    record_error = read_record_error(resource.metadata.annotations, owner)
    observed = replace(observed, owner=owner, ledger=ledger, stored=stored, record=record, record_error=record_error)
    observed = _with_neighbors(observed, resource, cluster_uuid, world)
    return replace(observed, ledger=recovered_ledger(observed))


@asynccontextmanager
async def config_client(
    resource: CustomResource[ElasticsearchConfigSpec], world: World
) -> AsyncIterator[tuple[ConfigClient, str]]:
    """Yield a client for the resource's cluster, and the cluster's UUID."""
    found = find_cluster(world, resource.metadata.namespace, resource.spec.cluster_name)
    if found is None or found[1].spec is None:
        raise _NotReady("does not exist in this namespace" if found is None else "has an invalid spec")
    cluster = observe_cached(*found, world)
    addresses = ready_addresses(cluster, world)
    if cluster.operations.hibernation.stopped:
        raise _NotReady("is hibernated")
    if cluster.hub.paused or not addresses or not cluster.cluster_uuid:
        raise _NotReady("is paused" if cluster.hub.paused else "is not running yet")
    if is_closed(cluster):
        raise _NotReady("waits for its initial restore")
    if world.offline:
        raise Unreachable("its Secrets cannot be read")
    async with connect(addresses, await current_credentials(*found, world)) as client:
        if await client.health() is None:
            raise Unreachable("no master is elected")
        yield ConfigClient(client, opensearch=cluster.hub.distribution == "opensearch"), cluster.cluster_uuid


def _with_neighbors(
    observed: ConfigObservation, resource: CustomResource[ElasticsearchConfigSpec], cluster_uuid: str, world: World
) -> ConfigObservation:
    """Add the items of the other resources. If two have claimed an item at the same time, the older one has it."""
    claimed: dict[Item, str] = {}
    shared: set[Item] = set()
    for other in world.custom[observed.key.kind].of(observed.key.namespace):
        meta = other.metadata
        own = resource.metadata
        if meta.name == own.name:
            continue
        if other.spec is not None and other.spec.cluster_name == resource.spec.cluster_name:
            shared.update(desired_items(other.spec))
        older = (meta.creation_timestamp, meta.name) < (own.creation_timestamp, own.name)
        for item, entry in read_ledger(meta.annotations, f"{meta.name} {cluster_uuid}").items():
            if entry.origin and (older or item not in observed.ledger or not observed.ledger[item].origin):
                claimed[item] = meta.name
    return replace(observed, claimed=claimed, shared=frozenset(shared))
