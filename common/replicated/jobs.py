"""The programs of a replicated application's Jobs."""

from __future__ import annotations

import argparse
import inspect
import os
import re
import shutil
import socket
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from itertools import chain
from pathlib import Path

import msgspec

from common.features.backups.formats import listing, report
from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.formats.report import SNAPSHOT_MISSING
from common.features.backups.formats.result import encode_with_newest
from common.features.backups.lineage import messages
from common.features.backups.lineage.decision import decide_latest
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import encode_ancestry
from common.features.backups.lineage.store import hand_over_prefix, read_inventory
from common.features.backups.programs import backups_program, catalog, entrypoint, list_program, pruning, verification
from common.features.backups.programs.cleanup import snapshot_keys
from common.features.backups.programs.holds import hold_snapshot
from common.features.backups.programs.lifecycle import harmful_expiry
from common.features.backups.recovery.search import DISMISS_ANNOTATION
from common.features.backups.workloads.jobs import SECRETS_DIRECTORY
from common.replicated import job_context, refresh_volume
from common.replicated.api import SnapshotInfo
from common.replicated.application import DATA_DIRECTORY, Backups, ClusterContext, Connection, ReplicatedApplication
from common.replicated.observation import JobResult
from common.replicated.volumes import restored_bytes
from common.resources.decode import decode_spec
from common.storage.backends import open_storage
from common.storage.failure import CHECKSUM_MISMATCH, PERMANENT_REASONS, VOLUME_TOO_SMALL, Failure
from common.storage.transfer.storage import Storage
from common.text import format_names, timestamp

STARTUP_TIMEOUT_SECONDS = 60.0
VOLUME_NOT_EMPTY = "VolumeNotEmpty"
_RESULT_FILE = "restored.json"
_INCOMPLETE = "restoring"
Load = Callable[[Iterator[bytes], Path], None]
_POD_SUFFIX = "[bcdfghjklmnpqrstvwxz2456789]{5}"
"""What Kubernetes appends to a generated name."""
_PERMANENT = PERMANENT_REASONS | {SNAPSHOT_MISSING, CHECKSUM_MISMATCH, VOLUME_NOT_EMPTY}


def programs(app: ReplicatedApplication, backups: Backups) -> dict[str, Callable[[Sequence[str]], int]]:
    """Return the programs by their commands."""
    name = app.operator_name
    return {
        "snapshot": partial(_snapshot_program, app, backups),
        "restore": partial(_restore_program, app, backups),
        "refresh": partial(_refresh_program, app),
        listing.PROGRAM: lambda argv: list_program.run_list_program(list_program.list_parser(name), argv, _list),
        report.PROGRAM: partial(backups_program.run_backups_program, name, backup_format(backups)),
    }


def backup_format(backups: Backups) -> backups_program.BackupFormat:
    """Return how the application's snapshots are listed, verified, copied and deleted."""
    return backups_program.BackupFormat(_list, pruning=pruning.PruneFormat(partial(_removable, backups)))


def _parser(app: ReplicatedApplication) -> argparse.ArgumentParser:
    parser = entrypoint.snapshot_parser(app.operator_name, STARTUP_TIMEOUT_SECONDS)
    parser.add_argument("--prefix", required=True, help="key prefix of the cluster")
    return parser


def _parse(parser: argparse.ArgumentParser, arguments: Sequence[str]) -> argparse.Namespace:
    """A newer operator may put options in the environment that this image does not know."""
    known, _ = parser.parse_known_args([*arguments, *job_context.arguments(os.environ)])
    return parser.parse_args(arguments, known)


@contextmanager
def _cluster_context(app: ReplicatedApplication) -> Iterator[ClusterContext]:
    """Yield what the operator has passed to the Job, and keep the credentials out of its result and its log."""
    spec, _ = decode_spec(app.kind, msgspec.json.decode(os.environ.get(job_context.SPEC_VARIABLE, "{}")))
    paths = msgspec.json.decode(os.environ.get(job_context.CREDENTIALS_VARIABLE, "{}"), type=dict[str, str])
    credentials = {name: Path(path).read_bytes().decode(errors="replace") for name, path in paths.items()}
    context = ClusterContext(spec=spec, credentials=credentials)
    try:
        yield context
    except Failure as failure:
        raise Failure(failure.reason, context.mask(failure.message)) from None
    except Exception as error:
        if context.mask(str(error)) == str(error):
            raise
        raise Failure("Unexpected", context.mask(f"{type(error).__name__}: {error}")) from None


def _take(app: ReplicatedApplication, backups: Backups, host: str, tls: Path) -> Iterator[bytes]:
    with _cluster_context(app) as context:
        yield from backups.take(
            Connection(host, app.port, host, tls, spec=context.spec, credentials=context.credentials)
        )


def _load(app: ReplicatedApplication, load: Callable[..., None], chunks: Iterator[bytes], directory: Path) -> None:
    with _cluster_context(app) as context:
        if _requires_context(load):
            load(chunks, directory, context)
        else:
            load(chunks, directory)


