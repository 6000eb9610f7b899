"""What the status of a cluster says about the search for its first data. Pure."""

import msgspec

from common.control.plan import Condition
from common.features.backups.api import Destination
from common.features.backups.recovery.search import EARLIER_BACKUPS_IGNORED, BackupSearch
from common.resources.kind import CustomResource


def reported(cluster: CustomResource, type_: str = EARLIER_BACKUPS_IGNORED) -> Condition | None:
    """Return a stored condition."""
    found = cluster.condition(type_)
    return Condition(type_, found["status"], found.get("reason", ""), found.get("message", "")) if found else None


def is_starting(cluster: CustomResource) -> bool:
    """Whether a cluster may still need other backups than those of its schedules, to get its first data."""
    return not BackupSearch(reported=reported(cluster)).concluded


def of_other_revisions(cluster: CustomResource) -> list[Destination]:
    """Return the destinations that a starting cluster searches because its class is changing them, or has done so."""
    record = cluster.class_record
    if record is None or not record.searched or not is_starting(cluster):
        return []
    return msgspec.convert(record.searched, list[Destination])
