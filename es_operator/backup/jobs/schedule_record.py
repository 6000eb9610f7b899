"""What a schedule stores next to its repository for the Jobs that have no cluster, and so cannot read its metadata."""

from __future__ import annotations

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import OBJECT_MISSING, Ignoring, Storage
from common.sdk.workload import decode_or_none

SCHEDULES_FOLDER = ".schedules/"
ON_DEMAND = "_on-demand"


class ScheduleRecord(Struct, frozen=True, rename="camel", kw_only=True, omit_defaults=True):
    """The last run of a schedule, or the last snapshot that was taken on demand."""

    snapshot: str
    schedule: str = ""
    scope: tuple[str, ...] = ()
    volumes: tuple[tuple[str, int], ...] = ()
    """The largest volume of each node set that has outgrown its spec, in bytes."""
    namesakes: tuple[str, ...] = ()
    """The snapshots that are named like the schedule's, but that it did not take."""
    complete: bool = False
    """Whether it lacks nothing. OpenSearch stores it as partial if an index was deleted meanwhile."""
    secured: bool = False
    """Whether the cluster has TLS and users. 0.3.0 did not record this."""


def write_record(bucket: Storage, path: str, record: ScheduleRecord) -> str:
    """Replace the schedule's record. Return a failure as a warning, because the snapshot is good without it."""
    key = f"{path}/{SCHEDULES_FOLDER}{record.schedule or ON_DEMAND}.json".lstrip("/")
    try:
        bucket.write(key, msgspec.json.encode(record))
    except Failure as failed:
        return f"{failed.reason}: Cannot record the size of the volumes in {key}: {failed.message}"
    return ""


def read_records(bucket: Storage, path: str) -> list[ScheduleRecord]:
    """Return the valid records of a repository, oldest first. Raises Failure."""
    records = []
    for stored in bucket.list_(f"{path}/{SCHEDULES_FOLDER}".lstrip("/")):
        with Ignoring(OBJECT_MISSING):
            records.append(decode_or_none(bucket.read(stored.key), ScheduleRecord))
    return sorted(filter(None, records), key=lambda record: record.snapshot)
