"""Execute the calls of a plan. Every call is safe to interrupt and to repeat."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Mapping
from contextlib import suppress

import msgspec
from msgspec import field

from common.sdk import (
    CONFIG_MAP,
    SECRET,
    STATEFUL_SET,
    ApiError,
    Call,
    Client,
    Conflict,
    Key,
    Object,
    Resource,
    World,
    timestamp,
)
from common.sdk.control import Tolerated, event_manifest
from common.sdk.kube import HIBERNATED_REPLICAS, Forbidden, Invalid, NotFound, annotate_pod
from prom_operator.api import v1_restore
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.config.errors import ResourceRef
from prom_operator.config.references import Reference
from prom_operator.server import calls, names
from prom_operator.server.observation import ADOPTION_ANNOTATION
from prom_operator.server.observe_views import find_referenced
from prom_operator.server.rollout.act import confirm_restart
from prom_operator.server.selection.bindings import Binding, BindingState, binding_state, with_binding
from prom_operator.server.selection.observe_references import ObjectId, ReferenceCache, ReferencedData
from prom_operator.server.selection.selectors import SELECTABLE_KINDS
from prom_operator.server.status import has_no_effect
from prom_operator.server.volumes.act import act_on_move

_RESOURCES = {kind.resource.kind: kind.resource for kind in (*SELECTABLE_KINDS, V1ALPHA1)}


async def act(call: Call, key: Key, world: World, client: Client, cache: ReferenceCache) -> None:
    """Execute one call."""
    match call:
        case calls.ReadReferences(references=references):
            await _read_references(references, world, client, cache)
        case calls.RefreshPods(pods=pods, told=refresh):
            annotation = {names.CONFIG_ANNOTATION: str(refresh)}
            await asyncio.gather(*(annotate_pod(client, key.namespace, name, uid, annotation) for name, uid in pods))
        case calls.CreateConfiguration(secret=secret):
            with suppress(Conflict):
                await client.create(secret)
        case calls.CreateRestore(manifest=manifest):
            with suppress(Conflict):
                await client.create(msgspec.json.decode(manifest), v1_restore.KIND.resource)
        case calls.WriteBindingStatus(verdicts=states):
            await asyncio.gather(*(write_binding(key, ref, state, client, cache, world.now) for ref, state in states))
        case calls.RemoveForeignKeys(kind=kind, name=name, uid=uid, keys=keys):
            resource = SECRET if kind == SECRET.kind else CONFIG_MAP
            dropped = {"metadata": {"uid": uid}, "data": dict.fromkeys(keys)}
            await _patch(resource, name, dropped, key, world, client)
        case calls.RemoveFinalizer(finalizer=finalizer):
            await _remove_finalizer(finalizer, key, world, client)
        case calls.ConfirmClaims() | calls.ConfirmReplicas():
            await confirm_restart(call, key, world, client)
        case _ if isinstance(call, calls.StatefulSetCall):
            await _patch(STATEFUL_SET, call.stateful_set, _stateful_set_patch(call), key, world, client)
        case _ if isinstance(call, calls.MoveCall):
            await act_on_move(call, key.namespace, world, client)
        case _:
            raise TypeError(f"Unknown call: {type(call).__name__}")


async def _remove_finalizer(finalizer: str, key: Key, world: World, client: Client) -> None:
    cached = world.resource(key)
    raw = None if cached is None else await client.get(cached.kind.resource, key.namespace, key.name)
    live = {} if raw is None else msgspec.json.decode(raw)["metadata"]
    if cached is not None and finalizer in live.get("finalizers", ()):
        others = [name for name in live["finalizers"] if name != finalizer]
        patch = {"metadata": {"resourceVersion": live["resourceVersion"], "finalizers": others}}
        try:
            await client.merge_patch(cached.kind.resource, key.namespace, key.name, patch)
        except Forbidden as error:  # an admission policy; adoption does not depend on this
            raise Tolerated from error


def _stateful_set_patch(call: calls.StatefulSetCall) -> dict[str, object]:
    match call:
        case calls.PatchAdoptedStatefulSet(uid=uid, resource_version=version, note=value, replicas=replicas):
            metadata = {"uid": uid, "resourceVersion": version, "annotations": {ADOPTION_ANNOTATION: value}}
            return {"metadata": metadata, **({} if replicas is None else {"spec": {"replicas": replicas}})}
        case calls.RetainShard(uid=uid, note=value):
            return {"metadata": {"uid": uid, "annotations": {names.RETAINED_ANNOTATION: value}}}
        case calls.ScaleShard(uid=uid, replicas=replicas, resumed_replicas=resumed):
            record = {HIBERNATED_REPLICAS: None if resumed is None else str(resumed)}
            policy = {} if resumed is None else {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Retain"}}
            return {"metadata": {"uid": uid, "annotations": record}, "spec": {"replicas": replicas, **policy}}
        case calls.PauseRollout(partition=partition, previous=previous):
            return _rollout_patch(call, partition, str(previous))
        case calls.SetOnDeleteStrategy(uid=uid):
            return {"metadata": {"uid": uid}, "spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": None}}}
        case calls.ResumeRollout(partition=partition):
            return _rollout_patch(call, partition, None)
        case calls.PauseForComparison() | calls.EndComparison():
            return _comparison_patch(call)


def _comparison_patch(call: calls.PauseForComparison | calls.EndComparison) -> dict[str, object]:
    annotations = {names.COMPARISON_ANNOTATION: call.record}
    rolling_update = call.rolling_update if isinstance(call, calls.EndComparison) else {"partition": call.partition}
    return {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version, "annotations": annotations},
        "spec": {"updateStrategy": {"rollingUpdate": rolling_update}},
    }


def _rollout_patch(
    call: calls.PauseRollout | calls.ResumeRollout, partition: int | None, annotation: str | None
) -> dict[str, object]:
    annotations = {names.PAUSED_ROLLOUT: annotation}
    patch: dict[str, object] = {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version, "annotations": annotations}
    }
    if partition is not None:
        patch["spec"] = {"updateStrategy": {"rollingUpdate": {"partition": partition}}}
    return patch


async def _patch(
    resource: Resource, name: str, patch: Mapping[str, object], key: Key, world: World, client: Client
) -> None:
    """Send a merge patch and cache the response, because the next reconcile depends on it."""
    world.remember(resource, await client.merge_patch(resource, key.namespace, name, patch))


async def _read_references(
    references: tuple[Reference, ...], world: World, client: Client, cache: ReferenceCache
) -> None:
    by_object: dict[ObjectId, list[Reference]] = defaultdict(list)
    for reference in references:
        by_object[reference.source, reference.namespace, reference.name].append(reference)
    await asyncio.gather(
        *(_read_object(object_id, desired, world, client, cache) for object_id, desired in by_object.items())
    )


async def _read_object(
    object_id: ObjectId, references: list[Reference], world: World, client: Client, cache: ReferenceCache
) -> None:
    source, namespace, name = object_id
    resource = SECRET if source == "Secret" else CONFIG_MAP
    observed = find_referenced(source, namespace, name, world)
    cache.store(references, await client.get_as(resource, namespace, name, ReferencedData), observed)


class BindingsStatus(msgspec.Struct):
    """Undecoded bindings, so that those of other servers are written back unchanged."""

    bindings: list[dict[str, object]] | None = None


class BoundResource(Object, kw_only=True):
    """The live state of a selected resource."""

    status: BindingsStatus = field(default_factory=BindingsStatus)


async def write_binding(
    key: Key, ref: ResourceRef, state: BindingState | None, client: Client, cache: ReferenceCache, now: float
) -> None:
    """Write the binding unless it is up to date. `now` is in seconds since the epoch."""
    resource = _RESOURCES[ref.kind]
    live = await client.get_as(resource, ref.namespace, ref.name, BoundResource)
    remembered = cache.bindings.get(key, {})
    if live is None:
        remembered.pop(ref, None)
        return
    bindings = live.status.bindings or []
    if binding_state(key, msgspec.convert(bindings, list[Binding])) == state and ref not in remembered:
        return
    status = {"bindings": with_binding(key, state, bindings, live.metadata.generation, timestamp(now))}
    patch = {"metadata": {"resourceVersion": live.metadata.resource_version}, "status": status}
    try:
        await client.merge_patch(resource, ref.namespace, ref.name, patch, "status")
    except NotFound, Forbidden, Invalid:  # no status subresource or no permission: a retry would fail too
        _cache_binding(key, ref, state, cache)
    else:
        remembered.pop(ref, None)
    if state is not None and (not state.accepted or has_no_effect(state)):
        await _record_event(key, resource, live, state, client, now)


def _cache_binding(key: Key, ref: ResourceRef, state: BindingState | None, cache: ReferenceCache) -> None:
    reported = cache.bindings.setdefault(key, {})
    if state is None:
        reported.pop(ref, None)
    else:
        reported[ref] = state


async def _record_event(
    key: Key, resource: Resource, live: BoundResource, state: BindingState, client: Client, now: float
) -> None:
    server = f"{names.SELECTING_RESOURCES[key.kind].kind} {key.namespace}/{key.name}"
    message = f"{'No effect on' if state.accepted else 'Skipped by'} {server}: {state.message}"
    event = event_manifest(names.OPERATOR, resource, live.metadata, "Warning", state.reason, "Configure", message, now)
    try:
        await client.create(event)
    except ApiError:
        return  # the status has the same information
