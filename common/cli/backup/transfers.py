"""`triad backups verify`, `copy` and `download`. Each runs a Job, and prints its checks."""

from __future__ import annotations

import hashlib
import os
import secrets
import tempfile
import time
from collections.abc import Mapping
from contextlib import AbstractContextManager, closing, suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import IO, Any

import msgspec
from kubernetes.stream.ws_client import PortForward

from common.cli import terminal, units
from common.cli.api import Api
from common.cli.backup.bucket import BucketJob, bucket_job
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.former import continuous_places, find_snapshot
from common.cli.backup.most_recent import find_most_recent
from common.cli.backup.places import (
    choose_place,
    find_places,
    parse_destination,
    url_of,
    with_former_places,
)
from common.cli.errors import FAILED, USAGE, CommandError
from common.cli.features.backup import Place, Subject, destination_fields
from common.cli.terminal import Part, Styled
from common.cli.tunnel import open_stream
from common.features.backups.api import Destination
from common.features.backups.copies.objects import copy_options, identity_conflict
from common.features.backups.formats.listing import LATEST
from common.features.backups.formats.report import DOWNLOAD_PORT, FRAME_HEADER_BYTES, PROGRAM, Report
from common.features.backups.one_time.target import RecoveryTarget
from common.kube.errors import ApiError
from common.storage.backends.volume import publish_new

DEFAULT_TIMEOUT_SECONDS = 6 * 3600.0
RECONNECT_SECONDS = 0.2
_STYLES = {"OK": "green", "Failed": "red", "Skipped": "yellow"}


@dataclass(frozen=True)
class Transfer:
    """What the subcommands share."""

    api: Api
    subject: Subject
    flags: DestinationFlags
    image: str
    timeout: float
    output: str | None

    def source(self) -> Place:
        """Return the destination to read."""
        return choose_place(self.subject, find_places(self.api, self.subject, former=True), self.flags)

    def continuous_sources(self, point: RecoveryTarget) -> list[Place]:
        """Return the destination whose continuous backup to read, and the former ones that may have this point."""
        return continuous_places(self.api, self.subject, self.flags, point)

    def download_source(self, snapshot: str) -> tuple[Place, dict[str, object]]:
        """Return the destination of a download, and the options that select its data there."""
        subject = self.subject
        if snapshot not in ("", LATEST):
            known = find_places(self.api, subject, former=True)
            places = with_former_places(subject, choose_place(subject, known, self.flags), known, self.flags)
            place = find_snapshot(self.api, subject, places, snapshot, self.image).place if places[1:] else places[0]
            return place, {"select": snapshot}
        found = find_most_recent(self.api, subject, self.flags, self.image, snapshot_only=snapshot == LATEST)
        for data in found.listing.left_out:
            terminal.note(f"The download leaves out {data}")
        if found.warning:
            terminal.note(f"Warning: {found.warning}")
        if found.point is None:
            return found.place, {"select": LATEST}
        replay = {"timeline": found.point.timeline, "to-revision": found.point.revision}
        return found.place, {"select": found.listing.snapshots[0].key, **replay}

    def job(
        self,
        place: Place,
        query: Mapping[str, object],
        target: Destination | None = None,
        *,
        program: str = PROGRAM,
        scratch: bool = False,
    ) -> AbstractContextManager[BucketJob]:
        """Return the context manager of the running Job. With `scratch`, it can write temporary files."""
        timeout = self.timeout or DEFAULT_TIMEOUT_SECONDS
        return bucket_job(
            self.api,
            self.subject,
            place,
            program,
            query,
            image=self.image,
            timeout=timeout,
            target=target,
            scratch=scratch,
        )

    def fetch(
        self, place: Place, program: str, query: Mapping[str, object], file: IO[bytes], *, scratch: bool
    ) -> Report:
        """Run a Job that sends data, and write that to an empty file. Raises CommandError unless it is complete."""
        token = secrets.token_bytes(32)
        url = url_of(self.subject, place)
        terminal.note(f"Downloading from {url} (from {place.origin})")
        query = {**query, "token-sha256": hashlib.sha256(token).hexdigest()}
        with self.job(place, query, program=program, scratch=scratch) as job:
            digest = _receive(self.api, job, token, file)
            report = job.result(f"download from {url}", Report)
        if digest != report.sha256:
            raise CommandError("The download was interrupted or damaged in transit. Try again.")
        return report

    def finish(self, place: Place, report: Report, summary: str, **data: object) -> int:
        """Print the report and return the exit code. The summary is only for one without failures."""
        failed = sum(check.result == "Failed" for check in report.checks)
        if self.output:
            checks = msgspec.to_builtins(report.checks)
            terminal.write_data(
                {"destination": destination_fields(place.destination), **data, "checks": checks}, self.output
            )
        else:
            rows: list[list[Part]] = [[c.name, Styled(c.result, _STYLES[c.result]), c.message] for c in report.checks]
            terminal.show(terminal.table(("NAME", "RESULT", "DETAILS"), rows))
        skipped = sum(check.result == "Skipped" for check in report.checks)
        if failed:
            terminal.note(f"{failed} of {len(report.checks)} checks failed.")
            return FAILED
        terminal.note(f"{summary} {skipped} skipped." if skipped else summary)
        return 0


