"""Alternates between an application's rules and its simulated cluster until nothing changes any more."""

from __future__ import annotations

from typing import Any

from common.control.plan import Call, Plan, Reason, Refused, refused_plan
from common.control.reconcile.executor import restarts_pod
from common.engine.forecast import wording
from common.engine.forecast.simulation import Simulation

MIN_RECONCILES = 300  # seven etcd members on emptyDirs that are replaced three times need about 120
RECONCILES_PER_POD = 12  # several times what a pod needs that is restarted twice, drained and removed


def simulate(cluster: Simulation[Any, Any]) -> Reason | None:
    """Record in `cluster.effects` what the operator does if every step succeeds, and return what blocks it.

    After an obstacle, the simulation goes on to show what follows once the cluster has recovered.
    """
    cluster.settle(cluster.observed)
    first = last = _reconcile_until_idle(cluster)
    immediate = cluster.effects.count
    if first is not None:
        cluster.kubernetes.recover()
        cluster.recover()
        cluster.settle(cluster.observed)
        last = _reconcile_until_idle(cluster)
    if cluster.is_unfinished() and (last is None or last != first):
        cluster.effects.unknown.append(wording.UNPREDICTABLE)
    cluster.effects.messages += cluster.kubernetes.volume_messages()
    if first is None or first == last or (last is None and cluster.effects.count > immediate):
        return first
    cluster.note(f"The cluster is not healthy: {first.message}.")
    return last


def _reconcile_until_idle(cluster: Simulation[Any, Any]) -> Reason | None:
    """Return the obstacle of the first plan that changes nothing."""
    for _ in range(MIN_RECONCILES + RECONCILES_PER_POD * len(cluster.kubernetes.pods)):
        before = cluster.observed
        try:
            plan = cluster.analyze()
        except Refused as refused:
            plan = refused_plan(refused.reason)
        _execute(cluster, plan)
        cluster.settle(before)
        if cluster.observed != before:
            continue
        if plan.refused:
            return plan.reasons[0]
        if not cluster.end_wait():
            return cluster.obstacle(plan)
        cluster.settle(before)
    cluster.effects.unknown.append(wording.UNPREDICTABLE)
    return None


def _execute(cluster: Simulation[Any, Any], plan: Plan) -> None:
    """Take the steps of a plan as the controller does."""
    planned_for = cluster.observed
    stateful_sets = dict(cluster.kubernetes.stateful_sets)
    cluster.record(plan)
    for step in plan.steps:
        if restarts_pod(step) and cluster.kubernetes.stateful_sets != stateful_sets:
            return
        if isinstance(step.action, Call) and cluster.is_postponed(step.action, planned_for):
            return
        cluster.take(step)
