"""Finds clusters and observes their Kubernetes objects from the informer caches, without any request."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import msgspec
from msgspec.structs import replace

from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    CustomResource,
    Destination,
    Key,
    Object,
    PersistentVolumeClaim,
    Pod,
    RawObject,
    World,
)
from common.sdk.backups import observe_snapshot_jobs
from common.sdk.control import (
    ServiceState,
    missing_pod_secrets,
    oldest_resource,
    resource_keys,
    service_state,
    spec_before_edit,
)
from common.sdk.kube import (
    DEPLOYMENT,
    DISRUPTION_BUDGET,
    NETWORK_POLICY,
    NODE,
    STORAGE_CLASS,
    Deployment,
    operator_namespace,
)
from common.sdk.operations import observe_operations, reported_running
from common.sdk.recovery import observe_refresh_restore
from common.sdk.resources import epoch
from common.sdk.volumes import observe_pvc
from common.sdk.workload import (
    APPLICATION_LABEL,
    MANAGED_BY_LABEL,
    decode_or,
    has_previous_owner,
    uses_assigned_uids,
    without_fixed_ids,
)
from es_operator.api import enterprises_v1, v1, v1_restore
from es_operator.api.enterprises_v1_storage import class_parameters
from es_operator.api.enterprises_v1_types import ClusterSpec
from es_operator.api.secret_references import pod_secrets, s3_secret_names
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.api.versions import parse_version, parse_versions
from es_operator.backup.observe import (
    SNAPSHOT_JOBS,
    initial_restore_phase,
    observe_backup_search,
    observe_drills,
    observe_restore_report,
    source_cluster_name,
    was_restored,
    with_former_locations,
    with_scheduled_copies,
)
from es_operator.cluster import state
from es_operator.cluster.environment import (
    CSI_DRIVER,
    AuxiliaryObject,
    Environment,
    LegacyOptions,
    StorageClass,
    ZoneClass,
    zone_of,
)
from es_operator.cluster.observation import Observation
from es_operator.keystore.objects import KEYS_GENERATION_ANNOTATION
from es_operator.node_attributes.observe import observe_node_labels
from es_operator.operations.observe import is_restoring, observe_backup_operations
from es_operator.repositories.observation import key_source
from es_operator.volumes.move_observation import decode_progress, with_extra_node
from es_operator.workload import names
from es_operator.workload.layout import Layout
from es_operator.workload.memory import DEFAULT_MEMORY_ANNOTATION, with_default_memory
from es_operator.workload.names import OPERATOR, kibana_keys_secret
from es_operator.workload.observation import Pvc
from es_operator.workload.observe import parse_companion, parse_deployment, parse_pod, parse_stateful_set
from es_operator.workload.secrets import has_wrong_owner

CLUSTER_KINDS = (v1.KIND, enterprises_v1.KIND)


def observe_cached(key: Key, resource: CustomResource, world: World) -> Observation:
    """Observe a cluster without querying its nodes or reading Secret data."""
    hub = effective_spec(key, resource, world)
    workloads = [parse_stateful_set(s) for s in world.owned(key, STATEFUL_SET)]
    deployments = world.owned(key, DEPLOYMENT)
    workloads += [parse_deployment(d) for d in deployments if names.AUXILIARY_LABEL not in d.metadata.labels]
    layout = with_extra_node(names.layout_of(key, resource, hub), decode_progress(resource.metadata.annotations))
    snapshots = observe_snapshot_jobs(key, resource, world, s3_secret_names(hub), SNAPSHOT_JOBS)
    snapshots = with_scheduled_copies(snapshots, resource, hub, world)
    snapshots = with_former_locations(snapshots, resource, hub, world)
    former = (one.schedule for one in snapshots.locations.former if one.status.state != "Recorded")
    schedules = (*hub.snapshots, *former)
    record = _parse_record(world.store(CONFIG_MAP).get(key.namespace, layout.config_map))
    return Observation(
        key=key,
        resource=resource.kind.resource,
        meta=resource.metadata,
        hub=hub,
        layout=layout,
        version=parse_version(hub.version),
        reported_uuid=str(resource.status.get("clusterUUID") or ""),
        reported_nodes=resource.status.get("nodes") or 0,
        reported_degraded=resource.condition("Degraded").get("status") == "True",
        reported_full=resource.condition("DisksHaveRoom").get("reason") in ("VolumeFull", "FloodStage"),
        record=record,
        workloads=tuple(workloads),
        pods=tuple(map(parse_pod, node_pods(key, world))),
        claims=tuple(parse_pvc(c, layout.claim) for c in world.owned(key, PVC)),
        auxiliary_objects=tuple(_auxiliary_objects(key, hub, layout, world)),
        environment=_observe_environment(key, resource, hub, layout, world),
        node_labels=observe_node_labels(hub, record, workloads, world),
        legacy_options=observe_legacy_options(resource, layout, world.store(STORAGE_CLASS)),
        keystore=_keystore_state(world.store(SECRET).get(key.namespace, layout.keystore)),
        s3_secrets=key_source_versions(key, (schedule.destination for schedule in schedules), world),
        keys_to_move=_outdated_s3_secret(resource, world),
        wrongly_owned=secrets_with_wrong_owner(key, resource, layout, world),
        snapshots=snapshots,
        backup_operations=observe_backup_operations(key, snapshots, world),
        reported_operations=reported_running(resource),
        drills=observe_drills(key, resource, world),
        now=world.now,
        initial_restore_phase=initial_restore_phase(resource.metadata, world),
        restore_report=observe_restore_report(resource.metadata, world),
        refresh_restore=observe_refresh_restore(v1_restore.KIND, resource.metadata, world),
        was_restored=was_restored(resource.metadata, world),
        is_restoring=is_restoring(key, world),
        backup_search=observe_backup_search(key, resource, hub, world),
        reported_version=max(
            parse_versions(str(resource.status.get(name, "")) for name in ("version", "newestVersion")), default=None
        ),
        operations=observe_operations(resource, world.owned(key, STATEFUL_SET), world),
        edited=resource.submitted is None
        and 0 < (resource.status.get("observedGeneration") or 0) < resource.metadata.generation,
        has_unaccepted_edit=spec_before_edit(resource) is not None,
        master_sets_before_edit=_master_sets_before_edit(resource),
    )


def _master_sets_before_edit(resource: CustomResource) -> frozenset[str]:
    """The roles of a legacy resource are fixed."""
    before: ElasticsearchClusterSpec | None = spec_before_edit(resource) if resource.kind is v1.KIND else None
    return frozenset() if before is None else frozenset(s.name for s in before.node_sets if s.master)


def _auxiliary_objects(
    key: Key, hub: ElasticsearchClusterSpec, layout: Layout, world: World
) -> Iterator[AuxiliaryObject]:
    """Yield the optional objects, which include the PodDisruptionBudget once the spec disables it."""
    disabled = None if hub.pod_disruption_budget.enabled else (DISRUPTION_BUDGET, layout.budget)
    for kind in (DEPLOYMENT, SERVICE, CONFIG_MAP, NETWORK_POLICY, DISRUPTION_BUDGET):
        for found in world.owned(key, kind):
            if names.AUXILIARY_LABEL in found.metadata.labels or (kind, found.metadata.name) == disabled:
                plain = AuxiliaryObject(kind.api_version, kind.kind, found.metadata.name, found.metadata.uid)
                yield parse_companion(found) if isinstance(found, Deployment) else plain


def node_pods(key: Key, world: World) -> list[Pod]:
    """Return the cluster's Elasticsearch pods, without those of Jobs and companions."""
    return [p for p in world.owned(key, POD) if p.metadata.labels.get(APPLICATION_LABEL) == names.APPLICATION]


