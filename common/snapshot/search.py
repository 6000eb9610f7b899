"""Searches the destinations of a new cluster's schedules for the backups of an earlier cluster. Pure.

A GitOps tool applies the same manifest after a namespace is lost, and the empty replacement would look healthy. A
cluster with an optional restore waits for the search. Any other starts at once, and reports what the search finds.

The condition is the only state: while it is missing or Unknown, the search has not finished.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Literal

import msgspec
from msgspec import Struct

from common.control.condition import epoch
from common.control.key import Key
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Apply, Condition, Delete, Plan, Reason, SpecFinding, Step
from common.kube.json_types import JsonMapping
from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
from common.snapshot.arguments import bucket_options, format_args, s3_mounts, without_empty
from common.snapshot.job_settings import JobSettings
from common.snapshot.jobs import JobTemplate, Manifest, build_job, job_name
from common.snapshot.listing import PROGRAM
from common.snapshot.result import BaseResult
from common.workload import names

CONDITION = "EarlierBackupsIgnored"
IGNORED_METRIC = "earlier_backups_ignored"
DISMISS_ANNOTATION = "triad.dev/ignore-earlier-backups"
APPLICATION = "backup-search"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""
SEARCHING, SEARCH_FAILED, SELECTED = "SearchingBackups", "BackupSearchFailed", "BackupSelected"
OPTIONAL_RESTORE_NOTE = "It starts from the newest backup of its schedules, or empty if they have none."
DEADLINE_SECONDS = 600.0
RETRY_SECONDS, AWAITED_RETRY_SECONDS = 300.0, 30.0
_LATER_FIELDS = ("azure", "gcs", "volume", "clientEncryption")
"""Unless they are set, the names of the Jobs stay those of the release before them."""

Origin = Literal["empty", "optional", "data", "undecided"]
"""Where a cluster's data comes from: nowhere, an optional restore that has not finished, or a restore or import.
While it is undecided, or the cluster is paused, the search does not advance.
"""


class NewestBackup(BaseResult, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The result of a search Job. Without a time, the location has no backups."""

    time: str = ""
    name: str = ""
    """The newest snapshot, as `triad restore --from` takes it; empty if a continuous backup is newer."""
    prefix: str = ""
    timeline: str = ""
    """The newest timeline, if there is a continuous backup."""


class Location(Struct, frozen=True):
    """Where a schedule stores its snapshots, and how its Jobs run."""

    schedule: str
    destination: Destination
    prefix: str
    pod_labels: Mapping[str, str]
    pod_template: JsonMapping
    settings: JobSettings

    @property
    def url(self) -> str:
        """The location, for messages."""
        return self.destination.url(self.prefix)

    def job_name(self, cluster: ObjectMeta) -> str:
        """Return the name of the search Job. Schedules that share a location share the Job."""
        fields = {n: v for n, v in msgspec.to_builtins(self.destination).items() if v or n not in _LATER_FIELDS}
        digest = hashlib.sha256(msgspec.json.encode([cluster.uid, fields, self.prefix])).hexdigest()
        return job_name(cluster.name, f"search-{digest[:8]}")


class SearchJob(Struct, frozen=True, kw_only=True):
    """An observed search Job."""

    uid: str
    ended: float = 0.0
    """Seconds since the epoch; 0 while it runs."""
    problem: str = ""
    """Why it failed, or why its pod does not start."""
    result: NewestBackup | None = None
    """Set only if it succeeded."""


class Found(Struct, frozen=True):
    """The newest backup of all locations."""

    location: Location
    backup: NewestBackup


