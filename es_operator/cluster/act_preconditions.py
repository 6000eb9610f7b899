"""Live reads that let a call recheck what it was planned on, because the caches may be stale."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import POD, PVC, Conflict, Key, Object, PersistentVolumeClaim, Pod, Resource, World
from common.sdk import Client as Kubernetes
from common.sdk.control import require_resource
from common.sdk.workload import selector_labels
from es_operator.api.versions import Version, parse_versions
from es_operator.client.cluster import Client
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import node_pods, observe_cached, parse_pvc
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch
from es_operator.takeover.observe import with_source_nodes
from es_operator.workload.names import APPLICATION
from es_operator.workload.observe import parse_pod


class PreconditionFailed(Conflict):
    """The state that a call was planned on has changed, so the resource has to be reconciled again."""

    def __init__(self, message: str) -> None:
        super().__init__(409, "Changed", message)


async def read_pods_and_pvcs(kubernetes: Kubernetes, key: Key, world: World) -> Observation:
    """The cached observation, with pods and PVCs from a live read."""
    observed = observe_cached(key, require_resource(key, world), world)
    pods, _ = await kubernetes.list_(POD, key.namespace, Pod, label_selector=label_selector(key))
    pvcs, _ = await kubernetes.list_(PVC, key.namespace, PersistentVolumeClaim, label_selector=label_selector(key))
    return replace(
        observed, pods=tuple(map(parse_pod, pods)), claims=tuple(parse_pvc(c, observed.layout.claim) for c in pvcs)
    )


async def observe_live(client: Client, kubernetes: Kubernetes, key: Key, world: World) -> Observation:
    """The cached observation, with pods, PVCs and the state of Elasticsearch from live reads."""
    observed = await read_pods_and_pvcs(kubernetes, key, world)
    return await with_source_nodes(client, replace(observed, cluster=await observe_elasticsearch(client, observed)))


async def read_cluster_state(client: Client) -> ClusterState:
    """The current health, nodes, settings and shards, read from Elasticsearch."""
    health = await client.health()
    state = await client.state()
    return ClusterState(
        uuid=state.uuid,
        votes=state.votes,
        health=health,
        nodes=await client.nodes(),
        settings=await client.settings(),
        copies=await client.copies(),
    )


async def refresh_cache(
    kind: Resource, type_: type[Object], kubernetes: Kubernetes, key: Key, world: World, name: str
) -> None:
    """Update the cache after a deletion: drop the object, or store its terminating state."""
    terminating = await kubernetes.get_as(kind, key.namespace, name, type_)
    known = world.store(kind)
    if terminating is None:
        known.discard(key.namespace, name)
    else:
        known.put(terminating)


def ready_addresses(key: Key, world: World) -> list[str]:
    """The IP addresses of the ready pods. Raises PreconditionFailed if there are none."""
    addresses = [p.status.pod_ip for p in node_pods(key, world) if p.ready]
    if not addresses:
        raise PreconditionFailed("No Elasticsearch pod is ready")
    return addresses


def label_selector(key: Key) -> str:
    """The label selector that matches the cluster's pods and PVCs."""
    return ",".join(f"{name}={value}" for name, value in selector_labels(APPLICATION, key.kind, key.name).items())


async def node_versions(client: Client) -> list[Version]:
    """Return the versions of the joined nodes, which determine the API paths that can be used."""
    versions = parse_versions(n.version for n in await client.nodes())
    if not versions:
        raise PreconditionFailed("The cluster has no elected master")
    return versions
