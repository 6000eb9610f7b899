"""Decides when the members are stopped for hibernation. etcd needs no order: it survives losing all members at once."""

from __future__ import annotations

from common.operations.hibernation import stop_blocker
from common.sdk import Reason
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules.security.tls import certificate_steps


def keeps_stopped(observed: Observation) -> bool:
    """Whether no member may run. A resuming cluster first gets new certificates, if its own have expired."""
    hibernation = observed.operations.hibernation
    if hibernation.requested:
        return hibernation_blocker(observed) is None
    return hibernation.stopped and not observed.pods and bool(certificate_steps(observed))


def hibernation_blocker(observed: Observation) -> Reason | None:
    """Return why the members keep running although `spec.hibernated` is set."""
    hibernation = observed.operations.hibernation
    if not hibernation.requested or hibernation.stopped:
        return None
    return stop_blocker(observed.claims, persistent=not observed.ephemeral, busy=_operation_in_progress(observed))


def _operation_in_progress(observed: Observation) -> str:
    if observed.importing:
        return "the import"
    if observed.recovery_state.in_progress:
        return "the restore or rebuild"
    if not observed.bootstrapped:
        return "the first start of the members"
    running = (run.name for run in observed.snapshots.runs if run.running and not run.complaint)
    return next((f"snapshot Job {name}" for name in running), "")
