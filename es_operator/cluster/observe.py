"""Assembles the observation of one cluster from the caches, its Secrets and Elasticsearch."""

from __future__ import annotations

from contextlib import suppress
from functools import partial

from msgspec.structs import replace

from common.sdk import PVC, SECRET, STATEFUL_SET, CustomResource, Key, Reason, World
from common.sdk.control import find_unmanaged
from common.sdk.kube import pod_address
from common.sdk.operations import observe_imbalance
from common.sdk.resize import Workloads, observe_resizes
from common.sdk.volumes import observe_classes
from common.sdk.workload import MANAGED_BY_LABEL
from es_operator.api.security import TLS
from es_operator.auth.observe import observe_auth, read_credentials, with_security_index
from es_operator.backup.observe import source_cluster_name
from es_operator.client.cluster import Client, RequestFailed, Unauthorized, Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.client.node_memory import committed_bytes
from es_operator.cluster.elasticsearch import ClusterState
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import find_cluster, node_pods, observe_cached
from es_operator.cluster.observe_elasticsearch import observe_elasticsearch, observe_full_disks
from es_operator.cluster.observe_metrics import HEALTH_METRICS
from es_operator.cluster.state import TLS_ANNOTATION, TLS_OFF, KeystoreState, TlsConfig, decode_keystore_state
from es_operator.keystore.rules import s3_keys_blocker, s3_plugin_is_bundled
from es_operator.membership.bootstrap import masters_to_query_for_uuid
from es_operator.repositories.needs import s3_destinations
from es_operator.repositories.observation import CLOUD_PLUGINS, S3_PLUGIN, parse_key_source
from es_operator.repositories.observe import with_repositories
from es_operator.restore.initial_observation import is_closed
from es_operator.rollout.resize import RESIZE
from es_operator.takeover.observe import with_eck_pvcs, with_source, with_source_nodes
from es_operator.takeover.observe_helm import with_helm_releases
from es_operator.tls.mode import effective_tls_config, succeeds_plain_cluster
from es_operator.tls.observe import observe_ca_rotation, observe_tls, with_handshake_errors
from es_operator.users.observe import with_client_access, with_issued_credentials, with_loaded_revocations
from es_operator.volumes.objects import grown_volumes
from es_operator.volumes.observe_unmanaged import with_unmanaged_pvcs
from es_operator.workload.groups import groups
from es_operator.workload.names import OPERATOR, layout_of
from es_operator.workload.observation import Pod


async def observe(key: Key, resource: CustomResource, world: World) -> Observation:
    """Observe one cluster."""
    workloads = Workloads(world.owned(key, STATEFUL_SET), node_pods(key, world))
    observed = await with_source(await observe_security(key, resource, world), world)
    observed = with_source_volumes(observed, resource, world)
    resizes = await observe_resizes(RESIZE, workloads, world, partial(used_memory, observed, world))
    observed = replace(observed, resizes=resizes)
    observed = await with_imbalance(await with_cluster_state(observed, world), world)
    observed = await with_unmanaged_pvcs(await with_helm_releases(observed, world), world)
    return await with_volume_classes(await with_eck_pvcs(observed, resource, world), world)


async def observe_s3_keys_blocker(key: Key, resource: CustomResource, world: World) -> Reason | None:
    """Why a snapshot or a restore may not add S3 keys to a cluster's keystore; None if it may."""
    observed = observe_cached(key, resource, world)
    if s3_plugin_is_bundled(observed):
        return None
    observed = await with_security(observed, resource, world)
    return s3_keys_blocker(await with_cluster_state(observed, world, needs_s3=True))


