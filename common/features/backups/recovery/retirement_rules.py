"""Records the annotation that retires a cluster in each of its destinations, and withdraws it again. Pure.

triad has no finalizers, so the record must be stored while the cluster exists. The finished Jobs stay, because they
show which destinations have it.
"""

from collections.abc import Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from common.control.plan import Apply, Condition, Delete, Plan, Step
from common.control.verdict import MAX_MESSAGE_LENGTH, RETIRED
from common.features.backups.formats.report import PROGRAM, RETIRE_ACTION
from common.features.backups.recovery.search import DEADLINE_SECONDS, BackupSearch, Location, listing_template
from common.features.backups.retirement.observation import APPLICATION
from common.features.backups.workloads.jobs import build_job, job_name
from common.keys import user_keys
from common.text import epoch, format_names
from common.workload import names
from common.workload.manifests import json_digest
from common.workload.retirement import Retirement

PENDING = "RetirementPending"
RECORDED = "RetirementRecorded"
WITHDRAWN = "RetirementWithdrawn"
IGNORED = "RetirementIgnored"
RETRY_SECONDS = 60.0
_ANNOTATION = f"the annotation {user_keys.RETIRED}"


def report_retirement(search: BackupSearch, package: str, *, is_rejected: bool = False) -> Plan:
    """Return the condition and the steps. Put the steps last, so that a rejected Job blocks none."""
    observed = search.retirement
    declared = observed.declared
    reported = observed.reported
    was_marked = bool(observed.jobs) or (reported is not None and reported.reason in (PENDING, RECORDED, WITHDRAWN))
    if declared is None and not was_marked:
        return Plan()
    obstacle = None if declared is None else _obstacle(search, declared)
    if obstacle is not None and obstacle.status == "False":
        if not was_marked:
            return Plan(conditions=(obstacle,))
        declared = None
    elif obstacle is not None:
        return Plan(conditions=(obstacle,), requeue_after=RETRY_SECONDS)
    own = (at for at in search.locations.values() if at.role in ("schedule", "copy") and not at.is_named)
    former = (at for at in search.former if at.url not in observed.without_secret)
    locations = {_job_name(search, at, declared): at for at in (*own, *former)}
    jobs = [observed.jobs.get(name) for name in locations]
    is_done = all(job is not None and job.ended and not job.problem for job in jobs)
    if is_done and observed.jobs.keys() <= locations.keys():
        return Plan(conditions=(_outcome(search, locations, declared, obstacle),))
    message = (
        "Withdrawing the retirement" if declared is None else "Recording the retirement; keep the cluster until then"
    )
    problems = (job.problem for job in jobs if job is not None and job.problem)
    condition = Condition(RETIRED, "True", PENDING, ". ".join((message, *problems))[:MAX_MESSAGE_LENGTH])
    # The report must stop being green before any destination has the record.
    may_run = not is_rejected and reported is not None and reported.status == "True"
    steps = tuple(_steps(search, locations, declared, package)) if may_run else ()
    return Plan(steps, conditions=(condition,), requeue_after=RETRY_SECONDS if may_run or is_rejected else 1.0)


def _obstacle(search: BackupSearch, declared: Retirement) -> Condition | None:
    created = search.meta.creation_timestamp
    if created > declared.utc_time:
        message = (
            f"The cluster is not retired, because it was created at {created}, after the time in {_ANNOTATION}. "
            "To retire this one, set the current time"
        )
        return Condition(RETIRED, "False", IGNORED, message)
    if epoch(declared.time) > search.now:
        message = f"Nothing is recorded yet, because the time in {_ANNOTATION} is in the future. Set the current time"
        return Condition(RETIRED, "True", PENDING, message)
    return None


def _outcome(
    search: BackupSearch, locations: Mapping[str, Location], declared: Retirement | None, ignored: Condition | None
) -> Condition:
    if declared is None:
        return Condition(RETIRED, "False", WITHDRAWN, ignored.message if ignored else "The retirement was withdrawn")
    message = ". ".join(_effects(search, list(locations.values()), declared))
    return Condition(RETIRED, "True", RECORDED, message[:MAX_MESSAGE_LENGTH])


def _effects(search: BackupSearch, locations: Sequence[Location], declared: Retirement) -> Iterator[str]:
    """The first sentence repeats the declaration, because the edit of an annotation changes no generation."""
    observed = search.retirement
    period = declared.expire_after
    terms = f"as of {declared.time}" + ("" if period is None else f" with expireAfter {period}")
    if locations:
        yield f"The retirement is recorded {terms} in {format_names([at.url for at in locations])}"
        yield "The cluster can be deleted, and only one that names it as its predecessor gets the backups there"
    else:
        yield f"There is no destination in which to record the retirement {terms}"
    if observed.without_secret:
        yield (
            f"It is not recorded in {format_names(observed.without_secret)}, whose Secret is missing, so a new "
            "cluster with that destination would get those backups"
        )
    unmanaged = [at for at in locations if at.destination.secret_name not in observed.class_secrets]
    if period is None:
        yield "The backups do not expire"
        return
    if len(unmanaged) < len(locations):
        yield f"Those in the destinations of its class expire {period} after the deletion"
    if own := [at.url for at in unmanaged if at not in search.former]:
        yield f"Those in {format_names(own)} will not expire, because only a class has credentials after the deletion"
    if former := [at.url for at in unmanaged if at in search.former]:
        yield f"Those in {format_names(former)} will not expire, unless a class still has that former destination"
    if unmanaged:
        yield "Delete them with `triad backups prune`"


def _job_name(search: BackupSearch, at: Location, declared: Retirement | None) -> str:
    return job_name(search.key.name, f"retire-{json_digest([at.job_name(search.meta), declared])[:8]}")


def _steps(
    search: BackupSearch, locations: Mapping[str, Location], declared: Retirement | None, package: str
) -> Iterator[Step]:
    key = search.key
    jobs = search.retirement.jobs
    if any(name not in locations and not (job.ended or job.problem) for name, job in jobs.items()):
        return  # it would overwrite the record of its successor
    for name, at in locations.items():
        if name not in jobs:
            query = {
                "action": RETIRE_ACTION,
                "owner-uid": search.meta.uid,
                "retired-cluster": f"{key.namespace}/{key.name}",
                "retirement": declared and msgspec.json.encode(declared).decode(),
            }
            template = listing_template(at, package, key.namespace, search.image, query, DEADLINE_SECONDS, PROGRAM)
            manifest = build_job(name, replace(template, owner=search.owner))
            operator = at.pod_labels[names.MANAGED_BY_LABEL]
            manifest["metadata"]["labels"] = names.standard_labels(operator, APPLICATION, key.kind, key.name)
            yield Step(Apply(manifest), f"Updating the record of the retirement in {at.url}")
    for name, job in jobs.items():
        if name not in locations or (job.ended and job.problem and search.now - job.ended >= RETRY_SECONDS):
            delete = Delete("batch/v1", "Job", key.namespace, name, job.uid)
            yield Step(delete, "The Job has failed or is out of date", quiet=True)
