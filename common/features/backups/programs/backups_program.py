"""The `backups` command, which scheduled copies, former locations and `triad backups` run in a Job."""

from __future__ import annotations

import argparse
import os
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

import msgspec

from common.features.backups.formats.listing import LATEST, StoredSnapshot, select_snapshot
from common.features.backups.formats.report import (
    CHECK_ACTION,
    CHECKS_SKIPPED,
    EXPIRE_RETIRED_ACTION,
    PROGRAM,
    RETIRE_ACTION,
    SNAPSHOT_MISSING,
    Check,
    CopyResult,
    Report,
)
from common.features.backups.formats.result import BaseResult, shorten
from common.features.backups.programs.cleanup import abort_uploads
from common.features.backups.programs.copy_retention import CopyRetention
from common.features.backups.programs.copying import LONGEST_RUN_SECONDS, Copier
from common.features.backups.programs.download import add_download_options, send_download, write_report
from common.features.backups.programs.entrypoint import (
    MAX_MESSAGE_LENGTH,
    add_bucket_options,
    add_termination_log_option,
    request_from,
    run_restore_job,
)
from common.features.backups.programs.expiry import EXPIRE_ACTION, ExpiryFormat, Place, add_expiry_options, expire
from common.features.backups.programs.list_program import ListRequest
from common.features.backups.programs.location_records import read_locations
from common.features.backups.programs.pruning import PRUNE_ACTIONS, PruneFormat, add_prune_options, prune_action
from common.features.backups.programs.retirement import (
    RETIREMENT_ACTIONS,
    add_retirement_options,
    expire_retired,
    record_retirement,
)
from common.features.backups.programs.storage_check import add_check_options, check_storage
from common.features.backups.programs.verification import check_manifests, check_snapshots, checked_contents
from common.storage.backends import open_storage
from common.storage.failure import PERMANENT_REASONS, STORAGE_FULL, Failure
from common.storage.transfer.storage import BucketConfig, Storage
from common.text import epoch

COPY_INCOMPLETE = "CopyIncomplete"


def verify_folder(
    storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool, folder: str = ""
) -> Iterator[Check]:
    """Check each snapshot against its manifest. `folder` is how their keys start after the prefix."""
    yield from check_snapshots(storage, snapshots)
    if whole:
        yield from check_manifests(storage, storage.list_(f"{request.prefix}/{folder}"), snapshots)


class BackupFormat(NamedTuple):
    """What an application knows about its backups. The defaults suit snapshots that are one object each."""

    list_: Callable[[Storage, ListRequest], Sequence[StoredSnapshot]]
    verify: Callable[[Storage, ListRequest, Sequence[StoredSnapshot], bool], Iterable[Check]] = verify_folder
    """Checks these snapshots and what belongs to them. With the flag, they are all that the prefix has."""
    copy: Callable[[Copier, Sequence[StoredSnapshot]], Iterable[Check]] = Copier.snapshots
    """Copies and verifies what the target lacks, and applies its retention."""
    contents: Callable[[Storage, StoredSnapshot], Iterable[bytes]] = lambda at, one: checked_contents(at, one.key)
    """Yields the file that the application's own tool reads. Raises Failure unless it is intact.

    If the snapshot has a timeline, the file includes that up to the snapshot's `revision`.
    """
    collect: Callable[[Storage, str], str] = lambda storage, prefix: ""
    """Deletes the shared objects that no snapshot of a copy needs after its retention, and returns a warning."""
    pruning: PruneFormat = PruneFormat()
    expiry: ExpiryFormat = ExpiryFormat()


