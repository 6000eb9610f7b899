"""Stops the members for hibernation, and reports it. etcd needs no order: it survives losing all members at once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.control.admission import OperationType
from common.control.outcome import join_names
from common.operations.gate import Gate, admitted_steps
from common.operations.hibernation import hibernation_blocker, stopped_steps, with_hibernation, with_stop_blocker
from common.sdk import STATEFUL_SET, Apply, Condition, Plan, Step
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules.security.tls import certificate_steps
from etcd_operator.rules.state.gate import base_gate


def keeps_stopped(observed: Observation) -> bool:
    """Whether no member may run. A resuming cluster first gets new certificates, if its own have expired."""
    hibernation = observed.operations.hibernation
    if hibernation.requested:
        return hibernation_blocker(base_gate(observed)) is None
    return hibernation.stopped and not observed.pods and bool(certificate_steps(observed))


def hibernation_steps(observed: Observation, gate: Gate, steps: Iterable[Step]) -> Iterator[Step]:
    """Rewrite the steps that apply the objects. The one that stops the members confirms its admission."""
    operation = gate.find(OperationType.HIBERNATE)
    for step in stopped_steps(steps):
        stops_members = isinstance(step.action, Apply) and step.action.object["kind"] == STATEFUL_SET.kind
        if stops_members and operation is not None and not operation.started:
            yield from admitted_steps([replace(step, alone=True)], observed.key, operation)
        else:
            yield step


def with_hibernation_status(observed: Observation, plan: Plan, gate: Gate, *, stopped: bool) -> Plan:
    """Report a cluster that stays `stopped`, or why it keeps running although it should hibernate."""
    if not stopped:
        blocker = hibernation_blocker(gate)
        return plan if blocker is None else with_stop_blocker(plan, blocker)
    hibernation = observed.operations.hibernation
    resume = gate.find(OperationType.RESUME)
    if resume is not None and (resume.obstacle or gate.blocker(resume) is not None):
        hibernation = replace(hibernation, requested=True)
    return _with_missing_volumes(observed, with_hibernation(plan, hibernation, [pod.name for pod in observed.pods]))


def _with_missing_volumes(observed: Observation, plan: Plan) -> Plan:
    """No pod keeps a deleted PVC of a stopped member, so it is gone at once."""
    voters = (pod for pod, entry in observed.recorded_volumes.items() if entry.voter and not entry.vote_uncertain)
    missing = [pod for pod in voters if observed.pvc_of(pod) is None]
    if not missing:
        return plan
    message = (
        f"The PVC of {join_names(missing)} was deleted. If its volume was retained, recreate the PVC. Otherwise resume "
        "the cluster, which replaces a minority of the members or reports that it needs a restore"
    )
    health = {
        "Progressing": Condition("Progressing", "False", "VolumesMissing", message),
        "Degraded": Condition("Degraded", "True", "VolumesMissing", message),
    }
    return replace(plan, conditions=tuple(health.get(condition.type, condition) for condition in plan.conditions))
