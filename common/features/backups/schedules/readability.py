"""Whether a recovery could read what a schedule has stored. Pure.

A full bucket or an unreachable cluster only stops new backups. The reasons here also concern the stored ones.
"""

from msgspec.structs import replace

from common.features.backups.api import Destination, ScheduleStatus
from common.features.backups.schedules.backup_volumes import VOLUME_MISSING
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.rules import destination_problems
from common.storage import failure
from common.text import epoch, timestamp

_FOUND_BY_OPERATOR = frozenset({"SecretMissing", "SecretIncomplete", VOLUME_MISSING, failure.KEY_MISSING})
CERTAINLY_UNREADABLE = _FOUND_BY_OPERATOR | {failure.BUCKET_MISSING}
POSSIBLY_UNREADABLE = CERTAINLY_UNREADABLE | {
    failure.ACCESS_DENIED,
    failure.CREDENTIALS_CONFLICT,
    failure.CREDENTIALS_MISSING,
    failure.ENCRYPTION_FAILED,
    failure.ENDPOINT_UNREACHABLE,
    failure.IDENTITY_REJECTED,
    failure.KEY_INVALID,
    failure.OBJECT_ARCHIVED,
    failure.PREFIX_TAKEN,
    failure.STORAGE_ERROR,
    failure.TOKEN_EXPIRED,
    failure.VIRTUAL_HOST_UNUSABLE,
    failure.VOLUME_ERROR,
    failure.WRONG_CLUSTER,
}
"""A Job does not say whether a read or a write has failed, and the cause may have passed since."""


def with_readability[T: SnapshotEntry](
    status: ScheduleStatus, previous: ScheduleStatus | None, snapshots: ObservedSnapshots[T], destination: Destination
) -> ScheduleStatus:
    """Add `since`, `key_id` and `unreadable` to an entry. `previous` is the reported one, if it has this location."""
    if previous is None:
        previous = ScheduleStatus(name=status.name, since=timestamp(snapshots.now) if snapshots.now else "")
    # While a cluster is paused, its Jobs keep using the former destination. Only the first snapshot shows the switch.
    since = previous.since if previous.newest_time else max(previous.since, status.newest_time)
    encryption = destination.client_encryption
    keys = snapshots.encryption_keys.get(encryption.secret_name) if encryption is not None else None
    if status.newest_time != previous.newest_time:
        previous = replace(previous, key_id=keys.current if keys is not None else "", unreadable="")
    status = replace(status, since=since, key_id=previous.key_id)
    if (problem := next(destination_problems(snapshots, destination, ""), None)) is not None:
        unreadable = problem[0]
    elif keys is not None and previous.key_id and previous.key_id not in keys.decrypting:
        unreadable = failure.KEY_MISSING
    else:
        unreadable = _last_failure(snapshots, status, previous.unreadable)
    return replace(status, unreadable=unreadable)


def _last_failure[T: SnapshotEntry](snapshots: ObservedSnapshots[T], status: ScheduleStatus, reported: str) -> str:
    """A failure stands until a snapshot was stored and read back, also if its Job expires or another one follows."""
    for run in snapshots.runs:
        is_own = run.schedule == status.name and run.location in ("", status.location)
        if is_own and run.reason in POSSIBLY_UNREADABLE and run.ended > epoch(status.newest_time or status.since):
            return run.reason
    return "" if reported in _FOUND_BY_OPERATOR else reported
