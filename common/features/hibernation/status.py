"""Reports a cluster that hibernates, or that keeps running although it should. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Condition, Plan, Reason, SpecFinding
from common.control.verdict import HIBERNATED, HIBERNATION_REFUSED, failing_condition
from common.features.hibernation.operations import HIBERNATING, hibernation_blocker
from common.operations.gate import Gate
from common.operations.settings import Hibernation
from common.text import format_names

REQUEUE_HIBERNATED_SECONDS = 3600.0
"""Certificates are still renewed."""
RESUMING = "Resuming"
VOLUMES_MISSING = "VolumesMissing"


def report_blocked(gate: Gate) -> Plan | None:
    """Report why the pods keep running although hibernation is requested."""
    blocker = hibernation_blocker(gate)
    if blocker is None:
        return None
    is_refused = blocker.code == HIBERNATION_REFUSED
    condition = failing_condition(HIBERNATED, [SpecFinding(blocker.code, blocker.message, error=is_refused)])
    return Plan(conditions=(condition,), requeue_after=None if is_refused else REQUEUE_WAIT_SECONDS)


def report_stopped(hibernation: Hibernation, pods: Sequence[str], health: Sequence[Condition]) -> Plan:
    """Report a cluster that is stopping, stopped or about to resume. `pods` are those that remain.

    The result has replacements for the conditions in `health` that would report an outage.
    """
    is_settled = hibernation.requested and hibernation.stopped and not pods
    if is_settled:
        code = HIBERNATED
        message = "All pods are stopped, and the volumes are kept. To start them, run `triad resume`"
    elif hibernation.requested:
        code = HIBERNATING
        message = f"Stopping {format_names(pods) or 'the pods'}"
    else:
        code = RESUMING
        message = "Preparing to start the pods"
    replacements = (
        Condition("Available", "False", code, message),
        Condition("Progressing", "False" if is_settled else "True", code, message),
        Condition("Degraded", "False", code, message),
    )
    reported_types = {condition.type for condition in health}
    findings = () if is_settled else (SpecFinding(code, message, error=False),)
    return Plan(
        conditions=(
            *(condition for condition in replacements if condition.type in reported_types),
            Condition(HIBERNATED, "True" if is_settled else "False", code, message, findings),
        ),
        reasons=() if is_settled else (Reason(code, message),),
        requeue_after=REQUEUE_HIBERNATED_SECONDS if is_settled else REQUEUE_WAIT_SECONDS,
        metrics={"cluster_hibernated": 1.0},
    )


def report_missing_pvcs(names: Sequence[str]) -> Plan | None:
    """Report the PVCs that held data and are gone. No pod delays the deletion of a stopped member's PVC."""
    if not names:
        return None
    message = (
        f"PVC {format_names(names)} was deleted. If its PersistentVolume was retained, recreate the PVC. Otherwise "
        "resume the cluster, and restore a backup unless the other members have the data"
    )
    degraded = Condition("Degraded", "True", VOLUMES_MISSING, message)
    return Plan(conditions=(degraded,), reasons=(Reason(VOLUMES_MISSING, message),))
