"""Entry point of `python -m etcd_operator snapshot`: streams one snapshot to S3 and applies retention."""

from __future__ import annotations

import argparse
import contextlib
import logging
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

import grpc  # type: ignore[import-untyped]
import msgspec
from aetcd import rpc

from common.control.condition import timestamp
from common.snapshot import failure
from common.snapshot.catalog import Catalog, claim_prefix, read_manifest_at, verify_size, write_manifest
from common.snapshot.entrypoint import (
    BaseSnapshotRequest,
    owner_from,
    request_from,
    retry_failures,
    run_snapshot_job,
    snapshot_parser,
)
from common.snapshot.failure import PERMANENT_REASONS, Failure
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.snapshot.result import MAX_LISTED_SNAPSHOTS
from common.snapshot.s3 import Bucket, StoredObject, upload
from etcd_operator.jobs.backup_keys import belongs_to_series, is_scheduled_key, listing_prefix, snapshot_key
from etcd_operator.jobs.backup_source import NO_QUORUM, UNREACHABLE, Candidate, SnapshotClient, select_member
from etcd_operator.jobs.snapshot_file import STREAM_CUT, VerifiedStream, read_revision
from etcd_operator.observation.backup_result import KeyStyle, SnapshotResult, encode_snapshot_result, summarize_manifest

log = logging.getLogger(__name__)
CONNECT_TIMEOUT_SECONDS = 30.0  # for a cluster that elects, or whose Service is as new as itself
HASH_TIMEOUT_SECONDS = 300.0


def main(arguments: Sequence[str]) -> int:
    """Take one snapshot, and say in the termination message what became of it. Returns the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        request = request_from(SnapshotRequest, options, owner=owner_from(options))
        return encode_snapshot_result(*take_snapshot(request, patience=options.patience))

    return run_snapshot_job(work, SnapshotResult, PERMANENT_REASONS, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """The options; objects/backup.py writes them."""
    known = snapshot_parser("etcd-operator", CONNECT_TIMEOUT_SECONDS)
    known.add_argument("--endpoint", dest="endpoints", action="append", required=True, metavar="URL")
    known.add_argument("--tls", dest="tls_folder", default="", metavar="FOLDER", help="CA, client certificate and key")
    known.add_argument("--tls-server-name", dest="server_name", default="", metavar="NAME", help="name to verify")
    known.add_argument("--prefix", required=True, help="what keys begin with; for --style once, the key")
    known.add_argument("--style", default="plain", choices=("plain", "backup", "once", "2017"))
    known.add_argument("--longest", type=float, default=3600.0, metavar="SECONDS")
    return known


class SnapshotRequest(BaseSnapshotRequest, frozen=True, kw_only=True):
    """All that a run needs to know."""

    endpoints: tuple[str, ...]
    tls_folder: str = ""
    server_name: str = ""
    prefix: str
    style: KeyStyle = "plain"
    longest: float = 3600.0
    """Seconds after which a run is over for certain: an upload that is older than this is nobody's."""


def take_snapshot(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, patience: float = CONNECT_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[Manifest]]:
    """Take it, and let those go that retention does not keep. Raises Failure; then nothing that counts was written."""
    etcd = SnapshotClient(request.endpoints, request.tls_folder, request.server_name)
    bucket = Bucket(request.place)
    # A bucket that cannot be read is found out before etcd is troubled.
    existing = bucket.list_(listing_prefix(request.style, request.prefix))
    member = retry_failures(lambda: select_member(etcd.candidates()), patience, (UNREACHABLE, NO_QUORUM))
    owner = msgspec.structs.replace(request.owner, cluster_id=f"{member.cluster_id:x}")
    abort_stale_uploads(bucket, request, clock() - request.longest)
    if request.style in ("plain", "2017"):
        claim_prefix(bucket, request.prefix, owner)
        delete_incomplete_snapshots(bucket, request, existing, clock() - request.longest)
    moment = clock()
    key = snapshot_key(request.style, request.prefix, moment, member.revision, member.version, request.schedule)
    before = _existing_manifest(bucket, key, owner)
    checked = _stream_to_bucket(etcd, member, bucket, key, request.longest)
    if before is not None:  # what is there now has to fit it, whatever becomes of this run
        changed = {"size": checked.size, "sha256": checked.sha256, "version": member.version, "hash_kv": 0}
        write_manifest(bucket, msgspec.structs.replace(before, **changed))
    revision = read_revision(lambda first, length: bucket.read(key, first, length))
    verify_size(bucket, key, checked.size)
    hash_kv, compacted = _kv_hash(etcd, member, revision)
    manifest = Manifest(
        key=key,
        time=timestamp(moment),
        size=checked.size,
        sha256=checked.sha256,
        owner=owner,
        schedule=request.schedule,
        revision=revision,
        version=member.version,
        hash_kv=hash_kv,
        compact_revision=compacted,
    )
    write_manifest(bucket, manifest)
    log.info("The snapshot is written", extra={"key": key, "bytes": checked.size, "revision": revision})
    deleted, newest, warning = apply_retention(bucket, request, owner, clock())
    return (
        SnapshotResult(
            bucket=bucket.name,
            taken=summarize_manifest(manifest),
            hash_kv=hash_kv,
            compact_revision=compacted,
            deleted=deleted,
            warning=warning,
        ),
        newest,
    )


