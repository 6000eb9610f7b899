"""Gives a recovered cluster the former locations that its predecessor has recorded in the storage. Pure.

Whoever can write to the bucket can write such a record. So none makes a backup expire, and none makes triad send
credentials to a server that the spec does not name.
"""

from collections.abc import Iterator, Sequence

import msgspec
from msgspec.structs import replace

from common.control.key import Key
from common.features.backups.api import BackupLocation, Destination, SnapshotSchedule
from common.features.backups.location_records import ClusterName, schedule_of
from common.features.backups.schedules.observed_locations import LocationRun
from common.features.backups.workloads.jobs import job_name
from common.text import epoch, timestamp
from common.workload.manifests import json_digest


def recall_job_name(key: Key, location: BackupLocation) -> str:
    """Return the name of the Job that reads the records in a current location."""
    return job_name(key.name, f"locations-{json_digest([key.kind, location.url, location.schedule['name']])[:8]}")


def with_recalled(
    locations: Sequence[BackupLocation], key: Key, cluster: ClusterName, runs: Sequence[LocationRun]
) -> tuple[BackupLocation, ...]:
    """Add what the finished Jobs have read, and mark the current locations in which they did."""
    finished = {run.name: run for run in runs if run.ended and not run.result.reason}
    if not finished:
        return tuple(locations)
    schedules = [schedule_of(location) for location in locations if location.state == "Current"]
    known = {cluster.digest(schedule_of(location)): location for location in locations}
    for digest, location in list(known.items()):
        run = finished.get(recall_job_name(key, location))
        if run is not None and location.state == "Current" and not location.checked_time:
            known[digest] = replace(location, checked_time=timestamp(run.ended))
            for found in _adopted(run.result.locations, cluster, schedules):
                known.setdefault(cluster.digest(schedule_of(found)), found)
    return tuple(known.values())


def _adopted(
    records: Sequence[BackupLocation], cluster: ClusterName, schedules: Sequence[SnapshotSchedule]
) -> Iterator[BackupLocation]:
    servers = {_server(schedule.destination) for schedule in schedules}
    for record in records:
        try:
            schedule = schedule_of(record)
            times = [timestamp(epoch(time)) for time in (record.oldest_time, record.newest_time, record.end_time)]
        except msgspec.ValidationError, ValueError, OverflowError:
            continue
        fields = {name: record.schedule[name] for name in ("name", "schedule", "destination")}
        yield BackupLocation(
            url=schedule.destination.url(cluster.prefix(schedule)),
            state="Former" if schedule.destination.volume or _server(schedule.destination) in servers else "Recorded",
            schedule=fields | {"continuous": record.schedule.get("continuous") is True},
            oldest_time=times[0],
            newest_time=times[1],
            end_time=times[2],
        )


def _server(to: Destination) -> tuple[object, ...]:
    return to.provider, to.endpoint, to.azure and to.azure.account, to.web_identity and to.web_identity.sts_endpoint
