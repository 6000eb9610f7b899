"""`python -m prom_operator snapshot`: take a TSDB snapshot, upload it as one object, and delete it locally."""

from __future__ import annotations

import argparse
import logging
import socket
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import msgspec

from common.sdk import Failure, timestamp
from common.snapshot.backends import open_storage
from common.snapshot.catalog import Catalog, claim_prefix, prune_and_list, prune_if_full, verify_size, write_manifest
from common.snapshot.encryption import encrypt, key_suffix
from common.snapshot.entrypoint import (
    BaseSnapshotRequest,
    owner_from,
    request_from,
    retry_failures,
    run_snapshot_job,
    snapshot_parser,
)
from common.snapshot.failure import PERMANENT_REASONS
from common.snapshot.manifest import Manifest
from common.snapshot.result import encode_with_newest
from common.snapshot.storage import HashingStream, Storage, part_bytes_for
from prom_operator.client.replica import ADMIN_API_OFF, PrometheusClient
from prom_operator.jobs.archive import block_files, pack, read_blocks
from prom_operator.jobs.volume import WRONG_VOLUME, remove_leftovers, temporary_snapshot, volume_id
from prom_operator.server.observation.job_results import SnapshotResult, summarize

log = logging.getLogger(__name__)

STARTUP_TIMEOUT_SECONDS = 60.0
NO_SAMPLES, VOLUME_RELEASED = "NoSamplesYet", "GaveWay"
HEALTH_INTERVAL_SECONDS = 10.0
MAX_DOWN_SECONDS = 60.0
"""How long the server may be unreachable before the Job releases its volume."""
PERMANENT_FAILURES = PERMANENT_REASONS | {ADMIN_API_OFF, WRONG_VOLUME}


class SnapshotRequest(BaseSnapshotRequest, frozen=True, kw_only=True):
    """The inputs of a snapshot Job."""

    url: str
    data: Path
    """The TSDB directory."""
    prefix: str
    shard: int = 0
    label: str = ""
    """The suffix of the object key."""
    run: str = ""
    """The name of the Job."""
    longest: float = 3600.0
    """The Job's deadline in seconds."""


def take_snapshot(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, timeout: float = STARTUP_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[Manifest]]:
    """Take a snapshot and apply retention. On Failure, no complete snapshot was written."""
    remove_leftovers(request.data, request.run, clock() - request.longest)
    bucket = open_storage(request.place)
    with prune_if_full(lambda: _apply_retention(bucket, request, clock())):
        manifest = _store_snapshot(request, bucket, clock, timeout)
    log.info("Snapshot uploaded", extra={"key": manifest.key, "bytes": manifest.size})
    deleted, newest, warning = _apply_retention(bucket, request, clock())
    done = SnapshotResult(
        bucket=bucket.name, shard=request.shard, taken=summarize(manifest), deleted=deleted, warning=warning
    )
    return done, newest


def _store_snapshot(request: SnapshotRequest, bucket: Storage, clock: Callable[[], float], timeout: float) -> Manifest:
    bucket.keyring.recipients()  # first, so that a bad key or bucket costs Prometheus no snapshot
    claim_prefix(bucket, request.prefix, request.owner)
    _abort_stale_uploads(bucket, request.prefix, clock() - request.longest)
    server = PrometheusClient(request.url)
    version = retry_failures(server.version, timeout)
    moment = clock()
    with temporary_snapshot(request.data, request.run, lambda: server.snapshot(request.longest), moment) as directory:
        manifest = _upload(request, bucket, server, directory, moment)
    manifest = msgspec.structs.replace(manifest, version=version)
    verify_size(bucket, manifest.key, manifest.size)
    write_manifest(bucket, manifest)
    return manifest


