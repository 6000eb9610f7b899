"""Decides when a clone with a schedule gets the data of its source again. Each application does that in its way. Pure.

The cluster's ancestry is the only state. It shows that the data came from the source, and when it was last replaced.
"""

from collections.abc import Callable

from msgspec.structs import replace

from common.control.combine import combine
from common.control.plan import Condition, Plan, Step
from common.features.backups.lineage.decision import Action
from common.features.backups.lineage.model import Ancestry
from common.features.backups.recovery.rules import delete_search_job, search_steps, waiting_condition
from common.features.backups.recovery.search import REFRESHED, RETRY_SECONDS, SEARCHING, BackupSearch, SearchDriver
from common.features.backups.schedules.cron_times import next_run
from common.operations.report import OPERATION_WAITS
from common.text import epoch, timestamp

REFRESH_FAILED = "RefreshFailed"


def plan_refresh(
    search: BackupSearch,
    application: SearchDriver,
    ancestry: Ancestry | None,
    replace_data: Callable[[BackupSearch], Plan],
) -> Plan:
    """Return the steps and the condition for a running cluster whose data has this ancestry.

    `replace_data` gets a search that has selected the backups, until the cluster has the ancestry of its decision.
    That selection stays for as long as it takes, unless the plan reports `refresh_failed`: then there is a new one.
    """
    refresh = search.refresh
    request = search.request
    if refresh is None:
        return Plan()
    due = _due_time(search, ancestry)
    if due is None or ancestry is None:
        message = f"The data is not refreshed, because this cluster did not start as a clone of {request.clone}"
        return Plan(_discard(refresh), conditions=(Condition(REFRESHED, "False", "RequestNotUsed", message),))
    if search.now < due:
        return Plan(_discard(refresh), conditions=(_until_due(refresh, ancestry, due),), requeue_after=due - search.now)
    plan = _attempt(refresh, application, due, replace_data)
    reported = refresh.reported
    if reported is None or reported.reason != REFRESH_FAILED or _has_failed(plan):
        return plan
    return combine(plan, Plan(conditions=(reported,)))  # a warning must not come and go with each retry


def selected_refresh(search: BackupSearch, ancestry: Ancestry | None) -> BackupSearch | None:
    """Return the search that `plan_refresh` passes to `replace_data`, or None if it does not call that."""
    refresh = search.refresh
    due = _due_time(search, ancestry)
    if refresh is None or due is None or search.now < due or _is_outdated(refresh, due):
        return None
    return refresh if refresh.decision.action is Action.RESTORE else None


def postpone_refresh(plan: Plan, awaited: str) -> Plan:
    """Return what a cluster that is paused or stopped reports, in place of a result of `plan_refresh`."""
    waiting = Condition(REFRESHED, "Unknown", OPERATION_WAITS, f"The refresh is due, and waits for {awaited}")
    conditions = tuple(waiting if one.status == "Unknown" else one for one in plan.conditions)
    return Plan(conditions=conditions, requeue_after=plan.requeue_after)


def refreshing(message: str) -> Condition:
    """Return the condition while a refresh is under way."""
    return Condition(REFRESHED, "Unknown", "Refreshing", message)


def refresh_failed(message: str) -> Condition:
    """Return the condition while a refresh cannot go on."""
    return Condition(REFRESHED, "False", REFRESH_FAILED, message)


def _due_time(search: BackupSearch, ancestry: Ancestry | None) -> float | None:
    """Return when the next refresh is due, or None unless the data began as the clone that the request names."""
    request = search.request
    if not request.schedule or ancestry is None or not request.has_started(ancestry):
        return None
    return next_run(request.schedule, request.time_zone, epoch(ancestry.time))


def _until_due(refresh: BackupSearch, ancestry: Ancestry, due: float) -> Condition:
    if refresh.named.problem:
        return refresh_failed(waiting_condition(refresh).message)
    message = f"The next refresh from {refresh.request.clone} is at {timestamp(due)}"
    if ancestry.forks and ancestry.forks[0].until:
        message += f". The data comes from a backup of {ancestry.forks[0].until}"
    return Condition(REFRESHED, "True", "AsScheduled", message)


def _attempt(
    refresh: BackupSearch, application: SearchDriver, due: float, replace_data: Callable[[BackupSearch], Plan]
) -> Plan:
    if _is_outdated(refresh, due):
        searching = refreshing(f"Searching for the newest backup of {refresh.request.clone}")
        return Plan(_discard(refresh), conditions=(searching,))
    if refresh.decision.action is not Action.RESTORE:
        steps, delay = search_steps(refresh, application, awaited=True)
        waiting = waiting_condition(refresh)
        condition = refreshing(waiting.message) if waiting.reason == SEARCHING else refresh_failed(waiting.message)
        return Plan(steps, conditions=(condition,), requeue_after=delay)
    plan = replace_data(refresh)
    if not _has_failed(plan):
        return plan
    delay = max(job.ended for job in refresh.jobs.values()) + RETRY_SECONDS - refresh.now
    return (
        combine(plan, Plan(requeue_after=delay)) if delay > 0 else replace(plan, steps=plan.steps + _discard(refresh))
    )


def _is_outdated(refresh: BackupSearch, due: float) -> bool:
    """Whether a result is that of an earlier refresh, or from before a pause."""
    was_postponed = refresh.reported is not None and refresh.reported.reason == OPERATION_WAITS
    return any(was_postponed or 0 < job.ended < due for job in refresh.jobs.values())


def _has_failed(plan: Plan) -> bool:
    return any(condition.reason == REFRESH_FAILED for condition in plan.conditions)


def _discard(refresh: BackupSearch) -> tuple[Step, ...]:
    return tuple(delete_search_job(refresh, name, "The search has finished") for name in refresh.jobs)