def _requires_context(load: Callable[..., None]) -> bool:
    try:
        inspect.signature(load, follow_wrapped=False).bind("chunks", "directory")
    except TypeError:
        return True
    return False


def _owner(options: argparse.Namespace) -> Owner:
    return entrypoint.owner_from(options, os.environ.get(job_context.DATA_ID_VARIABLE, ""))


def _summary(manifest: Manifest) -> SnapshotInfo:
    return SnapshotInfo(key=manifest.key, schedule=manifest.schedule, time=manifest.time, size=manifest.size)


def _snapshot_program(app: ReplicatedApplication, backups: Backups, arguments: Sequence[str]) -> int:
    parser = _parser(app)
    parser.add_argument("--host", required=True, help="host name of the cluster's Service")
    parser.add_argument("--tls", type=Path, default=f"{SECRETS_DIRECTORY}/tls", help="directory with the certificate")
    parser.add_argument("--longest", type=float, required=True, metavar="SECONDS", help="deadline of the Job")
    options = _parse(parser, arguments)

    def start() -> Iterator[bytes]:
        chunks = _take(app, backups, options.host, options.tls)
        return chain([next(chunks, b"")], chunks)

    def work() -> bytes:
        request = entrypoint.request_from(entrypoint.UploadRequest, options, owner=_owner(options))
        storage = open_storage(request.place)
        now = time.time()
        name = f"{socket.gethostname()[-5:]}.{backups.extension}"  # the pod's name keeps concurrent Jobs' keys apart

        def upload() -> Manifest:
            chunks = entrypoint.retry_failures(start, options.startup_timeout)
            return catalog.upload_object(storage, request, name, chunks, now)

        names = rf"{_POD_SUFFIX}\.{re.escape(backups.extension)}|{re.escape(name)}"
        manifest, _, newest, warning = catalog.add_snapshot(storage, request, upload, names=names)
        expiry = harmful_expiry(storage, request.prefix)
        result = JobResult(bucket=storage.name, taken=_summary(manifest), warning=warning, expiry=expiry)
        return encode_with_newest(result, list(map(_summary, newest)))

    return entrypoint.run_snapshot_job(work, JobResult, PERMANENT_REASONS, options.termination_log)


def _restore_program(app: ReplicatedApplication, backups: Backups, arguments: Sequence[str]) -> int:
    parser = _parser(app)
    parser.add_argument("--key", default="", help="key of the snapshot; by default the newest")
    parser.add_argument("--data", type=Path, default=DATA_DIRECTORY, help="directory to create")
    parser.add_argument("--no-hold", action="store_true", help="do not protect the snapshot from retention")
    parser.add_argument("--max-volume-bytes", type=int, default=0, metavar="BYTES", help="how far the volume can grow")
    parser.add_argument("--refresh", default="", metavar="ID", help="restore beside the data, for a later swap")
    options = _parse(parser, arguments)
    load = partial(_load, app, backups.load)
    if options.refresh:
        stage = partial(_stage, options, _owner(options), load)
        return entrypoint.run_restore_job(stage, _PERMANENT | {VOLUME_TOO_SMALL}, options.termination_log)
    work = partial(_restore, options, _owner(options), load)
    return entrypoint.run_restore_job(work, _PERMANENT, options.termination_log)


def _refresh_program(app: ReplicatedApplication, arguments: Sequence[str]) -> int:
    steps = {"swap": refresh_volume.swap, "discard": refresh_volume.discard}
    parser = argparse.ArgumentParser(prog=f"{app.operator_name} refresh")
    parser.add_argument("step", choices=steps, help="what to do with the data that `restore --refresh` has written")
    parser.add_argument("--id", required=True, help="ID of the refresh")
    parser.add_argument("--data", type=Path, default=DATA_DIRECTORY, help="directory with the member's data")
    entrypoint.add_termination_log_option(parser)
    options = parser.parse_args(arguments)

    def work() -> JobResult:
        with refresh_volume.locked(options.data):
            steps[options.step](options.data, options.id)
        return JobResult()

    return entrypoint.run_restore_job(work, _PERMANENT, options.termination_log)


def _list(storage: Storage, request: list_program.ListRequest) -> list[listing.StoredSnapshot]:
    found = _stored_snapshots(storage, request.prefix)
    if request.select == listing.LATEST:
        sources = decide_latest(read_inventory(storage, request.prefix, found), request.owner_uid).sources
        return [source.newest for source in sources[:1]]
    return list(filter(None, [listing.select_snapshot(found, request.select)])) if request.select else found


def _stored_snapshots(storage: Storage, folder: str) -> list[StoredSnapshot]:
    """Return the snapshots in one folder, newest first."""
    index = catalog.index_objects(list(storage.scan(f"{folder}/", recursive=False)))
    return listing.newest_first(list_program.described_snapshots(storage, index, folder))