def _parser(operator: str, backups: BackupFormat) -> argparse.ArgumentParser:
    """Return the parser for the options that common/cli/backup and copies/objects.py pass."""
    description = "Verify, copy, download, expire or prune backups."
    command = argparse.ArgumentParser(prog=f"{operator} {PROGRAM}", description=description)
    add = command.add_argument
    add(
        "--action",
        required=True,
        choices=(
            "verify",
            "copy",
            "download",
            "locations",
            CHECK_ACTION,
            EXPIRE_ACTION,
            *PRUNE_ACTIONS,
            *RETIREMENT_ACTIONS,
        ),
        help="what to do",
    )
    add_bucket_options(command)
    add("--prefix", default="", help="key prefix of the cluster")
    add("--select", default="", metavar="SNAPSHOT", help="verify or download only this snapshot, or the latest")
    add("--timeline", default="", metavar="ID", help="download the snapshot with this continuous backup replayed on it")
    add("--to-revision", type=int, metavar="N", help="with --timeline, the last revision to replay")
    add("--owner-uid", default="", help="UID of the cluster, if it exists")
    add("--target", default="", metavar="JSON", help="the destination of a copy")
    add("--target-prefix", default="", help="key prefix of a copy")
    add("--scheduled", action="store_true", help="report a copy in the JSON result, and fail if a check fails")
    add("--keep", dest="count", type=int, help="maximum number of each schedule's snapshots in the copy")
    add("--max-age", type=float, metavar="SECONDS", help="delete a copy's snapshots this much older than its newest")
    add(
        "--released-until",
        type=epoch,
        default=0.0,
        metavar="TIME",
        help="let irreplaceable snapshots expire until then",
    )
    add_download_options(command)
    add_prune_options(command)
    add_retirement_options(command)
    add_expiry_options(command)
    add_check_options(command)
    backups.expiry.add_options(command)
    add_termination_log_option(command)
    return command


def run_backups_program(operator: str, backups: BackupFormat, arguments: Sequence[str]) -> int:
    """Write the report to stdout and a failure to the termination message, and return the exit code."""
    options = _parser(operator, backups).parse_args(arguments)

    def work() -> BaseResult:
        request = request_from(ListRequest, options)
        storage = open_apart(request.place)
        if options.action == "locations":
            return read_locations(storage, request.prefix)
        if options.action == EXPIRE_ACTION:
            return _expire(backups, storage, request, options)
        if options.action == RETIRE_ACTION:
            return record_retirement(storage, options)
        snapshots = backups.list_(storage, request)
        if options.action == CHECK_ACTION:
            return check_storage(storage, snapshots, options)
        if options.action == EXPIRE_RETIRED_ACTION:
            return expire_retired(backups.pruning, storage, snapshots, options)
        if options.action in PRUNE_ACTIONS:
            return write_report(prune_action(backups.pruning, storage, snapshots, options))
        if options.action == "copy" and options.scheduled:
            return _scheduled_copy(backups, _copier(storage, request, options), snapshots, options)
        if options.action == "verify":
            report = Report(checks=tuple(backups.verify(storage, request, snapshots, not request.select)))
        elif options.action == "copy" and snapshots:
            report = _copy(backups, _copier(storage, request, options), snapshots)
        else:
            report = _download(
                backups, storage, select_snapshot(snapshots, request.select or LATEST), snapshots, options
            )
        if not report.checks:
            requested = f"snapshot {request.select}" if request.select not in ("", LATEST) else "snapshots"
            raise Failure(SNAPSHOT_MISSING, f"Found no {requested} in {storage.name}/{request.prefix}")
        return write_report(report)

    return run_restore_job(work, PERMANENT_REASONS, options.termination_log)


def open_apart(config: BucketConfig) -> Storage:
    """Open a destination, and undo the variables with which S3's client finds its Secret, as a copy has two."""
    environment = dict(os.environ)
    try:
        return open_storage(config)
    finally:
        for name in os.environ.keys() - environment.keys():
            del os.environ[name]
        os.environ.update(environment)


def _target(options: argparse.Namespace) -> BucketConfig:
    config = msgspec.json.decode(options.target, type=BucketConfig)
    return msgspec.structs.replace(config, encryption_keys=options.encryption_keys)


