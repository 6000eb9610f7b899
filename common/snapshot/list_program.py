"""The `list-snapshots` command, which the `triad` command runs in a Job. It only reads the bucket.

The operators run it with `--newest`, to search for the backups of an earlier cluster.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from common.control.condition import epoch, timestamp
from common.snapshot.backends import open_storage
from common.snapshot.catalog import OWNER_MARKER, BucketIndex, hand_over_prefix, read_manifests
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import PERMANENT_REASONS, Failure
from common.snapshot.listing import COMPLETE, CORRUPT, LATEST, PROGRAM, Listing, StoredSnapshot, select, to_log
from common.snapshot.manifest import MANIFEST_SUFFIX, Owner
from common.snapshot.result import BaseResult
from common.snapshot.search import NewestBackup
from common.snapshot.storage import BucketConfig, Storage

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
) -> int:
    """Write the listing to stdout and a failure to the termination message, and return the exit code.

    `extend` adds what an application stores besides snapshots.
    """
    options = parser.parse_args(arguments)

    def work() -> BaseResult:
        request = request_from(ListRequest, options)
        bucket = open_storage(request.place)
        if options.probe:
            bucket.list_(f"{request.prefix}/.".lstrip("/"))
        listing = Listing(snapshots=() if options.probe else tuple(read(bucket, request)))
        if extend is not None and not options.probe:
            listing = extend(bucket, options, listing)
        if options.newest:
            return _report_newest(bucket, options, listing)
        sys.stdout.buffer.write(to_log(listing))
        sys.stdout.flush()
        return BaseResult()

    return run_restore_job(work, PERMANENT_REASONS | {NO_COMPLETE_SNAPSHOT}, options.termination_log)


def _report_newest(bucket: Storage, options: argparse.Namespace, listing: Listing) -> NewestBackup:
    newest = newest_backup(listing, options.prefix, options.owner_uid, options.running_since)
    if options.take_over:
        namespace, _, name = options.take_over.partition("/")
        folders = {options.prefix, *(s.key.rpartition("/")[0] for s in listing.snapshots if not s.safety)}
        for folder in sorted(folder for folder in folders if bucket.size(f"{folder}/{OWNER_MARKER}") is not None):
            hand_over_prefix(bucket, folder, Owner(uid=options.owner_uid, namespace=namespace, name=name))
    return newest


def newest_backup(listing: Listing, prefix: str, owner_uid: str, running_since: str) -> NewestBackup:
    """Return the newest state in a listing, except what a cluster that is already running has stored itself.

    Raises Failure if there are only unusable snapshots, which prove that the cluster had data.
    """
    snapshots, windows = listing.snapshots, listing.windows
    if running_since:
        snapshots = tuple(s for s in snapshots if s.owner_uid != owner_uid and epoch(s.time) <= epoch(running_since))
        windows = tuple(w for w in windows if epoch(w.first_time) <= epoch(running_since))
    snapshot, window = select(snapshots, LATEST), max(windows, key=lambda w: epoch(w.last_time), default=None)
    timeline = window.timeline if window is not None else ""
    if window is not None and (snapshot is None or epoch(window.last_time) >= epoch(snapshot.time)):
        return NewestBackup(time=window.last_time, prefix=prefix, timeline=timeline)
    if snapshot is not None:
        return NewestBackup(time=snapshot.time, name=snapshot.name, prefix=snapshot.prefix, timeline=timeline)
    if snapshots:
        message = f"No snapshot under {prefix} is complete. `triad backups` lists them; restore one, or delete them."
        raise Failure(NO_COMPLETE_SNAPSHOT, message)
    return NewestBackup()


def list_parser(operator: str) -> argparse.ArgumentParser:
    """Return the parser for the options that common/cli/backup/bucket.py passes."""
    command = argparse.ArgumentParser(prog=f"{operator} {PROGRAM}", description="List the stored snapshots.")
    add_bucket_options(command)
    command.add_argument("--prefix", default="", help="key prefix of the cluster")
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
    add_termination_log_option(command)
    return command


def described_snapshots(bucket: Storage, index: BucketIndex, prefix: str) -> Iterator[StoredSnapshot]:
    """Yield the snapshots that have a manifest and an object, most recently written first."""
    for at, manifest in read_manifests(bucket, index.manifests):
        if manifest.key in index.objects and at == manifest.key + MANIFEST_SUFFIX:
            yield StoredSnapshot(
                name=manifest.key.removeprefix(f"{prefix}/"),
                prefix=prefix,
                key=manifest.key,
                time=manifest.time,
                state=COMPLETE if index.is_complete(manifest, at) else CORRUPT,
                owner_uid=manifest.owner.uid,
                schedule=manifest.schedule,
                size=manifest.size,
                version=manifest.version,
                revision=manifest.revision or None,
                samples_from=timestamp(manifest.min_time / 1000) if manifest.min_time else "",
                samples_until=timestamp(manifest.max_time / 1000) if manifest.max_time else "",
            )
