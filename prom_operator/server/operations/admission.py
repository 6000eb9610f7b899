"""Hold back the rollouts and scale-downs that the gate does not admit, and mark the others for a live check.

The StatefulSet controller replaces the pods, so the step of a rollout is the write to one shard's StatefulSet.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from itertools import starmap
from typing import Any

from msgspec.structs import replace

from common.sdk import Apply, Exemption, Manifest, Operation, OperationType, Plan, Reason, Step, admitted_steps
from common.sdk.control import RECONCILE_FAILED
from common.sdk.operations import operation_waits
from prom_operator.config.version import parse
from prom_operator.server.calls import RefreshPods, RemoveForeignKeys, ScaleShard
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload
from prom_operator.server.operations.observation import RESTARTING_EDIT, SCALE_DOWN
from prom_operator.server.reloads.config_needs import need_for_rollout, stateful_sets
from prom_operator.server.reloads.pod_inputs import mounted_objects
from prom_operator.server.reloads.rules import reload_obstacle
from prom_operator.server.rollout.last_replica import lost_node_obstacle
from prom_operator.server.rollout.resumes import resumed_rollout
from prom_operator.server.rollout.rules import ROLLING_SHARDS, immutable_changes, restarts_pods_together
from prom_operator.server.volumes.rules import stateful_set_of
from prom_operator.server.workload.observation import Shard, is_on_delete

CONFIGURATION_WAITS = "ConfigurationWaits"


def rollout_operation(observed: Workload, description: str, *, repairs: bool, needed: bool) -> Operation:
    """Return the next rollout. It `repairs` a pod that cannot start, or is `needed` by the configuration."""
    exemptions = [Exemption.ROLLBACK] if repairs else []
    if needed:
        exemptions.append(Exemption.NEW_MOUNT)
    started = observed.gate.find(OperationType.UPGRADE) is not None
    upgrades = started or any(parse(s.version) not in (None, observed.version) for s in observed.active_shards)
    type_ = OperationType.UPGRADE if upgrades else OperationType.RESTART
    return Operation(type_, description, started, exemptions=tuple(exemptions))


def is_repair(shard: Shard, desired: Manifest) -> bool:
    """Whether a rollout is stuck or stopped, no pod can start, or a pod waits for a mount that `desired` lacks.

    Otherwise, while a healthy pod runs, another's outage starts nothing.
    """
    failing = [pod for pod in shard.pods if pod.failing]
    stuck = any(pod.outdated for pod in shard.pods) and any(not pod.outdated for pod in failing)
    unmounted = shard.missing_mounts - mounted_objects(desired["spec"]["template"], only_required=True)
    return stuck or shard.stopped_by_comparison or shard.is_down or bool(unmounted)


def waiting_configuration(operation: Operation, blocker: Operation) -> Reason:
    """Return the reason for a rollout that waits, and without which the pods cannot use the new files."""
    message = operation_waits(operation, blocker).message
    return Reason(CONFIGURATION_WAITS, f"{message}. The configuration needs the new pods, and waits too")


def admit_changes(
    observed: Workload, plan: Plan, full: Plan, apply: Callable[[Any], Plan], *, keeps_files: bool
) -> Plan:
    """Return the admitted part of `plan`. If that recreates a StatefulSet which has to wait, use the `full` plan.

    With `keeps_files`, or if they need a rollout that waits, the files that the pods have are not changed.
    """
    changes = {} if observed.hibernates else _changes(observed, (plan, full), apply)
    operations = tuple(dict.fromkeys(operation for own in changes.values() for operation in own))
    blockers = {operation: blocker for operation in operations if (blocker := _blocker(observed, operation))}
    proposed = plan.steps
    reasons = list(plan.reasons)
    if blockers:
        held = {name for name, own in changes.items() if not blockers.keys().isdisjoint(own)}
        skipped = {*held, *immutable_changes(observed)}
        proposed = (*(step for step in full.steps if stateful_set_of(step) not in skipped), *_scale(observed, held))
        reasons = [*starmap(operation_waits, blockers.items()), *(r for r in full.reasons if r.code != ROLLING_SHARDS)]
    if any(Exemption.NEW_MOUNT in operation.exemptions for operation in blockers):
        keeps_files = True
        reasons[0] = waiting_configuration(*next(iter(blockers.items())))
    steps: list[Step] = []
    for step in proposed:
        if keeps_files and _changes_files(observed, step):
            continue
        admitted = [operation for operation in changes.get(stateful_set_of(step), ()) if operation not in blockers]
        steps += admitted_steps([step], observed.key, admitted[-1]) if admitted else [step]
    return replace(full if blockers else plan, steps=tuple(steps), reasons=tuple(reasons), decided=operations)


def _changes_files(observed: Workload, step: Step) -> bool:
    if isinstance(step.action, Apply):
        kind, name = step.action.object["kind"], step.action.object["metadata"]["name"]
        return any((item.kind, item.name) == (kind, name) for item in observed.owned)
    return isinstance(step.action, RemoveForeignKeys | RefreshPods)


def shrinking_shards(observed: Workload) -> list[Shard]:
    """Return the StatefulSets that have pods which the spec does not ask for."""
    surplus = [s for s in observed.shards if s.number >= observed.shard_count and not observed.retains_shards]
    return [*(shard for shard in observed.active_shards if shard.desired > observed.spec.replicas), *surplus]


def scale_down(observed: Workload) -> Operation:
    """Return the requested scale-down. It does not remove the last live replica while the node of another is off."""
    replicas = observed.spec.replicas
    shrinking = (shard for shard in observed.active_shards if shard.desired > replicas > 0)
    obstacles = (lost_node_obstacle(shard, replicas) for shard in shrinking)
    return replace(SCALE_DOWN, obstacle=next(filter(None, obstacles), ""))


def _changes(observed: Workload, plans: Iterable[Plan], apply: Callable[[Any], Plan]) -> dict[str, list[Operation]]:
    """Return the operations that these plans would start, by StatefulSet."""
    manifests = {manifest["metadata"]["name"]: manifest for plan in plans for manifest in stateful_sets(plan)}
    found: dict[str, list[Operation]] = {}
    for shard in observed.shards:
        if shard.name in manifests and _restarts_pods(shard, manifests[shard.name]):
            found[shard.name] = [_rollout(observed, shard, manifests[shard.name], apply)]
        elif (resumed := resumed_rollout(observed, shard)) is not None:
            found[shard.name] = [resumed]
        elif shard.held_for_comparison and shard.name in immutable_changes(observed):
            # The new StatefulSet would have no partition.
            obstacle = "the comparison of its replicas; see RolloutCompared"
            found[shard.name] = [Operation(OperationType.RESTART, f"the recreation of {shard.name}", obstacle=obstacle)]
    for shard in shrinking_shards(observed):
        found.setdefault(shard.name, []).append(scale_down(observed))
    return found


def _restarts_pods(shard: Shard, desired: Manifest) -> bool:
    has_pods = shard.desired > 0 and desired["spec"]["replicas"] > 0
    return bool(has_pods and desired["metadata"]["annotations"][TEMPLATE_ANNOTATION] != shard.template_digest)


def _rollout(observed: Workload, shard: Shard, desired: Manifest, apply: Callable[[Any], Plan]) -> Operation:
    """What the configuration needs is expensive to find out, and matters only if the rollout would wait."""
    needed = not observed.gate.admits(RESTARTING_EDIT) and need_for_rollout(observed, shard, desired, apply)
    repairs = is_repair(shard, desired)
    operation = rollout_operation(observed, f"a restart of {shard.name}", repairs=repairs, needed=needed)
    if restarts_pods_together(observed, shard) and (obstacle := lost_node_obstacle(shard)):
        return replace(operation, obstacle=obstacle)
    if repairs:
        return operation
    obstacle = _restarting_pod(observed, shard) or _failed_reload(observed, shard, desired, apply)
    return replace(operation, obstacle=obstacle)


def _failed_reload(observed: Workload, shard: Shard, desired: Manifest, apply: Callable[[Any], Plan]) -> str:
    """A rollout does not wait if it may be the fix: another version, or a mount, a variable or a feature."""
    obstacle = reload_obstacle(observed, shard.name)
    if not obstacle or is_on_delete(observed.spec.update_strategy) or parse(shard.version) != observed.version:
        return ""
    return "" if need_for_rollout(observed, shard, desired, apply) else obstacle


def _restarting_pod(observed: Workload, shard: Shard) -> str:
    """With another template, the controller starts again at the highest ordinal, although a lower one is down."""
    highest = max((pod for pod in shard.pods if pod.ordinal < shard.desired), default=None)
    if highest is None or not highest.ready or highest.outdated or not shard.rolling:
        return ""
    ordinals = {pod.ordinal for pod in shard.pods if pod.starting or pod.stopping} or _next_ordinals(observed, shard)
    return f"the restart of {shard.name}-{max(ordinals)}" if ordinals else ""


def _next_ordinals(observed: Workload, shard: Shard) -> set[int]:
    """Return the pods that the controller recreates or deletes at once. It may have done so ahead of the cache."""
    is_rejected = any(condition.type == RECONCILE_FAILED for condition in observed.reported)
    if is_rejected or not all(pod.ready for pod in shard.pods):
        return set()
    missing = set(range(shard.desired)) - {pod.ordinal for pod in shard.pods}
    if missing or shard.held_for_comparison or (observed.min_ready_seconds and shard.available < shard.desired):
        return missing
    return {pod.ordinal for pod in shard.pods if pod.outdated}


def _blocker(observed: Workload, operation: Operation) -> Operation | None:
    restart = Operation(OperationType.RESTART, operation.obstacle) if operation.obstacle else None
    return observed.gate.blocker(operation) or restart


def _scale(observed: Workload, held: Collection[str]) -> Iterator[Step]:
    """Scaling does not wait for a rollout."""
    replicas = observed.spec.replicas
    for shard in observed.active_shards:
        shrinks = replicas < shard.desired and observed.gate.admits(scale_down(observed))
        if shard.name in held and (shrinks or replicas > shard.desired):
            yield Step(ScaleShard(shard.name, shard.uid, replicas), f"Scaling {shard.name} to {replicas} replicas")
