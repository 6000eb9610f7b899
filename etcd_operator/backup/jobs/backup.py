"""Entry point of `python -m etcd_operator snapshot`: streams one snapshot to its destination and applies retention."""

from __future__ import annotations

import argparse
import logging
import time
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from functools import partial

import grpc  # type: ignore[import-untyped]
import msgspec
from aetcd import rpc
from msgspec.structs import replace

from common.sdk import Failure, timestamp
from common.sdk.jobs import (
    MANIFEST_SUFFIX,
    Catalog,
    Manifest,
    Owner,
    UploadRequest,
    abort_uploads,
    as_warning,
    expire_incomplete,
    harmful_expiry,
    owner_from,
    prune_and_list,
    prune_if_full,
    read_manifest_at,
    request_from,
    retry_failures,
    run_snapshot_job,
    snapshot_parser,
    verify_size,
    write_manifest,
)
from common.sdk.recovery import Branch, claim_prefix, record_branch
from common.sdk.storage import (
    PART_BYTES,
    PERMANENT_REASONS,
    PREFIX_TAKEN,
    STREAM_FOLDER,
    WRONG_CLUSTER,
    Storage,
    StoredObject,
    defer_sigterm,
    encrypt,
    key_suffix,
    open_storage,
    while_waiting,
)
from etcd_operator.auth.observation import ROOT
from etcd_operator.backup.jobs.guard import DEFAULT_QUOTA_BYTES, QuotaGuard
from etcd_operator.backup.jobs.keys import belongs_to_series, is_scheduled_key, listing_prefix, snapshot_key
from etcd_operator.backup.jobs.login import ETCD_REFUSED
from etcd_operator.backup.jobs.snapshot_file import STREAM_CUT, VerifiedStream, read_revision
from etcd_operator.backup.jobs.source import (
    NO_QUORUM,
    UNREACHABLE,
    WINDOW_BYTES,
    Candidate,
    SnapshotClient,
    add_client_options,
    select_member,
)
from etcd_operator.backup.result import KeyStyle, SnapshotResult, encode_snapshot_result, summarize_manifest
from etcd_operator.client.channel import is_denial
from etcd_operator.stream.jobs.format.retention import delete_partial_files, prune_segments, prune_stream_snapshots
from etcd_operator.stream.jobs.format.store import StreamStore

log = logging.getLogger(__name__)
CONNECT_TIMEOUT_SECONDS = 30.0  # covers a leader election and a newly created Service
STATUS_TIMEOUT_SECONDS = 2.0
HASH_TIMEOUT_SECONDS = 300.0
THROTTLED_CORES = 0.4
"""At full speed, a snapshot takes CPU from the member that sends it."""
MAX_PAUSE_SECONDS_PER_BYTE = 1 / (12 << 20)
"""The throttle must not stall a snapshot, because the member cannot reuse free pages until the snapshot ends."""


def main(arguments: Sequence[str]) -> int:
    """Take one snapshot, write the result to the termination message and return the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        request = request_from(SnapshotRequest, options, owner=owner_from(options))
        return encode_snapshot_result(*take_snapshot(request, timeout=options.startup_timeout))

    return run_snapshot_job(work, SnapshotResult, PERMANENT_REASONS, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that backup/objects.py generates."""
    command = snapshot_parser("etcd-operator", CONNECT_TIMEOUT_SECONDS)
    add = command.add_argument
    add_client_options(command)
    add("--prefix", required=True, help="key prefix, or the whole key with --style once")
    add("--style", default="plain", choices=("plain", "backup", "once", "2017"), help="key format (default: plain)")
    add("--longest", type=float, default=3600.0, metavar="SECONDS", help="timeout of a run (default: 3600)")
    text = "owner of the prefix before the cluster was restored and its resource recreated (repeatable)"
    add("--former-owner", dest="former_owners", action="append", default=[], metavar="UID/CLUSTER_ID", help=text)
    add("--ignore-promotion", default="", metavar="TIME", help="promotion despite which this cluster stays in use")
    add("--continuous", action="store_true", help="keep the snapshot from which the continuous backup is replayed")
    return command


class SnapshotRequest(UploadRequest, frozen=True, kw_only=True):
    """The parameters of one snapshot run."""

    endpoints: tuple[str, ...]
    tls_folder: str = ""
    server_name: str = ""
    style: KeyStyle = "plain"
    user: str = ROOT
    password_file: str = ""
    former_owners: tuple[str, ...] = ()
    quota_bytes: int = DEFAULT_QUOTA_BYTES
    ignore_promotion: str = ""
    cluster_id: str = ""
    continuous: bool = False


