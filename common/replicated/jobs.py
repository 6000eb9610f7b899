"""The programs of a replicated application's Jobs."""

from __future__ import annotations

import argparse
import inspect
import os
import shutil
import socket
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from itertools import chain
from pathlib import Path

import msgspec

from common.replicated import job_context
from common.replicated.api import SnapshotInfo
from common.replicated.application import DATA_DIRECTORY, Backups, ClusterContext, Connection, ReplicatedApplication
from common.replicated.observation import JobResult
from common.resources.decode import decode_spec
from common.snapshot import backups_program, catalog, entrypoint, list_program, listing, report, verification
from common.snapshot.backends import open_storage
from common.snapshot.failure import CHECKSUM_MISMATCH, PERMANENT_REASONS, Failure
from common.snapshot.jobs import SECRETS_DIRECTORY
from common.snapshot.lineage.store import hand_over_prefix
from common.snapshot.manifest import Manifest, Owner
from common.snapshot.result import encode_with_newest
from common.snapshot.storage import Storage
from common.snapshot.volume_errors import translate_volume_errors

STARTUP_TIMEOUT_SECONDS = 60.0
_PERMANENT = PERMANENT_REASONS | {backups_program.SNAPSHOT_MISSING, CHECKSUM_MISMATCH, "VolumeNotEmpty"}
_RESTORED_FILE = "restored.json"


def programs(app: ReplicatedApplication, backups: Backups) -> dict[str, Callable[[Sequence[str]], int]]:
    """Return the programs by their commands."""
    name = app.operator_name
    return {
        "snapshot": partial(_snapshot_program, app, backups),
        "restore": partial(_restore_program, app, backups),
        listing.PROGRAM: lambda argv: list_program.run_list_program(list_program.list_parser(name), argv, _list),
        report.PROGRAM: partial(backups_program.run_backups_program, name, backups_program.BackupFormat(_list)),
    }


def _parser(app: ReplicatedApplication) -> argparse.ArgumentParser:
    parser = entrypoint.snapshot_parser(app.operator_name, STARTUP_TIMEOUT_SECONDS)
    parser.add_argument("--prefix", required=True, help="key prefix of the cluster")
    return parser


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
    options = parser.parse_args(arguments)

    def start() -> Iterator[bytes]:
        chunks = _take(app, backups, options.host, options.tls)
        return chain([next(chunks, b"")], chunks)

    def work() -> bytes:
        request = entrypoint.request_from(entrypoint.UploadRequest, options, owner=_owner(options))
        storage, now = open_storage(request.place), time.time()
        name = f"{socket.gethostname()[-5:]}.{backups.extension}"  # the pod's name keeps concurrent Jobs' keys apart

        def upload() -> Manifest:
            chunks = entrypoint.retry_failures(start, options.patience)
            return catalog.upload_object(storage, request, name, chunks, now)

        manifest, _, newest, warning = catalog.add_snapshot(storage, request, upload)
        result = JobResult(bucket=storage.name, taken=_summary(manifest), warning=warning)
        return encode_with_newest(result, list(map(_summary, newest)))

    return entrypoint.run_snapshot_job(work, JobResult, PERMANENT_REASONS, options.termination_log)


def _restore_program(app: ReplicatedApplication, backups: Backups, arguments: Sequence[str]) -> int:
    parser = _parser(app)
    parser.add_argument("--key", default="", help="key of the snapshot; by default the newest")
    parser.add_argument("--data", type=Path, default=DATA_DIRECTORY, help="directory to create")
    options = parser.parse_args(arguments)

    def work() -> JobResult:
        done, staging = options.data.with_name(_RESTORED_FILE), options.data.with_name("restoring")
        if options.data.exists():
            if not done.exists():
                raise Failure("VolumeNotEmpty", "The volume already has data; restore under another name")
            return msgspec.json.decode(done.read_bytes(), type=JobResult)  # an earlier pod could not report it
        storage = open_storage(entrypoint.bucket_config_from(options))
        folder = options.key.rpartition("/")[0] if options.key.startswith(f"{options.prefix}/") else options.prefix
        complete = (m for m in catalog.Catalog.directly_under(storage, folder).good() if options.key in ("", m.key))
        if (chosen := max(complete, key=lambda manifest: manifest.taken, default=None)) is None:
            message = f"Found no complete snapshot {options.key or 'at all'} in {storage.name}/{options.prefix}"
            raise Failure(backups_program.SNAPSHOT_MISSING, message)
        result = JobResult(bucket=storage.name, taken=_summary(chosen))
        with translate_volume_errors(options.data):
            shutil.rmtree(staging, ignore_errors=True)
            staging.mkdir()
            chunks = verification.checked_contents(storage, chosen.key)
            try:
                _load(app, backups.load, chunks, staging)
            finally:
                sum(map(len, chunks))  # the checksum is verified after the last chunk, and explains a failed load
            done.write_bytes(msgspec.json.encode(result))
            os.sync()
            staging.rename(options.data)
            os.sync()
        hand_over_prefix(storage, options.prefix, _owner(options))
        return result

    return entrypoint.run_restore_job(work, _PERMANENT, options.termination_log)


def _list(storage: Storage, request: list_program.ListRequest) -> list[listing.StoredSnapshot]:
    index = catalog.index_objects(list(storage.scan(f"{request.prefix}/", recursive=False)))
    found = listing.newest_first(list_program.described_snapshots(storage, index, request.prefix))
    return list(filter(None, [listing.select(found, request.select)])) if request.select else found
