"""`python -m es_operator backups`: verifies, copies and downloads whole repositories, without a cluster.

A repository changes by writing a new `index-N` before it deletes any file. So the files that were read while N stayed
the same include all that this generation refers to. Source: Elasticsearch, repositories/blobstore/package-info.java.
"""

from __future__ import annotations

import tarfile
from collections.abc import Iterator, Sequence
from functools import partial

from common.sdk import Failure
from common.snapshot.backups_program import BackupFormat, run_backups_program
from common.snapshot.copying import COPY_DIFFERS, Copier
from common.snapshot.failure import CHECKSUM_MISMATCH
from common.snapshot.list_program import ListRequest
from common.snapshot.listing import COMPLETE, StoredSnapshot
from common.snapshot.report import Check
from common.snapshot.storage import Storage
from es_operator.jobs.listing import read_snapshots
from es_operator.jobs.repository_files import RepositoryFiles, newest_generation
from es_operator.jobs.restore import INDEX_LATEST_BLOB

_TAR_BLOCK_BYTES = 512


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
    """Copy each repository with its index last. The newest is written last, by which a restore recognizes it."""
    for path in reversed(dict.fromkeys(snapshot.prefix for snapshot in snapshots)):
        files, moved = RepositoryFiles(copier.source, path), copier.moved(path)
        copier.owner(path)
        if newest_generation(copier.target, moved) > files.generation:
            problem = f"The repository in {copier.target.name}/{moved} is newer than its original"
            raise Failure(COPY_DIFFERS, f"{problem}; copy to an empty prefix")
        for stored in files.blobs:
            copier.object(stored.key, stored.size)
        files.require_unchanged()
        copier.record(files.index_key, files.index)
        copier.target.write(f"{moved}/{INDEX_LATEST_BLOB}".lstrip("/"), files.generation.to_bytes(8, "big"))
        copier.keys.add(moved)
    return []


def contents(storage: Storage, snapshot: StoredSnapshot) -> Iterator[bytes]:
    """Yield a tar archive of the snapshot's repository, which can be registered as one of type `fs`."""
    files = RepositoryFiles(storage, snapshot.prefix)
    if damaged := next((check for check in files.check() if check.result == "Failed"), None):
        files.require_unchanged()
        raise Failure(CHECKSUM_MISMATCH, f"{damaged.name}: {damaged.message}")
    for key, size in (*((blob.key, blob.size) for blob in files.blobs), (files.index_key, len(files.index))):
        member = tarfile.TarInfo(key.removeprefix(files.folder))
        member.size, member.mode = size, 0o644
        yield member.tobuf(tarfile.GNU_FORMAT)
        for chunk in storage.stream(key):
            size -= len(chunk)
            yield chunk
        if size:
            raise files.changed()
        yield bytes(-member.size % _TAR_BLOCK_BYTES)
    files.require_unchanged()
    yield bytes(2 * _TAR_BLOCK_BYTES)


main = partial(run_backups_program, "es-operator", BackupFormat(read_snapshots, verify, copy, contents))
