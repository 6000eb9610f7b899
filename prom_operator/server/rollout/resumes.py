"""Admit the rest of a rollout that the operator has paused or held. It restarts pods, so it waits like a new one."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Exemption, Operation, OperationType, Step, admitted_steps
from prom_operator.config.version import parse
from prom_operator.server.calls import ResumeRollout
from prom_operator.server.full_disks.rollouts import full_stateful_sets, must_keep_pods
from prom_operator.server.observation import Workload
from prom_operator.server.operations.observation import shard_rollout
from prom_operator.server.reloads.pod_inputs import added_input
from prom_operator.server.rollout.last_replica import resume_obstacle
from prom_operator.server.workload.observation import PodVariant, Shard, is_on_delete


def resumed_rollout(observed: Workload, shard: Shard) -> Operation | None:
    """Return the rollout that the end of a shard's pause would start now."""
    paused = shard.partition_before_pause is not None and not is_on_delete(shard.update_strategy)
    if not paused and not observed.holds_rollout(shard):
        return None
    if observed.hibernates or must_keep_pods(observed, shard):
        return None
    partition = max(shard.own_partition, observed.partition)
    released = (pod for pod in shard.pods if partition <= pod.ordinal < shard.desired)
    outdated = any(pod.outdated or not shard.generation_observed for pod in released)
    if not outdated and not observed.awaits_adoption(shard):
        return None
    exemptions = [Exemption.ROLLBACK] if any(pod.failing for pod in shard.pods) else []
    if any(_may_lack_input(observed, shard, old) for old in shard.pinned_pods):
        exemptions.append(Exemption.NEW_MOUNT)
    rollout = shard_rollout(shard.name, OperationType.RESTART)
    return replace(rollout, started=False, exemptions=tuple(exemptions), obstacle=resume_obstacle(observed, shard))


def resume_rollouts(observed: Workload) -> Iterator[Step]:
    """Restore the partitions of the paused StatefulSets that have no full volume."""
    full = full_stateful_sets(observed)
    for shard in observed.shards:
        if shard.partition_before_pause is not None and not shard.deleting and shard.name not in full:
            partition = None if is_on_delete(shard.update_strategy) else shard.partition_before_pause
            call = ResumeRollout(shard.name, shard.uid, shard.resource_version, partition)
            yield Step(call, f"Resuming rollouts of StatefulSet {shard.name}")


def admit_resume(observed: Workload, step: Step) -> Step | None:
    """Return None for a step that ends a pause out of turn. One whose turn it is gets a live check."""
    shard = observed.shard_named(step.action.stateful_set) if isinstance(step.action, ResumeRollout) else None
    operation = None if shard is None else resumed_rollout(observed, shard)
    if operation is None:
        return step
    return admitted_steps([step], observed.key, operation)[0] if observed.gate.admits(operation) else None


def _may_lack_input(observed: Workload, shard: Shard, old: PodVariant) -> bool:
    """The configuration for the new template was written during the pause."""
    if old.manifest is None or parse(old.version) != parse(shard.version):
        return True
    return bool(added_input(old.manifest, shard.template, observed.names.container))
