"""Decides when a clone with a schedule gets the data of its source again. Each application does that in its way. Pure.

The cluster's ancestry is the only state. It shows that the data came from the source, and when it was selected.
"""

from collections.abc import Callable

from common.control.combine import combine
from common.control.plan import Condition, Plan
from common.features.backups.lineage.decision import Action
from common.features.backups.lineage.model import Ancestry
from common.features.backups.recovery.rules import delete_search_job, search_steps, waiting_condition
from common.features.backups.recovery.search import SEARCHING, BackupSearch, SearchDriver
from common.features.backups.schedules.cron_times import next_run
from common.text import epoch, timestamp

REFRESHED = "Refreshed"


def plan_refresh(
    search: BackupSearch,
    application: SearchDriver,
    ancestry: Ancestry | None,
    replace_data: Callable[[BackupSearch], Plan],
) -> Plan:
    """Return the steps and the condition for a running cluster whose data has this ancestry.

    `replace_data` gets a search that has selected the backups, until the cluster has the ancestry of its decision.
    """
    refresh = search.refresh
    request = search.request
    if refresh is None:
        return Plan()
    finished = tuple(delete_search_job(refresh, name, "The search has finished") for name in refresh.jobs)
    if ancestry is None or not request.has_started(ancestry):
        message = f"The data is not replaced, because this cluster did not start as a clone of {request.clone}"
        return Plan(finished, conditions=(Condition(REFRESHED, "False", "RequestNotUsed", message),))
    due = next_run(request.schedule, request.time_zone, epoch(ancestry.time))
    if search.now < due:
        message = (
            f"The cluster got the data of {request.clone} at {ancestry.time}. It gets it again at {timestamp(due)}"
        )
        condition = Condition(REFRESHED, "True", "AsScheduled", message)
        return Plan(finished, conditions=(condition,), requeue_after=due - search.now)
    if any(0 < job.ended < due for job in refresh.jobs.values()):
        return Plan(finished, conditions=(refreshing(f"Searching for the newest backup of {request.clone}"),))
    steps, delay = search_steps(refresh, application, awaited=True)
    if refresh.decision.action is Action.RESTORE:
        return combine(replace_data(refresh), Plan(steps, requeue_after=delay))
    waiting = waiting_condition(refresh)
    condition = refreshing(waiting.message) if waiting.reason == SEARCHING else refresh_failed(waiting.message)
    return Plan(steps, conditions=(condition,), requeue_after=delay)


def refreshing(message: str) -> Condition:
    """Return the condition while a refresh is under way."""
    return Condition(REFRESHED, "Unknown", "Refreshing", message)


def refresh_failed(message: str) -> Condition:
    """Return the condition while a refresh that is due cannot go on."""
    return Condition(REFRESHED, "False", "RefreshFailed", message)
