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
    NO_BACKUPS,
    NOT_STARTED_EMPTY,
    PROMOTED,
    RETRY_SECONDS,
    SEARCH_FAILED,
    SEARCHING,
    SELECTED,
    STARTED_EMPTY,
    BackupSearch,
    Found,
    Location,
    Origin,
    SearchDriver,
    listing_template,
)
from common.features.backups.workloads.job_pods import Manifest
from common.features.backups.workloads.jobs import build_job
from common.keys import user_keys
from common.text import format_names
from common.workload import names

STALE_SECONDS = 2 * DEADLINE_SECONDS
"""The age at which a result is refreshed while the cluster waits."""
_AFTER_RETIREMENT = "The cluster started empty, because the earlier one with its name was retired"
_HAS_DATA = Condition(EARLIER_BACKUPS_IGNORED, "False", NOT_STARTED_EMPTY, "The cluster has restored or existing data")


def await_search(search: BackupSearch) -> Plan:
    """Return the plan of a cluster with a `restoreFrom`, while the decision is to wait."""
    return _wait(waiting_condition(search))


def await_choice(search: BackupSearch) -> Plan:
    """Return the plan of a new cluster that asks for no restore, while it may not start empty."""
    return _wait(_choice(search))


def _wait(condition: Condition) -> Plan:
    return Plan(reasons=(Reason(condition.reason, condition.message),), requeue_after=REQUEUE_WAIT_SECONDS)


def report_search(search: BackupSearch, application: SearchDriver, origin: Origin) -> Plan:
    """Return the steps, condition and metric of the search. Put the steps last, so that a rejected Job blocks none."""
    if origin == "undecided":
        return _report(search.reported)
    awaited = origin == "unspecified" or (origin == "requested" and not search.found_nothing)
    condition = _condition(search, application, origin, awaited=awaited)
    searching = condition is not None and condition.status == "Unknown"
    if awaited and search.decision.unreadable and _reports_left_out(search):
        condition = search.reported  # the Jobs were deleted, and the restore may end before their replacements
    steps, delay = search_steps(search, application, awaited=awaited) if searching else ((), None)
    # The Jobs hold the result until the status does.
    in_use = search.searched if searching or awaited or condition != search.reported else {}
    steps += tuple(
        delete_search_job(search, name, "The search has finished") for name in search.jobs if name not in in_use
    )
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
        return _choice(search)
    if awaited:
        return waiting_condition(search) if search.decision.action is Action.WAIT else _selection(search)
    reported = search.reported
    has_data = origin == "data" or search.inherits_data
    if not has_data and _started_empty(search):
        return Condition(
            EARLIER_BACKUPS_IGNORED,
            "False",
            STARTED_EMPTY,
            "The cluster started empty on request" if search.request.empty else _AFTER_RETIREMENT,
        )
    is_due = search.recent or (search.has_class and search.empty_start is None)
    if reported is None and not (search.locations and (is_due or search.jobs)):
        return None
    dismissed = search.dismissed
    if reported is not None and reported.status == "True" and not dismissed:
        was_used = reported.reason == SELECTED and (has_data or search.followed)
        if was_used or reported.reason == LEFT_OUT:
            return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, reported.message)
    if has_data:
        return _HAS_DATA if dismissed else _other_backups(search)
    if dismissed:
        return Condition(EARLIER_BACKUPS_IGNORED, "False", "EarlierBackupsDismissed", f"{DISMISS_ANNOTATION} is set")
    if search.concluded or not search.locations:
        return reported if search.concluded else None
    return _search_progress(search) if search.recovery.unreadable else _unused_backups(search, application)


def _started_empty(search: BackupSearch) -> bool:
    """A request that a running cluster gets later says nothing about its start."""
    if search.reported is not None and search.concluded:
        return search.reported.reason == STARTED_EMPTY
    return (search.recent or search.reported is not None) and search.empty_start is not None


