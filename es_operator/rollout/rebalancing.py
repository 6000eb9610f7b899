"""Picks one of the masters that share a Kubernetes node for `rolling_restart` to move."""

from __future__ import annotations

from common.sdk import Gate, Operation, Plan
from common.sdk.operations import Relocation, due_relocation, relocate
from es_operator.cluster.observation import Observation
from es_operator.rollout.predicates import restart_rank
from es_operator.volumes.move_progress import is_stable


def _relocation(observed: Observation) -> Relocation | None:
    """The elected master is the last choice."""
    imbalance = observed.imbalance
    if imbalance is None or not is_stable(observed):
        return None
    pods = (pod for pod in observed.pods if imbalance.movable.get(pod.name) == pod.uid)
    order = (pod.name for pod in sorted(pods, key=lambda pod: restart_rank(observed, pod)))
    return due_relocation(imbalance, observed.operations, observed.meta.annotations, order)


def rebalance_operation(observed: Observation) -> Operation | None:
    """Return the operation of an attempt that is due. Once that is recorded, it is part of the rollout."""
    relocation = _relocation(observed)
    return None if relocation is None else relocation.operation


def mark_master(observed: Observation, gate: Gate) -> Plan | None:
    """Record an attempt once it is its turn, which makes the pod outdated."""
    relocation = _relocation(observed)
    if relocation is None or not gate.admits(relocation.operation):
        return None
    return relocate(relocation, observed.meta.annotations, restart=None)
