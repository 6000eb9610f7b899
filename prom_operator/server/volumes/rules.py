"""Validate the size of PVCs, and keep a pod running while its PVC is Terminating.

Kubernetes deletes such a PVC as soon as its pod is gone, and replicas do not copy data from each other.
"""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import POD, STATEFUL_SET, Apply, Delete, Plan, Reason, Refused, Step
from common.sdk.volumes import planned_moves
from prom_operator.server.calls import (
    ConfirmClaims,
    EndComparison,
    PatchAdoptedStatefulSet,
    PauseRollout,
    ResumeRollout,
    ScaleShard,
)
from prom_operator.server.full_disks.rollouts import confirm_replicas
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


def pause_blocked_rollouts(observed: Workload) -> Plan | None:
    """Raise the partition above every ordinal, or the StatefulSet controller would continue a started rollout."""
    if not (blocked := observed.blocked_stateful_sets):
        return None
    steps = []
    for shard in observed.shards:
        pods = max(shard.desired, shard.replicas)
        rolls = not is_on_delete(shard.update_strategy) and not shard.deleting
        if shard.name in blocked and rolls and shard.partition < pods:
            call = PauseRollout(shard.name, shard.uid, shard.resource_version, pods, shard.own_partition)
            steps.append(Step(call, f"Pausing rollouts of StatefulSet {shard.name}: one of its PVCs is being deleted"))
    message = f"StatefulSet {', '.join(sorted(blocked))} is not changed while a PVC is being deleted; see AtRisk"
    return Plan(tuple(steps), reasons=(Reason(PVC_TERMINATING, message),))


def confirm_pvcs(observed: Workload, step: Step) -> Iterator[Step]:
    """Yield the live reads that precede a step which can stop a pod, because the cache may be stale."""
    name = stateful_set_of(step)
    if name and _may_stop_pods(observed, name, step) and (pvcs := _pvc_names(observed, name)):
        yield from confirm_replicas(observed, name)
        yield Step(ConfirmClaims(pvcs), f"Checking that no PVC of {name} is being deleted", quiet=True)


def stateful_set_of(step: Step) -> str:
    """Return the StatefulSet that a step changes or deletes a pod of, or an empty string."""
    match step.action:
        case Apply(object={"kind": STATEFUL_SET.kind, "metadata": metadata}):
            return str(metadata["name"])
        case Delete(kind=STATEFUL_SET.kind, name=name):
            return name
        case PatchAdoptedStatefulSet() | ResumeRollout() | EndComparison() | ScaleShard() as call:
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