def _parse_record(found: RawObject | None) -> state.ClusterRecord | None:
    if found is None or not isinstance(found.data, msgspec.Raw):
        return None
    data = msgspec.json.decode(found.data, type=dict[str, str])
    return state.ClusterRecord(
        initial_masters=tuple(filter(None, data.get(state.INITIAL_MASTERS_KEY, "").split(","))),
        given_up=tuple(filter(None, data.get(state.ABANDONED_MASTERS_KEY, "").split(","))),
        cluster_uuid=data.get(state.UUID_KEY, ""),
        awaits_uuid=state.AWAITS_UUID_KEY in data,
        current_uuid=data.get(state.CURRENT_UUID_KEY, ""),
        version=parse_version(data.get(state.VERSION_KEY, "")),
        image=data.get(state.IMAGE_KEY, ""),
        files={key: text for key, text in data.items() if key.endswith(".yml")},
        tls_config=state.decode_tls_config(data, state.TLS_KEY),
        bootstrap=state.BootstrapState(state.SUSPENDED_KEY in data, data.get(state.RESTART_KEY, "")),
        takeover=decode_or(data[state.TAKEOVER_KEY], state.TakeoverRecord()) if state.TAKEOVER_KEY in data else None,
        node_labels=data.get(state.NODE_LABELS_KEY),
        kept_settings=state.decode_kept_settings(data),
        grown_volumes=state.decode_grown_volumes(data),
        initial_restore=state.decode_initial_restore(data, state.INITIAL_RESTORE_KEY),
    )


