"""`python -m prom_operator restore`: restore a snapshot from S3 onto the empty volume of a new Prometheus."""

from __future__ import annotations

import argparse
import logging
import shutil
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

import msgspec
from msgspec import Struct

from common.snapshot import failure
from common.snapshot.catalog import Catalog
from common.snapshot.entrypoint import add_bucket_options, add_termination_log_option, request_from, run_restore_job
from common.snapshot.failure import CHECKSUM_MISMATCH, PERMANENT_REASONS, Failure
from common.snapshot.manifest import Manifest
from common.snapshot.s3 import Bucket, BucketConfig, HashingStream
from prom_operator.jobs.archive import BLOCK_NAME, NOT_BLOCKS, unpack
from prom_operator.server.observation.job_results import RestoreResult

log = logging.getLogger(__name__)

SNAPSHOT_MISSING, NOT_EMPTY, SHARD_MISMATCH, VOLUME_TOO_SMALL = (
    "SnapshotMissing",
    "VolumeNotEmpty",
    "OtherShards",
    "VolumeTooSmall",
)
IN_PROGRESS_FILE = ".restoring"
"""Its presence says: all that is here is half a restore of ours."""
DONE_FILE = "restored.json"
"""What was put here. Prometheus leaves it alone."""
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
    """All that a run needs to know."""

    data: Path
    place: BucketConfig
    prefix: str
    """Of all shards."""
    shard: int = 0
    shards: int = 1
    """Of the new Prometheus."""
    key: str = ""
    """This very snapshot; else the newest good one."""
    schedule: str = ""
    """Only of this one."""
    before: str = ""


def restore_snapshot(request: RestoreRequest) -> RestoreResult:
    """Fetch the blocks, once. Raises Failure; then the folder is empty, or was not touched."""
    done = request.data / DONE_FILE
    if done.is_file() and not (request.data / "wal").exists():
        key = msgspec.json.decode(done.read_bytes(), type=Manifest).key
        if request.key in ("", key):
            return RestoreResult(key=key)  # another pod of this Job was cut off right after its work
    _require_empty(request.data)
    _clear(request.data)  # what a run that was cut off has left would count against the room that is needed
    bucket = Bucket(request.place)
    _check_shard_count(bucket, request)
    chosen = choose_snapshot(bucket, request)
    if chosen.size > shutil.disk_usage(request.data).free:
        raise Failure(
            VOLUME_TOO_SMALL, f"{chosen.key} has {chosen.size} bytes, which is more than the volume has room for"
        )
    log.info("The snapshot is chosen", extra={"key": chosen.key, "bytes": chosen.size})
    flag = request.data / IN_PROGRESS_FILE
    flag.touch()
    stream = HashingStream(bucket.stream(chosen.key))
    try:
        unpack(stream, request.data)
        if stream.sha256 != chosen.sha256:
            raise Failure(failure.CHECKSUM_MISMATCH, f"{chosen.key} is not what was written: it was changed or damaged")
    except BaseException:
        _clear(request.data)
        flag.unlink()
        raise
    done.write_bytes(msgspec.json.encode(chosen))
    flag.unlink()
    return RestoreResult(key=chosen.key)


def choose_snapshot(bucket: Bucket, request: RestoreRequest) -> Manifest:
    """The one that is named, else the newest good one before the time."""
    below = f"{request.prefix}/shard-{request.shard}/"
    before = datetime.fromisoformat(request.before).timestamp() if request.before else float("inf")
    for manifest in Catalog(bucket, below).good():
        fits = manifest.taken < before and request.schedule in ("", manifest.schedule)
        if request.key == manifest.key or (not request.key and fits):
            return manifest
    what = f"{request.key} is not there, or not whole" if request.key else "there is no good snapshot"
    raise Failure(
        SNAPSHOT_MISSING, f"{what} in {bucket.name}/{below}" + (f" before {request.before}" if request.before else "")
    )


def _require_empty(data: Path) -> None:
    """Only an empty folder is written to: whatever else is there may be all that somebody has."""
    found = sorted(p.name for p in data.iterdir() if p.name not in FILESYSTEM_ENTRIES)
    ours = IN_PROGRESS_FILE in found and all(
        name in (IN_PROGRESS_FILE, DONE_FILE) or BLOCK_NAME.fullmatch(name) for name in found
    )
    if found and not ours:
        raise Failure(
            NOT_EMPTY,
            f"the volume holds data already ({', '.join(found[:3])}): restore under another name, or delete its claim",
        )


def _check_shard_count(bucket: Bucket, request: RestoreRequest) -> None:
    """Each shard has a part of the targets: fewer would leave data out, unsaid."""
    existing = len(bucket.folders(f"{request.prefix}/shard-"))
    if existing not in (0, request.shards):
        raise Failure(SHARD_MISMATCH, f"the snapshots are of {existing} shards: set template.shards to {existing}")


def _clear(data: Path) -> None:
    for path in data.iterdir():
        if path.name in FILESYSTEM_ENTRIES or path.name == IN_PROGRESS_FILE:
            continue
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()


def main(arguments: Sequence[str]) -> int:
    """Restore, and say in the termination message what became of it. Returns the exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        return restore_snapshot(request_from(RestoreRequest, options))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """The options; jobs.py writes them."""
    parser_ = argparse.ArgumentParser(prog="prom-operator restore", description="Put a snapshot onto an empty volume.")
    parser_.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="of the new database")
    add_bucket_options(parser_)
    parser_.add_argument("--prefix", required=True, help="what the keys of all shards begin with")
    parser_.add_argument("--shard", type=int, default=0, metavar="NUMBER")
    parser_.add_argument("--shards", type=int, default=1, metavar="COUNT", help="of the new Prometheus")
    parser_.add_argument("--key", default="")
    parser_.add_argument("--schedule", default="", metavar="NAME", help="only snapshots of this one")
    parser_.add_argument("--before", default="", metavar="TIME")
    add_termination_log_option(parser_)
    return parser_
