"""`python -m es_operator backups`: verifies, copies, downloads and prunes whole repositories, without a cluster.

A repository changes by writing a new `index-N` before it deletes any file. So the files that were read while N stayed
the same include all that this generation refers to. Source: Elasticsearch, repositories/blobstore/package-info.java.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from common.sdk import Failure
from common.sdk.jobs import COMPLETE, BackupFormat, Check, Copier, ListRequest, StoredSnapshot, run_backups_program
from common.sdk.storage import CHECKSUM_MISMATCH, Ignoring, Storage, TarEntry, tar_stream
from es_operator.backup.jobs.expiry import EXPIRY
from es_operator.backup.jobs.listing import read_snapshots
from es_operator.backup.jobs.pruning import PRUNING
from es_operator.repositories.jobs.blobs import part_name
from es_operator.repositories.jobs.copying import RepositoryCopy
from es_operator.repositories.jobs.files import REPOSITORY_CHANGED, RepositoryFiles, index_folder
from es_operator.repositories.jobs.index import RepositoryIndex, merge

MAX_PASSES = 5
"""How often a copy starts, if snapshots are taken or deleted meanwhile. Each pass adds only what is missing."""


def verify(storage: Storage, request: ListRequest, snapshots: Sequence[StoredSnapshot], whole: bool) -> Iterator[Check]:
    """Check the repositories of these snapshots. Snapshots share files, so none can be checked alone."""
    for path in sorted({snapshot.prefix for snapshot in snapshots}):
        files = RepositoryFiles(storage, path)
        checks = list(files.check())
        if any(check.result == "Failed" for check in checks):
            files.require_unchanged()
        yield from checks
    for one in snapshots:
        if one.state != COMPLETE:
            yield Check(one.name, "Skipped", f"Its state is {one.state}, so it lacks shards")


def copy(copier: Copier, snapshots: Sequence[StoredSnapshot]) -> list[Check]:
    """Copy each repository, the one with the newest snapshot first."""
    paths = dict.fromkeys(snapshot.prefix for snapshot in snapshots)
    if copier.prefix not in paths:
        copier.owner(copier.prefix)
    return [check for path in paths for check in RepositoryCopy(copier, path, snapshots[0]).run()]


def _copy_until_unchanged(copier: Copier, snapshots: Sequence[StoredSnapshot]) -> list[Check]:
    for _ in range(MAX_PASSES - 1):
        with Ignoring(REPOSITORY_CHANGED):
            return copy(copier, snapshots)
    return copy(copier, snapshots)


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterator[bytes]:
    """Yield a tar archive of the snapshot's repository, which can be registered as one of type `fs`."""
    files = RepositoryFiles(storage, snapshot.prefix)
    if damaged := next((check for check in files.check() if check.result == "Failed"), None):
        files.require_unchanged()
        raise Failure(CHECKSUM_MISMATCH, f"{damaged.name}: {damaged.message}")
    yield from tar_stream(_entries(files), lambda _: files.changed())


def _entries(files: RepositoryFiles) -> Iterator[TarEntry]:
    for folder in files.folders():
        for name, parts in folder.files.items():
            for part in parts:
                path = index_folder(folder.index) + part_name(name, part)
                yield path, part.size, files.storage.stream(part.key)
    index = merge(files.index, RepositoryIndex(), files.index.snapshots, {})
    yield f"index-{files.generation}", len(index), [index]
    files.require_unchanged()


FORMAT = BackupFormat(read_snapshots, verify, _copy_until_unchanged, contents, pruning=PRUNING, expiry=EXPIRY)
main = partial(run_backups_program, "es-operator", FORMAT)
