"""Snapshot types for the v1 spec and status."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.sdk import Destination, Label, doc, matching
from common.sdk.backups import (
    BranchChoice,
    CloneSource,
    EmptyStart,
    OptionalRestore,
    PredecessorName,
    RefreshSchedule,
    RequestId,
    ScheduleName,
    ScheduleWithDrill,
    SnapshotTime,
    check_restore_from,
)
from common.sdk.resources import CronSchedule, ObjectName, Timestamp, TimeZone

IndexPattern = Annotated[str, Meta(min_length=1, max_length=255)]
Indices = Annotated[
    list[IndexPattern],
    doc("Index and data stream names or patterns, such as logs-*. A leading - excludes matches. Defaults to all."),
    Meta(max_length=256),
]
NO_FEATURE_STATES = "none"
ALL_FEATURE_STATES = "all"
FeatureName = Annotated[str, matching("[A-Za-z][-A-Za-z0-9_.]*", "a feature such as security"), Meta(max_length=63)]
FeatureStates = Annotated[
    list[FeatureName],
    doc(
        "Features whose system indices are replaced from the snapshot, such as security or kibana, or all or "
        "none. If all indices are restored, the default is all for a new cluster, and otherwise the features that "
        "have no system index in the cluster yet. A new cluster gets watcher only by name."
    ),
    Meta(max_length=50),
]
IncludeGlobalState = Annotated[
    bool | None,
    doc(
        "Restore templates, pipelines, lifecycle policies, scripts and persistent settings. Defaults to true for a "
        "new cluster, and to false for one that is running, because it replaces them."
    ),
]
RestoredParts = Annotated[list[str], doc("What a new cluster got from each snapshot, with the time of the snapshot.")]
SkippedParts = Annotated[list[str], doc("What was not restored, each with the reason.")]


class InitialRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The restore that the cluster was created for."""

    phase: Annotated[str, doc("Phase: Pending, during which no client can connect, Restored or Skipped.")] = ""
    parts: RestoredParts = []
    skipped: SkippedParts = []


class IndexSchedule(ScheduleWithDrill, rename="camel", frozen=True, kw_only=True):
    """A schedule of snapshots, with optional restore drills."""

    indices: Indices = field(default_factory=list)
    drill: Annotated[
        CronSchedule | None,
        doc("Schedule, such as @daily, for drills that restore the latest snapshot on a temporary node."),
    ] = None


def omitted_indices(schedule: IndexSchedule) -> str:
    """Describe the indices that a schedule does not ask for."""
    patterns = ",".join(schedule.indices)
    return "" if patterns in ("", "*", "_all") else f"the indices that do not match {patterns[:200]}"


class SnapshotSummary(Struct, rename="camel", frozen=True, kw_only=True):
    """A snapshot in an Elasticsearch repository."""

    key: Annotated[str, doc("Name of the snapshot.")]
    repository: Annotated[str, doc("Name of the snapshot repository in Elasticsearch.")] = ""
    schedule: ScheduleName = ""
    time: SnapshotTime = ""
    indices: Annotated[int, doc("Number of indices in the snapshot.")] = 0
    size: Annotated[int, doc("Total size of the indices in bytes, including files shared with earlier snapshots.")] = 0
    version: Annotated[str, doc("Elasticsearch version that the snapshot was taken from.")] = ""
    partial: Annotated[bool, doc("Whether the snapshot was limited to some indices.")] = False


class RestoreSource(Struct, rename="camel", frozen=True, kw_only=True):
    """Selects a snapshot by name, or the newest one that matches."""

    snapshot_name: Annotated[ObjectName | None, doc("Name of an ElasticsearchSnapshot in the same namespace.")] = None
    cluster_name: Annotated[
        Label | None, doc("Cluster in this namespace whose first schedule took the snapshot. Defaults to the target.")
    ] = None
    destination: Annotated[
        Destination | None, doc("Location to search, with the prefix of the source cluster, which need not exist.")
    ] = None
    key: Annotated[
        Annotated[str, Meta(min_length=1, max_length=255)] | None,
        doc("Name of the snapshot in the repository. Defaults to the newest successful one."),
    ] = None
    before: Annotated[
        Timestamp | None, doc("Use the last snapshot before this time, such as 2026-01-31T12:00:00Z.")
    ] = None


class Rename(Struct, rename="camel", frozen=True, kw_only=True):
    """Renames the restored indices, so that they do not conflict with existing ones."""

    pattern: Annotated[str, doc("Regular expression, such as (.+)."), Meta(min_length=1, max_length=255)]
    replacement: Annotated[str, doc("New name, such as restored-$1."), Meta(min_length=1, max_length=255)]


class RestoreFrom(RestoreSource, rename="camel", frozen=True, kw_only=True):
    """Selects a snapshot, and what a new cluster takes from it."""

    indices: Indices = []
    rename: Rename | None = None
    include_global_state: IncludeGlobalState = None
    feature_states: FeatureStates = []
    optional: OptionalRestore = False
    empty: EmptyStart = None
    id: RequestId = None
    branch: BranchChoice = None
    predecessor: PredecessorName = None
    clone: CloneSource = None
    schedule: RefreshSchedule = None
    time_zone: TimeZone = None

    def __post_init__(self) -> None:
        check_restore_from(self, with_optional=("indices", "includeGlobalState", "featureStates"))
