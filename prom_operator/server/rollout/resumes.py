"""Admit the rest of a rollout that the operator has paused or held. It restarts pods, so it waits like a new one."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Exemption, Operation, OperationType, Plan, Step, admitted_steps
from prom_operator.config.version import parse
from prom_operator.server.calls import ResumeRollout
from prom_operator.server.full_disks.rollouts import must_keep_pods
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


def admit_resumes(observed: Workload, plan: Plan) -> Plan:
    """Remove the steps that end a pause out of turn, and mark the others for a live check."""
    shards = {shard.name: shard for shard in observed.shards}
    steps: list[Step] = []
    for step in plan.steps:
        call = step.action
        operation = resumed_rollout(observed, shards[call.stateful_set]) if isinstance(call, ResumeRollout) else None
        if operation is None:
            steps.append(step)
        elif observed.gate.admits(operation):
            steps += admitted_steps([step], observed.key, operation)
    return replace(plan, steps=tuple(steps))


def _may_lack_input(observed: Workload, shard: Shard, old: PodVariant) -> bool:
    """The configuration for the new template was written during the pause."""
    if old.manifest is None or parse(old.version) != parse(shard.version):
        return True
    return bool(added_input(old.manifest, shard.template, observed.names.container))
