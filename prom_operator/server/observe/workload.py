"""Observe the StatefulSets, pods, PVCs and files of a server from the informer caches."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Iterable, Iterator, Mapping

from msgspec import Raw
from msgspec.structs import replace

from common.control import accepted_spec
from common.control.condition import epoch
from common.kube.json_types import JsonDict
from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.resource import NAMESPACE
from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    Condition,
    CustomResource,
    Key,
    Pod,
    StatefulSet,
    World,
)
from common.snapshot.observe import pod_start_error
from common.workload import volume_refresh
from common.workload.assigned_uids import uses_assigned_uids
from common.workload.names import KIND
from common.workload.payload import decode_spec, stored_data
from common.workload.pvc import observe_pvc
from common.workload.pvc_expansion import can_expand_to
from prom_operator.config.prometheus.retention import retention_flags
from prom_operator.config.references import NOT_READ, Reference, Value, reloader_variables
from prom_operator.server import names
from prom_operator.server.observation import workload
from prom_operator.server.observation.owned import GoverningService, OwnedFile
from prom_operator.server.observation.workload import (
    ADOPTION_ANNOTATION,
    INPUT_HASH,
    AdoptedTemplate,
    Observed,
    mounted_objects,
)
from prom_operator.server.observe.moves import has_static_class
from prom_operator.server.observe.references import ReferenceCache, value_in_file
from prom_operator.server.observe.views import find_referenced

Observe = Callable[[Key, CustomResource, World], Awaitable[workload.Workload]]


def current_conditions(resource: CustomResource) -> Iterator[Condition]:
    """Yield the conditions in the status, except Accepted and SpecRecorded, which the core manages."""
    for item in resource.status.get("conditions") or ():
        type_, status = item.get("type"), item.get("status")
        if status in ("True", "False", "Unknown") and type_ not in (None, "Accepted", accepted_spec.CONDITION):
            yield Condition(type_, status, item.get("reason", ""), item.get("message", ""))


def is_reconciled(resource: CustomResource) -> bool:
    """Whether the status reports the current generation as reconciled. A paused resource never counts."""
    reconciled = resource.condition("Reconciled")
    current = reconciled.get("observedGeneration") == resource.metadata.generation
    return current and reconciled.get("status") == "True" and not resource.status.get("paused")


def has_status_of_0_1_0(resource: CustomResource) -> bool:
    """Whether 0.1.0 was the last to apply the spec. Later releases record a spec when they apply it."""
    return bool(resource.condition("ConfigurationComplete")) and not resource.condition(accepted_spec.CONDITION)


async def observe_workload(
    observed: Observed, resource: CustomResource, world: World, cache: ReferenceCache, references: Iterable[Reference]
) -> Observed:
    """Add the fields that are observed in the same way for all kinds of servers."""
    key = observed.key
    # Until an edit is accepted, a reconcile may need the references of both specs.
    two_specs = resource.submitted is not None or accepted_spec.fallback(resource) is not None
    known, unread = resolve_references(key, references, world, cache, keep_previous=two_specs)
    shards = tuple(observe_shards(key, world))
    mounted = {file for shard in shards if shard.adoption is not None for file in shard.adoption.mounts}
    labels = (pod.metadata.labels for pod in world.owned(key, POD))
    namespace = world.store(NAMESPACE).get("", key.namespace)
    observed = replace(
        observed,
        now=world.now,
        created=epoch(resource.metadata.creation_timestamp),
        namespace_ends=namespace is not None and namespace.metadata.deletion_timestamp is not None,
        registry=world.registry,
        assigned_uids=omits_ids(key, resource, world),
        values=known,
        unread=unread,
        shards=shards,
        pods=tuple(map(_observe_pod, running_pods(key, world))),
        pod_versions=frozenset(workload.RunningVersion(workload.pod_version(own), KIND not in own) for own in labels),
        owned=tuple(observe_files(key, world, mounted)),
        service=observe_service(key, world, observed.names.governing_service),
        terminating_claims=tuple(c.metadata.name for c in world.owned(key, PVC) if c.metadata.deletion_timestamp),
        edit_rejected=resource.submitted is not None,
        carried_out=is_reconciled(resource),
        status_of_0_1_0=has_status_of_0_1_0(resource),
        class_is_static=await has_static_class(observed, resource, world),
        reported=tuple(current_conditions(resource)),
    )
    return await _with_pvcs(observed, world)


def secret_data(namespace: str, name: str, world: World) -> bytes | Raw:
    """Return the data of a Secret that the operator has generated, as JSON."""
    found = world.store(SECRET).get(namespace, name)
    return found.data if found is not None and isinstance(found.data, Raw) else b"{}"


def omits_ids(key: Key, resource: CustomResource, world: World) -> bool:
    """Whether the platform assigns the user and group of a server's pods."""
    stateful_sets, pods = world.owned(key, STATEFUL_SET), world.owned(key, POD)
    return uses_assigned_uids(resource.metadata, stateful_sets, pods, platform=world.assigns_uids)