def parse_pvc(found: PersistentVolumeClaim, template: str) -> Pvc:
    """Convert a PVC. `template` is the usual name of the volume claim template."""
    name = found.metadata.name
    group = found.metadata.labels.get(names.GROUP_LABEL, "")
    node = f"{group}-{name.rpartition('-')[2]}"
    if not group or not name.endswith(f"-{node}"):
        node = name.removeprefix(f"{template}-")
    created = epoch(found.metadata.creation_timestamp)
    of_pod = any(owner.kind == POD.kind for owner in found.metadata.owner_references)
    drained = found.metadata.annotations.get(names.DRAINED_ANNOTATION) == found.metadata.uid
    record = found.metadata.annotations.get(names.CLUSTER_RECORD_ANNOTATION, "")
    volume = msgspec.structs.asdict(observe_pvc(found))
    return Pvc(
        **volume,
        group=group,
        node=node,
        created=created,
        of_pod=of_pod,
        drained=drained,
        record=record,
        initial_restore=state.decode_initial_restore(found.metadata.annotations, state.INITIAL_RESTORE_ANNOTATION),
    )


def _keystore_state(found: Object | None) -> state.KeystoreState | None:
    return state.decode_keystore_state(found.metadata.annotations) if found is not None else None


def _secret_versions(key: Key, secrets: Iterable[str], world: World) -> tuple[tuple[str, str], ...]:
    found = ((name, world.store(SECRET).get(key.namespace, name)) for name in secrets)
    return tuple((name, secret.metadata.resource_version) for name, secret in found if secret is not None)


def key_source_versions(key: Key, destinations: Iterable[Destination], world: World) -> dict[str, str]:
    """Return the resourceVersion of each key source's Secret, unless that is missing. It is empty without a Secret."""
    sources = {source: to.secret_name or "" for to in destinations if (source := key_source(to))}
    versions = {"": "", **dict(_secret_versions(key, filter(None, sources.values()), world))}
    return {source: versions[secret] for source, secret in sources.items() if secret in versions}


def _outdated_s3_secret(resource: CustomResource, world: World) -> str | None:
    meta = resource.metadata
    legacy = resource.kind.key == enterprises_v1.KIND.key
    if not (legacy and enterprises_v1.has_s3_keys(resource.spec) and enterprises_v1.snapshots_enabled(resource.spec)):
        return None
    name = enterprises_v1.s3_secret_name(meta.name)
    found = world.store(SECRET).get(meta.namespace, name)
    present = found is not None and found.metadata.annotations.get(KEYS_GENERATION_ANNOTATION) == str(meta.generation)
    return None if present else name


def _previous_cluster_objects(key: Key, resource: CustomResource, layout: Layout, world: World) -> tuple[str, ...]:
    """Return the objects of a deleted cluster with this name. Retained PVCs have no owner and are not included.

    Neither are the PVCs of a cluster that this resource has already reported, or of orphaned pods, which are adopted
    and would keep a terminating PVC forever.
    """
    record = world.store(CONFIG_MAP).get(key.namespace, layout.config_map)
    existing = [found.metadata for found in (*world.owned(key, STATEFUL_SET), record) if found is not None]
    terminating = [found.name for found in existing if has_previous_owner(found, resource.metadata)]
    if not existing and not resource.status.get("clusterUUID"):
        pods = (pod.metadata for pod in node_pods(key, world))
        orphaned = {p.name for p in pods if not (p.owner_references or p.deletion_timestamp)}
        pvcs = [c.metadata for c in world.owned(key, PVC) if parse_pvc(c, layout.claim).node not in orphaned]
        terminating = [pvc.name for pvc in pvcs if pvc.deletion_timestamp or pvc.owner_references]
    return tuple(terminating)


def _observe_environment(
    key: Key, resource: CustomResource, hub: ElasticsearchClusterSpec, layout: Layout, world: World
) -> Environment:
    if world.offline:
        return Environment(offline=True, registry=world.registry)
    secrets, nodes, drivers, classes = map(world.store, (SECRET, NODE, CSI_DRIVER, STORAGE_CLASS))
    source_kibana_keys = kibana_keys_secret(source_cluster_name(resource, world))
    return Environment(
        registry=world.registry,
        operator_namespace=operator_namespace("") if hub.network_policy is not None else "",
        zones=None if nodes.unknown else frozenset(filter(None, map(zone_of, nodes))),
        secure_settings=_secret_versions(key, hub.secure_settings, world),
        csi_drivers=None if drivers.unknown else frozenset(d.metadata.name for d in drivers),
        storage_classes=None if classes.unknown else frozenset(c.metadata.name for c in classes),
        missing_secrets=missing_pod_secrets(resource, pod_secrets(hub), world),
        previous_objects=_previous_cluster_objects(key, resource, layout, world),
        service_closed=_is_service_closed(key, layout, world),
        has_kibana_keys=secrets.get(key.namespace, layout.secrets.kibana_keys) is not None,
        has_source_kibana_keys=secrets.get(key.namespace, source_kibana_keys) is not None,
        has_retained_volumes=any(
            c.metadata.creation_timestamp < resource.metadata.creation_timestamp for c in world.owned(key, PVC)
        ),
    )