def _choice(search: BackupSearch) -> Condition:
    """Return why a cluster that asks for no restore does not start, and how the user lets it."""
    decision = search.decision
    start_empty = f"To start empty, {search.how_to_start_empty}."
    if search.removed_annotation:
        return _removed_annotation(search)
    if decision.unreadable:
        progress = _search_progress(search)
        if progress.reason != SEARCH_FAILED or progress.message.endswith(start_empty):
            return progress
        return msgspec.structs.replace(progress, message=f"{progress.message.removesuffix('.')}. {start_empty}")
    if backups := (*decision.sources, *decision.left_out):
        found = f"{_url(search, backups[0])} has the backups of an earlier one, up to {backups[0].newest.time}"
    else:
        found = f"{_urls(search)} records that a standby has replaced an earlier one"
    restore = f"To restore the data, set {search.setting} to {{optional: true}}."
    return Condition(
        EARLIER_BACKUPS_IGNORED,
        "Unknown",
        BACKUPS_EXIST,
        f"The cluster does not start, because {found}. {restore} {start_empty}",
    )


def _other_backups(search: BackupSearch) -> Condition:
    """Report the history that a restore from a named source has passed over."""
    ancestry = search.ancestry
    was_selected = search.reported is not None and search.reported.reason == SELECTED
    was_recovered = was_selected and search.decision.action is not Action.SEED
    if ancestry is None or not search.locations or was_recovered or search.concluded or search.inherits_data:
        return _HAS_DATA
    decision = search.recovery
    if decision.unreadable:
        return _search_progress(search)
    forks = ancestry.forks
    ancestors = {one for fork in forks for one in fork.ids}
    others = (source for source in (*decision.sources[:1], *decision.left_out) if source.ids.isdisjoint(ancestors))
    if unused := [source for source in others if not source.newest.empty]:
        source = f"a backup of {forks[0].until}" if forks else "a snapshot"
        message = f"The cluster was restored from {source}. {_left_out(search, unused)}"
        return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, message)
    return _HAS_DATA


def _selection(search: BackupSearch) -> Condition:
    """Return what the decision has selected, and what it leaves out."""
    decision = search.decision
    message = "The cluster follows the backup of its primary"
    if decision.action is Action.RESTORE:
        first = decision.sources[0]
        message = f"The cluster starts from the backup of {first.newest.time} in {_url(search, first)}"
        if search.request.seed or search.request.empty:
            message += f". This history began with the request in {search.setting}; to repeat that, give it a new id"
    if decision.action is Action.SEED:
        message = f"The cluster starts from the source in {search.setting}, which has not been used before"
    if omitted := max((job.result.omitted_until for job in search.jobs.values() if job.result), default=""):
        message += f". Backups up to {omitted} were not considered"
    if not decision.left_out or search.dismissed:
        return Condition(EARLIER_BACKUPS_IGNORED, "False", SELECTED, message)
    return Condition(EARLIER_BACKUPS_IGNORED, "True", SELECTED, f"{message}. {_left_out(search, decision.left_out)}")


def _unused_backups(search: BackupSearch, application: SearchDriver) -> Condition:
    """Return what a cluster that did not wait for the search has missed."""
    decision = search.recovery
    if search.followed:
        unused = [*decision.sources[:1], *decision.left_out]
        followed = {source.ids for source in decision.sources if source.destination == search.followed}
        if unused := [source for source in unused if source.ids not in followed]:
            message = f"The cluster follows the backup of its primary. {_left_out(search, unused)}"
            return Condition(EARLIER_BACKUPS_IGNORED, "True", LEFT_OUT, message)
        return Condition(
            EARLIER_BACKUPS_IGNORED, "False", NOT_STARTED_EMPTY, "The cluster follows the backup of its primary"
        )
    if decision.sources:
        warning = _warning(search.key, search.found(decision.sources[0]), application)
        return Condition(EARLIER_BACKUPS_IGNORED, "True", BACKUPS_EXIST, warning)
    return Condition(EARLIER_BACKUPS_IGNORED, "False", NO_BACKUPS, f"There were no backups in {_urls(search)}")