def abort_stale_uploads(bucket: Bucket, request: SnapshotRequest, before: float) -> None:
    """Give up what killed runs left: such parts show nowhere and cost money for ever. Not every server lists them."""
    with contextlib.suppress(Failure):
        for key, number in bucket.unfinished(listing_prefix(request.style, request.prefix), before):
            if belongs_to_series(request.style, request.prefix, key):  # another's may take longer
                bucket.abort(key, number)


def delete_incomplete_snapshots(
    bucket: Bucket, request: SnapshotRequest, existing: Sequence[StoredObject], before: float
) -> None:
    """Delete what a killed run left without a manifest: that is no snapshot to anybody, and no retention knows it.

    Only under a prefix that is claimed: what another cluster left there is not ours to delete.
    """
    if request.count is None and request.max_age is None:
        return
    keys = {stored.key for stored in existing}
    with contextlib.suppress(Failure):
        for entry in existing:
            half_made = entry.key + MANIFEST_SUFFIX not in keys and entry.modified < before
            if half_made and is_scheduled_key(request.prefix, request.schedule, entry.key):
                bucket.delete(entry.key)


def _existing_manifest(bucket: Bucket, key: str, owner: Owner) -> Manifest | None:
    """What is there under the key. Raises Failure where that is another's.

    Names hold the time, but for an EtcdBackup's single one and those of 2017: they may be written anew by whoever wrote
    them before.
    """
    found = read_manifest_at(bucket, key + MANIFEST_SUFFIX)
    if found is None:
        return None
    if not owner.is_same(found.owner):
        theirs = f"{found.owner} ({found.owner.uid})"
        raise Failure(failure.PREFIX_TAKEN, f"{bucket.name}/{key} is a snapshot of {theirs}; name another key")
    return found if found.key == key else None


def _stream_to_bucket(
    etcd: SnapshotClient, member: Candidate, bucket: Bucket, key: str, timeout: float
) -> VerifiedStream:
    log.info("The snapshot begins", extra={"member": member.url, "key": key, "revision_at_least": member.revision})
    with etcd.maintenance(member.url) as stub:
        checked = VerifiedStream(_blobs(stub, member, timeout))
        upload(bucket, key, checked)
    return checked


def _blobs(stub: Any, member: Candidate, timeout: float) -> Iterator[bytes]:
    left = 1
    try:
        for piece in stub.Snapshot(rpc.SnapshotRequest(), timeout=timeout):
            left = piece.remaining_bytes
            yield piece.blob
    except grpc.RpcError as error:
        raise Failure(STREAM_CUT, f"{member.url} broke off: {error.code().name}: {error.details()}") from None
    if left:
        raise Failure(STREAM_CUT, f"{member.url} ended with {left} bytes to come")


def _kv_hash(etcd: SnapshotClient, member: Candidate, revision: int) -> tuple[int, int]:
    """The hash of what the snapshot holds, for a drill to compare with; 0 where the member cannot say any more."""
    try:
        with etcd.maintenance(member.url) as stub:
            response = stub.HashKV(rpc.HashKVRequest(revision=revision), timeout=HASH_TIMEOUT_SECONDS)
    except grpc.RpcError as error:
        log.warning("No hash of this revision", extra={"revision": revision, "error": str(error.details())})
        return 0, 0
    return response.hash, response.compact_revision


def apply_retention(
    bucket: Bucket, request: SnapshotRequest, owner: Owner, now: float
) -> tuple[int, list[Manifest], str]:
    """Retention and the list of what there is. The snapshot is safe by now: what fails here is told, and no more."""
    series, ours = (
        listing_prefix(request.style, request.prefix),
        partial(belongs_to_series, request.style, request.prefix),
    )
    try:
        deleted = Catalog(bucket, series, ours).prune(owner, request.schedule, request.count, request.max_age, now)
        return deleted, Catalog(bucket, series, ours).newest(owner, request.schedule, MAX_LISTED_SNAPSHOTS), ""
    except Failure as failed:
        return 0, [], f"{failed.reason}: {failed.message}"
