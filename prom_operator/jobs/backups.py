"""`python -m prom_operator backups`: verifies, copies and downloads snapshots."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from common.snapshot.backups_program import BackupFormat, backups_parser, run_backups_program
from common.snapshot.copying import Copier
from common.snapshot.list_program import ListRequest
from common.snapshot.listing import StoredSnapshot
from common.snapshot.report import Check
from common.snapshot.storage import Storage
from common.snapshot.verification import check_manifests, check_snapshots, checked_contents
from prom_operator.jobs.listing import read_snapshots


def verify(storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool) -> Iterator[Check]:
    """Check each archive against its manifest."""
    yield from check_snapshots(storage, snapshots)
    if whole:
        yield from check_manifests(storage, storage.list_(f"{request.prefix}/shard-"), snapshots)


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterator[bytes]:
    """Yield the tar archive of TSDB blocks."""
    return checked_contents(storage, snapshot.key)


parser = partial(backups_parser, "prom-operator")


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    return run_backups_program(parser(), arguments, BackupFormat(read_snapshots, verify, Copier.snapshots, contents))
