"""`python -m prom_operator restore`: restore snapshots onto the empty volume of a new Prometheus."""

from __future__ import annotations

import argparse
import logging
import time
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

import msgspec
from msgspec.structs import replace

from common.sdk import Failure, format_names, timestamp
from common.sdk.jobs import (
    MAX_MESSAGE_BYTES,
    Catalog,
    Manifest,
    StoredSnapshot,
    add_bucket_options,
    add_termination_log_option,
    describe_manifest,
    open_apart,
    request_from,
    run_restore_job,
    shorten,
)
from common.sdk.recovery import Ancestry, Lineage, decode_ancestry, read_inventory
from common.sdk.storage import (
    CHECKSUM_MISMATCH,
    PERMANENT_REASONS,
    VOLUME_TOO_SMALL,
    Ignoring,
    Storage,
    open_storage,
    translate_volume_errors,
)
from prom_operator.backup.job_results import RestoreResult, RestoreSource
from prom_operator.backup.jobs.coverage import shard_count
from prom_operator.backup.jobs.listing import SNAPSHOT_MISSING, all_snapshots, restored_together
from prom_operator.backup.jobs.tsdb import NOT_BLOCKS
from prom_operator.backup.jobs.wal.flush import flush_head
from prom_operator.backup.jobs.wal.running_head import include_head
from prom_operator.config.version import parse
from prom_operator.restore.jobs.download import Damaged, Download, Downloader
from prom_operator.restore.jobs.newer_blocks import lacked_by
from prom_operator.restore.jobs.request import RestoreRequest
from prom_operator.restore.jobs.sources import Recovery
from prom_operator.restore.jobs.volume import NOT_EMPTY, RestoreRecord, TargetVolume

log = logging.getLogger(__name__)

SHARD_MISMATCH = "OtherShards"
MAX_NOTE_BYTES = 400
PERMANENT_FAILURES = PERMANENT_REASONS | {
    SNAPSHOT_MISSING,
    NOT_EMPTY,
    SHARD_MISMATCH,
    VOLUME_TOO_SMALL,
    NOT_BLOCKS,
    CHECKSUM_MISMATCH,
}


def restore_snapshot(request: RestoreRequest) -> RestoreResult:
    """Download the blocks unless that is already done. On Failure, the directory is empty or unchanged."""
    volume = TargetVolume(request.data)
    record = volume.unused_restore()
    # An earlier pod of this Job may have finished without being able to report.
    is_done = record is not None and (record.key == request.key if request.key else record.id == request.restore_id)
    if record is None or not is_done:
        volume.require_empty(replace=request.replace)
        restore = _restore_combined if request.sources and not request.key else _restore_one
        record = restore(request, volume)
    if request.flush_head and record.parts:
        end = max(part.max_time for part in record.parts)
        if request.head_of is not None:
            include_head(request.data, request.head_of, end)
        flush_head(request.data, end)
    if not request.sources and not request.restore_id:
        return RestoreResult(key=record.key, version=record.version)
    return RestoreResult(**{name: getattr(record, name) for name in RestoreResult.__struct_fields__})


def _restore_one(request: RestoreRequest, volume: TargetVolume) -> RestoreRecord:
    bucket = open_storage(request.place)
    try:
        chosen = choose_snapshot(bucket, request)
    except Failure as failed:
        if failed.reason == SNAPSHOT_MISSING:
            _check_shard_count(bucket, request)
        raise
    _check_shard_count(bucket, request, shard_count(chosen.covers))
    downloads = [Download(bucket, chosen)]
    with Downloader(volume, hold=request.hold).staged(downloads):
        ancestry = request.ancestry or _ancestry(bucket, describe_manifest(chosen, request.prefix))
        record = replace(_describe(request, downloads), ancestry=ancestry)
        volume.commit(record)
    return record


def _ancestry(bucket: Storage, chosen: StoredSnapshot) -> Ancestry:
    """The branch starts after the last snapshot of the run, so that it includes those of the other shards."""
    listed = all_snapshots(bucket, chosen.prefix)
    run = [chosen]
    with Ignoring(SNAPSHOT_MISSING):
        run += restored_together(chosen, listed or run)
    lineage = Lineage(read_inventory(bucket, chosen.prefix, listed))
    return lineage.ancestry_from(replace(chosen, time=max(one.time for one in run)), timestamp(time.time()))