class BackupSearch(Struct, frozen=True, kw_only=True):
    """The observed state of the search. The default is that of a resource that is never searched for."""

    key: Key = Key("", "", "")
    meta: ObjectMeta = ObjectMeta(name="")
    owner: Mapping[str, object] = {}
    """The owner reference of the Jobs."""
    image: str = ""
    now: float = 0.0
    locations: Mapping[str, Location] = {}
    jobs: Mapping[str, SearchJob] = {}
    """Like `locations`, by the name of the Job."""
    reported: Condition | None = None
    recent: bool = False
    """Whether the resource is new enough for a search to start. Older ones predate the search or their schedules."""
    inherits_data: bool = False
    """Whether a restore created the resource, or it has objects that were retained or imported."""

    @property
    def results(self) -> list[Found] | None:
        """The backups that were found, or None until every location has been read."""
        read = {name: job.result for name, job in self.jobs.items() if job.result is not None}
        if not self.locations or not read.keys() >= self.locations.keys():
            return None
        return [Found(location, read[name]) for name, location in self.locations.items() if read[name].time]

    @property
    def newest(self) -> Found | None:
        """The newest backup, once every location has been read."""
        return max(self.results or (), key=lambda found: epoch(found.backup.time), default=None)

    @property
    def found_nothing(self) -> bool:
        """Whether every location was read, and none has a backup."""
        return self.results == []

    @property
    def concluded(self) -> bool:
        """Whether the status already says how the cluster started."""
        return self.reported is not None and self.reported.reason not in (SEARCHING, SEARCH_FAILED, SELECTED)


class Application(Struct, frozen=True, kw_only=True):
    """What differs between the applications."""

    package: str
    reference: str
    """The kind as the `triad` command takes it, such as `etcd`."""
    restores_in_place: bool = True
    takes_over_prefix: bool = True
    """Whether a cluster with an optional restore continues to write where its predecessor did."""


def await_search(search: BackupSearch) -> Plan:
    """Return the plan of a cluster with an optional restore, until every location has been read."""
    progress = _progress(search)
    return Plan(reasons=(Reason(progress.reason, progress.message),), requeue_after=REQUEUE_WAIT_SECONDS)


def with_search(plan: Plan, search: BackupSearch, application: Application, origin: Origin) -> Plan:
    """Add the steps, condition and metric of the search. The steps come last, so that a rejected Job blocks nothing."""
    if origin == "undecided" or plan.rejects_spec or plan.provisional:
        return _with_condition(plan, search.reported) if plan.conditions else plan
    awaited = origin == "optional" and not search.found_nothing
    condition = _condition(search, application, awaited=awaited, has_data=origin == "data" or search.inherits_data)
    searching = condition is not None and condition.status == "Unknown"
    steps, delay = _search_steps(search, application, awaited=awaited) if searching else ((), None)
    # The Jobs hold the result until the status does.
    in_use = search.locations if searching or awaited or condition != search.reported else {}
    steps += tuple(_delete(search, name, "The search has finished") for name in search.jobs if name not in in_use)
    delay = min((due for due in (plan.requeue_after, delay) if due is not None), default=None)
    return _with_condition(msgspec.structs.replace(plan, steps=(*plan.steps, *steps), requeue_after=delay), condition)


def _with_condition(plan: Plan, condition: Condition | None) -> Plan:
    others = tuple(c for c in plan.conditions if c.type != CONDITION)
    if condition is None:
        return msgspec.structs.replace(plan, conditions=others)
    metric = {IGNORED_METRIC: 1.0} if condition.status == "True" else {}
    return msgspec.structs.replace(plan, conditions=(*others, condition), metrics={**plan.metrics, **metric})


def _condition(search: BackupSearch, application: Application, *, awaited: bool, has_data: bool) -> Condition | None:
    newest = search.newest
    if awaited and newest is not None:
        message = f"The cluster starts from the backup of {newest.backup.time} in {newest.location.url}"
        return Condition(CONDITION, "False", SELECTED, message)
    if not awaited:
        if search.reported is None and not (search.locations and (search.recent or search.jobs)):
            return None
        if has_data:
            return Condition(CONDITION, "False", "NotStartedEmpty", "The cluster has restored or existing data")
        if search.meta.annotations.get(DISMISS_ANNOTATION) == "true":
            return Condition(CONDITION, "False", "EarlierBackupsDismissed", f"{DISMISS_ANNOTATION} is set")
        if search.concluded or not search.locations:
            return search.reported if search.concluded else None
    if newest is not None:
        return Condition(CONDITION, "True", "EarlierBackupsExist", _warning(search.key, newest, application))
    if search.found_nothing:
        return Condition(CONDITION, "False", "NoEarlierBackups", f"There were no backups in {_urls(search)}")
    return _progress(search)


