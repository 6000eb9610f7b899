"""Stop the pods of a hibernated server, and start them again."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.control.objects import inventory
from common.operations.hibernation import stopped_steps, with_hibernation, with_stop_blocker
from common.sdk import PVC, OperationType, Plan, Step, admitted_steps
from prom_operator.server.observation.calls import ScaleShard
from prom_operator.server.observation.workload import Workload
from prom_operator.server.rules.storage import stateful_set_of


def hibernate(observed: Workload, plan: Plan) -> Plan:
    """Rewrite the steps of a plan so that no pod runs, if the server hibernates."""
    steps = stopped_steps(plan.steps) if observed.hibernates else plan.steps
    return replace(plan, steps=(*steps, *_scale_retained_shards(observed)))


def admit_hibernation(observed: Workload, plan: Plan) -> Plan:
    """Mark the steps that begin to stop the pods, since a snapshot may have started meanwhile."""
    operation = observed.gate.find(OperationType.HIBERNATE)
    if operation is None or operation.started or not observed.hibernates:
        return plan
    steps: list[Step] = []
    for step in plan.steps:
        steps += admitted_steps([step], observed.key, operation) if stateful_set_of(step) else [step]
    return replace(plan, steps=tuple(steps))


def _scale_retained_shards(observed: Workload) -> Iterator[Step]:
    """A retained shard is not applied, so it is patched. If it is in use again, an apply cannot remove that record."""
    for shard in (shard for shard in observed.shards if not shard.deleting):
        retained = shard.number >= observed.shard_count and observed.retains_shards
        recorded = shard.resumed_replicas
        if observed.hibernates and retained and shard.desired:
            yield Step(ScaleShard(shard.name, shard.uid, 0, shard.desired), f"Hibernating: stopping {shard.name}")
        elif not observed.hibernates and recorded is not None and (retained or shard.desired):
            yield Step(ScaleShard(shard.name, shard.uid, shard.desired or recorded), f"Resuming {shard.name}")


def with_hibernation_status(observed: Workload, plan: Plan) -> Plan:
    """Add the Hibernated condition, if hibernation is requested."""
    hibernation = observed.operations.hibernation
    if not hibernation.requested:
        return plan
    if observed.stop_blocker is not None:
        return with_stop_blocker(plan, observed.stop_blocker)
    pods = {*(f"{s.name}-{pod.ordinal}" for s in observed.shards for pod in s.pods), *(p.name for p in observed.pods)}
    stopped = with_hibernation(plan, hibernation, sorted(pods), _missing_pvcs(observed))
    delays = (delay for delay in (plan.requeue_after, stopped.requeue_after) if delay is not None)
    reasons = plan.reasons if plan.refused or observed.spec.paused else stopped.reasons
    return replace(stopped, reasons=reasons, requeue_after=min(delays))


def _missing_pvcs(observed: Workload) -> list[str]:
    """The inventory lists the PVCs with which the server was last available."""
    recorded = inventory.recorded(observed.meta.annotations)
    if recorded is None:
        return []
    pods = (f"{name}-{ordinal}" for name in observed.stateful_sets for ordinal in range(observed.spec.replicas))
    expected = set(map(observed.pvc_name, pods)).intersection(recorded.objects.get(PVC.kind, ()))
    return sorted(expected - {pvc.name for pvc in (*observed.claims, *observed.owned_claims)})
