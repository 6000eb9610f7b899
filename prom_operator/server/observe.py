"""Observe the StatefulSets, pods, PVCs and files of a server from the informer caches."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Iterator

from msgspec import Raw
from msgspec.structs import replace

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
    World,
)
from common.sdk.classes import CLASS_GRANT
from common.sdk.control import REHEARSAL_CONFIGURED, SPEC_RECORDED, UPGRADE_REHEARSED, accepted_fallback
from common.sdk.kube import NAMESPACE
from common.sdk.rehearsal import is_copy
from common.sdk.resources import epoch
from common.sdk.volumes import observe_pvc
from common.sdk.workload import KIND_LABEL, NOT_READ, stored_data, uses_assigned_uids
from prom_operator.config.references import Reference, Value
from prom_operator.server import names, observation
from prom_operator.server.defaults.versions import DATA_VERSION_ANNOTATION
from prom_operator.server.earlier_formats import has_status_of_0_1_0
from prom_operator.server.observation import Workload
from prom_operator.server.observe_views import PodView, find_referenced
from prom_operator.server.selection.observe_references import ReferenceCache, value_in_file
from prom_operator.server.workload.observe import observe_server_pod, observe_shards
from prom_operator.server.workload.owned import GoverningService, OwnedFile

Observe = Callable[[Key, CustomResource, World], Awaitable[observation.Workload]]
_CORE_CONDITIONS = ("Accepted", SPEC_RECORDED, UPGRADE_REHEARSED, REHEARSAL_CONFIGURED)


def current_conditions(resource: CustomResource) -> Iterator[Condition]:
    """Yield the conditions in the status, except those that the core manages."""
    for item in resource.status.get("conditions") or ():
        type_ = item.get("type")
        status = item.get("status")
        if status in ("True", "False", "Unknown") and type_ not in (None, *_CORE_CONDITIONS):
            yield Condition(type_, status, item.get("reason", ""), item.get("message", ""))


def is_reconciled(resource: CustomResource) -> bool:
    """Whether the status reports the current generation as reconciled. A paused resource never counts."""
    reconciled = resource.condition("Reconciled")
    current = reconciled.get("observedGeneration") == resource.metadata.generation
    return current and reconciled.get("status") == "True" and not resource.status.get("paused")


async def observe_workload[Observed: Workload](
    observed: Observed, resource: CustomResource, world: World, cache: ReferenceCache, references: Iterable[Reference]
) -> Observed:
    """Add the fields that are observed in the same way for all kinds of servers."""
    key = observed.key
    # Until an edit is accepted, a reconcile may need the references of both specs.
    two_specs = resource.submitted is not None or accepted_fallback(resource) is not None
    known, unread = resolve_references(key, references, world, cache, keep_previous=two_specs)
    shards = tuple(observe_shards(key, world))
    controlled = {pod.name: pod for shard in shards for pod in shard.pods}
    running = running_pods(key, world)
    pods = (controlled.get(pod.metadata.name) or observe_server_pod(key, pod, world.now) for pod in running)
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
        pods=tuple(pods),
        pod_versions=frozenset(
            observation.RunningVersion(observation.pod_version(own), KIND_LABEL not in own) for own in labels
        ),
        owned=tuple(observe_files(key, world, mounted)),
        service=observe_service(key, world, observed.names.governing_service),
        terminating_claims=tuple(c.metadata.name for c in world.owned(key, PVC) if c.metadata.deletion_timestamp),
        data_versions=recorded_data_versions(key, world),
        edit_rejected=resource.submitted is not None,
        carried_out=is_reconciled(resource),
        status_of_0_1_0=has_status_of_0_1_0(resource),
        reported=tuple(current_conditions(resource)),
    )
    return _with_pvcs(observed, world)


def recorded_data_versions(key: Key, world: World) -> dict[str, str]:
    """Return the version that last ran on each PVC of a server, by name. It is empty if there is no record."""
    pvcs = (pvc.metadata for pvc in world.owned(key, PVC) if pvc.metadata.deletion_timestamp is None)
    return {pvc.name: pvc.annotations.get(DATA_VERSION_ANNOTATION, "") for pvc in pvcs}


def secret_data(namespace: str, name: str, world: World) -> bytes | Raw:
    """Return the data of a Secret that the operator has generated, as JSON."""
    found = world.store(SECRET).get(namespace, name)
    return found.data if found is not None and isinstance(found.data, Raw) else b"{}"


def omits_ids(key: Key, resource: CustomResource, world: World) -> bool:
    """Whether the platform assigns the user and group of a server's pods."""
    stateful_sets = world.owned(key, STATEFUL_SET)
    pods = world.owned(key, POD)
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
    for reference, value in known.items():
        if value is None and (reference.source, reference.namespace, reference.name) in world.unknown_keys:
            known[reference] = NOT_READ
    return known, tuple(unread)


def running_pods(key: Key, world: World) -> list[PodView]:
    """Return the pods of a resource that run and are not terminating."""
    pods: list[PodView] = world.owned(key, POD)
    return [pod for pod in pods if pod.status.phase == "Running" and pod.metadata.deletion_timestamp is None]


def _with_pvcs[Observed: Workload](observed: Observed, world: World) -> Observed:
    """Add the PVCs of the desired replicas to the observation."""
    template = observed.pvc_template
    if template is None:
        return observed
    pods = (f"{name}-{ordinal}" for name in observed.stateful_sets for ordinal in range(observed.spec.replicas))
    store = world.store(PVC)
    stem = template["metadata"]["name"]
    found = (store.get(observed.key.namespace, f"{stem}-{pod}") for pod in pods)
    pvcs = tuple(observe_pvc(item) for item in found if item is not None and item.metadata.deletion_timestamp is None)
    return replace(observed, claims=pvcs)


def observe_files(key: Key, world: World, mounted: Collection[tuple[str, str]] = ()) -> Iterator[OwnedFile]:
    """Yield the ConfigMaps and Secrets that a resource owns, except those that the core keeps for its class.

    Those that only prometheus-operator has written lack our labels. Its rule and TLS files are found among the kinds
    and names that its pods have `mounted`.
    """
    numbered = (f"-{key.name}-rulefiles", f"-{key.name}-tls-assets")
    for resource in (CONFIG_MAP, SECRET):
        files = sorted(n for kind, n in mounted if kind == resource.kind and n.rpartition("-")[0].endswith(numbered))
        found = (world.store(resource).get(key.namespace, name) for name in files)
        unlabeled = (item for item in found if item is not None and KIND_LABEL not in item.metadata.labels)
        owned = (item for item in world.owned(key, resource) if CLASS_GRANT not in item.metadata.labels)
        for item in (*owned, *unlabeled):
            meta = item.metadata
            keys = frozenset(stored_data(item) if names.MANAGED_BY_LABEL in meta.labels or meta.name in files else ())
            yield OwnedFile(resource.api_version, resource.kind, meta.name, meta.uid, keys)


def observe_service(key: Key, world: World, name: str) -> GoverningService:
    """Observe the Service that all resources of this kind in the namespace share."""
    sharers = [
        (item.metadata.name, item.metadata.uid)
        for item in world.custom[key.kind].all()
        if item.metadata.namespace == key.namespace
        and item.metadata.deletion_timestamp is None
        and not is_copy(item.metadata)
    ]
    live = world.store(SERVICE).get(key.namespace, name)
    owners = live.metadata.owner_references if live is not None else ()
    return GoverningService(tuple(sorted(sharers)), tuple((o.name, o.uid) for o in owners))
