"""`python -m es_operator snapshot`: takes one snapshot and applies the retention policy."""

from __future__ import annotations

import argparse
import asyncio
import logging
import re
import socket
import time
from collections.abc import Callable, Sequence
from datetime import UTC, datetime

import msgspec
from msgspec.structs import replace

from common.sdk import Failure, format_names, timestamp
from common.sdk.backups import after_retention
from common.sdk.jobs import (
    BaseSnapshotRequest,
    Owner,
    encode_with_newest,
    harmful_expiry,
    owner_from,
    request_from,
    run_snapshot_job,
    snapshot_parser,
)
from common.sdk.recovery import Branch, in_scope, record_branch, shrinkage_warning
from common.sdk.storage import (
    OBJECT_LOCKED,
    PERMANENT_REASONS,
    SNAPSHOT_EMPTY,
    STORAGE_FULL,
    WRONG_CLUSTER,
    Storage,
    describe_locks,
)
from es_operator.api.s3_support import DESTINATION_UNSUPPORTED
from es_operator.api.versions import Version
from es_operator.backup.jobs.coverage import label_of, proven_scope, requested_indices, scope_of, with_scope
from es_operator.backup.jobs.fingerprint import Fingerprint, read_fingerprints, with_sample
from es_operator.backup.jobs.ownership import (
    HeldByNamesake,
    claim_path,
    owner_of,
    require_no_other_writer,
    successor_path,
)
from es_operator.backup.jobs.retention import last_copies, locked_snapshots, lost_indices, snapshots_to_delete
from es_operator.backup.jobs.schedule_record import ScheduleRecord, write_record
from es_operator.backup.observation import SnapshotEntry, SnapshotResult
from es_operator.client.restore_target import read_inventory
from es_operator.client.snapshots import PLUGIN_MISSING, SnapshotClient, SnapshotInfo
from es_operator.repositories.jobs.repository import (
    CONNECT_TIMEOUT_SECONDS,
    KEY_PROPAGATION_SECONDS,
    await_snapshot,
    connect_when_ready,
    ensure_repository,
    has_mounted_credentials,
    repository_settings,
    retry_while_busy,
)
from es_operator.repositories.jobs.storage_errors import SNAPSHOT_FAILED, SNAPSHOT_PARTIAL, with_remedy
from es_operator.restore.observation import Inventory, is_user_index
from es_operator.restore.selection import part_of

log = logging.getLogger(__name__)
OLDEST_WITH_METADATA = Version(7, 3, 0)
PERMANENT_FAILURES = PERMANENT_REASONS | {
    PLUGIN_MISSING,
    SNAPSHOT_EMPTY,
    SNAPSHOT_PARTIAL,
    DESTINATION_UNSUPPORTED,
}


class SnapshotRequest(BaseSnapshotRequest, frozen=True, kw_only=True):
    """The parameters of one snapshot run."""

    host: str
    base_path: str
    repository: str
    client: str = ""
    """The S3 client in the nodes' keystore; empty to use the nodes' own cloud identity."""
    label: str = ""
    """The suffix of the snapshot name: the name of the schedule or of the ElasticsearchSnapshot."""
    run: str = ""
    """The Job's name, by which a replacement pod finds the snapshot in progress."""
    style: str = "plain"
    indices: tuple[str, ...] = ()
    only_repository: bool = False
    """Verify the repository without taking a snapshot."""
    cluster_id: str = ""
    """The UUID to expect. The Job of a deleted cluster can reach its replacement through the same Service."""
    volumes: tuple[tuple[str, int], ...] = ()
    """The largest volume of each node set that has outgrown its spec, in bytes."""


async def run_backup(
    request: SnapshotRequest, clock: Callable[[], float] = time.time, timeout: float = CONNECT_TIMEOUT_SECONDS
) -> tuple[SnapshotResult, list[SnapshotEntry]]:
    """Connect, record the owner of the bucket path and take the snapshot. Raises Failure."""
    async with connect_when_ready(request.host, timeout) as (snapshots, identity):
        if request.cluster_id not in ("", identity):
            message = f"{request.host} is cluster {identity}, but this Job was created for {request.cluster_id}"
            raise Failure(WRONG_CLUSTER, f"{message}. Take another snapshot.")
        owner = replace(request.owner, cluster_id=identity)
        path, bucket = await asyncio.to_thread(claim_repository, request, owner)
        return await take_snapshot(snapshots, replace(request, base_path=path), owner, clock, bucket)


