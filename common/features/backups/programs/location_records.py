"""Records a cluster's former locations in its current one, which outlives the Kubernetes cluster."""

import msgspec

from common.features.backups.api import BackupLocation
from common.features.backups.formats.report import LocationsResult
from common.features.backups.formats.result import MAX_MESSAGE_BYTES
from common.storage.failure import OBJECT_MISSING, Ignoring
from common.storage.transfer.storage import Storage
from common.workload.manifests import decode_or_none, json_digest

LOCATIONS_FOLDER = ".locations/"
_SUFFIX = ".location"


def record_location(storage: Storage, prefix: str, location: BackupLocation, now: float, *, is_empty: bool) -> None:
    """Write the record unless it exists, or delete that of an empty location. The caller owns the prefix."""
    identity = [location.url, location.schedule["name"], location.schedule["destination"].get("endpoint")]
    key = f"{prefix}/{LOCATIONS_FOLDER}{json_digest(identity)}{_SUFFIX}"
    exists = storage.size(key) is not None
    if is_empty and exists:
        storage.delete_unless_locked(key, now)
    elif not is_empty and not exists:
        storage.write(key, msgspec.json.encode(location))


def read_locations(storage: Storage, prefix: str) -> LocationsResult:
    """Return the most recent records, as many as fit in a termination message. Raises Failure."""
    found = []
    for stored in storage.list_(f"{prefix}/{LOCATIONS_FOLDER}"):
        if stored.key.endswith(_SUFFIX) and stored.size <= MAX_MESSAGE_BYTES:
            with Ignoring(OBJECT_MISSING):
                found.append(decode_or_none(storage.read(stored.key), BackupLocation))
    locations = sorted(filter(None, found), key=lambda location: location.end_time, reverse=True)
    while len(msgspec.json.encode(result := LocationsResult(locations=tuple(locations)))) > MAX_MESSAGE_BYTES:
        locations.pop()
    return result
