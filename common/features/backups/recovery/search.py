"""Searches the destinations of a new cluster's schedules for the backups of an earlier cluster. Pure.

A GitOps tool applies the same manifest after a namespace is lost, and an empty or outdated replacement would look
healthy. So a cluster without data waits for the search, and `decide` weighs its `restoreFrom` against the result. One
without that field waits for the user's choice. A cluster that has already started only reports what the search finds.

The condition is the only state: while it is missing or Unknown, the search has not finished.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from functools import cached_property
from typing import Literal

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.control.key import Key
from common.control.plan import Condition
from common.features.backups.api import Destination
from common.features.backups.formats.listing import COMPLETE, PROGRAM, StoredSnapshot, newest_first
from common.features.backups.formats.result import BaseResult
from common.features.backups.job_settings import JobSettings
from common.features.backups.lineage.decision import (
    Action,
    Decision,
    Intent,
    NamedCluster,
    Source,
    decide,
    decide_clone,
)
from common.features.backups.lineage.model import Ancestry, Inventory
from common.features.backups.lineage.request import Request
from common.features.backups.lineage.summary import unpack
from common.features.backups.retirement.observation import ObservedRetirement
from common.json_types import JsonMapping
from common.keys import user_keys
from common.kube.objects import ObjectMeta
from common.text import timestamp
lazy from common.features.backups.workloads.arguments import bucket_options, format_args, s3_mounts, without_empty
lazy from common.features.backups.workloads.jobs import JobTemplate, job_name

EARLIER_BACKUPS_IGNORED = "EarlierBackupsIgnored"
REFRESHED = "Refreshed"
IGNORED_METRIC = "earlier_backups_ignored"
DISMISS_ANNOTATION = user_keys.IGNORE_EARLIER_BACKUPS
APPLICATION = "backup-search"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""
SEARCHING = "SearchingBackups"
SEARCH_FAILED = "BackupSearchFailed"
SELECTED = "BackupSelected"
DIVERGED = "BackupsDiverged"
PROMOTED = "StandbyPromoted"
LEFT_OUT = "BackupsLeftOut"
BACKUPS_EXIST = "EarlierBackupsExist"
STARTED_EMPTY = "StartedEmpty"
NOT_STARTED_EMPTY = "NotStartedEmpty"
NO_BACKUPS = "NoEarlierBackups"
DEADLINE_SECONDS = 600.0
RETRY_SECONDS = 300.0
AWAITED_RETRY_SECONDS = 30.0
_LATER_FIELDS = ("azure", "gcs", "volume", "clientEncryption")
"""Unless they are set, the names of the Jobs stay those of the release before them."""

Origin = Literal["empty", "requested", "unspecified", "data", "undecided"]
"""Where a cluster's data comes from: nowhere, a `restoreFrom` that has not finished, or a restore or import.
It is unspecified while a new cluster that asks for no restore may not start empty. While it is undecided, the
search does not advance.
"""


class NewestBackup(BaseResult, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The result of a search Job. Without a time, the location has no backups."""

    time: str = ""
    name: str = ""
    """The newest snapshot, as `triad restore --from` takes it; empty if a continuous backup is newer."""
    prefix: str = ""
    timeline: str = ""
    """The newest timeline, if there is a continuous backup."""
    summary: str = ""
    """The packed inventory of the location."""
    omitted_until: str = ""
    """The time up to which backups did not fit in the summary."""

    @classmethod
    def of(cls, source: Source, inventory: Inventory) -> NewestBackup:
        """Return the newest backup of a source."""
        timelines = (b.timeline for b in newest_first(inventory.backups) if b.timeline and source.includes(b))
        newest = source.newest
        return cls(time=newest.time, name=newest.name, prefix=newest.prefix, timeline=next(timelines, ""))

    @property
    def inventory(self) -> Inventory | None:
        """What the location holds. A Job of release 0.2.0 reports only its newest backup."""
        if self.summary:
            return unpack(self.summary)
        only = StoredSnapshot(
            name=self.name, prefix=self.prefix, time=self.time, state=COMPLETE, timeline=self.timeline
        )
        return Inventory(backups=(only,) if self.time else ())


class Location(Struct, frozen=True):
    """Where a schedule stores its snapshots, and how its Jobs run."""

    schedule: str
    destination: Destination
    prefix: str
    pod_labels: Mapping[str, str]
    pod_template: JsonMapping
    settings: JobSettings
    role: Literal["schedule", "copy", "followed", "seed"] = "schedule"
    """The cluster takes over only the prefix of a schedule. A standby has the backup that it follows as a location."""
    is_named: bool = False
    """Whether it belongs to the cluster's predecessor, or to the source of a clone."""
    occasion: Literal["", "before deletion", "refresh"] = ""
    """Gives a search whose result serves only that occasion a Job of its own."""
    is_exclusive: bool = False
    """Whether it is in the folder of a class, which only the Kubernetes cluster that owns it can read."""

    @property
    def url(self) -> str:
        """The location, for messages."""
        return self.destination.url(self.prefix)

    def job_name(self, cluster: ObjectMeta) -> str:
        """Return the name of the search Job. Schedules that share a location share the Job."""
        fields = {n: v for n, v in msgspec.to_builtins(self.destination).items() if v or n not in _LATER_FIELDS}
        occasion = [self.occasion] if self.occasion else []
        digest = hashlib.sha256(msgspec.json.encode([cluster.uid, fields, self.prefix, *occasion])).hexdigest()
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
    """The backups of one cluster in one location."""

    location: Location
    backup: NewestBackup
    source: Source | None = None


