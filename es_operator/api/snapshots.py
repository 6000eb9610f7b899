"""v1: snapshots, in the spec and in the status."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct, field

from common.resources.fields import Label, ObjectName, doc, matching
from common.snapshot.api import CronSchedule, Destination, ScheduleWithDrill

TIME_PATTERN = r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})"
IndexPattern = Annotated[str, Meta(min_length=1, max_length=255)]
Indices = Annotated[
    list[IndexPattern],
    doc("Indices and data streams by name or pattern, such as logs-*; -logs-old leaves one out. All if none is named."),
    Meta(max_length=256),
]


class IndexSchedule(ScheduleWithDrill, rename="camel", frozen=True, kw_only=True):
    """Snapshots of some or all indices at set times, and proofs that they restore."""

    indices: Indices = field(default_factory=list)
    drill: Annotated[
        CronSchedule | None,
        doc("When to prove that the last snapshot restores: a throw-away node puts all its indices back."),
    ] = None


class SnapshotSummary(Struct, rename="camel", frozen=True, kw_only=True):
    """One snapshot in its repository."""

    key: Annotated[str, doc("The snapshot's name in its repository.")]
    repository: Annotated[str, doc("Name of the repository, as Elasticsearch knows it.")] = ""
    schedule: Annotated[str, doc("The schedule that it belongs to; empty for one by hand.")] = ""
    time: Annotated[str, doc("When it was taken.")] = ""
    indices: Annotated[int, doc("How many indices are in it.")] = 0
    size: Annotated[int, doc("Bytes of its indices. Less was sent: what an earlier snapshot holds is shared.")] = 0
    version: Annotated[str, doc("Version of Elasticsearch that it was taken from.")] = ""


class RestoreFrom(Struct, rename="camel", frozen=True, kw_only=True):
    """A snapshot: a named one, or the newest that fits."""

    snapshot_name: Annotated[ObjectName | None, doc("An ElasticsearchSnapshot of this namespace.")] = None
    cluster_name: Annotated[
        Label | None, doc("The cluster of this namespace whose first schedule took it; the one to restore if not set.")
    ] = None
    destination: Annotated[
        Destination | None,
        doc("Where to look, with the prefix of the cluster that was snapshotted: also one that is long gone."),
    ] = None
    key: Annotated[
        Annotated[str, Meta(min_length=1, max_length=255)] | None,
        doc("This very snapshot of the repository; the newest good one if not set."),
    ] = None
    before: Annotated[
        Annotated[str, matching(TIME_PATTERN)] | None, doc("The last one that was taken before this time (RFC 3339).")
    ] = None