def claim(bucket: Storage, request: SnapshotRequest, owner: Owner) -> None:
    """Claim the prefix for the cluster that has answered, and record an ignored promotion. Raises Failure.

    A Job can outlive its resource and reach a new cluster through the same Service. Its snapshot would count as the
    newest of the old one, and retention would then delete those that have the data.
    """
    if request.cluster_id not in ("", owner.cluster_id):
        problem = f"The Service leads to etcd cluster {owner.cluster_id}, which has replaced {request.cluster_id}"
        raise Failure(WRONG_CLUSTER, f"{problem}; nothing was stored")
    claim_prefix(bucket, request.prefix, owner, request.former_owners, request.ancestry)
    record_branch(bucket, request.prefix, Branch(owner=owner, ignored_promotion=request.ignore_promotion))


def take_snapshot(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, timeout: float = CONNECT_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[Manifest]]:
    """Take a snapshot and apply retention. Raises Failure, in which case no usable snapshot was added."""
    etcd = snapshot_client(request)
    bucket = open_storage(request.place)

    def make_room() -> tuple[int, list[Manifest], str]:
        cluster_id = next((f"{member.cluster_id:x}" for member in etcd.candidates()), "")
        return apply_retention(bucket, request, replace(request.owner, cluster_id=cluster_id), clock())

    with prune_if_full(make_room):
        manifest = store_snapshot(request, etcd, bucket, clock, timeout)
    deleted, newest, warning = apply_retention(bucket, request, manifest.owner, clock())
    result = SnapshotResult(
        bucket=bucket.name,
        taken=summarize_manifest(manifest),
        hash_kv=manifest.hash_kv,
        compact_revision=manifest.compact_revision,
        deleted=deleted,
        warning=warning,
        expiry=harmful_expiry(bucket, request.prefix, STREAM_FOLDER if request.continuous else None),
    )
    return result, newest


def snapshot_client(request: SnapshotRequest, window_bytes: int = WINDOW_BYTES) -> SnapshotClient:
    """Return a client with the current contents of the request's TLS files."""
    return SnapshotClient(
        request.endpoints, request.tls_folder, request.server_name, request.user, request.password_file, window_bytes
    )


def store_snapshot(
    request: SnapshotRequest,
    etcd: SnapshotClient,
    bucket: Storage,
    clock: Callable[[], float] = time.time,
    timeout: float = CONNECT_TIMEOUT_SECONDS,
    *,
    part_bytes: int = PART_BYTES,
    tag: str = "",
    low_impact: bool = False,
) -> Manifest:
    """Upload a snapshot and its manifest. A hexadecimal `tag` makes the key unique. Raises Failure.

    With `low_impact`, the transfer is throttled and the manifest has no KV hash.
    """
    # Detect an unusable key or an unreadable bucket before putting load on etcd.
    recipients = bucket.keyring.recipients()
    existing = bucket.list_(listing_prefix(request.style, request.prefix))
    member = retry_failures(lambda: select_member(etcd.candidates()), timeout, (UNREACHABLE, NO_QUORUM))
    owner = replace(request.owner, cluster_id=f"{member.cluster_id:x}")
    abort_stale_uploads(bucket, request, clock() - request.longest)
    if request.style in ("plain", "2017"):
        claim(bucket, request, owner)
        delete_incomplete_snapshots(bucket, request, existing, clock() - request.longest)
        delete_partial_files(bucket, request.prefix, clock())
    moment = clock()
    name = f"{request.schedule}.{tag}" if tag else request.schedule
    key = snapshot_key(request.style, request.prefix, moment, member.revision, member.version, name) + key_suffix(
        recipients
    )
    before = _existing_manifest(bucket, key, owner)
    log.info("Starting the snapshot", extra={"member": member.url, "key": key, "revision_at_least": member.revision})
    with etcd.maintenance(member.url) as stub:
        guard = QuotaGuard(partial(_database_bytes, stub), request.quota_bytes)
        blobs = guard.watch(_blobs(stub, member, request.longest))
        checked = VerifiedStream(throttled(blobs) if low_impact else blobs)
        with while_waiting(guard.check):
            size = bucket.upload(key, encrypt(checked, recipients), part_bytes)
    finished = int(clock() * 1000) + 1
    if before is not None:  # the existing manifest must match the new object even if the rest of this run fails
        changed = {"size": size, "sha256": checked.sha256, "version": member.version, "hash_kv": 0}
        write_manifest(bucket, replace(before, **changed))
    revision = read_revision(bucket.ranges(key))
    verify_size(bucket, key, size)
    hash_kv, compacted = (0, 0) if low_impact else _kv_hash(etcd, member, revision)
    manifest = Manifest(
        key=key,
        time=timestamp(moment),
        size=size,
        sha256=checked.sha256,
        owner=owner,
        schedule=request.schedule,
        revision=revision,
        version=member.version,
        hash_kv=hash_kv,
        compact_revision=compacted,
        finished=finished,
        volume_bytes=request.volume_bytes or msgspec.UNSET,
        recipients=recipients or msgspec.UNSET,
    )
    write_manifest(bucket, manifest)
    log.info("Snapshot uploaded", extra={"key": key, "bytes": size, "revision": revision})
    return manifest


