"""`python -m prom_operator snapshot`: take a TSDB snapshot, upload it to S3 as one object, and delete it locally."""

from __future__ import annotations

import argparse
import logging
import socket
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from common.control.condition import timestamp
from common.snapshot.catalog import Catalog, claim_prefix, verify_size, write_manifest
from common.snapshot.entrypoint import (
    BaseSnapshotRequest,
    owner_from,
    request_from,
    retry_failures,
    run_snapshot_job,
    snapshot_parser,
)
from common.snapshot.failure import PERMANENT_REASONS, Failure
from common.snapshot.manifest import Manifest
from common.snapshot.result import MAX_LISTED_SNAPSHOTS, encode_with_newest
from common.snapshot.s3 import PART_BYTES, Bucket, HashingStream, upload
from prom_operator.client.replica import ADMIN_API_OFF, PrometheusClient
from prom_operator.jobs.archive import block_files, pack, read_blocks
from prom_operator.jobs.volume import WRONG_VOLUME, remove_leftovers, temporary_snapshot, volume_id
from prom_operator.server.observation.job_results import SnapshotResult, summarize

log = logging.getLogger(__name__)

STARTUP_TIMEOUT_SECONDS = 60.0  # for a server that starts
MAX_PARTS = 9000  # S3 takes 10,000
NO_SAMPLES, VOLUME_RELEASED = "NoSamplesYet", "GaveWay"
HEALTH_INTERVAL_SECONDS = 10.0
"""Between looks at whether the server is still there."""
MAX_DOWN_SECONDS = 60.0
"""Without an answer, after which its volume is given free."""
PERMANENT_FAILURES = PERMANENT_REASONS | {ADMIN_API_OFF, WRONG_VOLUME}


class SnapshotRequest(BaseSnapshotRequest, frozen=True, kw_only=True):
    """All that a run needs to know."""

    url: str
    data: Path
    """Folder of the server's database."""
    prefix: str
    shard: int = 0
    label: str = ""
    """What the key ends with."""
    run: str = ""
    """The Job."""
    longest: float = 3600.0
    """Seconds after which a run is over for certain."""


def take_snapshot(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, timeout: float = STARTUP_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[Manifest]]:
    """Take it, and let those go that retention does not keep. Raises Failure; then nothing that counts was written."""
    remove_leftovers(request.data, request.run, clock() - request.longest)
    bucket = Bucket(request.place)
    claim_prefix(
        bucket, request.prefix, request.owner
    )  # before Prometheus is troubled: it says what is wrong with the bucket
    _abort_stale_uploads(bucket, request.prefix, clock() - request.longest)
    server = PrometheusClient(request.url)
    version = retry_failures(server.version, timeout)
    moment = clock()
    with temporary_snapshot(request.data, request.run, lambda: server.snapshot(request.longest), moment) as directory:
        manifest = _upload(request, bucket, server, directory, moment)
    manifest = msgspec.structs.replace(manifest, version=version)
    verify_size(bucket, manifest.key, manifest.size)
    write_manifest(bucket, manifest)
    log.info("The snapshot is written", extra={"key": manifest.key, "bytes": manifest.size})
    deleted, newest, warning = _apply_retention(bucket, request, clock())
    done = SnapshotResult(
        bucket=bucket.name, shard=request.shard, taken=summarize(manifest), deleted=deleted, warning=warning
    )
    return done, newest


def _upload(
    request: SnapshotRequest, bucket: Bucket, server: PrometheusClient, directory: Path, moment: float
) -> Manifest:
    found = read_blocks(directory)
    if not found:
        raise Failure(NO_SAMPLES, f"{server.url} has no samples yet")
    key = f"{request.prefix}/{datetime.fromtimestamp(moment, UTC):%Y%m%dT%H%M%SZ}-{request.label}.tar"
    size = sum(path.stat().st_size for path in block_files(directory))
    log.info("The snapshot begins", extra={"key": key, "blocks": len(found), "bytes": size})
    stream = HashingStream(pack(directory))
    upload(bucket, key, while_healthy(stream, server.is_healthy), max(PART_BYTES, size // MAX_PARTS))
    return Manifest(
        key=key,
        time=timestamp(moment),
        size=stream.size,
        sha256=stream.sha256,
        owner=request.owner,
        schedule=request.schedule,
        min_time=min(b.min_time for b in found),
        max_time=max(b.max_time for b in found),
    )


def while_healthy(
    chunks: Iterable[bytes], is_healthy: Callable[[], bool], clock: Callable[[], float] = time.monotonic
) -> Iterator[bytes]:
    """The same pieces while the server is there.

    Its pod may have to go to another node, and waits there for as long as this one holds the volume: a server that is
    down for the hours of an upload is too much to pay for a snapshot.
    Source: Kubernetes, "Multi-Attach error for volume" of a ReadWriteOnce volume.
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
            raise Failure(VOLUME_RELEASED, "Prometheus is down, and may need its volume on another node")


def _abort_stale_uploads(bucket: Bucket, prefix: str, before: float) -> None:
    """Parts of uploads that were killed are paid for, and show nowhere."""
    with suppress(Failure):  # not every server lists them
        for key, upload_ in bucket.unfinished(f"{prefix}/", before):
            bucket.abort(key, upload_)


def _apply_retention(bucket: Bucket, request: SnapshotRequest, now: float) -> tuple[int, list[Manifest], str]:
    """Retention and the list of what there is. The snapshot is safe by now: what fails here is told, and no more."""
    series = f"{request.prefix}/"
    try:
        deleted = 0
        if request.schedule:
            deleted = Catalog(bucket, series).prune(
                request.owner, request.schedule, request.count, request.max_age, now
            )
        return deleted, Catalog(bucket, series).newest(request.owner, request.schedule, MAX_LISTED_SNAPSHOTS), ""
    except Failure as failed:
        return 0, [], f"{failed.reason}: {failed.message}"


def main(arguments: Sequence[str]) -> int:
    """Take one snapshot, and say in the termination message what became of it. Returns the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        owner = owner_from(options, volume_id(options.data, options.volume_uid))
        result, newest = take_snapshot(request_from(SnapshotRequest, options, owner=owner), timeout=options.patience)
        return encode_with_newest(result, [summarize(manifest) for manifest in newest])

    return run_snapshot_job(work, SnapshotResult, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """The options; jobs.py writes them."""
    parser_ = snapshot_parser("prom-operator", STARTUP_TIMEOUT_SECONDS)
    parser_.add_argument("--url", required=True, help="of the replica whose data is mounted here")
    parser_.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="of its database")
    parser_.add_argument("--prefix", required=True, help="what keys begin with")
    parser_.add_argument("--shard", type=int, default=0, metavar="NUMBER")
    parser_.add_argument("--volume-uid", default="", help="of the claim: whoever has the same data may go on here")
    parser_.add_argument("--label", required=True, help="what the key ends with")
    # A Job's pods are named after it.
    parser_.add_argument("--run", default=socket.gethostname().rpartition("-")[0], help="name of the Job")
    parser_.add_argument("--longest", type=float, default=3600.0, metavar="SECONDS")
    return parser_