def _expire(backups: BackupFormat, storage: Storage, request: ListRequest, options: argparse.Namespace) -> BaseResult:
    newer = ListRequest(place=_target(options), prefix=options.target_prefix)
    target = open_apart(newer.place)
    former = Place(storage, request.prefix, partial(backups.list_, storage, request))
    current = Place(target, newer.prefix, partial(backups.list_, target, newer))
    return expire(backups.expiry, former, current, options)


def _copier(source: Storage, request: ListRequest, options: argparse.Namespace) -> Copier:
    retention = request_from(CopyRetention, options)
    return Copier(source, request.prefix, open_apart(_target(options)), options.target_prefix, retention)


def _copy(
    backups: BackupFormat, copier: Copier, snapshots: Sequence[StoredSnapshot], *, scheduled: bool = False
) -> Report:
    copier.claim(scheduled=scheduled)
    try:
        checks = list(backups.copy(copier, snapshots))
    except Failure as failed:
        if failed.reason == STORAGE_FULL:
            _collect(backups, copier)
        raise
    finally:
        copier.stopped = True
    if all(check.result != "Failed" for check in checks):
        copier.marker.set_verified()
    _collect(backups, copier)
    return Report(checks=(*copier.passed, *checks), copied=copier.copied, present=copier.present, size=copier.size)


def _collect(backups: BackupFormat, copier: Copier) -> None:
    abort_uploads(copier.target, f"{copier.target_prefix}/", time.time() - LONGEST_RUN_SECONDS)
    with copier.cleaning_up():
        if copier.retention.is_limited and (warning := backups.collect(copier.target, copier.target_prefix)):
            copier.warnings.append(warning)


def _scheduled_copy(
    backups: BackupFormat, copier: Copier, snapshots: Sequence[StoredSnapshot], options: argparse.Namespace
) -> CopyResult:
    """A source without snapshots is new if the copy has none either. Otherwise it has lost them."""
    checks = _copy(backups, copier, snapshots, scheduled=True).checks if snapshots else ()
    if failed := [check for check in checks if check.result == "Failed"]:
        raise Failure(COPY_INCOMPLETE, f"{len(failed)} of {len(checks)} checks failed. {_describe(failed)}")
    copies = backups.list_(copier.target, ListRequest(place=_target(options), prefix=copier.target_prefix))
    if copies and not snapshots:
        problem = f"{copier.source.name}/{copier.prefix} no longer has snapshots"
        raise Failure(SNAPSHOT_MISSING, f"{problem}. The copy keeps its {len(copies)}; take a snapshot")
    warnings = list(copier.warnings)
    if skipped := [check for check in checks if check.result == "Skipped"]:
        warnings.insert(0, f"{CHECKS_SKIPPED}: {_describe(skipped)}")
    newest = select_snapshot(copies, LATEST)
    return CopyResult(newest=newest.time if newest else "", warning=shorten("; ".join(warnings), MAX_MESSAGE_LENGTH))


def _describe(checks: Iterable[Check]) -> str:
    return "; ".join(f"{check.name}: {check.message}" for check in checks)


def _download(
    backups: BackupFormat,
    storage: Storage,
    chosen: StoredSnapshot | None,
    snapshots: Sequence[StoredSnapshot],
    options: argparse.Namespace,
) -> Report:
    if chosen is None:
        return Report()
    desired = chosen
    details = f"taken at {chosen.time}"
    if options.timeline:
        desired = msgspec.structs.replace(chosen, timeline=options.timeline, revision=options.to_revision)
        details += f", with timeline {options.timeline} up to revision {options.to_revision}"
    sent = send_download(options, backups.contents(storage, desired))
    others = (Check(one.name, "Skipped", "Another shard; download it too") for one in snapshots if one != chosen)
    return msgspec.structs.replace(sent, checks=(Check(chosen.name, "OK", details), *others))