def _restore_combined(request: RestoreRequest, volume: TargetVolume) -> RestoreRecord:
    recovery = Recovery(request)
    # A user's own restore can be corrected. The manifest of a lost Prometheus must work as it is.
    if request.is_on_demand:
        _check_shard_count(open_apart(request.place), request, recovery.shards)
    is_needed = lacked_by(request.head_of) if request.only_newer and request.head_of is not None else None
    downloader = Downloader(volume, hold=request.hold, is_needed=is_needed)
    while True:
        downloads = recovery.downloads()
        if not downloads and (earlier := volume.unused_restore()) is not None and earlier.key:
            return earlier  # its snapshots are gone, so the volume has the only copy
        record = replace(
            _describe(request, downloads),
            left_out=tuple(shorten(note, MAX_NOTE_BYTES) for note in recovery.left_out()),
            damage=recovery.damage(),
            ancestry=request.ancestry or recovery.ancestry(timestamp(time.time())),
        )
        try:
            with downloader.staged(downloads) as merged:
                record = replace(record, left_out=(*record.left_out, *_unloadable(merged, record.version)))
                volume.commit(record)
        except Damaged as damaged:
            log.warning("Skipping a damaged snapshot", extra={"error": damaged.message})
            recovery.exclude(damaged)
        else:
            return record


def _unloadable(merged: Sequence[str], version: str) -> list[str]:
    """Say if the server may not have a WBL, which gets the heads of these snapshots."""
    number = parse(version)
    if not merged or number is None or number >= (2, 39):
        return []
    return [shorten(f"Prometheus before 2.39 does not load the last hours of {format_names(merged)}", MAX_NOTE_BYTES)]


def _describe(request: RestoreRequest, downloads: Sequence[Download]) -> RestoreRecord:
    versions = [download.manifest.version for download in downloads]
    parsed = {number: version for version in versions if (number := parse(version)) is not None}
    return RestoreRecord(
        id=request.restore_id,
        key=downloads[0].manifest.key if downloads else "",
        version=parsed[max(parsed)] if parsed else "",
        shard=request.shard,
        parts=tuple(download.part for download in downloads),
    )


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


def _check_shard_count(bucket: Storage, request: RestoreRequest, recorded: int = 0) -> None:
    """Require the shard count of the snapshot or of the bucket, because fewer shards would silently omit data."""
    existing = len(bucket.folders(f"{request.prefix}/shard-"))
    if existing and request.shards not in (existing, recorded):
        remedy = f"set spec.template.shards to {recorded or existing}, as in the bucket"
        raise Failure(SHARD_MISMATCH, f"Shard count mismatch: {remedy}")


def fit_result(result: RestoreResult) -> RestoreResult:
    """Omit the oldest parts that the termination message has no room for. The log and the volume have all."""
    while result.parts and len(msgspec.json.encode(result)) > MAX_MESSAGE_BYTES:
        result = replace(result, parts=result.parts[:-1], more_parts=result.more_parts + 1)
    return result


def main(arguments: Sequence[str]) -> int:
    """Run the restore command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> RestoreResult:
        with translate_volume_errors(options.data):
            return fit_result(restore_snapshot(request_from(RestoreRequest, options)))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that restore/objects.py builds."""
    command = argparse.ArgumentParser(prog="prom-operator restore", description="Restore to an empty volume.")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="empty directory to restore to")
    add_bucket_options(command)
    command.add_argument("--prefix", required=True, help="key prefix that all shards share")
    command.add_argument("--shard", type=int, default=0, metavar="NUMBER", help="shard to restore")
    command.add_argument("--shards", type=int, default=1, metavar="COUNT", help="shard count of the new Prometheus")
    command.add_argument("--key", default="", help="key of the snapshot to restore; by default the newest")
    command.add_argument("--schedule", default="", metavar="NAME", help="select only snapshots of this schedule")
    command.add_argument("--before", default="", metavar="TIME", help="select only snapshots before this RFC 3339 time")
    command.add_argument(
        "--source",
        dest="sources",
        action="append",
        default=[],
        type=msgspec.json.Decoder(RestoreSource).decode,
        metavar="JSON",
        help="take each time range from the newest snapshot that has it in these destinations; repeatable",
    )
    command.add_argument("--owner-uid", default="", help="prefer this Prometheus in a source that names none")
    command.add_argument("--retention", type=float, default=0.0, metavar="SECONDS", help="retention of the new server")
    command.add_argument("--ancestry", type=decode_ancestry, metavar="JSON", help="the ancestry to store on the volume")
    command.add_argument("--only-newer", action="store_true", help="skip the blocks that --head-of has or had")
    command.add_argument("--restore-id", default="", metavar="UID", help="identifies the attempts of one restore")
    command.add_argument(
        "--replace",
        action="store_true",
        help="accept any shard count, and replace another restore's data if no server has used it",
    )
    command.add_argument("--flush-head", action="store_true", help="make a server write all samples to blocks")
    command.add_argument(
        "--head-of", type=Path, metavar="FOLDER", help="with --flush-head, include the head of this running server"
    )
    command.add_argument("--no-hold", dest="hold", action="store_false", help="do not protect snapshots from retention")
    add_termination_log_option(command)
    return command
