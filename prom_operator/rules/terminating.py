"""No pod is restarted or removed while its PVC is Terminating.

Kubernetes deletes such a PVC as soon as its pod is gone, and replicas do not copy data from each other.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.control.plan import Apply, Delete, Plan, Reason, Step
from common.kube.resource import STATEFUL_SET
from prom_operator.calls import ConfirmClaims, KeepPods, PauseRollout, ResumeRollout
from prom_operator.names import TEMPLATE
from prom_operator.servers.seen import ServersSeen, ShardSeen

REASON = "PVCTerminating"


def protect_terminating_claims(seen: ServersSeen, plan: Plan) -> Plan:
    """Remove the steps that change a StatefulSet with a Terminating PVC, and pause its own rollout.

    Any other step that can stop a pod is preceded by a live read of its PVCs, because the cache may be late.
    """
    blocked = seen.blocked_stateful_sets
    steps = list(_pauses(seen))
    for step in (*_resumptions(seen), *plan.steps):
        name = _stateful_set_of(step)
        if name in blocked:
            continue
        if name and _may_stop_pods(seen, name, step) and (claims := _claims_of(seen, name)):
            steps.append(Step(ConfirmClaims(claims), f"Checking that no PVC of {name} is being deleted", quiet=True))
        steps.append(step)
    message = f"StatefulSet {', '.join(sorted(blocked))} is not changed while a PVC is being deleted; see AtRisk"
    reasons = [Reason(REASON, message)] if blocked else []
    return replace(plan, steps=tuple(steps), reasons=(*reasons, *plan.reasons))


def _pauses(seen: ServersSeen) -> Iterator[Step]:
    """The StatefulSet controller finishes a started rollout by itself. A partition above every ordinal stops it."""
    for shard in seen.shards:
        pods = max(shard.wanted, shard.replicas)
        rolls = shard.update_strategy.get("type") != "OnDelete" and not shard.deleting
        if shard.name in seen.blocked_stateful_sets and rolls and shard.partition < pods:
            previous = shard.partition if shard.partition_before_pause is None else shard.partition_before_pause
            call = PauseRollout(shard.name, shard.uid, shard.resource_version, pods, previous)
            yield Step(call, f"Pausing rollouts of StatefulSet {shard.name}: one of its PVCs is being deleted")


def _resumptions(seen: ServersSeen) -> Iterator[Step]:
    for shard in seen.shards:
        if shard.partition_before_pause is not None and not shard.deleting:
            partition = None if shard.update_strategy.get("type") == "OnDelete" else shard.partition_before_pause
            call = ResumeRollout(shard.name, shard.uid, shard.resource_version, partition)
            yield Step(call, f"Resuming rollouts of StatefulSet {shard.name}")


def _stateful_set_of(step: Step) -> str:
    match step.action:
        case Apply(object={"kind": STATEFUL_SET.kind, "metadata": metadata}):
            return str(metadata["name"])
        case Delete(kind=STATEFUL_SET.kind, name=name) | KeepPods(stateful_set=name) | ResumeRollout(stateful_set=name):
            return name
        case _:
            return ""


def _may_stop_pods(seen: ServersSeen, name: str, step: Step) -> bool:
    shard = _shard(seen, name)
    if shard is None:  # a new StatefulSet adopts orphaned pods, and may replace them
        return any(pod.name.rpartition("-")[0] == name for pod in seen.pods)
    match step.action:
        case Apply(object=manifest):
            template = manifest["metadata"]["annotations"][TEMPLATE]
            return bool(template != shard.template or manifest["spec"]["replicas"] < shard.wanted)
        case KeepPods(replicas=replicas):
            return replicas is not None and replicas < shard.wanted
        case _:
            return True


def _claims_of(seen: ServersSeen, name: str) -> tuple[str, ...]:
    """The names of the PVCs that the pods of a StatefulSet use."""
    shard = _shard(seen, name)
    templates = shard.claim_templates if shard is not None else [seen.claim] if seen.claim else []
    pods = {pod.name for pod in seen.pods if pod.name.rpartition("-")[0] == name}
    if shard is not None:
        pods.update(f"{name}-{ordinal}" for ordinal in range(shard.replicas))
    return tuple(f"{template['metadata']['name']}-{pod}" for template in templates for pod in sorted(pods))


def _shard(seen: ServersSeen, name: str) -> ShardSeen | None:
    return next((shard for shard in seen.shards if shard.name == name), None)
