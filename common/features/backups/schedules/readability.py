"""Whether a recovery could read what a schedule has stored. Pure.

A full bucket or an unreachable cluster only stops new backups. The reasons here also concern the stored ones.
"""

from msgspec.structs import replace

from common.features.backups.api import Destination, ScheduleStatus
from common.features.backups.formats.report import SNAPSHOT_MISSING
from common.features.backups.schedules.backup_volumes import VOLUME_MISSING
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observed_locations import ObservedLocations
from common.features.backups.schedules.problems import destination_problems
from common.features.backups.schedules.storage_checks import check_job_name
from common.storage import failure
from common.text import epoch, timestamp

FOUND_BY_OPERATOR = frozenset({"SecretMissing", "SecretIncomplete", VOLUME_MISSING, failure.KEY_MISSING})
CERTAINLY_UNREADABLE = FOUND_BY_OPERATOR | {failure.BUCKET_MISSING, SNAPSHOT_MISSING}
_FOUND_BY_WRITER = frozenset({failure.ENCRYPTION_FAILED, failure.PREFIX_TAKEN, failure.WRONG_CLUSTER})
"""A check neither writes nor decrypts, so it does not show that these have passed."""
POSSIBLY_UNREADABLE = {
    *FOUND_BY_OPERATOR,
    *_FOUND_BY_WRITER,
    failure.ACCESS_DENIED,
    failure.BUCKET_MISSING,
    failure.CREDENTIALS_CONFLICT,
    failure.CREDENTIALS_MISSING,
    failure.ENDPOINT_UNREACHABLE,
    failure.IDENTITY_REJECTED,
    failure.KEY_INVALID,
    failure.OBJECT_ARCHIVED,
    failure.STORAGE_ERROR,
    failure.TOKEN_EXPIRED,
    failure.VIRTUAL_HOST_UNUSABLE,
    failure.VOLUME_ERROR,
}
"""A Job does not say whether a read or a write has failed, and the cause may have passed since."""


def with_readability[T: SnapshotEntry](
    status: ScheduleStatus, previous: ScheduleStatus | None, snapshots: ObservedSnapshots[T], destination: Destination
) -> ScheduleStatus:
    """Add what concerns reading to an entry. `previous` is the reported one, if it has this location."""
    if previous is None:
        previous = ScheduleStatus(name=status.name, since=timestamp(snapshots.now) if snapshots.now else "")
    # While a cluster is paused, its Jobs keep using the former destination. Only the first snapshot shows the switch.
    since = previous.since if previous.newest_time else max(previous.since, status.newest_time)
    encryption = destination.client_encryption
    keys = snapshots.encryption_keys.get(encryption.secret_name) if encryption is not None else None
    if status.newest_time != previous.newest_time:
        previous = replace(previous, key_id=keys.current if keys is not None else "", unreadable="")
    elif snapshots.locations.runs:
        previous = _after_check(previous, snapshots.locations)
    read_time = max(previous.read_time, status.newest_time) if destination.volume is None else ""
    status = replace(status, since=since, key_id=previous.key_id, read_time=read_time)
    if (problem := next(destination_problems(snapshots, destination, ""), None)) is not None:
        unreadable = problem[0]
    elif keys is not None and previous.key_id and previous.key_id not in keys.decrypting:
        unreadable = failure.KEY_MISSING
    else:
        unreadable = _last_failure(snapshots, status, previous.unreadable)
    return replace(status, unreadable=unreadable)


def _after_check(reported: ScheduleStatus, locations: ObservedLocations) -> ScheduleStatus:
    """A Job that has failed for another reason, such as its image, says nothing about the storage."""
    name = check_job_name(locations.key, reported)
    run = next((run for run in locations.runs if run.ended and run.name == name), None)
    if run is None:
        return reported
    if reason := run.result.reason:
        is_about_storage = reason in CERTAINLY_UNREADABLE or reason in POSSIBLY_UNREADABLE
        return replace(reported, unreadable=reason) if is_about_storage else reported
    unreadable = reported.unreadable if reported.unreadable in _FOUND_BY_WRITER else ""
    return replace(reported, read_time=timestamp(run.ended), unreadable=unreadable)


def _last_failure[T: SnapshotEntry](snapshots: ObservedSnapshots[T], status: ScheduleStatus, reported: str) -> str:
    """A failure stands until a snapshot was read, also if its Job expires or another one follows."""
    if reported == SNAPSHOT_MISSING:
        return reported
    for run in snapshots.runs:
        is_own = run.schedule == status.name and run.location in ("", status.location)
        if is_own and run.reason in POSSIBLY_UNREADABLE and run.ended > epoch(status.newest_time or status.since):
            return run.reason
    return "" if reported in FOUND_BY_OPERATOR else reported