async def with_cluster_state(observed: Observation, world: World, *, needs_s3: bool = False) -> Observation:
    """Add the state that Elasticsearch reports."""
    key = observed.key
    observed = await with_repositories(observed, world)
    if legacy_workload := await _legacy_operator_workload(observed, world):
        environment = replace(observed.environment, legacy_workload=legacy_workload)
        return replace(observed, environment=environment)
    if observed.operations.hibernation.stopped:
        HEALTH_METRICS.forget(key)
        return observed
    addresses = ready_addresses(observed, world)
    if world.offline or not addresses:
        HEALTH_METRICS.record(key, world, None)
        return observed
    known = await read_credentials(observed, observed.tls.config, world) if observed.tls.config.secured else None
    try:
        if observed.tls.config.secured and known is None:
            raise Unauthorized("The operator's password has not been generated yet")
        async with connect(addresses, known) as client:
            cluster = await observe_elasticsearch(client, observed)
            if cluster is not None and cluster.formed and (needs_s3 or _uses_s3(observed)):
                cluster = await _with_s3_plugin(client, cluster, observed)
            if cluster is not None and cluster.formed:
                cluster = await _with_cloud_plugins(client, cluster, observed)
                observed = await with_source_nodes(client, await with_security_index(client, observed))
                observed = await with_issued_credentials(client, observed)
            if observed.cluster_uuid:
                ready = {pod.name: _address(observed, pod, world) for pod in observed.pods if pod.ready}
                full = await observe_full_disks(client, cluster or ClusterState(uuid=""), ready, known)
                observed = replace(observed, full_disks=full)
            observed = with_handshake_errors(observed, client.handshake_errors)
        if known is not None:
            observed = await with_loaded_revocations(observed, addresses, known)
        if cluster is not None and not cluster.uuid:
            cluster = await _ask_initial_masters(observed, known, world)
    except Unauthorized:
        return replace(observed, rejected=True)  # transient, so keep the last health metrics
    HEALTH_METRICS.record(key, world, cluster.health if cluster else None)
    return replace(observed, cluster=cluster)


async def used_memory(observed: Observation, world: World, name: str) -> int:
    """Return the bytes that a node holds; 0 if it does not say."""
    pod = observed.pod(name)
    secured = observed.tls.config.secured
    known = await read_credentials(observed, observed.tls.config, world) if secured else None
    if pod is None or not pod.ready or (secured and known is None):
        return 0
    with suppress(Unreachable, RequestFailed, Unauthorized):
        async with connect([_address(observed, pod, world)], known) as client:
            return await committed_bytes(client)
    return 0


def ready_addresses(observed: Observation, world: World) -> list[str]:
    """Return the addresses at which this process reaches the ready pods."""
    return [_address(observed, pod, world) for pod in observed.pods if pod.ready]


def _address(observed: Observation, pod: Pod, world: World) -> str:
    return pod_address(world.route, observed.key.namespace, pod.name, pod.address)


def _uses_s3(observed: Observation) -> bool:
    origins = observed.keystore.origins if observed.keystore is not None else {}
    return bool(s3_destinations(observed)) or any(parse_key_source(name).provider == "s3" for name in origins)


async def _with_s3_plugin(client: Client, cluster: ClusterState, observed: Observation) -> ClusterState:
    if not s3_plugin_is_bundled(replace(observed, cluster=cluster)):
        with suppress(Unreachable, RequestFailed):
            return replace(cluster, s3_plugin=await client.has_plugin(S3_PLUGIN))
    return cluster


async def _with_cloud_plugins(client: Client, cluster: ClusterState, observed: Observation) -> ClusterState:
    providers = {parse_key_source(source).provider for source in observed.s3_secrets} & CLOUD_PLUGINS.keys()
    with suppress(Unreachable, RequestFailed):
        reported = {provider: await client.has_plugin(CLOUD_PLUGINS[provider]) for provider in providers}
        return replace(cluster, cloud_plugins=reported)
    return cluster


async def _ask_initial_masters(observed: Observation, known: Credentials | None, world: World) -> ClusterState:
    unbootstrapped: list[str] = []
    for pod in masters_to_query_for_uuid(observed):
        with suppress(Unreachable, RequestFailed):
            async with connect([_address(observed, pod, world)], known) as client:
                if uuid := await client.last_known_uuid():
                    return ClusterState(uuid=uuid)
                unbootstrapped.append(pod.name)
    return ClusterState(uuid="", unbootstrapped=tuple(unbootstrapped))


async def _legacy_operator_workload(observed: Observation, world: World) -> str:
    """Return a StatefulSet of upmc-enterprises/elasticsearch-operator, whose immutable selector differs from ours.

    The lookup runs only while the cluster has no workloads of this operator.
    """
    if not observed.layout.role_label or observed.workloads:
        return ""
    name = observed.layout.groups[0].name
    found = await find_unmanaged(STATEFUL_SET, observed.key.namespace, name, world, world.lookup)
    return name if found is not None else ""


async def observe_security(key: Key, resource: CustomResource, world: World) -> Observation:
    """Observe a cluster with its certificates and users, without querying the Elasticsearch API."""
    return await with_security(observe_cached(key, resource, world), resource, world)


async def with_security(observed: Observation, resource: CustomResource, world: World) -> Observation:
    """Add the certificates and users if the cluster uses TLS."""
    key = observed.key
    layout = observed.layout
    hub = observed.hub
    current = current_tls_config(observed, world)
    if not current.secured:
        return observed
    tls = await observe_tls(key, resource, layout, hub.tls, current, world, taking_over=observed.taking_over)
    addresses = {p.name: _address(observed, p, world) for p in observed.pods if not p.terminating}
    tls = await observe_ca_rotation(tls, layout, key.namespace, addresses, world)
    auth = await observe_auth(key, resource, layout, world)
    return with_client_access(replace(observed, tls=tls, auth=auth), world)


