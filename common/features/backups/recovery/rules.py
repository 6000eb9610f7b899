"""The steps and conditions of the search for earlier backups. Pure."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec

from common.control.combine import combine
from common.control.key import Key
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Apply, Condition, Delete, Plan, Reason, SpecFinding, Step
from common.features.backups.lineage import messages
from common.features.backups.lineage.decision import Action, Source
from common.features.backups.one_time.restore import SKIP_INITIAL_RESTORE, skips_initial_restore
from common.features.backups.recovery.search import (
    APPLICATION,
    AWAITED_RETRY_SECONDS,
    BACKUPS_EXIST,
    DEADLINE_SECONDS,
    DISMISS_ANNOTATION,
    DIVERGED,
    EARLIER_BACKUPS_IGNORED,
    IGNORED_METRIC,
    LEFT_OUT,
    PROMOTED,
    RETRY_SECONDS,
    SEARCH_FAILED,
    SEARCHING,
    SELECTED,
    BackupSearch,
    Found,
    Location,
    Origin,
    SearchDriver,
    listing_template,
)
from common.features.backups.workloads.job_pods import Manifest
from common.features.backups.workloads.jobs import build_job
from common.keys import core_keys
from common.text import format_names
from common.workload import names

STALE_SECONDS = 2 * DEADLINE_SECONDS
"""The age at which a result is refreshed while the cluster waits."""
_HAS_DATA = Condition(EARLIER_BACKUPS_IGNORED, "False", "NotStartedEmpty", "The cluster has restored or existing data")


def await_search(search: BackupSearch) -> Plan:
    """Return the plan of a cluster with an optional restore, while the decision is to wait."""
    return _wait(_progress(search))


def await_choice(search: BackupSearch, application: SearchDriver) -> Plan:
    """Return the plan of a new cluster that asks for no restore, while it may not start empty."""
    return _wait(_choice(search, application))


def _wait(condition: Condition) -> Plan:
    return Plan(reasons=(Reason(condition.reason, condition.message),), requeue_after=REQUEUE_WAIT_SECONDS)


def report_search(search: BackupSearch, application: SearchDriver, origin: Origin) -> Plan:
    """Return the steps, condition and metric of the search. Put the steps last, so that a rejected Job blocks none."""
    if origin == "undecided":
        return _report(search.reported)
    awaited = origin == "unspecified" or (origin == "optional" and not search.found_nothing)
    condition = _condition(search, application, origin, awaited=awaited)
    searching = condition is not None and condition.status == "Unknown"
    if awaited and search.decision.unreadable and _reports_left_out(search):
        condition = search.reported  # the Jobs were deleted, and the restore may end before their replacements
    steps, delay = _search_steps(search, application, awaited=awaited) if searching else ((), None)
    # The Jobs hold the result until the status does.
    in_use = search.locations if searching or awaited or condition != search.reported else {}
    steps += tuple(_delete(search, name, "The search has finished") for name in search.jobs if name not in in_use)
    return combine(Plan(steps, requeue_after=delay), _report(condition))


def _reports_left_out(search: BackupSearch) -> bool:
    reported = search.reported
    return reported is not None and reported.status == "True" and reported.reason == SELECTED


def _report(condition: Condition | None) -> Plan:
    if condition is None:
        return Plan()
    conditions: tuple[Condition, ...] = (condition,)
    if condition.reason == PROMOTED:
        conditions = (Condition(messages.SUPERSEDED, "True", PROMOTED, condition.message), condition)
    needs_attention = condition.status == "True" or condition.reason in (DIVERGED, PROMOTED, BACKUPS_EXIST)
    return Plan(conditions=conditions, metrics={IGNORED_METRIC: 1.0} if needs_attention else {})


def _condition(search: BackupSearch, application: SearchDriver, origin: Origin, *, awaited: bool) -> Condition | None:
    if origin == "unspecified":
        return _choice(search, application)
    if awaited:
        return _progress(search) if search.decision.action is Action.WAIT else _selection(search)
    reported = search.reported
    if reported is None and not (search.locations and (search.recent or search.jobs)):
        return None
    dismissed = search.dismissed
    has_data = origin == "data" or search.inherits_data
    if reported is not None and reported.status == "True" and not dismissed:
        was_used = reported.reason == SELECTED and (has_data or search.followed)
        if was_used or reported.reason == LEFT_OUT:
            return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, reported.message)
    if has_data:
        return _HAS_DATA if dismissed else _other_backups(search)
    if dismissed:
        return Condition(EARLIER_BACKUPS_IGNORED, "False", "EarlierBackupsDismissed", f"{DISMISS_ANNOTATION} is set")
    if search.awaits_choice and skips_initial_restore(search.meta):
        return Condition(EARLIER_BACKUPS_IGNORED, "False", "EarlierBackupsDismissed", f"{SKIP_INITIAL_RESTORE} is set")
    if search.concluded or not search.locations:
        return reported if search.concluded else None
    return _progress(search) if search.decision.unreadable else _unused_backups(search, application)


def _choice(search: BackupSearch, application: SearchDriver) -> Condition:
    """Return why a cluster that asks for no restore does not start, and how the user lets it."""
    decision = search.decision
    start_empty = f"To start empty, set the annotation {SKIP_INITIAL_RESTORE}={search.meta.uid}."
    if decision.unreadable:
        progress = _progress(search)
        if progress.reason != SEARCH_FAILED or progress.message.endswith(start_empty):
            return progress
        return msgspec.structs.replace(progress, message=f"{progress.message.removesuffix('.')}. {start_empty}")
    if backups := (*decision.sources, *decision.left_out):
        found = f"{_url(search, backups[0])} has the backups of an earlier one, up to {backups[0].newest.time}"
    else:
        found = f"{_urls(search)} records that a standby has replaced an earlier one"
    restore = f"To restore the data, set {application.restore_request}."
    return Condition(
        EARLIER_BACKUPS_IGNORED,
        "Unknown",
        BACKUPS_EXIST,
        f"The cluster does not start, because {found}. {restore} {start_empty}",
    )


def _other_backups(search: BackupSearch) -> Condition:
    """Check a restore from a named source. If that stays in Git, it brings back the same old data after each loss."""
    was_selected = search.reported is not None and search.reported.reason == SELECTED
    forks = search.ancestry.forks if search.ancestry is not None else ()
    if not forks or not search.locations or was_selected or search.concluded or search.inherits_data:
        return _HAS_DATA
    decision = search.decision
    if decision.unreadable:
        return _progress(search)
    ancestors = {one for fork in forks for one in fork.ids}
    others = (source for source in (*decision.sources[:1], *decision.left_out) if source.ids.isdisjoint(ancestors))
    if unused := [source for source in others if not source.newest.empty]:
        message = f"The cluster was restored from a backup of {forks[0].until}. {_left_out(search, unused)}"
        return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, message)
    return _HAS_DATA


def _selection(search: BackupSearch) -> Condition:
    """Return what an optional restore has selected, and what it leaves out."""
    decision = search.decision
    message = "The cluster follows the backup of its primary"
    if decision.action is Action.RESTORE:
        first = decision.sources[0]
        message = f"The cluster starts from the backup of {first.newest.time} in {_url(search, first)}"
    if omitted := max((job.result.omitted_until for job in search.jobs.values() if job.result), default=""):
        message += f". Backups up to {omitted} were not considered"
    if not decision.left_out or search.dismissed:
        return Condition(EARLIER_BACKUPS_IGNORED, "False", SELECTED, message)
    return Condition(EARLIER_BACKUPS_IGNORED, "True", SELECTED, f"{message}. {_left_out(search, decision.left_out)}")


def _unused_backups(search: BackupSearch, application: SearchDriver) -> Condition:
    """Return what a cluster that did not wait for the search has missed."""
    decision = search.decision
    if search.followed:
        unused = [*decision.sources[:1], *decision.left_out]
        followed = {source.ids for source in decision.sources if source.destination == search.followed}
        if unused := [source for source in unused if source.ids not in followed]:
            message = f"The cluster follows the backup of its primary. {_left_out(search, unused)}"
            return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, message)
        return Condition(
            EARLIER_BACKUPS_IGNORED, "False", "NotStartedEmpty", "The cluster follows the backup of its primary"
        )
    if decision.sources:
        warning = _warning(search.key, search.found(decision.sources[0]), application)
        return Condition(EARLIER_BACKUPS_IGNORED, "True", BACKUPS_EXIST, warning)
    return Condition(EARLIER_BACKUPS_IGNORED, "False", "NoEarlierBackups", f"There were no backups in {_urls(search)}")


def _left_out(search: BackupSearch, sources: Sequence[Source]) -> str:
    described = format_names([messages.describe_source(source, _url(search, source)) for source in sources], 3)
    return (
        f"It does not have the data in {described}. `triad backups` lists those backups, and `triad restore` "
        f"restores one. If you do not need them, set the annotation {DISMISS_ANNOTATION}=true."
    )


def _conflict(search: BackupSearch) -> Condition:
    """Return the choice that the user has to make."""
    decision = search.decision
    if decision.promotion is not None:
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", PROMOTED, messages.superseded_backup(decision.promotion))
    options = [messages.describe_source(one, _url(search, one)) for one in (*decision.sources[:1], *decision.left_out)]
    message = messages.diverged(options)
    if search.followed and any(source.destination == search.followed for source in decision.left_out):
        message += " A standby loads only its primary's newest timeline. For another, use spec.restoreFrom instead."
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", DIVERGED, message)


def _url(search: BackupSearch, source: Source) -> str:
    return search.locations[source.destination].url


def _progress(search: BackupSearch) -> Condition:
    if not search.locations:
        message = "The optional restore searches the destinations of the snapshot schedules, but there is no schedule"
        message += ". Add one, or remove the optional restore."
        return Condition(
            EARLIER_BACKUPS_IGNORED,
            "Unknown",
            SEARCH_FAILED,
            message,
            (SpecFinding(SEARCH_FAILED, message, "spec.restoreFrom"),),
        )
    for name, location in search.locations.items():
        job = search.jobs.get(name)
        unreadable = f"Cannot tell whether {location.url} has earlier backups: "
        if job is not None and job.problem:
            return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCH_FAILED, unreadable + job.problem)
        retrying = job is None or job.result is None
        if retrying and search.reported is not None and search.reported.message.startswith(unreadable):
            return search.reported
    if not search.decision.unreadable:
        return _conflict(search)
    if search.reported is not None and (search.reported.reason in (DIVERGED, PROMOTED) or search.awaits_choice):
        return search.reported  # the search is only being repeated
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCHING, f"Searching {_urls(search)} for earlier backups")


def _urls(search: BackupSearch) -> str:
    return ", ".join(dict.fromkeys(location.url for location in search.locations.values()))


def _warning(key: Key, found: Found, application: SearchDriver) -> str:
    backup = found.backup
    source = f"--from {backup.name}" if backup.name else f"--to latest --timeline {backup.timeline}"
    command = (
        f"triad restore {application.reference}/{key.name} -n {key.namespace} --schedule {found.location.schedule}"
    )
    into = "" if application.restores_in_place else f" --into {key.name}-restored"
    return (
        f"The cluster started empty, but {found.location.url} has the backups of an earlier one, up to {backup.time}. "
        f"To restore them, run `{command} {source}{into}`. "
        f"To keep the empty cluster, set the annotation {DISMISS_ANNOTATION}=true."
    )


def _search_steps(search: BackupSearch, application: SearchDriver, *, awaited: bool) -> tuple[tuple[Step, ...], float]:
    """Return the steps and the requeue delay. No watch reports that a bucket has become readable."""
    steps = []
    delay = AWAITED_RETRY_SECONDS if awaited else RETRY_SECONDS
    for name, location in search.locations.items():
        job = search.jobs.get(name)
        if job is None:
            manifest = _search_job(name, location, search, application, awaited=awaited)
            steps.append(Step(Apply(manifest), f"Searching {location.url} for earlier backups", quiet=True))
        elif job.ended and job.problem and search.now - job.ended >= delay:
            steps.append(_delete(search, name, "Retrying the search for earlier backups"))
        elif job.result is not None and search.now - job.ended >= STALE_SECONDS:
            steps.append(_delete(search, name, "Repeating the search, because the backups may have changed"))
    result_pending = any(job.ended and not job.problem and job.result is None for job in search.jobs.values())
    return tuple(steps), REQUEUE_WAIT_SECONDS if result_pending else delay


def _delete(search: BackupSearch, name: str, why: str) -> Step:
    return Step(Delete("batch/v1", "Job", search.key.namespace, name, search.jobs[name].uid), why, quiet=True)


def _search_job(name: str, at: Location, search: BackupSearch, application: SearchDriver, *, awaited: bool) -> Manifest:
    key = search.key
    meta = search.meta
    takes_over = awaited and application.takes_over_prefix and at.role == "schedule"
    query = {
        "newest": True,
        "owner-uid": meta.uid,
        "running-since": None if awaited or at.role == "followed" else meta.creation_timestamp,
        "take-over": f"{key.namespace}/{key.name}" if takes_over else None,
    }
    template = listing_template(at, application.package, key.namespace, search.image, query, DEADLINE_SECONDS)
    job = build_job(name, msgspec.structs.replace(template, owner=search.owner))
    job["metadata"]["labels"] = names.standard_labels(
        at.pod_labels[names.MANAGED_BY_LABEL], APPLICATION, key.kind, key.name
    )
    if search.dismissed:
        job["metadata"]["annotations"] = {core_keys.DISMISSED_BEFORE: "true"}
    return job
