"""Builds the CronJobs that keep writing to a schedule's former destination until the new one has every shard. Pure."""

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Manifest, SnapshotSchedule
from common.sdk.backups import as_outgoing, build_cron_job, cron_job_name, outgoing_schedule
from common.sdk.operations import schedule_error
from prom_operator.api.v1_snapshot import shard_name
from prom_operator.backup.objects import snapshot_task
from prom_operator.backup.observation import SnapshotObservation, SnapshotSource


def outgoing_cron_jobs(observed: SnapshotObservation, source: SnapshotSource, *, suspend: bool) -> Iterator[Manifest]:
    """They read the replica that the operator has chosen, and have no fallbacks."""
    for location in observed.snapshots.locations.outgoing:
        schedule = outgoing_schedule(location, SnapshotSchedule)
        if schedule_error(schedule.schedule, schedule.time_zone):
            continue
        spec = replace(observed.spec, destination=schedule.destination, retention=schedule.retention)
        yield build_cron_job(
            cron_job_name(observed.key.name, shard_name(source.replica.shard) + location.suffix),
            as_outgoing(snapshot_task(replace(observed, spec=spec), source, schedule=schedule.name), location),
            schedule.schedule,
            suspend=suspend or schedule.suspend,
            time_zone=schedule.time_zone,
        )
