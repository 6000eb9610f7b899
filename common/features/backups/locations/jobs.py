"""Runs the Jobs that apply the retention of former locations, read their records, and check the current ones. Pure.

As with a schedule's own retention, a Job follows each new snapshot. None runs before the successors have one.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from common.control.key import Key
from common.control.plan import Apply, Delete, Step
from common.features.backups.api import BackupLocation, Retention, ScheduleStatus, SnapshotSchedule
from common.features.backups.copies.objects import DEADLINE_SECONDS, copy_options, identity_conflict, with_target_access
from common.features.backups.formats.report import CHECK_ACTION, PROGRAM
from common.features.backups.lineage.model import Ancestry
from common.features.backups.location_records import ClusterName, schedule_of
from common.features.backups.locations.recall import recall_job_name
from common.features.backups.recovery.search import Location, listing_template
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observed_copies import CopyPod
from common.features.backups.schedules.observed_locations import FormerLocation, LocationRun, ObservedLocations
from common.features.backups.schedules.readability import FOUND_BY_OPERATOR
from common.features.backups.schedules.schedule_status import location_id
from common.features.backups.schedules.storage_checks import check_job_name, decisive, is_check_due
from common.features.backups.workloads.arguments import lineage_options
from common.features.backups.workloads.jobs import JobTemplate, build_job, job_name
from common.text import epoch, timestamp
from common.workload import names
from common.workload.manifests import json_digest

LOCATIONS_APPLICATION = "backup-locations"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""
CHECK_SECONDS = 86400.0
"""The longest time between two Jobs. One also notices that the user has emptied the location."""
RETRY_SECONDS = 3600.0
_CHECK_DEADLINE_SECONDS = 600.0
_MAX_MESSAGE_LENGTH = 500

type AdaptJob = Callable[[SnapshotSchedule, JobTemplate], JobTemplate | None]
"""Adds what an application needs to delete snapshots. It returns None while the Job cannot run."""


def with_result(location: FormerLocation, key: Key, runs: Sequence[LocationRun]) -> FormerLocation | None:
    """Return the location after its Job, or None if that has found no backups in it."""
    status = location.status
    run = next((run for run in runs if run.ended and run.name == _job_name(key, status)), None)
    if run is not None:
        result = run.result
        if result.is_empty:
            return None
        message = f"{result.reason}: {result.message}" if result.reason else result.warning
        status = replace(
            status,
            checked_time=timestamp(max(run.ended, epoch(status.checked_time) + 1)),
            oldest_time=result.oldest_time or status.oldest_time,
            message=message[:_MAX_MESSAGE_LENGTH],
        )
    return replace(location, status=replace(status, message=_obstacle(location) or status.message))


def _obstacle(location: FormerLocation) -> str:
    if location.missing_secrets:
        return f"Secret {location.missing_secrets[0]} does not exist, so these backups cannot be read; create it"
    successor = next(iter(location.successors), None)
    if successor is not None and (field := identity_conflict(location.schedule.destination, successor.destination)):
        return f"These backups do not expire, because schedule {successor.name} has another {field}"
    return ""


def location_job_steps[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T],
    ancestry: Callable[[], Ancestry | None],
    *,
    suspend: bool,
    adapt: AdaptJob = lambda schedule, job: job,
) -> Iterator[Step]:
    """Create one Job at a time, and delete those whose result the stored status has."""
    locations = snapshots.locations
    key = locations.key
    unread = {
        recall_job_name(key, status): status
        for status in locations.reported
        if status.state == "Current" and status.newest_time and not status.checked_time
    }
    awaited = {_job_name(key, status) for status in locations.reported if status.state == "Former"}
    checks = {
        check_job_name(key, status): status
        for status in decisive(snapshots.reported_schedules)
        if status.unreadable not in FOUND_BY_OPERATOR and is_check_due(key, status, locations.now)
    }
    for run in locations.runs:
        is_read = run.name in unread or run.name in checks
        is_retried = is_read and bool(run.ended) and locations.now > run.ended + RETRY_SECONDS
        if is_retried or not (is_read or run.name in awaited):
            delete = Delete("batch/v1", "Job", key.namespace, run.name, run.uid)
            yield Step(delete, "The result of the Job is no longer needed", quiet=True)
    if suspend or locations.pod is None or any(not run.ended for run in locations.runs):
        return
    due: dict[str, tuple[SnapshotSchedule, JobTemplate]] = {}
    for location in locations.former:
        if (name := _job_name(key, location.status)) in awaited and _is_due(location, locations.now):
            due[name] = location.schedule, _expiry_job(locations, location, locations.pod, snapshots.image)
    if unread and _is_recovered(locations, ancestry()):
        for name, status in unread.items():
            schedule = schedule_of(status)
            due[name] = (
                schedule,
                _template(locations, schedule, locations.pod, snapshots.image, {"action": "locations"}),
            )
    for name, stored in checks.items():
        if (writer := _writer(locations, stored)) is not None:
            due[name] = writer, _check_job(locations, writer, stored, locations.pod, snapshots.image)
    for name, (schedule, template) in due.items():
        if all(run.name != name for run in locations.runs) and (adapted := adapt(schedule, template)) is not None:
            job = build_job(name, adapted)
            job["metadata"]["labels"] = {**adapted.labels, names.APPLICATION_LABEL: LOCATIONS_APPLICATION}
            yield Step(Apply(job), f"Checking the locations of schedule {schedule.name}", quiet=True)
            return


def _writer(locations: ObservedLocations, stored: ScheduleStatus) -> SnapshotSchedule | None:
    """Return the schedule of an entry, unless its destination was edited. The entry of a shard has another name."""
    current = (schedule_of(status) for status in locations.statuses if status.state == "Current")
    there = [one for one in current if location_id(one.destination) == stored.location]
    return min(there, key=lambda one: one.name != stored.name, default=None)


def _check_job(
    locations: ObservedLocations, schedule: SnapshotSchedule, stored: ScheduleStatus, pod: CopyPod, image: str
) -> JobTemplate:
    query = {
        "action": CHECK_ACTION,
        "owner-uid": locations.cluster.uid,
        "schedule": schedule.name,
        "shard": stored.shard,
        "taken": stored.newest_time,
    }
    return replace(_template(locations, schedule, pod, image, query), longest=_CHECK_DEADLINE_SECONDS)


def _is_recovered(locations: ObservedLocations, ancestry: Ancestry | None) -> bool:
    return ancestry is not None and any(locations.cluster.uid not in fork.ids for fork in ancestry.forks)


def _job_name(key: Key, status: BackupLocation) -> str:
    purpose = [key.kind, status.url, status.schedule["name"], status.end_time, status.checked_time]
    return job_name(key.name, f"expire-{json_digest(purpose)[:8]}")


def _is_due(location: FormerLocation, now: float) -> bool:
    checked = epoch(location.status.checked_time)
    if not location.replaced_until or _obstacle(location) or all(one.suspend for one in location.successors):
        return False
    has_retention = location.schedule.retention != Retention()
    return now >= checked + CHECK_SECONDS or (has_retention and epoch(location.replaced_until) > checked)


def _expiry_job(locations: ObservedLocations, location: FormerLocation, pod: CopyPod, image: str) -> JobTemplate:
    schedule = location.schedule
    successor = location.successors[0]
    query = {
        **copy_options(successor.destination, location.successor_prefix),
        "action": "expire",
        "owner-uid": locations.cluster.uid,
        "schedule": schedule.name,
        "successor": successor.name,
        "keep": schedule.retention.count,
        "max-age": schedule.retention.oldest,
        "end-time": location.status.end_time,
        "newer-snapshots": location.status.newer_snapshots,
        "record": None if location.sharers else _record(location.status),
        "shared": bool(location.sharers),
        "continuous": any(getattr(one, "continuous", False) for one in location.sharers),
        **lineage_options(locations.annotations, None),
    }
    return with_target_access(_template(locations, schedule, pod, image, query), successor.destination)


def _template(
    locations: ObservedLocations, schedule: SnapshotSchedule, pod: CopyPod, image: str, query: Mapping[str, object]
) -> JobTemplate:
    prefix = ClusterName(locations.cluster.namespace, locations.cluster.name).prefix(schedule)
    source = Location(schedule.name, schedule.destination, prefix, pod.labels, pod.pod_template, pod.settings)
    template = listing_template(source, pod.package, locations.key.namespace, image, query, DEADLINE_SECONDS, PROGRAM)
    return replace(template, owner=locations.owner)


def _record(status: BackupLocation) -> str:
    """It names the Secrets, and has none of their contents."""
    lasting = replace(status, newer_snapshots=0, counted_time="", checked_time="", message="")
    return msgspec.json.encode(lasting, order="sorted").decode()