def _left_out(search: BackupSearch, sources: Sequence[Source]) -> str:
    described = format_names([messages.describe_source(source, _url(search, source)) for source in sources], 3)
    return (
        f"It does not have the data in {described}. `triad backups` lists those backups, and `triad restore` "
        f"restores one. If you do not need them, set the annotation {DISMISS_ANNOTATION}=true."
    )


def _conflict(search: BackupSearch) -> Condition:
    """Return the choice that the user has to make."""
    decision = search.decision
    if decision.doubts_seed:
        return _doubted_seed(search)
    if decision.awaits_named:
        return _awaited_cluster(search)
    if decision.promotion is not None:
        message = messages.superseded_backup(decision.promotion, search.request)
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", PROMOTED, message)
    options = [messages.describe_source(one, _url(search, one)) for one in (*decision.sources[:1], *decision.left_out)]
    if not options:
        problem = f"{search.setting} names branch {search.request.branch}, but there are no backups in {_urls(search)}"
        message = f"The cluster does not start, because {problem}. Correct the destination, or remove the branch."
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCH_FAILED, message)
    message = messages.diverged(options, search.setting, search.request)
    if search.followed and any(source.destination == search.followed for source in decision.left_out):
        message += " A standby loads only its primary's newest timeline. For another, use spec.restoreFrom instead."
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", DIVERGED, message)


def _awaited_cluster(search: BackupSearch) -> Condition:
    """Return why there is no backup of the predecessor, or of the source of a clone, to start from."""
    name = search.request.named_cluster
    if search.named.is_pending:
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCHING, f"Requesting access to the backups of {name}")
    if search.named.problem:
        message = f"Cannot read the backups of {name}: {search.named.problem.removesuffix('.')}."
    elif _awaits_deletion(search):
        message = f"Waiting for the deletion of {name}, whose newest backup this cluster then starts from"
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCHING, message)
    else:
        urls = ", ".join(dict.fromkeys(at.url for at in search.locations.values() if at.is_named))
        remedy = f"Correct the name in {search.setting}, or keep the destinations that it had"
        if search.named.exists:
            remedy = "Take a snapshot of it, and check that its schedules write there"
        message = f"{_no_backups(search)} in {urls}. {remedy}."
    if not search.is_refresh:
        message += f" To start empty, {search.how_to_start_empty}."
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCH_FAILED, message)


def _awaits_deletion(search: BackupSearch) -> bool:
    return bool(search.request.predecessor) and search.named.exists


def _no_backups(search: BackupSearch) -> str:
    return f"There are no backups of {search.request.named_cluster}"


def _doubted_seed(search: BackupSearch) -> Condition:
    """Return why neither the source nor the cluster's own history is restored."""
    job = search.seed_job
    is_reading = search.seed is not None and (job is None or not (job.problem or job.result))
    if is_reading and not _reports_choice(search):
        return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", SEARCHING, f"Searching the source in {search.setting}")
    if is_reading and search.reported is not None:
        return search.reported
    own = search.decision.sources[0]
    problem = f", and that source cannot be read: {job.problem.removesuffix('.')}" if job and job.problem else ""
    message = (
        f"{_url(search, own)} has backups up to {own.newest.time}. They do not record whether they began with the "
        f"source in {search.setting}{problem}. To restore these backups, set {search.setting} to {{optional: true}}. "
        f'To restore the source instead, add id: "{search.meta.uid}" to it.'
    )
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", DIVERGED, message)