def _is_service_closed(key: Key, layout: Layout, world: World) -> bool:
    service = world.store(SERVICE).get(key.namespace, layout.http_service)
    return service_state(service) is ServiceState.CLOSED


def cluster_keys(world: World) -> Iterator[Key]:
    """Return the keys of all clusters."""
    return resource_keys(world, CLUSTER_KINDS)


def find_cluster(world: World, namespace: str, name: str) -> tuple[Key, CustomResource] | None:
    """Return the oldest cluster with this name in either API group."""
    return oldest_resource(world, CLUSTER_KINDS, namespace, name)


def secrets_with_wrong_owner(key: Key, resource: CustomResource, layout: Layout, world: World) -> tuple[str, ...]:
    """Credentials that would not outlive the resource though they should, and Secrets that an import left unowned."""
    secrets = (secret.metadata for secret in world.owned(key, SECRET))
    return tuple(sorted(meta.name for meta in secrets if has_wrong_owner(meta, resource, layout)))


def observe_legacy_options(resource: CustomResource, layout: Layout, classes: Iterable[StorageClass]) -> LegacyOptions:
    """Return the options of a legacy resource, or none for any other."""
    if resource.kind.key != enterprises_v1.KIND.key:
        return LegacyOptions()
    legacy: ClusterSpec = resource.spec
    return LegacyOptions(
        ignored=(*enterprises_v1.ignored_fields(legacy), *resource.ignored_keys),
        plaintext_credentials=enterprises_v1.plaintext_credential_fields(legacy),
        provisioner=legacy.storage.storage_class_provisioner,
        class_parameters=class_parameters(legacy.storage),
        reclaim_policy=legacy.storage.volume_reclaim_policy,
        zone_classes=_zone_classes(layout, classes),
    )


def _zone_classes(layout: Layout, classes: Iterable[StorageClass]) -> dict[str, ZoneClass]:
    """Find the class with the name of each zone, or else the one that the operator created for it."""
    if not layout.zones:
        return {}
    existing = {found.metadata.name: found for found in classes}
    created = {g.zone: g.storage_class or "" for g in layout.groups if layout.zone_classes}
    return {
        zone: ZoneClass(
            name=found.metadata.name,
            managed=found.metadata.labels.get(MANAGED_BY_LABEL) == OPERATOR,
            provisioner=found.provisioner,
            parameters=found.parameters or {},
            reclaim_policy=found.reclaim_policy,
        )
        for zone in layout.zones
        if (found := existing.get(zone) or existing.get(created.get(zone, ""))) is not None
    }


def effective_spec(key: Key, resource: CustomResource, world: World) -> ElasticsearchClusterSpec:
    """Return the hub spec with the defaults that depend on the platform, or on how the cluster was created."""
    hub: ElasticsearchClusterSpec = resource.hub
    node_sets = hub.node_sets
    stateful_sets = world.owned(key, STATEFUL_SET)
    pods = world.owned(key, POD)
    # The files of the official OpenSearch image are readable only by UID 1000. Source: opensearch-build#3625.
    any_uid = hub.distribution != "opensearch" or hub.image is not None
    if uses_assigned_uids(resource.metadata, stateful_sets, pods, platform=world.assigns_uids and any_uid):
        node_sets = [replace(s, pod_template=without_fixed_ids(s.pod_template)) for s in node_sets]
    if key.kind == v1.KIND.key and _has_default_memory(key, world):
        node_sets = [with_default_memory(node_set) for node_set in node_sets]
    return replace(hub, node_sets=node_sets)


def _has_default_memory(key: Key, world: World) -> bool:
    """Whether the cluster is new, or was created with the default. A limit could starve nodes that ran without one."""
    marker = f'"{DEFAULT_MEMORY_ANNOTATION}"'.encode()
    marked = [isinstance(s.spec, msgspec.Raw) and marker in bytes(s.spec) for s in world.owned(key, STATEFUL_SET)]
    marked = marked or [
        DEFAULT_MEMORY_ANNOTATION in p.metadata.annotations for p in world.owned(key, POD) if p.revision
    ]
    marked = marked or [DEFAULT_MEMORY_ANNOTATION in c.metadata.annotations for c in world.owned(key, PVC)]
    return any(marked) or not marked