def claim_repository(request: SnapshotRequest, owner: Owner) -> tuple[str, Storage | None]:
    """Claim the base path or, if an earlier cluster of this name has it, a folder below it. Raises Failure."""
    path = request.base_path
    try:
        bucket = claim_path(request.place, path, request.client, owner)
    except HeldByNamesake:
        path = successor_path(path, owner.cluster_id)
        bucket = claim_path(request.place, path, request.client, owner)
    if bucket is not None and request.ancestry is not None:
        record_branch(bucket, path, Branch(owner=owner, ancestry=request.ancestry))
    return path, bucket


async def take_snapshot(
    snapshots: SnapshotClient,
    request: SnapshotRequest,
    owner: Owner,
    clock: Callable[[], float],
    bucket: Storage | None = None,
) -> tuple[SnapshotResult, list[SnapshotEntry]]:
    """Take a snapshot and apply retention. Return the result and the newest snapshots of the schedule.

    Without the `bucket`, in which the path is claimed, its snapshots tell whether another cluster writes there.
    """
    if all(term.startswith("-") for term in scope_of(request.indices)):  # the server would exclude them from nothing
        request = replace(request, indices=("*", *request.indices))
    settings = repository_settings(request.place, request.base_path, request.client)
    await ensure_repository(
        snapshots, request.repository, settings, KEY_PROPAGATION_SECONDS, provider=request.place.provider
    )
    resumed = None if request.only_repository else await _unfinished_snapshot(snapshots, request)
    earlier = await snapshots.list_(request.repository, details=False)
    if bucket is None and resumed is None:
        await _require_own_repository(snapshots, request, earlier, owner)
    base = SnapshotResult(bucket=request.place.bucket, repository=request.repository)
    if request.only_repository:
        return base, []
    try:
        name = resumed or await _start_snapshot(snapshots, request, owner, clock(), earlier)
        done = await await_snapshot(snapshots, request.repository, name)
    except Failure as failed:
        if (full := await _as_full_bucket(failed, snapshots, request.repository)) is None:
            raise
        deleted, _, warning = await _apply_retention(snapshots, request, owner, clock(), bucket)
        raise after_retention(full, deleted, warning) from None
    deleted, newest, warning = await _apply_retention(snapshots, request, owner, clock(), bucket)
    if bucket is not None and request.style != "2017":
        unrecorded = await asyncio.to_thread(
            write_record, bucket, request.base_path, _record(request, done, earlier, owner)
        )
        warning = warning or unrecorded
    if (incomplete := _failure_of(done)) is not None:
        explained = with_remedy(incomplete)
        raise after_retention(explained, deleted, warning) if explained.reason == STORAGE_FULL else incomplete
    await _require_contents(snapshots, request, owner, done)
    log.info("Snapshot completed", extra={"snapshot": name, "bytes": done.size, "indices": len(done.indices)})
    expiry = "" if bucket is None else await asyncio.to_thread(harmful_expiry, bucket, request.base_path, "")
    return replace(base, taken=snapshot_entry(done), deleted=deleted, warning=warning, expiry=expiry), newest


async def _require_own_repository(
    snapshots: SnapshotClient, request: SnapshotRequest, earlier: Sequence[SnapshotInfo], owner: Owner
) -> None:
    """Another cluster's repository must not stay registered, or a safety snapshot would be written to it."""
    try:
        require_no_other_writer(earlier, request.base_path, owner)
    except Failure:
        await snapshots.unregister(request.repository)
        raise


def _record(
    request: SnapshotRequest, done: SnapshotInfo, earlier: Sequence[SnapshotInfo], owner: Owner
) -> ScheduleRecord:
    alike = (one for one in earlier if request.schedule and label_of(one.snapshot) == request.schedule)
    return ScheduleRecord(
        snapshot=done.snapshot,
        schedule=request.schedule,
        scope=proven_scope(done, scope_of(request.indices)),
        volumes=request.volumes,
        complete=done.state == "SUCCESS",
        secured=has_mounted_credentials(),
        namesakes=tuple(one.snapshot for one in alike if not belongs_to_schedule(one, request, owner)),
    )


