"""What the operator has to say about a resource. `triad plan`, `status` and `why` all render this. Pure.

Every condition that reports a problem is part of the verdict, so a new one needs no change in any command.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from common.control.plan import Condition, Plan, SpecFinding

MAX_MESSAGE_LENGTH = 1500
MAINTENANCE_PENDING = "MaintenancePending"
HIBERNATED = "Hibernated"
HIBERNATION_REFUSED = "HibernationRefused"
STANDBY = "Standby"
RESIZED_IN_PLACE = "ResizedInPlace"
OPERATIONS_IN_PROGRESS = "OperationsInProgress"
UPGRADE_REHEARSED = "UpgradeRehearsed"
VOLUMES_REACHABLE = "VolumesReachable"
REHEARSAL_CONFIGURED = "RehearsalConfigured"
RESTORE_FROM_PENDING = "RestoreFromPending"
RETIRED = "Retired"
CLASS_APPLIED = "ClassApplied"
WITHIN_CLASS_LIMITS = "WithinClassLimits"
CLASS_LIMIT_EXCEEDED = "ClassLimitExceeded"
DESTINATION_DIFFERS = "DestinationDiffers"
_STATE_TYPES = frozenset({
    "Accepted", "Available", "Degraded", "Progressing", "Reconciled", "Succeeded", "Ready", "Reconciling", "Stalled",
    STANDBY, OPERATIONS_IN_PROGRESS,
})  # fmt: skip
"""These describe how far the work has come."""
_BAD_WHEN_TRUE = frozenset({
    "AtRisk", "DataLost", "DrillFailed", "FieldsNotActedOn", "HandshakeFailed", "QuorumLost", "EarlierBackupsIgnored",
    "RecordsIncomplete", "ReconcileFailed", "Superseded", "ClientRestartRequired", MAINTENANCE_PENDING,
    RESTORE_FROM_PENDING, RETIRED,
})  # fmt: skip
INFORMATIONAL = frozenset({"MemoryMapped"})
"""These describe a default."""


def reports_problem(type_: str, status: str, reason: str) -> bool:
    """Whether a condition reports a problem apart from the state of the cluster."""
    if type_ in _STATE_TYPES or type_ in INFORMATIONAL:
        return False
    if type_ == "RulesSkipped" or reason in ("BackupSearchFailed", "BackupsDiverged", "EarlierBackupsExist"):
        return True
    return status == ("True" if type_ in _BAD_WHEN_TRUE else "False")


def rejection_finding(plan: Plan) -> SpecFinding | None:
    """Return why the submitted spec is not in effect, or None if it is."""
    if not plan.rejects_spec:
        return None
    typed = (finding for condition in plan.conditions if condition.type == "Accepted" for finding in condition.findings)
    return next(typed, None) or SpecFinding(plan.reasons[0].code, plan.reasons[0].message, plan.reasons[0].field)


def condition_findings(conditions: Sequence[Condition]) -> Iterator[SpecFinding]:
    """Yield the findings of the conditions. One that reports a problem without any is a warning."""
    for condition in conditions:
        if condition.findings:
            yield from condition.findings
        elif reports_problem(condition.type, condition.status, condition.reason):
            yield SpecFinding(condition.reason, condition.message, error=False)


def failing_condition(type_: str, found: Sequence[SpecFinding]) -> Condition:
    """Return a condition that is False because of these findings. The first one gives the reason."""
    message = "; ".join(finding.message for finding in found)[:MAX_MESSAGE_LENGTH]
    return Condition(type_, "False", found[0].reason, message, tuple(found))
