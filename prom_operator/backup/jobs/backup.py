"""`python -m prom_operator snapshot`: upload the blocks and logs of a running server."""

from __future__ import annotations

import argparse
import logging
import re
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal, get_args

import msgspec

from common.sdk import Failure, format_names
from common.sdk.jobs import (
    MAX_MESSAGE_LENGTH,
    Manifest,
    UploadRequest,
    add_snapshot,
    bucket_config_from,
    encode_with_newest,
    harmful_expiry,
    owner_from,
    request_from,
    retry_failures,
    run_snapshot_job,
    shorten,
    snapshot_parser,
    upload_object,
)
from common.sdk.recovery import LOG_DAMAGED
from common.sdk.storage import (
    PERMANENT_REASONS,
    STORAGE_FULL,
    Storage,
    open_storage,
    translate_volume_errors,
    while_waiting,
)
from prom_operator.backup.job_results import SnapshotResult, summarize
from prom_operator.backup.jobs.archive import pack_files
from prom_operator.backup.jobs.blocks.collect import collect_blocks, expire_abandoned
from prom_operator.backup.jobs.blocks.store import BLOCKS_FOLDER
from prom_operator.backup.jobs.blocks.upload import BlockUpload
from prom_operator.backup.jobs.capture import capture
from prom_operator.backup.jobs.coverage import coverage_of, next_history, read_retention
from prom_operator.backup.jobs.replica_choice import add_replica_options, leave_to_other_replica
from prom_operator.backup.jobs.shard_identity import owns_prefix, shard_owner
from prom_operator.backup.jobs.tsdb import DataFile, Tsdb
from prom_operator.backup.jobs.volume import VolumeRecord, recognize_volume, store_volume
from prom_operator.backup.jobs.wal.head import Head
from prom_operator.client.replica import PrometheusClient
from prom_operator.restore.jobs.volume import read_record

log = logging.getLogger(__name__)

STARTUP_TIMEOUT_SECONDS = 60.0
NO_SAMPLES = "NoSamplesYet"
VOLUME_RELEASED = "GaveWay"
WRONG_VOLUME = "NotItsVolume"
SEGMENT_METRIC = "prometheus_tsdb_wal_segment_current"
HEALTH_INTERVAL_SECONDS = 10.0
MAX_DOWN_SECONDS = 60.0
"""How long the server may be unreachable before the Job releases its volume."""
PERMANENT_FAILURES = PERMANENT_REASONS | {WRONG_VOLUME}
Format = Literal["Archive", "Incremental"]


class SnapshotRequest(UploadRequest, frozen=True, kw_only=True):
    """The inputs of a snapshot Job."""

    url: str
    data: Path
    """The TSDB directory."""
    shard: int = 0
    shards: int = 0
    """The shard count; 0 if it is unknown."""
    format: Format = "Archive"
    label: str = ""
    """The suffix of the object key."""
    volume: VolumeRecord = VolumeRecord()


def take_snapshot(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, timeout: float = STARTUP_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[Manifest]]:
    """Take a snapshot and apply retention. On Failure, no complete snapshot was written."""
    bucket = open_storage(request.place)
    if (restored := read_record(request.data)) is not None and restored.ancestry is not None:
        # Only the operator knows which request the restore has carried out.
        request = msgspec.structs.replace(request, ancestry=restored.ancestry.after(request.ancestry))
    run = _Run(request, bucket, clock, timeout)
    names = rf"{re.escape(request.label)}\.(tar|blocks)"
    try:
        manifest, deleted, newest, warning = add_snapshot(bucket, request, run.upload, clock, names)
    except Failure as failed:
        if failed.reason == STORAGE_FULL:
            collect_blocks(bucket, request.prefix, clock)
        raise
    if request.schedule and (request.count is not None or request.max_age is not None):
        expire_abandoned(bucket, request.prefix, clock(), request.longest)
    # Also for an archive, because the schedule may have been incremental before.
    warnings = (warning, collect_blocks(bucket, request.prefix, clock), *run.warnings)
    shared_folder = f"{BLOCKS_FOLDER}/" if request.format == "Incremental" else None
    done = SnapshotResult(
        bucket=bucket.name,
        shard=request.shard,
        taken=summarize(manifest),
        uploaded=run.uploaded_bytes,
        deleted=deleted,
        warning=shorten("\n".join(filter(None, warnings)), MAX_MESSAGE_LENGTH),
        expiry=harmful_expiry(bucket, request.prefix, shared_folder),
    )
    return done, newest


