"""`python -m prom_operator restore`: restore a snapshot onto the empty volume of a new Prometheus."""

from __future__ import annotations

import argparse
import logging
import shutil
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.snapshot import failure
from common.snapshot.backends import open_storage
from common.snapshot.catalog import Catalog
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import CHECKSUM_MISMATCH, PERMANENT_REASONS, VOLUME_TOO_SMALL
from common.snapshot.manifest import Manifest
from common.snapshot.storage import BucketConfig, HashingStream, Storage
from common.snapshot.volume_errors import remove, translate_volume_errors
from prom_operator.jobs.archive import BLOCK_NAME, NOT_BLOCKS, unpack
from prom_operator.server.observation.job_results import RestoreResult

log = logging.getLogger(__name__)

SNAPSHOT_MISSING = "SnapshotMissing"
NOT_EMPTY = "VolumeNotEmpty"
SHARD_MISMATCH = "OtherShards"
IN_PROGRESS_FILE = ".restoring"
"""Marks the directory's contents as an incomplete restore, which is safe to delete."""
DONE_FILE = "restored.json"
"""The manifest of the restored snapshot. Prometheus ignores it."""
FILESYSTEM_ENTRIES = frozenset({"lost+found"})
PERMANENT_FAILURES = PERMANENT_REASONS | {
    SNAPSHOT_MISSING,
    NOT_EMPTY,
    SHARD_MISMATCH,
    VOLUME_TOO_SMALL,
    NOT_BLOCKS,
    CHECKSUM_MISMATCH,
}


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """The inputs of a restore Job."""

    data: Path
    place: BucketConfig
    prefix: str
    """The prefix that all shards share."""
    shard: int = 0
    shards: int = 1
    """The shard count of the new Prometheus."""
    key: str = ""
    """The snapshot to restore; by default the newest complete one."""
    schedule: str = ""
    """Restricts the selection to this schedule."""
    before: str = ""


def restore_snapshot(request: RestoreRequest) -> RestoreResult:
    """Download the blocks unless that is already done. On Failure, the directory is empty or unchanged."""
    done = request.data / DONE_FILE
    if done.is_file() and not (request.data / "wal").exists():
        restored = msgspec.json.decode(done.read_bytes(), type=Manifest)
        if request.key in ("", restored.key):  # an earlier pod of this Job finished but could not report
            return RestoreResult(key=restored.key, version=restored.version)
    _require_empty(request.data)
    _clear(request.data)  # the leftovers of an interrupted run would reduce the free space
    bucket = open_storage(request.place)
    _check_shard_count(bucket, request)
    chosen = choose_snapshot(bucket, request)
    if chosen.size > shutil.disk_usage(request.data).free:
        raise Failure(VOLUME_TOO_SMALL, f"{chosen.key} needs {chosen.size} bytes; restore to a larger volume")
    log.info("Restoring snapshot", extra={"key": chosen.key, "bytes": chosen.size})
    flag = request.data / IN_PROGRESS_FILE
    flag.touch()
    stream = HashingStream(bucket.contents(chosen.key))
    try:
        unpack(stream, request.data)
        if stream.sha256 != chosen.sha256:
            raise Failure(failure.CHECKSUM_MISMATCH, f"{chosen.key} does not match its checksum; use another snapshot")
    except BaseException:
        _clear(request.data)
        flag.unlink()
        raise
    done.write_bytes(msgspec.json.encode(chosen))
    flag.unlink()
    return RestoreResult(key=chosen.key, version=chosen.version)


def choose_snapshot(bucket: Storage, request: RestoreRequest) -> Manifest:
    """Return the requested snapshot, or else the newest complete one before the requested time."""
    below = f"{request.prefix}/shard-{request.shard}"
    before = datetime.fromisoformat(request.before).timestamp() if request.before else float("inf")
    # Not by the time of the upload, which says nothing about a copy.
    for manifest in sorted(Catalog.directly_under(bucket, below).good(), key=lambda m: m.taken, reverse=True):
        fits = manifest.taken < before and request.schedule in ("", manifest.schedule)
        if request.key == manifest.key or (not request.key and fits):
            return manifest
    what = f"Snapshot {request.key} is missing or incomplete" if request.key else "There is no complete snapshot"
    cutoff = f" from before {request.before}" if request.before else ""
    raise Failure(SNAPSHOT_MISSING, f"{what} in {bucket.name}/{below}/{cutoff}")


def _require_empty(data: Path) -> None:
    """Refuse to overwrite existing data, which may be the only copy."""
    found = sorted(p.name for p in data.iterdir() if p.name not in FILESYSTEM_ENTRIES)
    ours = IN_PROGRESS_FILE in found and all(
        name in (IN_PROGRESS_FILE, DONE_FILE) or BLOCK_NAME.fullmatch(name) for name in found
    )
    if found and not ours:
        message = f"The volume already has data ({', '.join(found[:3])}); restore under another name, or delete its PVC"
        raise Failure(NOT_EMPTY, message)


def _check_shard_count(bucket: Storage, request: RestoreRequest) -> None:
    """Require the same shard count, because restoring fewer shards would silently omit data."""
    existing = len(bucket.folders(f"{request.prefix}/shard-"))
    if existing not in (0, request.shards):
        raise Failure(SHARD_MISMATCH, f"Shard count mismatch: set spec.template.shards to {existing}, as in the bucket")


def _clear(data: Path) -> None:
    for path in data.iterdir():
        if path.name not in FILESYSTEM_ENTRIES and path.name != IN_PROGRESS_FILE:
            remove(path)


def main(arguments: Sequence[str]) -> int:
    """Run the restore command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        with translate_volume_errors(options.data):
            return restore_snapshot(request_from(RestoreRequest, options))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that controllers/restore/objects.py builds."""
    command = argparse.ArgumentParser(prog="prom-operator restore", description="Restore to an empty volume.")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="empty directory to restore to")
    add_bucket_options(command)
    command.add_argument("--prefix", required=True, help="key prefix that all shards share")
    command.add_argument("--shard", type=int, default=0, metavar="NUMBER", help="shard to restore")
    command.add_argument("--shards", type=int, default=1, metavar="COUNT", help="shard count of the new Prometheus")
    command.add_argument("--key", default="", help="key of the snapshot to restore; by default the newest")
    command.add_argument("--schedule", default="", metavar="NAME", help="select only snapshots of this schedule")
    command.add_argument("--before", default="", metavar="TIME", help="select only snapshots before this RFC 3339 time")
    add_termination_log_option(command)
    return command
