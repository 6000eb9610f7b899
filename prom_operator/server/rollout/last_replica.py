"""Keep a rollout from restarting the last live replica of a shard.

The StatefulSet controller deletes the pod with the highest ordinal even if all others are down. Meanwhile the
StatefulSet therefore gets the strategy OnDelete. Unlike a partition, that lets the pods that are down restart with the
new template, which may be what repairs them. Source: kubernetes/kubernetes, stateful_set_control.go.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import STATEFUL_SET, Apply, Manifest, Reason, Step, format_names
from common.sdk.operations import OPERATION_WAITS
from prom_operator.server.calls import ConfirmReplicas, SetOnDeleteStrategy
from prom_operator.server.full_disks.rollouts import must_keep_pods
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import Shard, is_on_delete


def last_replica_obstacle(observed: Workload, stateful_set: str, replicas: int) -> str:
    """Return what a rollout needs before it may restart its first pod, as a noun phrase, or an empty string."""
    *others, first = _pod_names(stateful_set, max(1, replicas))
    ready = _ready_pods(observed)
    if not others or first not in ready:
        return ""
    shard = observed.shard_named(stateful_set)
    warming_up = observed.min_ready_seconds and shard is not None and shard.available < 2
    if ready.isdisjoint(others) or warming_up:
        return f"another available replica: {first} keeps running until {format_names(others)} can take its place"
    return ""


def resume_obstacle(observed: Workload, shard: Shard) -> str:
    """Return what the rollout of a StatefulSet's present template needs before it may continue."""
    if not _may_be_outdated(observed, shard, shard.desired - 1):
        return ""
    return last_replica_obstacle(observed, shard.name, shard.desired)


def lost_node_obstacle(shard: Shard, replicas: int = 0) -> str:
    """Return what a step needs before it may stop all pods from the ordinal `replicas` on.

    Nothing that the step does can bring back a pod whose node is off.
    """
    live = [pod.ordinal for pod in shard.pods if pod.ready]
    remaining = (pod for pod in sorted(shard.pods) if pod.ordinal < (replicas or shard.desired))
    lost = [pod.name for pod in remaining if pod.node_lost]
    if not lost or not live or min(live) < replicas:
        return ""
    return f"pod {format_names(lost)}, whose node does not respond. Start that node, or remove it from the cluster"


def stalled_rollouts(observed: Workload) -> Iterator[Reason]:
    """Report the rollouts in which the StatefulSet controller waits for a pod whose node is off."""
    for shard in observed.active_shards:
        outdated = [pod for pod in shard.pods if pod.outdated and pod.ordinal < shard.desired]
        if shard.rolling and outdated and max(outdated).node_lost and (obstacle := lost_node_obstacle(shard)):
            yield Reason(OPERATION_WAITS, f"The rollout of {shard.name} waits for {obstacle}")


def hold_paused_rollouts(observed: Workload) -> list[Step]:
    """Replace the partition of a paused rollout with OnDelete, if only the last live replica prolongs the pause."""
    return [_hold(shard) for shard in observed.active_shards if _is_paused_in_vain(observed, shard)]


def keep_last_replica(observed: Workload, step: Step) -> Iterator[Step]:
    """Hold a rollout that the step would start at a last live replica, and confirm any other with a live read."""
    apply = step.action
    if not isinstance(apply, Apply) or not _restarts_first_pod(observed, apply.object):
        yield step
        return
    name = apply.object["metadata"]["name"]
    spec = apply.object["spec"]
    if not last_replica_obstacle(observed, name, spec["replicas"]):
        *others, first = _pod_names(name, spec["replicas"])
        ready = _ready_pods(observed)
        if first in ready and (peers := tuple(pod for pod in others if pod in ready)):
            confirm = ConfirmReplicas((), peers, responding=(*peers, first))
            yield Step(confirm, f"Checking that {first} is not the last live replica", quiet=True)
        yield step
        return
    shard = observed.shard_named(name)
    if shard is not None and "rollingUpdate" in shard.update_strategy:
        yield _hold(shard)
        return
    held = {**apply.object, "spec": {**spec, "updateStrategy": {"type": "OnDelete"}}}
    yield replace(step, action=replace(apply, object=held))


def _restarts_first_pod(observed: Workload, manifest: Manifest) -> bool:
    """Whether applying an object may make the StatefulSet controller replace the pod with the highest ordinal."""
    if manifest["kind"] != STATEFUL_SET.kind:
        return False
    spec = manifest["spec"]
    if observed.hibernates or spec["replicas"] <= observed.partition or is_on_delete(spec["updateStrategy"]):
        return False
    shard = observed.shard_named(manifest["metadata"]["name"])
    if shard is None:  # a new StatefulSet adopts the pods that are left
        return True
    if must_keep_pods(observed, shard):
        return False
    if manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest:
        return True
    return shard.pinned and _may_be_outdated(observed, shard, spec["replicas"] - 1)


def _is_paused_in_vain(observed: Workload, shard: Shard) -> bool:
    """The partition of a pause keeps the new template from the replicas that are down."""
    paused = shard.partition_before_pause is not None and not is_on_delete(shard.update_strategy)
    return paused and not (shard.deleting or must_keep_pods(observed, shard)) and bool(resume_obstacle(observed, shard))


def _hold(shard: Shard) -> Step:
    why = f"Holding the rollout of StatefulSet {shard.name}: it would restart the last live replica"
    return Step(SetOnDeleteStrategy(shard.name, shard.uid), why)


def _may_be_outdated(observed: Workload, shard: Shard, ordinal: int) -> bool:
    unknown = not shard.generation_observed or observed.awaits_adoption(shard)
    return unknown or any(pod.outdated for pod in shard.pods if pod.ordinal == ordinal)


def _pod_names(stateful_set: str, replicas: int) -> list[str]:
    return [f"{stateful_set}-{ordinal}" for ordinal in range(replicas)]


def _ready_pods(observed: Workload) -> set[str]:
    return {pod.name for pod in observed.pods if pod.ready}