async def _require_contents(
    snapshots: SnapshotClient, request: SnapshotRequest, owner: Owner, done: SnapshotInfo
) -> None:
    """Raise Failure if a snapshot has none of the cluster's data, or a schedule has stopped saving any.

    A new cluster has none, and that is no failure. Nor is a snapshot of internal indices that were asked for.
    """
    internal = [term for term in scope_of(request.indices) if not is_user_index(term)]
    if not done.empty or any(in_scope(part_of(index, done.data_streams), internal) for index in done.indices):
        return
    live = (await read_inventory(snapshots, features=False)).indices
    if unsaved := sorted(name for name, index in live.items() if is_user_index(name) and index.created < done.taken):
        raise Failure(
            SNAPSHOT_EMPTY,
            f"Snapshot {done.snapshot} has none of your indices, although the cluster has {format_names(unsaved)}. "
            f"Correct `indices`, which is {','.join(scope_of(request.indices))}, or open them if they are closed.",
        )
    for one in reversed(await snapshots.list_(request.repository)):
        if one.state == "SUCCESS" and not one.empty and belongs_to_schedule(one, request, owner):
            raise Failure(
                SNAPSHOT_EMPTY,
                f"Snapshot {done.snapshot} has none of your indices, unlike {one.snapshot}. Restore them, or correct "
                "the schedule's indices. If they were deleted on purpose, rename the schedule.",
            )


async def _as_full_bucket(failed: Failure, snapshots: SnapshotClient, repository: str) -> Failure | None:
    """Return the failure if a full bucket caused it.

    A snapshot whose final metadata cannot be written disappears without a reason, so the nodes try another write.
    """
    if failed.reason == SNAPSHOT_FAILED:
        try:
            await snapshots.verify(repository)
        except Failure as refused:
            failed = refused
    explained = with_remedy(failed)
    return explained if explained.reason == STORAGE_FULL else None


async def _unfinished_snapshot(snapshots: SnapshotClient, request: SnapshotRequest) -> str | None:
    """Return the name of the running snapshot that an earlier pod of this Job started."""
    for left in await snapshots.list_(request.repository, "_current"):
        if request.run and (left.metadata or {}).get("run") == request.run:
            return left.snapshot
    return None


async def _start_snapshot(
    snapshots: SnapshotClient, request: SnapshotRequest, owner: Owner, now: float, earlier: Sequence[SnapshotInfo]
) -> str:
    """Start a snapshot and return its name."""
    name = snapshot_name(request, now)
    body: dict[str, object] = {
        "indices": ",".join(request.indices) or "*",
        "ignore_unavailable": True,
        # Save the available shards even if some are missing. The run then fails and lists the missing ones.
        "partial": True,
        "include_global_state": True,
    }
    if snapshots.version.api >= OLDEST_WITH_METADATA:
        live = await read_inventory(snapshots, features=False)
        metadata = {"owner": owner.uid, "cluster": owner.cluster_id, "schedule": request.schedule, "run": request.run}
        metadata = with_scope(metadata, request.indices, live, lost_indices(earlier, owner, live))
        body["metadata"] = with_sample(metadata, await _fingerprints(snapshots, request, live), live, name)
    await retry_while_busy(lambda: snapshots.start(request.repository, name, body))
    return name


async def _fingerprints(snapshots: SnapshotClient, request: SnapshotRequest, live: Inventory) -> dict[str, Fingerprint]:
    """A cluster that is too busy for its statistics needs its snapshot all the more."""
    try:
        found = await read_fingerprints(snapshots)
    except Failure as failed:
        log.warning("Cannot record the indices for a drill", extra={"error": str(failed)})
        return {}
    return {
        name: found[name] for name in requested_indices(request.indices, live) if name in found and is_user_index(name)
    }


def snapshot_name(request: SnapshotRequest, now: float) -> str:
    """Return a name that sorts by time. Elasticsearch requires lowercase names."""
    moment = datetime.fromtimestamp(now, UTC)
    if request.style == "2017":
        return f"snapshot_{moment:%Y-%m-%d-%H-%M-%S}"
    return f"{moment:%Y%m%dt%H%M%Sz}-{request.label}"


def _failure_of(done: SnapshotInfo) -> Failure | None:
    """Return None if the snapshot succeeded. PARTIAL is a failure: its missing shards cannot be restored."""
    if done.state == "SUCCESS":
        return None
    lost = "; ".join(f"{f.index}[{f.shard_id}]: {f.reason}" for f in done.failures[:5])
    if done.state == "PARTIAL":
        shards = done.shards
        return Failure(
            SNAPSHOT_PARTIAL, f"Snapshot {done.snapshot} lacks {shards.failed} of {shards.total} shards: {lost}"
        )
    return Failure(SNAPSHOT_FAILED, f"Snapshot {done.snapshot} ended as {done.state}: {done.reason or lost}")