def _progress(search: BackupSearch) -> Condition:
    if not search.locations:
        message = "The optional restore searches the destinations of the snapshot schedules, but there is no schedule"
        message += ". Add one, or remove the optional restore."
        return Condition(
            CONDITION, "Unknown", SEARCH_FAILED, message, (SpecFinding(SEARCH_FAILED, message, "spec.restoreFrom"),)
        )
    for name, location in search.locations.items():
        job, unreadable = search.jobs.get(name), f"Cannot tell whether {location.url} has earlier backups: "
        if job is not None and job.problem:
            return Condition(CONDITION, "Unknown", SEARCH_FAILED, unreadable + job.problem)
        retrying = job is None or job.result is None
        if retrying and search.reported is not None and search.reported.message.startswith(unreadable):
            return search.reported
    return Condition(CONDITION, "Unknown", SEARCHING, f"Searching {_urls(search)} for earlier backups")


def _urls(search: BackupSearch) -> str:
    return ", ".join(dict.fromkeys(location.url for location in search.locations.values()))


def _warning(key: Key, found: Found, application: Application) -> str:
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


def _search_steps(search: BackupSearch, application: Application, *, awaited: bool) -> tuple[tuple[Step, ...], float]:
    """Return the steps and the requeue delay. No watch reports that a bucket has become readable."""
    steps, delay = [], AWAITED_RETRY_SECONDS if awaited else RETRY_SECONDS
    for name, location in search.locations.items():
        job = search.jobs.get(name)
        if job is None:
            manifest = _search_job(name, location, search, application, awaited=awaited)
            steps.append(Step(Apply(manifest), f"Searching {location.url} for earlier backups", quiet=True))
        elif job.ended and job.problem and search.now - job.ended >= delay:
            steps.append(_delete(search, name, "Retrying the search for earlier backups"))
    result_pending = any(job.ended and not job.problem and job.result is None for job in search.jobs.values())
    return tuple(steps), REQUEUE_WAIT_SECONDS if result_pending else delay


def _delete(search: BackupSearch, name: str, why: str) -> Step:
    return Step(Delete("batch/v1", "Job", search.key.namespace, name, search.jobs[name].uid), why, quiet=True)


def _search_job(name: str, at: Location, search: BackupSearch, application: Application, *, awaited: bool) -> Manifest:
    key, meta = search.key, search.meta
    query = {
        "newest": True,
        "owner-uid": meta.uid,
        "running-since": None if awaited else meta.creation_timestamp,
        "take-over": f"{key.namespace}/{key.name}" if awaited and application.takes_over_prefix else None,
    }
    template = listing_template(at, application.package, key.namespace, search.image, query, DEADLINE_SECONDS)
    job = build_job(name, msgspec.structs.replace(template, owner=search.owner))
    job["metadata"]["labels"] = names.labels(at.pod_labels[names.MANAGED_BY], APPLICATION, key.kind, key.name)
    return job


def listing_template(
    at: Location,
    package: str,
    namespace: str,
    image: str,
    query: Mapping[str, object],
    timeout: float,
    program: str = PROGRAM,
) -> JobTemplate:
    """Return the template of a Job that reads a location, without an owner."""
    to = at.destination
    options = {**bucket_options(to), "path-style": to.path_style, "prefix": at.prefix, **query}
    return JobTemplate(
        program=program,
        namespace=namespace,
        labels=at.pod_labels,
        owner={},
        image=image,
        arguments=[package, program, *format_args(without_empty(options))],
        secrets=s3_mounts(to),
        longest=timeout,
        pod_template=at.pod_template,
        settings=at.settings,
        location=to,
    )