async def with_volume_classes(observed: Observation, world: World) -> Observation:
    """Add the StorageClasses that the volumes depend on."""
    classes = await observe_classes(groups(observed), observed.meta, world.lookup)
    return replace(observed, environment=replace(observed.environment, volume_classes=classes))


def with_source_volumes(observed: Observation, resource: CustomResource, world: World) -> Observation:
    """Add the grown volumes of the cluster that an explicit source names. No search reads what its snapshots record."""
    name = source_cluster_name(resource, world) if is_closed(observed) else ""
    found = find_cluster(world, observed.key.namespace, name) if name else None
    if found is None or found[1].spec is None:
        return observed
    sizes = grown_volumes(observe_cached(*found, world))
    return replace(observed, environment=replace(observed.environment, source_volume_bytes=sizes))


async def with_imbalance(observed: Observation, world: World) -> Observation:
    """Add a Kubernetes node that runs too many masters. With fewer than three, no placement survives a loss."""
    masters = [pod for pod in node_pods(observed.key, world) if pod.metadata.name in observed.layout.masters]
    if len(masters) < 3 or observed.layout.role_label or observed.move.group:
        return observed
    imbalance = await observe_imbalance(masters, (len(masters) + 1) // 2, world, world.lookup)
    return observed if imbalance is None else replace(observed, imbalance=imbalance)


def current_tls_config(observed: Observation, world: World) -> TlsConfig:
    """Return the effective TLS configuration, given the one that was recorded before the first node started."""
    existing = observed.record.tls_config if observed.record else next((w.tls_config for w in observed.workloads), None)
    if existing is None and succeeds_plain_cluster(observed, has_tls_traces=_has_tls_traces(observed, world)):
        return TLS_OFF
    tls = observed.hub.tls
    known = world.store(SECRET).get(observed.key.namespace, observed.layout.secrets.legacy_certificates)
    if known is not None and tls.mode != "Off" and known.metadata.labels.get(MANAGED_BY_LABEL) != OPERATOR:
        tls = TLS(mode="Secrets", http_secret=known.metadata.name)  # the legacy name of user certificates
    return effective_tls_config(tls, observed.version, observed.hub.image, existing)


def _has_tls_traces(observed: Observation, world: World) -> bool:
    """Whether a PVC was created for a node with TLS. Those of 0.3.0 do not say, but Secrets are retained too."""
    on_pvcs = any(TLS_ANNOTATION in pvc.metadata.annotations for pvc in world.owned(observed.key, PVC))
    secrets = {secret.metadata.name for secret in world.owned(observed.key, SECRET)}
    return on_pvcs or observed.layout.secrets.users in secrets


async def current_credentials(key: Key, resource: CustomResource, world: World) -> Credentials | None:
    """Return the operator's credentials, or None without TLS. Raises Unreachable if they do not exist yet."""
    observed = observe_cached(key, resource, world)
    config = current_tls_config(observed, world)
    if not config.secured:
        return None
    found = await read_credentials(observed, config, world)
    if found is None:
        raise Unreachable("The operator's password has not been generated yet")
    return found


def observe_keystore(world: World, namespace: str, name: str) -> KeystoreState | None:
    """Return the keystore's state, or None if its Secret does not exist.

    Credentials whose source Secret has changed are omitted, because a cluster refreshes only those of its schedules.
    """
    store = world.store(SECRET)
    found = store.get(namespace, name)
    if found is None:
        return None
    known = decode_keystore_state(found.metadata.annotations)
    sources = ((name, store.get(namespace, parse_key_source(name).secret)) for name in known.origins)
    current = {secret: source.metadata.resource_version for secret, source in sources if source}
    origins = {name: origin for name, origin in known.origins.items() if current.get(name) in (None, origin.version)}
    return replace(known, origins=origins)


async def keystore_blocker(key: Key, cluster: CustomResource, secret: str | None, world: World) -> Reason | None:
    """Why the keys of a Secret cannot be added to a cluster's keystore; None if they can, or are there already."""
    keystore = observe_keystore(world, key.namespace, layout_of(key, cluster, cluster.hub).keystore)
    if keystore is None or keystore.client(secret) is not None:
        return None
    return await observe_s3_keys_blocker(key, cluster, world)
