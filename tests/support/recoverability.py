"""Statuses of backed-up clusters, with times relative to NOW."""

import json

from common.features.recoverability.evidence import SnapshotResource, read_evidence
from common.keys.core_keys import LAYOUT, START_DETAILS, START_SECONDS
from common.resources.fields import duration_seconds, go_duration
from common.text import epoch, timestamp

NOW = epoch("2026-03-31T12:00:00Z")
UID = "uid-db"


def ago(period, now=NOW):
    return timestamp(now - duration_seconds(go_duration(period)))


def span(start, end, now=NOW):
    return {"start": ago(start, now), "end": ago(end, now)}


def schedule(newest="20m", oldest="7d", now=NOW, **fields):
    """An entry of `backupSchedules`. Without `newest`, it has not run yet."""
    entry = {"name": "hourly", "destination": "s3://backups", **fields}
    if newest is None:
        return entry
    times = {"oldestTime": ago(oldest, now), "newestTime": ago(newest, now), "recoveryPoint": ago(newest, now)}
    return {**times, "size": 120 << 20, "intervalSeconds": 3600, **entry}


def stream(last="3h", first="2d", now=NOW, **fields):
    return {"schedule": "hourly", "firstTime": ago(first, now), "lastTime": ago(last, now), **fields}


def drill(time="5h", now=NOW, **fields):
    return {"time": ago(time, now), "key": "shop/db/1.db", "succeeded": True, "durationSeconds": 40, **fields}


def on_demand(time, destination=None, **fields):
    """The arguments of `evidence` for a snapshot and its resource."""
    status = {"key": "shop/db/3.db", "bucket": "backups", "startTime": ago(time)}
    taken = {"key": status["key"], "time": ago(time), **fields}
    return {"snapshots": [taken], "requests": [SnapshotResource(False, status, destination)]}


def condition(text, since="1h", now=NOW):
    """A condition such as `Hibernated=True Reason message`."""
    head, reason, message = [*text.split(" ", 2), "", ""][:3]
    type_, status = head.split("=")
    return {
        "type": type_,
        "status": status,
        "reason": reason,
        "message": message,
        "lastTransitionTime": ago(since, now),
    }


def started(seconds, layout="size=3", **details):
    """The annotations of a cluster of three members, whose start was timed with this layout."""
    return {LAYOUT: "size=3", START_SECONDS: seconds, START_DETAILS: json.dumps({"layout": layout, **details})}


def rehearsal(time="1h", **fields):
    step = {"name": "Restore", "result": "Succeeded", "completionTime": ago(time), "durationSeconds": 90}
    restored = {"backup": "shop/db/2.db", "restoredAll": True, "layout": "size=3"}
    return {"clusterUID": UID, **restored, "steps": [step], **fields}


def evidence(*schedules, age="30d", is_copy=False, rehearsals=(), start="0", annotations=None, requests=(), **status):
    """A cluster that reports its backups itself."""
    status = {"backupSchedules": list(schedules), **status}
    if annotations is None:
        annotations = {LAYOUT: "size=3"} if start is None else started(start)
    metadata = {"uid": UID, "created": ago(age), "annotations": annotations}
    return read_evidence(status, **metadata, is_copy=is_copy, rehearsals=rehearsals, snapshot_resources=requests)


def sharded(shards, *statuses, age="30d"):
    """A Prometheus, with the statuses of its snapshot resources."""
    resources = [SnapshotResource(status.get("phase") != "Succeeded", status) for status in statuses]
    metadata = {"uid": UID, "created": ago(age), "annotations": started("0")}
    return read_evidence(
        {"shards": shards}, **metadata, is_copy=False, snapshot_resources=resources, has_separate_schedules=True
    )
