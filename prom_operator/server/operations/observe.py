"""Add the state of routine operations to the observation of any kind of server."""

from __future__ import annotations

from collections import defaultdict

from msgspec.structs import replace

from common.sdk import POD, STATEFUL_SET, CustomResource, Key, OperationType, Pod, World
from common.sdk.control import accepted_fallback
from common.sdk.operations import is_reported_running, observe_imbalance, observe_operations
from common.sdk.volumes import observe_classes
from prom_operator.server.observation import Workload
from prom_operator.server.observe import Observe
from prom_operator.server.operations.observation import RESTARTING_EDIT
from prom_operator.server.operations.observe_gate import observe_run_operations
from prom_operator.server.rollout.observe import with_pinned_pods
from prom_operator.server.volumes.observe_moves import observe_move, observe_moves
from prom_operator.server.workload.groups import groups
from prom_operator.server.workload.observe import observe_shards

_PVC_POLICY = "persistent_volume_claim_retention_policy"


def with_routine_operations(observe: Observe) -> Observe:
    """Extend `observe` with the settings, and with the last accepted spec while an edit may have to wait."""

    async def observe_all(key: Key, resource: CustomResource, world: World) -> Workload:
        operations = observe_operations(resource, world.owned(key, STATEFUL_SET), world)
        if resource.submitted is not None:
            resource = _with_retained_pvcs(key, _without_scale_down(key, resource, world), world)
        observed = observe_moves(await observe(key, resource, world), resource, world)
        runs = observe_run_operations(key, world)
        new = not resource.condition("Reconciled") or is_reported_running(resource, OperationType.CREATE)
        shards = tuple([await with_pinned_pods(key, shard, world) for shard in observed.shards])
        observed = replace(observed, shards=shards, operations=operations, runs=runs, new=new)
        observed = await _observe_balance(await _with_storage_classes(observed, world), world)
        accepted = accepted_fallback(resource) if resource.submitted is None else None
        if accepted is None or observed.spec.paused or observed.gate.admits(RESTARTING_EDIT):
            return observed
        previous = await observe(key, _with_immediate_fields(accepted, observed), world)
        previous = observe_moves(previous, accepted, world)
        previous = replace(previous, shards=shards, operations=operations, runs=runs, new=new, edit_rejected=False)
        return replace(observed, previous=await _with_storage_classes(previous, world))

    return observe_all


async def _with_storage_classes(observed: Workload, world: World) -> Workload:
    return replace(observed, storage_classes=await observe_classes(groups(observed), observed.meta, world.lookup))


async def _observe_balance(observed: Workload, world: World) -> Workload:
    """One attempt is recorded for the whole server, so the shards take their turns in order."""
    shards: dict[str, list[Pod]] = defaultdict(list)
    for pod in world.owned(observed.key, POD):
        shards[pod.metadata.name.rpartition("-")[0]].append(pod)
    complete = [pods for name in observed.stateful_sets if len(pods := shards[name]) == observed.spec.replicas > 1]
    crowded = [pods for pods in complete if pods[0].spec.node_name and len({pod.spec.node_name for pod in pods}) == 1]
    found = [await observe_imbalance(pods, len(pods), world, world.lookup) for pods in crowded]
    first = min(filter(None, found), key=lambda imbalance: not imbalance.movable, default=None)
    return replace(observed, replicas_share_node=bool(crowded), imbalance=first)


def _with_immediate_fields(accepted: CustomResource, submitted: Workload) -> CustomResource:
    """Add the fields that do not wait for a window: the counts, and the policies for what a scale-down removes."""
    fields = ["shard_retention_policy"]
    # Another PVC policy would end an adoption, which restarts the pods. The core sets Retain without that.
    if all(shard.adoption is None for shard in submitted.shards):
        fields.append(_PVC_POLICY)
    policies = {name: getattr(submitted.spec, name) for name in fields if hasattr(accepted.spec, name)}
    scaled = _scaled(accepted, submitted.spec.replicas, submitted.shard_count)
    return replace(scaled, spec=replace(scaled.spec, **policies))


def _without_scale_down(key: Key, fallback: CustomResource, world: World) -> CustomResource:
    """An edit that waits for a window scales at once without being recorded. A fallback must not undo that."""
    retains = (getattr(fallback.spec, "shard_retention_policy", None) or {}).get("whenScaled") == "Retain"
    live = list(observe_shards(key, world))
    replicas = max([fallback.spec.replicas, *(shard.resumed_replicas or shard.desired for shard in live)])
    shards = max([getattr(fallback.spec, "shards", 1), *(shard.number + 1 for shard in live if not retains)])
    return _scaled(fallback, replicas, shards)


def _with_retained_pvcs(key: Key, fallback: CustomResource, world: World) -> CustomResource:
    """After a rejection, only the StatefulSet shows the policy of an edit that waited, and a move deletes that."""
    if not getattr(fallback.spec, _PVC_POLICY, None) or observe_move(key, world) is None:
        return fallback
    policy = {"whenScaled": "Retain", "whenDeleted": "Retain"}
    return replace(fallback, spec=replace(fallback.spec, **{_PVC_POLICY: policy}))


def _scaled(resource: CustomResource, replicas: int, shards: int) -> CustomResource:
    counts: dict[str, object] = {"shards": shards} if hasattr(resource.spec, "shards") else {}
    return replace(resource, spec=replace(resource.spec, replicas=replicas, **counts))
