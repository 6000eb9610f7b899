"""Stops the members for hibernation, and reports it. etcd needs no order: it survives losing all members at once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from common.kube.resource import DEPLOYMENT
from common.operations.hibernation import hibernation_blocker, stopped_steps, with_hibernation, with_stop_blocker
from common.sdk import STATEFUL_SET, Apply, Gate, OperationType, Plan, Step, admitted_steps
from etcd_operator.objects.names import DATA_VOLUME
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
    """Rewrite the steps that apply the objects. The one that stops the members confirms its admission.

    A streamer stops after the members, so that it stores their last writes.
    """
    operation = gate.find(OperationType.HIBERNATE)
    for step in stopped_steps(steps):
        kind = step.action.object["kind"] if isinstance(step.action, Apply) else ""
        if kind == DEPLOYMENT.kind and observed.pods:
            continue
        if kind == STATEFUL_SET.kind and operation is not None and not operation.started:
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
    return with_hibernation(plan, hibernation, [pod.name for pod in observed.pods], _missing_pvcs(observed))


def _missing_pvcs(observed: Observation) -> list[str]:
    voters = (pod for pod, entry in observed.recorded_volumes.items() if entry.voter and not entry.vote_uncertain)
    return [f"{DATA_VOLUME}-{pod}" for pod in voters if observed.pvc_of(pod) is None]