class NamedSource(Struct, frozen=True, kw_only=True):
    """The state of a predecessor, or of the source of a clone."""

    uid: str = ""
    exists: bool = False
    is_pending: bool = False
    """Whether the operator has yet to decide about the access to its backups."""
    problem: str = ""
    """Why they cannot be searched."""


class BackupSearch(Struct, frozen=True, kw_only=True, dict=True):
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
    request: Request = Request()
    setting: str = "spec.restoreFrom"
    """Where the user states the request."""
    seed: Location | None = None
    """The location that the request names, unless it is one of `locations`."""
    named: NamedSource = NamedSource()
    refresh: BackupSearch | None = None
    """For a clone with a schedule, the search of its source alone."""
    is_refresh: bool = False
    reported: Condition | None = None
    recent: bool = False
    """Whether the resource is new enough for a search to start. Older ones predate the search or their schedules."""
    has_class: bool = False
    """Whether it has a class. One that missed its class gets the schedules at any age, and must search then."""
    previewed: bool = False
    """Whether the resource is only a manifest. Its plan shows what happens if the search finds nothing."""
    inherits_data: bool = False
    """Whether a restore created the resource, or it has objects that were retained or imported."""
    promote: bool = False
    """Whether a standby is to be promoted."""
    ancestry: Ancestry | None = None
    """Where the cluster got its data, if that is known."""
    retirement: ObservedRetirement = ObservedRetirement()
    former: tuple[Location, ...] = ()
    """For a retirement, the places that still have backups although no schedule names them."""
    restores: tuple[str, ...] = ()
    """The digests of the cluster's restore resources that have started."""
    ignored_request: bool = False
    """Whether the application's own list of restores shows that none was for the request."""

    @property
    def followed(self) -> str:
        """The name of the location that a standby follows, or an empty string."""
        return next((name for name, location in self.locations.items() if location.role == "followed"), "")

    @cached_property
    def inventories(self) -> dict[str, Inventory | None]:
        """What each location holds, or None until it has been read."""
        read = {name: job.result.inventory for name, job in self.jobs.items() if job.result is not None}
        return {name: read.get(name) for name in self.locations}

    @cached_property
    def decision(self) -> Decision:
        """What a cluster without data does. The time of a restore's ancestry is when the search ended."""
        request = self.request
        # A plan shows what happens if the search finds nothing.
        if self.previewed or (request.seed is not None and not self.locations):
            request = replace(request, is_new=True)
        decision = self._decide(request)
        if decision.action is Action.START_EMPTY:
            follows_retired = any(found and found.has_retired for found in self.inventories.values())
            return replace(decision, ancestry=self.start_over if request.empty or follows_retired else None)
        return replace(decision, action=Action.WAIT) if self.removed_annotation else decision

    @property
    def start_over(self) -> Ancestry:
        """The ancestry of a cluster that starts empty now, beside backups that were given up or retired."""
        now = timestamp(self.now)
        return Ancestry(time=now, request=self.request.digest or "retired", started_over=now)

    @cached_property
    def recovery(self) -> Decision:
        """What a recovery of the cluster's own history would take, even if the request asks for something else."""
        return self._decide(Request()) if self.request.is_one_time else self._decide(self.request)

    def _decide(self, request: Request) -> Decision:
        if not self.locations and request.needs_search:
            return Decision(action=Action.WAIT, awaits_named=bool(request.named_cluster))
        intent = replace(Intent.of_recovery(request), request=request, follows=self.followed, promote=self.promote)
        intent = replace(intent, exclusive=frozenset(name for name, at in self.locations.items() if at.is_exclusive))
        ended = max((job.ended for name, job in self.jobs.items() if name in self.locations), default=0.0)
        result = None if self.seed_job is None else self.seed_job.result
        theirs = {name: self.inventories[name] for name, at in self.locations.items() if at.is_named}
        own = {name: inventory for name, inventory in self.inventories.items() if name not in theirs}
        has_failed = bool(self.named.problem) or any(self.jobs[name].problem for name in theirs if name in self.jobs)
        named = NamedCluster(
            destinations={"": None} if self.named.is_pending else theirs,
            uid=self.named.uid,
            exists=self.named.exists,
            is_unreadable=has_failed,
        )
        if self.is_refresh:
            return decide_clone(request, named, timestamp(ended))
        return decide(intent, own, timestamp(ended), None if result is None else result.inventory, named)

    @property
    def seed_job(self) -> SearchJob | None:
        """The Job that reads the location in the request."""
        return None if self.seed is None else self.jobs.get(self.seed.job_name(self.meta))

    @property
    def searched(self) -> Mapping[str, Location]:
        """The locations that need a Job. That of the request may be gone, so it is read only as a last resort."""
        if self.seed is None or not (self.seed_job or self.decision.doubts_seed):
            return self.locations
        return {**self.locations, self.seed.job_name(self.meta): self.seed}

    @property
    def removed_annotation(self) -> str:
        """An annotation without effect that asks for other data than the cluster might get, or an empty string."""
        annotations = self.meta.annotations
        request = self.request
        if annotations.get(user_keys.SKIP_INITIAL_RESTORE) == self.meta.uid != "" and request.empty is None:
            return user_keys.SKIP_INITIAL_RESTORE
        is_unanswered = user_keys.RECOVER_BRANCH in annotations and not (request.branch or request.is_one_time)
        return user_keys.RECOVER_BRANCH if is_unanswered else ""

    @property
    def overrules_source(self) -> bool:
        """Whether a request that is not optional follows the decision, and not a source of its own."""
        return self.request.is_one_time and self.decision.action is not Action.SEED

    @property
    def checks_request(self) -> bool:
        """Whether the result of the search is needed until a request that is not optional has been carried out."""
        request = self.request
        return self.overrules_source or (request.is_one_time and bool(self.locations) and request.needs_search)

    @property
    def empty_start(self) -> Ancestry | None:
        """The ancestry of a cluster that starts empty because it asks for that."""
        return self.decision.ancestry if self.found_nothing else None

    @property
    def how_to_start_empty(self) -> str:
        """The instruction that starts a waiting cluster at once. The ID is its own, so no search is needed."""
        return f"set {self.setting} to {json.dumps({'empty': 'Once', 'id': self.meta.uid})}"

    def stamp(self, ancestry: Ancestry | None) -> Ancestry | None:
        """Return the ancestry to record for the restore that has carried out the request."""
        return self.request.stamp(ancestry, timestamp(self.now))

    def found(self, source: Source) -> Found:
        """Return a source of the decision with its location."""
        inventory = self.inventories[source.destination] or Inventory()
        return Found(self.locations[source.destination], NewestBackup.of(source, inventory), source)

    @property
    def results(self) -> list[Found] | None:
        """The sources of the recovery, newest first, or None while the cluster has to wait."""
        if self.decision.action is Action.WAIT:
            return None
        return [self.found(source) for source in self.decision.sources]

    @property
    def newest(self) -> Found | None:
        """The first of the results."""
        return next(iter(self.results or ()), None)

    @property
    def found_nothing(self) -> bool:
        """Whether the cluster starts empty, because there is no backup for it and nothing to follow."""
        return self.decision.action is Action.START_EMPTY

    @property
    def dismissed(self) -> bool:
        """Whether the user does not need the backups that the cluster lacks."""
        return self.meta.annotations.get(DISMISS_ANNOTATION) == "true"

    @property
    def allows_empty_start(self) -> bool:
        """Whether a cluster that has no data and asks for no restore may start."""
        return not self.locations or self.found_nothing or self.previewed

    @property
    def recovery_note(self) -> str:
        """What `triad plan` says about a cluster that waits for the search to find its data."""
        if name := self.request.predecessor:
            return f"It starts from the newest backup of {name} once that is deleted, or from a newer one of its own."
        if name := self.request.clone:
            return f"It starts from the newest backup of {name}, or from its own if it has started that way before."
        return "It starts from the newest backup of its schedules, or empty if they have none."

    @property
    def notes(self) -> tuple[str, ...]:
        """What `triad plan` says about the manifest of a new cluster, unless `recovery_note` applies."""
        request = self.request
        if not self.previewed or not self.locations or self.inherits_data or request.optional or request.named_cluster:
            return ()
        if request.empty == "Always":
            return ("It starts empty, even if its schedules have earlier backups.",)
        if request.is_one_time:
            start = "starts empty" if request.empty else "restores its source"
            return (f"It {start} only the first time. If that has led to backups, it starts from the newest of them.",)
        return ("It starts once a Job has found no earlier backups. If there are some, it waits for you to choose.",)

    @property
    def awaits_choice(self) -> bool:
        """Whether the status asks the user to choose between a restore and an empty start."""
        return self.reported is not None and (self.reported.status, self.reported.reason) == ("Unknown", BACKUPS_EXIST)

    @property
    def concluded(self) -> bool:
        """Whether the status already says how the cluster started."""
        unfinished = (SEARCHING, SEARCH_FAILED, SELECTED, DIVERGED, PROMOTED)
        return self.reported is not None and self.reported.reason not in unfinished and not self.awaits_choice


class SearchDriver(Struct, frozen=True, kw_only=True):
    """What differs between the applications."""

    package: str
    reference: str
    """The kind as the `triad` command takes it, such as `etcd`."""
    restores_in_place: bool = True
    takes_over_prefix: bool = True
    """Whether a cluster that waits for the search continues to write where its predecessor did."""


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
