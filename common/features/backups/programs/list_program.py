"""The `list-snapshots` command, which the `triad` command runs in a Job. It only reads the bucket.

The operators run it with `--newest`, to search for the backups of an earlier cluster.
"""

from __future__ import annotations

import argparse
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.formats.gone import GoneHistory
from common.features.backups.formats.listing import (
    ARCHIVED,
    COMPLETE,
    CORRUPT,
    LATEST,
    PROGRAM,
    Listing,
    Listings,
    StoredSnapshot,
    describe_manifest,
)
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Owner
from common.features.backups.formats.result import BaseResult
from common.features.backups.lineage.decision import decide_latest
from common.features.backups.lineage.model import Inventory
from common.features.backups.lineage.preview import with_left_out, with_recovery, without_part_names
from common.features.backups.lineage.store import OWNER_MARKER, hand_over_prefix, read_inventory
from common.features.backups.lineage.summary import pack
from common.features.backups.programs.catalog import BucketIndex
from common.features.backups.programs.download import write_report
from common.features.backups.programs.entrypoint import (
    add_bucket_options,
    add_termination_log_option,
    bucket_config_from,
    request_from,
    run_restore_job,
)
from common.features.backups.programs.neighbors import find_neighbors
from common.features.backups.recovery.search import NewestBackup
from common.features.backups.retirement.records import in_effect
from common.features.backups.retirement.selection import of_predecessor, without_retired
from common.features.backups.retirement.store import read_retirements
from common.storage.backends import open_storage
from common.storage.failure import OBJECT_ARCHIVED, PERMANENT_REASONS, Failure, Unavailable
from common.storage.transfer.retry import INTERACTIVE_SECONDS
from common.storage.transfer.storage import BucketConfig, Storage
from common.text import epoch, timestamp

NO_COMPLETE_SNAPSHOT = "NoCompleteSnapshot"


class ListRequest(Struct, frozen=True, kw_only=True):
    """The inputs of the Job."""

    place: BucketConfig
    prefix: str = ""
    select: str = ""
    """A snapshot's name or `latest`, to report only what a restore of it would read."""
    owner_uid: str = ""


def run_list_program(
    parser: argparse.ArgumentParser,
    arguments: Sequence[str],
    read: Callable[[Storage, ListRequest], Sequence[StoredSnapshot]],
    extend: Callable[[Storage, argparse.Namespace, Listing], Listing] | None = None,
    inventory_of: Callable[[Storage, str, Listing], Inventory] | None = None,
) -> int:
    """Write the listing to stdout and a failure to the termination message, and return the exit code.

    `extend` adds what an application stores besides snapshots, and `inventory_of` gives that a place in the lineage.
    """
    options = parser.parse_args(arguments)

    def list_(bucket: Storage, selected: str, prefix: str = options.prefix) -> Listing:
        query = argparse.Namespace(**vars(options) | {"select": selected, "prefix": prefix})
        listing = Listing(snapshots=tuple(read(bucket, request_from(ListRequest, query))))
        return listing if extend is None else extend(bucket, query, listing)

    def inventory(bucket: Storage, listing: Listing) -> Inventory:
        return (inventory_of or _inventory)(bucket, options.prefix, listing)

    def report(bucket: Storage) -> Listing:
        if options.probe:
            bucket.list_(f"{options.prefix}/{OWNER_MARKER}".lstrip("/"))  # at most one key
            return Listing()
        listing = list_(bucket, options.select)
        if listing.target is not None:
            return listing
        if options.select == LATEST:
            return with_left_out(listing, inventory(bucket, list_(bucket, "")))
        return listing if options.select else with_recovery(listing, inventory(bucket, listing), options.owner_uid)

    def work() -> BaseResult:
        bucket = open_storage(bucket_config_from(options), INTERACTIVE_SECONDS)
        if options.each_prefix:
            listings = _list_each(options.each_prefix, partial(list_, bucket, ""))
            neighbors = {folder: _neighbors(bucket, folder, options.known_prefix) for folder in options.neighbors}
            return write_report(replace(listings, neighbors=neighbors))
        with bucket.listing_once():
            if not options.newest:
                return write_report(without_part_names(report(bucket)))
            found = inventory(bucket, list_(bucket, options.select))
        return _report_newest(bucket, options, found)

    return run_restore_job(work, PERMANENT_REASONS | {NO_COMPLETE_SNAPSHOT}, options.termination_log)


def _list_each(prefixes: Sequence[str], list_: Callable[[str], Listing]) -> Listings:
    """A policy may deny one prefix and allow the next. A server that does not answer fails all of them."""
    listings = {}
    errors = {}
    for prefix in prefixes:
        try:
            listings[prefix] = without_part_names(list_(prefix))
        except Unavailable:
            raise
        except Failure as failed:
            errors[prefix] = f"{failed.reason}: {failed.message}"
    return Listings(listings=listings, errors=errors)


def _neighbors(bucket: Storage, folder: str, known: Sequence[str]) -> tuple[GoneHistory, ...] | str:
    try:
        return tuple(find_neighbors(bucket, folder.strip("/"), known))
    except Failure as failed:
        return f"{failed.reason}: {failed.message}"


