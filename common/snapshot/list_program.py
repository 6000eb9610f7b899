"""The `list-snapshots` command, which the `triad` command runs in a Job. It only reads the bucket."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from common.control.condition import timestamp
from common.snapshot.catalog import BucketIndex, read_manifests
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import PERMANENT_REASONS
from common.snapshot.listing import COMPLETE, CORRUPT, PROGRAM, Listing, StoredSnapshot, to_log
from common.snapshot.manifest import MANIFEST_SUFFIX
from common.snapshot.result import BaseResult
from common.snapshot.s3 import Bucket, BucketConfig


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
    read: Callable[[Bucket, ListRequest], Sequence[StoredSnapshot]],
    extend: Callable[[Bucket, argparse.Namespace, Listing], Listing] | None = None,
) -> int:
    """Write the listing to stdout and a failure to the termination message, and return the exit code.

    `extend` adds what an application stores besides snapshots.
    """
    options = parser.parse_args(arguments)

    def work() -> BaseResult:
        request = request_from(ListRequest, options)
        bucket = Bucket(request.place)
        if options.probe:
            bucket.list_(f"{request.prefix}/.".lstrip("/"))
        listing = Listing(snapshots=() if options.probe else tuple(read(bucket, request)))
        if extend is not None and not options.probe:
            listing = extend(bucket, options, listing)
        sys.stdout.buffer.write(to_log(listing))
        sys.stdout.flush()
        return BaseResult()

    return run_restore_job(work, PERMANENT_REASONS, options.termination_log)


def list_parser(operator: str) -> argparse.ArgumentParser:
    """Return the parser for the options that common/cli/backup/bucket.py passes."""
    command = argparse.ArgumentParser(prog=f"{operator} {PROGRAM}", description="List the snapshots in S3.")
    add_bucket_options(command)
    command.add_argument("--prefix", default="", help="key prefix of the cluster")
    command.add_argument("--select", default="", metavar="SNAPSHOT", help="report only this snapshot, or the latest")
    command.add_argument("--owner-uid", default="", help="UID of the cluster, if it exists")
    command.add_argument("--probe", action="store_true", help="only check that the prefix can be listed")
    add_termination_log_option(command)
    return command


def described_snapshots(bucket: Bucket, index: BucketIndex, prefix: str) -> Iterator[StoredSnapshot]:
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
