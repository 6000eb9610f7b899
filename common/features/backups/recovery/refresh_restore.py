"""Refreshes a clone with a restore resource that the cluster owns. Pure.

There is one at a time. One that has succeeded stays until the next refresh, because its status says what it left out.
"""

from collections.abc import Callable
from functools import partial

from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Delete, Plan, Step
from common.features.backups.lineage.model import Ancestry
from common.features.backups.one_time.restore import initial_restore_name
from common.features.backups.recovery.refresh import (
    REFRESH_FAILED,
    plan_refresh,
    postpone_refresh,
    refresh_failed,
    refreshing,
)
from common.features.backups.recovery.rules import delete_search_job
from common.features.backups.recovery.search import RETRY_SECONDS, BackupSearch, SearchDriver
from common.kube.objects import ObjectMeta
from common.text import timestamp
from common.workload.manifests import json_digest

POLL_SECONDS = 10.0  # no watch reports the end or the deletion of the restore


class RefreshRestore(Struct, frozen=True, kw_only=True):
    """The observed restore of a clone's last refresh."""

    title: str
    """Its kind and name."""
    deletion: Delete
    phase: str
    message: str = ""
    ended: float = 0.0
    """Seconds since the epoch; 0 until it has a final phase."""
    ancestry: Ancestry | None = None
    """Set once it has succeeded."""
    has_omissions: bool = False


def refresh_restore_name(cluster: ObjectMeta) -> str:
    """Return the name of the restore that refreshes a cluster."""
    return initial_restore_name(replace(cluster, uid=json_digest([cluster.uid, "refresh"])))


def is_refresh_restore(restore: ObjectMeta) -> bool:
    """Whether the cluster that owns a restore has created it for a refresh."""
    owner = restore.controller
    return owner is not None and restore.name == refresh_restore_name(ObjectMeta(name=owner.name, uid=owner.uid))


def plan_refresh_by_restore(
    search: BackupSearch,
    application: SearchDriver,
    ancestry: Ancestry | None,
    restore: RefreshRestore | None,
    create_restore: Callable[[BackupSearch], Plan],
    obstacle: str = "",
) -> Plan:
    """Return the steps and the condition. `ancestry` includes that of the restore.

    `obstacle` is what the operator waits for before it may act, as a noun phrase.
    """
    if restore is None or restore.phase == "Succeeded":
        plan = plan_refresh(search, application, ancestry, partial(_start, restore, create_restore))
    elif restore.phase == "Failed":
        plan = _retry(search, restore)
    else:
        plan = _await(search, ancestry, restore)
    if search.refresh is None:
        return Plan(() if obstacle else plan.steps, requeue_after=plan.requeue_after)
    (condition,) = plan.conditions
    if condition.status == "True" and restore is not None and restore.has_omissions:
        message = f"{condition.message}. The status of {restore.title} lists what was left out"
        condition = replace(condition, message=message)
    plan = replace(plan, conditions=(condition,))
    if not obstacle:
        return plan
    is_running = restore is not None and restore.phase == "Restoring"
    return replace(plan, steps=()) if is_running else postpone_refresh(plan, obstacle)


def _start(
    previous: RefreshRestore | None, create_restore: Callable[[BackupSearch], Plan], refresh: BackupSearch
) -> Plan:
    if previous is None:
        plan = create_restore(refresh)
    else:
        plan = Plan((Step(previous.deletion, f"Deleting {previous.title} of the previous refresh", quiet=True),))
    starting = refreshing(f"Starting to restore the newest backup of {refresh.request.clone}")
    return replace(plan, conditions=plan.conditions or (starting,), requeue_after=POLL_SECONDS)


def _await(search: BackupSearch, ancestry: Ancestry | None, restore: RefreshRestore) -> Plan:
    """One that has started may finish, because a part of the data would be worse than all of it."""
    refresh = search.refresh
    has_source = refresh is not None and not refresh.named.problem
    is_wanted = has_source and ancestry is not None and search.request.has_started(ancestry)
    cancels = restore.phase == "Pending" and not is_wanted
    steps = (Step(restore.deletion, f"Deleting {restore.title}, which has not started"),) if cancels else ()
    condition = refreshing(f"Waiting for {restore.title}: {restore.message or 'Starting'}")
    if refresh is not None and refresh.reported is not None and refresh.reported.reason == REFRESH_FAILED:
        condition = refresh.reported  # a warning must not come and go with each retry
    return Plan(steps, conditions=(condition,), requeue_after=POLL_SECONDS)


def _retry(search: BackupSearch, restore: RefreshRestore) -> Plan:
    """The next attempt searches again, because a newer backup may be the fix."""
    due = restore.ended + RETRY_SECONDS
    condition = refresh_failed(f"{restore.title} failed: {restore.message}. It is retried at {timestamp(due)}")
    if search.now < due:
        return Plan(conditions=(condition,), requeue_after=due - search.now)
    refresh = search.refresh or BackupSearch()
    discarded = (delete_search_job(refresh, name, "The restore of its result has failed") for name in refresh.jobs)
    steps = (*discarded, Step(restore.deletion, f"Deleting {restore.title}, which has failed"))
    return Plan(steps, conditions=(condition,), requeue_after=POLL_SECONDS)