def _inventory(bucket: Storage, prefix: str, listing: Listing) -> Inventory:
    return read_inventory(bucket, prefix, listing.snapshots)


def _report_newest(bucket: Storage, options: argparse.Namespace, inventory: Inventory) -> NewestBackup:
    retirements = in_effect(read_retirements(bucket, options.prefix))
    if options.predecessor:
        inventory = of_predecessor(inventory, retirements)
    else:
        inventory = without_retired(inventory, retirements, options.owner_uid)
    newest = search_result(inventory, options.prefix, options.owner_uid, options.running_since)
    is_vacant = inventory.has_retired and all(backup.owner_uid == options.owner_uid for backup in inventory.backups)
    if successor := options.take_over or (options.succeed_retired if is_vacant else ""):
        namespace, _, name = successor.partition("/")
        below = (folder.removesuffix("/") for folder in bucket.folders(f"{options.prefix}/"))
        for folder in (options.prefix, *below):  # a shard's folder keeps its owner after its last backup is deleted
            if bucket.size(f"{folder}/{OWNER_MARKER}") is not None:
                hand_over_prefix(bucket, folder, Owner(uid=options.owner_uid, namespace=namespace, name=name))
    return newest


def search_result(inventory: Inventory, prefix: str, owner_uid: str = "", running_since: str = "") -> NewestBackup:
    """Return the summary of an inventory, except what a cluster that is already running has stored itself.

    Raises Failure if there are only unusable snapshots, which prove that the cluster had data.
    """
    if running_since:
        others = (backup for backup in inventory.backups if backup.owner_uid != owner_uid)
        earlier = (backup for backup in others if backup.timeline or backup.taken <= epoch(running_since))
        inventory = replace(inventory, backups=tuple(earlier))
    online = tuple(backup for backup in inventory.backups if backup.state != ARCHIVED)
    if not running_since or not online:
        _require_newest_online(inventory.backups)
    inventory = replace(inventory, backups=online)
    if not (inventory.backups or inventory.branches or inventory.has_retired):
        return NewestBackup()
    summary, omitted_until = pack(inventory)
    sources = decide_latest(inventory).sources
    if not sources and inventory.backups:
        message = f"No snapshot under {prefix} is complete. `triad backups` lists them; restore one, or delete them."
        raise Failure(NO_COMPLETE_SNAPSHOT, message)
    newest = NewestBackup.of(sources[0], inventory) if sources else NewestBackup()
    return replace(newest, summary=summary, omitted_until=omitted_until)


def _require_newest_online(backups: Sequence[StoredSnapshot]) -> None:
    """A new cluster must not start with older data, or with none, because its newest backup is archived."""
    newest = max(backups, key=lambda backup: (not backup.safety, backup.taken), default=None)
    if newest is not None and newest.state == ARCHIVED:
        remedy = f"rehydrate it and {newest.key}{MANIFEST_SUFFIX}"
        raise Failure(OBJECT_ARCHIVED, f"The newest backup, {newest.key}, is archived; {remedy}")


def list_parser(operator: str) -> argparse.ArgumentParser:
    """Return the parser for the options that common/cli/backup/bucket.py passes."""
    command = argparse.ArgumentParser(prog=f"{operator} {PROGRAM}", description="List the stored snapshots.")
    add_bucket_options(command)
    command.add_argument("--prefix", default="", help="key prefix of the cluster")
    command.add_argument("--each-prefix", action="append", metavar="PREFIX", help="list several clusters instead")
    command.add_argument("--neighbors", action="append", default=[], metavar="FOLDER", help="also measure its prefixes")
    command.add_argument("--known-prefix", action="append", default=[], metavar="PREFIX", help="but not this one")
    command.add_argument("--select", default="", metavar="SNAPSHOT", help="report only this snapshot, or the latest")
    command.add_argument("--owner-uid", default="", help="UID of the cluster, if it exists")
    command.add_argument("--probe", action="store_true", help="only check that the prefix can be listed")
    command.add_argument("--newest", action="store_true", help="report only the newest backup, as the JSON result")
    command.add_argument("--running-since", default="", metavar="TIME", help="with --newest, skip later backups")
    command.add_argument(
        "--take-over",
        default="",
        metavar="NAMESPACE/NAME",
        help="with --newest, make --owner-uid the owner of the prefix if its owner had this namespace and name",
    )
    command.add_argument(
        "--succeed-retired", default="", metavar="NAMESPACE/NAME", help="the same, if all its backups are retired"
    )
    command.add_argument("--predecessor", action="store_true", help="with --newest, its last owner may be retired")
    add_termination_log_option(command)
    return command


def described_snapshots(bucket: Storage, index: BucketIndex, prefix: str) -> Iterator[StoredSnapshot]:
    """Yield the snapshots that have a manifest and an object, most recently written first."""
    archived: dict[str, Failure] = {}
    for at, manifest in index.read(bucket, archived):
        if manifest.key in index.objects and at == manifest.key + MANIFEST_SUFFIX:
            yield describe_manifest(manifest, prefix, COMPLETE if index.is_complete(manifest, at) else CORRUPT)
    for key in archived:
        written = timestamp(index.objects[key].modified)
        yield StoredSnapshot(name=key.removeprefix(f"{prefix}/"), prefix=prefix, key=key, time=written, state=ARCHIVED)