def _upload(
    request: SnapshotRequest, bucket: Storage, server: PrometheusClient, directory: Path, moment: float
) -> Manifest:
    found = read_blocks(directory)
    if not found:
        raise Failure(NO_SAMPLES, f"{server.url} has no samples yet; try again after it has scraped a target")
    recipients = bucket.keyring.recipients()
    name = f"{datetime.fromtimestamp(moment, UTC):%Y%m%dT%H%M%SZ}-{request.label}.tar{key_suffix(recipients)}"
    key = f"{request.prefix}/{name}"
    size = sum(path.stat().st_size for path in block_files(directory))
    log.info("Uploading snapshot", extra={"key": key, "blocks": len(found), "bytes": size})
    stream = HashingStream(pack(directory))
    stored = bucket.upload(key, encrypt(while_healthy(stream, server.is_healthy), recipients), part_bytes_for(size))
    return Manifest(
        key=key,
        time=timestamp(moment),
        size=stored,
        sha256=stream.sha256,
        owner=request.owner,
        schedule=request.schedule,
        min_time=min(b.min_time for b in found),
        max_time=max(b.max_time for b in found),
        recipients=recipients or msgspec.UNSET,
    )


def while_healthy(
    chunks: Iterable[bytes], is_healthy: Callable[[], bool], clock: Callable[[], float] = time.monotonic
) -> Iterator[bytes]:
    """Pass chunks through, and fail if the server stays down.

    Its pod may have moved to another node, where it cannot start while this Job holds the ReadWriteOnce volume
    ("Multi-Attach error"). A snapshot is not worth an outage that lasts as long as the upload.
    """
    last_check = last_healthy = clock()
    for chunk in chunks:
        yield chunk
        if clock() - last_check < HEALTH_INTERVAL_SECONDS:
            continue
        if is_healthy():
            last_healthy = clock()
        last_check = clock()
        if last_check - last_healthy > MAX_DOWN_SECONDS:
            raise Failure(VOLUME_RELEASED, "Upload stopped: Prometheus is down and may need its volume on another node")


def _abort_stale_uploads(bucket: Storage, prefix: str, before: float) -> None:
    """Abort the uploads of killed Jobs, whose parts are billed but not listed as objects."""
    with suppress(Failure):  # not every server can list uploads
        for key, upload_ in bucket.unfinished(f"{prefix}/", before):
            bucket.abort(key, upload_)


def _apply_retention(bucket: Storage, request: SnapshotRequest, now: float) -> tuple[int, list[Manifest], str]:
    """Prune and list the snapshots. A failure is only a warning."""
    count, max_age = (request.count, request.max_age) if request.schedule else (None, None)
    catalog = partial(Catalog, bucket, f"{request.prefix}/")
    return prune_and_list(catalog, request.owner, request.schedule, count, max_age, now)


def main(arguments: Sequence[str]) -> int:
    """Run the snapshot command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        owner = owner_from(options, volume_id(options.data, options.volume_uid))
        result, newest = take_snapshot(request_from(SnapshotRequest, options, owner=owner), timeout=options.patience)
        return encode_with_newest(result, [summarize(manifest) for manifest in newest])

    return run_snapshot_job(work, SnapshotResult, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that controllers/snapshot/objects.py builds."""
    command = snapshot_parser("prom-operator", STARTUP_TIMEOUT_SECONDS)
    command.add_argument("--url", required=True, help="URL of the replica whose volume is mounted")
    command.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="TSDB directory of the replica")
    command.add_argument("--prefix", required=True, help="key prefix of the shard's snapshots")
    command.add_argument("--shard", type=int, default=0, metavar="NUMBER", help="shard of the replica")
    command.add_argument("--volume-uid", default="", help="UID of the PVC, which identifies the prefix's owner")
    command.add_argument("--label", required=True, help="suffix of the object key")
    # A pod's name is its Job's name plus a suffix.
    command.add_argument("--run", default=socket.gethostname().rpartition("-")[0], help="name of the Job")
    command.add_argument("--longest", type=float, default=3600.0, metavar="SECONDS", help="deadline of the Job")
    return command
