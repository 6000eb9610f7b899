"""The programs of a replicated application's Jobs."""

from __future__ import annotations

import argparse
import os
import shutil
import socket
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from itertools import chain
from pathlib import Path

import msgspec

from common.control.condition import timestamp
from common.replicated.api import SnapshotInfo
from common.replicated.application import DATA_DIRECTORY, Backups, Connection, ReplicatedApplication
from common.replicated.observation import JobResult
from common.snapshot import backups_program, catalog, entrypoint, list_program, listing, report, verification
from common.snapshot.backends import open_storage
from common.snapshot.copying import Copier
from common.snapshot.encryption import encrypt, key_suffix
from common.snapshot.failure import CHECKSUM_MISMATCH, PERMANENT_REASONS, Failure
from common.snapshot.jobs import SECRETS_DIRECTORY
from common.snapshot.manifest import Manifest
from common.snapshot.result import encode_with_newest
from common.snapshot.storage import HashingStream, Storage
from common.snapshot.volume_errors import translate_volume_errors

STARTUP_TIMEOUT_SECONDS = 60.0
_PERMANENT = PERMANENT_REASONS | {backups_program.SNAPSHOT_MISSING, CHECKSUM_MISMATCH, "VolumeNotEmpty"}
_RESTORED_FILE = "restored.json"


def programs(app: ReplicatedApplication, backups: Backups) -> dict[str, Callable[[Sequence[str]], int]]:
    """Return the programs by their commands."""
    stored = backups_program.BackupFormat(
        _list, _verify, Copier.snapshots, lambda storage, snapshot: verification.checked_contents(storage, snapshot.key)
    )
    name = app.operator_name
    return {
        "snapshot": partial(_snapshot_program, app, backups),
        "restore": partial(_restore_program, app, backups),
        listing.PROGRAM: lambda argv: list_program.run_list_program(list_program.list_parser(name), argv, _list),
        report.PROGRAM: lambda argv: backups_program.run_backups_program(
            backups_program.backups_parser(name), argv, stored
        ),
    }


def _parser(app: ReplicatedApplication) -> argparse.ArgumentParser:
    parser = entrypoint.snapshot_parser(app.operator_name, STARTUP_TIMEOUT_SECONDS)
    parser.add_argument("--prefix", required=True, help="key prefix of the cluster")
    return parser


def _summary(manifest: Manifest) -> SnapshotInfo:
    return SnapshotInfo(key=manifest.key, schedule=manifest.schedule, time=manifest.time, size=manifest.size)


def _snapshot_program(app: ReplicatedApplication, backups: Backups, arguments: Sequence[str]) -> int:
    parser = _parser(app)
    parser.add_argument("--host", required=True, help="host name of the cluster's Service")
    parser.add_argument("--tls", type=Path, default=f"{SECRETS_DIRECTORY}/tls", help="directory with the certificate")
    parser.add_argument("--longest", type=float, required=True, metavar="SECONDS", help="deadline of the Job")
    options = parser.parse_args(arguments)

    def start() -> Iterator[bytes]:
        chunks = iter(backups.take(Connection(options.host, app.port, options.host, options.tls)))
        return chain([next(chunks, b"")], chunks)

    def work() -> bytes:
        storage, owner = open_storage(entrypoint.bucket_config_from(options)), entrypoint.owner_from(options)
        stored = partial(catalog.Catalog, storage, f"{options.prefix}/")
        prune = partial(catalog.prune_and_list, stored, owner, options.schedule, options.count, options.max_age)
        recipients, now = storage.keyring.recipients(), time.time()
        # The pod's name keeps the keys of concurrent Jobs apart.
        name = f"{datetime.fromtimestamp(now, UTC):%Y%m%dT%H%M%SZ}-{socket.gethostname()[-5:]}.{backups.extension}"
        key = f"{options.prefix}/{name}{key_suffix(recipients)}"
        with catalog.prune_if_full(lambda: prune(time.time())):
            catalog.claim_prefix(storage, options.prefix, owner)
            with suppress(Failure):  # not every server can list the uploads of killed Jobs
                for unfinished in storage.unfinished(f"{options.prefix}/", now - options.longest):
                    storage.abort(*unfinished)
            stream = HashingStream(entrypoint.retry_failures(start, options.patience))
            size = storage.upload(key, encrypt(stream, recipients))
            catalog.verify_size(storage, key, size)
            manifest = Manifest(
                key=key,
                time=timestamp(now),
                size=size,
                sha256=stream.sha256,
                owner=owner,
                schedule=options.schedule,
                recipients=recipients or msgspec.UNSET,
            )
            catalog.write_manifest(storage, manifest)
        _, newest, warning = prune(time.time())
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
        complete = (m for m in catalog.Catalog(storage, f"{options.prefix}/").good() if options.key in ("", m.key))
        if (chosen := max(complete, key=lambda manifest: manifest.taken, default=None)) is None:
            message = f"Found no complete snapshot {options.key or 'at all'} in {storage.name}/{options.prefix}"
            raise Failure(backups_program.SNAPSHOT_MISSING, message)
        result = JobResult(bucket=storage.name, taken=_summary(chosen))
        with translate_volume_errors(options.data):
            shutil.rmtree(staging, ignore_errors=True)
            staging.mkdir()
            chunks = verification.checked_contents(storage, chosen.key)
            try:
                backups.load(chunks, staging)
            finally:
                sum(map(len, chunks))  # the checksum is verified after the last chunk, and explains a failed load
            done.write_bytes(msgspec.json.encode(result))
            os.sync()
            staging.rename(options.data)
            os.sync()
        catalog.hand_over_prefix(storage, options.prefix, entrypoint.owner_from(options))
        return result

    return entrypoint.run_restore_job(work, _PERMANENT, options.termination_log)


def _list(storage: Storage, request: list_program.ListRequest) -> list[listing.StoredSnapshot]:
    index = catalog.index_objects(storage.list_(f"{request.prefix}/"))
    found = listing.newest_first(list_program.described_snapshots(storage, index, request.prefix))
    return list(filter(None, [listing.select(found, request.select)])) if request.select else found


def _verify(
    storage: Storage, request: list_program.ListRequest, snapshots: Sequence[listing.StoredSnapshot], whole: bool
) -> Iterator[report.Check]:
    yield from verification.check_snapshots(storage, snapshots)
    if whole:
        yield from verification.check_manifests(storage, storage.list_(f"{request.prefix}/"), snapshots)