def _removable(backups: Backups, storage: Storage, prefix: str) -> Iterator[pruning.Removable]:
    ours = snapshot_keys(prefix, rf"[^/]+\.{re.escape(backups.extension)}")
    return pruning.removable_snapshots(storage, prefix, lambda manifest: ours(manifest.key) and not manifest.revision)


def _restore(options: argparse.Namespace, owner: Owner, load: Load) -> JobResult:
    """Fill the data directory, or report the restore that has filled it. Raises Failure."""
    with refresh_volume.locked(options.data):
        if options.data.exists():
            return _earlier_result(options.data)
        storage = open_storage(entrypoint.bucket_config_from(options))
        snapshot, result = _select(storage, options, owner)
        if not options.no_hold:
            hold_snapshot(storage, snapshot.key)
        size = restored_bytes(options.volume_bytes, options.max_volume_bytes, snapshot)
        if size > options.volume_bytes:
            return JobResult(volume_bytes=size)
        _fill(options.data, verification.checked_contents(storage, snapshot.key), load, result)
    hand_over_prefix(storage, options.prefix, owner)
    return result


def _stage(options: argparse.Namespace, owner: Owner, load: Load) -> JobResult:
    """Restore a snapshot beside the data of a running member, and write nothing to its storage. Raises Failure."""
    with refresh_volume.locked(options.data):
        staged = refresh_volume.prepare_staging(options.data, options.refresh)
        if staged.exists():
            return _earlier_result(staged)
        shutil.rmtree(staged.with_name(_INCOMPLETE), ignore_errors=True)
        storage = open_storage(entrypoint.bucket_config_from(options))
        snapshot, result = _select(storage, options, owner)
        refresh_volume.require_room(options.data, snapshot.size or 0)
        _fill(staged, verification.checked_contents(storage, snapshot.key), load, result)
    return result


def _earlier_result(data: Path) -> JobResult:
    if not data.with_name(_RESULT_FILE).exists():
        raise Failure(VOLUME_NOT_EMPTY, "The volume already has data; restore under another name")
    return msgspec.json.decode(data.with_name(_RESULT_FILE).read_bytes(), type=JobResult)


def _select(storage: Storage, options: argparse.Namespace, owner: Owner) -> tuple[StoredSnapshot, JobResult]:
    folder = options.key.rpartition("/")[0] if options.key.startswith(f"{options.prefix}/") else options.prefix
    inventory = read_inventory(storage, folder, _stored_snapshots(storage, folder))
    warning = ""
    if options.key:
        found = [one for one in inventory.backups if one.key == options.key and one.state == listing.COMPLETE]
    else:
        decision = decide_latest(inventory)
        found = [source.newest for source in decision.sources]
        if others := [messages.describe_source(source) for source in decision.left_out]:
            warning = (
                f"The cluster does not have the data in {format_names(others, 3)} of {storage.name}/{folder}. "
                f"If you do not need it, set the annotation {DISMISS_ANNOTATION}=true."
            )
    if not found:
        message = f"Found no complete snapshot {options.key or 'at all'} in {storage.name}/{options.prefix}"
        raise Failure(SNAPSHOT_MISSING, message)
    snapshot = found[0]
    ancestry = options.ancestry
    if ancestry is None and snapshot.owner_uid != owner.uid:  # no cluster is its own ancestor
        ancestry = Lineage(inventory).ancestry_from(snapshot, timestamp(time.time()))
    return snapshot, JobResult(
        bucket=storage.name,
        taken=SnapshotInfo(key=snapshot.key, schedule=snapshot.schedule, time=snapshot.time, size=snapshot.size or 0),
        warning=warning,
        ancestry=encode_ancestry(ancestry) or "",
    )


def _load_verified(chunks: Iterator[bytes], directory: Path, load: Load) -> None:
    """Raise the error of the download, even if the application has caught it or got it in another thread."""
    errors: list[BaseException] = []

    def watched() -> Iterator[bytes]:
        while True:
            try:
                chunk = next(chunks, None)
            except BaseException as error:
                errors.append(error)
                raise
            if chunk is None:
                return
            yield chunk

    try:
        load(watched(), directory)
    finally:
        if errors:
            raise errors[0]
        sum(map(len, chunks))  # the checksum is verified after the last chunk, and explains a failed load


def _fill(data: Path, chunks: Iterator[bytes], load: Load, result: JobResult) -> None:
    """The directory appears only when it is complete, verified and on disk."""
    staging = data.with_name(_INCOMPLETE)
    shutil.rmtree(staging, ignore_errors=True)
    staging.mkdir()
    try:
        _load_verified(chunks, staging, load)
    except Exception:
        shutil.rmtree(staging, ignore_errors=True)  # a cluster that starts without the data needs the room
        raise
    data.with_name(_RESULT_FILE).write_bytes(msgspec.json.encode(result))
    os.sync()
    staging.rename(data)
    os.sync()