def abort_stale_uploads(bucket: Storage, request: SnapshotRequest, before: float) -> None:
    """Abort the uploads of killed runs of this series. Others may have a longer timeout."""
    ours = partial(belongs_to_series, request.style, request.prefix)
    abort_uploads(bucket, listing_prefix(request.style, request.prefix), before, ours)


def delete_incomplete_snapshots(
    bucket: Storage, request: SnapshotRequest, existing: Sequence[StoredObject], before: float
) -> None:
    """Delete the objects that killed runs left without a manifest, which restores and retention ignore.

    Call this only for a prefix that the cluster owns, so that another cluster's objects are never deleted.
    """
    if request.count is None and request.max_age is None:
        return
    ours = partial(is_scheduled_key, request.prefix, request.schedule)
    expire_incomplete(bucket, existing, ours, before + request.longest, request.longest)


def _existing_manifest(bucket: Storage, key: str, owner: Owner) -> Manifest | None:
    """Return the manifest that is stored for the key. Raises Failure if it belongs to another owner.

    Keys of the styles `once` and `2017` contain no timestamp, so their owner may overwrite them.
    """
    found = read_manifest_at(bucket, key + MANIFEST_SUFFIX)
    if found is None:
        return None
    if not owner.is_same(found.owner):
        theirs = f"{found.owner} ({found.owner.uid})"
        raise Failure(PREFIX_TAKEN, f"{bucket.name}/{key} is a snapshot of {theirs}; use a different key")
    return found if found.key == key else None


def throttled(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Pause between chunks while this process averages more than THROTTLED_CORES, so a slow bucket causes no pause."""
    began = time.monotonic()
    cpu_before = time.process_time()
    for chunk in chunks:
        yield chunk
        ahead = (time.process_time() - cpu_before) / THROTTLED_CORES - (time.monotonic() - began)
        time.sleep(max(0.0, min(ahead, len(chunk) * MAX_PAUSE_SECONDS_PER_BYTE)))


def _blobs(stub: rpc.MaintenanceStub, member: Candidate, timeout: float) -> Generator[bytes]:
    left = 1
    try:
        with defer_sigterm():  # a channel never closes if gRPC is interrupted before it starts the call's thread
            pieces = stub.Snapshot(rpc.SnapshotRequest(), timeout=timeout)
        for piece in pieces:
            left = piece.remaining_bytes
            yield piece.blob
    except grpc.RpcError as error:
        reason = ETCD_REFUSED if is_denial(error.details() or "") else STREAM_CUT
        raise Failure(reason, f"Stream from {member.url} failed: {error.code().name}: {error.details()}") from None
    if left:
        raise Failure(STREAM_CUT, f"The stream from {member.url} ended with {left} bytes remaining")


def _database_bytes(stub: rpc.MaintenanceStub) -> int | None:
    try:
        return int(stub.Status(rpc.StatusRequest(), timeout=STATUS_TIMEOUT_SECONDS).dbSize)
    except grpc.RpcError:
        return None


def _kv_hash(etcd: SnapshotClient, member: Candidate, revision: int) -> tuple[int, int]:
    """Return the KV hash and compact revision for drills to compare, or zeros if the member cannot provide them.

    The member applies no write while it reads its whole history for this. Source: etcd, mvcc store.hashByRev.
    """
    try:
        with etcd.maintenance(member.url) as stub:
            response = stub.HashKV(rpc.HashKVRequest(revision=revision), timeout=HASH_TIMEOUT_SECONDS)
    except grpc.RpcError as error:
        log.warning("Cannot get the KV hash", extra={"revision": revision, "error": str(error.details())})
        return 0, 0
    return response.hash, response.compact_revision


def apply_retention(
    bucket: Storage, request: SnapshotRequest, owner: Owner, now: float
) -> tuple[int, list[Manifest], str]:
    """Prune and list the snapshots. A failure is only a warning."""
    series = listing_prefix(request.style, request.prefix)
    ours = partial(belongs_to_series, request.style, request.prefix)
    catalog = partial(Catalog, bucket, series, ours)
    prune = partial(prune_and_list, catalog, owner, request.schedule, request.count, request.max_age, now)
    store = StreamStore(bucket, request.prefix)
    if request.style != "plain" or (request.count is None and request.max_age is None):
        return prune()
    # The Job prunes a continuous backup too, so that one that was turned off expires.
    try:
        if not store.timeline_ids():
            return prune()
        keep = prune_stream_snapshots(store, catalog(), request, owner, now, continuous=request.continuous)
    except Exception as error:
        _, newest, _ = prune_and_list(catalog, owner, request.schedule, None, None, now)
        return 0, newest, as_warning(error)
    deleted, newest, warning = prune(keep)
    try:
        prune_segments(store, now)
    except Exception as error:
        warning = warning or as_warning(error)
    return deleted, newest, warning
