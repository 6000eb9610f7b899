"""The action `expire` of the `backups` command: it applies the retention of a former location.

It first reads the location that has replaced it, and deletes only what a complete snapshot there has superseded.
"""

import argparse
import time
from collections.abc import Callable, Collection, Sequence
from functools import partial
from typing import NamedTuple

import msgspec

from common.features.backups.api import BackupLocation
from common.features.backups.coverage import shrinkage_warning
from common.features.backups.formats.listing import COMPLETE, CORRUPT, FAILED, StoredSnapshot, newest_first
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Owner
from common.features.backups.formats.report import LocationsResult
from common.features.backups.formats.result import shorten
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Inventory
from common.features.backups.lineage.store import read_inventory
from common.features.backups.locations.retention import FormerRetention
from common.features.backups.programs.catalog import Catalog, read_manifest_at
from common.features.backups.programs.cleanup import best_effort
from common.features.backups.programs.entrypoint import MAX_MESSAGE_LENGTH, request_from
from common.features.backups.programs.location_records import record_location
from common.storage.failure import OBJECT_MISSING, Failure
from common.storage.transfer.storage import Storage
from common.text import epoch

EXPIRE_ACTION = "expire"


def delete_snapshots(storage: Storage, expired: Sequence[StoredSnapshot], options: argparse.Namespace) -> str:
    """Delete snapshots that have a manifest, except held and locked ones. Return a warning."""
    if not expired:
        return ""
    catalog = Catalog(storage, f"{options.prefix}/")
    manifests = (read_manifest_at(storage, one.key + MANIFEST_SUFFIX) for one in expired)
    catalog.delete(list(filter(None, manifests)), time.time())
    return catalog.describe_kept()


class ExpiryFormat(NamedTuple):
    """How an application deletes the snapshots of a former location."""

    delete: Callable[[Storage, Sequence[StoredSnapshot], argparse.Namespace], str] = delete_snapshots
    """Deletes these snapshots and what only they needed. It returns a warning if something is left to delete."""
    series: Callable[[str], Collection[str]] = lambda schedule: (schedule,)
    """Returns the schedule names in the snapshots that a schedule stores."""
    add_options: Callable[[argparse.ArgumentParser], None] = lambda command: None


class Place(NamedTuple):
    """A prefix, and how to list its snapshots."""

    storage: Storage
    prefix: str
    list_: Callable[[], Sequence[StoredSnapshot]]


def add_expiry_options(command: argparse.ArgumentParser) -> None:
    """Add the options that locations/jobs.py passes. The target is the location of the successor."""
    add = command.add_argument
    add("--schedule", default="", help="the schedule whose snapshots expire")
    add("--successor", default="", metavar="SCHEDULE", help="the schedule that has replaced it")
    add("--end-time", type=epoch, default=0.0, metavar="TIME", help="when it stored its last backup at the latest")
    add("--newer-snapshots", type=int, default=0, metavar="N", help="later snapshots that count towards --keep")
    add("--record", type=msgspec.json.Decoder(BackupLocation).decode, metavar="JSON", help="store this in the target")
    add("--shared", action="store_true", help="another schedule still writes to the prefix")
    add("--continuous", action="store_true", help="that schedule has a continuous backup")


def expire(expiry: ExpiryFormat, former: Place, current: Place, options: argparse.Namespace) -> LocationsResult:
    """Delete the expired snapshots of one schedule of one cluster, and count what is left. Raises Failure."""
    newer = read_inventory(current.storage, current.prefix, current.list_())
    stored = _stored_by(Lineage(newer), options.owner_uid, [options.successor], newer.backups)
    successors = [one for one in stored if one.state == COMPLETE]
    if not successors:
        problem = f"{current.storage.name}/{current.prefix} has no snapshot of schedule {options.successor}"
        raise Failure(OBJECT_MISSING, f"{problem}, so nothing has expired")
    if options.record is not None:  # first, because the former location may be unreadable today
        record_location(current.storage, current.prefix, options.record, time.time(), is_empty=False)
    result = _apply_retention(expiry, former, newer, successors, options)
    if options.record is not None and result.is_empty:
        with best_effort(current.prefix):
            record_location(current.storage, current.prefix, options.record, time.time(), is_empty=True)
    return result


def _stored_by(
    lineage: Lineage, uid: str, schedules: Collection[str], snapshots: Sequence[StoredSnapshot]
) -> list[StoredSnapshot]:
    scheduled = (one for one in newest_first(snapshots) if one.schedule in schedules and not one.safety)
    return [one for one in scheduled if lineage.is_same(Owner(uid=uid), one.writer)]


def _apply_retention(
    expiry: ExpiryFormat,
    former: Place,
    newer: Inventory,
    successors: Sequence[StoredSnapshot],
    options: argparse.Namespace,
) -> LocationsResult:
    listed = former.list_()
    lineage = Lineage(read_inventory(former.storage, former.prefix, listed), newer)
    own_among = partial(_stored_by, lineage, options.owner_uid, expiry.series(options.schedule))
    own = own_among(listed)
    if successors[0] in listed and not options.shared:  # two URLs can lead to one bucket
        if successors[0].taken <= options.end_time:
            return _result(listed, "")  # it may also be that both locations got a snapshot in the same second
        if successors[0] in own:
            return LocationsResult(remaining=0)
        options = argparse.Namespace(**vars(options) | {"shared": True, "continuous": True})
    expired, needed = request_from(FormerRetention, options).select(own, successors, time.time())
    has_retention = options.count is not None or options.max_age is not None
    warning = expiry.delete(former.storage, expired, options) if has_retention else ""
    left = former.list_() if expired else listed
    return _result(own_among(left) if options.shared else left, shrinkage_warning(needed) or warning)


def _result(left: Sequence[StoredSnapshot], warning: str) -> LocationsResult:
    """On-demand snapshots and those of earlier clusters never expire, so the cluster must remember where they are."""
    times = [one.time for one in left if one.state not in (FAILED, CORRUPT)]
    oldest = min(times, default="")
    return LocationsResult(remaining=len(times), oldest_time=oldest, warning=shorten(warning, MAX_MESSAGE_LENGTH))
