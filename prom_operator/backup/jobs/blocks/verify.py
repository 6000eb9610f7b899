"""Reads incremental snapshots completely, to verify them or to download one as an archive."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from common.sdk import Failure
from common.sdk.jobs import MANIFEST_SUFFIX, Check, StoredSnapshot, failed_check, read_manifest_at
from common.sdk.storage import OBJECT_MISSING, Storage
from prom_operator.backup.jobs.archive import pack_files
from prom_operator.backup.jobs.blocks.index import BlockFile, BlockIndex, read_index
from prom_operator.backup.jobs.blocks.store import BlockStore, folder_of


def check_incremental(bucket: Storage, snapshots: Iterable[StoredSnapshot]) -> Iterator[Check]:
    """Yield the result for each snapshot, and read each file once. Raises Failure if the storage cannot be read."""
    verifiers: dict[str, _Verifier] = {}
    for snapshot in snapshots:
        folder = folder_of(snapshot.key)
        if folder not in verifiers:
            verifiers[folder] = _Verifier(BlockStore(bucket, folder))
        try:
            index = _read_index_at(bucket, snapshot.key)
            verifiers[folder].verify(index)
        except Failure as failed:
            if failed.reason != OBJECT_MISSING:
                yield failed_check(snapshot.name, failed)
            elif bucket.size(snapshot.key) is None:
                yield Check(snapshot.name, "Skipped", "It was deleted during the check")
            else:
                yield Check(snapshot.name, "Failed", str(failed))
        else:
            yield Check(snapshot.name, "OK", f"{snapshot.size} bytes in {len(index.files)} files")


class _Verifier:
    """Remembers the result for each file of one shard."""

    def __init__(self, store: BlockStore) -> None:
        self._store = store
        self._intact: set[BlockFile] = set()
        self._failures: dict[BlockFile, tuple[str, str]] = {}

    def verify(self, index: BlockIndex) -> None:
        for file in index.files:
            if file in self._failures:
                raise Failure(*self._failures[file])
            if file not in self._intact:
                self._read(file)

    def _read(self, file: BlockFile) -> None:
        try:
            drain(self._store.contents(file))
        except Failure as failed:
            self._failures[file] = (failed.reason, failed.message)
            raise
        self._intact.add(file)


def drain(chunks: Iterable[bytes]) -> None:
    """Read a stream to its end, for the failure that it may raise."""
    for _ in chunks:
        pass


def as_archive(bucket: Storage, key: str) -> Iterator[bytes]:
    """Yield a snapshot as a tar archive. Raises Failure unless it is intact."""
    index = _read_index_at(bucket, key)
    store = BlockStore(bucket, folder_of(key))
    yield from pack_files((file.path, file.size, store.contents(file)) for file in index.files)


def _read_index_at(bucket: Storage, key: str) -> BlockIndex:
    if (manifest := read_manifest_at(bucket, key + MANIFEST_SUFFIX)) is None:
        raise Failure(OBJECT_MISSING, f"{bucket.name}/{key} has no readable manifest")
    return read_index(bucket, manifest)