def snapshot_entry(one: SnapshotInfo) -> SnapshotEntry:
    """Summarize a snapshot for the termination message."""
    metadata = one.metadata or {}
    partial = "unsaved" in metadata and metadata.get("indices") != "*"  # long patterns are not recorded
    return SnapshotEntry(one.snapshot, timestamp(one.taken), len(one.indices), one.size, one.version, partial)


async def _apply_retention(
    snapshots: SnapshotClient, request: SnapshotRequest, owner: Owner, now: float, bucket: Storage | None
) -> tuple[int, list[SnapshotEntry], str]:
    """Delete expired snapshots one at a time. Return their number, the snapshots kept, and any error as a warning."""
    try:
        found = await snapshots.list_(request.repository)
        owned = [s for s in found if belongs_to_schedule(s, request, owner)]
        good = [s for s in owned if s.state == "SUCCESS"]
        gone = snapshots_to_delete(owned, request.count, request.max_age, now)
        live = await read_inventory(snapshots, features=False)
        needed = last_copies(found, owned, live, owner, request.released_until)
        gone = [one for one in gone if not any(piece.backup.info is one for piece in needed)]
        locks = await asyncio.to_thread(locked_snapshots, bucket, request.base_path, gone, now) if bucket else {}
        gone = [one for one in gone if one.snapshot not in locks]
        for one in gone:
            await retry_while_busy(lambda name=one.snapshot: snapshots.delete(request.repository, name))  # type: ignore[misc]
        kept = [snapshot_entry(s) for s in reversed(good) if s not in gone]
        locked = f"{OBJECT_LOCKED}: {describe_locks(locks)}" if locks else ""
        return len(gone), kept, shrinkage_warning(needed) or locked
    except Failure as failed:
        return 0, [], str(with_remedy(failed))


def belongs_to_schedule(one: SnapshotInfo, request: SnapshotRequest, owner: Owner) -> bool:
    """Whether this schedule of this cluster took the snapshot. Retention never deletes any other snapshot."""
    if one.metadata is not None:
        theirs = owner_of(one)
        return theirs is not None and owner.is_same(theirs) and one.metadata.get("schedule") == request.schedule != ""
    if request.style == "2017":
        return re.fullmatch(r"snapshot_\d{4}(-\d\d){5}", one.snapshot) is not None
    pattern = r"\d{8}t\d{6}z-" + re.escape(request.label)
    return re.fullmatch(pattern, one.snapshot) is not None and bool(request.schedule)


def main(arguments: Sequence[str]) -> int:
    """Take one snapshot, write the result to the termination message, and return the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        return encode_with_newest(
            *asyncio.run(run_backup(request_from_options(options), timeout=options.startup_timeout))
        )

    return run_snapshot_job(work, SnapshotResult, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that backup/objects.py passes."""
    command = snapshot_parser("es-operator", CONNECT_TIMEOUT_SECONDS)
    add = command.add_argument
    add("--host", required=True, help="Service name or address of the cluster")
    add("--repository", required=True, metavar="NAME", help="name under which to register the repository")
    add("--base-path", default="", metavar="PATH", help="path of the repository in the bucket")
    add("--client", default="", metavar="NAME", help="S3 client in the nodes' keystore")
    add("--style", default="plain", choices=("plain", "2017"), help="snapshot name format; 2017 is the legacy API's")
    add("--index", dest="indices", action="append", default=[], metavar="PATTERN", help="indices to save (repeatable)")
    add("--only-repository", action="store_true", help="verify the repository and take no snapshot")
    add("--cluster-id", default="", metavar="UUID", help="fail if the host is another cluster")
    add("--label", default="", help="suffix of the snapshot name (default: the schedule name)")
    add(
        "--volume",
        dest="volumes",
        action="append",
        default=[],
        type=msgspec.json.Decoder(tuple[str, int]).decode,
        metavar="JSON",
        help="name of a node set and the bytes that its volumes have grown to (repeatable)",
    )
    # A pod's name is its Job's name plus a random suffix.
    add("--run", default=socket.gethostname().rpartition("-")[0], help="name of the Job, used to resume a snapshot")
    return command


def request_from_options(options: argparse.Namespace) -> SnapshotRequest:
    """Build the request from the parsed options."""
    return request_from(SnapshotRequest, options, owner=owner_from(options), label=options.label or options.schedule)
