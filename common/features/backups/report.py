"""The conditions, status fields, events and metrics of a cluster's backups. Pure."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from common.control.combine import combine
from common.control.plan import Condition, Plan, Reason
from common.features.backups.api import SCHEDULES_FIELD
from common.features.backups.copies.rules import copies_status, report_copies
from common.features.backups.driver import Backups
from common.features.backups.location_records import locations_status
from common.features.backups.recovery.carried_out import record_carried_out
from common.features.backups.recovery.retirement_rules import report_retirement
from common.features.backups.recovery.rules import report_search
from common.features.backups.recovery.unused_request import report_unused_request
from common.features.backups.schedules.risks import with_risks
from common.features.backups.schedules.rules import (
    SCHEDULE_SUSPENDED,
    drill_condition,
    drill_status,
    snapshot_condition,
    snapshot_events,
    snapshot_metrics,
    snapshot_status,
)
from common.features.backups.schedules.schedule_metrics import drill_metrics, schedule_metrics
from common.features.backups.schedules.schedule_status import schedule_status
from common.features.backups.steps import SCHEDULED_SNAPSHOT
from common.operations.gate import Gate
from common.workload.manifests import to_unstructured


def report_backups(
    backups: Backups[Any, Any], gate: Gate, *, is_stopped: bool, is_accepted: bool, rejection: Reason | None
) -> Plan:
    """Report the snapshots, drills and copies, and advance the search for earlier backups if the spec is in effect.

    A hibernated or standby cluster is idle. It takes no snapshots, so it has no metrics that would raise an alert.
    """
    snapshots = backups.snapshots
    is_idle = is_stopped or backups.is_standby
    conditions = (
        _snapshots_condition(backups, gate, rejection, is_idle=is_idle),
        drill_condition(backups.drills, backups.drillable_schedules),
    )
    status = {**snapshot_status(snapshots), **drill_status(backups.drills), **copies_status(snapshots)}
    stored = [schedule_status(snapshots, schedule, omits=backups.omits(schedule)) for schedule in backups.schedules]
    status[SCHEDULES_FIELD] = to_unstructured(stored)
    status |= locations_status(snapshots.locations)
    schedules: Plan = Plan(
        conditions=tuple(filter(None, conditions)),
        status={} if backups.has_typed_status else status,
        events=snapshot_events(snapshots, backups.describe),
        metrics={} if is_idle else _metrics(backups),
    )
    origin = backups.origin() if rejection is None else "undecided"
    advancing = origin if is_accepted else "undecided"
    search = report_search(backups.search(advancing), backups.application, advancing)
    observed = backups.search(origin)
    request = combine(report_unused_request(observed, origin), record_carried_out(observed, origin))
    retirement = report_retirement(observed, backups.application.package, is_rejected=rejection is not None)
    return combine(schedules, report_copies(snapshots, idle=is_idle), request, search, retirement)


def _snapshots_condition(
    backups: Backups[Any, Any], gate: Gate, rejection: Reason | None, *, is_idle: bool
) -> Condition | None:
    """Report a failure in every state, but no success that may not last."""
    found = backups.problem() if rejection is None else None
    found = found or snapshot_condition(
        backups.snapshots, backups.schedules, backups.now, sharers=backups.volume_sharers
    )
    if found is None:
        return None
    found = with_risks(found, backups.risks())
    rests_on_purpose = is_idle and all(finding.reason == SCHEDULE_SUSPENDED for finding in found.findings)
    if found.status == "False" and not rests_on_purpose:
        return found
    if is_idle:
        return None
    if rejection is not None and found.status == "True":
        message = f"{found.message}. No CronJob is updated or resumed until the spec is accepted"
        return Condition(found.type, "Unknown", rejection.code, message)
    if (blocker := gate.blocker(SCHEDULED_SNAPSHOT)) is None:
        return found
    return replace(found, message=f"{found.message.removesuffix('.')}. The schedules wait for {blocker.description}")


def _metrics(backups: Backups[Any, Any]) -> dict[str, float]:
    return {
        **snapshot_metrics(backups.snapshots),
        **schedule_metrics(backups.snapshots, backups.schedules, backups.now),
        **drill_metrics(backups.drills.cron_jobs, backups.drillable_schedules),
    }