def resolve_references(
    key: Key, references: Iterable[Reference], world: World, cache: ReferenceCache, *, keep_previous: bool = False
) -> tuple[dict[Reference, Value], tuple[Reference, ...]]:
    """Return the cached values of the references, and the references that must be read first."""
    desired = frozenset(references)
    cache.track(key, desired, keep_previous=keep_previous)
    if len(cache) > sum(map(len, world.custom.values())):
        cache.retain(Key(k, c.metadata.namespace, c.metadata.name) for k, s in world.custom.items() for c in s.all())
    if world.reads_file_secrets:
        return {r: value_in_file(r, find_referenced(r.source, r.namespace, r.name, world)) for r in desired}, ()
    if world.offline:
        return dict.fromkeys(desired, NOT_READ), ()
    known: dict[Reference, Value] = {}
    unread: list[Reference] = []
    for reference in sorted(desired):
        observed = find_referenced(reference.source, reference.namespace, reference.name, world)
        if observed is None:
            known[reference] = None
            continue
        cached = cache.value(reference, observed)
        if cached is None:
            unread.append(reference)
        else:
            known[reference] = cached.value
    return known, tuple(unread)


def observe_shards(key: Key, world: World) -> Iterator[workload.Shard]:
    """Yield the StatefulSets of a resource."""
    own: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    pods: dict[str, list[Pod]] = defaultdict(list)
    for pod in world.owned(key, POD):
        if (controller := pod.metadata.controller) is not None:
            pods[controller.uid].append(pod)
    for item in own:
        number = item.metadata.labels.get(names.SHARD, "0")
        if not number.isdecimal():
            continue
        spec = decode_spec(item, JsonDict)
        status, annotations_ = item.status, item.metadata.annotations
        template = spec.get("template") or {}
        labels = template.get("metadata", {}).get("labels") or {}
        adopted = _adopted_template(annotations_, template)
        partition = annotations_.get(names.PAUSED_ROLLOUT, "")
        yield workload.Shard(
            number=int(number),
            name=item.metadata.name,
            uid=item.metadata.uid,
            resource_version=item.metadata.resource_version,
            deleting=item.metadata.deletion_timestamp is not None,
            desired=spec.get("replicas", 1),
            replicas=status.replicas,
            updated=status.updated_replicas,
            available=status.available_replicas,
            previous=status.current_replicas if status.current_revision != status.update_revision else 0,
            pods=tuple(_shard_pods(pods[item.metadata.uid], status.update_revision)),
            generation_observed=status.observed_generation >= item.metadata.generation,
            claim_templates=tuple(spec.get("volumeClaimTemplates") or ()),
            service_name=spec.get("serviceName", ""),
            pod_management=spec.get("podManagementPolicy", ""),
            version=annotations_.get(names.VERSION_ANNOTATION, "") if adopted is None else workload.pod_version(labels),
            template_digest=annotations_.get(names.TEMPLATE_ANNOTATION, "") if adopted is None else "",
            pvc_digest=annotations_.get(names.PVC_ANNOTATION, "") if adopted is None else "",
            adoption=adopted,
            update_strategy=spec.get("updateStrategy") or {},
            partition_before_pause=int(partition) if partition.isdecimal() else None,
            deletes_pvcs=(spec.get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted") == "Delete",
            corrected_digest=annotations_.get(names.CORRECTED_ANNOTATION, ""),
            retained=annotations_.get(names.RETAINED_ANNOTATION, ""),
            has_zone="TOPOLOGY_ZONE" in reloader_variables((template.get("spec") or {}).get("containers") or ()),
            mounts=mounted_objects(template),
            resumed_replicas=item.resumed_replicas if HIBERNATED_REPLICAS in annotations_ else None,
            retention_flags=retention_flags(template),
        )


def _adopted_template(annotations: Mapping[str, str], template: JsonDict) -> AdoptedTemplate | None:
    """Return None if the template is ours. Its labels decide, because StatefulSet annotations survive a takeover."""
    input_hash = annotations.get(INPUT_HASH)
    if input_hash is None or KIND in (template.get("metadata", {}).get("labels") or {}):
        return None
    recorded, _, valid_for = annotations.get(ADOPTION_ANNOTATION, "").partition(" ")
    return AdoptedTemplate(input_hash, valid_for if recorded == input_hash else "", mounted_objects(template))


def _shard_pods(pods: Iterable[Pod], revision: str) -> Iterator[workload.ShardPod]:
    for pod in pods:
        meta = pod.metadata
        if (ordinal := meta.name.rpartition("-")[2]).isdecimal():
            yield workload.ShardPod(
                ordinal=int(ordinal),
                uid=meta.uid,
                resource_version=meta.resource_version,
                ready=pod.ready,
                terminating=meta.deletion_timestamp is not None,
                outdated=bool(revision) and pod.revision != revision,
                failing=bool(pod_start_error([pod])),
            )


def running_pods(key: Key, world: World) -> list[Pod]:
    """Return the pods of a resource that run and are not terminating."""
    pods: list[Pod] = world.owned(key, POD)
    return [pod for pod in pods if pod.status.phase == "Running" and pod.metadata.deletion_timestamp is None]


def _observe_pod(pod: Pod) -> workload.RunningPod:
    meta = pod.metadata
    refresh = volume_refresh.parse_refresh(meta.annotations.get(names.CONFIG_ANNOTATION, ""))
    image = next((item.image for item in pod.spec.containers if item.name == "config-reloader"), "")
    return workload.RunningPod(
        name=meta.name, uid=meta.uid, ready=pod.ready, last_refresh=refresh, reloader_image=image
    )


async def _with_pvcs(observed: Observed, world: World) -> Observed:
    """Add the PVCs of the desired replicas to the observation, and whether they can be expanded."""
    template = observed.pvc_template
    if template is None:
        return observed
    pods = (f"{name}-{ordinal}" for name in observed.stateful_sets for ordinal in range(observed.spec.replicas))
    store, stem = world.store(PVC), template["metadata"]["name"]
    found = (store.get(observed.key.namespace, f"{stem}-{pod}") for pod in pods)
    pvcs = tuple(observe_pvc(item) for item in found if item is not None and item.metadata.deletion_timestamp is None)
    expandable = await can_expand_to(workload.requested_bytes(template), pvcs, world.lookup)
    return replace(observed, claims=pvcs, expandable=expandable)


def observe_files(key: Key, world: World, mounted: Collection[tuple[str, str]] = ()) -> Iterator[OwnedFile]:
    """Yield the ConfigMaps and Secrets that a resource owns.

    Those that only prometheus-operator has written lack our labels. Its rule and TLS files are found among the kinds
    and names that its pods have `mounted`.
    """
    numbered = (f"-{key.name}-rulefiles", f"-{key.name}-tls-assets")
    for resource in (CONFIG_MAP, SECRET):
        files = sorted(n for kind, n in mounted if kind == resource.kind and n.rpartition("-")[0].endswith(numbered))
        found = (world.store(resource).get(key.namespace, name) for name in files)
        unlabeled = (item for item in found if item is not None and KIND not in item.metadata.labels)
        for item in (*world.owned(key, resource), *unlabeled):
            meta = item.metadata
            keys = frozenset(stored_data(item) if names.MANAGED_BY_LABEL in meta.labels or meta.name in files else ())
            yield OwnedFile(resource.api_version, resource.kind, meta.name, meta.uid, keys)


def observe_service(key: Key, world: World, name: str) -> GoverningService:
    """Observe the Service that all resources of this kind in the namespace share."""
    sharers = [
        (item.metadata.name, item.metadata.uid)
        for item in world.custom[key.kind].all()
        if item.metadata.namespace == key.namespace and item.metadata.deletion_timestamp is None
    ]
    live = world.store(SERVICE).get(key.namespace, name)
    owners = live.metadata.owner_references if live is not None else ()
    return GoverningService(tuple(sorted(sharers)), tuple((o.name, o.uid) for o in owners))
