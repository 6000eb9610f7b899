"""Pause the rollouts of a shard while one of its replicas must not restart. wal_repair.py says why.

The StatefulSet is still applied and recreated, since a larger size or another StorageClass is the remedy. Its partition
keeps the controller from replacing pods.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from common.sdk import STATEFUL_SET, Apply, Manifest, Plan, Reason, Step, format_names
from common.sdk.volumes import VOLUME_FULL
from prom_operator.server.calls import ConfirmReplicas, PauseRollout, known_failures
from prom_operator.server.full_disks.observation import reports_full_volume
from prom_operator.server.names import PAUSED_ROLLOUT, TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import Shard, is_on_delete


def full_stateful_sets(observed: Workload) -> set[str]:
    """Return the StatefulSets, existing or not, that must replace no pod.

    That lasts until the last repaired pod is back, or the controller could stop another one meanwhile.
    """
    names = {pod.rpartition("-")[0] for pod in observed.pods_needing_room}
    if reports_full_volume(observed.reported):
        names.update(s.name for s in observed.shards if s.partition_before_pause is not None and _awaits_a_pod(s))
    return names


def _awaits_a_pod(shard: Shard) -> bool:
    """A pod that has been down for long may need the rollout in order to come back."""
    return len(shard.pods) < shard.desired or any(pod.starting or pod.stopping for pod in shard.pods)


def must_keep_pods(observed: Workload, shard: Shard) -> bool:
    """Whether a full volume or a Terminating PVC holds the rollouts of a shard."""
    return shard.name in observed.blocked_stateful_sets or shard.name in full_stateful_sets(observed)


def confirm_replicas(observed: Workload, stateful_set: str) -> list[Step]:
    """Return the live check before a step that can stop pods.

    A volume may have filled since the last reading, and a pod stays ready for a while after its node has died.
    """
    own = (writes for writes in observed.writes or () if writes.pod.rpartition("-")[0] == stateful_set)
    failures = known_failures(writes for writes in own if writes.pod not in observed.pods_needing_room)
    ready = tuple(pod.name for pod in observed.pods if pod.ready and pod.stateful_set == stateful_set)
    why = f"Checking that the pods of {stateful_set} respond, and that no volume has filled up"
    return [Step(ConfirmReplicas(failures, responding=ready), why, quiet=True)] if failures or len(ready) > 1 else []


def rollout_blocker(names: set[str]) -> Reason:
    """Return the reason for the rollouts of these StatefulSets."""
    message = (
        f"The rollout of StatefulSet {format_names(sorted(names))} waits, because writes have failed and a restart "
        "on a full volume loses data. See the conditions DisksHaveRoom, AtRisk and OperationsInProgress"
    )
    return Reason(VOLUME_FULL, message)


def pause_full_rollouts(observed: Workload, proposed: Iterable[Step]) -> Plan:
    """Raise the partition of these StatefulSets. Report the rollouts that wait, including the `proposed` ones."""
    full = full_stateful_sets(observed) - observed.blocked_stateful_sets
    shards = {shard.name: shard for shard in observed.shards if shard.name in full}
    rolling = [shard for shard in shards.values() if not is_on_delete(shard.update_strategy) and not shard.deleting]
    steps = tuple(_pause(shard) for shard in rolling if shard.partition < _partition(shard))
    waiting = {shard.name for shard in rolling if any(pod.outdated for pod in shard.pods)}
    for manifest in filter(None, map(_rolling_stateful_set, proposed)):
        shard = shards.get(manifest["metadata"]["name"])
        if shard is not None and _changes_template(manifest, shard):
            waiting.add(shard.name)
    return Plan(steps, reasons=(rollout_blocker(waiting),) if waiting else ())


def keep_full_pods(observed: Workload, step: Step) -> Step:
    """Return the step with a raised partition if it applies one of these StatefulSets."""
    manifest = _rolling_stateful_set(step)
    if manifest is None or (name := manifest["metadata"]["name"]) not in full_stateful_sets(observed):
        return step
    return replace(step, action=replace(step.action, object=_paused(manifest, observed.shard_named(name))))


def _rolling_stateful_set(step: Step) -> Manifest | None:
    """Return the StatefulSet that a step applies, unless its strategy is OnDelete."""
    if not isinstance(step.action, Apply) or step.action.object["kind"] != STATEFUL_SET.kind:
        return None
    return None if is_on_delete(step.action.object["spec"]["updateStrategy"]) else step.action.object


def _partition(shard: Shard) -> int:
    """Pods that a rollout has reached stay above the partition. Below it, they would restart with the old version."""
    outdated = max((pod.ordinal + 1 for pod in shard.pods if pod.outdated), default=0)
    if shard.partition_before_pause is not None or (outdated and shard.generation_observed):
        return max(shard.partition, outdated)
    return max(shard.partition, shard.desired)


def _pause(shard: Shard) -> Step:
    call = PauseRollout(shard.name, shard.uid, shard.resource_version, _partition(shard), shard.own_partition)
    return Step(call, f"Pausing rollouts of StatefulSet {shard.name}: the writes of one of its pods have failed")


def _paused(manifest: Manifest, shard: Shard | None) -> Manifest:
    spec = manifest["spec"]
    rolling = spec["updateStrategy"].get("rollingUpdate") or {}
    own = rolling.get("partition")
    if not isinstance(own, int):
        own = 0 if shard is None else shard.own_partition
    needed = spec["replicas"] if shard is None or _changes_template(manifest, shard) else _partition(shard)
    strategy = {**spec["updateStrategy"], "rollingUpdate": {**rolling, "partition": max(own, needed)}}
    annotations = {**manifest["metadata"]["annotations"], PAUSED_ROLLOUT: str(own)}
    metadata = {**manifest["metadata"], "annotations": annotations}
    return {**manifest, "metadata": metadata, "spec": {**spec, "updateStrategy": strategy}}


def _changes_template(manifest: Manifest, shard: Shard) -> bool:
    return bool(manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest)
