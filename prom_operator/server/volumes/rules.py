"""Validate the size of PVCs, and keep a pod running while its PVC is Terminating.

Kubernetes deletes such a PVC as soon as its pod is gone, and replicas do not copy data from each other.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from common.features.volumes.moves import planned_moves
from common.sdk import POD, STATEFUL_SET, Apply, Delete, Plan, Reason, Refused, Step
from prom_operator.server.calls import (
    ConfirmClaims,
    PatchAdoptedStatefulSet,
    PauseRollout,
    ResumeRollout,
    ScaleShard,
)
from prom_operator.server.full_disks.rollouts import confirm_replicas, full_stateful_sets
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation import Workload, requested_bytes
from prom_operator.server.workload.groups import CLAIM_SPEC_FIELD, groups
from prom_operator.server.workload.observation import is_on_delete

PVC_TERMINATING = "PVCTerminating"


def refuse_missing_size(observed: Workload) -> None:
    """Raise Refused if the PVC template has no storage request."""
    if observed.pvc_template is not None and requested_bytes(observed.pvc_template) is None:
        raise Refused.at(
            "InvalidSpec", f"{CLAIM_SPEC_FIELD}.resources.requests.storage", "Required; set a size such as 50Gi"
        )


def replaced_pvcs(observed: Workload) -> set[str]:
    """Return the UIDs of the PVCs that are still to be replaced."""
    return {uid for move in planned_moves(groups(observed)).values() for uid in move.pvcs}


def protect_terminating_pvcs(observed: Workload, plan: Plan) -> Plan:
    """Remove the steps that change a StatefulSet with a Terminating PVC, and pause its rollout.

    Any other step that can stop a pod is preceded by a live read of its PVCs, because the cache may be stale.
    """
    blocked = observed.blocked_stateful_sets
    steps = list(_pause_rollouts(observed))
    for step in (*_resume_rollouts(observed), *plan.steps):
        name = stateful_set_of(step)
        if name in blocked:
            continue
        if name and _may_stop_pods(observed, name, step) and (pvcs := _pvc_names(observed, name)):
            steps += confirm_replicas(observed, name)
            steps.append(Step(ConfirmClaims(pvcs), f"Checking that no PVC of {name} is being deleted", quiet=True))
        steps.append(step)
    message = f"StatefulSet {', '.join(sorted(blocked))} is not changed while a PVC is being deleted; see AtRisk"
    reasons = [Reason(PVC_TERMINATING, message)] if blocked else []
    return replace(plan, steps=tuple(steps), reasons=(*reasons, *plan.reasons))


def _pause_rollouts(observed: Workload) -> Iterator[Step]:
    """Raise the partition above every ordinal, or the StatefulSet controller would continue a started rollout."""
    for shard in observed.shards:
        pods = max(shard.desired, shard.replicas)
        rolls = not is_on_delete(shard.update_strategy) and not shard.deleting
        if shard.name in observed.blocked_stateful_sets and rolls and shard.partition < pods:
            call = PauseRollout(shard.name, shard.uid, shard.resource_version, pods, shard.own_partition)
            yield Step(call, f"Pausing rollouts of StatefulSet {shard.name}: one of its PVCs is being deleted")


def _resume_rollouts(observed: Workload) -> Iterator[Step]:
    full = full_stateful_sets(observed)
    for shard in observed.shards:
        if shard.partition_before_pause is not None and not shard.deleting and shard.name not in full:
            partition = None if is_on_delete(shard.update_strategy) else shard.partition_before_pause
            call = ResumeRollout(shard.name, shard.uid, shard.resource_version, partition)
            yield Step(call, f"Resuming rollouts of StatefulSet {shard.name}")


def without_stateful_sets(plan: Plan, names: Collection[str]) -> Plan:
    """Remove the steps that change these StatefulSets or delete their pods."""
    return replace(plan, steps=tuple(step for step in plan.steps if stateful_set_of(step) not in names))


def stateful_set_of(step: Step) -> str:
    """Return the StatefulSet that a step changes or deletes a pod of, or an empty string."""
    match step.action:
        case Apply(object={"kind": STATEFUL_SET.kind, "metadata": metadata}):
            return str(metadata["name"])
        case Delete(kind=STATEFUL_SET.kind, name=name):
            return name
        case PatchAdoptedStatefulSet() | ResumeRollout() | ScaleShard() as call:
            return call.stateful_set
        case Delete(kind=POD.kind, name=name):
            return name.rpartition("-")[0]
        case _:
            return ""


def _may_stop_pods(observed: Workload, name: str, step: Step) -> bool:
    shard = observed.shard_named(name)
    if shard is None:  # a new StatefulSet adopts orphaned pods, and may replace them
        return any(pod.stateful_set == name for pod in observed.pods)
    match step.action:
        case Apply(object=manifest):
            template = manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION]
            replicas = 0 if observed.hibernates else manifest["spec"]["replicas"]
            return bool(template != shard.template_digest or replicas < shard.desired)
        case PatchAdoptedStatefulSet(replicas=replicas):
            return replicas is not None and replicas < shard.desired
        case _:
            return True


def _pvc_names(observed: Workload, name: str) -> tuple[str, ...]:
    """Return the names of the PVCs that the pods of a StatefulSet use."""
    shard = observed.shard_named(name)
    templates = shard.claim_templates if shard is not None else [observed.pvc_template] if observed.pvc_template else []
    pods = {pod.name for pod in observed.pods if pod.stateful_set == name}
    if shard is not None:
        pods.update(f"{name}-{ordinal}" for ordinal in range(shard.replicas))
    return tuple(f"{template['metadata']['name']}-{pod}" for template in templates for pod in sorted(pods))