class _Run:
    """Reads the volume, and stores its contents in the requested format."""

    def __init__(self, request: SnapshotRequest, bucket: Storage, clock: Callable[[], float], timeout: float) -> None:
        self._request = request
        self._bucket = bucket
        self._clock = clock
        self._timeout = timeout
        self._server = PrometheusClient(request.url)
        self.uploaded_bytes = 0
        self.warnings: list[str] = []

    def upload(self) -> Manifest:
        request = self._request
        server = self._server
        version = retry_failures(server.version, self._timeout)
        retention = read_retention(server)
        segment = server.metrics(SEGMENT_METRIC).get(SEGMENT_METRIC)
        moment = self._clock()
        guard = HealthGuard(server.is_healthy)
        with capture(request.data, guard.watch) as tsdb, while_waiting(guard.check):
            head = self._read_head(tsdb, segment)
            history = next_history(request.volume.history, tsdb.blocks, retention, head.ranges)
            store_volume(self._bucket, request.prefix, msgspec.structs.replace(request.volume, history=history))
            manifest = self._store(tsdb, head.files, moment)
        return msgspec.structs.replace(
            manifest,
            version=version,
            min_time=history.ranges[0][0],
            max_time=history.ranges[-1][1],
            coverage=coverage_of(history, request.shard, request.shards),
        )

    def _read_head(self, tsdb: Tsdb, server_segment: float | None) -> Head:
        url = self._server.url
        if server_segment is not None and (not tsdb.wal or int(Path(tsdb.wal[-1].name).name) < server_segment):
            raise Failure(WRONG_VOLUME, f"{url} writes its samples to a volume that this Job has not mounted")
        head = Head(tsdb)
        if not tsdb.blocks and not head.ranges:
            raise Failure(NO_SAMPLES, f"{url} has no samples yet; try again after it has scraped a target")
        if head.damaged:
            segments = format_names(sorted(head.damaged))
            problem = f"The snapshot lacks the recent samples in the damaged parts of {segments}"
            remedy = "Check the disk, and do not restart Prometheus until it has written them to a block"
            self.warnings.append(f"{LOG_DAMAGED}: {problem}. {remedy}")
        return head

    def _store(self, tsdb: Tsdb, logs: Sequence[DataFile], moment: float) -> Manifest:
        request = self._request
        if request.format == "Archive":
            files = [*tsdb.block_files, *logs]
            size = sum(file.size for file in files)
            log.info("Packing the blocks and logs", extra={"bytes": size})
            chunks = pack_files((file.name, file.size, file.read()) for file in files)
            return upload_object(self._bucket, request, f"{request.label}.tar", chunks, moment, size)
        upload = BlockUpload(self._bucket, request, tsdb, logs)
        manifest = upload.run(request.label, moment)
        self.uploaded_bytes = upload.uploaded_bytes
        self.warnings.append(upload.warning)
        return manifest


class HealthGuard:
    """Fails the streams of a run if the server stays down.

    Its pod may have moved to another node, where it cannot start while this Job holds the ReadWriteOnce volume
    ("Multi-Attach error"). A snapshot is not worth an outage that lasts as long as the upload.
    """

    def __init__(self, is_healthy: Callable[[], bool], clock: Callable[[], float] = time.monotonic) -> None:
        self._is_healthy = is_healthy
        self._clock = clock
        self._last_check = self._last_healthy = clock()

    def watch(self, chunks: Iterable[bytes]) -> Iterator[bytes]:
        """Pass chunks through, with a check after each."""
        for chunk in chunks:
            yield chunk
            self.check()

    def check(self) -> None:
        """Ask the server if that is due, and raise Failure if it has been down for too long."""
        if self._clock() - self._last_check < HEALTH_INTERVAL_SECONDS:
            return
        if self._is_healthy():
            self._last_healthy = self._clock()
        self._last_check = self._clock()
        if self._last_check - self._last_healthy > MAX_DOWN_SECONDS:
            raise Failure(VOLUME_RELEASED, "Upload stopped: Prometheus is down and may need its volume on another node")


def main(arguments: Sequence[str]) -> int:
    """Run the snapshot command and return its exit code."""
    options = parser().parse_args(arguments)
    code = leave_to_other_replica(options)

    def work() -> bytes:
        bucket = open_storage(bucket_config_from(options))
        with translate_volume_errors(options.data):
            volume = _recognize_volume(bucket, options)
            owner = shard_owner(bucket, options.prefix, owner_from(options, volume.id), options.peer_volume_uid)
            request = request_from(SnapshotRequest, options, owner=owner, volume=volume)
            result, newest = take_snapshot(request, timeout=options.startup_timeout)
        return encode_with_newest(result, [summarize(manifest) for manifest in newest])

    # The claim of the prefix and the retention wait for the storage too.
    with while_waiting(HealthGuard(PrometheusClient(options.url).is_healthy).check):
        if code is None:
            return run_snapshot_job(work, SnapshotResult, PERMANENT_FAILURES, options.termination_log)
        _record_unread_volume(options)
        return code


def _recognize_volume(bucket: Storage, options: argparse.Namespace) -> VolumeRecord:
    peers = options.peer_volume_uid
    return recognize_volume(bucket, options.prefix, options.data, options.owner, options.volume_uid, peers)


def _record_unread_volume(options: argparse.Namespace) -> None:
    """It may be the only one that remains to prove that a recreated Prometheus owns the prefix."""
    with suppress(Failure, OSError):
        bucket = open_storage(bucket_config_from(options))
        if owns_prefix(bucket, options.prefix, options.owner_uid):
            store_volume(bucket, options.prefix, _recognize_volume(bucket, options))


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that backup/objects.py builds."""
    command = snapshot_parser("prom-operator", STARTUP_TIMEOUT_SECONDS)
    command.add_argument("--url", required=True, help="URL of the replica whose volume is mounted")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="TSDB directory of the replica")
    command.add_argument("--prefix", required=True, help="key prefix of the shard's snapshots")
    command.add_argument("--shard", type=int, default=0, metavar="NUMBER", help="shard of the replica")
    command.add_argument("--shards", type=int, default=0, metavar="COUNT", help="shard count of the Prometheus")
    command.add_argument("--format", default="Archive", choices=get_args(Format), help="how the blocks are stored")
    command.add_argument("--volume-uid", default="", help="UID of the PVC, which identifies the prefix's owner")
    command.add_argument("--label", required=True, help="suffix of the object key")
    command.add_argument("--longest", type=float, default=3600.0, metavar="SECONDS", help="deadline of the Job")
    add_replica_options(command)
    return command
