"""Observes the original of a rehearsal."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.admission import Admission, Operation, OperationType
from common.control.key import Key
from common.control.metadata.sources import cluster_name
from common.control.operator import World, oldest_resource
from common.control.plan import Reason
from common.control.reconcile.bookkeeping import resource_key
from common.control.reporting.one_shot import is_final
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.observation import Original, RehearsalObservation
from common.features.rehearsal.observe_access import with_access
from common.features.rehearsal.selectors import HARMFUL_KINDS, SELECTING_KINDS, Selector, selector_of
from common.json_types import JsonDict
from common.kube.errors import Forbidden, NotFound
from common.kube.lookup import Lookup
from common.kube.objects import RawObject
from common.kube.ownership import may_delete
from common.kube.resource import NETWORK_POLICY, POD, STATEFUL_SET
from common.operations.gate import waiting_message
from common.resources.class_meta import class_sequence
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload import assigned_uids
from common.workload.manifests import to_unstructured
from common.workload.payload import decode_spec

CACHE_SECONDS = 15.0  # the original may have been created or edited along with the rehearsal


async def observe_original(
    app: RehearsalApplication, observed: RehearsalObservation, world: World, lookup: Lookup
) -> RehearsalObservation:
    """Add the original, or why the rehearsal waits or fails."""
    key = observed.key
    name = observed.resource.spec.cluster_name
    subject = f"{app.cluster_kinds[0].resource.kind} {name}"
    is_new = observed.age_seconds < CACHE_SECONDS
    found = oldest_resource(world, app.cluster_kinds, key.namespace, name)
    if found is None:
        missing = Reason("ClusterNotFound", f"{subject} does not exist in namespace {key.namespace}")
        return replace(observed, waiting=missing) if is_new else replace(observed, failure=missing)
    cluster_key, cluster = found
    is_judged = cluster.condition("Accepted").get("observedGeneration") == cluster.metadata.generation
    if cluster.spec is None or (is_new and not is_judged):
        return replace(observed, waiting=Reason("Pending", f"Waiting for the spec of {subject} to be accepted"))
    operation = Operation(OperationType.REHEARSAL, f"rehearsal {key.name}", identity=key.name)
    if (blocker := app.blocker(Admission(cluster_key, operation), world)) is not None:
        return replace(observed, waiting=Reason("Pending", waiting_message(operation, blocker.description)))
    for run in _runs(app, cluster_key, world):
        if _is_awaited_snapshot(run, world.now):
            message = waiting_message(operation, f"snapshot {run.metadata.name}")
            return replace(observed, waiting=Reason("Pending", message))
    source = await app.source(cluster, world)
    if isinstance(source, Reason):
        return replace(observed, failure=source)
    original = Original(
        resource=cluster,
        spec=to_unstructured(app.current_spec(cluster, world)),
        source=source,
        selectors=await _selectors(lookup, key.namespace),
        pod_labels=tuple(pod.metadata.labels for pod in world.owned(cluster_key, POD)),
        annotations=_inherited_annotations(cluster_key, cluster, world),
    )
    runs = _runs(app, cluster_key, world)
    return replace(observed, original=await with_access(app, observed.resource, original, runs, world, lookup))


def with_original_state(
    app: RehearsalApplication, observed: RehearsalObservation, world: World
) -> RehearsalObservation:
    """Add how the original fares while its copy exists."""
    found = oldest_resource(world, app.cluster_kinds, observed.key.namespace, observed.resource.spec.cluster_name)
    if found is None:
        return replace(observed, original_changed=True)
    key, cluster = found
    resources = (cluster, *_runs(app, key, world))
    is_edited = cluster.metadata.generation > observed.record.original_generation
    is_edited |= class_sequence(cluster.metadata) > observed.record.original_class_sequence
    return replace(
        observed,
        original_changed=is_edited or cluster.metadata.uid != observed.status.cluster_uid,
        original_resources=resources,
        original_pods=tuple(pod for resource in resources for pod in world.owned(resource_key(resource), POD)),
    )


def _runs(app: RehearsalApplication, cluster: Key, world: World) -> list[CustomResource]:
    neighbors = (other for store in world.custom.values() for other in store.of(cluster.namespace))
    return [other for other in neighbors if other.kind is not app.kind and cluster_name(other) == cluster.name]


def _is_awaited_snapshot(run: CustomResource, now: float) -> bool:
    """`blocker` knows only snapshots that have started, and the cluster's status lists a finished one later."""
    if run.kind.family != "snapshot" or getattr(run.spec, "schedule", None):
        return False
    if is_final(run.kind, run.status):
        return now < epoch(run.status.get("completionTime")) + CACHE_SECONDS
    return run.condition("Accepted").get("status") != "False"


async def _selectors(lookup: Lookup, namespace: str) -> tuple[Selector, ...]:
    """The caches have only the operator's own objects."""
    selectors: list[Selector | None] = []
    for kind in SELECTING_KINDS:
        try:
            objects = await lookup.live_list(kind, namespace, RawObject)
        except Forbidden, NotFound:
            if kind in HARMFUL_KINDS:
                raise
            continue
        if kind == NETWORK_POLICY:  # the copy gets its own of a generated one
            objects = [found for found in objects if not may_delete(found.metadata)]
        selectors += (selector_of(kind, found.metadata.name, decode_spec(found, JsonDict)) for found in objects)
    return tuple(filter(None, selectors))


def _inherited_annotations(key: Key, cluster: CustomResource, world: World) -> dict[str, str]:
    stateful_sets = world.owned(key, STATEFUL_SET)
    assigned = assigned_uids.uses_assigned_uids(cluster.metadata, stateful_sets, platform=world.assigns_uids)
    return {} if assigned == world.assigns_uids else {assigned_uids.ANNOTATION: str(assigned).lower()}