def verify_backups(transfer: Transfer, snapshot: str) -> int:
    """Read all backups, or one snapshot, and return the exit code."""
    place = transfer.source()
    url = url_of(transfer.subject, place)
    terminal.note(f"Verifying {url} (from {place.origin})")
    with transfer.job(place, {"action": "verify", "select": snapshot}) as job:
        report = job.result(f"verify {url}", Report)
    return transfer.finish(place, report, "No damage found.")


def copy_backups(transfer: Transfer, fields: dict[str, Any]) -> int:
    """Copy what the target lacks, verify the copy, and return the exit code."""
    subject = transfer.subject
    place = transfer.source()
    to = parse_destination(fields, "--to")
    _require_separate(transfer, place, to)
    prefix = subject.feature.prefix(subject, to)
    target = replace(place, destination=to)
    url = url_of(subject, target)
    terminal.note(f"Copying {url_of(subject, place)} (from {place.origin}) to {url}")
    with transfer.job(place, copy_options(to, prefix), to) as job:
        report = job.result(f"copy to {url}", Report)
    summary = (
        f"Copied {report.copied} objects ({units.format_size(report.size)}), verified them, and found {report.present}."
    )
    counts = {"copied": report.copied, "present": report.present, "size": report.size}
    return transfer.finish(place, report, summary, target=destination_fields(to), **counts)


def _require_separate(transfer: Transfer, source: Place, to: Destination) -> None:
    subject = transfer.subject
    origin = source.destination
    address = to.address(subject.feature.prefix(subject, to))
    for place in (source, *(place for place in find_places(transfer.api, subject) if place.schedule)):
        if place.destination.address(subject.feature.prefix(subject, place.destination)) == address:
            raise CommandError(f"--to: {address[1]} is the destination of {place.origin}. Choose another.", USAGE)
    if field := identity_conflict(origin, to):
        flag = "--to-role-arn" if field == "webIdentity" else "--to-service-account"
        problem = "one pod reads and writes, and it has only one identity"
        raise CommandError(f"{flag}: {problem}. Give the source's access to both, or use --to-secret.", USAGE)


def download_backup(transfer: Transfer, snapshot: str, file: Path) -> int:
    """Write a snapshot to a new file, which appears only once it is complete and verified."""
    exists = CommandError(f"{file} exists. Delete it, or choose another name.")
    if os.path.lexists(file):
        raise exists
    place, selection = transfer.download_source(snapshot)
    with tempfile.NamedTemporaryFile(dir=file.parent, prefix=f".{file.name}.") as partial:
        report = transfer.fetch(
            place, PROGRAM, {"action": "download", **selection}, partial, scratch="timeline" in selection
        )
        partial.flush()
        os.fsync(partial)
        if not publish_new(Path(partial.name), file):
            raise exists
        Path(partial.name).touch()  # in case it was renamed, because the context manager deletes it
    summary = f"Wrote {file} ({units.format_size(report.size)})."
    return transfer.finish(place, report, summary, file=str(file), size=report.size, sha256=report.sha256)


def _connect(api: Api, job: BucketJob) -> PortForward | None:
    """Return a connection to the Job, or None if it has ended."""
    if (pod := job.running_pod()) is None:
        return None
    try:
        return open_stream(api, job.namespace, pod, DOWNLOAD_PORT)
    except ApiError:
        if job.running_pod() is None:  # the Job's own error says more
            return None
        raise


def _receive(api: Api, job: BucketJob, token: bytes, file: IO[bytes]) -> str:
    """Return the digest of the file; empty if the Job ends first. It listens only once it has chosen a snapshot."""
    digest = hashlib.sha256()
    while (forward := job.read(lambda: _connect(api, job))) is not None:
        with closing(forward):
            remote = forward.socket(DOWNLOAD_PORT)
            with suppress(ConnectionError):
                remote.sendall(token)
            with remote.makefile("rb") as frames, suppress(ConnectionError):
                while len(header := frames.read(FRAME_HEADER_BYTES)) == FRAME_HEADER_BYTES:
                    if not (length := int.from_bytes(header, "big")):
                        return digest.hexdigest()
                    file.write(chunk := frames.read(length))
                    digest.update(chunk)
        if file.tell():
            break
        time.sleep(RECONNECT_SECONDS)
    return ""