def _removed_annotation(search: BackupSearch) -> Condition:
    """Return why an annotation of an earlier release keeps a new cluster from starting."""
    key = search.removed_annotation
    remedy = f"To start empty, {search.how_to_start_empty}."
    if key == user_keys.RECOVER_BRANCH:
        branch = search.meta.annotations[key][:128]
        remedy = f'To restore that branch, set {search.setting} to {{optional: true, branch: "{branch}"}}.'
    message = f"The cluster does not start, because the annotation {key} no longer has an effect. Remove it. {remedy}"
    return Condition(EARLIER_BACKUPS_IGNORED, "Unknown", BACKUPS_EXIST, message)


def _url(search: BackupSearch, source: Source) -> str:
    return search.locations[source.destination].url


def waiting_condition(search: BackupSearch) -> Condition:
    """Return why the decision is to wait."""
    if search.removed_annotation:
        return _removed_annotation(search)
    is_read = (search.locations or search.decision.awaits_named) and not search.decision.unreadable
    return _conflict(search) if is_read else _search_progress(search)


def _reports_choice(search: BackupSearch) -> bool:
    return search.reported is not None and (search.reported.reason in (DIVERGED, PROMOTED) or search.awaits_choice)


def _search_progress(search: BackupSearch) -> Condition:
    if not search.locations:
        name = f"request in {search.setting}" if search.request.is_one_time else "optional restore"
        message = f"The {name} searches the destinations of the snapshot schedules, but there is no schedule"
        message += f". Add one, or remove the {name}."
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
    reported = search.reported
    if reported is not None and (_reports_choice(search) or reported.message.startswith(f"{_no_backups(search)} ")):
        return reported  # the search is only being repeated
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


def search_steps(search: BackupSearch, application: SearchDriver, *, awaited: bool) -> tuple[tuple[Step, ...], float]:
    """Return the steps and the requeue delay. No watch reports that a bucket has become readable."""
    steps = []
    delay = AWAITED_RETRY_SECONDS if awaited else RETRY_SECONDS
    lacks_backups = awaited and search.decision.awaits_named and not _awaits_deletion(search)
    for name, location in (search.searched if awaited else search.locations).items():
        job = search.jobs.get(name)
        if job is None:
            manifest = _search_job(name, location, search, application, awaited=awaited)
            steps.append(Step(Apply(manifest), f"Searching {location.url} for earlier backups", quiet=True))
        elif job.ended and (job.problem or (location.is_named and lacks_backups)) and search.now - job.ended >= delay:
            steps.append(delete_search_job(search, name, "Retrying the search for earlier backups"))
        elif job.result is not None and search.now - job.ended >= STALE_SECONDS:
            steps.append(delete_search_job(search, name, "Repeating the search, because the backups may have changed"))
    result_pending = any(job.ended and not job.problem and job.result is None for job in search.jobs.values())
    return tuple(steps), REQUEUE_WAIT_SECONDS if result_pending else delay


def delete_search_job(search: BackupSearch, name: str, why: str) -> Step:
    """Return the step that discards a result."""
    return Step(Delete("batch/v1", "Job", search.key.namespace, name, search.jobs[name].uid), why, quiet=True)


def _search_job(name: str, at: Location, search: BackupSearch, application: SearchDriver, *, awaited: bool) -> Manifest:
    key = search.key
    meta = search.meta
    takes_over = application.takes_over_prefix and at.role == "schedule" and not at.is_named
    query = {
        "newest": True,
        "owner-uid": meta.uid,
        "predecessor": at.is_named and bool(search.request.predecessor),
        "running-since": None if awaited or at.role == "followed" else meta.creation_timestamp,
        "take-over" if awaited else "succeed-retired": f"{key.namespace}/{key.name}" if takes_over else None,
    }
    template = listing_template(at, application.package, key.namespace, search.image, query, DEADLINE_SECONDS)
    job = build_job(name, msgspec.structs.replace(template, owner=search.owner))
    job["metadata"]["labels"] = names.standard_labels(
        at.pod_labels[names.MANAGED_BY_LABEL], APPLICATION, key.kind, key.name
    )
    return job
